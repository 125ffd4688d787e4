/** Locks between real processes. */
import { fork, type ChildProcess } from 'node:child_process'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { acquireLock, isHeld, LOCK_FILE } from '../../../src-main/lab/janitor/lock'
import { acquireMeasuring, joinQueue, runtimeFolder } from '../../../src-main/lab/janitor/measuring'
import { until } from '../../until'
import { newFolder } from '../../folder'

const require = fileURLToPath(new URL('../../../package.json', import.meta.url))
let dir: string
let holder: ChildProcess | undefined
beforeEach(() => {
  dir = newFolder()
})
afterEach(() => {
  holder?.kill('SIGKILL')
})

/** Starts another process that locks the file in the same way as an engine. */
async function heldElsewhere(path: string): Promise<ChildProcess> {
  const script = join(dir, 'holder.cjs')
  writeFileSync(
    script,
    `const Database = require('module').createRequire(${JSON.stringify(require)})('better-sqlite3')
     const database = new Database(${JSON.stringify(path)}, { timeout: 0 })
     database.pragma('locking_mode = EXCLUSIVE')
     database.exec('BEGIN EXCLUSIVE')
     process.send('held')
     setInterval(() => {}, 1000)`,
  )
  const child = fork(script, { execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
  holder = child
  await new Promise((resolve, reject) => {
    child.once('message', resolve)
    child.once('exit', () => reject(new Error('could not take it')))
  })
  return child
}

describe('lab lock', () => {
  it('is refused while another process holds it, and free as soon as that one is killed', async () => {
    const other = await heldElsewhere(join(dir, LOCK_FILE))
    expect(isHeld(dir)).toBe(true)
    expect(acquireLock(dir)).toBeNull()
    other.kill('SIGKILL')
    await until('lock given back', () => !isHeld(dir))
    const lock = acquireLock(dir)
    expect(lock).not.toBeNull()
    lock?.release()
  })

  it('excludes other processes, even after its holder has checked it', async () => {
    const lock = acquireLock(dir)
    // closing any file descriptor gives up all of a process's fcntl locks on that file, unless done with care
    expect(isHeld(dir)).toBe(true)
    await expect(heldElsewhere(join(dir, LOCK_FILE))).rejects.toThrow('could not take it')
    lock?.release()
    await heldElsewhere(join(dir, LOCK_FILE))
  })

  it('excludes a second holder in the same process, and is kept when it is checked', () => {
    const lock = acquireLock(dir)
    expect(isHeld(dir)).toBe(true)
    expect(isHeld(dir)).toBe(true)
    expect(acquireLock(dir)).toBeNull()
    lock?.release()
    expect(isHeld(dir)).toBe(false)
  })

  it('a folder that is not there is not held', () => {
    expect(isHeld(join(dir, 'nowhere'))).toBe(false)
  })
})

describe('the queue', () => {
  it('gives the turn in the order of arrival, and keeps it between two runs', () => {
    const run = acquireMeasuring({ folder: dir })!
    const [first, second, third] = ['first', 'second', 'third'].map((title) => joinQueue(title, dir))
    expect(third!.ask().map(({ title }) => title)).toEqual([null, 'first', 'second'])
    run.release()
    expect(acquireMeasuring({ folder: dir })).toBeNull()
    expect(second!.ask()).toEqual([{ pid: process.pid, title: 'first', leftMs: null }])
    expect(first!.ask()).toEqual([])
    acquireMeasuring({ folder: dir })!.release()
    expect(second!.ask()).toHaveLength(1)
    second!.release()
    first!.release()
    expect(third!.ask()).toEqual([])
    third!.release()
    expect(readdirSync(dir)).toEqual(['measuring.gate'])
  })

  it('tells how long each one ahead still needs', () => {
    const run = acquireMeasuring({ folder: dir })!
    const [first, second] = ['first', 'second'].map((title) => joinQueue(title, dir))
    const minutesAhead = () => second!.ask().map(({ leftMs }) => leftMs && Math.round(leftMs / 60_000))
    expect(minutesAhead()).toEqual([null, null])
    run.announce(180_000)
    first!.announce(600_000)
    expect(minutesAhead()).toEqual([3, 10])
    run.release()
    first!.ask()
    expect(minutesAhead()).toEqual([10])
    const own = acquireMeasuring({ folder: dir })!
    own.announce(120_000)
    expect(minutesAhead()).toEqual([2])
    first!.announce(null) // more may follow in its turn
    expect(minutesAhead()).toEqual([null])
    for (const lock of [own, first!, second!]) lock.release()
    expect(readdirSync(dir)).toEqual(['measuring.gate'])
  })

  it('passes a process that was killed while it waited', async () => {
    const other = await heldElsewhere(join(dir, `${process.pid}-1.place`))
    const place = joinQueue('next', dir)
    expect(place.ask()).toHaveLength(1)
    other.kill('SIGKILL')
    await until('its turn', () => place.ask().length === 0)
    place.release()
  })
})

describe('measuring', () => {
  it('a second measurement is refused until the first has ended', () => {
    const first = acquireMeasuring({ folder: dir })
    expect(acquireMeasuring({ folder: dir })).toBeNull()
    expect(first?.wasAlone()).toBe(true)
    first?.release()
    const next = acquireMeasuring({ folder: dir })
    expect(next?.wasAlone()).toBe(true)
    next?.release()
    expect(readdirSync(dir)).toEqual(['measuring.gate'])
  })

  it('two measurements that are allowed at the same time both know it, and a third one is refused', () => {
    const first = acquireMeasuring({ folder: dir })
    const second = acquireMeasuring({ folder: dir, allowConcurrent: true })
    expect([first?.wasAlone(), second?.wasAlone()]).toEqual([false, false])
    first?.release()
    expect(acquireMeasuring({ folder: dir })).toBeNull()
    second?.release()
  })

  it('a killed process does not block the next measurement', async () => {
    const path = join(dir, 'killed.measuring')
    const other = await heldElsewhere(path)
    expect(acquireMeasuring({ folder: dir })).toBeNull()
    other.kill('SIGKILL')
    await until('a free machine', () => {
      const measuring = acquireMeasuring({ folder: dir })
      measuring?.release()
      return measuring !== null
    })
    acquireMeasuring({ folder: dir })!.release() // it may have died just after the last look for files of the dead
    expect(readdirSync(dir)).not.toContain('killed.measuring')
  })

  it('the runtime folder belongs to the user alone', () => {
    const folder = runtimeFolder({ XDG_RUNTIME_DIR: dir })
    expect(folder).toBe(join(dir, `faultline-${userInfo().uid}`))
    expect(statSync(folder).mode & 0o777).toBe(0o700)
  })
})
