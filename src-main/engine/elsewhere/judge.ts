/**
 * Judges an experiment that ran elsewhere by the rules of a run, from its history and the times of its faults, and
 * stores it as a run.
 */
import { join } from 'node:path'
import { drawTarget, targetStream } from '@shared/plan/draw'
import { applyEdits, setValue } from '@shared/plan/edit'
import { parsePlan } from '@shared/plan/parse'
import { faultTimes } from '@shared/plan/phases'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { unfold } from '@shared/plan/unfold'
import type { EventDetails, RunEvent } from '@shared/run/event'
import type { Operation, OperationRecord } from '@shared/run/operation'
import { ELSEWHERE } from '@shared/run/report'
import { seededRandom } from '@shared/stats/random'
import { VERSION } from '@shared/version'
import { judgeInWorker } from '../../analysis/judge/judge-in-worker'
import type { FaultMoment } from '../../export/journal'
import { newRunId } from '../../store/runs'
import type { Store } from '../../store/store'
import { checkValue } from '../../workload/value'
import { sha256Of } from '../plans'
import type { DataFolder } from '../processes/paths'
import { writeRunFiles } from '../run/files'
import { hostWith } from '../run/host'
import type { RunResult } from '../run/run'

const NS_PER_MS = 1e6

export interface Recorded {
  plan: Plan
  planText: string
  seed: number
  /** times in ns since `startedWallMs` */
  operations: readonly Operation[]
  startedWallMs: number
  faults: readonly FaultMoment[]
}

/**
 * An experiment elsewhere needs time to start. Its first fault then begins later than planned, and so do the phases
 * after the baseline.
 *
 * @returns the plan with a baseline that is longer by this time
 */
export function asItRan({
  plan,
  planText,
  seed,
  startedWallMs,
  faults,
}: Recorded): Pick<Recorded, 'plan' | 'planText'> {
  const lateMs = unfold(plan, seed).flatMap((spec) => {
    const moment = faults.find(({ id }) => id === spec.id)
    return moment && spec.when === null ? [moment.requestedMs - startedWallMs - faultTimes(spec, plan).atMs] : []
  })
  const addedMs = Math.round(Math.min(...lateMs))
  if (!(addedMs > 0) || !Number.isFinite(addedMs)) return { plan, planText }
  const changed = applyEdits(planText, [
    (text) => setValue(text, 'phases.baseline', `${plan.phases.baselineMs + addedMs}ms`),
  ])
  return { plan: parsePlan(changed).plan ?? plan, planText: changed }
}

/** @param dir folder for the run's files; null = `runs/<id>` in the data folder */
export async function judgeRecorded(
  given: Recorded,
  store: Store,
  data: DataFolder,
  dir: string | null,
): Promise<RunResult> {
  const recorded = { ...given, ...asItRan(given) }
  const { plan, planText, seed, startedWallMs } = recorded
  const run = newRunId(startedWallMs, Math.random)
  const operations = recorded.operations.map((operation) => recordOf(operation, plan))
  const endedNs = operations.reduce((last, { settled_ns }) => Math.max(last, settled_ns), 0)
  store.createRun({
    run,
    title: plan.title,
    planText,
    planSha256: sha256Of(planText),
    seed,
    startedWallMs,
    host: hostWith('–', ELSEWHERE),
    version: VERSION,
    lab: '',
  })
  store.append(run, 'operations', operations)
  store.append(run, 'events', eventsOf(recorded, endedNs))
  store.closeRun(run, { end: 'COMPLETED', stoppedBy: null, invalid: [], notSent: 0, loadStartNs: 0, endedNs })
  const model = await judgeInWorker({ database: data.database, run }, plan)
  store.saveModel(run, model)
  return { model, htmlPath: writeRunFiles(model, store, { traces: null }, dir ?? join(data.runs, run)) }
}

/** A request without an answer counts at its client's time limit, as in a run. */
function recordOf(operation: Operation, { loads }: Plan): OperationRecord {
  const { start_ns: startNs, end_ns: endNs, op, key, result } = operation
  const limitMs = Math.max(...loads.map(({ client }) => client.readTimeoutMs))
  return {
    ...operation,
    intended_ns: operation.intended_ns ?? startNs,
    settled_ns: endNs ?? startNs + limitMs * NS_PER_MS,
    censored: endNs === null,
    checked: op !== 'get' || typeof result !== 'string' || checkValue(key, result),
    node: null,
    attempts: 1,
  }
}

/** The roles of the nodes are unknown. A fault took effect when its engine says so: nothing here measured it. */
function eventsOf({ plan, seed, startedWallMs, faults }: Recorded, endedNs: number): RunEvent[] {
  const nodes = plan.cluster.nodes.flatMap(({ id }): RunEvent[] => [
    { atNs: 0, kind: 'node-started', node: id, pid: 0 },
    { atNs: 0, kind: 'role', node: id, role: 'running', term: 0, leader: null },
  ])
  const happened = unfold(plan, seed).flatMap((spec) => {
    const moment = faults.find(({ id }) => id === spec.id)
    if (!moment) return []
    const { requestedMs, effectiveMs, endedMs, failure, roles } = moment
    const targets = targetsOf(spec, plan, seed, roles)
    const event = (
      wallMs: number,
      stage: Extract<EventDetails, { kind: 'fault' }>['stage'],
      detail?: string,
    ): RunEvent => ({
      atNs: Math.round((wallMs - startedWallMs) * NS_PER_MS),
      kind: 'fault',
      id: spec.id,
      fault: spec.fault,
      stage,
      targets,
      ...(roles && { roles }),
      ...(detail !== undefined && { detail }),
    })
    return [
      event(requestedMs, 'requested'),
      ...(failure === undefined
        ? [event(effectiveMs, 'acknowledged'), event(effectiveMs, 'observed')]
        : [event(effectiveMs, 'failed', failure)]),
      ...(endedMs === null ? [] : [event(endedMs, 'undone'), event(endedMs, 'observed-gone')]),
    ]
  })
  return [
    { atNs: 0, kind: 'load-start' } as RunEvent,
    ...nodes,
    ...happened,
    { atNs: endedNs, kind: 'load-end' } as RunEvent,
  ].toSorted((a, b) => a.atNs - b.atNs)
}

/** Returns the nodes that a fault has hit, if the journal says which one led. */
function targetsOf(spec: FaultSpec, { cluster }: Plan, seed: number, roles: FaultMoment['roles']): string[] {
  const leader = roles?.['leader']
  const ids = cluster.nodes.filter(({ spare }) => !spare).map(({ id }) => id)
  if (!leader || !ids.includes(leader)) return [spec.target.text]
  const { nodes } = drawTarget(
    spec,
    { ids, leader, followers: ids.filter((id) => id !== leader) },
    seededRandom(seed, targetStream(spec.id)),
  )
  return nodes.length > 0 ? nodes : [spec.target.text]
}
