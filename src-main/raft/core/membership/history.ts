/**
 * The membership at each position of the log. The newest one in the log is in effect, committed or not (Raft §6). So a
 * truncation may restore the previous one, and a snapshot must carry the one at its index.
 */
import { broken } from '../invariant'
import type { ForcedMembership, LogIndex, Membership, Term } from '../types'

/** A membership, and the entry that introduced it or a later one at which it is known to hold. */
export interface Configuration {
  readonly index: LogIndex
  readonly term: Term
  readonly membership: Membership
}

export class MembershipHistory {
  /** Oldest first, never empty. */
  readonly #configurations: Configuration[]
  /** Committed according to another node, and not in this node's log yet. */
  learned: Configuration | null = null
  readonly #forced: { sinceTerm: Term; membership: Membership } | null

  /** @param term term of the entry or snapshot that contains `membership` */
  constructor(index: LogIndex, term: Term, membership: Membership, forced: ForcedMembership | null = null) {
    this.#forced = forced && {
      sinceTerm: forced.term,
      membership: { voters: forced.voters, outgoing: [], learners: [] },
    }
    this.#configurations = [this.#effective(index, term, membership)]
  }

  /** An operator's membership is in effect, and no log entry contains it yet. */
  get isForced(): boolean {
    return this.current === this.#forced?.membership
  }

  get current(): Membership {
    return this.#configurations.at(-1)!.membership
  }

  /** Index of the entry with the current membership; 0 for the first configuration. */
  get index(): LogIndex {
    return this.#configurations.at(-1)!.index
  }

  /**
   * The newest membership that this node knows. Only the log decides who votes, but a removed node may know more than
   * its log.
   */
  get newest(): Membership {
    return this.learned?.membership ?? this.current
  }

  /** First index at which the membership is known. After a snapshot, the log may contain earlier entries. */
  get firstKnownIndex(): LogIndex {
    return this.#configurations[0]!.index
  }

  /** Returns the membership at `index`, which must not be before `firstKnownIndex`. */
  at(index: LogIndex): Membership {
    return (
      this.#configurations.findLast((configuration) => configuration.index <= index)?.membership ??
      broken('membership', `none is known at ${index}`)
    )
  }

  /**
   * Another node reports a committed membership that this node's log does not contain.
   *
   * @returns whether it is new
   */
  learn(configuration: Configuration): boolean {
    if (this.learned !== null && !isBefore(this.learned, configuration)) return false
    this.learned = configuration
    return true
  }

  /** @param term term of the entry that contains `membership` */
  append(index: LogIndex, term: Term, membership: Membership): void {
    this.#configurations.push(this.#effective(index, term, membership))
    this.#forgetLearned()
  }

  /**
   * The entries from `index` on were removed from the log.
   *
   * @returns whether another membership is in effect now
   */
  truncate(index: LogIndex): boolean {
    const before = this.#configurations.length
    while (this.#configurations.length > 1 && this.#configurations.at(-1)!.index >= index) this.#configurations.pop()
    return this.#configurations.length < before
  }

  /** Drops memberships that ended before `index`. */
  compact(index: LogIndex): void {
    const keep = this.#configurations.findLastIndex((configuration) => configuration.index <= index)
    if (keep > 0) this.#configurations.splice(0, keep)
  }

  reset(index: LogIndex, term: Term, membership: Membership): void {
    this.#configurations.splice(0, this.#configurations.length, this.#effective(index, term, membership))
    this.#forgetLearned()
  }

  /** Forgets the reported membership once the log has reached it. */
  #forgetLearned(): void {
    if (this.learned !== null && !isBefore(this.#configurations.at(-1)!, this.learned)) this.learned = null
  }

  /** An operator's membership replaces those of earlier terms. */
  #effective(index: LogIndex, term: Term, membership: Membership): Configuration {
    const isOverruled = this.#forced !== null && term < this.#forced.sinceTerm
    return { index, term, membership: isOverruled ? this.#forced!.membership : membership }
  }
}

/** Returns whether `a` is older. The term decides, and within a term the index. */
function isBefore(a: Configuration, b: Configuration): boolean {
  return a.term < b.term || (a.term === b.term && a.index < b.index)
}
