/** The ids of the clients in a group. */

/**
 * A client id with its next sequence number. A node remembers each client's last write and answers a repeated number
 * from memory. An id is therefore reused only if it is certain what the node remembers.
 */
export interface ClientSession {
  readonly id: string
  /** the `Faultline-Seq` of this client's next write, from 1 */
  seq: number
}

/** kept: the number is still unused; executed: it was used; lost: this is unknown, or the node refused the session */
export type SessionFate = 'kept' | 'executed' | 'lost'

/** Hands out client ids, one for each operation in flight. */
export class SessionPool {
  private readonly free: ClientSession[] = []
  private made = 0

  /** @param prefix of all ids; each group needs its own */
  constructor(private readonly prefix: string) {}

  take(): ClientSession {
    return this.free.pop() ?? { id: `${this.prefix}c${++this.made}`, seq: 1 }
  }

  /** Returns an id for reuse. An unused number is used again, since a new session must begin with 1. */
  giveBack(session: ClientSession, fate: SessionFate): void {
    if (fate === 'lost') return
    if (fate === 'executed') session.seq++
    this.free.push(session)
  }
}
