/** Checks that the fault `deploy` gives only settings and variables that its target uses, with values that the description allows. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { type Description, type Service, servicesOf } from '../../descriptions/description'
import { settingsOfPart } from '../../descriptions/sections/parts'
import { faultOf } from '../faults'
import { candidatesOf } from './processes'
import { brokenRules } from '../../descriptions/sections/rules'
import { readSetting, type SettingTexts, valuesOf } from '../../descriptions/sections/settings'
import { serviceScaledBy, servicesUsing } from '../../descriptions/setting-use'
import { has } from '../capabilities'
import { type Deployable, listDeployable, problemWithAmount } from '../deployable'
import { variablesOf } from '../sections/env'
import type { FaultSpec, Plan } from '../plan'
import { flowMap } from '../../yaml/field'
import { anyOf, choicesOf, nearestWord } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import { faultTimes } from '../time/phases'
import { MONKEY, unfold } from '../time/unfold'
import { serviceOf } from '../topology/services'

const say = message.deployments.refusal

type Deployment = Pick<FaultSpec, 'fault' | 'values' | 'target'>

interface Refusal {
  key: 'target' | 'settings'
  why: Message
  suggestion: string | null
}

/** @param description null = it isn't at hand, so only the targets are checked */
export function checkDeployments(
  plan: Plan,
  entryPaths: EntryPaths,
  source: Source,
  description: Description | null,
): void {
  if (!has(plan, 'commands') || source.isBroken('cluster')) return
  const report = (entry: string, { key, why, suggestion }: Refusal): void =>
    source.error(entry === MONKEY ? MONKEY : `${entryPaths.get(entry)!}.${key}`, why, suggestion)
  const written = [...plan.timeline, ...(plan.monkey?.faults ?? []).map((spec) => ({ ...spec, id: MONKEY }))]
  for (const spec of written.filter(isDeployment)) {
    const refusal = refusalOfTarget(plan, spec) ?? (description && refusalOfSettings(plan, spec, description))
    if (refusal) report(spec.id, refusal)
  }
  for (const [i, step] of source.isBroken('drill.steps') ? [] : (plan.drill?.steps ?? []).entries()) {
    const refusal = isDeployment(step) && description && refusalOfSettings(plan, step, description)
    if (refusal) source.error(`drill.steps[${i}].${refusal.key}`, refusal.why, refusal.suggestion)
  }
  if (!description || source.hasErrors() || !written.some(isDeployment)) return
  for (const [entry, why] of brokenByLayers(plan, description))
    report(entry, { key: 'settings', why, suggestion: null })
}

const isDeployment = ({ fault }: Deployment): boolean => faultOf(fault).deploys
const settingsIn = ({ values }: Deployment): SettingTexts => values['settings'] as SettingTexts

function refusalOfTarget({ cluster }: Plan, { target }: Deployment): Refusal | null {
  for (const node of candidatesOf(target, cluster.nodes)) {
    const { name, control } = serviceOf(cluster, node)!
    if (control !== 'signals') return { key: 'target', why: say.notOurs(name), suggestion: null }
  }
  return null
}

/** Returns the first problem. A suggestion is the whole map, so that it can replace the written one. */
function refusalOfSettings(plan: Plan, spec: Deployment, description: Description): Refusal | null {
  const given = settingsIn(spec)
  const hit = servicesAt(plan, candidatesOf(spec.target, plan.cluster.nodes), description)
  const deployable = listDeployable(plan, description)
  const ofTarget = deployable.filter(({ service }) => hit.some(({ name }) => name === service))
  const usable = [...new Set(ofTarget.map(({ name }) => name))]
  const refuse = (why: Message, suggestion: string | null): Refusal => ({ key: 'settings', why, suggestion })
  for (const [name, value] of Object.entries(given)) {
    const corrected = (key: string, text: string): string =>
      flowMap(Object.fromEntries(Object.entries(given).map((pair) => (pair[0] === name ? [key, text] : pair))))
    if (!Object.hasOwn(description.settings, name)) {
      const having = deployable.filter((one) => one.name === name)
      if (having.length > 0) {
        const refusal = refusalOfVariable(hit, having, value)
        if (refusal) return refusal
        continue
      }
      const variables = variablesOf(description)
      if (hit.some((service) => Object.hasOwn(variables[service.name] ?? {}, name)))
        return refuse(say.notAmount(name), null)
      const near = nearestWord(name, [...Object.keys(description.settings), ...usable])
      return refuse(say.unknown(description.name, name, spec.target.text, usable), near && corrected(near, value))
    }
    const scaled = serviceScaledBy(description, name)
    if (scaled) return refuse(say.setsReplicas(name, scaled.name), null)
    if (!usable.includes(name)) {
      const users = servicesUsing(description, name)
      const why = say.unused(spec.target.text, name, usable)
      return users.length > 0 ? { key: 'target', why, suggestion: anyOf(users) } : refuse(why, null)
    }
    const reading = readSetting(name, description.settings[name]!, value)
    if (reading.ok) continue
    const readings = choicesOf(reading.suggestion).map((text) => corrected(name, text))
    return refuse(message.grammar.labelled(name, reading.message), anyOf(readings))
  }
  return null
}

/** @param having the same variable of each service that has it. All services of the target must be among them */
function refusalOfVariable(hit: readonly Service[], having: readonly Deployable[], value: string): Refusal | null {
  const { name } = having[0]!
  for (const service of hit) {
    const own = having.find((one) => one.service === service.name)
    if (!own)
      return {
        key: 'target',
        why: say.noVariable(service.name, name),
        suggestion: anyOf(having.map((one) => one.service)),
      }
    const why = problemWithAmount(name, own.value, value)
    if (why) return { key: 'settings', why, suggestion: null }
  }
  return null
}

const servicesAt = ({ cluster }: Plan, nodes: readonly string[], description: Description): Service[] =>
  servicesOf(description).filter(({ name }) => nodes.some((node) => serviceOf(cluster, node)?.name === name))

/**
 * Returns, by entry, the first rule that the settings of a node break while that deployment is the newest on it. A rule
 * can relate the settings of two services, so the deployments of other services count too.
 */
function brokenByLayers(plan: Plan, description: Description): Map<string, Message> {
  const { cluster } = plan
  const layers = unfold(plan, plan.seed)
    .filter(isDeployment)
    .map((spec) => ({ spec, nodes: candidatesOf(spec.target, cluster.nodes), ...faultTimes(spec, plan) }))
    .toSorted((a, b) => a.atMs - b.atMs)
  const counted = has(plan, 'services') ? cluster.nodes : cluster.nodes.filter((node) => !node.support && !node.spare)
  const found = new Map<string, Message>()
  for (const ms of new Set(layers.flatMap(({ atMs, untilMs }) => [atMs, untilMs]))) {
    const active = layers.filter(({ atMs, untilMs }) => atMs <= ms && ms < untilMs)
    for (const node of new Set(active.flatMap(({ nodes }) => nodes))) {
      const { entry } = active.findLast(({ nodes }) => nodes.includes(node))!.spec
      if (found.has(entry)) continue
      const siblings = serviceOf(cluster, node)!.nodes
      const settings = active
        .filter(({ nodes }) => nodes.includes(node) || !nodes.some((other) => siblings.includes(other)))
        .reduce((all, { spec }) => ({ ...all, ...settingsIn(spec) }), cluster.described!.settings)
      const [problem] = [
        ...brokenRules(description, valuesOf(description.settings, settings), counted.length).map((one) => one.message),
        ...servicesAt(plan, [node], description)
          .filter(({ part }) => part)
          .flatMap((service) => settingsOfPart(service, description, settings).problems.map((one) => one.problem)),
      ]
      if (problem) found.set(entry, problem)
    }
  }
  return found
}
