/** Before an update changes the schema, the database is copied, so that a person can return to the earlier version. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { COPY_DAYS, copiesOf, type Update, whileUnchanged } from '../../../src-main/store/copies'
import { migrations } from '../../../src-main/store/migrations'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'

const EARLIER = migrations.length - 1
let dir: string
let path: string
let earlier: Database.Database
beforeEach(() => {
  dir = newFolder()
  path = join(dir, 'faultline.db')
  earlier = new Database(path)
  earlier.pragma('journal_mode = WAL')
  for (const sql of migrations.slice(0, EARLIER)) earlier.exec(sql)
  earlier.pragma(`user_version = ${EARLIER}`)
  earlier.exec(
    "INSERT INTO run (run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab) VALUES ('r1', 'T', '', 'ab', 1, 0, '{}', '0', '')",
  )
})
afterEach(() => {
  earlier.close()
})

const copy = () => join(dir, `faultline-before-update-${EARLIER}.db`)

it('the copy contains changes that were only in the WAL, and works in place of the database', () => {
  const updates: Update[] = []
  openStore(path, { onUpdate: (update) => updates.push(update) }).close()
  openStore(path, { onUpdate: (update) => updates.push(update) }).close()
  expect(updates).toEqual([{ copy: copy() }])
  expect(copiesOf(path)).toEqual([{ path: copy(), bytes: expect.any(Number) }])
  earlier.close()
  for (const suffix of ['-wal', '-shm']) rmSync(path + suffix, { force: true })
  renameSync(copy(), path)
  earlier = new Database(path)
  expect(earlier.pragma('user_version', { simple: true })).toBe(EARLIER)
  expect(earlier.pragma('integrity_check', { simple: true })).toBe('ok')
  expect(earlier.prepare('SELECT run FROM run').pluck().all()).toEqual(['r1'])
})

it('while the file is copied, other programs can write, and the file stays as it is', () => {
  const other = new Database(path)
  const write = () => {
    other.prepare("UPDATE run SET title = title || '.'").run()
    other.pragma('wal_checkpoint(PASSIVE)')
  }
  const checksum = () => execFileSync('cksum', [path], { encoding: 'utf8' }) // in another process: closing the file here would release SQLite's locks
  const isDone = whileUnchanged(path, earlier, () => {
    const before = checksum()
    write()
    return checksum() === before
  })
  expect(isDone).toBe(true)
  const before = checksum()
  write()
  expect(checksum()).not.toBe(before)
  other.close()
})

it('a copy that fails leaves no part of a file, and the update continues', () => {
  mkdirSync(copy()) // a folder with a file can't be replaced
  writeFileSync(join(copy(), 'file'), '')
  const updates: Update[] = []
  const store = openStore(path, { onUpdate: (update) => updates.push(update) })
  expect(updates).toEqual([{ copy: null, why: expect.any(String) }])
  expect(store.hasRun('r1')).toBe(true)
  expect(readdirSync(dir).filter((name) => name.includes('partial'))).toEqual([])
  store.close()
})

it('a copy stays for 30 days of use, however long Faultline isn’t used in between', () => {
  const day = (n: number): Date => new Date(Date.UTC(2026, 0, 1 + n))
  openStore(path, { now: day(0) }).close()
  utimesSync(copy(), day(0), day(0))
  openStore(path, { now: day(400) }).close()
  for (let n = 1; n < COPY_DAYS; n++) {
    expect(existsSync(copy())).toBe(true)
    for (const _ of ['morning', 'evening']) openStore(path, { now: day(400 + n) }).close()
  }
  expect(existsSync(copy())).toBe(false)
})

it('a version that refuses an updated database names the copy that it can use', () => {
  earlier.pragma('user_version = 99')
  const own = join(dir, `faultline-before-update-${migrations.length}.db`)
  expect(() => openStore(path)).toThrow(
    expect.objectContaining({ code: 'database-newer', remedy: expect.stringContaining('set FAULTLINE_DATA') }),
  )
  writeFileSync(own, '')
  expect(() => openStore(path)).toThrow(
    expect.objectContaining({
      code: 'database-newer',
      remedy: expect.stringContaining(`rename ${own} to faultline.db`),
    }),
  )
})
