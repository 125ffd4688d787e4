/**
 * Judges an experiment that ran elsewhere by the rules of a run, from its history and the times of its faults, and
 * stores it as a run.
 */
import { join } from 'node:path'
import type { Text } from '@shared/languages/text'
import { applyEdits, setValue } from '@shared/yaml/edit'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { PHASE_MAX_MS } from '@shared/plan/sections/timeline'
import { drawTarget, targetStream } from '@shared/plan/targets/draw'
import { membersOf } from '@shared/plan/targets/outage'
import { faultTimes, holdMsOf, planDurationMs, RECOVERY_MARGIN_MS } from '@shared/plan/time/phases'
import { unfold } from '@shared/plan/time/unfold'
import type { EventDetails, RunEvent } from '@shared/run/records/event'
import type { AnyOperation, OperationRecord } from '@shared/run/records/operation'
import { ELSEWHERE } from '@shared/run/report'
import { seededRandom } from '@shared/stats/random'
import { VERSION } from '@shared/version'
import { judgeInWorker } from '../../judge/judge-in-worker'
import type { JournalMoment } from '../journal-entries'
import type { RunClosing, RunRecords } from '../../store/records'
import { newRunId } from '../../store/runs'
import type { Store } from '../../store/store'
import { checkValue } from '../../load/value'
import { sha256Of } from '../../files/text-files'
import type { DataFolder } from '../../lab/processes/paths'
import { writeRunFiles } from '../../run/files'
import { hostWith } from '../../run/host'
import type { RunResult } from '../../run/run'
import { checkSameTime, lastOutageMs, type RunElsewhere, spanOfHistory, whyIncomplete, witnessed } from './history'

const NS_PER_MS = 1e6
/** An experiment that begins early leaves at least this much of the baseline. */
const BASELINE_MIN_MS = 2_000

/**
 * An experiment elsewhere keeps no exact time. It needs a while to start, and each fault can delay the next.
 *
 * @returns the plan with phases that contain the faults: the baseline ends later or earlier with the first fault, and
 *   the phase `faults` is longer if the last one ended late
 */
export function asItRan({
  plan,
  planText,
  seed,
  startedWallMs,
  faults,
}: RunElsewhere): Pick<RunElsewhere, 'plan' | 'planText'> {
  const { warmupMs, baselineMs, faultsMs } = plan.phases
  const timed = unfold(plan, seed).flatMap((spec) => {
    const moment = faults.find(({ id }) => id === spec.id)
    if (!moment) return []
    const [fromMs, toMs] = [moment.requestedMs, moment.endedMs ?? moment.effectiveMs].map((ms) => ms - startedWallMs)
    return [{ spec, planned: faultTimes(spec, plan), fromMs: fromMs!, toMs: toMs! }]
  })
  const beginMs = warmupMs + baselineMs
  const late = timed.filter(({ spec }) => spec.when === null).map(({ fromMs, planned }) => fromMs - planned.atMs)
  const early = timed.filter(({ planned }) => planned.atMs >= beginMs).map(({ fromMs }) => fromMs - beginMs)
  const lateMs = late.length === 0 ? 0 : Math.max(0, Math.round(Math.min(...late)))
  const earlyMs = Math.max(Math.floor(Math.min(0, ...early)), Math.min(0, BASELINE_MIN_MS - baselineMs))
  const shiftMs = earlyMs < 0 ? earlyMs : lateMs
  const ends = timed.filter(({ planned }) => planned.untilMs <= beginMs + faultsMs).map(({ toMs }) => toMs)
  const addedMs = Math.ceil(Math.max(0, ...ends.map((toMs) => toMs - (beginMs + shiftMs + faultsMs))))
  // The monkey would draw further faults for a longer phase.
  const longer = plan.monkey?.phase === 'faults' ? 'recovery' : 'faults'
  const phases = {
    ...plan.phases,
    baselineMs: Math.min(PHASE_MAX_MS, baselineMs + shiftMs),
    [`${longer}Ms`]: Math.min(PHASE_MAX_MS, plan.phases[`${longer}Ms`] + addedMs),
  }
  const edits = (['baseline', longer] as const)
    .filter((phase) => phases[`${phase}Ms`] !== plan.phases[`${phase}Ms`])
    .map((phase) => (text: string) => setValue(text, `phases.${phase}`, `${phases[`${phase}Ms`]}ms`))
  return { plan: { ...plan, phases }, planText: applyEdits(planText, edits) }
}

/**
 * A history may last longer than the plan. An outage in that time must not be overlooked, so the phase `recovery` then
 * lasts until its recovery can be shown. Healthy time after that is left out, since it would raise the availability.
 */
function withLateOutages(recorded: RunElsewhere): RunElsewhere {
  const { plan, planText, startedWallMs } = recorded
  const holdMs = holdMsOf(plan)
  const untilMs = Math.min(spanOfHistory(recorded).toMs, lastOutageMs(recorded) + holdMs + RECOVERY_MARGIN_MS)
  const addedMs = Math.floor(untilMs - startedWallMs - planDurationMs(plan))
  if (addedMs <= 0) return recorded
  const recoveryMs = Math.min(PHASE_MAX_MS, plan.phases.recoveryMs + addedMs)
  return {
    ...recorded,
    plan: { ...plan, phases: { ...plan.phases, recoveryMs } },
    planText: applyEdits(planText, [(text) => setValue(text, 'phases.recovery', `${recoveryMs}ms`)]),
  }
}

/**
 * Returns until when the history has to last, in ms since 1970: as long as planned, and long enough after the last
 * fault to show a recovery.
 */
function neededUntilMs(planned: Plan, { plan, startedWallMs, faults }: RunElsewhere): number {
  const endMs = startedWallMs + planDurationMs(plan)
  const lastMs = Math.max(...faults.map(({ endedMs }) => endedMs ?? endMs))
  const holdMs = holdMsOf(plan)
  const plannedMs = Math.min(planDurationMs(planned), planDurationMs(plan))
  return Math.max(startedWallMs + plannedMs, Math.min(endMs, lastMs + holdMs))
}

/** What a run would have recorded, with the plan as it ran. */
interface AsRun extends Pick<RunElsewhere, 'plan' | 'planText'>, Pick<RunRecords, 'operations' | 'events'> {
  closing: RunClosing
}

/** @throws FaultlineError if journal and history are of different times */
export function asRun(given: RunElsewhere): AsRun {
  checkSameTime(given)
  const { toMs: lastMs } = spanOfHistory(given)
  const inside = given.faults.filter(({ requestedMs }) => requestedMs <= lastMs)
  const ran = withLateOutages({ ...given, ...asItRan({ ...given, faults: inside }) })
  const recorded = { ...ran, faults: witnessed(ran) }
  const stoppedBy = whyIncomplete(recorded, neededUntilMs(given.plan, recorded))
  const { plan, planText } = recorded
  const operations = recorded.operations.map((operation) => recordOf(operation, plan))
  const endedNs = operations.reduce((last, { settled_ns }) => Math.max(last, settled_ns), 0)
  const end = stoppedBy === null ? 'COMPLETED' : 'ERRORED'
  return {
    plan,
    planText,
    operations,
    events: eventsOf(recorded, endedNs),
    closing: { end, stoppedBy, invalid: [], notSent: 0, loadStartNs: 0, endedNs },
  }
}

/**
 * @param dir folder for the run's files; null = `runs/<id>` in the data folder
 * @throws FaultlineError if journal and history are of different times
 */
export async function judgeRecorded(
  given: RunElsewhere,
  store: Store,
  data: DataFolder,
  dir: string | null,
): Promise<RunResult> {
  const { plan, planText, operations, events, closing } = asRun(given)
  const { seed, startedWallMs } = given
  const run = newRunId(startedWallMs, Math.random)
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
  store.append(run, 'events', events)
  store.append(run, 'readings', given.readings ?? [])
  store.closeRun(run, closing)
  const model = await judgeInWorker({ database: data.database, run }, plan)
  store.saveModel(run, model)
  return { model, ...writeRunFiles(model, store, { traces: null }, dir ?? join(data.runs, run)) }
}

/** A request without an answer counts at its client's time limit, as in a run. */
function recordOf(operation: AnyOperation, { loads }: Plan): OperationRecord {
  const { start_ns: startNs, end_ns: endNs, op, key, result } = operation
  const limitMs = Math.max(...loads.map(({ client }) => client.readTimeoutMs))
  return {
    ...operation,
    intended_ns: operation.intended_ns ?? startNs,
    settled_ns: endNs ?? operation.settled_ns ?? startNs + limitMs * NS_PER_MS,
    censored: endNs === null && (operation.settled_ns === undefined || operation.error === 'timeout'),
    checked: key === undefined || op !== 'get' || typeof result !== 'string' || checkValue(key, result),
    node: null,
    attempts: 1,
  }
}

/** The roles of the nodes are unknown. A fault counts as observed only with evidence, which its event names. */
function eventsOf({ plan, seed, startedWallMs, faults }: RunElsewhere, endedNs: number): RunEvent[] {
  const nodes = plan.cluster.nodes.map(({ id }): RunEvent => ({
    atNs: 0,
    kind: 'role',
    node: id,
    role: 'running',
    term: 0,
    leader: null,
  }))
  const happened = unfold(plan, seed).flatMap((spec) => {
    const moment = faults.find(({ id }) => id === spec.id)
    if (!moment) return []
    const { requestedMs, effectiveMs, endedMs, evidence, isStated, undoFailure, roles } = moment
    const targets = targetsOf(spec, plan, seed, roles)
    const event = (
      wallMs: number,
      stage: Extract<EventDetails, { kind: 'fault' }>['stage'],
      detail?: Text,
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
    const effect = {
      applied: [
        event(effectiveMs, 'acknowledged'),
        { ...event(effectiveMs, 'observed', evidence.text), ...(isStated && { isStated }) },
      ],
      scheduled: [event(effectiveMs, 'acknowledged', evidence.text)],
      failed: [event(effectiveMs, 'failed', evidence.text)],
    }[evidence.kind]
    const lastMs = Math.max(effectiveMs, startedWallMs + endedNs / NS_PER_MS)
    const end =
      endedMs !== null ? [event(endedMs, 'undone')] : undoFailure ? [event(lastMs, 'failed', undoFailure)] : []
    return [event(requestedMs, 'requested'), ...effect, ...end]
  })
  return [
    { atNs: 0, kind: 'load-start' } as RunEvent,
    ...nodes,
    ...happened,
    { atNs: endedNs, kind: 'load-end' } as RunEvent,
  ].toSorted((a, b) => a.atNs - b.atNs)
}

/** Returns the nodes that a fault has hit, if the journal says which one led. */
function targetsOf(spec: FaultSpec, { cluster }: Plan, seed: number, roles: JournalMoment['roles']): string[] {
  const leader = roles?.['leader']
  const ids = membersOf(cluster.nodes)
  if (!leader || !ids.includes(leader)) return [spec.target.text]
  const { nodes } = drawTarget(
    spec,
    { ids, leader, followers: ids.filter((id) => id !== leader) },
    seededRandom(seed, targetStream(spec.id)),
  )
  return nodes.length > 0 ? nodes : [spec.target.text]
}
