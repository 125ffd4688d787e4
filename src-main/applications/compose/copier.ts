/**
 * The program of the container that copies mounted paths into the lab's volumes. It runs in the engine, which can read
 * and keep the files of other owners. `mainConstants` bundles it into a text.
 */
import type { Stats } from 'node:fs'
import type { Copy } from '@shared/descriptions/compose/mounts'

export interface CopyOrder {
  /** `from` is the user's path, mounted read-only, and `to` is in a new volume */
  copies: (Pick<Copy, 'path' | 'empty' | 'mounted'> & { from: string; to: string; users: CopyUser[] })[]
  bytesMax: number
  filesMax: number
  /**
   * The engine shows mounted files as those of whoever reads them, which a volume can't do. So they go to the `users`,
   * and every user may write what every user may read.
   */
  isForAnyUser: boolean
  /** the id of the user who runs Faultline */
  hostUid: number
}

/** A container that doesn't run as root, and the part of a copy that it mounts. */
export interface CopyUser {
  below: string
  uid: number
}

/** The last line that it prints. `copy` is an index, and `below` is relative to that copy's path. */
export type CopyReport =
  | { outcome: 'copied'; files: number; bytes: number }
  /** nothing was copied, because the order has to be for any user */
  | { outcome: 'owned-by-reader' }
  | { outcome: 'too-large'; copy: number; below: string }
  | { outcome: 'failed'; copy: number; below: string; code: string }

interface Entry {
  copy: number
  below: string
  stats: Stats
  /** the bytes to copy */
  size: number
}

/** No image or computer is likely to have this user. */
const STRANGER = 54_321

const fs = process.getBuiltinModule('node:fs')
// All paths are read as Latin-1, which keeps the bytes of any name.
const order = JSON.parse(Buffer.from(process.argv[1]!).toString('latin1')) as CopyOrder
const entries: Entry[] = []
let bytes = 0

if (!order.isForAnyUser && order.copies.some(({ from }) => isOwnedByReader(from))) end({ outcome: 'owned-by-reader' })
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

function isOwnedByReader(path: string): boolean {
  const own = process.geteuid!()
  try {
    process.seteuid!(STRANGER)
    return fs.statSync(path).uid === STRANGER
  } catch {
    return false // the path is missing, or a rootless engine doesn't have that user
  } finally {
    process.seteuid!(own)
  }
}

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
    const inside = prefixOf(below)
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
    fs.lchownSync(target, ownersOf(entry)[0] ?? stats.uid, stats.gid)
  } catch (error) {
    if (codeOf(error) !== 'EINVAL') throw error // a rootless engine can't name every owner
  }
  if (!stats.isSymbolicLink()) fs.chmodSync(target, modeOf(entry))
  fs.lutimesSync(target, stats.atimeMs / 1000, stats.mtimeMs / 1000)
}

/**
 * Returns the users that would see an entry as their own: those of the nearest mount around it. An owner that a container
 * has set, as a database does, stays.
 */
function ownersOf({ copy, below, stats }: Entry): number[] {
  if (!order.isForAnyUser || ![0, STRANGER, order.hostUid].includes(stats.uid)) return []
  const around = order.copies[copy]!.users.filter((user) => `${below}/`.startsWith(prefixOf(user.below)))
  const nearest = Math.max(...around.map((user) => prefixOf(user.below).length))
  return [...new Set(around.filter((user) => prefixOf(user.below).length === nearest).map(({ uid }) => uid))]
}

/**
 * Programs refuse private files that others can use: PostgreSQL its folder, and many a key. So these stay private, unless
 * several users need them. MySQL skips settings that all can write.
 */
function modeOf(entry: Entry): number {
  const { copy, below, stats } = entry
  const ofOwner = (stats.mode & 0o700) >> 6
  if ((stats.mode & 0o004) === 0 && ownersOf(entry).length > 1) return stats.mode | (ofOwner * 0o011)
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

/** Returns what the paths inside a folder begin with. */
function prefixOf(below: string): string {
  return below === '.' ? '' : `${below}/`
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error)
}

function end(report: CopyReport): never {
  const readable = 'below' in report ? { ...report, below: Buffer.from(report.below, 'latin1').toString() } : report
  fs.writeSync(1, `${JSON.stringify(readable)}\n`)
  process.exit()
}
