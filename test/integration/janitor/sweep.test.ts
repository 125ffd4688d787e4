import { existsSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { endProcess, isSameProcess, isStopped } from '../../../src-main/lab/janitor/identity'
import { openLedger, type LedgerRecord } from '../../../src-main/lab/janitor/ledger'
import { acquireLock, isHeld } from '../../../src-main/lab/janitor/lock'
import { commandMark } from '../../../src-main/lab/janitor/marks'
import { sweep, sweepAll } from '../../../src-main/lab/janitor/sweep'
import { platform } from '../../../src-main/lab/platform'
import { DEAF, TOKEN, dataFolder, endSleepers, isAlive, sleeper } from './lab'
import { until } from '../../until'

let lab: ReturnType<typeof dataFolder>
beforeEach(() => {
  lab = dataFolder()
})
afterEach(endSleepers)

function write(...records: LedgerRecord[]): void {
  const ledger = openLedger(lab.labDir)
  ledger.append(...records)
  ledger.close()
}

describe('ending a process', () => {
  it('works on one that ignores SIGTERM, and on a stopped one', async () => {
    const [deaf, stopped] = await Promise.all([sleeper(TOKEN, DEAF), sleeper()])
    process.kill(stopped.pid, 'SIGSTOP')
    await until('stopped', () => isStopped(stopped.pid))
    for (const one of [deaf, stopped]) {
      expect(await endProcess(one)).toEqual({ result: 'gone', wasThere: true })
      expect(isSameProcess(one)).toBe(false)
    }
  })

  it('a foreign process with the same pid is left alone, whichever part of its identity differs', async () => {
    const foreign = await sleeper()
    for (const wrong of [{ startTime: '1' }, { bootId: 'another boot' }, { token: 'another lab' }]) {
      expect(await endProcess({ ...foreign, ...wrong })).toEqual({ result: 'gone', wasThere: false })
    }
    expect(isAlive(foreign.pid)).toBe(true)
    expect(isSameProcess(foreign)).toBe(true)
  })
})

describe('sweep', () => {
  it('resumes, ends and removes everything that a dead engine left, including the lab folder', async () => {
    const [node, paused, deaf] = await Promise.all([sleeper(), sleeper(), sleeper(TOKEN, DEAF)])
    process.kill(paused.pid, 'SIGSTOP')
    await until('stopped', () => isStopped(paused.pid))
    write(
      { type: 'lab', token: TOKEN },
      { type: 'run' },
      { type: 'process-started', name: 'n1', identity: node },
      { type: 'process-started', name: 'n2', identity: paused },
      { type: 'process-started', name: 'toxiproxy', identity: deaf },
      {
        type: 'lease',
        id: 'pause-1',
        fault: 'pause',
        undo: [{ method: 'SIGNAL', path: 'n2', body: 'SIGCONT' }],
        until: 0,
      },
    )
    const swept = await sweepAll(lab.dataDir)
    expect(swept.failed).toEqual([])
    expect(swept.undone.map(({ kind, what }) => `${kind}: ${what}`).sort()).toEqual(
      [
        `stopped process: n2 (pid ${paused.pid})`,
        `process: n1 (pid ${node.pid})`,
        `process: n2 (pid ${paused.pid})`,
        `process: toxiproxy (pid ${deaf.pid})`,
        'fault: pause pause-1',
      ].sort(),
    )
    expect([node, paused, deaf].some(({ pid }) => isAlive(pid))).toBe(false)
    expect(existsSync(lab.labDir)).toBe(false)
  })

  it('never touches a lab whose lock is held', async () => {
    const node = await sleeper()
    const lock = acquireLock(lab.labDir)
    write({ type: 'process-started', name: 'n1', identity: node })
    expect(isHeld(lab.labDir)).toBe(true)
    expect(await sweep(lab.labDir)).toMatchObject({ held: true, undone: [], failed: [] })
    expect(isAlive(node.pid)).toBe(true)
    lock?.release()
    expect(isHeld(lab.labDir)).toBe(false)
    expect((await sweep(lab.labDir)).undone).toHaveLength(1)
  })

  it('another process that got the pid of a node survives, and the sweep continues', async () => {
    const stranger = await sleeper('somebody else')
    write({ type: 'process-started', name: 'n1', identity: { ...stranger, token: TOKEN } })
    expect(await sweep(lab.labDir)).toMatchObject({ undone: [], failed: [] })
    expect(isAlive(stranger.pid)).toBe(true)
    expect(existsSync(lab.labDir)).toBe(false)
  })

  it('a process that is missing in the ledger is found by its token', async () => {
    const [unrecorded, other] = await Promise.all([sleeper(), sleeper('a token of another lab')])
    write({ type: 'lab', token: TOKEN })
    expect((await sweep(lab.labDir)).undone).toEqual([
      { kind: 'process', what: `unrecorded process (pid ${unrecorded.pid})` },
    ])
    expect(isAlive(other.pid)).toBe(true)
  })

  it.runIf(platform.canMark())(
    'a recorded process that has replaced its environment is found by its mark',
    async () => {
      const token = `${TOKEN}-${process.pid}`
      const node = await sleeper(
        token,
        DEAF,
        platform.marked(commandMark(token, 'n1', 'main'), ['env', '-i', 'PORT=1']),
      )
      write({ type: 'lab', token }, { type: 'process-started', name: 'n1 main', identity: { ...node, token } })
      expect((await sweep(lab.labDir)).undone).toHaveLength(1)
      expect(isAlive(node.pid)).toBe(false)
    },
  )

  it('a lab that is just being set up is left alone; an old one without a ledger is removed', async () => {
    expect(await sweep(lab.labDir)).toMatchObject({ held: false, undone: [] })
    expect(existsSync(lab.labDir)).toBe(true)
    const anHourAgo = Date.now() / 1000 - 3600
    utimesSync(lab.labDir, anHourAgo, anHourAgo)
    await sweep(lab.labDir)
    expect(existsSync(lab.labDir)).toBe(false)
  })

  it('a ledger with lines of another version is undone as far as possible, and its folder is kept', async () => {
    const node = await sleeper()
    write({ type: 'process-started', name: 'n1', identity: node })
    writeFileSync(join(lab.labDir, 'ledger.jsonl'), '{"type":"wormhole"}\n', { flag: 'a' })
    const swept = await sweep(lab.labDir)
    expect(swept.undone).toHaveLength(1)
    expect(swept.failed).toMatchObject([{ kind: 'ledger' }])
    expect(existsSync(lab.labDir)).toBe(true)
  })
})
