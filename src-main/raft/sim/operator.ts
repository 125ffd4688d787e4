/** An operator of a simulated cluster: transfers leadership, requests snapshots, adds and removes nodes. */
import { nodeBeingAdded } from '../core/membership/membership'
import type { MembershipChange } from '../core/types'
import type { SimulatedCluster, Member } from './cluster'

/** No voter is removed from a cluster of this size, because the rest could not lose another node. */
const VOTERS_MIN = 3

/** @param draws random numbers from 0 to 1 for the details */
export function operate(
  cluster: SimulatedCluster,
  kind: 'transfer' | 'snapshot' | 'add' | 'remove',
  member: Member,
  draws: readonly number[],
): void {
  if (kind === 'snapshot') {
    // a disk that fails also ends the node, which reports it
    member.ask(({ snapshotter }) => void snapshotter.make().catch(() => undefined))
    return
  }
  const leader = cluster.leader()
  leader?.ask(({ driver }) => {
    const { membership } = driver.status()
    if (kind === 'transfer') {
      const to = member === leader ? membership.voters.find((id) => id !== leader.id) : member.id
      if (to !== undefined) driver.transfer(to)
      return
    }
    const change = kind === 'add' ? addition(cluster, membership.voters, draws) : removal(membership, member)
    if (change !== null && !driver.changeMembership(change, draws[2]! < 0.1).ok)
      cluster.coverage.hit('membership change refused')
  })
}

function addition(
  { members }: SimulatedCluster,
  voters: readonly string[],
  [how = 0, which = 0]: readonly number[],
): MembershipChange | null {
  const spares = members.filter(({ id, isServing }) => isServing && !voters.includes(id))
  const candidates = how < 0.05 ? voters : spares.map(({ id }) => id) // a voter that is added as a learner loses its vote
  const add = candidates[Math.floor(which * candidates.length)]
  return add === undefined ? null : { add, asLearner: how < 0.2, atOnce: how > 0.85 }
}

function removal(membership: Parameters<typeof nodeBeingAdded>[0], { id }: Member): MembershipChange | null {
  const { voters, learners } = membership
  const added = nodeBeingAdded(membership) // its removal cancels the addition
  if (added !== undefined) return { remove: added }
  if (learners.includes(id)) return { remove: id }
  return voters.length <= VOTERS_MIN ? null : { remove: voters.includes(id) ? id : voters[0]! }
}
