/**
 * Makes the debrief of a drill from the records of its run: what really happened, what could be seen when, and what the
 * trainee did.
 */
import { message } from '@shared/languages/message'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { drillSectionOf } from '@shared/plan/templates/drill'
import { ACTION_ID, SHED_FACTOR } from '@shared/plan/templates/drill-actions'
import { WARM_UP_MS_MIN } from '@shared/plan/time/until-steady'
import type { Debrief, DrillEntry, Signal } from '@shared/run/drills/drill'
import type { ScoredDiagnosis, TruthRow } from '@shared/run/figures/diagnosis'
import { objectiveOf } from '@shared/run/figures/slo'
import type { FaultRecord, Report } from '@shared/run/report'
import { binService, goodRatio } from '../bins'
import type { Interval } from '../intervals'
import { newLeaders } from '../leadership'
import { type Good, type Request, requestsIn } from '../requests'
import type { TimedRun } from '../timed-run'
import { scoreOf, totalOf } from './score'
import { answersOf, truthOf } from './truth'

type Timed = DrillEntry & { atMs: number }
type Begun = Extract<DrillEntry, { what: 'begun' }>

/** @returns null if the run was no drill, or ended before the load began */
export function debriefOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  { alerts = [], end, invalid }: Pick<Report, 'alerts' | 'end' | 'invalid'>,
  diagnosis: ScoredDiagnosis,
  faults: readonly FaultRecord[],
): Debrief | null {
  const entries = run.events.flatMap((event): Timed[] =>
    event.kind === 'drill' ? [{ ...event.entry, atMs: Math.max(0, event.atMs) }] : [],
  )
  const begun = entries.find((entry): entry is Timed & Begun => entry.what === 'begun')
  if (!begun) return null
  const over = entries.findLast((entry) => entry.what === 'over')
  const { reference, drill, service, level, isGameDay } = begun
  const waitedMs =
    (run.events.find((event) => event.kind === 'warmed-up')?.warmUp.ms ?? WARM_UP_MS_MIN) - WARM_UP_MS_MIN
  const onsetMs = begun.onsetMs === null ? null : begun.onsetMs + waitedMs
  const incident = { fromMs: onsetMs ?? run.phases.faults.fromMs, toMs: over?.atMs ?? run.horizonMs }
  // Faults of earlier phases, such as narrow lines, belong to the healthy service.
  const hidden = diagnosis.truth.filter(
    ({ id, fromMs }) => fromMs >= run.phases.faults.fromMs && !id.startsWith(ACTION_ID),
  )
  const bad = badOutsideObjective(run, plan, good, incident)
  const firstBadMs = bad.length === 0 ? null : bad.reduce((first, { dueMs }) => Math.min(first, dueMs), Infinity)
  const trainee = Math.round(bad.length + turnedAway(run, plan, incident))
  const truth = withFelt(hidden, firstBadMs, trainee > totalRatePerS(plan) * FELT_S)
  const { cause, remedy, lesson } = drillSectionOf(plan)
  const isEarly = incident.toMs <= incident.fromMs
  const failure = end === 'ERRORED' ? message.judging.runFailed : (invalid[0] ?? null)
  const reasonVoid: Debrief['void'] = isEarly
    ? { kind: 'early' }
    : failure === null
      ? null
      : { kind: 'lab', reason: failure }
  const known = {
    drill,
    service,
    level,
    ...(isGameDay && { isGameDay }),
    onsetMs,
    overMs: incident.toMs,
    why: over?.what === 'over' ? over.why : null,
    truth: truth.map((fault) => truthOf(fault, faults, plan)),
    ...(!isEarly && { answers: answersOf(plan) }),
    signals: signalsOf(run, firstBadMs, alerts, diagnosis, incident),
    entries: entries.filter((entry) => entry !== begun),
    damage: { trainee, reference },
    void: reasonVoid,
    ...(isEarly ? { cause: null, remedy: null, lesson: null } : { cause, remedy, lesson }),
  }
  const parts = scoreOf(known, plan, diagnosis.incidents)
  return { ...known, parts, total: reasonVoid === null ? totalOf(parts) : null }
}

/** Users notice more damage than an outage of this length. */
const FELT_S = 1

/**
 * An action can follow a fault so soon that the effect of the fault alone isn't known. Then those count that were
 * active when requests began to fail.
 */
function withFelt(truth: readonly TruthRow[], firstBadMs: number | null, isDamaged: boolean): readonly TruthRow[] {
  if (firstBadMs === null || !isDamaged || truth.some(({ isFelt }) => isFelt)) return truth
  return truth.map((fault) => ({
    ...fault,
    isFelt: fault.fromMs <= firstBadMs + FELT_S * 1_000 && fault.toMs >= firstBadMs,
  }))
}

/** Returns what could be noticed during the incident, the first of each kind, oldest first. */
function signalsOf(
  run: TimedRun,
  firstBadMs: number | null,
  alerts: NonNullable<Report['alerts']>,
  diagnosis: ScoredDiagnosis,
  incident: { fromMs: number; toMs: number },
): Signal[] {
  const isWithin = (atMs: number): boolean => atMs >= incident.fromMs && atMs < incident.toMs
  const leaders = new Set(newLeaders(run.events))
  const signals: Signal[] = [
    ...(firstBadMs === null ? [] : [{ atMs: firstBadMs, kind: 'requests', text: '' } as const]),
    ...alerts.map(({ fired_ms, severity, slo }): Signal => ({ atMs: fired_ms, kind: severity, text: slo })),
    ...run.events.flatMap((event): Signal[] => {
      if (event.kind === 'role' && leaders.has(event)) return [{ atMs: event.atMs, kind: 'leader', text: event.node }]
      return event.kind === 'node-exited' ? [{ atMs: event.atMs, kind: 'node-down', text: event.node }] : []
    }),
    ...diagnosis.incidents.flatMap(({ findings }) =>
      findings.flatMap(({ foundMs, evidence }): Signal[] =>
        evidence[0] ? [{ atMs: foundMs, kind: 'evidence', text: evidence[0].what, evidence: evidence[0] }] : [],
      ),
    ),
  ]
  const seen = new Set<string>()
  return signals
    .filter(({ atMs }) => isWithin(atMs))
    .toSorted((a, b) => a.atMs - b.atMs)
    .filter(({ kind, text }) => !seen.has(`${kind} ${text}`) && seen.add(`${kind} ${text}`))
}

/**
 * The damage that users felt, in user-seconds: in each second outside the objective, every request that was not good
 * stands for a user who waited for that second. Requests that were never sent because the trainee reduced the load
 * count too: those users were turned away.
 */
const SECOND_MS = 1_000

/** Returns the bad requests of the seconds in which less than the objective's ratio of the requests was good. */
function badOutsideObjective(run: TimedRun, plan: Plan, good: Good, interval: Interval): Request[] {
  const requests = requestsIn(run.requests, interval)
  const seconds = binService(requests, good, SECOND_MS, interval)
  return requests.filter(
    (request) =>
      !good(request) &&
      goodRatio(seconds, Math.floor((request.dueMs - interval.fromMs) / SECOND_MS))! < objectiveOf(plan),
  )
}

/**
 * Returns how many requests the trainee kept from being sent: the share by which the load was reduced, for as long as
 * that lasted.
 */
function turnedAway(run: TimedRun, plan: Plan, { fromMs, toMs }: Interval): number {
  const ended = new Map(
    run.events.flatMap((event) =>
      event.kind === 'drill' && event.entry.what === 'action-ended' ? [[event.entry.id, event.atMs] as const] : [],
    ),
  )
  return run.events.reduce((sum, event) => {
    if (
      event.kind !== 'drill' ||
      event.entry.what !== 'action' ||
      event.entry.action !== 'shed-load' ||
      event.entry.refused !== null
    )
      return sum
    const lastsMs = Math.min(toMs, ended.get(event.entry.id) ?? toMs) - Math.max(fromMs, event.atMs)
    return sum + (Math.max(0, lastsMs) / SECOND_MS) * totalRatePerS(plan) * (1 - SHED_FACTOR)
  }, 0)
}
