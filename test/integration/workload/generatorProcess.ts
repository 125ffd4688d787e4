/** Runs the real load generator as its own process, the way the engine does, and collects what it reports. */
import { fork, type ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { LoadSettings } from '@shared/plan/plan'
import type { LoadInterval } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import {
  type GroupConfig,
  WORKLOAD_CONFIG_ENV,
  type WorkloadCommand,
  type WorkloadConfig,
  type WorkloadReport,
} from '../../../src-main/load/protocol'

/** The load generator as `npm run build` made it. */
const ENTRY = fileURLToPath(new URL('../../../out/main/workload.js', import.meta.url))

export const LOAD: LoadSettings = {
  name: 'client',
  ratePerS: 100,
  arrivals: 'constant',
  mix: { put: 50, get: 50, delete: 0, cas: 0, append: 0 },
  keys: 20,
  keyPrefix: '',
  valueSizeBytes: 64,
  client: { connectTimeoutMs: 5_000, readTimeoutMs: 5_000, pool: null }, // a busy machine may answer late
}

export interface Collected {
  isReady: boolean
  operations: OperationRecord[]
  intervals: LoadInterval[]
  batches: Extract<WorkloadReport, { type: 'batch' }>[]
  done: Extract<WorkloadReport, { type: 'done' }> | null
  fatal: string | null
  changed: Extract<WorkloadReport, { type: 'changed' }>[]
  stderr: string
}

export interface Running extends Collected {
  child: ChildProcess
  send(command: WorkloadCommand): void
  /** Resolves when the condition holds for the reports so far, and rejects after the deadline. */
  until(what: string, holds: (collected: Collected) => boolean, deadlineMs?: number): Promise<void>
  exited: Promise<number | string | null>
}

export function startGenerator(config: string | undefined): Running {
  const child = fork(ENTRY, [], {
    env: { ...process.env, [WORKLOAD_CONFIG_ENV]: config, NODE_OPTIONS: '' },
    execArgv: [],
    stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
  })
  const collected: Collected = {
    isReady: false,
    operations: [],
    intervals: [],
    batches: [],
    done: null,
    fatal: null,
    changed: [],
    stderr: '',
  }
  const waiting = new Set<() => void>()
  const look = (): void => waiting.forEach((check) => check())
  const exited = new Promise<number | string | null>((resolve) =>
    child.once('exit', (code, signal) => {
      resolve(code ?? signal)
      look()
    }),
  )
  child.stderr?.on('data', (chunk) => (collected.stderr += String(chunk)))
  child.on('message', (report: WorkloadReport) => {
    if (report.type === 'batch') {
      collected.batches.push(report)
      collected.operations.push(...report.operations)
    } else if (report.type === 'interval') collected.intervals.push(report.interval)
    else if (report.type === 'done') collected.done = report
    else if (report.type === 'changed') collected.changed.push(report)
    else if (report.type === 'fatal') collected.fatal = report.message
    else collected.isReady = true
    look()
  })
  const until: Running['until'] = (what, holds, deadlineMs = 60_000) =>
    new Promise((resolve, reject) => {
      const end = (error?: Error): void => {
        clearTimeout(timer)
        waiting.delete(check)
        if (error) reject(error)
        else resolve()
      }
      const check = (): void => {
        if (holds(collected)) end()
        else if (child.exitCode !== null || child.signalCode)
          end(new Error(`generator gone before ${what}: ${collected.stderr}`))
      }
      const late = (): Error =>
        new Error(`no ${what} within ${deadlineMs} ms; ${collected.operations.length} operations`)
      const timer = setTimeout(() => end(late()), deadlineMs)
      waiting.add(check)
      check()
    })
  return Object.assign(collected, {
    child,
    send: (command: WorkloadCommand) => void child.send(command),
    until,
    exited,
  })
}

export const originNs = process.hrtime.bigint()
export const nowNs = (): number => Number(process.hrtime.bigint() - originNs)

type LoadPart = Partial<WorkloadConfig> & { load?: Partial<LoadSettings>; nodes?: GroupConfig['nodes'] }

/** Returns a configuration with one client group, unless `part` has groups of its own. */
export function configOf({ load, nodes = [], ...part }: LoadPart): WorkloadConfig {
  const groups = [{ load: { ...LOAD, ...load }, clientPrefix: '', nodes }]
  return {
    system: 'faultline',
    reads: 'linearizable',
    seed: 42,
    groups,
    originNs: String(originNs),
    goodWithinMs: null,
    durationMs: 500,
    ...part,
  }
}

export interface Totals {
  intended: number
  notSent: number
}

/** Starts a load, and resolves while it runs. */
export async function startLoad(part: LoadPart): Promise<Running> {
  const running = startGenerator(JSON.stringify(configOf(part)))
  await running.until('ready', ({ isReady }) => isReady)
  running.send({ type: 'start', atNs: nowNs() + 20e6 })
  return running
}

/** Runs a load to its end, and resolves when the generator has exited. */
export async function runLoad(part: LoadPart): Promise<Collected & { totals: Totals }> {
  const running = await startLoad(part)
  await running.until('done', ({ done }) => done !== null)
  running.child.disconnect()
  await running.exited
  return { ...running, totals: running.done! }
}
