/** Keeps a plan valid when a person gives it another system, or gives a fault another target. */
import type { Systems } from '../../descriptions/in-plan'
import { has } from '../capabilities'
import { findFault } from '../faults'
import { outlineOf, parsePlan } from '../parse'
import { type Plan, SYSTEMS } from '../plan'
import { SERVICES_RATE_PER_S } from '../topology/services'
import { addItem, applyEdits, asYaml, type EditResult, removeValue, setValue, valueAt } from '../../yaml/edit'
import { corrected, type EntryValues, errorsIn, offersFor, valuesAt } from './offers'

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
    const paths = errorsIn(now, systems).map(({ path }) => path)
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
 * Returns the plan with the first target that an entry of the timeline accepts; unchanged if there is none. Its
 * parameters stay if they fit there.
 */
export function withFittingTarget(text: string, entry: string, systems: Systems): string {
  const fault = findFault(valueAt(text, `${entry}.fault`))
  return (fault && fitEntry(text, entry, offersFor(text, systems).entries(fault.kind), systems)) ?? text
}

/**
 * Returns the plan with a target that a person has chosen. Parameters that don't fit there are replaced. If none fit,
 * only the target changes, so that its field says what is wrong.
 *
 * @param path of the fault; null = none; absent = it stays
 */
export function withTarget(
  text: string,
  entry: string,
  target: string,
  systems: Systems,
  path?: 'client' | null,
): string {
  const placed = withEntryKeys(text, entry, { target, ...(path !== undefined && { path }) })
  const fault = findFault(valueAt(text, `${entry}.fault`))
  const offered = fault ? offersFor(text, systems).entries(fault.kind, valuesAt(placed, entry, ['target', 'path'])) : []
  return fitEntry(placed, entry, offered, systems, errorsIn(text, systems)) ?? placed
}

function fitEntry(
  text: string,
  entry: string,
  offered: Iterable<EntryValues>,
  systems: Systems,
  former = errorsIn(text, systems),
): string | null {
  for (const values of offered) {
    const { target = null } = values
    for (const changes of [{ target }, values]) {
      const valid = corrected(withEntryKeys(text, entry, changes), entry, systems, { former })
      if ('text' in valid) return valid.text
    }
  }
  return null
}

/** Sets keys of an entry, and removes those that are null. */
export const withEntryKeys = (text: string, entry: string, values: Readonly<Record<string, string | null>>): string =>
  applyEdits(
    text,
    Object.entries(values).map(([key, value]): Edit =>
      value === null ? without(`${entry}.${key}`) : (now) => setValue(now, `${entry}.${key}`, value),
    ),
  )
