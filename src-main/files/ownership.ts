/**
 * Decides whether a file may be replaced. It may if Faultline wrote it for the same purpose, nobody has changed it
 * since, and this command has not read it. Each folder has a hidden list of such files with their hashes.
 */
import { type BigIntStats, fstatSync, lstatSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { jsonOf } from '@shared/text'
import { hashOf } from './disk'
import { textOrNothing } from './read'
import { isRecognized, type FilePurpose } from './recognize'

/** It has no extension, so that `*.json` does not match it. */
export const LIST_FILE = '.faultline-files'

/** Why a file has to stay. */
export type Obstacle = 'input' | 'foreign' | 'edited' | 'other-purpose' | 'read-only' | 'link' | 'folder'

const listFormat = z.record(z.string(), z.object({ purpose: z.string(), sha256: z.string().optional() }))

/** The files that Faultline wrote into a folder, by name. A folder of a node has no hash. */
export type FileList = Map<string, z.infer<typeof listFormat>[string]>

const inputs = new Set<string | number>()

/** Protects a file that this process reads. @param file its whole path, or its descriptor */
export const protectInput = (file: string | number): void => void inputs.add(file)

/** Compares inodes, which are the same for every spelling of a path, and for symbolic and hard links. */
const isInput = ({ dev, ino }: BigIntStats): boolean =>
  [...inputs].some((file) => {
    const options = { bigint: true, throwIfNoEntry: false } as const
    const input = typeof file === 'number' ? fstatSync(file, options) : statSync(file, options)
    return input?.dev === dev && input.ino === ino
  })

/** Returns an empty list if there is none, or if it is damaged. Files are then recognized by their content. */
export function listIn(dir: string): FileList {
  const path = join(dir, LIST_FILE)
  return new Map(Object.entries(listFormat.safeParse(jsonOf(textOrNothing(path))).data ?? {}))
}

export const listText = (list: FileList): string => `${JSON.stringify(Object.fromEntries(list), null, 2)}\n`

/** @returns null if the name is free, or if its file may be replaced */
export function obstacleAt(dir: string, name: string, purpose: FilePurpose, list: FileList): Obstacle | null {
  const path = join(dir, name)
  const stats = lstatSync(path, { bigint: true, throwIfNoEntry: false })
  if (!stats) return null
  const listed = list.get(name)
  if (stats.isSymbolicLink()) return purpose === 'node' ? null : 'link' // a node's data may be on another disk
  if (stats.isDirectory()) {
    if (purpose !== 'node') return 'folder'
    return listed?.purpose === 'node' || readdirSync(path).length === 0 || isRecognized(dir, name, purpose)
      ? null
      : 'foreign'
  }
  if (!stats.isFile() || purpose === 'node') return 'foreign'
  if (isInput(stats)) return 'input'
  if ((stats.mode & 0o200n) === 0n) return 'read-only'
  if (stats.size === 0n) return null // as from `mktemp`: there is nothing to lose
  try {
    if (!listed || purpose === 'baseline') return isRecognized(dir, name, purpose) ? null : 'foreign'
    if (listed.purpose !== purpose) return 'other-purpose'
    return listed.sha256 === hashOf(path) ? null : 'edited'
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') return 'foreign'
    throw error
  }
}
