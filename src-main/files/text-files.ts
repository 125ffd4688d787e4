/** Reads text files and folders. A file that can't be read is listed with the reason and does not hide the others. */
import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { UnreadableFile } from '@shared/api/contract'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { decodeText } from '@shared/text'
import { readRegularFile, WRITTEN_BYTES_MAX } from './read'

/** @throws FileProblem for everything but a text file that can be decoded */
export function readTextFile(file: string, bytesMax = WRITTEN_BYTES_MAX): string {
  try {
    const decoded = decodeText(readRegularFile(file, bytesMax))
    if ('problem' in decoded)
      throw new FileProblem(file, message.archive.file.undecodable(decoded.problem, decoded.remedy))
    return decoded.text
  } catch (error) {
    throw error instanceof FileProblem ? error : new FileProblem(file, fileErrorText(error))
  }
}

/**
 * Returns a function that reads a file, and repeats its last result while the text is the same. The window loads the
 * same lists again and again, and parsing their plans takes a quarter of a second.
 */
export function remembered<T>(
  read: (file: string, text: string) => T,
  textOf: (file: string) => string = readTextFile,
): (file: string) => T {
  const known = new Map<string, { text: string; value: T }>()
  return (file) => {
    const text = textOf(file)
    const before = known.get(file)
    if (before?.text === text) return before.value
    const value = read(file, text)
    known.set(file, { text, value })
    return value
  }
}

/** The items of a folder, and the files that could not be read. */
export interface Listing<T> {
  found: T[]
  unreadable: UnreadableFile[]
}

/**
 * Reads the entries of a folder in the order of their names.
 *
 * @param isWanted whether to read the entry with this name
 */
export function readFolder<T>(
  folder: string,
  isWanted: (name: string) => boolean,
  read: (name: string) => T,
): Listing<T> {
  const listing: Listing<T> = { found: [], unreadable: [] }
  let names: string[] = []
  try {
    names = readdirSync(folder).filter(isWanted).toSorted()
  } catch (error) {
    listing.unreadable.push({ file: folder, reason: fileErrorText(error) })
  }
  for (const name of names) {
    try {
      listing.found.push(read(name))
    } catch (error) {
      const file = error instanceof FileProblem ? error.file : join(folder, name)
      listing.unreadable.push({ file, reason: fileErrorText(error) })
    }
  }
  return listing
}

/** A file that can't be used, with the reason. */
export class FileProblem extends Error {
  constructor(
    readonly file: string,
    readonly reason: Text,
  ) {
    super(`${basename(file)}: ${reason}`)
    this.name = 'FileProblem'
  }
}

/** Explains in a few words why a file can't be read. */
export function fileErrorText(error: unknown): Text {
  if (error instanceof FileProblem) return error.reason
  switch ((error as NodeJS.ErrnoException).code) {
    case 'ENOENT':
      return message.archive.file.absent
    case 'EISDIR':
      return message.archive.file.isFolder
    case 'ENOTDIR':
      return message.archive.file.notFolder
    case 'EACCES':
    case 'EPERM':
      return message.archive.file.forbidden
    default:
      return errorText(error)
  }
}

/** Returns the hash by which a text is recognized. */
export const sha256Of = (text: string): string => createHash('sha256').update(text).digest('hex')
