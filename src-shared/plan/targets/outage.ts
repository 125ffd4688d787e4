/** Determines which nodes are out: crashed, paused or separated by a partition. Plan checks and runs use it. */
import { faultOf } from '../faults'
import type { FaultSpec, Plan, PlanNode } from '../plan'
import type { DrawnTarget } from '../schedule'
import { independentNodes } from '../topology/services'

/** A fault with the nodes and links that were selected for it. */
export interface DrawnFault {
  fault: FaultSpec
  drawn: Pick<DrawnTarget, 'nodes' | 'links'>
}

/** Returns the ids of the nodes that are members from the start, in order. */
export const membersOf = (nodes: readonly PlanNode[]): string[] =>
  nodes.filter((node) => !node.spare && !node.support).map((node) => node.id)

/** Returns the ids of the members that count towards a quorum, in order. */
export const votersOf = (nodes: readonly PlanNode[]): string[] =>
  nodes.filter((node) => !node.learner && !node.spare && !node.support).map((node) => node.id)

/** Returns the ids of the members that don't count towards a quorum. */
export const learnersOf = (nodes: readonly PlanNode[]): string[] =>
  nodes.filter((node) => node.learner && !node.spare && !node.support).map((node) => node.id)

/**
 * Returns the ids of the nodes that the blast radius counts: the voters, and the support nodes of their own service.
 * The services around a cluster are no part of it.
 */
export function countedNodes(cluster: Plan['cluster'], voters = votersOf(cluster.nodes)): string[] {
  const around = independentNodes(cluster)
  return [...voters, ...supportOf(cluster.nodes).filter((id) => !around.includes(id))]
}

/** Returns the ids of the nodes with a task of their own, such as a load balancer. */
export const supportOf = (nodes: readonly PlanNode[]): string[] =>
  nodes.filter(({ support }) => support).map(({ id }) => id)

/** Returns ⌊(n−1)/2⌋, the number of voters that can be out while the others still form a quorum. */
export const largestMinority = (nodes: number): number => Math.floor((nodes - 1) / 2)

/**
 * Returns the voters that are out, in order: those that are crashed or paused and, with a partition, those outside the
 * largest group in which all members reach each other directly in both directions. Raft doesn't relay messages.
 * Among groups of equal size, the one with the first nodes remains.
 * If a fault takes nodes out in turns, the result assumes the worst case for them.
 *
 * @param ids all voters, in order
 */
export function nodesOut(active: readonly DrawnFault[], ids: readonly string[]): string[] {
  const down = new Set<string>()
  const cut = new Set<string>()
  const inTurns: { nodes: readonly string[]; atOnce: number }[] = []
  for (const { fault, drawn } of active) {
    const kind = faultOf(fault.fault)
    const takesOut = kind.takesOut(fault.values)
    const atOnce = kind.outAtOnce(fault.values)
    if (takesOut === 'nodes' && atOnce < drawn.nodes.length) inTurns.push({ nodes: drawn.nodes, atOnce })
    else if (takesOut === 'nodes') for (const node of drawn.nodes) down.add(node)
    if (takesOut === 'links') for (const link of drawn.links) cut.add(`${link.from} ${link.to}`)
  }
  const alive = ids.filter((id) => !down.has(id))
  const left = new Set(
    cut.size === 0 ? alive : largestGroup(alive, (a, b) => !cut.has(`${a} ${b}`) && !cut.has(`${b} ${a}`)),
  )
  for (const { nodes, atOnce } of inTurns)
    for (const node of nodes.filter((id) => left.has(id)).slice(0, atOnce)) left.delete(node)
  return ids.filter((id) => !left.has(id))
}

/** Finds the largest clique by branch and bound. A cluster has few nodes. */
function largestGroup(ids: readonly string[], joined: (a: string, b: string) => boolean): string[] {
  let best: string[] = []
  const grow = (group: string[], candidates: readonly string[]): void => {
    if (group.length > best.length) best = group
    candidates.forEach((next, index) => {
      if (group.length + candidates.length - index <= best.length) return
      grow(
        [...group, next],
        candidates.slice(index + 1).filter((other) => joined(next, other)),
      )
    })
  }
  grow([], ids)
  return best
}
