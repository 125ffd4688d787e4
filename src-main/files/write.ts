/**
 * All output to folders that users name goes through this file. It never replaces an input or a file of the user
 * (`ownership.ts`), and a failed write leaves the folder as it was.
 *
 * A verb calls `requireOutput` before its work, which refuses a name that scripts rely on if its file has to stay.
 * Writing never refuses, because the work would be lost: a file whose name is in use gets a number.
 */
import {
  appendFileSync,
  chmodSync,
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs'
import { basename, dirname, extname, join, resolve } from 'node:path'
import { FaultlineError, messageOf, writingTo } from '@shared/failure'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { type Content, type TemporaryFile, draftIn, writeContent, hashOf, makeFolder } from './disk'
import { type FileList, LIST_FILE, listIn, listText, type Obstacle, obstacleAt } from './ownership'
import type { FilePurpose } from './recognize'

const say = message.output

/**
 * Creates a folder, and checks that files can be written into it under these names.
 *
 * @param option how the user named the folder
 * @throws FaultlineError `usage` if they can't
 */
export function requireOutput(dir: string, purpose: FilePurpose, names: readonly string[], option = '--out'): void {
  try {
    using _ = draftIn(dir, '\n')
  } catch (error) {
    throw new FaultlineError(
      'usage',
      say.unwritable(option, dir, messageOf(error).replace(/, open '.*\.partial'$/, '')),
      message.reading.chooseFolder,
    )
  }
  const list = writingTo(dir, () => listIn(dir))
  for (const name of names) {
    const obstacle = writingTo(dir, () => obstacleAt(dir, name, purpose, list))
    if (obstacle === null) continue
    throw new FaultlineError(
      'usage',
      say.obstacles[obstacle](join(dir, name)),
      obstacle === 'input' ? say.chooseAnother(option) : say.moveIt(option),
    )
  }
}

/** The same for a file that the user named. A symbolic link stands for its target. */
export function requireOutputFile(path: string, purpose: FilePurpose): void {
  if (isDevice(path)) return
  const file = targetOf(path)
  requireOutput(dirname(file), purpose, [basename(file)])
}

/** Whether files can be written under these names, without a number. */
export const areWritable = (dir: string, purpose: FilePurpose, names: readonly string[]): boolean =>
  writingTo(dir, () => names.every((name) => obstacleAt(dir, name, purpose, listIn(dir)) === null))

/**
 * Writes files that belong together: all of them, or none.
 *
 * @param removesOthers removes the other files with this purpose, so that the folder never mixes two results
 * @returns their paths, in the same order
 * @throws FaultlineError when the system refuses to write
 */
export function writeFiles(
  dir: string,
  purpose: FilePurpose,
  files: Readonly<Record<string, Content>>,
  { removesOthers = false } = {},
): string[] {
  const drafts = new Map<string, TemporaryFile>()
  const write = (): string[] => {
    makeFolder(dir)
    for (const [name, content] of Object.entries(files)) drafts.set(name, draftIn(dir, content))
    const hashed = [...drafts].map(([wanted, draft]) => ({ wanted, draft, sha256: hashOf(draft.path) }))
    const before = listIn(dir)
    const placed = hashed.map((file) => ({ ...file, ...placeOf(dir, file.wanted, file.sha256, purpose, before) }))
    const present = readdirSync(dir)
    const others = (removesOthers ? present : []).filter(
      (name) => !placed.some((file) => file.name === name) && isLeftOver(dir, name, purpose, before),
    )
    const written = placed.filter(({ isThere }) => !isThere)
    const after: FileList = new Map([...before].filter(([name]) => present.includes(name) && !others.includes(name)))
    for (const { name, sha256 } of written) after.set(name, { purpose, sha256 })
    using list = purpose === 'baseline' ? null : draftIn(dir, listText(after))
    // From here on, nothing needs space on the disk.
    for (const { name, draft } of written) moveOver(draft, join(dir, name))
    if (list) moveOver(list, join(dir, LIST_FILE))
    for (const name of others) rmSync(join(dir, name), { force: true })
    for (const { wanted, name, obstacle } of written) if (obstacle) explain(obstacle, dir, wanted, name)
    return placed.map(({ name }) => join(dir, name))
  }
  try {
    return writingTo(dir, write, purpose === 'result' || purpose === 'gate' ? message.reading.runIsKept : null)
  } finally {
    for (const draft of drafts.values()) draft[Symbol.dispose]()
  }
}

/** Writes a file that the user named, and returns its path. */
export function writeOutputFile(path: string, purpose: FilePurpose, content: Content): string {
  if (isDevice(path)) return replaceFile(path, content)
  const file = targetOf(path)
  const [written] = writeFiles(dirname(file), purpose, { [basename(file)]: content })
  return written === file ? path : written!
}

/**
 * Writes a file under the first free name: `x.html`, `x-2.html`, … It replaces nothing.
 *
 * @param purpose a later file with this purpose may replace or remove it; without one, it is the user's to keep
 */
export function writeNew(path: string, content: Content, purpose?: FilePurpose): string {
  for (const candidate of numbered(path)) if (createFile(candidate, content, purpose)) return candidate
  throw new RangeError(path)
}

/** Writes a file unless its name is in use. @returns whether it was written */
export function createFile(path: string, content: Content, purpose?: FilePurpose): boolean {
  const dir = dirname(path)
  return writingTo(dir, () => {
    makeFolder(dir)
    if (!reserve(path)) return false
    try {
      if (purpose === undefined) replaceFile(path, content)
      else writeFiles(dir, purpose, { [basename(path)]: content })
      return true
    } catch (error) {
      rmSync(path, { force: true })
      throw error
    }
  })
}

/** Returns the first name that `writeNew` would try with success. */
export function unusedPath(path: string): string {
  for (const candidate of numbered(path)) if (!lstatSync(candidate, { throwIfNoEntry: false })) return candidate
  throw new RangeError(path)
}

/**
 * Replaces a file completely or not at all, whoever wrote it. This is only for files in the data folder, and where a
 * person asked to replace this very file: in a dialog, or by saving it in the editor.
 */
export function replaceFile(path: string, content: Content): string {
  writingTo(dirname(path), () => {
    if (isDevice(path)) return writeContent(path, content)
    const file = targetOf(path)
    using draft = draftIn(dirname(file), content)
    moveOver(draft, file)
  })
  return path
}

/** Returns a function that appends to a file of Faultline. The file is chosen when the first text arrives. */
export function appender(dir: string, wanted: string, purpose: FilePurpose): (text: string) => void {
  let path: string | null = null
  return (text) => {
    if (path === null) {
      const { name, obstacle } = placeOf(dir, wanted, null, purpose, listIn(dir))
      if (obstacle) explain(obstacle, dir, wanted, name)
      path = join(dir, name)
    }
    appendFileSync(path, text)
  }
}

/**
 * Takes folders in `dir` for the data of nodes, which write into them on their own.
 * @throws FaultlineError `usage` if one has the user's files
 */
export function claimNodeFolders(dir: string, nodes: readonly string[], option: string): void {
  requireOutput(dir, 'node', nodes, option)
  const list = writingTo(dir, () => listIn(dir))
  for (const node of nodes) list.set(node, { purpose: 'node' })
  writingTo(dir, () => {
    using draft = draftIn(dir, listText(list))
    moveOver(draft, join(dir, LIST_FILE))
  })
}

interface Place {
  name: string
  /** why the wanted name is not used */
  obstacle: Obstacle | null
  /** a file that has to stay has the same content, so nothing is written */
  isThere: boolean
}

/** Finds the first name that is free or may be replaced. */
function placeOf(dir: string, wanted: string, sha256: string | null, purpose: FilePurpose, list: FileList): Place {
  const obstacle = obstacleAt(dir, wanted, purpose, list)
  if (obstacle === null) return { name: wanted, obstacle, isThere: false }
  if (sha256 !== null && hasHash(join(dir, wanted), sha256)) return { name: wanted, obstacle, isThere: true }
  for (const name of numbered(wanted))
    if (obstacleAt(dir, name, purpose, list) === null && (purpose !== 'baseline' || !existsSync(join(dir, name))))
      return { name, obstacle, isThere: false }
  throw new RangeError(wanted)
}

function hasHash(path: string, sha256: string): boolean {
  try {
    return statSync(path).isFile() && hashOf(path) === sha256
  } catch {
    return false // it can't be read, or it is a link to nothing
  }
}

/** An empty file may be replaced, but it is removed only if it is known to be Faultline's. */
const isLeftOver = (dir: string, name: string, purpose: FilePurpose, list: FileList): boolean =>
  (list.has(name) ? list.get(name)!.purpose === purpose : sizeOf(join(dir, name)) > 0) &&
  obstacleAt(dir, name, purpose, list) === null

const sizeOf = (path: string): number => lstatSync(path, { throwIfNoEntry: false })?.size ?? 0

function explain(obstacle: Obstacle, dir: string, wanted: string, name: string): void {
  const sentences = [say.obstacles[obstacle](join(dir, wanted)), say.renamed(name)]
  process.stderr.write(`${translated(message.grammar.sentences(sentences))}\n`)
}

/** The new file gets the permissions of the one that it replaces. */
function moveOver(draft: TemporaryFile, path: string): void {
  const before = lstatSync(path, { throwIfNoEntry: false })
  if (before?.isFile() && before.mode !== statSync(draft.path).mode) chmodSync(draft.path, before.mode)
  renameSync(draft.path, path)
}

/** Yields `x.html`, `x-2.html`, … */
function* numbered(path: string): Generator<string> {
  yield path
  const extension = extname(path)
  const stem = path.slice(0, path.length - extension.length)
  for (let number = 2; number < Number.MAX_SAFE_INTEGER; number++) yield `${stem}-${number}${extension}`
}

/** Creates an empty file to reserve its name. Returns false if the name is in use. */
function reserve(path: string): boolean {
  try {
    closeSync(openSync(path, 'wx'))
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}

const targetOf = (path: string): string =>
  existsSync(path) && lstatSync(path).isSymbolicLink() ? realpathSync(path) : resolve(path)

/** Whether it is `/dev/null`, a terminal or a pipe, which has no content to lose. */
function isDevice(path: string): boolean {
  const stats = existsSync(path) ? statSync(path) : null
  return stats !== null && (stats.isCharacterDevice() || stats.isFIFO())
}
