/**
 * Decides what a file loses in a power cut. In doubt it loses nothing, which a real cut can do too.
 *
 * The hard part is the length. After a real cut, a file that grew by appending is shorter. A file whose length was set in
 * advance keeps it, and has zeros. The kernel doesn't tell the length on the disk, so it is inferred.
 */
import type { Extent } from './extents'

export interface FileState {
  sizeBytes: number
  blockBytes: number
  /** the file's size when the lab last synced it; 0 = it didn't exist then */
  syncedBytes: number
  endsWithZero: boolean
  extents: readonly Extent[]
}

export interface Loss {
  /** the size after the cut */
  sizeBytes: number
  /** ranges that read as zeros after the cut; `to` is exclusive */
  zeroed: { from: number; to: number }[]
}

/** Lengths that are set in advance are usually multiples of a sector. */
const SECTOR_BYTES = 512

export function lossOf(file: FileState): Loss {
  const { sizeBytes, blockBytes, endsWithZero } = file
  const extents = file.extents.filter(({ from }) => from < sizeBytes)
  const unsynced = extents.filter(({ state }) => state !== 'written')
  const inPlace = { sizeBytes, zeroed: unsynced.map(({ from, to }) => ({ from, to: Math.min(to, sizeBytes) })) }
  const nothing = { sizeBytes, zeroed: [] }

  // A file that ends with a written block or with a hole has its length on the disk.
  const last = extents.at(-1)
  if (!last || last.state === 'written' || last.to < sizeBytes) return inPlace

  // `fallocate` has reserved the blocks up to the end. If data fills them, the kernel may be writing an append just now.
  const isReservedBeyond = file.extents.at(-1)!.to >= sizeBytes + blockBytes
  if (last.state === 'unwritten' && !isReservedBeyond) return endsWithZero ? inPlace : nothing

  const tailFrom = extents.findLast(({ state }) => state === 'written')?.to ?? 0
  const isOneTail = unsynced.every(({ from, state }) => from >= tailFrom && state === last.state)
  return isOneTail && isAppended(file, extents, tailFrom) ? { sizeBytes: tailFrom, zeroed: [] } : nothing
}

/** Whether nothing suggests that the length of a file was set before its data from `tailFrom` on was written. */
function isAppended({ sizeBytes, syncedBytes, endsWithZero }: FileState, extents: readonly Extent[], tailFrom: number) {
  const hasHole = extents.some(({ from }, index) => from > (extents[index - 1]?.to ?? 0))
  return syncedBytes <= tailFrom && !hasHole && !endsWithZero && sizeBytes % SECTOR_BYTES !== 0
}
