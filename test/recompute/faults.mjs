/**
 * The times of each fault, in ms since load start:
 *
 * - planned, requested
 * - effective: when the kernel, Toxiproxy or the node acknowledged the fault, if its effect was observed later. Undone
 *   likewise. If an outage
 *   began between the request and the acknowledgement, the fault was effective from then on.
 * - onset, restored, recovered: see recovery.mjs
 * - after the effect: suspected (the first node that missed its leader), detected (the first campaign or PreVote
 *   round), elected (the first
 *   new leader), committed (the first write that this leader acknowledged), alert (the first page)
 *
 * Events are attributed to a fault until the next one takes effect. What an operator does while service fails is no new
 * fault, and what an operator does without causing an outage doesn't end the observation of a recovery. Two faults that
 * take effect within one bin share their window.
 */
import { newLeaders } from './leadership.mjs'
import { afterLuck } from './luck.mjs'
import { badBefore, beginsToFail, recoveryOf, yardstick } from './recovery.mjs'

/** What operators do to restore service. While service fails, it is no new fault. */
const REMEDIES = [
  'restart',
  'rolling-restart',
  'transfer',
  'snapshot',
  'defragment',
  'add-node',
  'remove-node',
  'replace-node',
  'timeouts',
  'force-members',
  'scale',
]

const AFTER_EFFECT = [
  'onset_ms',
  'suspected_ms',
  'detected_ms',
  'elected_ms',
  'committed_ms',
  'restored_ms',
  'recovered_ms',
  'censored_at_ms',
]

/**
 * Returns the report's faults. Without a `restored_ms`, a fault has the earliest time at which service may have been
 * restored.
 */
export function faultsOf(run, window, alerts) {
  const measure = yardstick(run, window)
  const pages = alerts.filter(({ severity }) => severity === 'page').map(({ fired_ms }) => ({ atMs: fired_ms }))
  const binOf = (ms) => Math.floor(ms / measure.widthMs)
  const moments = run.plan.slos.length > 0 ? [...AFTER_EFFECT, 'alert_ms'] : AFTER_EFFECT
  const faults = run.plan.timeline.map((entry) => stagesOf(run, entry, measure))
  return faults.map((fault) => {
    const { effective_ms: fromMs } = fault
    if (fromMs === null) return { ...fault, ...Object.fromEntries(moments.map((name) => [name, null])) }
    const later = faults.filter(({ effective_ms: ms }) => ms !== null && binOf(ms) > binOf(fromMs))
    const isAction = ({ fault: kind }) => REMEDIES.includes(kind)
    const endOf = (others) => Math.min(window.toMs, ...others.map(({ effective_ms }) => effective_ms))
    const isBaselineBad = measure.baselineRatio < measure.leastBaselineRatio
    const scope = {
      fromMs,
      toMs: endOf(
        later.filter((one) => !isAction(one) || isBaselineBad || badBefore(measure, one.effective_ms) === null),
      ),
    }
    const observedToMs = endOf(later.filter((one) => !isAction(one) || beginsToFail(measure, one.effective_ms)))
    const firstOf = (events) => events.find(({ atMs }) => atMs >= scope.fromMs && atMs < scope.toMs)
    const elected = firstOf(newLeaders(run))
    const goodBefore = REMEDIES.includes(fault.fault) ? null : badBefore(measure, fromMs)
    const service =
      goodBefore === null
        ? afterLuck(recoveryOf(measure, scope, observedToMs), measure, {
            ...scope,
            undoneMs: fault.undone_ms,
            observedToMs,
          })
        : { onsetMs: null, restoredMs: null, recoveredMs: null, censoredAtMs: fromMs }
    return {
      ...fault,
      scope,
      onset_ms: service.onsetMs,
      detected_ms: firstOf(run.events.filter(({ kind }) => kind === 'campaign'))?.atMs ?? null,
      elected_ms: elected?.atMs ?? null,
      suspected_ms: firstOf(run.events.filter(({ kind }) => kind === 'suspected'))?.atMs ?? null,
      committed_ms: elected ? firstWriteOf(elected, run.operations) : null,
      ...(run.plan.slos.length > 0 && { alert_ms: firstOf(pages)?.atMs ?? null }),
      restored_ms: service.restoredMs,
      recovered_ms: service.recoveredMs,
      censored_at_ms: service.censoredAtMs,
      earliestMs: service.earliestMs,
      stray_failures: service.strays,
      ...(goodBefore !== null && { good_before: goodBefore }),
    }
  })
}

/** Returns when this leader first acknowledged a write. */
function firstWriteOf({ node, atMs }, operations) {
  const writes = operations.filter(
    ({ op, outcome, answeredBy, settledMs }) =>
      op !== 'get' && outcome === 'ok' && answeredBy === node && settledMs >= atMs,
  )
  return writes.length === 0 ? null : Math.min(...writes.map(({ settledMs }) => settledMs))
}

function stagesOf({ events }, { id, fault, plannedMs }, { outages }) {
  const stages = events.filter((event) => event.kind === 'fault' && event.id === id)
  const reached = (stage) => stages.find((event) => event.stage === stage)
  const refused = reached('failed')
  const isSeen = reached('observed') !== undefined
  const [fromMs, toMs] = [reached('requested')?.atMs, reached('acknowledged')?.atMs]
  const begun = outages.map((outage) => outage.fromMs).filter((ms) => ms >= fromMs && ms < toMs)
  return {
    id,
    fault,
    targets: (reached('requested') ?? refused)?.targets ?? [],
    planned_ms: plannedMs,
    requested_ms: reached('requested')?.atMs ?? null,
    effective_ms: isSeen ? Math.min(toMs, ...begun) : null,
    undone_ms: reached('undone')?.atMs ?? null,
    ...(reached('observed')?.droppedBytes !== undefined && { dropped_bytes: reached('observed').droppedBytes }),
    ...(reached('measured') && { size: figuresOf(reached('measured').size) }),
    ...(reached('measured')?.size.isWeaker && { not_shown: 'it was weaker than configured' }),
    ...(reached('observed')?.wasFlushed && {
      flushed: true,
      not_shown:
        'another program or the kernel flushed the disk just before the cut, which also saved data that was never synced',
    }),
    ...(refused && { not_shown: refused.detail }),
  }
}

/** What was measured is stored as a message, which only the report puts into words. */
function figuresOf({ what, ...figures }) {
  return typeof what === 'string' ? { what, ...figures } : figures
}
