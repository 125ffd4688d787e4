/** The janitor process cleans up, however its engine ends. A fake takes the place of the engine. */
import { fork, type ChildProcess } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { isStopped } from '../../../src-main/lab/janitor/identity'
import { buildEntries } from '../built'
import { dataFolder, isAlive } from './lab'
import { until } from '../../until'

let built: Awaited<ReturnType<typeof buildEntries>>
let lab: ReturnType<typeof dataFolder>
let engine: ChildProcess
let pids: number[]
let janitorPid: number

beforeAll(async () => {
  built = await buildEntries({
    janitor: 'src-main/lab/janitor/main.ts',
    engine: 'test/integration/janitor/fake-engine.ts',
  })
})
afterAll(() => built.remove())

beforeEach(async () => {
  lab = dataFolder()
  engine = fork(join(built.dir, 'engine.js'), [lab.labDir, `token-${process.pid}-of-the-lab`], { execArgv: [] })
  const ready = await new Promise<{ pids: number[]; janitor: number }>((resolve, reject) => {
    engine.once('message', (message) => resolve(message as { pids: number[]; janitor: number }))
    engine.once('exit', (code) => reject(new Error(`the fake engine ended with ${code}`)))
  })
  pids = ready.pids
  janitorPid = ready.janitor
  await until('one node stopped', () => isStopped(pids[1] ?? 0))
})
afterEach(() => {
  for (const pid of [engine.pid, janitorPid, ...pids]) {
    if (pid !== undefined && isAlive(pid)) process.kill(pid, 'SIGKILL')
  }
})

const allGone = () => !pids.some(isAlive) && !isAlive(janitorPid) && !existsSync(lab.labDir)

describe('janitor', () => {
  it('ends all nodes, even a stopped one, and removes the lab when the engine is killed', async () => {
    engine.kill('SIGKILL')
    await until('nothing left of the lab', allGone)
  })

  it('does the same when the engine ends on a signal without cleaning up', async () => {
    engine.kill('SIGTERM')
    await until('nothing left of the lab', allGone)
  })

  it('survives the signals of a terminal, and still cleans up', async () => {
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.kill(janitorPid, name)
    expect(isAlive(janitorPid)).toBe(true)
    engine.kill('SIGKILL')
    await until('nothing left of the lab', allGone)
  })

  it('exits without touching anything when the engine has cleaned up', async () => {
    const code = new Promise((resolve) => engine.once('message', resolve))
    engine.send('end')
    expect(await code).toEqual({ janitorCode: 0 })
    await until('janitor gone', () => !isAlive(janitorPid))
  })
})
