/** Runs a plan on real processes with the built command line, and reads everything that it recorded. */
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Call } from '@shared/plan/schedule'
import type { FaultSize, NodeSample, RunEvent } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import type { Report } from '@shared/run/report'
import type { FaultStage } from '@shared/vocabulary/runs'
import { openStore } from '../../../src-main/store/store'
import { type Ended, Sandbox } from '../engine/command-line'

export type FaultEvent = RunEvent & { kind: 'fault' }

export interface RecordedRun {
  report: Report
  stderr: string
  events: RunEvent[]
  samples: readonly NodeSample[]
  /** `sentNs` and `settledNs` are on the clock of the events: ns since the origin */
  operations: (OperationRecord & { sentNs: number; settledNs: number })[]
  /** the stages of a fault, in order */
  stages(id: string): FaultStage[]
  /** @throws if the fault had no such stage */
  event(id: string, stage: FaultStage): FaultEvent
  /** the measured size of a fault. @throws if it was not measured */
  size(id: string): FaultSize
  /** the calls that injected a fault */
  calls(id: string): Call[]
  /** the events of a kind between two stages of a fault */
  within<K extends RunEvent['kind']>(
    id: string,
    kind: K,
    from?: FaultStage,
    to?: FaultStage,
  ): Extract<RunEvent, { kind: K }>[]
}

/** A run, with the data folder and processes of its lab. */
export type SandboxedRun = RecordedRun & { sandbox: Sandbox }

/** Runs a plan once for all tests of a file. The returned object is empty until the first test begins. */
export function runPlanOnce(plan: string): SandboxedRun {
  const run = {} as SandboxedRun
  beforeAll(async () => {
    run.sandbox = new Sandbox()
    Object.assign(
      run,
      recordedRun(run.sandbox, await run.sandbox.run('run', run.sandbox.file('plan.yaml', plan), '--json')),
    )
  })
  afterAll(() => run.sandbox.close())
  return run
}

export function expectNothingLeft({ report: { cleanup }, sandbox }: SandboxedRun): void {
  expect(cleanup.done).toBe(cleanup.of)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
}

/**
 * Returns the reasons why a run is invalid, without the limits of lag and stalls, which other labs can break. The reasons
 * of those limits come first.
 */
export const reasonsBesideTiming = ({ invalid, fidelity }: Report): Report['invalid'] =>
  invalid.slice(fidelity.gates.filter(({ passed }) => !passed).length)

/** Reads the run that a command with `--json` has made. */
export function recordedRun(sandbox: Sandbox, ended: Ended): RecordedRun {
  if (!ended.stdout.startsWith('{') || 'error' in (JSON.parse(ended.stdout) as object))
    throw new Error(`exit ${ended.code}: ${ended.stdout}${ended.stderr}`)
  const report = JSON.parse(ended.stdout) as Report
  const store = openStore(join(sandbox.data, 'faultline.db'))
  const { events, nodeSamples: samples, operations } = store.loadRecords(report.run)
  store.close()
  const startNs = events.find(({ kind }) => kind === 'load-start')!.atNs
  const ofFault = (id: string): FaultEvent[] =>
    events.filter((event): event is FaultEvent => event.kind === 'fault' && event.id === id)
  const event = (id: string, stage: FaultStage): FaultEvent => {
    const found = ofFault(id).find((one) => one.stage === stage)
    if (!found)
      throw new Error(`${id} was never ${stage}: ${JSON.stringify(ofFault(id).map((one) => [one.stage, one.detail]))}`)
    return found
  }
  return {
    report,
    stderr: ended.stderr,
    events: [...events],
    samples,
    operations: operations.map((operation) => ({
      ...operation,
      sentNs: startNs + operation.start_ns,
      settledNs: startNs + operation.settled_ns,
    })),
    stages: (id) => ofFault(id).map(({ stage }) => stage),
    event,
    size(id) {
      const { size } = event(id, 'measured')
      if (!size) throw new Error(`${id} was measured without a size`)
      return size
    },
    calls: (id) => event(id, 'requested').calls!,
    within: (id, kind, from = 'requested', to = 'undone') => {
      const [fromNs, toNs] = [event(id, from).atNs, event(id, to).atNs]
      return events.filter(
        (one): one is Extract<RunEvent, { kind: typeof kind }> =>
          one.kind === kind && one.atNs >= fromNs && one.atNs <= toNs,
      )
    },
  }
}
