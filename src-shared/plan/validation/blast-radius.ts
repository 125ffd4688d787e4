/**
 * Computes how many voters a plan can take out at once in the worst case. For faults that overlap, it tries every
 * possible assignment of roles. If there are too many, it adds up what each fault takes out alone, which is never less.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { has } from '../capabilities'
import { faultOf } from '../faults'
import { cutLinks, linksBetween } from '../faults/shapes'
import type { FaultSpec, Plan, Target, TargetPart } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import type { DrawnTarget } from '../schedule'
import { countedNodes, type DrawnFault, largestMinority, membersOf, nodesOut, votersOf } from '../targets/outage'
import { isRole } from '../targets/roles'
import { rootOf, settled } from '../targets/same'
import { faultTimes } from '../time/phases'
import { unfold } from '../time/unfold'

/** Limits of assignments to try for one moment, and for all moments of a plan. */
const COMBINATIONS_MAX = 3000
const COMBINATIONS_TOTAL_MAX = 30_000

export interface WorstMoment {
  /** since load start */
  atMs: number
  out: number
  /** entry of the last fault that begins then */
  entry: string
  /** ids of all faults that are active then */
  ids: string[]
}

export function checkBlastRadius(
  plan: Plan,
  faults: readonly FaultSpec[],
  entryPaths: EntryPaths,
  source: Source,
): void {
  if (['blastRadius', 'cluster.nodes', 'phases'].some((path) => source.isBroken(path))) return
  const voters = votersOf(plan.cluster.nodes).length
  const { blastRadius } = plan
  if (blastRadius.nodes > largestMinority(voters) && !blastRadius.allowQuorumLoss) {
    source.error(
      'blastRadius.nodes',
      message.planChecks.blastRadius.losesQuorum(blastRadius.nodes, voters, kindOf(plan), lossOf(plan)),
      String(largestMinority(voters)),
    )
    return
  }
  if (source.isBroken('timeline') || source.isBroken('monkey')) return
  const worst = worstMoments(plan, faults).find((moment) => moment.out > blastRadius.nodes)
  if (!worst) return
  const suggestion = isQuorumLost(worst, plan)
    ? `blastRadius: { nodes: ${worst.out}, allowQuorumLoss: true }`
    : `blastRadius: { nodes: ${worst.out} }`
  source.error(`${entryPaths.get(worst.entry)!}.target`, excess(worst, plan), suggestion)
}

/** A message names at most this many faults. */
const NAMES_MAX = 10

/** Says how many nodes are out at a moment and how many the plan allows. */
export function excess(worst: WorstMoment, plan: Plan): Message {
  return message.planChecks.blastRadius.exceeded({
    faults: worst.ids.slice(0, NAMES_MAX),
    more: Math.max(0, worst.ids.length - NAMES_MAX),
    out: worst.out,
    all: countedNodes(plan.cluster).length,
    kind: kindOf(plan),
    allowed: plan.blastRadius.nodes,
    loss: isQuorumLost(worst, plan) ? lossOf(plan) : null,
  })
}

const isQuorumLost = (worst: WorstMoment, plan: Plan): boolean =>
  has(plan, 'peers') && worst.out > largestMinority(votersOf(plan.cluster.nodes).length)
const kindOf = ({ cluster: { system, nodes } }: Plan): 'nodes' | 'voters' =>
  system === 'described' || votersOf(nodes).length === nodes.length ? 'nodes' : 'voters'
/** It isn't known whether a described system needs a quorum. */
const lossOf = ({ cluster: { system } }: Plan): Message =>
  system === 'described' ? message.planChecks.blastRadius.mostDown : message.planChecks.blastRadius.noQuorum

/**
 * Returns how many voters are out in the worst case, for each moment at which a fault begins that can take nodes out.
 * A fault that waits for a condition may begin at any moment of its phase, so it counts as active for the whole phase.
 */
export function worstMoments(plan: Plan, faults: readonly FaultSpec[] = unfold(plan, plan.seed)): WorstMoment[] {
  const { nodes } = plan.cluster
  // With no quorum and no limit, the number decides nothing. Services can have too many nodes to try all combinations.
  if (!has(plan, 'quorum') && plan.blastRadius.nodes >= countedNodes(plan.cluster).length) return []
  const worstOf = worstCases(
    { ids: membersOf(nodes), voters: votersOf(nodes), counted: countedNodes(plan.cluster) },
    faults,
  )
  const harmful = faults
    .map((spec, index) => ({ spec, index, ...faultTimes(spec, plan) }))
    .filter(({ spec }) => faultOf(spec.fault).takesOut(spec.values) !== 'nothing')
  return harmful
    .toSorted((a, b) => a.atMs - b.atMs || a.index - b.index)
    .filter(({ atMs }, position, all) => all[position + 1]?.atMs !== atMs)
    .map(({ atMs, spec: { entry } }) => {
      const active = harmful.filter((other) => other.atMs <= atMs && atMs < other.untilMs).map(({ spec }) => spec)
      return { atMs, entry, ids: active.map(({ id }) => id), out: worstOf(active) }
    })
}

interface Members {
  ids: readonly string[]
  voters: readonly string[]
  /** the nodes that count when they are out */
  counted: readonly string[]
}

/** What a fault can do to the cluster. Faults that differ only in name and time have the same. */
interface Harm {
  draws: DrawnFault[]
  /** voters that the fault takes out alone, in the worst case */
  alone: number
  isDrawnFurther: boolean
  /** id of the fault whose nodes this one and others have in common; null = it has nodes of its own */
  root: string | null
  /** equal for equal harms */
  number: number
}

/**
 * Returns a function for the number of voters that active faults take out together. It computes each combination of
 * harms once.
 */
function worstCases(cluster: Members, faults: readonly FaultSpec[]): (active: readonly FaultSpec[]) => number {
  const { counted } = cluster
  const harms = new Map<string, Harm>()
  const harmsOf = new Map<FaultSpec, Harm>()
  const known = new Map<string, number>()
  let combinationsLeft = COMBINATIONS_TOTAL_MAX
  const shared = new Set(faults.filter(({ target }) => target.kind === 'same').map(rootOf))
  const sharedRoot = (spec: FaultSpec): string | null => (shared.has(rootOf(spec)) ? rootOf(spec) : null)

  function harmOf(spec: FaultSpec): Harm {
    const own = harmsOf.get(spec)
    if (own) return own
    const key = JSON.stringify([spec.fault, spec.values, spec.target, sharedRoot(spec)])
    const harm = harms.get(key) ?? newHarm(spec)
    harms.set(key, harm)
    harmsOf.set(spec, harm)
    return harm
  }

  function newHarm(spec: FaultSpec): Harm {
    const draws = possibleDraws(spec, cluster)
    return {
      draws,
      alone: largest(draws.map((draw) => nodesOut([draw], counted).length)),
      isDrawnFurther: faultOf(spec.fault).shape(spec.values) !== 'around',
      root: sharedRoot(spec),
      number: harms.size,
    }
  }

  function worstOut(active: readonly Harm[]): number {
    const ways = active.reduce((product, { draws }) => product * Math.max(1, draws.length), 1)
    if (
      ways > Math.min(COMBINATIONS_MAX, combinationsLeft) ||
      (active.length > 1 && active.some(({ isDrawnFurther }) => isDrawnFurther))
    ) {
      return Math.min(
        counted.length,
        active.reduce((total, { alone }) => total + alone, 0),
      )
    }
    combinationsLeft -= ways
    let worst = 0
    const choose = (chosen: DrawnFault[]): void => {
      const next = active[chosen.length]
      const twin = chosen.find(
        ({ drawn }, index) =>
          drawn.nodes.length > 0 && next !== undefined && next.root !== null && active[index]!.root === next.root,
      )
      const draws = next?.draws.filter(({ drawn }) => !twin || drawn.nodes.join() === twin.drawn.nodes.join())
      if (draws === undefined) worst = Math.max(worst, nodesOut(chosen, counted).length)
      else for (const draw of draws) choose([...chosen, draw])
    }
    choose([])
    return worst
  }

  return (active) => {
    const all = active.map(harmOf).toSorted((a, b) => a.number - b.number)
    const key = all.map(({ number }) => number).join()
    const out = known.get(key) ?? worstOut(all)
    known.set(key, out)
    return out
  }
}

/** Returns every target that could be drawn for the fault, for each possible leader. */
function possibleDraws(spec: FaultSpec, cluster: Members): DrawnFault[] {
  const { ids, voters, counted } = cluster
  const target = settled(spec.target)
  if (target.kind === 'link') {
    const { from, to, both } = target
    return castings([from, to].filter(isRole), voters).map((cast) => {
      const named = (side: string): readonly string[] => (side === '*' ? ids : [cast[side] ?? side])
      return { fault: spec, drawn: { nodes: [], links: linksBetween(named(from), named(to), both) } }
    })
  }
  if (target.kind === 'links') return [{ fault: spec, drawn: { nodes: [], links: target.links } }]
  if (target.kind === 'groups' || target.kind === 'none') return []
  return possibleNodes(target, cluster).map((nodes) => ({
    fault: spec,
    drawn: { nodes, links: linksAround(spec, nodes, [...new Set([...ids, ...counted])]) },
  }))
}

/** Returns every way in which different voters can have these roles. */
function castings([role, ...others]: readonly string[], voters: readonly string[]): Record<string, string>[] {
  if (role === undefined) return [{}]
  return voters.flatMap((id) =>
    castings(
      others,
      voters.filter((other) => other !== id),
    ).map((cast) => ({ ...cast, [role]: id })),
  )
}

function possibleNodes(
  target: Exclude<Target, { kind: 'same' | 'link' | 'links' | 'groups' | 'none' }>,
  { ids, voters }: Members,
): string[][] {
  switch (target.kind) {
    case 'leader':
    case 'follower':
    case 'numbered':
      return voters.map((id) => [id])
    case 'any':
      return ids.map((id) => [id])
    case 'node':
      return [[target.node]]
    case 'all':
      return [[...ids]]
    case 'minority':
      return subsets(voters, largestMinority(voters.length))
    case 'set':
      return possibleSets(target.parts, target.isByRole ? voters : voters.slice(0, 1))
    case 'majority':
      return subsets(voters, voters.length - largestMinority(voters.length))
  }
}

/** Returns every combination of nodes that the parts can select, for each of these leaders. */
function possibleSets(parts: readonly TargetPart[], leaders: readonly string[]): string[][] {
  const found = new Map<string, string[]>()
  for (const leader of leaders) {
    const choices = parts.map(({ take, leading, others }) => {
      const matching = [...leading.filter((id) => id === leader), ...others.filter((id) => id !== leader)]
      return take === null ? [matching] : subsets(matching, Math.min(take, matching.length))
    })
    const ways = choices.reduce<string[][]>(
      (chosen, next) => chosen.flatMap((ids) => next.map((more) => [...ids, ...more])),
      [[]],
    )
    for (const ids of ways) found.set(ids.join(), ids)
  }
  return [...found.values()]
}

function linksAround(spec: FaultSpec, nodes: readonly string[], ids: readonly string[]): DrawnTarget['links'] {
  const fault = faultOf(spec.fault)
  if (fault.takesOut(spec.values) !== 'links' || fault.touches(spec.values) !== 'links') return []
  // The number of nodes that a shape takes out doesn't depend on the random draw.
  return cutLinks(fault.shape(spec.values), { nodes, others: ids.filter((id) => !nodes.includes(id)) }, () => 0)
}

function subsets(ids: readonly string[], size: number): string[][] {
  if (size === 0) return [[]]
  return ids.flatMap((id, index) => subsets(ids.slice(index + 1), size - 1).map((rest) => [id, ...rest]))
}

const largest = (numbers: readonly number[]): number => numbers.reduce((most, number) => Math.max(most, number), 0)
