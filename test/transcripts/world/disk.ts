/** The contents of a node's disk, and how a finished write changes them. */
import type { Entry, HardState, LogIndex, Ready, SnapshotMeta } from '../../../src-main/raft/core/types'

export type Write = NonNullable<Ready['persist']>

/** Keys and values of the state machine. */
export type State = ReadonlyMap<string, string>

export interface Snapshot {
  meta: SnapshotMeta
  state: State
}

export interface Disk {
  hardState: HardState
  snapshot: Snapshot | null
  /** In order and without gaps. They may begin anywhere up to the entry after the snapshot. */
  entries: Entry[]
}

export function emptyDisk(): Disk {
  return { hardState: { term: 0, vote: null }, snapshot: null, entries: [] }
}

export function writeTo(disk: Disk, write: Write): void {
  if (write.hardState) disk.hardState = { ...write.hardState }
  writeEntries(disk.entries, write)
}

/** `entries` replace the log from the first of them on. After a restored snapshot, the log restarts. */
export function writeEntries(log: Entry[], { entries, restored }: Write): void {
  if (restored) log.length = 0
  const [first] = entries
  if (!first) return
  while (log.length > 0 && log.at(-1)!.index >= first.index) log.pop()
  log.push(...entries)
}

/** Drops the entries up to `index`. */
export function cutTo(log: Entry[], index: LogIndex): void {
  while (log.length > 0 && log[0]!.index <= index) log.shift()
}

export function entryAt(log: readonly Entry[], index: LogIndex): Entry | undefined {
  return log[index - (log[0]?.index ?? 1)]
}

/** Returns the last entry that this disk has in its log or in a snapshot. */
export function endOf({ entries, snapshot }: Disk): LogIndex {
  return entries.at(-1)?.index ?? snapshot?.meta.index ?? 0
}
