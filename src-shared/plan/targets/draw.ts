/**
 * Selects the nodes and links that a fault acts on when it begins. Random draws use symbolic names (`leader`,
 * `follower#2`, `n3`), which are then mapped to the nodes that have these roles. So a dry run equals the run once the
 * recorded roles are filled in.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { drawIndex } from '../../stats/random'
import { faultOf } from '../faults'
import { cutLinks, linksBetween } from '../faults/shapes'
import type { FaultSpec, Target, TargetPart } from '../plan'
import type { DrawnTarget, RoleView } from '../schedule'
import { largestMinority } from './outage'
import { isRole, followerNumber, symbolicFollower } from './roles'
import { settled } from './same'

/** Returns the roles for a dry run: voters have symbolic names, and learners keep their ids. */
export function symbolicView(
  ids: readonly string[],
  learners: readonly string[] = [],
  support: readonly string[] = [],
): RoleView {
  const followers = ids.filter((id) => !learners.includes(id)).slice(1)
  return {
    ids: [...ids],
    leader: 'leader',
    followers: followers.map((_, index) => symbolicFollower(index)),
    learners: [...learners],
    support,
  }
}

/** Replaces the ids of voters by symbolic names, so that a draw doesn't depend on which node leads. */
const symbolicOf = (view: RoleView): RoleView => symbolicView(view.ids, view.learners, view.support)

/** Returns the name of the random stream that only `drawTarget` of this fault uses. */
export const targetStream = (id: string): string => `target/${id}`

/**
 * Selects what a fault acts on. A follower that another fault already holds down is skipped for the next one by id.
 * If no node matches the target now, `refusal` says why, and the fault must not be injected.
 *
 * @param random the stream `targetStream(spec.id)` of the plan's seed, unused so far
 */
export function drawTarget(spec: FaultSpec, view: RoleView, random: () => number): DrawnTarget {
  if (spec.target.kind === 'same') return drawSame(spec, spec.target, view, random)
  const drawn = drawSymbolic(spec, symbolicOf(view), random)
  const inValues = Object.values(spec.values).filter(
    (value): value is string => typeof value === 'string' && followerNumber(value) >= 0,
  )
  const { names, refusal } = castOf(spec.target, drawn.ranks, view, inValues)
  const roles: Record<string, string> = {}
  const called = (name: string): string => {
    const actual = names.get(name)
    if (actual === undefined) return name
    roles[name] = actual
    return actual
  }
  inValues.forEach(called)
  return {
    nodes: drawn.nodes.map(called),
    links: drawn.links.map((link) => ({ from: called(link.from), to: called(link.to) })),
    clients: drawn.clients.map(called),
    groups: drawn.groups,
    roles,
    ...(refusal === null ? {} : { refusal }),
  }
}

/**
 * The nodes of an earlier fault are `same#1`, `same#2` …, and all others `other#1` …, in order of ids, while a dry run
 * doesn't know them.
 */
function drawSame(
  spec: FaultSpec,
  { text, entry }: Extract<Target, { kind: 'same' }>,
  { ids: members, support = [], earlier, ...view }: RoleView,
  random: () => number,
): DrawnTarget {
  const ids = [...members, ...support]
  const hit = earlier?.[entry] ?? []
  const nothing = { nodes: [], links: [], clients: [], groups: [], roles: {} }
  if (hit.length === 0) return { ...nothing, refusal: message.planValues.target.nothingHitYet(text, entry) }
  const isOpen = isSymbolic(view) && !hit.every((node) => ids.includes(node))
  const names = new Map(hit.map((node, index) => [`same#${index + 1}`, node]))
  const nodes = isOpen ? [...names.keys()] : [...hit]
  const others = isOpen
    ? ids.slice(hit.length).map((_, index) => `other#${index + 1}`)
    : ids.filter((id) => !hit.includes(id))
  others.forEach((node, index) => names.set(`other#${index + 1}`, node))
  const fault = faultOf(spec.fault)
  const touched = fault.touches(spec.values)
  const links = touched === 'links' ? cutLinks(fault.shape(spec.values), { nodes, others }, random) : []
  const used = [...nodes, ...links.flatMap(({ from, to }) => [from, to])]
  const roles = isOpen ? used.map((name) => [name, name]) : [...names].filter(([, node]) => used.includes(node))
  return {
    ...nothing,
    nodes,
    links,
    clients: touched === 'clients' ? nodes : [],
    roles: Object.fromEntries(roles) as Record<string, string>,
  }
}

interface SymbolicDraw extends Omit<DrawnTarget, 'roles' | 'refusal'> {
  /** the nodes drawn for each part of the target, in the order of the draw */
  ranks: string[][]
}

function drawSymbolic(spec: FaultSpec, symbolic: RoleView, random: () => number): SymbolicDraw {
  const target = settled(spec.target)
  const nothing = { nodes: [], links: [], clients: [], groups: [], ranks: [] }
  if (target.kind === 'none') return nothing
  if (target.kind === 'groups') return { ...nothing, groups: target.groups }
  if (target.kind === 'link') return { ...nothing, ...drawLinks(target, symbolic) }
  if (target.kind === 'links') return { ...nothing, links: target.links }
  const { ranks, among } = drawNodes(target, symbolic, random)
  const hit = ranks.flat()
  const nodes = among.filter((node) => hit.includes(node))
  const fault = faultOf(spec.fault)
  const touched = fault.touches(spec.values)
  if (touched !== 'links') return { ...nothing, nodes, ranks, clients: touched === 'clients' ? nodes : [] }
  const others = withNamed(among, symbolic.support ?? []).filter((node) => !hit.includes(node))
  return { ...nothing, nodes, ranks, links: cutLinks(fault.shape(spec.values), { nodes, others }, random) }
}

type NodeTarget = Exclude<Target, { kind: 'same' | 'link' | 'links' | 'groups' | 'none' }>

/**
 * Returns the nodes drawn for each part (`ranks`) and all nodes in the order of the calls (`among`), by role if the
 * target is one.
 */
function drawNodes(
  target: NodeTarget,
  symbolic: RoleView,
  random: () => number,
): { ranks: string[][]; among: string[] } {
  const { ids } = symbolic
  const byRole = byRoleOf(symbolic)
  switch (target.kind) {
    case 'leader':
      return { ranks: [[symbolic.leader]], among: byRole }
    case 'follower':
      return { ranks: [drawn(symbolic.followers, 1, random)], among: byRole }
    case 'numbered':
      return { ranks: [[symbolicFollower(target.place)]], among: byRole }
    case 'any':
      return { ranks: [[ids[drawIndex(random, ids.length)]!]], among: ids }
    case 'node':
      return { ranks: [[target.node]], among: withNamed(ids, [target.node]) }
    case 'all':
      return { ranks: [ids], among: ids }
    case 'minority':
    case 'majority': {
      const minority = drawMinority(symbolic, random)
      const voters = [symbolic.leader, ...symbolic.followers]
      return { ranks: [voters.filter((node) => minority.has(node) === (target.kind === 'minority'))], among: byRole }
    }
    case 'set': {
      const ranks: string[][] = []
      for (const part of target.parts) {
        const candidates = candidatesOf(part, target.isByRole, symbolic).filter((node) => !ranks.flat().includes(node))
        ranks.push(part.take === null ? candidates : drawn(candidates, part.take, random))
      }
      return { ranks, among: target.isByRole ? byRole : withNamed(ids, ranks.flat()) }
    }
  }
}

/** Draws `take` candidates, or all if there are fewer because members left the cluster. */
function drawn(candidates: readonly string[], take: number, random: () => number): string[] {
  const left = [...candidates]
  return Array.from({ length: Math.min(take, left.length) }, () => left.splice(drawIndex(random, left.length), 1)[0]!)
}

/**
 * Returns the candidates for a part of an expression. Which followers match a role is known only when the fault begins,
 * so all are candidates.
 */
function candidatesOf({ leading, others }: TargetPart, isByRole: boolean, symbolic: RoleView): string[] {
  if (!isByRole) return [...others]
  const learners = symbolic.learners ?? []
  const hasFollowers = others.some((id) => !learners.includes(id))
  return [
    ...(leading.length > 0 ? [symbolic.leader] : []),
    ...(hasFollowers ? symbolic.followers : []),
    ...learners.filter((id) => others.includes(id)),
  ]
}

/** Adds spare and support nodes, which are no members. */
const withNamed = (ids: readonly string[], named: readonly string[]): string[] => [
  ...ids,
  ...named.filter((id) => !ids.includes(id)),
]

/** Returns all nodes: the leader, the followers, the learners. */
const byRoleOf = (view: RoleView): string[] => [view.leader, ...view.followers, ...(view.learners ?? [])]

/** Draws the largest minority, ⌊(n−1)/2⌋ of n voters: the leader and random followers. */
function drawMinority(view: RoleView, random: () => number): Set<string> {
  const minority = new Set([view.leader])
  const left = [...view.followers]
  while (minority.size < largestMinority(1 + view.followers.length))
    minority.add(left.splice(drawIndex(random, left.length), 1)[0]!)
  return minority
}

function drawLinks(
  target: Extract<Target, { kind: 'link' }>,
  symbolic: RoleView,
): Pick<DrawnTarget, 'nodes' | 'links'> {
  const { from, to, both } = target
  const around = withNamed(isRole(from) || isRole(to) ? byRoleOf(symbolic) : symbolic.ids, symbolic.support ?? [])
  const ends = (side: string, other: string): readonly string[] =>
    side === '*' ? around.filter((node) => node !== other) : [side]
  return { nodes: [from, to].filter((side) => side !== '*'), links: linksBetween(ends(from, to), ends(to, from), both) }
}

interface Cast {
  /** symbolic name → name in the view */
  names: Map<string, string>
  /** why no node matches the target now; null = one does */
  refusal: Message | null
}

/**
 * Maps the symbolic names of a draw to nodes, one to one. It skips nodes that are down or don't match the target.
 *
 * @param ranks the names drawn for each part of the target
 * @param inValues numbered followers that parameters of the fault name
 */
function castOf(
  target: Target,
  ranks: readonly (readonly string[])[],
  view: RoleView,
  inValues: readonly string[],
): Cast {
  const inTarget =
    target.kind === 'numbered'
      ? [target.text]
      : target.kind === 'link'
        ? [target.from, target.to].filter((end) => followerNumber(end) >= 0)
        : target.kind === 'links'
          ? target.links.flatMap(({ from, to }) => [from, to]).filter((end) => followerNumber(end) >= 0)
          : []
  const numbered = [...inTarget, ...inValues]
  const isDown = (id: string): boolean => view.down?.includes(id) ?? false
  // Numbers count the running followers first, so that they mean the same whichever node was stopped before.
  const players =
    numbered.length === 0
      ? [...view.followers]
      : view.followers.toSorted((a, b) => Number(isDown(a)) - Number(isDown(b)))
  const settled = new Set<number>()
  let refusal: Message | null = null
  const settle = (name: string, matches: (id: string) => boolean): void => {
    const at = followerNumber(name)
    if (at < 0) return
    const free = players
      .map((_, step) => (at + step) % players.length)
      .filter((index) => !settled.has(index) && matches(players[index]!))
    const next = free.find((index) => !isDown(players[index]!)) ?? free[0]
    if (next === undefined) refusal = message.planValues.target.tooFewMatch(target.text, view.leader)
    // A skipped node gets the symbolic name of the node that takes its place.
    else [players[at], players[next]] = [players[next]!, players[at]!]
    settled.add(at)
  }
  if (target.kind === 'follower') for (const name of ranks[0]!) settle(name, () => true)
  if (target.kind === 'set' && target.isByRole && !isSymbolic(view)) {
    for (const [index, { take, leading, others }] of target.parts.entries()) {
      // An expression doesn't include nodes that were added during the run.
      if (leading.length > 0 && view.ids.includes(view.leader) && !leading.includes(view.leader))
        refusal = message.planValues.target.noneMatches(target.text, view.leader)
      if (take !== null) for (const name of ranks[index]!) settle(name, (id) => others.includes(id))
    }
  }
  const asked = target.kind === 'set' ? target.parts.map(({ take }) => take ?? 0) : []
  const isShort =
    numbered.some((name) => followerNumber(name) >= players.length) ||
    ranks.some((names, index) => names.length < (asked[index] ?? 1))
  if (isShort || (ranks.length > 0 && ranks.flat().length === 0))
    refusal ??= message.planValues.target.tooFewMembers(target.text)
  return {
    names: new Map([
      ['leader', view.leader],
      ...players.map((node, index): [string, string] => [symbolicFollower(index), node]),
    ]),
    refusal,
  }
}

/** Whether this is a dry run. No node can have the id `leader`. */
const isSymbolic = (view: Pick<RoleView, 'leader'>): boolean => view.leader === 'leader'
