/**
 * What a node has stored, read from the bytes that its disk has made durable. The invariants rely on it, and not on
 * what the node believes.
 */
import { decodeManifest } from '../node/snapshots/manifest'
import { decodeFileHeader, FILE_HEADER_BYTES, parseRecord } from '../node/storage/record'
import type { Entry, HardState, LogIndex, Term } from '../core/types'

/** A log: its entries, and the position before the first one. */
export class LogCopy {
  baseIndex: LogIndex = 0
  baseTerm: Term = 0
  readonly entries: Entry[] = []

  get last(): LogIndex {
    return this.baseIndex + this.entries.length
  }

  /** Returns the term at `index`, or null if the log does not hold that entry. */
  term(index: LogIndex): Term | null {
    if (index === this.baseIndex) return this.baseTerm
    return this.entries[index - this.baseIndex - 1]?.term ?? null
  }

  /** Adds an entry. It replaces all entries from its index on. */
  put(entry: Entry): void {
    this.entries.length = entry.index - this.baseIndex - 1
    this.entries.push(entry)
  }

  /** Begins after this position. Keeps the entries up to there if they agree with it. */
  continueAfter(index: LogIndex, term: Term): void {
    if (this.term(index) === term) this.entries.length = index - this.baseIndex
    else this.restart(index, term)
  }

  restart(index: LogIndex, term: Term): void {
    this.entries.length = 0
    this.baseIndex = index
    this.baseTerm = term
  }
}

export class StoredLog extends LogCopy {
  hardState: HardState = { term: 0, vote: null }
  /** A durable snapshot covers everything up to here. */
  snapshotIndex: LogIndex = 0
  /** the salt of each segment */
  private readonly salts = new Map<string, number>()

  /** Returns whether this entry, or a snapshot that covers it, would survive a power failure. */
  holds({ index, term }: Entry): boolean {
    return index <= Math.max(this.baseIndex, this.snapshotIndex) || this.term(index) === term
  }

  /** Takes bytes of a file that have become durable. Only complete batches count. */
  read(path: string, position: number, bytes: Buffer): void {
    if (!path.endsWith('.log')) return
    let offset = 0
    if (position === 0) {
      const header = decodeFileHeader(bytes)
      if (typeof header === 'string') return // torn
      this.salts.set(path, header.salt)
      this.continueAfter(header.previousIndex, header.previousTerm)
      offset = FILE_HEADER_BYTES
    }
    const salt = this.salts.get(path)
    if (salt === undefined) return
    let hardState: HardState | null = null
    const entries: Entry[] = []
    for (
      let parsed = parseRecord(bytes, offset, salt);
      parsed !== null;
      parsed = parseRecord(bytes, parsed.endOffset, salt)
    ) {
      if (parsed.record.type === 'hardState') ({ hardState } = parsed.record)
      else entries.push(parsed.record.entry)
      if (!parsed.isLast) continue
      this.hardState = hardState ?? this.hardState
      for (const entry of entries.splice(0)) this.put(entry)
    }
  }

  /** Takes the manifest of the newest durable snapshot, if there is one. */
  readManifest(found: readonly { path: string; content: Buffer }[]): void {
    const file = found.find(({ path }) => path.endsWith('manifest.json'))
    const manifest = file && decodeManifest(file.content)
    if (typeof manifest === 'object') this.snapshotIndex = Math.max(this.snapshotIndex, manifest.index)
  }
}
