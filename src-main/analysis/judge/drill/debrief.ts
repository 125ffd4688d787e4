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
import {
  type Debrief,
  type DrillEntry,
  entriesOf,
  HINT_POINTS,
  type Hypothesis,
  isVisibleToUsers,
  meantCause,
  type PartScore,
  type Signal,
} from '@shared/run/drills/drill'
import { isRightFor, kindOf, type ScoredDiagnosis, type TruthRow } from '@shared/run/figures/diagnosis'
import { objectiveOf } from '@shared/run/figures/slo'
import type { Report } from '@shared/run/report'
import { binService, goodRatio } from '../bins'
import type { Interval } from '../intervals'
import { newLeaders } from '../leadership'
import { type Good, type Request, requestsIn } from '../requests'
import type { TimedRun } from '../timed-run'
import { placeShare, placesOf } from './places'

type Timed = DrillEntry & { atMs: number }
type Begun = Extract<DrillEntry, { what: 'begun' }>

/** @returns null if the run was no drill, or ended before the load began */
export function debriefOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  { alerts = [], end, invalid }: Pick<Report, 'alerts' | 'end' | 'invalid'>,
  diagnosis: ScoredDiagnosis,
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
    truth: truth.map(({ id, fault, cause: is, nodes, links, fromMs, toMs, isFelt }) => ({
      id,
      fault,
      cause: is,
      nodes: placesOf({ nodes, links }, plan),
      fromMs,
      toMs,
      isFelt,
    })),
    signals: signalsOf(run, firstBadMs, alerts, diagnosis, incident),
    entries: entries.filter((entry) => entry !== begun),
    damage: { trainee, reference },
    void: reasonVoid,
    ...(isEarly ? { cause: null, remedy: null, lesson: null } : { cause, remedy, lesson }),
  }
  const parts = scoreOf(known, plan, diagnosis)
  const judged = parts.filter(({ earned }) => earned !== null)
  const sum = (of: (part: (typeof parts)[number]) => number): number => judged.reduce((all, part) => all + of(part), 0)
  return {
    ...known,
    parts,
    total: reasonVoid !== null ? null : Math.round((100 * sum(({ earned }) => earned!)) / sum((part) => part.of)),
  }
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

// The score of a drill. Each part is judged apart, so that a wrong diagnosis doesn't spoil the rest. The damage counts
// most, because clicks can't improve it: it compares the trainee with the same drill in which nobody acted, and with
// the remedy by the book.
const OF = { declare: 20, diagnosis: 30, damage: 40, process: 10 } as const

/** A declaration this soon after the first visible sign gets all points, and none after the later time. */
const [PROMPT_MS, LATE_MS] = [30_000, 180_000]
/**
 * If acting could save less than an outage of this length, the drill is calm, and only what the trainee adds counts.
 */
const NEGLIGIBLE_OUTAGE_S = 5
/** In a calm drill, damage like an outage of this length loses all points. */
const NEEDLESS_OUTAGE_S = 30

type Known = Pick<Debrief, 'truth' | 'signals' | 'entries' | 'damage' | 'onsetMs'>

function scoreOf(drill: Known, plan: Plan, { incidents }: ScoredDiagnosis): PartScore[] {
  const felt = drill.truth.filter(({ isFelt }) => isFelt)
  const hypothesis = entriesOf(drill.entries, 'hypothesis').at(-1)?.hypothesis ?? null
  return [
    { part: 'declare', earned: declarePoints(drill, felt.length > 0), of: OF.declare },
    {
      part: 'diagnosis',
      earned: diagnosisPoints(hypothesis, felt.length > 0 ? felt : drill.truth, felt.length > 0, incidents, plan),
      of: OF.diagnosis,
    },
    { part: 'damage', earned: damagePoints(drill, plan), of: OF.damage },
    { part: 'process', earned: processPoints(drill), of: OF.process },
  ]
}

/**
 * Without an incident, not declaring one is right. An alarm before the first fault is a false one, whatever comes
 * later.
 */
function declarePoints({ entries, signals, onsetMs }: Known, isFelt: boolean): number {
  const declared = entriesOf(entries, 'declared')[0]
  if (!isFelt) return declared ? 0 : OF.declare
  if (!declared || (onsetMs !== null && declared.atMs < onsetMs)) return 0
  const visibleMs = signals.find(isVisibleToUsers)?.atMs ?? onsetMs ?? 0
  const left = 1 - (declared.atMs - visibleMs - PROMPT_MS) / (LATE_MS - PROMPT_MS)
  return Math.round(OF.declare * Math.min(1, Math.max(0, left)))
}

/**
 * A third each for the kind of the problem, its place and its cause. With several faults, each counts equally. If users
 * felt nothing, "nothing is wrong" is right too.
 */
function diagnosisPoints(
  hypothesis: Hypothesis | null,
  faults: Known['truth'],
  isFelt: boolean,
  incidents: ScoredDiagnosis['incidents'],
  plan: Plan,
): number {
  if (hypothesis === null) return 0
  if (hypothesis.causes.length === 0) return isFelt ? 0 : OF.diagnosis
  if (faults.length === 0) return 0
  const shareOf = (said: Hypothesis['causes'][number], fault: Known['truth'][number]): number =>
    rightShare(said, { ...fault, cause: meantCause(said.cause, fault.cause, incidents) }, plan)
  const shares = faults.map((fault) => Math.max(0, ...hypothesis.causes.map((said) => shareOf(said, fault))))
  return Math.round((OF.diagnosis * shares.reduce((sum, share) => sum + share, 0)) / faults.length)
}

function rightShare(said: Hypothesis['causes'][number], { cause, nodes }: Known['truth'][number], plan: Plan): number {
  if (cause === null) return 0
  const place = placeShare(said.nodes, nodes, plan)
  const isKind = kindOf(said.cause) === kindOf(cause)
  return ((isKind ? 1 : 0) + (isRightFor(said.cause, cause) ? 1 : 0) + place) / 3
}

/**
 * All points for the damage of the remedy by the book, none for that of an unattended cluster, and less than none for
 * more.
 */
function damagePoints({ damage: { trainee, reference } }: Known, plan: Plan): number | null {
  if (reference === null) return null
  const { unattended, byTheBook } = reference
  const avoidable = unattended - (byTheBook ?? 0)
  const perSecond = totalRatePerS(plan)
  const isCalm = avoidable < perSecond * NEGLIGIBLE_OUTAGE_S
  const share = isCalm
    ? 1 - Math.max(0, trainee - unattended) / (perSecond * NEEDLESS_OUTAGE_S)
    : (unattended - trainee) / avoidable
  return Math.round(OF.damage * Math.min(1, Math.max(-1, share)))
}

/** Points for a hypothesis before the first action; each hint costs some. */
function processPoints({ entries }: Known): number {
  const firstAction = entriesOf(entries, 'action')[0]
  const firstHypothesis = entriesOf(entries, 'hypothesis')[0]
  const isPlanned =
    firstAction === undefined || (firstHypothesis !== undefined && firstHypothesis.atMs <= firstAction.atMs)
  return (isPlanned ? OF.process : 0) - HINT_POINTS * entriesOf(entries, 'hint').length
}
