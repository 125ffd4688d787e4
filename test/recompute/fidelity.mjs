/**
 * The conditions for a valid run (handbook, `fidelity.md`):
 *
 * - requests are sent on time: late by at most max(25 ms, 5 % of the first objective's latency limit), except for 1 %
 *   of them or those due
 *   within 250 ms
 * - every request is sent
 * - engine, generator and the processes that carry connections stall for at most 250 ms; a warm-up that ended
 *   steady is excepted
 * - the wall clock and the monotonic clock drift apart by at most 500 ms within a second
 * - the engine reported no problem of its own
 *
 * Delays are recorded as one HdrHistogram per second. Those after warm-up are merged.
 */
import { decodeFromCompressedBase64 } from 'hdr-histogram-js'

export function fidelity({ plan, sendLags, notSent, labSamples }, { fromMs, toMs }) {
  const counted = sendLags.filter(({ second }) => (second + 1) * 1000 > fromMs && second * 1000 < toMs)
  const [merged, ...others] = counted.map(({ lag }) => decodeFromCompressedBase64(lag.toString('base64')))
  for (const other of others) merged.add(other)
  const lagMs = (percentile) => (merged ? merged.getValueAtPercentile(percentile) / 1000 : null)
  const lateShare = Math.min(0.5, Math.max(0.01, 250 / (toMs - fromMs)))
  const stallsFromMs = plan.warmUp?.end === 'steady' ? fromMs : 0
  const underLoad = (name) =>
    labSamples.filter(({ process, atMs }) => process === name && atMs >= stallsFromMs && atMs <= toMs)
  const stallMs = (name) =>
    underLoad(name).length === 0 ? null : Math.max(...underLoad(name).map(({ loopLagMsMax }) => loopLagMsMax))
  const [engineMs, generatorMs] = [stallMs('engine'), stallMs('generator')]
  const linksMs = ['router', 'links', 'relay', 'bridge', 'https']
    .flatMap(underLoad)
    .flatMap(({ loopLagMsMax }) => loopLagMsMax ?? [])
  const withinMs = plan.slos[0]?.withinMs ?? 0
  return {
    send_lag_ms_p99: lagMs(99),
    not_sent: notSent,
    engine_stall_ms_max: engineMs,
    generator_stall_ms_max: generatorMs,
    gates: [
      gate('send_lag', lagMs(100 * (1 - lateShare)), Math.max(25, withinMs === Infinity ? 0 : 0.05 * withinMs)),
      gate('not_sent', notSent, 0, 'requests'),
      gate('generator_stall', generatorMs, 250),
      gate('engine_stall', engineMs, 250),
      gate('host_suspended', largestStep(labSamples, toMs), 500),
      ...(linksMs.length === 0 ? [] : [gate('link_stall', Math.max(...linksMs), 250)]),
    ],
  }
}

function gate(name, measured, limit, unit = 'ms') {
  return { gate: name, measured, limit, unit, passed: measured === null || measured <= limit }
}

/** Returns the largest drift between two samples while load ran; null without samples. */
function largestStep(labSamples, endMs) {
  const looks = labSamples.filter(({ skewMs }) => skewMs !== undefined)
  const steps = looks.slice(1).map(({ atMs, skewMs }, at) => ({ atMs, partedMs: Math.abs(skewMs - looks[at].skewMs) }))
  const underLoad = steps.filter(({ atMs }) => atMs >= 0 && atMs <= endMs)
  return underLoad.length === 0 ? null : Math.max(...underLoad.map(({ partedMs }) => partedMs))
}

export function isValid({ labReasons, events }, { gates }) {
  return (
    gates.every(({ passed }) => passed) && labReasons.length === 0 && events.every(({ kind }) => kind !== 'instrument')
  )
}

/**
 * Returns the CPU use of each process between its first and last sample under load, separately for each restart, and
 * its highest memory use.
 */
export function cpu({ labSamples, nodeSamples }, { toMs }) {
  const samples = [...labSamples, ...nodeSamples.map((sample) => ({ ...sample, process: sample.node }))]
  const underLoad = samples.filter(({ atMs }) => atMs >= 0 && atMs <= toMs)
  return Object.entries(Object.groupBy(underLoad, ({ process }) => process)).map(([process, own]) => {
    const lives = Object.values(Object.groupBy(own, ({ boot }) => boot ?? ''))
    const sum = (of) => lives.reduce((total, life) => total + of(life.at(-1)) - of(life[0]), 0)
    return {
      process,
      cores_mean: sum(({ cpuMs }) => cpuMs) / sum(({ atMs }) => atMs),
      rss_bytes_max: Math.max(...own.map(({ rssBytes }) => rssBytes)),
    }
  })
}
