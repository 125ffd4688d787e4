/**
 * Sessions make writes exactly-once: the table holds each client's last sequence number and its answer. It is part of
 * the replicated state and must be the same on every node. Which session is dropped therefore depends only on the log,
 * never on a clock.
 *
 * Clients choose their ids and don't register, so a first write looks the same whether it is new or repeated. The ids
 * of dropped sessions are therefore remembered, and their clients are refused. That memory is bounded, too: a first
 * write is applied twice if more than `SESSIONS_MAX` × (1 + `EXPIRED_PER_SESSION`) other clients write before it is
 * repeated.
 */
import type { Session } from './command'

/** Enough for every load generator here. */
export const SESSIONS_MAX = 10_000
/**
 * Memory for the stored answers, which contain replaced values. Beyond it, the least recently used sessions are
 * dropped, too.
 */
export const ANSWER_BYTES_MAX = 64 * 1024 * 1024
/** How many ids of dropped sessions are remembered per possible session: at least this many, at most twice as many. */
export const EXPIRED_PER_SESSION = 10

export type SessionCheck<Answer> =
  | { verdict: 'execute' | 'old-sequence' | 'session-expired' }
  | { verdict: 'repeat'; answer: Answer }

export interface KnownSession<Answer> {
  client: string
  seq: number
  answer: Answer
}

/** The sessions in a snapshot: used ones, least recently used first, and the ids of dropped ones, oldest first. */
export interface SessionChanges<Answer> {
  used: KnownSession<Answer>[]
  dropped: string[]
}

/**
 * A session in a list ordered by use. The map does not hold that order: removing and re-adding a map entry with each
 * write would keep V8's former tables and their content alive (see `pending-writes.ts`).
 */
interface ListedSession<Answer> extends KnownSession<Answer> {
  /** number of the capture that includes the last use */
  usedIn: number
  older: ListedSession<Answer> | null
  newer: ListedSession<Answer> | null
}

export class Sessions<Answer> {
  private readonly byClient = new Map<string, ListedSession<Answer>>()
  private oldest: ListedSession<Answer> | null = null
  private newest: ListedSession<Answer> | null = null
  /** Ids of dropped sessions in two generations. When the newer one is full, it replaces the older one. */
  private expired = new Set<string>()
  private expiredBefore = new Set<string>()
  /** clients dropped since the last capture, oldest first */
  private droppedClients: string[] = []
  private captures = 0
  private answerBytes = 0

  /** @param bytesOf returns the size of an answer */
  constructor(
    private readonly sessionsMax = SESSIONS_MAX,
    private readonly bytesOf: (answer: Answer) => number = () => 0,
  ) {}

  /**
   * Decides what to do with a write before it has any effect. An unknown client must start at 1 and must not have been
   * dropped.
   */
  check(session: Session): SessionCheck<Answer> {
    const known = this.byClient.get(session.client)
    if (known === undefined)
      return session.seq > 1 || this.hasExpired(session.client)
        ? { verdict: 'session-expired' }
        : { verdict: 'execute' }
    if (session.seq < known.seq) return { verdict: 'old-sequence' }
    this.touch(known)
    return session.seq === known.seq ? { verdict: 'repeat', answer: known.answer } : { verdict: 'execute' }
  }

  remember(session: Session, answer: Answer): void {
    this.touch(this.put(session.client, session.seq, answer))
    while (
      (this.byClient.size > this.sessionsMax || this.answerBytes > ANSWER_BYTES_MAX) &&
      this.oldest !== null &&
      this.oldest !== this.newest
    ) {
      this.droppedClients.push(this.oldest.client)
      this.expire(this.oldest.client)
    }
  }

  /** @param everything true: all sessions; false: only the changes since the last capture */
  capture(everything: boolean): SessionChanges<Answer> {
    const used: KnownSession<Answer>[] = []
    for (let known = this.oldest; known !== null; known = known.newer) {
      const { client, seq, answer, usedIn } = known
      if (everything || usedIn === this.captures) used.push({ client, seq, answer })
    }
    const dropped = everything ? [...this.expiredBefore, ...this.expired] : this.droppedClients
    this.droppedClients = []
    this.captures++
    return { used, dropped }
  }

  /** Loads a capture and restores the order of use. */
  load({ used, dropped }: SessionChanges<Answer>): void {
    for (const client of dropped) this.expire(client)
    for (const { client, seq, answer } of used) {
      const known = this.put(client, seq, answer)
      this.touch(known)
      known.usedIn = -1
    }
  }

  private put(client: string, seq: number, answer: Answer): ListedSession<Answer> {
    let known = this.byClient.get(client)
    this.answerBytes += this.bytesOf(answer) - (known === undefined ? 0 : this.bytesOf(known.answer))
    if (known === undefined) {
      known = { client, seq, answer, usedIn: 0, older: null, newer: null }
      this.byClient.set(client, known)
    } else {
      known.seq = seq
      known.answer = answer
    }
    return known
  }

  /** Marks the session as the most recently used one. */
  private touch(known: ListedSession<Answer>): void {
    known.usedIn = this.captures
    if (known === this.newest) return
    this.unlink(known)
    known.older = this.newest
    if (this.newest === null) this.oldest = known
    else this.newest.newer = known
    this.newest = known
  }

  private hasExpired(client: string): boolean {
    return this.expired.has(client) || this.expiredBefore.has(client)
  }

  /** Drops the client's session, if there is one, and remembers the id. */
  private expire(client: string): void {
    const known = this.byClient.get(client)
    if (known !== undefined) {
      this.byClient.delete(client)
      this.answerBytes -= this.bytesOf(known.answer)
      this.unlink(known)
    }
    this.expired.add(client)
    if (this.expired.size < this.sessionsMax * EXPIRED_PER_SESSION) return
    this.expiredBefore = this.expired
    this.expired = new Set()
  }

  private unlink(known: ListedSession<Answer>): void {
    const { older, newer } = known
    if (older !== null) older.newer = newer
    else if (this.oldest === known) this.oldest = newer
    if (newer !== null) newer.older = older
    else if (this.newest === known) this.newest = older
    known.older = known.newer = null
  }
}
