/** Puts bytes on the disk so that a file is complete or absent. `write.ts` decides which names may be used. */
import { createHash, randomBytes } from 'node:crypto'
import { closeSync, existsSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { piecesOf } from './read'

/** A text or bytes, a long text in pieces, or a function that writes to the path that it gets. */
export type Content = string | Uint8Array | Iterable<string> | ((path: string) => void)

/** A file under a temporary name. It is removed at the end of its block, unless it was renamed. */
export interface TemporaryFile extends Disposable {
  path: string
}

/** Writes a draft into `dir`. Its name is random, so that it can't be the name of another file. */
export function draftIn(dir: string, content: Content): TemporaryFile {
  makeFolder(dir)
  const path = join(dir, `.faultline-${randomBytes(8).toString('hex')}.partial`)
  const remove = (): void => rmSync(path, { force: true })
  try {
    writeContent(path, content)
  } catch (error) {
    if (existsSync(path)) remove()
    throw error
  }
  return { path, [Symbol.dispose]: remove }
}

export function writeContent(path: string, content: Content): void {
  if (typeof content === 'function') return content(path)
  if (typeof content === 'string' || content instanceof Uint8Array) return writeFileSync(path, content)
  const file = openSync(path, 'w')
  try {
    for (const piece of content) writeFileSync(file, piece)
  } finally {
    closeSync(file)
  }
}

/**
 * Creates a folder and those above it. Node's own `recursive` never returns if a file system accepts no folders and
 * reports ENOENT, as `/proc` and automounted folders do.
 */
export function makeFolder(dir: string): void {
  if (existsSync(dir)) return
  makeFolder(dirname(dir))
  try {
    mkdirSync(dir)
  } catch (error) {
    if (!existsSync(dir)) throw error // another process may have created it
  }
}

/** Returns the SHA-256 of a file of any size. */
export function hashOf(path: string): string {
  const hash = createHash('sha256')
  for (const piece of piecesOf(path)) hash.update(piece)
  return hash.digest('hex')
}

/** Returns the first MiB of a file as text. */
export function readFileStart(path: string): string {
  for (const piece of piecesOf(path)) return piece.toString('utf8')
  return ''
}
