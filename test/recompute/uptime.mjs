/**
 * User-uptime (Hauer et al., Meaningful Availability, NSDI'20): the time in which a user's last request was good, as a
 * share of the time in which the user was active. A user is a client group. Between two requests that are further apart
 * than 99 % of all consecutive ones, the user was inactive. Windowed: the worst of all windows of a length.
 */
import { isGood, ofGroup, quantile } from './requests.mjs'
import { windowsOf } from './window.mjs'

const LENGTHS_MS = [1000, 5000, 10_000, 30_000, 60_000, 300_000]

export function userUptime({ plan }, asked) {
  return shareUp(activeSpans(plan, asked), { fromMs: -Infinity, toMs: Infinity })
}

export function uptimeWindows({ plan }, asked, window) {
  const spans = activeSpans(plan, asked)
  const worstOf = (length_ms) => {
    const windows = windowsOf(length_ms, window).map((span) => ({
      length_ms,
      from_ms: span.fromMs,
      uptime: shareUp(spans, span),
    }))
    return windows.reduce(
      (worst, one) => (one.uptime !== null && one.uptime < (worst?.uptime ?? Infinity) ? one : worst),
      null,
    )
  }
  return LENGTHS_MS.map(worstOf).filter((worst) => worst !== null)
}

/** Returns the time between consecutive requests of a user, as up or down by the first of the two. */
function activeSpans(plan, asked) {
  const spans = plan.groups.flatMap((name) => {
    const own = ofGroup(asked, name, plan).toSorted((a, b) => a.intendedMs - b.intendedMs)
    return own
      .slice(1)
      .map((next, at) => ({ fromMs: own[at].intendedMs, toMs: next.intendedMs, isUp: isGood(own[at], plan.slos[0]) }))
  })
  const longestActiveMs = quantile(
    spans.map(lengthMs).sort((a, b) => a - b),
    0.99,
  )
  return spans.filter((span) => lengthMs(span) <= longestActiveMs)
}

function shareUp(spans, { fromMs, toMs }) {
  let [up, active] = [0, 0]
  for (const span of spans) {
    const inside = Math.max(0, Math.min(span.toMs, toMs) - Math.max(span.fromMs, fromMs))
    active += inside
    if (span.isUp) up += inside
  }
  return active === 0 ? null : up / active
}

function lengthMs({ fromMs, toMs }) {
  return toMs - fromMs
}
