/** The membership of a cluster: who votes, who receives the log, and how it is encoded. */
import { broken } from '../invariant'

export type NodeId = string

/** The content of a log entry of type `config`. It takes effect as soon as it is in a node's log (Raft §6). */
export interface Membership {
  readonly voters: readonly NodeId[]
  /** The previous voters during joint consensus, when both sets must agree; otherwise empty. */
  readonly outgoing: readonly NodeId[]
  /** Receive the log, but do not vote. */
  readonly learners: readonly NodeId[]
  /**
   * The learner that becomes a voter once it has caught up. The log contains it, so that the next leader can continue
   * the change.
   */
  readonly joining?: NodeId
  /** While a voter is being added: the learners from before, which return if the change is undone. */
  readonly learnersBefore?: readonly NodeId[]
}

export function isVoter({ voters, outgoing }: Membership, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id)
}

/** Returns all nodes that vote now, each once. */
export function allVoters({ voters, outgoing }: Membership): readonly NodeId[] {
  return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])]
}

/** Returns all nodes that receive the log. */
export function allMembers(membership: Membership): readonly NodeId[] {
  const { learners } = membership
  return learners.length === 0 ? allVoters(membership) : [...new Set([...allVoters(membership), ...learners])]
}

export function isJoint({ outgoing }: Membership): boolean {
  return outgoing.length > 0
}

/** Returns the node that a change in progress makes a voter, or undefined. */
export function nodeBeingAdded({ voters, outgoing, joining }: Membership): NodeId | undefined {
  return joining ?? (outgoing.length === 0 ? undefined : voters.find((id) => !outgoing.includes(id)))
}

function areSame(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id))
}

/** Classifies the step from one membership to the next, for events. */
export function stageOf(before: Membership, after: Membership): 'learner' | 'joint' | 'final' | 'undone' {
  if (isJoint(after)) return 'joint'
  if (isJoint(before)) return areSame(after.voters, before.outgoing) ? 'undone' : 'final'
  const { joining } = before
  if (joining !== undefined && after.joining === undefined && !after.voters.includes(joining)) return 'undone'
  return after.joining !== undefined || after.learners.length > before.learners.length ? 'learner' : 'final'
}

/** Encodes a membership as UTF-8 JSON, for log entries and snapshot manifests. It is rare, so it may be readable. */
export function encodeMembership({ voters, outgoing, learners, joining, learnersBefore }: Membership): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ voters, outgoing, learners, joining, learnersBefore }))
}

/**
 * Decodes a membership.
 *
 * @throws BrokenInvariant if it is invalid. A membership that a quorum has written must be readable on every node, or
 * their memberships would differ
 */
export function decodeMembership(data: Uint8Array): Membership {
  const found = parse(data)
  if (found === null) broken('membership', `these ${data.byteLength} bytes are none`)
  const { voters, outgoing, learners, joining, learnersBefore } = found
  if (!isNames(voters) || !isNames(outgoing) || !isNames(learners) || voters.length === 0) {
    broken('membership', `voters ${String(voters)}, outgoing ${String(outgoing)}, learners ${String(learners)}`)
  }
  if (joining !== undefined && (typeof joining !== 'string' || !learners.includes(joining))) {
    broken('membership', `${String(joining)} joins and is no learner`)
  }
  if (learnersBefore !== undefined && !isNames(learnersBefore))
    broken('membership', `learners before: ${String(learnersBefore)}`)
  return {
    voters,
    outgoing,
    learners,
    ...(joining === undefined ? {} : { joining }),
    ...(learnersBefore && { learnersBefore }),
  }
}

function parse(data: Uint8Array): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(data))
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null
  } catch {
    return null // the caller reports what it could not read
  }
}

function isNames(value: unknown): value is NodeId[] {
  return (
    Array.isArray(value) &&
    value.every((name) => typeof name === 'string' && name !== '') &&
    new Set(value).size === value.length
  )
}
