/** Keeps a plan valid when a person gives it another system, or adds a fault without choosing a target. */
import { servicesOf } from '../../descriptions/description'
import { descriptionFor, type Systems } from '../../descriptions/in-plan'
import { settingsUsedBy } from '../../descriptions/setting-use'
import { has } from '../capabilities'
import { findFault } from '../faults'
import { outlineOf, parsePlan } from '../parse'
import { type Plan, SYSTEMS } from '../plan'
import { flowMap } from '../../yaml/field'
import { namedServices } from '../../services/names'
import { linkNames, SERVICES_RATE_PER_S } from '../topology/services'
import { addItem, applyEdits, asYaml, type EditResult, removeValue, setValue, valueAt } from '../../yaml/edit'

type Edit = (text: string) => EditResult
const without =
  (path: string): Edit =>
  (text) =>
    removeValue(text, path)

/** The part of a plan that goes if the new system can't do what it says. */
const REMOVABLE =
  /^(?:(?:timeline|expect|guards)\[\d+\]|load(?:\[\d+\])?\.mix|monkey|zones|traces|blastRadius|variants|compare|drill)/
const STEPS_MAX = 200

/**
 * Returns the plan with another system. Faults get targets that exist there, and what the system lacks is removed. A
 * plan that already has errors only loses the settings of its former system.
 */
export function withSystem(text: string, system: string, systems: Systems): string {
  const before = parsePlan(text, systems).plan
  const isKnown = (name: string): boolean => SYSTEMS.some((known) => known === name)
  const former = (valueAt(text, 'cluster.system') ?? 'faultline').replace(/^["']|["']$/g, '')
  const outdated = [
    ...['cluster.settings', 'cluster.env', 'cluster.outline'],
    ...(system === 'etcd' ? [] : ['cluster.etcd']),
    ...(isKnown(system) ? [] : ['cluster.raft']),
    ...(isKnown(system) && isKnown(former) ? [] : ['cluster.nodes']),
  ]
  const changed = applyEdits(text, [
    system === 'faultline' ? without('cluster.system') : (now) => setValue(now, 'cluster.system', asYaml(system)),
    ...outdated.map(without),
  ])
  const after = outlineOf(changed, systems)
  if (!before || !after?.plan || after.source.isBroken('cluster')) return changed
  const fitted = withoutMisfits(applyEdits(changed, loadEdits(before, after.plan)), systems)
  const hasLostAll = before.expect.length > 0 && valueAt(fitted, 'expect[0]') === null
  return hasLostAll
    ? applyEdits(fitted, [(now) => addItem(now, 'expect', '{ metric: availability, is: ">= 99%" }')])
    : fitted
}

/** Named requests have no keys, and services can't take the load of a key-value store. */
function loadEdits(before: Plan, after: Plan): Edit[] {
  if (has(after, 'register') || !has(before, 'register')) return []
  const paths = after.loads.flatMap((_, i) => ['load', `load[${i}]`])
  const isHeavy = has(after, 'services') && after.loads.length === 1 && after.loads[0]!.ratePerS > SERVICES_RATE_PER_S
  return [
    ...paths.flatMap((path) => ['keys', 'keyPrefix', 'valueSize'].map((key) => without(`${path}.${key}`))),
    ...(isHeavy ? [(now: string) => setValue(now, 'load.rate', `${SERVICES_RATE_PER_S}/s`)] : []),
  ]
}

function withoutMisfits(text: string, systems: Systems): string {
  let now = text
  for (let step = 0; step < STEPS_MAX; step++) {
    const paths = errorPaths(now, systems)
    const part = paths.map((path) => REMOVABLE.exec(path)?.[0]).find((found) => found !== undefined)
    if (part === undefined) break
    const moved = paths.includes(`${part}.target`) ? withFittingTarget(now, part, systems) : now
    const next = moved === now ? applyEdits(now, [without(part)]) : moved
    if (next === now) break
    now = next
  }
  return now
}

/**
 * Returns the plan with the first target that an entry of the timeline accepts; unchanged if there is none. A deployment
 * also gets a setting that this target uses, unless its own settings fit.
 */
export function withFittingTarget(text: string, entry: string, systems: Systems): string {
  const plan = outlineOf(text, systems)?.plan
  const targets = findFault(valueAt(text, `${entry}.fault`))?.targets
  if (!plan) return text
  const isDeployment = valueAt(text, `${entry}.settings`) !== null
  const choices: Record<string, string>[] = [
    ...usualTargets(plan, targets === 'nodes or links').map((target) => ({ target })),
    ...(isDeployment ? usualDeployments(plan, systems) : []),
  ]
  for (const values of choices) {
    const changed = applyEdits(
      text,
      Object.entries(values).map(
        ([key, value]) =>
          (now) =>
            setValue(now, `${entry}.${key}`, value),
      ),
    )
    if (!errorPaths(changed, systems).some((path) => path.startsWith(`${entry}.`))) return changed
  }
  return text
}

/** Returns each setting that a service uses, with the value that it has in the plan. */
function usualDeployments(plan: Plan, systems: Systems): { target: string; settings: string }[] {
  const description = descriptionFor(plan, systems)
  if (!description) return []
  return servicesOf(description).flatMap((service) =>
    settingsUsedBy(service, description).map((name) => ({
      target: service.name || 'all',
      settings: flowMap({ [name]: plan.cluster.described!.settings[name]! }),
    })),
  )
}

/** Dependencies come first, because they are what people want to break. */
function usualTargets({ cluster }: Plan, hasLinks: boolean): string[] {
  const names = namedServices(cluster).map(({ name }) => name)
  return [...(hasLinks ? linkNames(cluster).toReversed() : []), ...names.toReversed(), 'leader', 'any']
}

const errorPaths = (text: string, systems: Systems): string[] =>
  parsePlan(text, systems).problems.flatMap(({ severity, path }) => (severity === 'error' ? [path] : []))
