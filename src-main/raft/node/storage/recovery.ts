/**
 * Reads the log at start, segment by segment, and joins it with the newest snapshot. Only complete batches count.
 *
 * After the last complete batch there may be an incomplete write. It was never synced, so nothing in it was
 * acknowledged, and it is cut off. A bad record followed by a valid record of a *later batch*, in the same or the next
 * segment, had been synced. That is damage, and the node must not start: cutting the log there could lose acknowledged
 * entries.
 */
import { join } from 'node:path'
import { countKept } from '../../core/log'
import type { Entry, HardState, KeptEntries } from '../../core/types'
import { type NodeHost, nextTurn, realHost } from '../host'
import { type DiskOptions, type LogFile, openLogFile } from './disk'
import { decodeFileHeader, FILE_HEADER_BYTES, parseRecord, type FileHeader, type WalRecord } from './record'

/** Records read before the event loop gets a turn: /healthz must answer while a long log is read. */
const RECORDS_PER_TURN = 2_000

export interface LogPosition {
  index: number
  term: number
}

export interface Segment {
  number: number
  path: string
  /** index of the log's last entry when the segment began */
  previousIndex: number
}

export interface LoadedLog {
  hardState: HardState
  /** the entries after the snapshot and those kept before it; all entries if there is no snapshot */
  entries: Entry[]
  /** Set if the log ends before the snapshot or contradicts it. The log must then restart after the snapshot. */
  restartAt: LogPosition | null
  segments: Segment[]
  /** the last segment, open and cut after its last complete batch; null if nothing was ever written */
  last: { file: LogFile; recovered: RecoveredSegment } | null
  tornBytes: number
}

export interface RecoveredSegment {
  /** header of the last segment read */
  header: FileHeader
  path: string
  hardState: HardState
  /** position before the first of `entries`; the term is null if only an overwritten entry held it */
  base: { index: number; term: number | null }
  entries: Entry[]
  /** number of the segment's last complete batch; 0 if there is none */
  batch: number
  /** offset of the next batch */
  endOffset: number
  /** bytes of an incomplete write after `endOffset` */
  tornBytes: number
}

/** The log can't be trusted. The message names the file, the offset and the problem. */
export class CorruptLog extends Error {
  constructor(path: string, offset: number, what: string) {
    const remedy =
      'The node stops to avoid losing acknowledged entries. Restore the file, or remove the node from the cluster.'
    super(`log ${path}: ${what}, at offset ${offset}. ${remedy}`)
  }
}

export function segmentPath(dir: string, number: number): string {
  return join(dir, `wal-${String(number).padStart(8, '0')}.log`)
}

/**
 * @param snapshot where the newest snapshot ends; the log may lack the entries up to there
 * @throws CorruptLog if the log can't be trusted; system errors if it can't be read
 */
export async function readLog(
  dir: string,
  snapshot: LogPosition | null,
  kept: KeptEntries,
  options: DiskOptions,
): Promise<LoadedLog> {
  const { host = realHost() } = options
  await host.files.mkdir(dir, { recursive: true })
  const numbers = (await host.files.readdir(dir))
    .flatMap((name) => /^wal-(\d{8})\.log$/.exec(name)?.[1] ?? [])
    .map(Number)
    .toSorted((a, b) => a - b)
  const segments: Segment[] = []
  let last = null as LoadedLog['last']
  let tornBytes = 0
  try {
    for (const [i, number] of numbers.entries()) {
      const path = segmentPath(dir, number)
      if (number !== numbers[0]! + i) throw new CorruptLog(path, 0, `the previous segment ${number - 1} is missing`)
      const file = await openLogFile(path, options)
      const bytes = await file.readAll()
      const recovered = await recoverSegment(bytes, path, last?.recovered, host).catch((error: unknown) =>
        closeAndThrow(file, error),
      )
      if (recovered === null) {
        await file.close()
        if (i + 1 < numbers.length)
          throw new CorruptLog(path, 0, `the segment has no header, but segment ${number + 1} follows`)
        tornBytes = bytes.length
        continue
      }
      await last?.file.close()
      last = { file, recovered }
      segments.push({ number, path, previousIndex: recovered.header.previousIndex })
    }
    if (last !== null) {
      tornBytes = last.recovered.tornBytes || tornBytes
      // This also syncs the file: the previous process may have been killed between writing and syncing its last batch.
      await last.file.truncate(last.recovered.endOffset)
    }
    return { ...joinSnapshot(last?.recovered ?? null, snapshot, kept), segments, last, tornBytes }
  } catch (error) {
    return await closeAndThrow(last?.file ?? null, error)
  }
}

/**
 * Returns the entries after the snapshot and those kept before it. A log that contradicts the snapshot is discarded
 * (Raft §7).
 */
function joinSnapshot(
  found: RecoveredSegment | null,
  snapshot: LogPosition | null,
  kept: KeptEntries,
): Pick<LoadedLog, 'hardState' | 'entries' | 'restartAt'> {
  const { hardState, entries, base } = found ?? {
    hardState: { term: 0, vote: null },
    entries: [],
    base: { index: 0, term: 0 },
  }
  const reach = snapshot?.index ?? 0
  if (found !== null && base.index > reach) {
    const what = snapshot === null ? 'there is no snapshot' : `the snapshot ends at ${reach}`
    throw new CorruptLog(found.path, 0, `the log begins after entry ${base.index}, but ${what}`)
  }
  if (snapshot === null) return { hardState, entries, restartAt: null }
  // A snapshot from a leader may have become durable before the term in which it arrived.
  const hardStateNow = hardState.term >= snapshot.term ? hardState : { term: snapshot.term, vote: null }
  const position = reach - base.index
  const termThere = position === 0 ? base.term : entries[position - 1]?.term
  if (termThere === undefined || (termThere !== null && termThere !== snapshot.term)) {
    return { hardState: hardStateNow, entries: [], restartAt: { index: snapshot.index, term: snapshot.term } }
  }
  return {
    hardState: hardStateNow,
    entries: entries.slice(position - countKept(entries, position, kept)),
    restartAt: null,
  }
}

async function closeAndThrow(file: LogFile | null, error: unknown): Promise<never> {
  await file?.close()
  throw error
}

/**
 * @param bytes the whole segment
 * @param before the result of the previous segments; null for the oldest
 * @returns null if the segment has no header: then nothing was ever written after it
 */
export async function recoverSegment(
  bytes: Buffer,
  path: string,
  before: RecoveredSegment | null = null,
  host: NodeHost = realHost(),
): Promise<RecoveredSegment | null> {
  if (bytes.length < FILE_HEADER_BYTES) return null
  const header = decodeFileHeader(bytes)
  if (typeof header === 'string') {
    if (isZero(bytes, 0)) return null // the file's length reached the disk before its content
    throw new CorruptLog(path, 0, header)
  }
  const found = startSegment(header, path, before)
  let offset = FILE_HEADER_BYTES
  let batch: { offset: number; record: WalRecord }[] = []
  for (let read = 1; offset < bytes.length; read++) {
    const parsed = parseRecord(bytes, offset, header.salt)
    if (parsed === null || parsed.batch !== found.batch + 1) break
    batch.push({ offset, record: parsed.record })
    offset = parsed.endOffset
    if (parsed.isLast) {
      for (const item of batch) addRecord(found, item.record, item.offset)
      batch = []
      found.batch++
      found.endOffset = offset
    }
    if (read % RECORDS_PER_TURN === 0) await nextTurn(host)
  }
  if (isZero(bytes, found.endOffset)) return found // only zeroes that were filled in ahead
  await throwIfLaterBatchIsValid(bytes, offset, found, host)
  found.tornBytes = bytes.length - found.endOffset
  return found
}

/** Starts a segment where the previous one ended, or after the snapshot that replaced the log. */
function startSegment(header: FileHeader, path: string, before: RecoveredSegment | null): RecoveredSegment {
  const { previousIndex: index, previousTerm: term } = header
  const fresh = { header, path, batch: 0, endOffset: FILE_HEADER_BYTES, tornBytes: 0 }
  if (before === null) return { ...fresh, hardState: { term: 0, vote: null }, base: { index, term }, entries: [] }
  if (before.tornBytes > 0 || header.previousBatches !== before.batch) {
    const what = `batch ${before.batch + 1} of ${header.previousBatches} is damaged or missing, but segment ${header.segment} follows`
    throw new CorruptLog(before.path, before.endOffset, what)
  }
  const { base, entries, hardState } = before
  const kept = index - base.index
  const keptTerm = kept === 0 ? base.term : entries[kept - 1]?.term
  if (keptTerm !== term) return { ...fresh, hardState, base: { index, term }, entries: [] }
  entries.length = kept
  return { ...fresh, hardState, base, entries }
}

function addRecord(found: RecoveredSegment, record: WalRecord, offset: number): void {
  const { path, entries } = found
  if (record.type === 'hardState') {
    const { hardState } = record
    if (!(hardState.term >= found.hardState.term))
      throw new CorruptLog(path, offset, `the term decreases to ${hardState.term}`)
    found.hardState = hardState
    return
  }
  const { index } = record.entry
  const position = index - found.base.index - 1
  if (!(index > 0 && position <= entries.length))
    throw new CorruptLog(path, offset, `entry ${index} does not follow its predecessor`)
  // The overwritten entries were in a segment that has since been removed. A snapshot must cover them, which
  // `joinSnapshot` checks.
  if (position < 0) found.base = { index: index - 1, term: null }
  entries.length = Math.max(0, position) // an entry replaces all entries from its index on
  entries.push(record.entry)
}

/**
 * Throws if a valid record of a later batch follows. It tries every offset, since the damage may have hit a length
 * field.
 */
async function throwIfLaterBatchIsValid(
  bytes: Buffer,
  badOffset: number,
  found: RecoveredSegment,
  host: NodeHost,
): Promise<void> {
  const damagedBatch = found.batch + 1
  for (let offset = badOffset, tried = 1; offset < bytes.length; tried++) {
    const parsed = parseRecord(bytes, offset, found.header.salt)
    if (parsed !== null && parsed.batch > damagedBatch) {
      throw new CorruptLog(
        found.path,
        badOffset,
        `a damaged record, followed by valid records of later batches (the first at ${offset})`,
      )
    }
    offset = parsed === null ? offset + 1 : parsed.endOffset
    if (tried % 100_000 === 0) await nextTurn(host)
  }
}

function isZero(bytes: Buffer, from: number): boolean {
  for (let at = from; at < bytes.length; at++) if (bytes[at] !== 0) return false
  return true
}
