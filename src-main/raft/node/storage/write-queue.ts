/**
 * The entries that wait for the disk, in order. Each batch takes as many as its limits allow, so that a burst becomes a
 * few equal writes.
 */
import type { Entry, HardState } from '../../core/types'

/**
 * Limits of one write and fsync. Beyond a thousand entries a larger batch gains little and delays the entries after it.
 */
export const BATCH_ENTRIES_MAX = 1_000
export const BATCH_BYTES_MAX = 8 * 1024 * 1024

interface Append {
  seq: number
  hardState: HardState | null
  entries: Entry[]
  /** number of entries that earlier batches have taken */
  taken: number
}

export interface WriteBatch {
  hardState: HardState | null
  entries: Entry[]
  /** the last append that is complete with this batch; null if none is */
  seq: number | null
}

export class WriteQueue {
  private appends: Append[] = []
  /** number of waiting entries */
  size = 0

  get isEmpty(): boolean {
    return this.appends.length === 0
  }

  add(seq: number, hardState: HardState | null, entries: readonly Entry[]): void {
    const first = entries[0]
    if (first !== undefined) this.dropFrom(first.index)
    this.appends.push({ seq, hardState, entries: [...entries], taken: 0 })
    this.size += entries.length
  }

  /** Drops waiting entries from `index` on. They were overwritten, so they need no write. */
  dropFrom(index: number): void {
    for (let i = this.appends.length - 1; i >= 0; i--) {
      const { entries, taken } = this.appends[i]!
      const first = entries[0]
      if (first === undefined) continue
      const kept = Math.min(entries.length, Math.max(taken, index - first.index))
      if (kept === entries.length) return // indexes in the queue increase without gaps, so no earlier append is affected
      this.size -= entries.length - kept
      entries.length = kept
    }
  }

  /**
   * @returns at least one entry if any waits; a later append's hard state is written only after all entries before it
   */
  take(): WriteBatch {
    const batch: WriteBatch = { hardState: null, entries: [], seq: null }
    let bytes = 0
    let done = 0
    for (const append of this.appends) {
      batch.hardState = append.hardState ?? batch.hardState
      while (append.taken < append.entries.length) {
        const entry = append.entries[append.taken]!
        bytes += entry.data.byteLength
        const isFull =
          batch.entries.length === BATCH_ENTRIES_MAX || (bytes > BATCH_BYTES_MAX && batch.entries.length > 0)
        if (isFull) return this.finishBatch(batch, done)
        batch.entries.push(entry)
        append.taken++
      }
      batch.seq = append.seq
      done++
    }
    return this.finishBatch(batch, done)
  }

  private finishBatch(batch: WriteBatch, done: number): WriteBatch {
    this.appends = done === this.appends.length ? [] : this.appends.slice(done)
    this.size -= batch.entries.length
    return batch
  }
}
