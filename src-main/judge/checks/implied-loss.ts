/**
 * Tells a loss from things that go away by design. Nobody has promised that the ids of an implied check stay: they may
 * expire, be evicted, or be deleted by a request that doesn't name them. So only the pattern of a loss counts.
 */
import { EXPIRY_MARGIN_MS } from '@shared/workload/plan-check'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { Injection } from '../faults'

/** Requests that are acknowledged at almost the same time may have been stored in another order. */
const SLACK_MS = 500

const acknowledgedMs = ({ request }: CheckReading): number => request!.settledNs / 1e6

/**
 * Whether all of this is true:
 * 1. Nothing is gone that was written after the last fault.
 * 2. A fault has taken all that was written from some moment until it began, or things that were written during it.
 *    If it has taken all older things too, the loss ends at its start. Otherwise the store may just keep the newest ones.
 * 3. Something was still there at a greater age than one of those had when it was first missed.
 */
export function isLossByFault(
  gone: readonly CheckReading[],
  left: readonly CheckReading[],
  spans: readonly Injection[],
): boolean {
  const lastEndMs = Math.max(...spans.map(({ toMs }) => toMs))
  if (gone.some((one) => acknowledgedMs(one) > lastEndMs + SLACK_MS)) return false
  const oldestMs = left.reduce((most, one) => Math.max(most, one.atNs / 1e6 - acknowledgedMs(one)), -Infinity)
  return spans.some(({ fromMs, toMs }) => {
    const earlierEndMs = Math.max(...spans.map((other) => (other.toMs < fromMs ? other.toMs + SLACK_MS : -Infinity)))
    const own = gone.filter((one) => acknowledgedMs(one) > earlierEndMs && acknowledgedMs(one) <= toMs + SLACK_MS)
    const firstMs = own.reduce((least, one) => Math.min(least, acknowledgedMs(one)), Infinity)
    const hasGaps = left.some(
      (one) => acknowledgedMs(one) > firstMs + SLACK_MS && acknowledgedMs(one) < fromMs - SLACK_MS,
    )
    const isOlderLeft = left.some((one) => acknowledgedMs(one) < firstMs - SLACK_MS)
    const endsAtFault =
      own.every((one) => acknowledgedMs(one) <= fromMs + SLACK_MS) && left.every((one) => acknowledgedMs(one) >= fromMs)
    return (
      !hasGaps &&
      (isOlderLeft || endsAtFault) &&
      own.some((one) => one.missedNs! / 1e6 - acknowledgedMs(one) + EXPIRY_MARGIN_MS <= oldestMs)
    )
  })
}
