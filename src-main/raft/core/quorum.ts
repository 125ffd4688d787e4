/**
 * Majorities of a membership.
 *
 * During joint consensus, every decision needs a majority of the old voters *and* a majority of the new ones (Raft §6).
 * Only this module has to know that.
 */
import type { Membership, NodeId } from './types'

/** Returns the highest value that a quorum has reached. `valueOf` is called for voters only. */
export function reachedByQuorum({ voters, outgoing }: Membership, valueOf: (id: NodeId) => number): number {
  const reached = reachedByMajority(voters.map(valueOf))
  return outgoing.length === 0 ? reached : Math.min(reached, reachedByMajority(outgoing.map(valueOf)))
}

/**
 * Returns the result of an election. It is won when both sets have granted it, and lost as soon as one of them no
 * longer can. Only voters count.
 */
export function quorumBallot(
  { voters, outgoing }: Membership,
  granted: ReadonlySet<NodeId>,
  refused: ReadonlySet<NodeId>,
): 'won' | 'lost' | 'open' {
  const ofSet = (set: readonly NodeId[]): 'won' | 'lost' | 'open' =>
    ballotResult(set.length, set.filter((id) => granted.has(id)).length, set.filter((id) => refused.has(id)).length)
  const first = ofSet(voters)
  if (outgoing.length === 0 || first === 'lost') return first
  const second = ofSet(outgoing)
  return first === 'won' ? second : second === 'lost' ? 'lost' : 'open'
}

/** Returns how many of this number of voters form a majority. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1
}

/**
 * Returns the highest value that a majority has reached. The values are match indexes, rounds or times of the last
 * contact.
 *
 * @param values one for each voter, this node included; sorted in place
 */
export function reachedByMajority(values: number[]): number {
  // Insertion sort, since this runs several times for each message, and a cluster has few voters.
  for (let i = 1; i < values.length; i++) {
    const value = values[i]!
    let at = i
    for (; at > 0 && values[at - 1]! < value; at--) values[at] = values[at - 1]!
    values[at] = value
  }
  return values[majorityOf(values.length) - 1] ?? 0
}

/**
 * Returns whether one set of voters has decided: won by a majority of grants, lost once a majority can no longer be
 * reached.
 */
export function ballotResult(voters: number, granted: number, refused: number): 'won' | 'lost' | 'open' {
  if (granted >= majorityOf(voters)) return 'won'
  return voters - refused < majorityOf(voters) ? 'lost' : 'open'
}
