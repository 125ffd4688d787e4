/** Parses targets that name services or their nodes: `web`, `web1`, `web->db`, `web<->leader`, `1 of web`, `web->db, web->cache`. */
import { message } from '../../languages/message'
import { setWords } from '../../services/names'
import type { PlanService } from '../../services/service'
import { linksBetween } from '../faults/shapes'
import type { PlanNode, Target } from '../plan'
import type { FieldReading } from '../../yaml/field'
import { anyOf, nearestWord } from '../../yaml/nearest'
import { callLinks, carriesData, linkNames, serviceOf } from '../topology/services'
import { parseNodeSet } from './node-set'
import { votersOf } from './outage'
import { isRole, followerNumber } from './roles'

type Link = Extract<Target, { kind: 'links' }>['links'][number]

const say = message.services.plan

const LINK = /^\s*(\S+?)\s*(<->|->|<-)\s*(\S+)\s*$/
const ROLES = /\b(?:leader|followers?|minority|majority|voters|learners)\b/

/**
 * Returns null for a target that needs no names of services: a role, or a link between two members.
 *
 * @param services those that have names
 */
export function parseServiceTarget(
  text: string,
  nodes: readonly PlanNode[],
  services: readonly PlanService[],
): FieldReading<Target> | null {
  if (services.length === 0) return null
  const names = [...new Set(services.flatMap(({ name, nodes: ids }) => [name, ...ids]))]
  if (ROLES.test(text) && !services.some(({ isLed }) => isLed))
    return { ok: false, message: say.noLeader(text), suggestion: anyOf(services.map(({ name }) => name)) }
  const parts = text.split(',')
  if (parts.length > 1 && parts.every((part) => LINK.test(part))) return parseLinks(text, parts, nodes, services)
  const [, from, arrow, to] = LINK.exec(text) ?? []
  if (from !== undefined && to !== undefined)
    return arrow === '<-'
      ? { ok: false, message: message.planValues.target.notLink(text), suggestion: `${to}->${from}` }
      : parseLink(text, [from, to], arrow === '<->', nodes, services)
  if (['leader', 'follower', 'minority', 'majority'].includes(text) || isRole(text)) return null
  if (nodes.some(({ id }) => id === text)) return { ok: true, value: { text, kind: 'node', node: text } }
  if (/^[\w.-]+$/.test(text) && ![...names, ...setWords].includes(text))
    return { ok: false, message: say.unknownService(text, names), suggestion: nearestWord(text, names) }
  return parseNodeSet(text, nodes, services)
}

/** Returns null if one of the links needs no names of services. */
function parseLinks(
  text: string,
  parts: readonly string[],
  nodes: readonly PlanNode[],
  services: readonly PlanService[],
): FieldReading<Target> | null {
  const links = new Map<string, Link>()
  for (const part of parts) {
    const read = parseServiceTarget(part.trim(), nodes, services)
    if (!read?.ok) return read && { ...read, suggestion: null }
    if (read.value.kind === 'links') for (const link of read.value.links) links.set(`${link.from} ${link.to}`, link)
  }
  return { ok: true, value: { text, kind: 'links', links: [...links.values()] } }
}

function parseLink(
  text: string,
  ends: [string, string],
  both: boolean,
  nodes: readonly PlanNode[],
  services: readonly PlanService[],
): FieldReading<Target> | null {
  const cluster = { services }
  const ids = nodes.map(({ id }) => id)
  const isMember = (end: string): boolean => isRole(end) || (ids.includes(end) && serviceOf(cluster, end)!.hasPeers)
  if (ends.every((end) => end === '*' || isMember(end))) return null
  const nodesOf = (end: string): string[] | null => {
    if (end === '*') return ids
    if (isRole(end)) return followerNumber(end) < votersOf(nodes).length - 1 ? [end] : null
    return services.find(({ name }) => name === end)?.nodes ?? (ids.includes(end) ? [end] : null)
  }
  const [from, to] = ends.map(nodesOf)
  const known = linkNames(cluster)
  if (!from || !to) {
    const [wrong, other] = from ? [ends[1], ends[0]] : ends
    if (['client', 'clients', 'user', 'users'].includes(wrong))
      return { ok: false, message: say.clientIsNoService, suggestion: `target: ${other}, path: client` }
    const near = nearestWord(wrong, [...services.map(({ name }) => name), ...ids])
    const meant = near && ends.map((end) => (end === wrong ? near : end)).join(both ? '<->' : '->')
    return { ok: false, message: say.unknownEnd(wrong, known), suggestion: meant }
  }
  // The answers of its own dependencies flow towards a service too, but `*->db` means its callers.
  const links =
    ends[0] === '*' && !both
      ? callLinks(cluster).filter((link) => to.includes(link.to))
      : linksBetween(from, to, both).filter((link) => carriesData(cluster, link))
  if (links.length === 0) {
    const [caller, called] = [from, to].map(([node], end) =>
      ends[end] === '*' ? undefined : serviceOf(cluster, node!),
    )
    const isUnseen = caller?.isContainer && called && called !== caller && !called.isWorker
    const advice = isUnseen ? message.composeVerbs.unseenLink(text, caller.name, called.name, known) : null
    return { ok: false, message: advice ?? say.noLink(text, known), suggestion: advice ? null : anyOf(known) }
  }
  const apart = new Map(links.map((link) => [`${link.from} ${link.to}`, link]))
  return { ok: true, value: { text, kind: 'links', links: [...apart.values()] } }
}
