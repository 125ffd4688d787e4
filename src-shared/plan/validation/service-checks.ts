/** Checks that the faults of a plan can act on its services and their links. */
import { calleeOf } from '../../call-by-call/settings'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { traitsOf } from '../../protocols/protocols'
import { mayResolveOutside } from '../../descriptions/compose/networks'
import type { Description } from '../../descriptions/description'
import { settingsOfPart } from '../../descriptions/sections/parts'
import { candidatesOf } from './processes'
import { brokenRules } from '../../descriptions/sections/rules'
import { valuesOf } from '../../descriptions/sections/settings'
import { inOrder } from '../expand'
import { faultOf } from '../faults'
import { type CallHook, maySpeak, protocolsOf } from '../faults/call-hook'
import type { FaultSpec, Plan } from '../plan'
import { anyOf } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import type { Call } from '../schedule'
import { MONKEY } from '../time/unfold'
import { entryNodes, linkNames, serviceOf } from '../topology/services'

const say = message.services.plan
const ofContainers = message.composed.faults

interface Refusal {
  key: string
  why: Message
  suggestion: string | null
}

/** @param description null = it isn't at hand */
export function checkServices(
  plan: Plan,
  entryPaths: EntryPaths,
  source: Source,
  description: Description | null,
): void {
  if (description && !source.isBroken('cluster')) checkParts(plan, description, source)
  if (source.hasErrors()) return // the timeline can't be expanded reliably
  const reported = new Set<string>()
  for (const { spec, calls, undo } of inOrder(plan, plan.seed)) {
    const refusal =
      refusalOfControl(plan, spec, [...calls, ...undo]) ??
      refusalOfScale(spec, description) ??
      refusalOfNames(plan, calls, description) ??
      (calls.length === 0 ? refusalOfLinks(plan, spec) : null)
    if (!refusal || reported.has(spec.entry)) continue
    const path = entryPaths.get(spec.entry) ?? MONKEY
    source.error(path === MONKEY ? path : `${path}.${refusal.key}`, refusal.why, refusal.suggestion)
    reported.add(spec.entry)
  }
}

/** Checks the rules of the description, and those of its parts, whose settings can follow the plan's. */
function checkParts({ cluster }: Plan, description: Description, source: Source): void {
  const values = valuesOf(description.settings, cluster.described!.settings)
  for (const broken of brokenRules(description, values, cluster.nodes.length))
    source.error('cluster.settings', broken.message)
  for (const service of description.services.filter(({ part }) => part))
    for (const { problem } of settingsOfPart(service, description, cluster.described!.settings).problems)
      source.error('cluster.settings', message.grammar.labelled(service.name, problem))
}

/**
 * Faultline signals no process that it didn't start. The commands of the user can only stop and start one.
 * The data of a container is out of its reach.
 */
function refusalOfControl({ cluster }: Plan, spec: FaultSpec, calls: readonly Call[]): Refusal | null {
  const onProcess = calls.filter(({ method }) => ['SIGNAL', 'STOP', 'START'].includes(method))
  if (onProcess.length === 0) return null
  const pauses = onProcess.some(({ body }) => body === 'SIGSTOP')
  const erases = spec.values['disk'] === 'empty'
  const discards = calls.some(({ method }) => method === 'DISCARD')
  for (const node of candidatesOf(spec.target, cluster.nodes)) {
    const { name, control, isContainer } = serviceOf(cluster, node)!
    if (isContainer && discards) return { key: 'fault', why: ofContainers.powerCut(name), suggestion: 'crash' }
    if (isContainer && erases) return { key: 'disk', why: ofContainers.emptyDisk(name), suggestion: 'kept' }
    if (control !== 'signals' && discards)
      return { key: 'fault', why: message.powerCut.notOurs(name), suggestion: 'crash' }
    if (control === 'commands' && typeof spec.values['grace'] === 'number')
      return { key: 'grace', why: message.interventions.grace.notOurs(name), suggestion: null }
    if (control === 'signals' || (control === 'commands' && !pauses && !erases)) continue
    if (erases) return { key: 'disk', why: say.notOurDisk(name), suggestion: 'kept' }
    const path = cluster.services.some(({ calls: called }) => called.includes(name)) ? '' : ', path: client'
    return {
      key: 'fault',
      why: pauses ? say.cannotPause(name) : say.notOurs(name, spec.fault),
      suggestion: `fault: partition, mode: ${pauses ? 'stall' : 'refuse'}${path}`,
    }
  }
  return null
}

/** Replicas need free ports, and must not be members of a cluster. */
function refusalOfScale({ fault, target }: FaultSpec, description: Description | null): Refusal | null {
  const service = faultOf(fault).addsReplicas
    ? description?.services.find(({ name }) => name === target.text)
    : undefined
  if (!service || (!service.part && service.port === null && service.calls.every(({ port }) => port === null)))
    return null
  return { key: 'target', why: say.cannotScale(service.name), suggestion: null }
}

/** The engine passes a name that it doesn't know on to the DNS outside. */
function refusalOfNames({ cluster }: Plan, calls: readonly Call[], description: Description | null): Refusal | null {
  const node = calls.find(({ method }) => method === 'NAMES')?.path
  const service = node && description?.services.find(({ name }) => name === serviceOf(cluster, node)?.name)
  const outside = service && service.composed?.hostNames.find(mayResolveOutside)
  if (!outside) return null
  const why = message.containerLinks.unresolvable.resolvesOutside(service.name, outside)
  return { key: 'fault', why, suggestion: 'partition' }
}

/** Says why a fault on the network has nothing to act on. */
function refusalOfLinks(plan: Plan, spec: FaultSpec): Refusal | null {
  const { fault, values, target } = spec
  const touched = faultOf(fault).touches(values)
  const entries = [...new Set(entryNodes(plan).map((node) => serviceOf(plan.cluster, node)!.name))]
  const links = linkNames(plan.cluster)
  if (touched === 'nodes') return null
  const { hook } = faultOf(fault)
  if (hook) return refusalOfProtocol(plan, spec, hook)
  if (touched === 'clients') return { key: 'target', why: say.noClientPath(target.text), suggestion: anyOf(entries) }
  if (fault === 'dead-connections' && links.length > 0)
    return {
      key: 'target',
      why: message.interventions.dead.noConnections(target.text, links),
      suggestion: anyOf(links),
    }
  if (values['mode'] === 'refuse' && target.kind === 'links')
    return { key: 'target', why: say.answersNotRefused(target.text), suggestion: target.text.replace('->', '<->') }
  const suggestion = entries.includes(target.text) ? 'path: client' : anyOf(links)
  return { key: 'target', why: say.noLink(target.text, links), suggestion }
}

/** Says which calls a fault on single calls needs, and which of its values is the reason. */
function refusalOfProtocol({ cluster }: Plan, { fault, values, target }: FaultSpec, hook: CallHook): Refusal {
  const protocols = protocolsOf(hook, values)
  const known = linkNames(cluster).filter((link) =>
    cluster.services.some(({ name, speaks }) => maySpeak(speaks, protocols) && calleeOf(link) === name),
  )
  const [reason] = Object.entries(faultOf(fault).parameters).flatMap(([name, { options }]) => {
    const isWiderWith = (other: unknown) =>
      protocolsOf(hook, { ...values, [name]: other as never }).length > protocols.length
    return (options ?? [null]).some(isWiderWith) ? [`${name}: ${String(values[name])}`] : []
  })
  const names = protocols.map((protocol) => traitsOf(protocol).title)
  const why = message.links.calls.otherProtocol(fault, reason ?? null, names, target.text, known)
  return { key: 'target', why, suggestion: anyOf(known) }
}
