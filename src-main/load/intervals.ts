/**
 * Counts and mergeable latency histograms for each second of the load. A request belongs to the second of its intended
 * start.
 */
import type { Histogram } from 'hdr-histogram-js'
import { encodeIntoCompressedBase64 } from 'hdr-histogram-js/dist/encoding.js'
import { build } from 'hdr-histogram-js/dist/HistogramBuilder.js'
import type { LoadInterval } from '@shared/run/records/event'
import type { Outcome } from '@shared/run/records/operation'

interface Second {
  intended: number
  /** accepted, and neither settled nor dropped yet */
  pending: number
  counts: Record<Outcome, number>
  response: Histogram
  sendLag: Histogram
}

const LATENCY_US_MAX = 60_000_000

export class LoadIntervals {
  private readonly open = new Map<number, Second>()
  private readonly spare: Histogram[] = []
  private opened = 0

  /** Counts a request that is due, whether or not it will be sent. */
  intended(intendedNs: number): void {
    this.at(intendedNs).intended++
  }

  /** Counts a request that will be sent. Its second stays open until `settled` or `dropped`. */
  accepted(intendedNs: number): void {
    this.at(intendedNs).pending++
  }

  /** An accepted request will not be sent after all. */
  dropped(intendedNs: number): void {
    this.at(intendedNs).pending--
  }

  /** @param responseNs response time; null if the operation neither succeeded nor timed out */
  settled(intendedNs: number, outcome: Outcome, sendLagNs: number, responseNs: number | null): void {
    const second = this.at(intendedNs)
    second.pending--
    second.counts[outcome]++
    recordUs(second.sendLag, sendLagNs)
    if (responseNs !== null) recordUs(second.response, responseNs)
  }

  /**
   * @returns the seconds that end by `untilNs` and have nothing pending, in order; each only once, including empty ones
   */
  takeComplete(untilNs: number): LoadInterval[] {
    this.openUntil(Math.floor(untilNs / 1e9))
    const full: LoadInterval[] = []
    for (const [number, second] of this.open) {
      if ((number + 1) * 1e9 > untilNs || second.pending > 0) continue
      this.open.delete(number)
      full.push(toInterval(number, second))
      for (const histogram of [second.response, second.sendLag]) {
        histogram.reset()
        this.spare.push(histogram)
      }
    }
    return full
  }

  private at(intendedNs: number): Second {
    const number = Math.floor(intendedNs / 1e9)
    this.openUntil(number + 1)
    const second = this.open.get(number)
    if (!second) throw new Error(`second ${number} of the load was closed before its last request`)
    return second
  }

  private openUntil(end: number): void {
    for (; this.opened < end; this.opened++) {
      const [response, sendLag] = [this.histogram(), this.histogram()]
      this.open.set(this.opened, { intended: 0, pending: 0, counts: { ok: 0, fail: 0, unknown: 0 }, response, sendLag })
    }
  }

  private histogram(): Histogram {
    return this.spare.pop() ?? newHistogram()
  }
}

/** Covers 1 µs to 60 s with 3 significant digits. A second with 500 operations takes about 0.65 KB when encoded. */
function newHistogram(): Histogram {
  return build({
    bitBucketSize: 32,
    autoResize: false,
    lowestDiscernibleValue: 1,
    highestTrackableValue: LATENCY_US_MAX,
    numberOfSignificantValueDigits: 3,
    useWebAssembly: false,
  })
}

/** Clamps and rounds, since the histogram throws for values out of range and keeps fractions. */
function recordUs(histogram: Histogram, ns: number): void {
  histogram.recordValue(Math.min(LATENCY_US_MAX, Math.max(0, Math.round(ns / 1000))))
}

function toInterval(second: number, { intended, counts, response, sendLag }: Second): LoadInterval {
  return {
    second,
    intended,
    ...counts,
    responseHistogram: encodeIntoCompressedBase64(response),
    sendLagHistogram: encodeIntoCompressedBase64(sendLag),
  }
}
