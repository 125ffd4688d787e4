/**
 * Makes the debrief of a drill from the records of its run: what really happened, what could be seen when, and what the
 * trainee did.
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { drillSectionOf } from '@shared/plan/templates/drill'
import { isAction, isAdded } from '@shared/plan/templates/drill-actions'
import { WARM_UP_MS_MIN } from '@shared/plan/time/until-steady'
import { type Debrief, type DrillEntry, entriesOf, type Signal, UNCERTAIN_POINTS_MAX } from '@shared/run/drills/drill'
import type { ScoredDiagnosis, TruthRow } from '@shared/run/figures/diagnosis'
import type { Report, ReportModel } from '@shared/run/report'
import { disturbancesOf } from '../fidelity'
import { newLeaders } from '../leadership'
import type { Good } from '../requests'
import type { TimedRun } from '../timed-run'
import { type Damage, damageOf, ENDING_MS } from './damage'
import { disturbedBy } from './disturbance'
import { isNoticed, withFelt } from './felt'
import { harmOf, patienceMsOf } from './harm'
import { isCalm, scoreOf, pointsOf } from './score'
import { answersOf, trueCauseOf } from './truth'

type Timed = DrillEntry & { atMs: number }

/** @returns null if the run was no drill, or ended before the load began */
export function debriefOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  diagnosis: ScoredDiagnosis,
  model: Pick<ReportModel, 'report' | 'faults' | 'timeline'>,
): Debrief | null {
  const { report, faults } = model
  const all = run.events.flatMap((event): Timed[] =>
    event.kind === 'drill' ? [{ ...event.entry, atMs: Math.max(0, event.atMs) }] : [],
  )
  const [begun] = entriesOf(all, 'begun')
  if (!begun) return null
  const entries = all.filter((entry) => entry !== begun)
  const over = entriesOf(entries, 'over').at(-1)
  const { reference, drill, service, level, isGameDay } = begun
  const waitedMs =
    (run.events.find((event) => event.kind === 'warmed-up')?.warmUp.ms ?? WARM_UP_MS_MIN) - WARM_UP_MS_MIN
  // Faults of earlier phases, such as narrow lines, belong to the healthy service.
  const hidden = diagnosis.truth.filter(({ id, fromMs }) => fromMs >= run.phases.faults.fromMs && !isAction(id))
  const onsetsMs = [
    ...(begun.onsetMs === null ? [] : [begun.onsetMs + waitedMs]),
    ...hidden.flatMap(({ id, fromMs }) => (isAdded(id) ? fromMs : [])),
  ]
  const onsetMs = onsetsMs.length === 0 ? null : Math.min(...onsetsMs)
  const incident = { fromMs: onsetMs ?? run.phases.faults.fromMs, toMs: over?.atMs ?? run.horizonMs }
  const isEarly = incident.toMs <= incident.fromMs
  // If users notice nothing while nobody acts, any damage is the trainee's.
  const isHarmless = reference !== null && !isNoticed(reference.unattended, plan)
  const isDamaging = reference !== null && !isCalm(reference, plan)
  const showsByMs = incident.fromMs + (reference?.visibleMs ?? 0) + patienceMsOf(plan) + ENDING_MS
  const actionsMs = entriesOf(entries, 'action').map(({ atMs }) => atMs)

  const scored = (damage: Damage, truth: readonly TruthRow[]) => {
    const isTooSoon = isDamaging && damage.userSeconds === 0 && incident.toMs < showsByMs
    const isUnfinished = (over?.why ?? 'trainee') === 'trainee' && (damage.isLasting || isTooSoon)
    // Data that is lost while nobody acts refutes the reference.
    const isOwnDoing = isHarmless && (actionsMs.length > 0 || damage.lost === 0)
    const felt = isOwnDoing ? truth : withFelt(truth, { damage, actionsMs, plan, model })
    const known = {
      onsetMs,
      ...(isGameDay && { isGameDay }),
      truth: felt.map((one) => trueCauseOf(one, faults, plan)),
      ...(!isEarly && { answers: answersOf(plan) }),
      signals: signalsOf(run, damage, report.alerts ?? [], diagnosis, incident),
      entries,
      damage: {
        trainee: damage.userSeconds,
        reference,
        ...(damage.lost > 0 && { lost: damage.lost }),
        ...(isUnfinished && { isUnfinished }),
      },
    }
    return { ...known, parts: scoreOf(known, plan, diagnosis.incidents) }
  }
  const harm = harmOf(run, plan, good, report.checks, incident.toMs)
  const measured = damageOf(run, plan, good, harm, incident)
  const result = scored(measured, hidden)

  const disturbanceOf = (reason: Text): NonNullable<Debrief['disturbance']> => {
    const isDisturbed = disturbedBy(run, plan, report.fidelity!)
    const undisturbed = new Map([...harm].filter(([request]) => !isDisturbed(request)))
    const least = damageOf(run, plan, (request) => good(request) || isDisturbed(request), undisturbed, incident)
    const most = { ...measured, userSeconds: measured.userSeconds + report.fidelity!.not_sent }
    const isExplained = least.userSeconds < measured.userSeconds && !isNoticed(least.userSeconds, plan)
    const unfelt = hidden.map((fault) => ({ ...fault, isFelt: false }))
    const bounds = [scored(least, isExplained ? unfelt : hidden), result, scored(most, hidden)]
    const totals = bounds.map(({ parts }) => pointsOf(parts))
    return { reason, damage: most.userSeconds - least.userSeconds, points: Math.max(...totals) - Math.min(...totals) }
  }
  const disturbance = report.invalid[0] === undefined ? undefined : disturbanceOf(report.invalid[0])
  const hasNotActed = isDamaging && hidden.length === 0 && measured.userSeconds === 0 && incident.toMs >= showsByMs
  const failure = [
    report.end === 'ERRORED' && message.judging.runFailed,
    disturbance && disturbance.points > UNCERTAIN_POINTS_MAX && disturbance.reason,
    hasNotActed && onsetMs !== null && message.debriefs.noEffect,
    ...disturbancesOf(run, plan),
  ].find((reason): reason is Text => Boolean(reason))
  const { cause, remedy, lesson } = drillSectionOf(plan)
  return {
    ...{ drill, service, level },
    overMs: incident.toMs,
    why: over?.why ?? null,
    ...result,
    ...(disturbance && { disturbance }),
    void: isEarly ? { kind: 'early' } : failure === undefined ? null : { kind: 'lab', reason: failure },
    ...(isEarly ? { cause: null, remedy: null, lesson: null } : { cause, remedy, lesson }),
    total: isEarly || failure !== undefined ? null : pointsOf(result.parts),
  }
}

/** Returns what could be noticed during the incident, the first of each kind, oldest first. */
function signalsOf(
  run: TimedRun,
  { bad, harmed }: Damage,
  alerts: NonNullable<Report['alerts']>,
  diagnosis: ScoredDiagnosis,
  incident: { fromMs: number; toMs: number },
): Signal[] {
  const isWithin = (atMs: number): boolean => atMs >= incident.fromMs && atMs < incident.toMs
  const leaders = new Set(newLeaders(run.events))
  const signals: Signal[] = [
    ...bad.slice(0, 1).map(({ dueMs }): Signal => ({ atMs: dueMs, kind: 'requests', text: '' })),
    ...harmed.map(({ dueMs, check }): Signal => ({ atMs: dueMs, kind: 'harm', text: check })),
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
