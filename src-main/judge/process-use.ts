/** The CPU time and memory of each process while load ran, and the client pool size that follows from them. */
import type { PoolAdvice } from '@shared/run/figures/goodput'
import type { Report } from '@shared/run/report'
import { type Interval, lengthMs } from './intervals'
import { requestsIn } from './requests'
import type { TimedRun } from './timed-run'

/**
 * Returns the mean CPU use (in cores) and the highest memory use of each process in the interval.
 *
 * CPU counters are cumulative since a process started. A restarted node has one process, and one counter, per boot.
 * Their times are added up, and the time between them isn't counted.
 */
export function processUse(
  {
    hasLoad,
    horizonMs,
    nodeSamples,
    labSamples,
  }: Pick<TimedRun, 'hasLoad' | 'horizonMs' | 'nodeSamples' | 'labSamples'>,
  { fromMs, toMs }: Interval = { fromMs: 0, toMs: horizonMs },
): Report['cpu'] {
  const all = [...nodeSamples, ...labSamples].filter(({ atMs }) => hasLoad && atMs >= fromMs && atMs <= toMs)
  return [...Map.groupBy(all, (sample) => ('node' in sample ? sample.node : sample.process))].map(([process, own]) => {
    let [cpuMs, runningMs, rssBytes] = [0, 0, 0]
    for (const samples of Map.groupBy(own, (sample) => ('boot' in sample ? sample.boot : '')).values()) {
      const [first, last] = [samples[0]!, samples.at(-1)!]
      cpuMs += last.cpuMs - first.cpuMs
      runningMs += last.atMs - first.atMs
      rssBytes = samples.reduce((max, sample) => Math.max(max, sample.rssBytes), rssBytes)
    }
    return {
      process,
      cores_mean: runningMs === 0 ? 0 : Math.round((cpuMs / runningMs) * 1e4) / 1e4,
      rss_bytes_max: rssBytes,
    }
  })
}

/** With fewer requests, the CPU time per request depends on chance. */
const REQUESTS_MIN = 100

/**
 * Recommends a size for the clients' connection pool: cores × (1 + wait/service), the rule for thread pools (Goetz,
 * "Java Concurrency in Practice", 8.2). Service time is the nodes' CPU time per answer in the baseline, and wait is the
 * rest of the request's time. Empty when the baseline holds too few requests.
 */
export function poolAdvice(run: TimedRun): { pool?: PoolAdvice } {
  const { baseline } = run.phases
  const { cores } = run.header.host
  const answered = requestsIn(run.requests, baseline).filter(({ outcome }) => outcome === 'ok')
  if (answered.length < REQUESTS_MIN) return {}
  const busyMs = answered.reduce((sum, { sentMs, settledMs }) => sum + (settledMs - sentMs), 0)
  const usedCores = processUse({ ...run, labSamples: [] }, baseline).reduce((sum, node) => sum + node.cores_mean, 0)
  const serviceMs = (usedCores * lengthMs(baseline)) / answered.length
  if (serviceMs === 0) return {}
  const waitMs = Math.max(0, busyMs / answered.length - serviceMs)
  const round = (value: number): number => Math.round(value * 1e3) / 1e3
  const pool = {
    connections: Math.max(1, Math.round(cores * (1 + waitMs / serviceMs))),
    cores,
    service_ms: round(serviceMs),
    wait_ms: round(waitMs),
    busy_mean: round(busyMs / lengthMs(baseline)),
    requests: answered.length,
  }
  return { pool }
}
