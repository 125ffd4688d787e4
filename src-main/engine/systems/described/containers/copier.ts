/**
 * The program of the container that copies mounted paths into the lab's volumes. It runs in the engine, which can read
 * and keep the files of other owners. `mainConstants` bundles it into a text.
 */
import type { Stats } from 'node:fs'
import type { Copy } from '@shared/system/compose/mounts'

export interface CopyOrder {
  /** `from` is the user's path, mounted read-only, and `to` is in a new volume */
  copies: (Pick<Copy, 'empty' | 'missing'> & { from: string; to: string })[]
  bytesMax: number
  filesMax: number
}

/** The last line that it prints. `copy` is an index, and `below` is relative to that copy's path. */
export type CopyReport =
  | { outcome: 'copied'; files: number; bytes: number }
  | { outcome: 'too-large'; copy: number; below: string }
  | { outcome: 'failed'; copy: number; below: string; code: string }

interface Entry {
  copy: number
  /** in Latin-1, which keeps the bytes of any name */
  below: string
  stats: Stats
  isEmpty: boolean
}

const fs = process.getBuiltinModule('node:fs')
const order = JSON.parse(process.argv[1]!) as CopyOrder
const entries: Entry[] = []
let bytes = 0

// All is listed first, so that too much is refused before anything is written.
order.copies.forEach(({ from, empty }, copy) => {
  if (fs.existsSync(from)) list(copy, '.', new Set(empty.map((path) => Buffer.from(path).toString('latin1'))))
})
for (const entry of entries) attempt(entry, () => create(entry))
for (const { to, missing } of order.copies)
  for (const path of missing) fs.mkdirSync(`${to}/${path}`, { recursive: true })
// A folder gets its time after its content.
for (const entry of entries.toReversed()) attempt(entry, () => keepAttributes(entry))
end({ outcome: 'copied', files: entries.length, bytes })

function list(copy: number, below: string, empty: ReadonlySet<string>): void {
  attempt({ copy, below }, () => {
    const source = pathOf('from', { copy, below })
    const stats = fs.lstatSync(source)
    // Sockets, pipes and devices have no content, and lead to the user's programs.
    if (!stats.isDirectory() && !stats.isFile() && !stats.isSymbolicLink()) return
    const isEmpty = empty.has(below)
    entries.push({ copy, below, stats, isEmpty })
    if (isEmpty) return
    if (stats.isFile()) bytes += stats.size
    if (bytes > order.bytesMax || entries.length > order.filesMax) end({ outcome: 'too-large', ...largestPart() })
    if (!stats.isDirectory()) return
    for (const name of fs.readdirSync(source, 'latin1')) list(copy, below === '.' ? name : `${below}/${name}`, empty)
  })
}

function create(entry: Entry): void {
  const [source, target] = [pathOf('from', entry), pathOf('to', entry)]
  if (entry.stats.isDirectory()) fs.mkdirSync(target, { recursive: true })
  else if (entry.stats.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source, 'buffer'), target)
  else if (entry.isEmpty) fs.writeFileSync(target, '')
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
  if (!stats.isSymbolicLink()) fs.chmodSync(target, stats.mode)
  fs.lutimesSync(target, stats.atimeMs / 1000, stats.mtimeMs / 1000)
}

/** Returns the largest copy, or the entry in it that has more than half of its bytes or files. */
function largestPart(): Pick<Entry, 'copy' | 'below'> {
  const weightOf = ({ stats, isEmpty }: Entry): number => (bytes <= order.bytesMax ? 1 : isEmpty ? 0 : stats.size)
  const largestOf = (among: Entry[], partOf: (entry: Entry) => string): [string, Entry[], number] => {
    const parts = new Map<string, [string, Entry[], number]>()
    for (const entry of among) {
      const name = partOf(entry)
      const part = parts.get(name) ?? [name, [], 0]
      part[1].push(entry)
      part[2] += weightOf(entry)
      parts.set(name, part)
    }
    return [...parts.values()].reduce((one, other) => (other[2] > one[2] ? other : one))
  }
  const [copy, ofCopy, whole] = largestOf(entries, (entry) => String(entry.copy))
  const [below, , weight] = largestOf(ofCopy, (entry) => entry.below.split('/')[0]!)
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
