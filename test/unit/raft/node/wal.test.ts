import { randomBytes } from 'node:crypto'
import { constants } from 'node:fs'
import { copyFile, mkdtemp, readdir, readFile, readlink, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { openLogFile } from '../../../../src-main/raft/node/storage/disk'
import { encodeBatch, encodeFileHeader, FILE_HEADER_BYTES } from '../../../../src-main/raft/node/storage/record'
import { CorruptLog, recoverSegment } from '../../../../src-main/raft/node/storage/recovery'
import { openWal, Wal } from '../../../../src-main/raft/node/storage/wal'
import type { Entry } from '../../../../src-main/raft/core/types'

let dir: string
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'faultline-wal-'))
})
afterEach(() => rm(dir, { recursive: true, force: true }))

const entry = (index: number, term: number, text = `value ${index}`): Entry => ({
  index,
  term,
  type: 'command',
  data: Buffer.from(text),
})
const texts = (entries: readonly Entry[]) =>
  entries.map(({ index, term, data }) => `${index}@${term} ${Buffer.from(data).toString()}`)

describe('the write-ahead log', () => {
  it('returns all durable entries after a restart', async () => {
    await write(dir, [
      [{ term: 1, vote: 'n2' }, [entry(1, 1), entry(2, 1)]],
      [null, [entry(3, 1)]],
      [{ term: 2, vote: null }, []],
    ])
    const { durable, wal, tornBytes } = await openWal(dir)
    expect(durable.hardState).toEqual({ term: 2, vote: null })
    expect(texts(durable.entries)).toEqual(['1@1 value 1', '2@1 value 2', '3@1 value 3'])
    expect(tornBytes).toBe(0)
    await wal.close()
  })

  it('replaces all entries from the index of a new one', async () => {
    await write(dir, [
      [null, [entry(1, 1), entry(2, 1), entry(3, 1)]],
      [{ term: 2, vote: null }, [entry(2, 2, 'newer')]],
    ])
    const { durable, wal } = await openWal(dir)
    expect(texts(durable.entries)).toEqual(['1@1 value 1', '2@2 newer'])
    await wal.close()
  })

  it('combines entries that arrive during a write, without overwritten ones', async () => {
    const { wal } = await openWal(dir)
    let syncs = 0
    const done = new Promise<void>((resolve, reject) => {
      wal.start({ onDurable: (seq) => seq === 4 && resolve(), onFailure: reject, onSync: () => syncs++ })
    })
    wal.append(1, { term: 1, vote: 'n1' }, [entry(1, 1)])
    wal.append(2, null, [entry(2, 1), entry(3, 1, 'never written')])
    wal.append(3, { term: 2, vote: null }, [entry(3, 2)])
    wal.append(4, { term: 3, vote: 'n3' }, [])
    await done
    await wal.close()
    expect(syncs).toBe(2)
    expect((await readFile(join(dir, 'wal-00000001.log'))).includes('never written')).toBe(false)
    const { durable, wal: again } = await openWal(dir)
    expect(durable.hardState).toEqual({ term: 3, vote: 'n3' })
    expect(texts(durable.entries)).toEqual(['1@1 value 1', '2@1 value 2', '3@2 value 3'])
    await again.close()
  })

  it('stops at a failed write: it reports the failure once, and nothing becomes durable', async () => {
    const path = join(dir, 'wal-00000001.log')
    const file = await openLogFile(path)
    await file.close()
    const recovered = (await recoverSegment(image(0).bytes, path))!
    const { hardState } = recovered
    const segments = [{ number: 1, path, previousIndex: 0 }]
    const wal = new Wal(dir, {}, { hardState, entries: [], restartAt: null, segments, last: { file, recovered } }, null)
    const failures: string[] = []
    const failed = new Promise<void>((resolve) => {
      wal.start({
        onDurable: () => expect.unreachable(),
        onSync: () => expect.unreachable(),
        onFailure: (error) => {
          failures.push(error.message)
          resolve()
        },
      })
    })
    wal.append(1, null, [entry(1, 1)])
    await failed
    wal.append(2, null, [entry(2, 1)])
    await new Promise((resolve) => setImmediate(resolve))
    expect(failures).toEqual([expect.stringContaining('batch 1 at offset 44 failed')])
    expect(wal.isDurable(1)).toBe(false)
  })
})

describe('recovery of a log', () => {
  it('keeps every complete batch, wherever the last write was torn', async () => {
    const { bytes, ends } = image(4)
    for (let length = FILE_HEADER_BYTES; length <= bytes.length; length++) {
      const found = await recoverSegment(bytes.subarray(0, length), 'log')
      const whole = ends.filter((end) => end <= length).length
      expect(found).toMatchObject({ batch: whole, endOffset: ends[whole - 1] ?? FILE_HEADER_BYTES })
      expect(found!.entries.length).toBe(2 * whole)
    }
  })

  it('reports a torn batch, removes it from the disk, and appends after it', async () => {
    await write(dir, [[null, [entry(1, 1)]]])
    const path = join(dir, 'wal-00000001.log')
    const { size } = await stat(path)
    await writeFile(path, randomBytes(100), { flag: 'a' })
    await write(dir, [[null, [entry(2, 1)]]], 100)
    const { durable, wal, tornBytes } = await openWal(dir)
    expect(texts(durable.entries)).toEqual(['1@1 value 1', '2@1 value 2'])
    expect(tornBytes).toBe(0)
    expect((await stat(path)).size).toBeGreaterThan(size)
    await wal.close()
  })

  it('stops the node if a bit is flipped before the last batch, and names file and offset', async () => {
    const { bytes, ends } = image(4)
    await fc.assert(
      fc.asyncProperty(fc.integer({ min: 0, max: ends[2]! - 1 }), fc.nat(7), async (at, bit) => {
        const damaged = Buffer.from(bytes)
        damaged[at] = damaged[at]! ^ (1 << bit)
        await expect(recoverSegment(damaged, '/data/n1/wal')).rejects.toThrow(/log \/data\/n1\/wal: .* at offset \d+/)
      }),
    )
  })

  it('removes only the last batch if one of its bits is flipped', async () => {
    const { bytes, ends } = image(4)
    await fc.assert(
      fc.asyncProperty(fc.integer({ min: ends[2]!, max: ends[3]! - 1 }), fc.nat(7), async (at, bit) => {
        const damaged = Buffer.from(bytes)
        damaged[at] = damaged[at]! ^ (1 << bit)
        expect(await recoverSegment(damaged, 'log')).toMatchObject({ batch: 3, endOffset: ends[2] })
      }),
    )
  })

  it('ignores records of another file', async () => {
    const { bytes } = image(2, 7)
    const stranger = encodeBatch(null, [entry(9, 9)], 5, 8)!
    expect(await recoverSegment(Buffer.concat([bytes, Buffer.alloc(3), stranger]), 'log')).toMatchObject({
      batch: 2,
      tornBytes: 3 + stranger.length,
    })
    const own = encodeBatch(null, [entry(9, 9)], 5, 7)!
    await expect(recoverSegment(Buffer.concat([bytes, Buffer.alloc(3), own]), 'log')).rejects.toThrow(CorruptLog)
  })

  it('rejects files of another format, and replaces a file without a header', async () => {
    await expect(recoverSegment(Buffer.alloc(100, 'text'), 'log')).rejects.toThrow('this is not a Faultline log')
    expect(await recoverSegment(Buffer.alloc(10), 'log')).toBeNull()
    expect(await recoverSegment(Buffer.alloc(4096), 'log')).toBeNull()
  })
})

// Only on Linux is the log opened with O_DSYNC.
it.runIf(process.platform === 'linux')(
  'each write of the log syncs the device, and no temporary file stays',
  async () => {
    const path = join(dir, 'file')
    const file = await openLogFile(path)
    const numbers = await readdir('/proc/self/fd')
    const links = await Promise.all(numbers.map((number) => readlink(`/proc/self/fd/${number}`).catch(() => '')))
    const info = await readFile(`/proc/self/fdinfo/${numbers[links.indexOf(path)]}`, 'utf8')
    await file.close()
    expect(Number.parseInt(/flags:\s+(\d+)/.exec(info)![1]!, 8) & constants.O_DSYNC).not.toBe(0)
    expect(await readdir(dir)).toEqual(['file'])
  },
)

describe('a preallocated log', () => {
  let path: string
  beforeEach(() => {
    path = join(dir, 'wal-00000001.log')
  })

  /** Writes one batch for each entry. `beforeClose` sees the file as a kill would leave it. */
  async function writeEntries(indexes: number[], beforeClose: () => Promise<void> = async () => {}): Promise<void> {
    const { wal } = await openWal(dir)
    for (const [i, index] of indexes.entries()) {
      await new Promise<void>((resolve, reject) => {
        wal.start({ onDurable: () => resolve(), onFailure: reject, onSync: () => {} })
        wal.append(i + 1, null, [entry(index, 1)])
      })
    }
    await beforeClose()
    await wal.close()
  }

  async function found() {
    const { wal, durable, tornBytes } = await openWal(dir)
    await wal.close()
    return { indexes: durable.entries.map(({ index }) => index), tornBytes }
  }

  it('contains all writes after a kill, and continues after them', async () => {
    const killed = join(dir, 'killed')
    await writeEntries([1, 2], () => copyFile(path, killed))
    const [withZeroes, closed] = await Promise.all([readFile(killed), readFile(path)])
    expect(closed).toEqual(withZeroes.subarray(0, closed.length))
    expect(withZeroes.length).toBeGreaterThan(closed.length)
    expect(withZeroes.subarray(closed.length).every((byte) => byte === 0)).toBe(true)

    await copyFile(killed, path)
    expect(await found()).toEqual({ indexes: [1, 2], tornBytes: 0 })
    await writeEntries([3])
    expect(await found()).toEqual({ indexes: [1, 2, 3], tornBytes: 0 })
  })

  it('is truncated where its last write was torn', async () => {
    await writeEntries([1, 2, 3])
    const torn = Buffer.concat([(await readFile(path)).subarray(0, -3), Buffer.alloc(5_000)])
    await writeFile(path, torn)
    const { indexes, tornBytes } = await found()
    expect(indexes).toEqual([1, 2])
    expect(tornBytes).toBeGreaterThan(5_000)
    expect(await found()).toEqual({ indexes: [1, 2], tornBytes: 0 })
  })

  it('is rejected if it is damaged before a synced batch, with zeros or other bytes', async () => {
    await writeEntries([1, 2, 3])
    const whole = await readFile(path)
    for (const damage of [0, 0xff]) {
      const damaged = Buffer.concat([whole, Buffer.alloc(5_000)])
      damaged.fill(damage, FILE_HEADER_BYTES, FILE_HEADER_BYTES + 40)
      await writeFile(path, damaged)
      await expect(openWal(dir)).rejects.toThrow(/followed by valid records of later batches/)
    }
  })
})

type Append = [{ term: number; vote: string | null } | null, Entry[]]

async function write(where: string, appends: Append[], expectedTornBytes = 0): Promise<void> {
  const { wal, tornBytes } = await openWal(where)
  expect(tornBytes).toBe(expectedTornBytes)
  for (const [i, [hardState, entries]] of appends.entries()) {
    await new Promise<void>((resolve, reject) => {
      wal.start({ onDurable: () => resolve(), onFailure: reject, onSync: () => {} })
      wal.append(i + 1, hardState, entries)
    })
  }
  await wal.close()
}

/** Returns a log of batches with a hard state and two entries each, and the offsets of their ends. */
function image(batches: number, salt = 12345): { bytes: Buffer; ends: number[] } {
  const parts = [encodeFileHeader({ segment: 1, salt, previousBatches: 0, previousIndex: 0, previousTerm: 0 })]
  const ends: number[] = []
  for (let batch = 1; batch <= batches; batch++) {
    parts.push(
      encodeBatch({ term: batch, vote: 'n1' }, [entry(2 * batch - 1, batch), entry(2 * batch, batch)], batch, salt)!,
    )
    ends.push(parts.reduce((sum, part) => sum + part.length, 0))
  }
  return { bytes: Buffer.concat(parts), ends }
}
