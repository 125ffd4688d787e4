/** Parses the `target` of a fault. `draw.ts` selects the actual nodes when the fault begins. */
import { message } from '../../languages/message'
import { linksBetween } from '../faults/shapes'
import type { PlanNode, Target } from '../plan'
import type { FieldReading } from '../../yaml/field'
import { nearestNode } from '../../yaml/nearest'
import { namedServices, roleTargets, setWords } from '../../services/names'
import type { PlanService } from '../../services/service'
import { parseNodeSet } from './node-set'
import { largestMinority, membersOf, votersOf } from './outage'
import { isRole, followerNumber } from './roles'
import { type NamedTargets, SAME_AS, sameTarget } from './same'
import { parseServiceTarget } from './service-targets'

type RoleTarget = (typeof roleTargets)[number]

/** The same as `leader`. It says that the node which an earlier fault has hit is not meant. */
export const CURRENT_LEADER = 'current leader'

/** The target of a fault that acts on the whole cluster. */
export const NO_TARGET: Target = { text: 'cluster', kind: 'none' }

/** Returns the client groups that a target names; `all` selects each. The list is empty if there is no such group. */
export function groupTarget(text: string, groups: readonly string[]): Extract<Target, { kind: 'groups' }> {
  return { text, kind: 'groups', groups: groups.filter((group) => text === 'all' || text === group) }
}

/** Parses a target for a cluster with these nodes. @param named the targets of the timeline, for `same as …` */
export function parseTarget(
  text: string,
  nodes: readonly PlanNode[],
  named: NamedTargets = new Map(),
  services: readonly PlanService[] = [],
): FieldReading<Target> {
  if (text === CURRENT_LEADER) return parseTarget('leader', nodes, named, services)
  if (SAME_AS.test(text)) return sameTarget(text, named, (written) => parseTarget(written, nodes, new Map(), services))
  const byName = parseServiceTarget(text, nodes, namedServices({ services }))
  if (byName) return byName
  const ids = nodes.map(({ id }) => id)
  const link = /^\s*([^\s<>-]+)\s*(<->|->)\s*([^\s<>-]+)\s*$/.exec(text)
  if (link)
    return /\(/.test(text)
      ? parseZoneLinks(text, link[1]!, link[3]!, link[2] === '<->', nodes)
      : parseLink(text, link[1]!, link[3]!, link[2] === '<->', nodes)
  const role = roleTargets.find((candidate) => candidate === text)
  if (role !== undefined) return fitting(text, role, votersOf(nodes).length)
  if (followerNumber(text) >= 0)
    return missingFollower(text, nodes) ?? { ok: true, value: { text, kind: 'numbered', place: followerNumber(text) } }
  if (ids.includes(text)) return { ok: true, value: { text, kind: 'node', node: text } }
  const numbered = /^nodes?[\s#_-]*(\d+)$/i.exec(text)
  if (numbered && ids.includes(`n${numbered[1]}`))
    return { ok: false, message: message.planValues.target.unknownNode(text, ids), suggestion: `n${numbered[1]}` }
  if (/[<>]|--/.test(text)) {
    return {
      ok: false,
      message: message.planValues.target.notLink(text),
      suggestion: null,
    }
  }
  if (/^[\w-]+$/.test(text) && !setWords.some((word) => word === text)) {
    return {
      ok: false,
      message: message.planValues.target.unknownNode(text, ids),
      suggestion: nearestNode(text, [...ids, ...roleTargets, 'followers', 'voters', 'learners']),
    }
  }
  return parseNodeSet(text, nodes)
}

/** Parses links whose ends are zones, nodes, or `*` for all other nodes. */
function parseZoneLinks(
  text: string,
  from: string,
  to: string,
  both: boolean,
  nodes: readonly PlanNode[],
): FieldReading<Target> {
  const members = membersOf(nodes)
  const ends: string[][] = []
  for (const end of [from, to]) {
    const read = end === '*' ? null : parseNodeSet(end, nodes)
    if (read && !read.ok) return read
    const set = read?.value
    if (set?.kind === 'set' && (set.isByRole || set.parts.some(({ take }) => take !== null))) {
      return {
        ok: false,
        message: message.planValues.target.zoneLinkEnd(text, end),
        suggestion: null,
      }
    }
    ends.push(set?.kind === 'set' ? set.parts[0]!.others : members)
  }
  const [sources, sinks] = [ends[0]!, ends[1]!].map((end, index, all) =>
    (index === 0 ? from : to) === '*' ? end.filter((id) => !all[1 - index]!.includes(id)) : end,
  )
  const links = linksBetween(sources!, sinks!, both)
  if (links.length === 0) return { ok: false, message: message.planValues.target.noSuchLink(text), suggestion: null }
  const apart = new Map(links.map((one) => [`${one.from} ${one.to}`, one]))
  return { ok: true, value: { text, kind: 'links', links: [...apart.values()] } }
}

function fitting(text: string, kind: RoleTarget, voters: number): FieldReading<Target> {
  if (kind === 'follower' && voters < 2)
    return { ok: false, message: message.planValues.target.noFollower, suggestion: 'leader' }
  if ((kind === 'minority' || kind === 'majority') && largestMinority(voters) === 0) {
    return {
      ok: false,
      message: message.planValues.target.noMinority(voters, kind),
      suggestion: 'leader',
    }
  }
  return { ok: true, value: { text, kind } }
}

/** Returns an error if the cluster has fewer followers than this number. */
function missingFollower(
  name: string,
  nodes: readonly PlanNode[],
): Extract<FieldReading<Target>, { ok: false }> | null {
  const followers = votersOf(nodes).length - 1
  return followerNumber(name) < followers
    ? null
    : {
        ok: false,
        message: message.planValues.target.noSuchFollower(name, followers),
        suggestion: followers === 0 ? 'leader' : `follower#${followers}`,
      }
}

function parseLink(
  text: string,
  from: string,
  to: string,
  both: boolean,
  nodes: readonly PlanNode[],
): FieldReading<Target> {
  const ids = nodes.map(({ id }) => id)
  for (const end of [from, to]) {
    const missing = followerNumber(end) >= 0 ? missingFollower(end, nodes) : null
    if (missing) return { ...missing, suggestion: null }
    if (!isRole(end) && end !== '*' && !ids.includes(end)) {
      const nearest = nearestNode(end, [...ids, 'leader'])
      return {
        ok: false,
        message: message.planValues.target.unknownNode(end, ids),
        suggestion: nearest && `${from === end ? nearest : from}${both ? '<->' : '->'}${to === end ? nearest : to}`,
      }
    }
  }
  if (from === to)
    return {
      ok: false,
      message: message.planValues.target.toItself(text, from === '*'),
      suggestion: null,
    }
  // leader->n2 doesn't exist while n2 leads. A fault that may be impossible is an error.
  if (isRole(from) !== isRole(to) && from !== '*' && to !== '*') {
    const role = isRole(from) ? from : to
    return {
      ok: false,
      message: message.planValues.target.mayBeThatNode(text, role),
      suggestion: role === from ? `${role}->*` : `*->${role}`,
    }
  }
  if (ids.length < 2) return { ok: false, message: message.planValues.target.noLinks, suggestion: null }
  return { ok: true, value: { text, kind: 'link', from, to, both } }
}
