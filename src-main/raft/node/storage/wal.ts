/**
 * The write-ahead log. It stores what the core wants durable, in order, with one write and one fsync at a time.
 * Everything that arrives during a write goes into the next one (group commit).
 *
 * A failed write or fsync ends the node: the state of the device is then unknown, and the kernel may report success for
 * a retry that wrote nothing.
 */
import type { Durable, Entry, HardState, KeptEntries } from '../../core/types'
import { type NodeHost, realHost } from '../host'
import { openLogFile, syncFolder, type DiskOptions, type LogFile } from './disk'
import { encodeBatch, encodeFileHeader, FILE_HEADER_BYTES } from './record'
import { readLog, segmentPath, type LoadedLog, type LogPosition, type Segment } from './recovery'
import { WriteQueue } from './write-queue'

/** A new segment begins once the current one has this size. The log is shortened by removing whole segments. */
export const SEGMENT_BYTES = 32 * 1024 * 1024

export interface WalOptions extends DiskOptions {
  segmentBytes?: number
}

export interface WalEvents {
  /** for how long this process has run; durations are measured with it. Default: the host's clock */
  runningMs?: () => number
  /** everything appended up to this sequence number is durable */
  onDurable: (seq: number) => void
  /** called once; nothing is written afterwards */
  onFailure: (error: Error) => void
  /** called after each write and fsync */
  onSync: (durationMs: number) => void
}

export interface OpenedWal {
  wal: Wal
  /** the entries after the snapshot, and those kept before it */
  durable: Durable
  /** bytes of an incomplete last write that were cut off */
  tornBytes: number
}

/**
 * @param snapshot where the newest snapshot ends; the log may lack the entries up to there
 * @param kept how many entries before that position to return, if they still exist
 * @throws CorruptLog if the log can't be trusted; system errors if it can't be read
 */
export async function openWal(
  dir: string,
  options: WalOptions = {},
  snapshot: LogPosition | null = null,
  kept: KeptEntries = { entries: 0, bytes: 0 },
): Promise<OpenedWal> {
  const found = await readLog(dir, snapshot, kept, options)
  const { hardState, entries, tornBytes } = found
  const wal = new Wal(dir, options, found, snapshot)
  if (found.last === null) await wal.beginSegment() // fails now if the disk is not writable
  return { wal, durable: { hardState, entries }, tornBytes }
}

interface OpenSegment {
  file: LogFile
  salt: number
  batch: number
  offset: number
}

export class Wal {
  private events: WalEvents | null = null
  private readonly queue = new WriteQueue()
  private readonly host: NodeHost
  private readonly segments: Segment[]
  private current: OpenSegment | null
  private hardState: HardState
  /** the last position written */
  private end: LogPosition
  /** Set if the next batch must begin a new segment: there is none yet, or a snapshot replaced the log. */
  private segmentStart: LogPosition | null
  /** sequence numbers of the newest append and of the newest durable append */
  private appendedSeq = 0
  private durableSeq = 0
  private isWriting = false
  /** when the current write began, see `runningMs` */
  private writingSinceMs: number | null = null
  private isClosed = false
  private hasFailed = false
  /** resolves when the log is idle again */
  private writing: Promise<void> = Promise.resolve()
  private removal: Promise<void> = Promise.resolve()

  constructor(
    private readonly dir: string,
    private readonly options: WalOptions,
    found: Pick<LoadedLog, 'hardState' | 'entries' | 'restartAt' | 'segments' | 'last'>,
    snapshot: LogPosition | null,
  ) {
    const { last } = found
    this.host = options.host ?? realHost()
    this.segments = [...found.segments]
    this.hardState = found.hardState
    this.current = last && {
      file: last.file,
      salt: last.recovered.header.salt,
      batch: last.recovered.batch,
      offset: last.recovered.endOffset,
    }
    this.end = found.entries.at(-1) ?? snapshot ?? { index: 0, term: 0 }
    this.segmentStart = found.restartAt ?? (last === null ? this.end : null)
  }

  start(events: WalEvents): void {
    this.events = events
  }

  /** @param seq must increase with each call; `entries` replace all entries of the log from their first index on */
  append(seq: number, hardState: HardState | null, entries: readonly Entry[]): void {
    if (this.isClosed || this.hasFailed) return
    if (seq <= this.appendedSeq) throw new Error(`wal: append ${seq} after ${this.appendedSeq}`)
    this.appendedSeq = seq
    this.queue.add(seq, hardState, entries)
    if (!this.isWriting) this.writing = this.writeQueued()
  }

  /** Replaces the whole log by a durable snapshot from the leader. Further appends follow `place`. */
  restart(place: LogPosition): void {
    this.queue.dropFrom(0)
    this.segmentStart = place
  }

  /** Removes the segments that hold only entries up to `index`. A durable snapshot must cover them. */
  cut(index: number): Promise<void> {
    this.removal = this.removal
      .then(() => this.removeBefore(index))
      .catch((error: unknown) => this.fail(`log ${this.dir}: removal of a segment`, error))
    return this.removal
  }

  /**
   * Makes the header durable before anything is written after it, so that a segment without a header never held a
   * batch.
   */
  async beginSegment(): Promise<void> {
    const place = this.segmentStart ?? this.end
    const number = (this.segments.at(-1)?.number ?? 0) + 1
    const salt = Math.floor(this.host.random() * 2 ** 32)
    const previousBatches = this.current?.batch ?? 0
    const file = await openLogFile(segmentPath(this.dir, number), this.options)
    await file.truncate(0)
    await file.write(
      encodeFileHeader({
        segment: number,
        salt,
        previousBatches,
        previousIndex: place.index,
        previousTerm: place.term,
      }),
      0,
    )
    await this.current?.file.close()
    this.current = { file, salt, batch: 0, offset: FILE_HEADER_BYTES }
    this.segments.push({ number, path: file.path, previousIndex: place.index })
    this.end = place
    if (this.segmentStart === place) this.segmentStart = null
  }

  /** @returns the number of entries that wait to be written */
  waiting(): number {
    return this.queue.size
  }

  /** @returns how long the current write and fsync have taken so far, ms; 0 if there is none */
  pendingMs(): number {
    return this.writingSinceMs === null ? 0 : this.runningMs() - this.writingSinceMs
  }

  isDurable(seq: number): boolean {
    return this.durableSeq >= seq
  }

  /** Writes all queued entries, then closes the file. */
  async close(): Promise<void> {
    this.isClosed = true
    await this.writing
    await this.removal
    await this.current?.file.close()
  }

  private async writeQueued(): Promise<void> {
    this.isWriting = true
    try {
      while (!this.queue.isEmpty) {
        const startedMs = this.runningMs()
        this.writingSinceMs = startedMs
        if (this.segmentStart !== null || (this.current?.offset ?? 0) >= (this.options.segmentBytes ?? SEGMENT_BYTES))
          await this.beginSegment()
        await this.writeBatch(startedMs)
      }
    } catch (error) {
      const { file, batch, offset } = this.current ?? { file: { path: this.dir }, batch: 0, offset: 0 }
      this.fail(`log ${file.path}: write of batch ${batch + 1} at offset ${offset}`, error)
    } finally {
      this.isWriting = false
      this.writingSinceMs = null
    }
  }

  private async writeBatch(startedMs: number): Promise<void> {
    const { current } = this
    if (current === null || this.segmentStart !== null) return // a snapshot replaced the log meanwhile; a new segment must begin first
    const { hardState, entries, seq } = this.queue.take()
    this.hardState = hardState ?? this.hardState
    const bytes = encodeBatch(
      current.batch === 0 ? this.hardState : hardState,
      entries,
      current.batch + 1,
      current.salt,
    )
    if (bytes !== null) {
      await current.file.write(bytes, current.offset)
      current.batch++
      current.offset += bytes.length
      this.end = entries.at(-1) ?? this.end
      this.events?.onSync(this.runningMs() - startedMs)
    }
    if (seq === null) return
    this.durableSeq = seq
    this.events?.onDurable(seq)
  }

  private runningMs(): number {
    return this.events?.runningMs?.() ?? this.host.clock.nowMs()
  }

  private async removeBefore(index: number): Promise<void> {
    let removed = 0
    // The first batch of a segment repeats the hard state. Until it is written, an older segment holds the only copy.
    const hasHardState = (): boolean => (this.current?.batch ?? 0) > 0
    while (hasHardState() && this.segments.length > 1 && this.segments[1]!.previousIndex <= index) {
      await this.host.files.unlink(this.segments[0]!.path)
      this.segments.shift()
      removed++
    }
    if (removed > 0) await syncFolder(this.host, this.dir)
  }

  private fail(what: string, error: unknown): void {
    if (this.hasFailed) return
    this.hasFailed = true
    this.events?.onFailure(new Error(`${what} failed: ${String(error)}`))
  }
}
