/**
 * The program of the container that copies mounted paths into the lab's volumes. It runs in the engine, which can read
 * and keep the files of other owners. `mainConstants` bundles it into a text.
 */
import type { Stats } from 'node:fs'
import type { Copy } from '@shared/system/compose/mounts'

export interface CopyOrder {
  /** `from` is the user's path, mounted read-only, and `to` is in a new volume */
  copies: (Pick<Copy, 'path' | 'empty' | 'mounted'> & { from: string; to: string })[]
  bytesMax: number
  filesMax: number
  /** the owners of the originals mean nothing, so every user may write what every user may read */
  isForAnyUser: boolean
}

/** The last line that it prints. `copy` is an index, and `below` is relative to that copy's path. */
export type CopyReport =
  | { outcome: 'copied'; files: number; bytes: number }
  | { outcome: 'too-large'; copy: number; below: string }
  | { outcome: 'failed'; copy: number; below: string; code: string }

interface Entry {
  copy: number
  below: string
  stats: Stats
  /** the bytes to copy */
  size: number
}

const fs = process.getBuiltinModule('node:fs')
// All paths are read as Latin-1, which keeps the bytes of any name.
const order = JSON.parse(Buffer.from(process.argv[1]!).toString('latin1')) as CopyOrder
const entries: Entry[] = []
let bytes = 0

// All is listed first, so that too much is refused before anything is written.
for (const [copy, { from }] of order.copies.entries()) if (fs.existsSync(from)) list(copy, '.', false)
for (const entry of entries) attempt(entry, () => create(entry))
for (const [copy, { mounted }] of order.copies.entries())
  for (const path of mounted.map((below) => pathOf('to', { copy, below }))) {
    if (!fs.existsSync(path)) fs.mkdirSync(path, { recursive: true })
    if (order.isForAnyUser && fs.lstatSync(path).isDirectory()) fs.chmodSync(path, 0o777) // unless it has an original
  }
// A folder gets its time after its content.
for (const entry of entries.toReversed()) attempt(entry, () => keepAttributes(entry))
end({ outcome: 'copied', files: entries.length, bytes })

function list(copy: number, below: string, isInEmpty: boolean): void {
  const { empty, mounted } = order.copies[copy]!
  if (isInEmpty && !mounted.some((path) => `${path}/`.startsWith(`${below}/`))) return
  attempt({ copy, below }, () => {
    const source = pathOf('from', { copy, below })
    const stats = fs.lstatSync(source)
    // Sockets, pipes and devices have no content, and lead to the user's programs.
    if (!stats.isDirectory() && !stats.isFile() && !stats.isSymbolicLink()) return
    const isEmpty = empty.includes(below) || (isInEmpty && stats.isDirectory())
    const size = stats.isFile() && !isEmpty ? stats.size : 0
    entries.push({ copy, below, stats, size })
    bytes += size
    if (bytes > order.bytesMax || entries.length > order.filesMax) end({ outcome: 'too-large', ...largestPart() })
    const inside = below === '.' ? '' : `${below}/`
    if (!stats.isDirectory() || (isEmpty && !mounted.some((path) => path !== '.' && path.startsWith(inside)))) return
    for (const name of fs.readdirSync(source, 'latin1')) list(copy, inside + name, isEmpty)
  })
}

function create(entry: Entry): void {
  const [source, target] = [pathOf('from', entry), pathOf('to', entry)]
  if (entry.stats.isDirectory()) fs.mkdirSync(target, { recursive: true })
  else if (entry.stats.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source, 'buffer'), target)
  else if (entry.size === 0) fs.writeFileSync(target, '')
  else fs.copyFileSync(source, target)
}

function keepAttributes(entry: Entry): void {
  const { stats } = entry
  const target = pathOf('to', entry)
  try {
    fs.lchownSync(target, stats.uid, stats.gid)
  } catch (error) {
    if (codeOf(error) !== 'EINVAL') throw error // a rootless engine can't name every owner
  }
  if (!stats.isSymbolicLink()) fs.chmodSync(target, modeOf(entry))
  fs.lutimesSync(target, stats.atimeMs / 1000, stats.mtimeMs / 1000)
}

/** Programs refuse private files that others can use: PostgreSQL its folder, and many a key. MySQL skips such settings. */
function modeOf({ copy, below, stats }: Entry): number {
  const isPublic = (stats.mode & 0o004) !== 0 && !(below === '.' ? order.copies[copy]!.path : below).endsWith('.cnf')
  return order.isForAnyUser && isPublic && stats.mode & 0o200 ? stats.mode | 0o022 : stats.mode
}

/** Returns the largest copy, or the entry in it that has more than half of its bytes or files. */
function largestPart(): Pick<Entry, 'copy' | 'below'> {
  const largestOf = (among: readonly Entry[], partOf: (entry: Entry) => string): [part: string, weight: number] => {
    const weights = new Map<string, number>()
    for (const entry of among)
      weights.set(partOf(entry), (weights.get(partOf(entry)) ?? 0) + (bytes > order.bytesMax ? entry.size : 1))
    return [...weights].reduce((one, other) => (other[1] > one[1] ? other : one))
  }
  const [copy, whole] = largestOf(entries, (entry) => String(entry.copy))
  const ofCopy = entries.filter((entry) => entry.copy === Number(copy))
  const [below, weight] = largestOf(ofCopy, (entry) => entry.below.split('/')[0]!)
  return { copy: Number(copy), below: weight > whole / 2 ? below : '.' }
}

/** A file that the user's running project has removed meanwhile is left out. */
function attempt({ copy, below }: Pick<Entry, 'copy' | 'below'>, act: () => void): void {
  try {
    act()
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') end({ outcome: 'failed', copy, below, code: codeOf(error) })
  }
}

function pathOf(side: 'from' | 'to', { copy, below }: Pick<Entry, 'copy' | 'below'>): Buffer {
  const root = order.copies[copy]![side]
  return Buffer.from(below === '.' ? root : `${root}/${below}`, 'latin1')
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error)
}

function end(report: CopyReport): never {
  const readable = 'below' in report ? { ...report, below: Buffer.from(report.below, 'latin1').toString() } : report
  fs.writeSync(1, `${JSON.stringify(readable)}\n`)
  process.exit()
}
