/** Builds what the charts draw, on one time axis: phases, faults, nodes, leadership, load and log. */
import { message } from '@shared/languages/message'
import { faultOf } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { sentenceOf } from '@shared/result/words/events'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import { type AlertResult, timeLimitOf } from '@shared/run/figures/slo'
import type { RunEventKind } from '@shared/run/records/event'
import { ranElsewhere } from '@shared/run/report'
import type { LogEntry, Span, Timeline } from '@shared/run/timeline'
import type { Phase } from '@shared/vocabulary/runs'
import { chartBins } from './chart-bins'
import { type FaultFinding, inForce } from './faults'
import { clip, gapsBetween, type Interval, lengthMs, roundToUs } from './intervals'
import { laneSpans, type NodeSpan } from './leadership'
import type { Good } from './requests'
import type { TimedEvent, TimedRun } from './timed-run'

const say = message.results.events

export interface TimelineSource {
  plan: Plan
  run: TimedRun
  /** what the charts show: from load start (or the run's origin, when load never began) to the end of load */
  shown: Interval
  good: Good
  faults: readonly FaultFinding[]
  alerts: readonly AlertResult[]
  checks?: readonly DeclaredResult[] | undefined
  nodeSpans: readonly NodeSpan[]
  /** time without an effective leader in `shown`; null = no node of the system leads */
  leaderless: readonly Interval[] | null
}

export function buildTimeline({
  plan,
  run,
  shown,
  good,
  faults,
  alerts,
  checks = [],
  nodeSpans,
  leaderless,
}: TimelineSource): Timeline {
  // A request may be acknowledged after the end of the load.
  const violations = checks.flatMap(({ name, around }) =>
    around.map(({ violations: count, first_ms, last_ms }) => ({
      check: name,
      count,
      fromMs: Math.min(first_ms, shown.toMs),
      toMs: Math.min(last_ms, shown.toMs),
    })),
  )
  return {
    fromMs: shown.fromMs,
    toMs: shown.toMs,
    phases: phasesOf(run, shown),
    faults: faults.map(({ result, planned }) => {
      const force = inForce(result, shown.toMs)
      return {
        id: result.id,
        fault: result.fault,
        family: faultOf(result.fault).family,
        targets: result.targets,
        planned: planned && [planned.fromMs, planned.toMs],
        effective: force === null ? null : [force.fromMs, force.toMs],
      }
    }),
    nodes: (ranElsewhere(run.header) ? [] : plan.cluster.nodes).map(({ id }) => ({
      id,
      spans: laneSpans(id, nodeSpans, shown.fromMs),
    })),
    alerts: alerts.map(({ slo, rule, severity, fired_ms, resolved_ms }) => ({
      slo,
      rule,
      severity,
      objective: plan.slos.find(({ name }) => name === slo)?.objective,
      fromMs: fired_ms,
      toMs: resolved_ms ?? shown.toMs,
    })),
    ...(violations.length > 0 && { violations }),
    leadership: leaderless === null ? [] : leadershipSpans(leaderless, shown),
    timeLimitMs: timeLimitOf(plan),
    ...chartBins(run.requests, good, shown),
    log: logOf(withEffects(run.events, faults)),
  }
}

/** Returns the planned load phases as far as the run got. Without load, returns the phases that the engine reported. */
function phasesOf({ hasLoad, phases, events }: TimedRun, shown: Interval): Timeline['phases'] {
  const load = (['warmup', 'baseline', 'faults', 'recovery'] as const).map((phase) => ({
    phase: phase as Phase,
    ...phases[phase],
  }))
  if (hasLoad) return load.filter((phase) => lengthMs(phase) > 0)
  const reported = events.filter((event) => event.kind === 'phase')
  return reported.map(({ phase, atMs }, index) => ({
    phase,
    fromMs: atMs,
    toMs: reported[index + 1]?.atMs ?? shown.toMs,
  }))
}

function leadershipSpans(leaderless: readonly Interval[], shown: Interval): Span<'led' | 'none'>[] {
  const [none, led] = [clip(leaderless, shown), gapsBetween(leaderless, shown)]
  return [
    ...none.map((span) => ({ ...span, state: 'none' as const })),
    ...led.map((span) => ({ ...span, state: 'led' as const })),
  ].toSorted((a, b) => a.fromMs - b.fromMs)
}

/**
 * Moves the entry of each fault's effect to the time of the effect. The observation that confirms it comes later,
 * possibly after the service was restored, and becomes a detail.
 */
function withEffects(events: readonly TimedEvent[], faults: readonly FaultFinding[]): TimedEvent[] {
  const moved = events.flatMap((event): TimedEvent[] => {
    if (event.kind !== 'fault' || (event.stage !== 'acknowledged' && event.stage !== 'observed')) return [event]
    const result = faults.find((fault) => fault.result.id === event.id)?.result
    if (result === undefined) return [event]
    if (result.effective_ms === null) return [{ ...event, detail: say.notConfirmed }]
    const isConfirmation = event.stage === 'observed'
    return isConfirmation
      ? [
          {
            ...event,
            stage: 'acknowledged',
            atMs: result.effective_ms,
            detail: say.confirmed(Math.round(event.atMs - result.effective_ms), event.detail ?? null),
          },
        ]
      : []
  })
  return moved.toSorted((a, b) => a.atMs - b.atMs)
}

const LINES_MAX = 1_000

/** Kinds of events that nodes repeat many times while their network is bad. */
const REPETITIVE: ReadonlySet<RunEventKind> = new Set([
  'role',
  'campaign',
  'truncated',
  'suspected',
  'checked',
  'timeout-changed',
  'snapshot',
])

/**
 * Returns at most 1,000 events, oldest first. If there are more, the last repetitive ones (campaigns, changes of role
 * or timeout) are left out first. The engine's actions and errors stay.
 */
function logOf(events: readonly TimedEvent[]): LogEntry[] {
  const logged = events.filter((event) => sentenceOf(event) !== null)
  const isRepetitive = ({ kind }: TimedEvent): boolean => REPETITIVE.has(kind)
  let repetitiveLeft = LINES_MAX - logged.filter((event) => !isRepetitive(event)).length
  const kept =
    logged.length <= LINES_MAX
      ? logged
      : logged.filter((event) => !isRepetitive(event) || repetitiveLeft-- > 0).slice(0, LINES_MAX)
  return kept.map(({ atMs, ...event }) => ({ atMs: roundToUs(atMs), event }))
}
