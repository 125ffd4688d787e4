/** Reads what a node finds on its disk at start: the newest snapshot, the log after it, and forced membership. */
import { join } from 'node:path'
import type { Message } from '@shared/languages/text'
import { z } from 'zod'
import { SNAPSHOT_DEFAULTS } from '@shared/raft'
import { drawIndex, seededRandom } from '@shared/stats/random'
import type { Durable, ForcedMembership, KeptEntries, Term } from '../core/types'
import type { Failpoints } from './failpoints'
import { type NodeHost, realHost } from './host'
import type { ForcedMembers, NodeConfig } from './protocol'
import { say } from './say'
import { LOG_BYTES } from './snapshots/snapshotter'
import { SnapshotStore } from './snapshots/store'
import { StateMachine } from './state/machine'
import { ifExists, replaceDurably, syncFolder } from './storage/disk'
import { decodeFileHeader, FILE_HEADER_BYTES, parseRecord, RECORD_HEADER_BYTES } from './storage/record'
import { openWal, type Wal } from './storage/wal'

export interface StartState {
  store: SnapshotStore
  /** the state that the snapshot holds */
  machine: StateMachine
  wal: Wal
  durable: Durable
  /** bytes of an incomplete last write that were cut from the log */
  tornBytes: number
  /** what the `bit-flip` failpoint did, for the run's log; null if nothing */
  bitFlipNote: Message | null
}

/** @throws CorruptLog or CorruptSnapshot if the data can't be trusted; system errors if it can't be read */
export async function readStartState(
  { dir, raft, test, forced: wantedMembers }: NodeConfig,
  failpoints: Failpoints,
  host: NodeHost = realHost(),
): Promise<StartState> {
  const bitFlipNote = await flipBit(dir, failpoints.of('bit-flip')[0]?.seed ?? null, host)
  const { store, machine } = await SnapshotStore.open(dir, host)
  const snapshot = store.manifest
  const kept = keptEntriesOf({ raft, test })
  const { wal, durable, tornBytes } = await openWal(dir, { ...test, failpoints, host }, snapshot, {
    ...kept,
    entries: kept.entries + 1,
  }) // the extra entry gives the term before the kept ones
  const known = Math.max(durable.hardState.term, snapshot?.term ?? 0)
  const forced = wantedMembers
    ? await saveForcedMembers(dir, wantedMembers, known, host)
    : await readForcedMembers(dir, host)
  return {
    store,
    machine: machine ?? new StateMachine(),
    wal,
    durable: { ...durable, snapshot, forced },
    tornBytes,
    bitFlipNote,
  }
}

/**
 * Returns how much of the log stays before a snapshot, in memory and on disk. With large values, a limit for the number
 * of entries alone would allow gigabytes.
 */
export function keptEntriesOf({ raft, test }: Pick<NodeConfig, 'raft' | 'test'>): KeptEntries {
  return { entries: raft.snapshot?.keptEntries ?? SNAPSHOT_DEFAULTS.keptEntries, bytes: test?.logBytes ?? LOG_BYTES }
}

const FLIPPED_BIT_FILE = 'flipped-bit.json'

/** The content of `FLIPPED_BIT_FILE`, from which a flipped bit is restored. */
interface FlippedBit {
  file: string
  offset: number
  /** the original byte */
  was: number
  /** the same with the flipped bit */
  is: number
}

/**
 * Flips one bit of the log before the node reads it, as a decaying disk would. The original byte is first saved durably
 * beside the log, so that any later start can restore it.
 *
 * @param seed selects the bit; null restores a bit that an earlier start flipped
 * @returns what was done, in words; null if nothing was done, or if an earlier start had chosen the bit
 */
export async function flipBit(dir: string, seed: number | null, host: NodeHost = realHost()): Promise<Message | null> {
  const saved = await readFlippedBit(host, dir)
  if (seed === null) return saved && (await restoreBit(host, dir, saved))
  const chosen = saved ?? (await drawBit(host, dir, seed)) // an earlier start may have ended before one of the next steps
  if (chosen === null) return say.bitFlip.tooShort
  const { file, offset, was, is } = chosen
  await replaceDurably(host, join(dir, FLIPPED_BIT_FILE), JSON.stringify(chosen))
  await replaceByte(host, join(dir, file), offset, is)
  return saved ? null : say.bitFlip.flipped(Math.log2(was ^ is), offset, file)
}

async function drawBit(host: NodeHost, dir: string, seed: number): Promise<FlippedBit | null> {
  const places = await payloadsBeforeTheLastBatch(host, dir)
  if (places.length === 0) return null
  const random = seededRandom(seed, 'bit-flip')
  const { file, from, to } = places[drawIndex(random, places.length)]!
  const offset = from + drawIndex(random, to - from)
  const mask = 1 << drawIndex(random, 8)
  const was = (await host.files.readFile(join(dir, file)))[offset]!
  return { file, offset, was, is: was ^ mask }
}

async function restoreBit(host: NodeHost, dir: string, { file, offset, was }: FlippedBit): Promise<Message> {
  await replaceByte(host, join(dir, file), offset, was)
  await host.files.rm(join(dir, FLIPPED_BIT_FILE))
  await syncFolder(host, dir)
  return say.bitFlip.restored(offset, file)
}

async function readFlippedBit({ files }: NodeHost, dir: string): Promise<FlippedBit | null> {
  const text = await ifExists(files.readFile(join(dir, FLIPPED_BIT_FILE)))
  return text && (JSON.parse(String(text)) as FlippedBit)
}

/**
 * Finds the payloads of all records before the last batch. Damage in the last batch would look like an incomplete
 * write.
 */
async function payloadsBeforeTheLastBatch(
  { files: disk }: NodeHost,
  dir: string,
): Promise<{ file: string; from: number; to: number }[]> {
  const files = (await disk.readdir(dir)).filter((name) => /^wal-\d{8}\.log$/.test(name)).toSorted()
  const places: { file: string; from: number; to: number; batch: string }[] = []
  for (const file of files) {
    const bytes = await disk.readFile(join(dir, file))
    const header = decodeFileHeader(bytes)
    if (typeof header === 'string') continue
    for (let offset = FILE_HEADER_BYTES; ;) {
      const parsed = parseRecord(bytes, offset, header.salt)
      if (parsed === null) break
      places.push({ file, from: offset + RECORD_HEADER_BYTES, to: parsed.endOffset, batch: `${file} ${parsed.batch}` })
      offset = parsed.endOffset
    }
  }
  return places.filter(({ batch }) => batch !== places.at(-1)?.batch)
}

async function replaceByte({ files }: NodeHost, path: string, offset: number, byte: number): Promise<void> {
  const handle = await files.open(path, 'r+')
  try {
    await handle.write(Buffer.of(byte), 0, 1, offset)
    await handle.datasync()
  } finally {
    await handle.close()
  }
}

/*
 * Forced membership: an operator decides who votes, against what the log says. The decision has its own file and is durable
 * before the node acts on it. It has an id, so that a restart with the same decision does not count as a new one.
 */
const FORCED_MEMBERS_FILE = 'forced-members.json'
/** The lost nodes may have elected leaders in terms that this node has not heard of. No term may have two leaders. */
const MISSED_TERMS_MAX = 1_000

const forcedMembersSchema = z.object({
  id: z.string(),
  term: z.number().int().positive(),
  voters: z.array(z.string().min(1)).min(1),
})

/** The file with the forced membership is damaged. Without it the node would follow an obsolete one. */
class DamagedForcedMembers extends Error {
  constructor(path: string) {
    super(`${path} is damaged. Force the members again, or remove the node from the cluster`)
  }
}

/** @throws DamagedForcedMembers; system errors if the file can't be read */
export async function readForcedMembers(
  dir: string,
  host: NodeHost = realHost(),
): Promise<z.infer<typeof forcedMembersSchema> | null> {
  const text = await ifExists(host.files.readFile(join(dir, FORCED_MEMBERS_FILE)))
  if (text === null) return null
  await syncFolder(host, dir) // the previous process may have been killed between the rename and this sync
  try {
    return forcedMembersSchema.parse(JSON.parse(String(text)))
  } catch {
    throw new DamagedForcedMembers(join(dir, FORCED_MEMBERS_FILE))
  }
}

/** @param known the newest term on this disk */
export async function saveForcedMembers(
  dir: string,
  { id, voters }: ForcedMembers,
  known: Term,
  host: NodeHost = realHost(),
): Promise<ForcedMembership> {
  const before = await readForcedMembers(dir, host).catch((error: unknown) => {
    if (error instanceof DamagedForcedMembers) return null // the node had reached the term of that decision, so `known` includes it
    throw error
  })
  if (before?.id === id) return before
  const forced = { id, term: Math.max(known, before?.term ?? 0) + MISSED_TERMS_MAX, voters }
  await replaceDurably(host, join(dir, FORCED_MEMBERS_FILE), JSON.stringify(forced))
  return forced
}
