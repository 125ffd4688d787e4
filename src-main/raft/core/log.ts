/**
 * The log in memory, and how much of it was handed out for writing and is durable.
 *
 * Invariant: first − 1 ≤ durable ≤ handed ≤ last. A durable snapshot covers the entries before `first`; only index and
 * term of the last of them are kept. Messages refer to entries without copying them.
 */
import { broken } from './invariant'
import type { Entry, KeptEntries, LogIndex, Term } from './types'

export class RaftLog {
  readonly #entries: Entry[] = []
  readonly #runs = new TermRuns()
  /** Index and term of the entry before the first one. */
  #baseIndex: LogIndex
  #baseTerm: Term
  #handed: LogIndex
  #durable: LogIndex

  /** @param entries the entries on disk, which follow `base` */
  constructor(entries: readonly Entry[], base: { index: LogIndex; term: Term } = { index: 0, term: 0 }) {
    this.#baseIndex = base.index
    this.#baseTerm = base.term
    this.#handed = this.#durable = this.#baseIndex
    this.append(entries)
    this.#handed = this.#durable = this.last
  }

  get first(): LogIndex {
    return this.#baseIndex + 1
  }

  get last(): LogIndex {
    return this.#baseIndex + this.#entries.length
  }

  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.#baseTerm
  }

  /** Term of the entry before `first`. */
  get lastTermBefore(): Term {
    return this.#baseTerm
  }

  /** Last entry that `takeUnpersisted` has handed out. */
  get handed(): LogIndex {
    return this.#handed
  }

  /** Last entry that survives a crash. */
  get durable(): LogIndex {
    return this.#durable
  }

  /**
   * Returns the term at `index`, or null if the log does not reach it or was compacted there. The term at index 0 is 0.
   */
  term(index: LogIndex): Term | null {
    if (index === this.#baseIndex) return this.#baseTerm
    return this.#entries[index - this.first]?.term ?? null
  }

  entry(index: LogIndex): Entry {
    return this.#entries[index - this.first] ?? broken('log', `entry ${index} is not in ${this.first}…${this.last}`)
  }

  firstOfTerm(term: Term): LogIndex | null {
    return this.#runs.firstOf(term)
  }

  lastOfTerm(term: Term): LogIndex | null {
    return this.#runs.lastOf(term, this.last)
  }

  append(entries: readonly Entry[]): void {
    let { last, lastTerm } = this
    let runTerm: Term | null = null
    for (const entry of entries) {
      const { index, term } = entry
      if (index !== last + 1) broken('log append', `entry ${index} does not follow ${last}`)
      if (term < lastTerm) broken('log append', `term falls from ${lastTerm} to ${term} at ${index}`)
      this.#entries.push(entry)
      if (term !== runTerm) this.#runs.add(index, term)
      last = index
      lastTerm = runTerm = term
    }
  }

  /** Removes the entries from `index` on. Their replacements must be written before they count as durable. */
  truncate(index: LogIndex): void {
    if (index < this.first || index > this.last) broken('log truncate', `${index} is not in ${this.first}…${this.last}`)
    this.#entries.length = index - this.first
    this.#runs.truncate(index)
    this.#handed = Math.min(this.#handed, index - 1)
    this.#durable = Math.min(this.#durable, index - 1)
  }

  /** Drops the entries up to `index`, which a durable snapshot covers. */
  compact(index: LogIndex): void {
    const term = this.term(index)
    if (term === null) broken('log compact', `${index} is not in ${this.first - 1}…${this.last}`)
    this.#entries.splice(0, index - this.#baseIndex)
    this.#baseIndex = index
    this.#baseTerm = term
    this.#runs.compact(index, this.last)
    this.#handed = Math.max(this.#handed, index)
    this.#durable = Math.max(this.#durable, index)
  }

  /** Returns how many entries that end at `index` are within the limits. */
  countKept(index: LogIndex, kept: KeptEntries): number {
    return countKept(this.#entries, index - this.#baseIndex, kept)
  }

  /** Restarts the log after a snapshot that it does not reach, or that contradicts it. */
  reset(index: LogIndex, term: Term): void {
    this.#entries.length = 0
    this.#runs.truncate(0)
    this.#baseIndex = this.#handed = this.#durable = index
    this.#baseTerm = term
  }

  /** Returns the entries from `from` to `to`, both included. */
  slice(from: LogIndex, to: LogIndex): Entry[] {
    return this.#entries.slice(from - this.first, to - this.first + 1)
  }

  /** Returns entries from `from` on, within both limits, but at least one if there is one. */
  sliceBounded(from: LogIndex, maxEntries: number, maxBytes: number): Entry[] {
    let to = from - 1
    let bytes = 0
    while (to < this.last && to - from + 1 < maxEntries) {
      bytes += this.entry(to + 1).data.byteLength
      if (bytes > maxBytes && to >= from) break
      to++
    }
    return this.slice(from, to)
  }

  /** Returns the entries that were not handed out for writing yet. */
  takeUnpersisted(): Entry[] {
    const entries = this.slice(this.#handed + 1, this.last)
    this.#handed = this.last
    return entries
  }

  /** The entries up to `index` are on disk. */
  persisted(index: LogIndex): void {
    if (index > this.#handed) broken('log persisted', `${index} is durable, only ${this.#handed} was handed out`)
    this.#durable = Math.max(this.#durable, index)
  }
}

/** Returns how many of the entries before position `end` are within the limits, counted from the last one. */
export function countKept(
  entries: readonly Entry[],
  end: number,
  { entries: most, bytes: bytesMax }: KeptEntries,
): number {
  let [count, bytes] = [0, 0]
  while (count < Math.min(most, end)) {
    bytes += entries[end - count - 1]!.data.byteLength
    if (bytes > bytesMax) break
    count++
  }
  return count
}

/**
 * A run of entries with the same term. Terms never decrease along a log, so a million entries form a few runs.
 * Conflicts are found by term, without a search through all entries (Raft §5.3).
 */
interface Run {
  term: Term
  /** First index of this term. */
  from: LogIndex
}

class TermRuns {
  readonly #runs: Run[] = []

  /** The new last entry, at `index`, has `term`. */
  add(index: LogIndex, term: Term): void {
    const last = this.#runs.at(-1)
    if (!last || last.term !== term) this.#runs.push({ term, from: index })
  }

  /** Removes everything from `index` on. */
  truncate(index: LogIndex): void {
    while (this.#runs.length > 0 && this.#runs.at(-1)!.from >= index) this.#runs.pop()
  }

  /** Removes everything up to `index` from a log that ends at `last`. */
  compact(index: LogIndex, last: LogIndex): void {
    let gone = 0
    while (gone < this.#runs.length && (this.#runs[gone + 1]?.from ?? last + 1) <= index + 1) gone++
    this.#runs.splice(0, gone)
    const first = this.#runs[0]
    if (first) first.from = Math.max(first.from, index + 1)
  }

  /** Returns the first index of `term`, or null if no entry has it. */
  firstOf(term: Term): LogIndex | null {
    const at = this.#find(term)
    return at < 0 ? null : this.#runs[at]!.from
  }

  /** Returns the last index of `term` in a log that ends at `last`, or null if no entry has it. */
  lastOf(term: Term, last: LogIndex): LogIndex | null {
    const at = this.#find(term)
    if (at < 0) return null
    const next = this.#runs[at + 1]
    return next ? next.from - 1 : last
  }

  #find(term: Term): number {
    let low = 0
    let high = this.#runs.length - 1
    while (low <= high) {
      const middle = (low + high) >> 1
      const found = this.#runs[middle]!.term
      if (found === term) return middle
      if (found < term) low = middle + 1
      else high = middle - 1
    }
    return -1
  }
}
