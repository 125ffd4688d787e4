/**
 * Brings a run to the middle of its fault, where tests kill its processes, and checks that nothing is left afterwards.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { RunEvent } from '@shared/run/records/event'
import type { Report } from '@shared/run/report'
import type { RunSummary } from '@shared/run/run-summary'
import type { FaultStage } from '@shared/vocabulary/runs'
import { openStore } from '../../../src-main/store/store'
import { until } from '../../until'
import { type Sandbox, type RunningCommand } from './command-line'

/**
 * The leader is paused when a process is killed. This is the hardest case for the cleanup: a paused node can't end
 * itself.
 */
export const PAUSE_PLAN = `
faultline: 1
title: a bad moment
cluster: { nodes: 3 }
load: { rate: 20/s, keys: 10 }
phases: { warmup: 0s, baseline: 1s, faults: 20s, recovery: 7s }
timeline:
  - { id: fault-1, at: 0s, for: 18s, fault: pause, target: leader }
expect:
  - { metric: linearizable, is: "ok" }
`

/** Slows named links. Unlike a fault on the leader, this one can start during an election. */
export const slowPlan = (faultsS: number, at: string, lasts: string): string => `
faultline: 1
title: slow links
cluster: { nodes: 3 }
load: { rate: 20/s, keys: 10 }
phases: { warmup: 0s, baseline: 1s, faults: ${faultsS}s, recovery: 7s }
timeline:
  - { id: fault-1, at: ${at}, for: ${lasts}, fault: latency, latency: 20ms, target: "n1<->*" }
expect:
  - { metric: linearizable, is: "ok" }
`

export interface MidRun {
  going: RunningCommand
  /** the ports on which its processes listened */
  ports: number[]
}

/** Starts a run and waits for a line of its log; by default for the one that says that the fault acts. */
export async function midRun(sandbox: Sandbox, plan = PAUSE_PLAN, says = 'took effect'): Promise<MidRun> {
  return waitForLog(sandbox, sandbox.start(['run', sandbox.file('plan.yaml', plan), '--json', '--verbose']), says)
}

/** Waits until the log of a run contains `says`. @throws when the run ends before */
export async function waitForLog(sandbox: Sandbox, going: RunningCommand, says: string): Promise<MidRun> {
  await until(`the run says "${says}"`, () => going.stderr().includes(says) || going.child.exitCode !== null)
  if (going.child.exitCode !== null) throw new Error(`it ended with ${going.child.exitCode}: ${going.stderr()}`)
  const ports = await sandbox.ports()
  expect(ports.length).toBeGreaterThan(2 * 3) // two for each node, and the proxies
  return { going, ports }
}

export const NOTHING = { processes: [], labs: [] }

/** Expects no process, no lab folder and no open port. Without a Toxiproxy process there is no toxic either. */
export async function expectNothingLeft(sandbox: Sandbox, { ports }: Pick<MidRun, 'ports'>): Promise<void> {
  expect(sandbox.leftovers()).toEqual(NOTHING)
  const open = async (): Promise<number[]> =>
    (await Promise.all(ports.map(async (port) => ((await isOpen(port)) ? [port] : [])))).flat()
  // a killed process leaves /proc before its sockets are closed
  await expect.poll(open).toEqual([])
}

export async function expectGone(sandbox: Sandbox, mid: MidRun): Promise<void> {
  await until('nothing is left', () => sandbox.processes().length === 0 && sandbox.labFolders().length === 0)
  await expectNothingLeft(sandbox, mid)
}

export async function expectErrored(sandbox: Sandbox, { going, ports }: MidRun, says: string): Promise<void> {
  const ended = await going.ended
  expect(ended.code).toBe(98)
  const report = JSON.parse(ended.stdout) as Report
  expect(report).toMatchObject({ end: 'ERRORED', verdict: 'INCONCLUSIVE' })
  expect(report.stopped_by).toContain(says)
  expect(report.cleanup.done).toBe(report.cleanup.of)
  await expectNothingLeft(sandbox, { ports })
}

export async function onlyRun(sandbox: Sandbox): Promise<RunSummary> {
  const { code, stdout, stderr } = await sandbox.run('runs', '--json')
  expect(code, stderr).toBe(0)
  const { runs } = JSON.parse(stdout) as { runs: RunSummary[] }
  expect(runs).toHaveLength(1)
  return runs[0]!
}

/** Returns the recorded stages of a fault, in order. */
export async function stagesOf(sandbox: Sandbox, fault = 'fault-1'): Promise<FaultStage[]> {
  const store = openStore(join(sandbox.data, 'faultline.db'))
  const { events } = store.loadRecords((await onlyRun(sandbox)).run)
  store.close()
  return events
    .filter((event): event is RunEvent & { kind: 'fault' } => event.kind === 'fault' && event.id === fault)
    .map(({ stage }) => stage)
}

/** Returns path and text of the ledger of the only lab. */
export function ledgerOf(sandbox: Sandbox): { path: string; text: string } {
  const labs = join(sandbox.data, 'labs')
  const path = join(labs, readdirSync(labs)[0]!, 'ledger.jsonl')
  return { path, text: readFileSync(path, 'utf8') }
}

function isOpen(port: number): Promise<boolean> {
  return new Promise((settle) => {
    const socket = connect({ port, host: '127.0.0.1' })
    socket.once('connect', () => {
      socket.destroy()
      settle(true)
    })
    socket.once('error', () => settle(false))
  })
}
