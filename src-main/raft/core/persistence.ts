/**
 * Tracks which writes are in progress, and which term and vote would survive a crash. Several writes may be
 * outstanding. They become durable in the order of their `seq`.
 */
import { broken } from './invariant'
import type { RaftLog } from './log'
import type { HardState, LogIndex, Ready, SnapshotMeta } from './types'

interface Write {
  seq: number
  hardState: HardState | null
  /**
   * Last log index that this write makes durable. It is lowered when a newer leader overwrites part of the write in
   * memory.
   */
  last: LogIndex
  handedMs: number
}

export class Persistence {
  #seq = 0
  #done = 0
  #handed: HardState
  #durable: HardState
  readonly #pending: Write[] = []
  #progressMs = -Infinity
  #lastWriteMs = 0
  #restored: SnapshotMeta | null = null

  constructor(found: HardState) {
    this.#handed = this.#durable = { ...found }
  }

  /** Term and vote that survive a crash. */
  get durable(): Readonly<HardState> {
    return this.#durable
  }

  /** Since when the disk has made no progress with an outstanding write; null = none is outstanding. */
  get waitingSinceMs(): number | null {
    const oldest = this.#pending[0]
    return oldest ? Math.max(oldest.handedMs, this.#progressMs) : null
  }

  /** How long the disk took for the last write that it finished. */
  get lastWriteMs(): number {
    return this.#lastWriteMs
  }

  /** This process did not run for `ms`, and could not notice that the disk had finished. */
  paused(ms: number): void {
    for (const write of this.#pending) write.handedMs += ms
    this.#progressMs += ms
  }

  hasWork(term: number, vote: string | null, log: RaftLog): boolean {
    return log.last > log.handed || this.#restored !== null || this.#handed.term !== term || this.#handed.vote !== vote
  }

  /** Returns the next write, or null if there is nothing to write. Nothing is written twice. */
  take(term: number, vote: string | null, log: RaftLog, nowMs: number): Ready['persist'] {
    if (!this.hasWork(term, vote, log)) return null
    const changed = this.#handed.term !== term || this.#handed.vote !== vote
    if (changed) this.#handed = { term, vote }
    const entries = log.takeUnpersisted()
    const seq = ++this.#seq
    const restored = this.#restored
    this.#restored = null
    this.#pending.push({
      seq,
      hardState: changed ? this.#handed : null,
      last: entries.at(-1)?.index ?? 0,
      handedMs: nowMs,
    })
    return { seq, hardState: changed ? { term, vote } : null, entries, restored }
  }

  /** The entries from `index` on were truncated. Outstanding writes no longer prove that these indexes are durable. */
  truncated(index: LogIndex): void {
    for (const write of this.#pending) write.last = Math.min(write.last, index - 1)
  }

  /**
   * The log restarts after snapshot `meta`. The disk must drop its log, and outstanding writes no longer prove anything
   * about entries.
   */
  restored(meta: SnapshotMeta): void {
    this.#restored = meta
    for (const write of this.#pending) write.last = 0
  }

  /** All writes up to `seq` are durable. */
  persisted(seq: number, log: RaftLog, nowMs: number): void {
    if (seq > this.#seq || seq < this.#done) broken('persisted', `write ${seq} of ${this.#done}…${this.#seq}`)
    if (seq > this.#done) {
      this.#lastWriteMs = nowMs - (this.waitingSinceMs ?? nowMs)
      this.#progressMs = nowMs
    }
    this.#done = seq
    let finished = 0
    for (const write of this.#pending) {
      if (write.seq > seq) break
      finished++
      if (write.hardState) this.#durable = write.hardState
      log.persisted(write.last)
    }
    this.#pending.splice(0, finished)
  }
}
