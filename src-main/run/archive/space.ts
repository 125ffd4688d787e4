/** How much of the disk the data folder uses. */
import { lstatSync, readdirSync, statfsSync } from 'node:fs'
import { join } from 'node:path'
import { type DatabaseCopy, copiesOf } from '../../store/copies'
import type { DataFolder } from '../../lab/processes/paths'

export interface Space {
  /** all files of the data folder */
  usedBytes: number
  /** what this user can still write */
  freeBytes: number
  /** copies of the database from before an update, which are part of `usedBytes` */
  copies: DatabaseCopy[]
}

export function spaceOf(data: DataFolder): Space {
  const { bavail, bsize } = statfsSync(data.root)
  return { usedBytes: sizeOf(data.root), freeBytes: bavail * bsize, copies: copiesOf(data.database) }
}

/** Returns the size of a file, or of all files in a folder. Files may disappear meanwhile. */
function sizeOf(path: string): number {
  const found = lstatSync(path, { throwIfNoEntry: false })
  if (!found?.isDirectory()) return found?.size ?? 0
  return namesIn(path).reduce((sum, name) => sum + sizeOf(join(path, name)), 0)
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return [] // it was just deleted, or belongs to another user
  }
}
