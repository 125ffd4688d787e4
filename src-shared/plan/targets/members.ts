/**
 * Predicts the members of the cluster when a fault begins, for the dry run. Membership changes that began earlier count
 * as done. A run uses the real members instead.
 */
import { faultOf } from '../faults'
import type { FaultSpec, PlanNode } from '../plan'
import { learnersOf, votersOf } from './outage'

export interface Members {
  /** both in the plan's order */
  voters: readonly string[]
  learners: readonly string[]
  /** a member was removed by its role, so the number of members is known but not which ones */
  isGuess: boolean
}

export const membersAtStart = (nodes: readonly PlanNode[]): Members => ({
  voters: votersOf(nodes),
  learners: learnersOf(nodes),
  isGuess: false,
})

/** @param drawn nodes that the fault acts on: ids or symbolic names */
export function membersAfter(
  members: Members,
  spec: FaultSpec,
  drawn: readonly string[],
  nodes: readonly PlanNode[],
): Members {
  const change = faultOf(spec.fault).membersChange(spec.values, drawn)
  if (!change) return members
  const inOrder = (ids: readonly string[]): string[] => nodes.map(({ id }) => id).filter((id) => ids.includes(id))
  if (change.kind === 'forced') {
    return isKnown(change.voters, nodes)
      ? { voters: inOrder(change.voters), learners: [], isGuess: false }
      : { ...members, isGuess: true }
  }
  const { joins, withVote, leaves } = change
  const stays = (id: string): boolean => !leaves.includes(id)
  const byRole = leaves.filter((id) => !isKnown([id], nodes)).length
  const voters = inOrder([
    ...members.voters.filter((id) => stays(id) && !joins.includes(id)),
    ...(withVote ? joins : []),
  ])
  const learners = inOrder([
    ...members.learners.filter((id) => stays(id) && !joins.includes(id)),
    ...(withVote ? [] : joins),
  ])
  const left = voters.slice(0, Math.max(1, voters.length - byRole))
  // The last voter can't be removed.
  return {
    voters: left.length > 0 ? left : members.voters.slice(0, 1),
    learners,
    isGuess: members.isGuess || byRole > 0,
  }
}

/** Whether all of these are ids of nodes, not roles. */
export const isKnown = (ids: readonly string[], nodes: readonly PlanNode[]): boolean =>
  ids.every((id) => nodes.some((node) => node.id === id))
