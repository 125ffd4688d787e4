/** A node finds its vote and its log after a crash at the worst moment. */
import files from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { openWal, type Wal } from '../../../../src-main/raft/node/storage/wal'
import type { Entry, HardState } from '../../../../src-main/raft/core/types'

let dir: string
beforeEach(async () => {
  dir = await files.mkdtemp(join(tmpdir(), 'faultline-wal-crash-'))
})
afterEach(async () => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
  await files.rm(dir, { recursive: true, force: true })
})

/** Observes a function of the file system for all modules. */
function spyOn(name: 'unlink') {
  const spy = vi.spyOn(files, name)
  syncBuiltinESMExports()
  return spy
}

const entry = (index: number): Entry => ({ index, term: 1, type: 'command', data: Buffer.alloc(100) })

function append(wal: Wal, seq: number, hardState: HardState | null, entries: Entry[]): Promise<void> {
  return new Promise((resolve, reject) => {
    wal.start({ onDurable: (durable) => durable === seq && resolve(), onFailure: reject, onSync: () => {} })
    wal.append(seq, hardState, entries)
  })
}

it('the vote survives a crash while old segments are deleted and a new one is still empty', async () => {
  const { wal } = await openWal(dir, { segmentBytes: 300 })
  for (let i = 1; i <= 9; i++) await append(wal, i, i === 1 ? { term: 1, vote: 'n2' } : null, [entry(i)])
  const { unlink } = files
  spyOn('unlink').mockImplementationOnce(async (path) => {
    await wal.beginSegment() // it has only its header
    await unlink(path)
  })
  await wal.cut(9)
  const left = await openWal(dir, {}, { index: 9, term: 1 })
  expect(left.durable.hardState).toEqual({ term: 1, vote: 'n2' })
  await left.wal.close()
  await wal.close()
})

it('the end of the log is synced at the start, before the node relies on it', async () => {
  const { wal } = await openWal(dir)
  await append(wal, 1, { term: 1, vote: null }, [entry(1)])
  await wal.close()
  const handle = await files.open(join(dir, 'wal-00000001.log'))
  const datasync = vi.spyOn(Object.getPrototypeOf(handle) as typeof handle, 'datasync')
  await handle.close()
  const again = await openWal(dir) // the previous process may have been killed between write and sync
  expect(datasync).toHaveBeenCalled()
  await again.wal.close()
})
