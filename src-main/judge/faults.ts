/**
 * Determines the times of every planned fault: requested → effective → suspected → campaign → elected → first commit →
 * restored.
 */
import type { NamedFault } from '@shared/result/words/fault-name'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { rulesFor } from '@shared/plan/expectations/alert-rules'
import { faultOf } from '@shared/plan/faults'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { faultDurationMs, faultTimes } from '@shared/plan/time/phases'
import { unfold } from '@shared/plan/time/unfold'
import type { AlertResult } from '@shared/run/figures/slo'
import type { FaultSize } from '@shared/run/records/event'
import type { FaultResult, StrayFailures } from '@shared/run/report'
import type { FaultStage } from '@shared/vocabulary/runs'
import { pageWithin } from './alerts'
import { recoveryBinMs } from './bins'
import { withoutChanceReturn } from './chance-return'
import type { BadStreak } from './due-requests'
import { hitOf } from './in-flight'
import { type Interval, roundToUs } from './intervals'
import { newLeaders } from './leadership'
import { badBefore, beginsToFail, findRecovery, type ObservedService, observeService, type Recovery } from './recovery'
import { observeRequests, UNCLEAR_FROM, withEachRequest } from './request-recovery'
import type { Good, Request } from './requests'
import type { TimedEvent, TimedRun } from './timed-run'

export interface FaultFinding {
  spec: FaultSpec
  result: FaultResult
  /** null: the condition that the fault waits for never became true */
  planned: Interval | null
  /** The service was bad in the baseline phase, so nothing shows what the fault did to it. */
  isBaselineBad: boolean
  /**
   * from its effect until the next fault takes effect (remedies are none), or until the horizon; null when it never
   * took effect
   */
  window: Interval | null
  /** see Recovery.restoredNotBeforeMs */
  restoredNotBeforeMs: number | null
}

export type FaultEvent = TimedEvent & { kind: 'fault' }

interface FaultTimes {
  spec: FaultSpec
  targets: string[]
  planned: Interval | null
  requestedMs: number | null
  effectiveMs: number | null
  undoneMs: number | null
  size: FaultSize | undefined
  droppedBytes: number | undefined
  wasFlushed: boolean
  notShown: Text | null
}

export function analyseFaults(plan: Plan, run: TimedRun, good: Good, alerts: readonly AlertResult[]): FaultFinding[] {
  const { header, events, requests, horizonMs } = run
  const binMs = recoveryBinMs(totalRatePerS(plan))
  const service = observeService(plan, run, good)
  const all = unfold(plan, header.seed).map((spec) =>
    insideRecords(timesOf(spec, plan, events, service?.outages ?? []), run),
  )
  const leaders = newLeaders(events)
  const named = has(plan, 'named-requests') ? observeRequests(run, good) : []
  const working =
    named.length > 0 ? named.flatMap((one) => (one.usualBad < UNCLEAR_FROM ? one.requests : [])) : requests
  const recoveryFrom = (times: FaultTimes, window: Interval, observed: ObservedService): Recovery => {
    const observedUntilMs = observationOf(times, all, observed, horizonMs).toMs
    const force = { fromMs: window.fromMs, toMs: Math.min(times.undoneMs ?? Infinity, window.toMs) }
    const whole = findRecovery(observed, window, observedUntilMs)
    const hit = hitOf(Math.min(times.requestedMs ?? Infinity, window.fromMs), window.fromMs, requests, good)
    const span = { hit, force, window, observedUntilMs }
    return withoutChanceReturn(withEachRequest(whole, observed, named, span), working, good, span)
  }

  return all.map((times) => {
    const { spec } = times
    const window = windowOf(
      times,
      all.filter((other) => service === null || !isRemedy(other, service)),
      binMs,
      horizonMs,
    )
    // A remedy is measured from the moment at which the operator acted, although the outage isn't its own.
    const goodBefore =
      window === null || service === null || isRemedy(times, service) ? null : badBefore(service, window.fromMs)
    const recovery =
      window === null || service === null || goodBefore !== null ? null : recoveryFrom(times, window, service)
    const elected = firstIn(leaders, window, () => true)
    const round = (ms: number | null | undefined): number | null =>
      ms === null || ms === undefined ? null : roundToUs(ms)
    return {
      spec,
      planned: times.planned,
      result: {
        id: spec.id,
        fault: spec.fault,
        targets: times.targets,
        ...(typeof spec.values['process'] === 'string' && { process: spec.values['process'] }),
        planned_ms: round(times.planned?.fromMs),
        requested_ms: round(times.requestedMs),
        effective_ms: round(times.effectiveMs),
        undone_ms: round(times.undoneMs),
        onset_ms: round(recovery?.onsetMs),
        ...(has(plan, 'quorum') && {
          suspected_ms: round(firstIn(events, window, (event) => event.kind === 'suspected')?.atMs),
          detected_ms: round(firstIn(events, window, (event) => event.kind === 'campaign')?.atMs),
        }),
        ...(has(plan, 'peers') && { elected_ms: round(elected?.atMs) }),
        ...(has(plan, 'quorum') && { committed_ms: round(firstCommitMs(requests, elected, window)) }),
        restored_ms: round(recovery?.restoredMs),
        recovered_ms: round(recovery?.recoveredMs),
        // Without normal service before the fault, the result is censored from the start.
        censored_at_ms: round(recovery === null ? window?.fromMs : recovery.censoredAtMs),
        ...(recovery?.restoredNotBeforeMs != null && {
          restored_not_before_ms: roundToUs(recovery.restoredNotBeforeMs),
        }),
        ...(recovery?.strays && { stray_failures: straysOf(recovery.strays) }),
        ...(plan.slos.some((slo) => rulesFor(slo, plan).length > 0) && { alert_ms: pageWithin(alerts, window) }),
        ...(times.size && { size: times.size }),
        ...(times.droppedBytes !== undefined && { dropped_bytes: times.droppedBytes }),
        ...(times.wasFlushed && { flushed: true }),
        ...(times.notShown !== null && { not_shown: times.notShown }),
        ...(goodBefore !== null && { good_before: goodBefore }),
      },
      isBaselineBad: service?.baseline.isBad === true,
      window,
      restoredNotBeforeMs: recovery?.restoredNotBeforeMs ?? null,
    }
  })
}

const straysOf = (strays: readonly Request[]): StrayFailures => ({
  requests: strays.length,
  first_ms: roundToUs(strays[0]!.dueMs),
  last_ms: roundToUs(strays.at(-1)!.dueMs),
})

/** Whether an operator acted while the service failed. */
function isRemedy({ spec, effectiveMs }: FaultTimes, service: ObservedService): boolean {
  return (
    faultOf(spec.fault).isRemedy &&
    !service.baseline.isBad &&
    effectiveMs !== null &&
    badBefore(service, effectiveMs) !== null
  )
}

/** Returns the time from the fault's effect to its undo, cut at `endMs`; null when it never took effect. */
export function inForce(result: FaultResult, endMs: number): Interval | null {
  if (result.effective_ms === null) return null
  return {
    fromMs: result.effective_ms,
    toMs: Math.max(result.effective_ms, Math.min(result.undone_ms ?? endMs, endMs)),
  }
}

/** The time from a fault's request to its undo. The fault may act in it, even if no effect was seen. */
export type Injection = Interval & NamedFault

/** Returns the faults that were requested, oldest first. One that was never undone lasts until `endMs`. */
export const listInjections = (
  faults: readonly (NamedFault & Pick<FaultResult, 'requested_ms' | 'undone_ms'>)[],
  endMs = Infinity,
): Injection[] =>
  faults
    .flatMap(({ requested_ms: fromMs, undone_ms, ...named }) =>
      fromMs === null ? [] : { ...named, fromMs, toMs: undone_ms ?? endMs },
    )
    .sort((a, b) => a.fromMs - b.fromMs)

/**
 * A fault takes effect when Toxiproxy or the kernel has acknowledged all its calls, provided that its effect is
 * observed later. The observation is the proof, but it can come some samples late, after the cluster has reacted. A
 * fault that was never observed never took effect.
 *
 * A partition needs a call for each link, which can take seconds on a slow machine. If an outage begins between the
 * request and the acknowledgement, the fault takes effect then.
 */
function timesOf(
  spec: FaultSpec,
  plan: Plan,
  events: readonly TimedEvent[],
  outages: readonly BadStreak[],
): FaultTimes {
  const own = events.filter((event): event is FaultEvent => event.kind === 'fault' && event.id === spec.id)
  const at = (stage: FaultStage): number | null => own.find((event) => event.stage === stage)?.atMs ?? null
  const observedMs = at('observed')
  const requestedMs = at('requested')
  const acknowledgedMs = at('acknowledged') ?? observedMs
  const early = outages.find(
    ({ firstMs }) => firstMs >= (requestedMs ?? Infinity) && firstMs < (acknowledgedMs ?? -Infinity),
  )
  const drawn = own.findLast((event) => event.targets.length > 0)
  return {
    spec,
    targets: drawn?.targets ?? [spec.target.text],
    planned: plannedFor(spec, plan, at('planned')),
    requestedMs,
    // Rounded down, so that the outage's first request is due after the effect in the report's microseconds too.
    effectiveMs:
      observedMs === null ? null : early === undefined ? acknowledgedMs : Math.floor(early.firstMs * 1e3) / 1e3,
    undoneMs: at('undone') ?? at('observed-gone'),
    size: own.findLast((event) => event.size !== undefined)?.size,
    droppedBytes: own.find(({ stage }) => stage === 'observed')?.droppedBytes,
    wasFlushed: own.some(({ wasFlushed }) => wasFlushed),
    notShown: whyNotShown(own),
  }
}

/**
 * Returns the times of a fault, without an effect if it came at a time that the recorded requests don't cover. A run
 * that ended early keeps its times: it can't hold anyway, and its last requests may be missing.
 */
function insideRecords(times: FaultTimes, { requests, horizonMs, closing }: TimedRun): FaultTimes {
  const { effectiveMs, undoneMs } = times
  if (effectiveMs === null || closing?.end !== 'COMPLETED') return times
  const outside = (notShown: Text): FaultTimes => ({ ...times, effectiveMs: null, notShown })
  if (effectiveMs >= horizonMs) return outside(message.judging.notShown.afterRecords)
  if (effectiveMs < 0) return outside(message.judging.notShown.beforeLoad)
  const isOverBefore = undoneMs !== null && requests.every(({ dueMs }) => dueMs > undoneMs)
  return isOverBefore ? outside(message.judging.notShown.beforeRecords) : times
}

/** A fault that waits for a condition is planned from the moment at which the condition became true. */
function plannedFor(spec: FaultSpec, plan: Plan, cameTrueMs: number | null): Interval | null {
  const { atMs, untilMs } = faultTimes(spec, plan)
  if (spec.when === null) return { fromMs: atMs, toMs: untilMs }
  return cameTrueMs === null
    ? null
    : { fromMs: cameTrueMs, toMs: Math.min(untilMs, cameTrueMs + faultDurationMs(spec, plan)) }
}

/** Returns in words why the effect of a fault was not shown; null when it was observed, and as large as configured. */
function whyNotShown(own: readonly FaultEvent[]): Text | null {
  const has = (stage: FaultStage): boolean => own.some((event) => event.stage === stage)
  const size = own.findLast((event) => event.size !== undefined)?.size
  if (own.some(({ wasFlushed }) => wasFlushed)) return message.powerCut.flushed
  if (has('observed')) return size?.isWeaker ? message.judging.notShown.weaker : null
  const failed = own.find((event) => event.stage === 'failed')
  if (failed) return failed.detail ?? message.judging.notShown.failed
  const acknowledged = own.find((event) => event.stage === 'acknowledged')
  if (acknowledged) return acknowledged.detail ?? message.judging.notShown.notObserved
  return has('requested') ? message.judging.notShown.notAcknowledged : message.judging.notShown.notStarted
}

/**
 * Returns the time that is attributed to a fault: until the next fault takes effect, even if this one is still in
 * force.
 * Faults less than two bins apart can't be told apart and share a window.
 */
function windowOf(times: FaultTimes, all: readonly FaultTimes[], binMs: number, horizonMs: number): Interval | null {
  const fromMs = times.effectiveMs
  if (fromMs === null) return null
  const later = all
    .map((other) => other.effectiveMs)
    .filter((ms): ms is number => ms !== null && ms >= fromMs + 2 * binMs)
  return { fromMs, toMs: Math.max(fromMs, Math.min(horizonMs, ...later)) }
}

/**
 * Returns the time in which a recovery is observed. An operator's action ends it only if it causes an outage itself:
 * moving the leadership back, for example, doesn't interrupt the hold.
 */
function observationOf(
  times: FaultTimes,
  all: readonly FaultTimes[],
  service: ObservedService,
  horizonMs: number,
): Interval {
  const others = all.filter(
    ({ spec, effectiveMs }) =>
      effectiveMs !== null && (!faultOf(spec.fault).isRemedy || beginsToFail(service, effectiveMs)),
  )
  return windowOf(times, others, service.bins.widthMs, horizonMs)!
}

function firstIn(
  events: readonly TimedEvent[],
  window: Interval | null,
  matches: (event: TimedEvent) => boolean,
): TimedEvent | null {
  if (window === null) return null
  return events.find((event) => event.atMs >= window.fromMs && event.atMs < window.toMs && matches(event)) ?? null
}

/** Returns when the new leader first acknowledged a write: it answers once the write's entry is committed. */
function firstCommitMs(
  requests: readonly Request[],
  elected: TimedEvent | null,
  window: Interval | null,
): number | null {
  if (window === null || elected?.kind !== 'role') return null
  let firstMs = Infinity
  for (const { isRead, outcome, node, settledMs } of requests) {
    if (!isRead && outcome === 'ok' && node === elected.node && settledMs >= elected.atMs)
      firstMs = Math.min(firstMs, settledMs)
  }
  return firstMs < window.toMs ? firstMs : null
}
