/**
 * Translates faults on links into `NetworkChaos`: one object for the links within the cluster, and one for each pair of
 * services or each of its directions.
 *
 * Chaos Mesh matches the IP addresses of pods. A partition drops packets in both pods, but every other action works only
 * in the sender. There, a call still has the address of the Service, so the object names that too.
 */
import { isDeepStrictEqual } from 'node:util'
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { Link } from '@shared/plan/faults/shapes'
import { linkName } from '@shared/vocabulary/links'
import { combined, onlyNotes, type ChaosContext, type Translation } from './chaos-mesh-objects'
import { isPickedByMesh, type ServiceLink } from './service-pods'

const say = message.exporting.chaosMesh

/** The part of a `NetworkChaos` that says what happens to packets. */
type NetworkAction = { action: string } & Record<string, unknown>

interface Connection extends ServiceLink {
  isBothWays: boolean
}

/** @param changed how the action differs from the fault, on any link */
export function onLinks(context: ChaosContext, what: NetworkAction, ...changed: Text[]): Translation {
  const parts = context.spec.values['path'] === 'client' ? onClientPaths(context, what) : onPeerLinks(context, what)
  return combined([onlyNotes(changed), ...parts])
}

const network = (spec: Record<string, unknown>, ...changed: Text[]): Translation => ({
  objects: [{ kind: 'NetworkChaos', spec }],
  changed,
})

/** An object acts on all that its pods send: on their own calls too, and not on the requests that they receive. */
function onClientPaths({ plan, spec, drawn, pods }: ChaosContext, what: NetworkAction): Translation[] {
  const { stream } = spec.values
  if (stream === 'up' && has(plan, 'services')) return [say.noRequests]
  const ofStream = stream === 'up' ? [say.answersInstead] : stream === 'both' ? [say.onlyAnswers] : []
  return pods.ofTarget(drawn.clients).map(({ service: { name, calls }, selected, changed }) => {
    if (isText(selected)) return selected
    const ofCalls = calls.length > 0 ? [say.alsoCalls(name, calls)] : []
    return network({ ...selected, ...what, direction: 'to' }, say.allTraffic, ...ofCalls, ...ofStream, ...changed)
  })
}

function onPeerLinks(context: ChaosContext, what: NetworkAction): Translation[] {
  const { drawn, pods } = context
  const inner = drawn.links.filter((link) => pods.isInner(link))
  const outer = pods.serviceLinks(drawn.links)
  if (outer.length === 0) return [amongMembers(context, inner, what)]
  return [
    ...(inner.length > 0 ? [amongMembers(context, inner, what)] : []),
    ...betweenServices(context, outer, inner.length > 0, what),
  ]
}

function amongMembers({ spec, drawn, pods }: ChaosContext, inner: Link[], what: NetworkAction): Translation {
  const { target, values } = spec
  const { shape = 'around' } = values as { shape?: string }
  if (shape !== 'around') return say.noShape(shape)
  const isAsWritten = target.kind !== 'links' && pods.areMembers(drawn.nodes)
  const links = pods.members?.linksOf(isAsWritten ? target : { text: target.text, kind: 'links', links: inner })
  if (!links) return say.noSelector
  const { target: others, ...source } = links
  // Only a partition keeps both sides of a pod that is also among the targets.
  const isOneWay = what.action !== 'partition' && pods.members!.isAmongTargets(links)
  return network({ ...source, target: others, ...what }, ...(isOneWay ? [say.oneWay] : []))
}

/** @param hasInner the fault has another object, for the links within the cluster */
function betweenServices(
  { spec }: ChaosContext,
  links: readonly ServiceLink[],
  hasInner: boolean,
  what: NetworkAction,
): Translation[] {
  if (links.some(({ isComplete }) => !isComplete)) return [say.noSelector]
  const [possible, impossible] = [links.filter(hasSender), links.filter((link) => !hasSender(link))]
  if (possible.length === 0) return impossible.map(({ from }) => say.noPods(from.service.name))
  const connections = joined(possible, what)
  const drawn = connections.flatMap(({ from, to }) => [from, to]).filter(isPickedByMesh)
  // Each object would pick a pod of its own.
  const twice = drawn.find(
    ({ service }, index) => (hasInner && service.hasPeers) || drawn.findIndex((one) => one.service === service) < index,
  )
  if (twice) return [twice.service.hasPeers ? say.nameMember : say.namePods(twice.service.name)]
  const changed = [
    ...impossible.map(({ from, to }) =>
      say.leavesOut(linkName(from.service.name, to.service.name), say.noPods(from.service.name)),
    ),
    ...(what.action === 'delay' ? [say.delaysHandshake] : []),
    ...(spec.values['mode'] === 'stall' ? [say.stallDrops] : []),
  ]
  const isCutBack = (link: ServiceLink): boolean => links.some((other) => isReverse(link, other))
  if (what.action === 'partition' && !links.every(isCutBack)) changed.push(say.cutsBothWays)
  return [...connections.map((connection) => objectOf(connection, what)), onlyNotes(changed)]
}

const hasSender = ({ from }: ServiceLink): boolean => from.service.labels !== null

const isReverse = (one: ServiceLink, other: ServiceLink): boolean =>
  isDeepStrictEqual([one.from.nodes, one.to.nodes], [other.to.nodes, other.from.nodes])

/** Whether packets can miss the action because they are addressed to a Service. */
const mayPassService = ({ from, to }: Pick<ServiceLink, 'from' | 'to'>, { action }: NetworkAction): boolean =>
  action !== 'partition' && from.service.calls.includes(to.service.name)

/** A host stands for all replicas. */
function hostOf(link: ServiceLink, what: NetworkAction): string | null {
  const { service, isAll } = link.to
  return isAll && (service.labels === null || mayPassService(link, what)) ? service.host : null
}

/** Joins both directions of a link into one object. With a host, Chaos Mesh allows only one direction. */
function joined(links: readonly ServiceLink[], what: NetworkAction): Connection[] {
  return links.flatMap((link, index) => {
    const back = links.findIndex((other) => isReverse(link, other))
    const hasHost = back >= 0 && [link, links[back]!].some((one) => hostOf(one, what) !== null)
    const isBothWays = back >= 0 && !hasHost
    return isBothWays && back < index ? [] : { ...link, isBothWays }
  })
}

function objectOf(connection: Connection, what: NetworkAction): Translation {
  const { from, to, isBothWays } = connection
  const host = isBothWays ? null : hostOf(connection, what)
  if (isText(from.selected)) return from.selected
  if (isText(to.selected) && host === null) return to.selected
  const directions = host !== null ? [] : [connection, ...(isBothWays ? [{ from: to, to: from }] : [])]
  return network(
    {
      ...from.selected,
      direction: isBothWays ? 'both' : 'to',
      ...(!isText(to.selected) && { target: to.selected }),
      ...(host !== null && { externalTargets: [host] }),
      ...what,
    },
    ...from.changed,
    ...to.changed,
    ...directions.filter((one) => mayPassService(one, what)).map((one) => say.missesService(one.to.service.name)),
  )
}
