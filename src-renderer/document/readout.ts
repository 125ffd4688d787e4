/** What the charts of a timeline show at one time, in words and numbers. */
import { words } from '@shared/languages'
import { linkTitle } from '@shared/result/charts/link-charts'
import { lateName, leaderIn } from '@shared/result/charts/timeline'
import { byteCount, count, duration, factor, moment, share } from '@shared/result/words/numbers'
import { hasCalls } from '@shared/run/figures/impact'
import type { Timeline } from '@shared/run/timeline'

const say = words.timeline

/** Returns name and value of each row. Rates cover the same window as availability and response times. */
export function readout(timeline: Timeline, atMs: number): { name: string; value: string }[] {
  const { bins, leadership, faults, availabilityWindowMs: windowMs } = timeline
  const found = bins.startMs.findLastIndex((startMs) => startMs <= atMs)
  const bin = found >= 0 && atMs < bins.startMs[found]! + bins.widthMs ? found : null
  const first = Math.max(0, (bin ?? 0) + 1 - Math.round(windowMs / bins.widthMs))
  const perSecond = (values: readonly number[]): string => {
    if (bin === null) return count(null)
    const requests = values.slice(first, bin + 1).reduce((a, b) => a + b, 0)
    return count(Math.round((requests * 1_000) / ((bin + 1 - first) * bins.widthMs)))
  }
  const at = (values: readonly (number | null)[]): number | null => (bin === null ? null : (values[bin] ?? null))
  const good = bins.good ?? bins.ok
  const late = bins.ok.map((ok, i) => ok - good[i]!)
  const failedMs = at(bins.failedP50 ?? [])
  const led = leadership.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)
  const active = faults.filter(({ effective }) => effective && effective[0] <= atMs && atMs < effective[1])
  return [
    { name: moment(atMs), value: say.slidingWindow(duration(windowMs)) },
    { name: say.outcomes.ok, value: perSecond(good) },
    ...(late.some(Boolean) ? [{ name: lateName(bins), value: perSecond(late) }] : []),
    { name: say.outcomes.fail, value: perSecond(bins.fail) },
    { name: say.outcomes.unknown, value: perSecond(bins.unknown) },
    { name: say.availability, value: share(at(bins.availability)) },
    { name: words.latencies.p50, value: duration(at(bins.p50)) },
    { name: words.latencies.p99, value: duration(at(bins.p99)) },
    { name: words.latencies.max, value: duration(at(bins.max)) },
    ...(failedMs === null ? [] : [{ name: words.times.series.failed(words.latencies.p50), value: duration(failedMs) }]),
    ...(timeline.links ?? []).map((series) => ({
      name: linkTitle(series.link),
      value: (hasCalls(series) ? factor : byteCount)(at(series.perRequest)),
    })),
    ...(leadership.length === 0
      ? []
      : [{ name: say.lanes.leader, value: led === undefined ? say.noLeader : leaderIn(timeline, led) }]),
    ...(active.length === 0 ? [] : [{ name: say.lanes.faults, value: active.map(({ id }) => id).join(', ') }]),
  ]
}
