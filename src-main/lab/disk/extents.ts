/** Asks the kernel which blocks of a file are on the disk. `filefrag` of e2fsprogs makes the system call, FIEMAP. */
import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, rm, statfs, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'

const say = message.powerCut.refusal

/** A range of whole blocks, in bytes; `to` is exclusive. A range that no extent covers is a hole. */
export interface Extent {
  from: number
  to: number
  /** `delalloc`: it has no place on the disk yet. `unwritten`: it has one, which would read as zeros after a cut */
  state: 'written' | 'delalloc' | 'unwritten'
}

/** ext2 and ext3 have the same number, but fail the trial in `powerCutRefusal`. */
const EXT4 = 0xef53
const FILES_PER_CALL = 200
const OUTPUT_BYTES_MAX = 256e6
const CALL_WITHIN_MS = 30_000
/** The kernel may write the trial's file at any moment, for example when another program calls `sync`. */
const TRIALS = 3

/**
 * Returns the extents of each file, in order.
 *
 * @param files absolute paths without line breaks
 */
export async function extentsOf(files: readonly string[]): Promise<Extent[][]> {
  const all: Extent[][] = []
  for (let first = 0; first < files.length; first += FILES_PER_CALL) {
    const some = files.slice(first, first + FILES_PER_CALL)
    const { stdout } = await promisify(execFile)('filefrag', ['-v', '-b1', ...some], {
      // Ordinary users often have no sbin folder in their PATH.
      env: { PATH: ['/usr/sbin', '/sbin', process.env['PATH']].filter(Boolean).join(':'), LC_ALL: 'C' },
      maxBuffer: OUTPUT_BYTES_MAX,
      timeout: CALL_WITHIN_MS,
    })
    const tables = stdout.split(/^File size of /m).slice(1)
    if (tables.length !== some.length) throw new Error(`filefrag listed ${tables.length} of ${some.length} files`)
    all.push(...tables.map(parseTable))
  }
  return all
}

/** Reads rows such as `0:  0..  8191:  0..  0:  0:  last,unknown_loc,delalloc,eof`. */
function parseTable(table: string): Extent[] {
  return [...table.matchAll(/^ *\d+: *(\d+)\.\. *(\d+):(.*)$/gm)].map(([, from, last, rest]) => ({
    from: Number(from),
    to: Number(last) + 1,
    state: (['unwritten', 'delalloc'] as const).find((flag) => rest!.includes(flag)) ?? 'written',
  }))
}

/**
 * Returns why a power cut can't be simulated in a folder; null = it can. It creates the folder, and tries the method on
 * a temporary file in it.
 *
 * Only ext4 was compared with real cuts. On XFS, logs would end with zeros that no real cut leaves.
 */
export async function powerCutRefusal(folder: string): Promise<Message | null> {
  if (process.platform !== 'linux') return say.notLinux
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 })
    if ((await statfs(folder)).type !== EXT4) return say.notExt4(folder)
    for (let trial = 0; trial < TRIALS; trial++) if (await tellsSyncedData(folder)) return null
    return say.notDelayed(folder)
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException
    return code === 'ENOENT' && syscall === 'spawn filefrag' ? say.noFilefrag : say.failed(folder, errorText(error))
  }
}

/** Whether new data shows as unsynced before an fsync, and as written after it. */
async function tellsSyncedData(folder: string): Promise<boolean> {
  const dir = await mkdtemp(join(resolve(folder), '.power-cut-'))
  const path = join(dir, 'trial')
  const isAll = async (state: Extent['state']): Promise<boolean> => {
    const [extents = []] = await extentsOf([path])
    return extents.length > 0 && extents.every((extent) => extent.state === state)
  }
  try {
    await writeFile(path, Buffer.alloc(10_000, 1), { flag: 'ax' })
    if (!(await isAll('delalloc'))) return false
    await writeFile(path, Buffer.alloc(10_000, 1), { flag: 'a', flush: true })
    return await isAll('written')
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}
