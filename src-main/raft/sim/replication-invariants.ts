/**
 * Invariants of a leader's messages to one follower: no entry is sent twice without need, and no damaged snapshot again
 * and again.
 */
import type { LogIndex, Message, NodeId, Term } from '../core/types'
import { violated } from './failure'

interface Sent {
  /** Last entry that the follower was sent, or had when the leader found out where to continue. */
  last: LogIndex
  /** The leader is looking for the first entry that the follower lacks, and may send some of them again. */
  isProbed: boolean
  /** Transfers of the newest snapshot that began although it was damaged. */
  damaged: number
}

/** The first transfer shows the damage. A second one may begin when the first was interrupted. */
const DAMAGED_MAX = 2

export class ReplicationInvariants {
  #term: Term = 0
  readonly #followers = new Map<NodeId, Sent>()

  /** A follower that is removed and added again starts from the beginning. */
  onMembership(): void {
    this.#followers.clear()
  }

  /**
   * Called when the leader sends a message. On a narrow link, earlier entries may still be in transit, and sending them
   * again would delay the follower further. So the follower must have rejected something first.
   */
  checkSend(message: Message): void {
    if (message.type !== 'append' || message.entries.length === 0) return
    const { from, to, term, prevIndex, entries } = message
    if (term !== this.#term) this.#followers.clear()
    this.#term = term
    const sent = this.#sentTo(to)
    if (!sent.isProbed && prevIndex < sent.last)
      violated(
        'no entry is sent twice',
        `${from} sends entry ${prevIndex + 1} to ${to} again, which has rejected nothing`,
      )
    sent.last = Math.max(sent.last, prevIndex + entries.length)
  }

  /** Called when the leader has handled a message. */
  onReceived(message: Message): void {
    if (message.type !== 'appendReply' || message.term !== this.#term) return
    const sent = this.#sentTo(message.from)
    if (message.accepted && sent.isProbed) sent.last = message.match
    sent.isProbed = !message.accepted
  }

  /**
   * Called when the leader begins to send its newest snapshot. It must replace a damaged one, or the follower never
   * gets a whole one.
   */
  checkSnapshot(to: NodeId, isDamaged: boolean): void {
    const sent = this.#sentTo(to)
    sent.damaged = isDamaged ? sent.damaged + 1 : 0
    if (sent.damaged > DAMAGED_MAX)
      violated('a damaged snapshot is replaced', `${to} was sent one ${sent.damaged} times`)
  }

  #sentTo(id: NodeId): Sent {
    let sent = this.#followers.get(id)
    if (sent === undefined) this.#followers.set(id, (sent = { last: 0, isProbed: true, damaged: 0 }))
    return sent
  }
}
