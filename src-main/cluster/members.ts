/** The cluster's membership, from the newest configuration that any node has reported. It may not be committed yet. */
import type { RunEvent } from '@shared/run/records/event'
import { type NodeProcess, roleOf } from './node-process'

type MembershipEvent = Extract<RunEvent, { kind: 'membership' }>

export class MemberWatch {
  outgoing: readonly string[] = []
  private term = 0
  private index = 0

  constructor(
    public voters: readonly string[],
    public learners: readonly string[] = [],
  ) {}

  /** Returns false if a newer configuration is known already. */
  take({ term, index, voters, outgoing, learners }: MembershipEvent): boolean {
    if (term < this.term || (term === this.term && index < this.index)) return false
    Object.assign(this, { term, index, voters, outgoing, learners })
    return true
  }

  /** Includes learners. */
  has(id: string): boolean {
    return this.hasVote(id) || this.learners.includes(id)
  }

  hasVote(id: string): boolean {
    return this.voters.includes(id) || this.outgoing.includes(id)
  }
}

/**
 * Updates the engine's view of a node with an event that the node has reported. Returns the events to forward, with
 * learners told apart from followers.
 */
export function applyNodeEvent(
  node: NodeProcess,
  event: RunEvent,
  { nodes, members }: { nodes: readonly NodeProcess[]; members: MemberWatch },
): RunEvent[] {
  switch (event.kind) {
    case 'role': {
      const role = roleOf(event.role, node.hasVote)
      Object.assign(node, { role, term: event.term, leader: event.leader })
      return [{ ...event, role }]
    }
    case 'membership': {
      // A node that is down can't report that it lost or got its vote.
      if (members.take(event))
        for (const other of nodes) if (other.state === 'down') other.hasVote = members.hasVote(other.id)
      node.hasVote = event.voters.includes(node.id) || event.outgoing.includes(node.id)
      const known = node.role
      node.role = known === 'learner' || known === 'follower' ? roleOf('follower', node.hasVote) : known
      const { role, term, leader } = node
      return role === known ? [event] : [event, { atNs: event.atNs, kind: 'role', node: node.id, role, term, leader }]
    }
    case 'snapshot':
      node.snapshot = { index: event.index, atNs: event.atNs }
      return [event]
    case 'timeout-changed':
      node.timeoutMs = event.toMs
      return [event]
    default:
      return [event]
  }
}
