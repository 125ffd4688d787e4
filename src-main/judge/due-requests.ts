/** Requests in the order in which they were due, for exact moments inside a bin. */
import { quantile } from '@shared/stats/quantiles'
import { firstIndex } from '@shared/stats/search'
import type { Interval } from './intervals'
import { type Good, latenciesMs, type Request } from './requests'

/** Consecutive bad requests: when the first and the last of them were due. */
export interface BadStreak {
  firstMs: number
  lastMs: number
}

export class DueRequests {
  /** @param inOrder ascending by `dueMs` */
  constructor(
    private readonly inOrder: readonly Request[],
    private readonly good: Good,
  ) {}

  without(ignored: readonly Request[]): DueRequests {
    const isIgnored = new Set(ignored)
    return new DueRequests(
      this.inOrder.filter((request) => !isIgnored.has(request)),
      this.good,
    )
  }

  /** Returns all runs of at least `requestsMin` consecutive bad requests that were due before `untilMs`. */
  outages(requestsMin: number, untilMs: number): BadStreak[] {
    const found: BadStreak[] = []
    const end = this.indexOf(untilMs)
    let first = 0
    for (let index = 0; index <= end; index++) {
      if (index < end && !this.good(this.inOrder[index]!)) continue
      if (index - first >= requestsMin)
        found.push({ firstMs: this.inOrder[first]!.dueMs, lastMs: this.inOrder[index - 1]!.dueMs })
      first = index + 1
    }
    return found
  }

  /** Returns when each run of at least `requestsMin` consecutive good requests began that follows a bad one. */
  returnsMs(interval: Interval, requestsMin: number): number[] {
    const found: number[] = []
    for (let index = this.indexOf(interval.fromMs), end = this.indexOf(interval.toMs); index < end; index++) {
      if (index === 0 || this.good(this.inOrder[index - 1]!) || !this.good(this.inOrder[index]!)) continue
      const following = this.inOrder.slice(index, index + requestsMin)
      if (following.length === requestsMin && following.every(this.good)) found.push(following[0]!.dueMs)
    }
    return found
  }

  /** Returns the time between the good requests on both sides of an outage; Infinity if one of them is missing. */
  gapMs({ firstMs, lastMs }: BadStreak): number {
    const after = firstIndex(this.inOrder.length, (i) => this.inOrder[i]!.dueMs > lastMs)
    return (this.inOrder[after]?.dueMs ?? Infinity) - (this.inOrder[this.indexOf(firstMs) - 1]?.dueMs ?? -Infinity)
  }

  /** Returns when the good requests began that lead up to `atMs`; `atMs` if the last request before it was bad. */
  goodSinceMs(atMs: number): number {
    let first = this.indexOf(atMs)
    while (first > 0 && this.good(this.inOrder[first - 1]!)) first--
    return Math.min(atMs, this.inOrder[first]?.dueMs ?? atMs)
  }

  badIn(interval: Interval): Request[] {
    return this.dueIn(interval).filter((request) => !this.good(request))
  }

  countIn({ fromMs, toMs }: Interval): number {
    return Math.max(0, this.indexOf(toMs) - this.indexOf(fromMs))
  }

  /** Returns the P99 latency of the requests that were due in the interval; null without requests. */
  p99Ms(interval: Interval): number | null {
    return quantile(latenciesMs(this.dueIn(interval)), 0.99)
  }

  /** Returns when the first bad request of the interval was due; null when all were good. */
  firstBadMs(interval: Interval): number | null {
    return this.dueIn(interval).find((request) => !this.good(request))?.dueMs ?? null
  }

  /**
   * Returns when service was back, for a bin that succeeds after one that failed.
   *
   * The last bad request before the bin ends the outage. Of the requests due after it, up to the bin's end, a read and
   * a write must have had a good answer.
   *
   * @param isFast a further condition on a good answer
   * @returns null when no request had a good answer
   */
  backMs(bin: Interval, isFast: Good = () => true): number | null {
    const isGood: Good = (request) => this.good(request) && isFast(request)
    let first = this.indexOf(bin.fromMs)
    while (first > 0 && isGood(this.inOrder[first - 1]!)) first--
    let [readMs, writeMs] = [Infinity, Infinity]
    for (const { isRead, settledMs } of this.inOrder.slice(first, this.indexOf(bin.toMs)).filter(isGood)) {
      if (isRead) readMs = Math.min(readMs, settledMs)
      else writeMs = Math.min(writeMs, settledMs)
    }
    const answeredMs = [readMs, writeMs].filter(Number.isFinite)
    return answeredMs.length === 0 ? null : Math.max(...answeredMs)
  }

  private dueIn({ fromMs, toMs }: Interval): readonly Request[] {
    return this.inOrder.slice(this.indexOf(fromMs), this.indexOf(toMs))
  }

  /** Returns the index of the first request that was due at `atMs` or later. */
  private indexOf(atMs: number): number {
    return firstIndex(this.inOrder.length, (i) => this.inOrder[i]!.dueMs >= atMs)
  }
}
