/** Failures around a run: the database is locked or can't grow, the disk is full, or the machine was restarted. */
import { spawn, spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { afterEach, describe, expect, it } from 'vitest'
import { identify, isSameProcess } from '../../../src-main/lab/janitor/identity'
import { openStore } from '../../../src-main/store/store'
import { emptySandbox, kill } from './command-line'
import { expectErrored, expectNothingLeft, ledgerOf, midRun, NOTHING, onlyRun, PAUSE_PLAN, waitForLog } from './mid-run'
import { until } from '../../until'

const sandbox = emptySandbox()
const open: Database.Database[] = []
afterEach(() => open.splice(0).forEach((database) => void database.close()))

/** Another program that has the runs' database open. */
function otherProgram(): Database.Database {
  const database = new Database(join(sandbox.data, 'faultline.db'))
  open.push(database)
  return database
}

describe('the database', () => {
  it('is locked for too long: everything is undone, and the run is recorded as ERRORED', async () => {
    const mid = await midRun(sandbox)
    const other = otherProgram()
    other.exec('BEGIN IMMEDIATE')
    await until('the engine gives up waiting', () => mid.going.stderr().includes('records could not be written'))
    other.exec('ROLLBACK')
    await expectErrored(sandbox, mid, 'another process kept the database locked')
  })

  it("can't grow any more: everything is undone, the error says why, and the run is kept as ERRORED with its records", async () => {
    openStore(join(sandbox.data, 'faultline.db')).close()
    const other = otherProgram()
    // an open read transaction keeps SQLite's WAL growing, until it is larger than any other file of a run
    other.exec('CREATE TABLE ballast (bytes BLOB)')
    other.exec('BEGIN')
    other.prepare('SELECT count(*) FROM ballast').get()
    const writer = otherProgram()
    writer.prepare('INSERT INTO ballast VALUES (zeroblob(?))').run(64 << 20)
    const limitKiB = Math.ceil(statSync(join(sandbox.data, 'faultline.db-wal')).size / 1024) + 1_024 // enough until the load begins, but not for a whole run
    // with SIGXFSZ ignored, a write beyond the limit fails like one on a full disk
    const going = sandbox.startLimited(`trap '' XFSZ; ulimit -f ${limitKiB}`, [
      'run',
      sandbox.file('plan.yaml', PAUSE_PLAN.replace('20/s', '50/s')),
      '--json',
      '--verbose',
    ])
    const mid = await waitForLog(sandbox, going, 'Phase baseline begins')
    const ended = await mid.going.ended
    other.exec('ROLLBACK')
    expect(ended.code).toBe(3)
    expect(JSON.parse(ended.stdout)).toMatchObject({
      error: { code: expect.stringMatching(/^database-(full|unusable)$/) as string },
    })
    expect(ended.stderr).toContain('records could not be written')
    await expectNothingLeft(sandbox, mid)
    expect(await onlyRun(sandbox)).toMatchObject({ end: 'ERRORED' })
  })
})

describe('the disk', () => {
  it('is full for database, nodes and ledger: everything is undone, the error says why, and the run is kept as ERRORED', async (context) => {
    mkdirSync(sandbox.data)
    const disk = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64m', 'tmpfs', sandbox.data])
    if (disk.status !== 0) return context.skip('a small disk can only be mounted by root')
    const ballast = join(sandbox.data, 'ballast')
    try {
      const mid = await midRun(sandbox)
      for (const bytes of [1 << 20, 4096, 1]) fill(ballast, bytes)
      const ended = await mid.going.ended
      expect(ended.code).toBe(3)
      // the cleanup frees some space: either the last records or the report can't be written
      expect(JSON.parse(ended.stdout)).toMatchObject({
        error: {
          code: expect.stringMatching(/^(database-full|missing)$/) as string,
          message: expect.stringMatching(/disk is full|no space left/) as string,
        },
      })
      await expectNothingLeft(sandbox, mid)
      rmSync(ballast)
      expect(await onlyRun(sandbox)).toMatchObject({ end: 'ERRORED' })
    } finally {
      spawnSync('umount', ['--lazy', sandbox.data])
    }
  })
})

/** Appends pieces until the disk is full. */
function fill(file: string, pieceBytes: number): void {
  const piece = Buffer.alloc(pieceBytes, 1)
  try {
    for (;;) appendFileSync(file, piece)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error
  }
}

describe('the machine was restarted', () => {
  it('the next start finds the run, removes the lab, and signals no process that reuses an old pid', async () => {
    const mid = await midRun(sandbox)
    const [janitor] = sandbox.byEntry('janitor.js')
    kill(janitor!, 'SIGSTOP')
    mid.going.child.kill('SIGKILL')
    kill(janitor!, 'SIGKILL')
    await mid.going.ended
    for (const pid of sandbox.processes()) kill(pid, 'SIGKILL') // as a power cut does
    await until('all are gone', () => sandbox.processes().length === 0)

    const stranger = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' })
    try {
      const identity = identify(stranger.pid!)!
      const { path, text } = ledgerOf(sandbox)
      const { pid, startTime } = identity
      writeFileSync(
        path,
        text.replaceAll(
          /"pid":\d+,"startTime":"[^"]*","bootId":"[^"]*"/g,
          `"pid":${pid},"startTime":"${startTime}","bootId":"the boot before"`,
        ),
      )
      const cleaned = await sandbox.run('clean', '--json')
      expect(cleaned.code).toBe(0)
      expect(JSON.parse(cleaned.stdout)).toEqual({ undone: [{ kind: 'fault', what: 'pause fault-1' }], failed: [] })
      expect(isSameProcess(identity)).toBe(true)
    } finally {
      stranger.kill('SIGKILL')
    }
    expect(sandbox.leftovers()).toEqual(NOTHING)
    expect(await onlyRun(sandbox)).toMatchObject({ end: 'ERRORED' })
  })
})
