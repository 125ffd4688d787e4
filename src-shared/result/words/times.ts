/** Says how long clients waited and how many requests failed, in the same words everywhere. */
import type { LiveFrame } from '../../run/live'
import { grammar, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { conditionOf } from '../../plan/expectations/condition'
import { failedShareOf, type ResponseFigures } from '../../run/figures/response'
import type { ExpectationResult, LoadReport, Report } from '../../run/report'
import type { FailedPercentile } from '../../run/studies/repeat'
import { isMet } from '../../yaml/condition'
import type { Figure } from '../document'
import { count, duration, roughShare } from './numbers'

const say = words.times

/** Returns the P99 of all requests. Its note has successes and failures apart. */
export function responseFigure({ requests, response_ms: times }: LoadReport): Figure {
  const failedShare = failedShareOf(requests) ?? 0
  const figure = { name: words.outcome.p99, quantity: 'duration' } as const
  if (times === undefined) return { ...figure, value: null, note: say.notRecorded(roughShare(failedShare)) }
  const { all, ok, failed } = times
  const isTooFew = all.p99 === null && all.untimed === undefined
  const covered = isTooFew ? words.outcome.tooFew(count(all.requests)) : say.ofRequests(count(all.requests))
  if (failed.requests === 0) return { ...figure, value: all.p99, note: isTooFew ? covered : say.noneFailed(covered) }
  const successes = ok.p99 === null ? say.okAtMost(duration(ok.max)) : say.okP99(duration(ok.p99))
  const failures =
    failed.untimed === undefined
      ? say.failedAfter(roughShare(failedShare), duration(failed.p50), duration(failed.max))
      : say.failedUntimed(roughShare(failedShare), count(failed.untimed))
  const parts = [...(isTooFew ? [covered] : []), ...(ok.requests > 0 ? [successes] : []), failures]
  return { ...figure, value: all.p99, note: grammar.separate(parts) }
}

export function responseFiguresOf({ response_ms: times }: Report): ResponseFigures {
  return {
    p99_ms: times?.all.p99 ?? null,
    failed_share: times ? failedShareOf({ total: times.all.requests, ok: times.ok.requests }) : null,
    failed_p50_ms: times?.failed.p50 ?? null,
  }
}

/** Returns the share of failures with their median: "1.4 % in 2.6 ms"; null = not known. */
export function failuresText(figures: Omit<ResponseFigures, 'p99_ms'> | null | undefined): string | null {
  if (figures?.failed_share == null) return null
  const { failed_share: share, failed_p50_ms: ms } = figures
  return ms === null ? roughShare(share) : say.failedIn(roughShare(share), duration(ms))
}

/** Formats an observed latency or response time. A latency that falls on a failed request is no time. */
export function observedTime(
  ms: number,
  { on_failure: isOnFailure, failed_share: share, unanswered, held }: ExpectationResult,
): Message {
  const [tell, { numbers }] = [message.results.times, message]
  const time = numbers.duration(ms)
  if (!isOnFailure) return share === undefined ? time : tell.withFailures(time, numbers.roughShare(share))
  const failures = share === undefined ? tell.failedCount(unanswered ?? 0) : tell.failedShare(numbers.roughShare(share))
  return held === false ? tell.missed(failures) : tell.countedAsSlow(failures)
}

/** Returns what to show instead of a latency of several runs, such as their median; null = it is a measured time. */
export function failedPercentileText(
  expectation: { metric: string; expected: string },
  failures: FailedPercentile | undefined,
  ms: number,
): string | null {
  if (failures === undefined || ms <= failures.above_ms) return null
  const [least, most] = [roughShare(failures.least_share), roughShare(failures.most_share)]
  const text = say.failedShare(least === most ? least : words.timeline.interval(least, most))
  const condition = conditionOf(expectation)
  return condition !== null && isMet(condition, ms) === false ? say.missed(text) : say.countedAsSlow(text)
}

/** Formats the P99 of a run in progress. */
export const liveP99Text = ({ p99, isP99AtLeast }: LiveFrame['load']): string =>
  isP99AtLeast ? words.outcome.atLeast(duration(p99)) : duration(p99)

/** Returns the ratio of the last second's requests that failed; null = none ended. */
export const liveFailedShare = ({ ok, fail, unknown }: LiveFrame['load']): number | null =>
  failedShareOf({ total: ok + fail + unknown, ok })
