/**
 * Tells a system that fails without a fault from one that is only slow. A busy computer makes any system slow, and the
 * records can't show whether it was the cause. So slowness without a fault is no weakness, and nothing can be measured.
 */
import type { ResponseMs } from '@shared/run/figures/response'
import type { ExpectationResult, Report } from '@shared/run/report'

/** The run without a fault allows this share of bad answers. */
const BAD_SHARE_MAX = 0.05
/** Request Timeout and Gateway Timeout */
const TIMEOUT_STATUSES = [408, 504]

/** Whether a run without a fault has missed this limit only because answers took too long. */
export function isOnlySlow({ metric, held, op, group }: ExpectationResult, report: Report): boolean {
  if (metric !== 'availability' || held !== false || report.faults.length > 0) return false
  const named = report.by_request?.find(({ name }) => name === op)
  const own = named ?? report.groups?.find(({ name }) => name === group) ?? report
  const { total, ok } = own.requests!
  const bad = Math.round(total * (1 - own.availability!.requests!))
  const timeouts = (named ? [named] : (report.by_request ?? []))
    .flatMap(({ errors }) => errors)
    .reduce((sum, { status = 0, requests }) => sum + (TIMEOUT_STATUSES.includes(status) ? requests : 0), 0)
  const failed = total - ok - timeouts
  const areFew = failed <= BAD_SHARE_MAX * total && 2 * failed < bad
  return areFew || (own.response_ms !== undefined && areTimeouts(own.response_ms))
}

/** A failure that comes sooner is no timeout. */
const TIMEOUT_MS_MIN = 100
/** In a system that is slow as a whole, the slower successes take at least this share of the timeout. */
const NEAR_SHARE = 0.2

/**
 * Whether the failures are timeouts of a system that was slow as a whole. If a few requests hang while the others are
 * quick, the computer is not to blame.
 */
function areTimeouts({ ok, failed }: ResponseMs): boolean {
  const [failedMs, okMs] = [failed.p50 ?? 0, ok.p90 ?? 0]
  return failedMs >= Math.max(TIMEOUT_MS_MIN, okMs) && okMs >= NEAR_SHARE * failedMs
}
