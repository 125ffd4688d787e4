/** What a power cut removes from real files, and where it is refused. */
import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { extentsOf, powerCutRefusal } from '../../../src-main/lab/disk/extents'
import { FlushWatch, renewEveryMs } from '../../../src-main/lab/disk/flush-watch'
import { DiskFolder } from '../../../src-main/lab/disk/folder'
import { lossOf } from '../../../src-main/lab/disk/loss'
import { removeOwnFolder } from '../../../src-main/lab/janitor/own-folder'
import { newFolder } from '../../folder'
import { writePatterns } from './write-patterns'

const refusal = await powerCutRefusal(newFolder())
const DATA = Buffer.alloc(10_001, 'b')

/**
 * Writes into a new folder, and cuts its power. Any program can make the kernel write all data early, so a cut that drops
 * less than expected is tried again. One that drops more never is.
 */
async function cutAfter(write: (folder: string, disk: DiskFolder) => unknown, expectedBytes: number): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const folder = fs.realpathSync(newFolder())
    const disk = new DiskFolder(folder)
    await write(folder, disk)
    const droppedBytes = await disk.cut()
    if (droppedBytes < expectedBytes && attempt < 5) continue
    expect(droppedBytes).toBe(expectedBytes)
    return folder
  }
}

it('a kernel that is tuned to write files after 5 s does not look like a flush', () =>
  expect(['500\n', '3000\n', ''].map(renewEveryMs)).toEqual([1_250, 4_000, 4_000]))

describe('on ext4', () => {
  beforeEach(({ skip }) => skip(refusal !== null, String(refusal)))

  it('a flush of the file system is noticed, and an fsync of another file is not', { timeout: 120_000 }, async () => {
    const folder = newFolder()
    const isNoticed = async (act: () => unknown): Promise<boolean> => {
      const watch = new FlushWatch(folder)
      await watch.start()
      expect(fs.readdirSync(folder).filter((name) => name !== 'other')).toEqual([])
      act()
      return watch.wasFlushed().finally(() => watch.stop())
    }
    const afterFsync: boolean[] = []
    while (afterFsync.length < 5 && !afterFsync.includes(false))
      afterFsync.push(await isNoticed(() => fs.writeFileSync(join(folder, 'other'), DATA, { flush: true })))
    expect(afterFsync).toContain(false)
    expect(await isNoticed(() => spawnSync('sync', ['-f', folder]))).toBe(true)
  })

  it.each(writePatterns)('synced bytes and lengths stay: $name', async ({ write, left, droppedBytes }) => {
    const folder = await cutAfter((dir) => write(join(dir, 'file')), droppedBytes)
    const content = fs.readFileSync(join(folder, 'file'))
    expect(content.length).toBe(left.length)
    expect(content.equals(left)).toBe(true)
  })

  it('what was there when the folder was synced stays, also the length of a file that is filled later', async () => {
    const folder = await cutAfter(async (dir, disk) => {
      fs.writeFileSync(join(dir, 'config'), DATA)
      fs.writeFileSync(join(dir, 'presized'), '')
      fs.truncateSync(join(dir, 'presized'), DATA.length)
      await disk.sync()
      fs.writeFileSync(join(dir, 'presized'), DATA, { flag: 'r+' })
    }, 0)
    for (const name of ['config', 'presized']) expect(fs.statSync(join(folder, name)).size).toBe(DATA.length)
  })

  it('what has survived one cut is on the disk', async () => {
    const folder = await cutAfter((dir) => fs.writeFileSync(join(dir, 'file'), Buffer.alloc(4096, 'b')), 0)
    expect(await extentsOf([join(folder, 'file')])).toEqual([[{ from: 0, to: 4096, state: 'written' }]])
  })

  it('files outside the folder stay, whatever links to them', async () => {
    const outside = newFolder()
    await cutAfter((dir) => {
      for (const name of ['soft', 'hard']) fs.writeFileSync(join(outside, name), DATA)
      fs.symlinkSync(join(outside, 'soft'), join(dir, 'soft'))
      fs.symlinkSync(outside, join(dir, 'folder'))
      fs.linkSync(join(outside, 'hard'), join(dir, 'hard'))
    }, 0)
    for (const name of ['soft', 'hard']) expect(fs.readFileSync(join(outside, name)).equals(DATA)).toBe(true)
  })

  it.each(['nodes', 'nodes/n1'])('files stay if a link to them has replaced the folder %s', async (replaced) => {
    const [lab, outside] = [fs.realpathSync(newFolder()), newFolder()]
    for (const root of [lab, outside]) fs.mkdirSync(join(root, 'nodes/n1'), { recursive: true })
    const disk = new DiskFolder(join(lab, 'nodes/n1'))
    await disk.sync()
    fs.rmSync(join(lab, replaced), { recursive: true })
    fs.symlinkSync(join(outside, replaced), join(lab, replaced))
    fs.writeFileSync(join(lab, 'nodes/n1/file'), DATA, { flag: 'ax' })
    expect(await disk.cut()).toBe(0)
    expect(fs.readFileSync(join(outside, 'nodes/n1/file')).equals(DATA)).toBe(true)
  })

  it('files that are mounted into the folder stay, also when the folder is removed', async ({ skip }) => {
    const [folder, outside] = [fs.realpathSync(newFolder()), newFolder()]
    const mount = join(folder, 'my data')
    fs.mkdirSync(mount)
    skip(spawnSync('mount', ['--bind', outside, mount]).status !== 0, 'this user may not mount')
    try {
      fs.writeFileSync(join(mount, 'file'), DATA, { flag: 'ax' })
      fs.writeFileSync(join(folder, 'own'), '')
      expect(await new DiskFolder(folder).cut()).toBe(0)
      removeOwnFolder(folder)
      expect(fs.readdirSync(folder)).toEqual(['my data'])
      expect(fs.readFileSync(join(outside, 'file')).equals(DATA)).toBe(true)
    } finally {
      spawnSync('umount', [mount])
    }
  })

  it('a file with two names in the folder is cut once', () =>
    cutAfter((dir) => {
      fs.writeFileSync(join(dir, 'one'), DATA, { flag: 'ax' })
      fs.linkSync(join(dir, 'one'), join(dir, 'two'))
    }, DATA.length).then(() => {}))

  it('many files in subfolders are cut, and no name is mistaken for output of filefrag', async () => {
    const odd = 'x\nFile size of y is 1\n   0:  0..  99999:  0..  0:  0:  delalloc'
    const folder = await cutAfter((dir) => {
      fs.mkdirSync(join(dir, 'a b'))
      for (const name of [odd, 'delalloc']) fs.writeFileSync(join(dir, name), DATA, { flush: true })
      for (let n = 0; n < 210; n++) fs.writeFileSync(join(dir, 'a b', `-${n}`), 'b', { flag: 'ax' })
    }, 210)
    for (const name of [odd, 'delalloc']) expect(fs.statSync(join(folder, name)).size).toBe(DATA.length)
  })

  it('a folder that does not exist loses nothing', async () => {
    expect(await new DiskFolder(join(newFolder(), 'none')).cut()).toBe(0)
  })

  it('filefrag is found without PATH, and the trial leaves nothing behind', async () => {
    const folder = newFolder()
    vi.stubEnv('PATH', '/usr/bin')
    expect(await powerCutRefusal(folder).finally(() => vi.unstubAllEnvs())).toBeNull()
    expect(fs.readdirSync(folder)).toEqual([])
  })
})

it('an append that the kernel is writing just now stays, instead of becoming zeros', () => {
  const extents = [
    { from: 0, to: 4096, state: 'written' },
    { from: 4096, to: 8192, state: 'unwritten' },
  ] as const
  const file = { sizeBytes: 5_000, blockBytes: 4096, syncedBytes: 0, endsWithZero: false, extents }
  expect(lossOf(file)).toEqual({ sizeBytes: 5_000, zeroed: [] })
})

// On other systems, every power cut is refused for another reason.
it.runIf(process.platform === 'linux')('another file system is refused', async () => {
  expect(String(await powerCutRefusal('/dev/shm'))).toMatch(/only be simulated on ext4, and \/dev\/shm is on another/)
})
