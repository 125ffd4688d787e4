// The lock between processes: one owner at a time, and exactly one process takes over from a dead owner.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { exclusively, isAlive, take } from '../../../src-main/setup/exclusive.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

let folder: string
let lockFile: string
const started: ChildProcess[] = []
beforeEach(() => {
  folder = newFolder()
  lockFile = join(folder, 'making.lock')
})
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL')
})

/** Starts a process that logs when it has the lock, works for a moment, and logs when it releases the lock. */
const contender = (name: string, workMs: number): ChildProcess => {
  const program = `
    import { appendFileSync } from 'node:fs'
    import { setTimeout as pause } from 'node:timers/promises'
    const { exclusively } = await import(${JSON.stringify(inRoot('src-main', 'setup', 'exclusive.mjs'))})
    const note = (what) => appendFileSync(${JSON.stringify(join(folder, 'log'))}, what + ' ${name}\\n')
    await exclusively(${JSON.stringify(lockFile)}, async () => { note('in'); await pause(${workMs}); note('out') }, { timeoutMs: 60_000 })`
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  started.push(child)
  return child
}
const log = (): string[] =>
  existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8').trim().split('\n') : []

it('has one owner at a time', async () => {
  const all = ['a', 'b', 'c', 'd'].map((name) => contender(name, 30))
  for (const child of all) if (child.exitCode === null) expect(await once(child, 'exit')).toEqual([0, null])
  const lines = log()
  expect(lines).toHaveLength(8)
  for (let i = 0; i < lines.length; i += 2) expect(lines[i + 1]).toBe(lines[i]?.replace('in', 'out'))
})

it('passes from a killed owner to one waiting process at a time, and leaves no files', async () => {
  const first = contender('killed', 60_000)
  await expect.poll(log).toContain('in killed')
  const waiters = ['a', 'b', 'c'].map((name) => contender(name, 30))
  first.kill('SIGKILL')
  await once(first, 'exit')
  for (const child of waiters) if (child.exitCode === null) expect(await once(child, 'exit')).toEqual([0, null])
  const lines = log().slice(1)
  expect(lines).toHaveLength(6)
  for (let i = 0; i < lines.length; i += 2) expect(lines[i + 1]).toBe(lines[i]?.replace('in', 'out'))
  expect(readdirSync(folder)).toEqual(['log'])
})

it('reports its owner, and gives up after the time limit', async () => {
  const held = contender('holder', 60_000)
  await expect.poll(log).toContain('in holder')
  const told: number[] = []
  const waiting = exclusively(lockFile, async () => appendFileSync(join(folder, 'log'), 'in waiter\n'), {
    timeoutMs: 120,
    onWait: (owner) => told.push(owner.pid),
  })
  await expect(waiting).rejects.toThrow(`process ${held.pid}`)
  expect(told).toEqual([held.pid])
  expect(log()).toEqual(['in holder'])
})

it('is released after an error', async () => {
  await expect(
    exclusively(lockFile, async () => Promise.reject(new Error('no disk')), { timeoutMs: 60_000 }),
  ).rejects.toThrow('no disk')
  expect(existsSync(lockFile)).toBe(false)
})

// Only on Linux does a lock record when its owner started.
it.runIf(process.platform === 'linux')('takes a pid that was given to another process for a dead owner', () => {
  writeFileSync(lockFile, JSON.stringify({ id: 'x', pid: process.pid, startTime: '1' }))
  expect(isAlive({ id: 'x', pid: process.pid, startTime: '1' })).toBe(false)
  expect(take(lockFile, { id: 'y', pid: process.pid, startTime: null })).toBeNull()
  expect(JSON.parse(readFileSync(lockFile, 'utf8')).id).toBe('y')
})

it('can be taken over even if another process died while it took over', () => {
  const dead = { pid: 2 ** 22 + 1, startTime: '1' } // above the largest pid of Linux
  writeFileSync(lockFile, JSON.stringify({ id: 'first', ...dead }))
  writeFileSync(`${lockFile}.after-first`, JSON.stringify({ id: 'second', ...dead }))
  expect(take(lockFile, { id: 'third', pid: process.pid, startTime: null })).toBeNull()
  expect(readdirSync(folder)).toEqual(['making.lock'])
})

it('is not taken over by two processes', async () => {
  let alive: object = {}
  await exclusively(lockFile, async () => void (alive = JSON.parse(readFileSync(lockFile, 'utf8'))), {
    timeoutMs: 60_000,
  }) // this process as an owner
  writeFileSync(lockFile, JSON.stringify({ id: 'first', pid: 2 ** 22 + 1, startTime: '1' }))
  writeFileSync(`${lockFile}.after-first`, JSON.stringify(alive))
  expect(take(lockFile, { id: 'third', pid: process.pid, startTime: null })).toEqual(alive)
  expect(JSON.parse(readFileSync(lockFile, 'utf8')).id).toBe('first')
})
