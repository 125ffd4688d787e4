/** Storage faults in the log's file layer. Torn writes kill the process, so integration tests cover them. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Failpoints } from '../../../../src-main/raft/node/failpoints'
import { type LogFile, openLogFile } from '../../../../src-main/raft/node/storage/disk'

let dir: string
let file: LogFile
let failpoints: Failpoints

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'faultline-disk-'))
  failpoints = new Failpoints()
  file = await openLogFile(join(dir, 'file'), { failpoints })
})
afterEach(async () => {
  await file.close()
  await rm(dir, { recursive: true, force: true })
})

const write = () => file.write(Buffer.from('promise'), 0)

async function msOf(work: () => Promise<void>): Promise<number> {
  const startedMs = performance.now()
  await work()
  return performance.now() - startedMs
}

describe('the log file', () => {
  it('rejects writes with ENOSPC while the disk is full, and accepts them afterwards', async () => {
    failpoints.set('f', { kind: 'disk-full' })
    await expect(write()).rejects.toMatchObject({ code: 'ENOSPC', message: 'ENOSPC: no space left on device, write' })
    expect(await readFile(file.path, 'utf8')).toBe('')
    failpoints.set('f', null)
    await write()
    expect((await readFile(file.path, 'utf8')).replaceAll('\0', '')).toBe('promise')
  })

  it('rejects writes with EIO on a disk error', async () => {
    await write()
    failpoints.set('f', { kind: 'disk-error' })
    await expect(write()).rejects.toMatchObject({ code: 'EIO' })
  })

  it('delays each fsync by the sum of all active delays', async () => {
    failpoints.set('f', { kind: 'fsync-slow', delayMs: 30, growMsPerS: 0 })
    failpoints.set('g', { kind: 'fsync-slow', delayMs: 20, growMsPerS: 0 })
    expect(await msOf(write)).toBeGreaterThanOrEqual(49)
  })

  it('delays fsyncs more and more if the delay grows', async () => {
    const sinceMs = performance.now()
    failpoints.set('f', { kind: 'fsync-slow', delayMs: 0, growMsPerS: 1_000 })
    const first = await msOf(write)
    while (performance.now() - sinceMs < 60) await write()
    expect(await msOf(write)).toBeGreaterThan(Math.max(50, first))
  })

  it('completes a delayed fsync as soon as the fault ends', async () => {
    failpoints.set('f', { kind: 'fsync-slow', delayMs: 600_000, growMsPerS: 0 })
    const synced = write()
    failpoints.set('f', null)
    await synced
  })

  it('completes no write while the disk hangs', async () => {
    failpoints.set('f', { kind: 'disk-hang' })
    let isBack = false
    const written = write().then(() => (isBack = true))
    await new Promise((resolve) => setTimeout(resolve, 50)) // there is no event to wait for
    expect(isBack).toBe(false)
    failpoints.set('f', null)
    await written
  })
})
