/**
 * Observers of slow links. The nodes measure round trips on their own links, which shows a short delay; a long one is
 * measured by one-way probes, because a round trip can take longer than the fault. Client paths are always probed.
 */
import { message } from '@shared/languages/message'
import { crossingsOf, crossingsOfLink } from '@shared/plan/faults/round-trip'
import type { slowLinkFaults } from '@shared/plan/faults/slow-link'
import type { FaultSize } from '@shared/run/records/event'
import { medianOf } from '@shared/stats/quantiles'
import { answersRateProbe, requestsRateProbe } from '../lab/probes/client-path'
import { CONTROL_PROBES, healthProbe, warmHealthProbe } from '../lab/probes/health'
import { reachProbe, throughputProbe } from '../lab/probes/link'
import {
  type FaultEvidence,
  medianSizeOf,
  observableLinks,
  type FaultObservation,
  type ObserversOf,
  reportsBetween,
  sizeOf,
  type ParameterValues,
} from './fault'
import { joined, ownDelays, probed, probesOf, probedTargets, readingValues, waitsOn } from './probed'

const { network: say, quantities, figure, change } = message.effects

type Latency = ParameterValues<typeof slowLinkFaults.latency>
type JitterSpike = ParameterValues<(typeof slowLinkFaults)['jitter-spike']>
type Bandwidth = ParameterValues<typeof slowLinkFaults.bandwidth>

const LATENCY_EVERY_MS = 150
/** Other delays on the same path can make a probe take this much longer. */
const BESIDE_MS_MAX = 60_000

const SPIKE_EVERY_MS = 50
const SPIKE_MARGIN_MS = 1_000
/** For a fault with longer periods, this long without a spike is enough to count as its end. */
const CALM_MS_MAX = 5_000

const BANDWIDTH_EVERY_MS = 1_000
const BANDWIDTH_DEADLINE_MS = 4_000

export const slowLinkObservers: ObserversOf<typeof slowLinkFaults> = {
  latency: {
    withinMs: ({ latency }) => 5_000 + 4 * latency,
    probes(context) {
      if (!isProbed(context.values)) return []
      const takesMs = crossingsOf(context.values) * (context.values.latency + context.values.jitter)
      const deadlineMs = takesMs + BESIDE_MS_MAX
      // A tap takes a millisecond or two to lead a new connection through its proxy.
      const isWarm = context.responderPaths !== undefined && context.values.latency < LONG_MS
      return probesOf(
        context,
        {
          onLink: (link) => reachProbe(link, LATENCY_EVERY_MS, deadlineMs),
          onClientPath: (target, port, _, request) =>
            isWarm
              ? warmHealthProbe(target, port, LATENCY_EVERY_MS, deadlineMs)
              : healthProbe(target, port, LATENCY_EVERY_MS, deadlineMs, request),
        },
        takesMs,
      )
    },
    isThere: (observation) =>
      isProbed(observation.values) ? inProbes(observation, isDelayed) : inRoundTrips(observation, isDelayed),
    isGone: (observation) =>
      isProbed(observation.values) ? inProbes(observation, isBack) : inRoundTrips(observation, isBack),
    size: (observation) => (isProbed(observation.values) ? sizeInProbes(observation) : sizeInRoundTrips(observation)),
  },

  'jitter-spike': probed({
    withinMs: ({ period, spike }) => 3 * period + 4 * spike + SPIKE_MARGIN_MS,
    takesMs: (values) => crossingsOf(values) * highestMs(values),
    isDelay: true,
    onLink: (link, { spike }) => reachProbe(link, SPIKE_EVERY_MS, spike + BESIDE_MS_MAX),
    onClientPath: (target, port, { spike }) => healthProbe(target, port, SPIKE_EVERY_MS, 2 * spike + BESIDE_MS_MAX),
    shows: ({ value }, values) => (value === null ? null : value >= middleMs(values)),
    says: ({ value }) => figure(value!.toFixed(1), 'ms'),
    /** No spike for a whole period, or for long enough if the period is long. */
    isOver({ cluster, values, acknowledgedNs, readings, besideMs }) {
      const fromNs = cluster.clock.nowNs() - Math.min(values.period, CALM_MS_MAX) * 1e6
      return (
        fromNs >= acknowledgedNs &&
        readingValues(ownDelays(readings(fromNs), { besideMs })).every((value) => value < middleMs(values))
      )
    },
    size(readings, { values, acknowledgedNs }) {
      const { spike, period, width } = values
      const calm = medianOf(readingValues(readings).filter((value) => value < middleMs(values)))
      if (calm === null) return null
      const delayed = readings.filter(({ value }) => value !== null && value >= middleMs(values))
      // A probe that began late in a spike is released by the end of the spike and does not show the full delay.
      const full = delayed.filter(
        ({ atNs }) => (((atNs - acknowledgedNs) / 1e6) % period) + crossingsOf(values) * spike <= width,
      )
      const aboveMs = readingValues(spike > width ? delayed : full).map(
        (value) => (value - calm.median) / crossingsOf(values),
      )
      return medianSizeOf(quantities.spike, spike - values.base, aboveMs, 'ms', 0)
    },
  }),

  bandwidth: probed({
    withinMs: () => 2 * (BANDWIDTH_EVERY_MS + BANDWIDTH_DEADLINE_MS),
    takesMs: (values) => (bulkBytes(values) * 1_000) / values.rate,
    onLink: (link, values) => throughputProbe(link, BANDWIDTH_EVERY_MS, BANDWIDTH_DEADLINE_MS, bulkBytes(values)),
    onClientPath: (target, port, values) =>
      (values.stream === 'up' ? requestsRateProbe : answersRateProbe)(
        target,
        port,
        BANDWIDTH_EVERY_MS,
        BANDWIDTH_DEADLINE_MS,
        bulkBytes(values),
      ),
    shows: ({ value }, { rate }) => (value === null ? null : value < 1.5 * rate),
    says: ({ value }) => figure((value! / 1_000).toFixed(1), 'KB/s'),
    size: (readings, { values: { rate } }) =>
      sizeOf(
        quantities.throughput,
        rate / 1_000,
        readingValues(readings).map((value) => value / 1_000),
        'KB/s',
        Infinity,
      ),
  }),
}

/** From this delay on, the time that a probe itself needs on a link is negligible. */
const LONG_MS = 200

const isProbed = ({ path, latency }: Latency): boolean => path === 'client' || latency >= LONG_MS

/** A delay has appeared when this share of the configured one was added. */
const VISIBLE_SHARE = 0.6

type Condition = (addedMs: number, configuredMs: number) => boolean
const isDelayed: Condition = (addedMs, configuredMs) => addedMs >= VISIBLE_SHARE * configuredMs
const isBack: Condition = (addedMs, configuredMs) => addedMs <= (1 - VISIBLE_SHARE) * configuredMs

/** Round trips of this long before the fault are the baseline. */
const BASELINE_NS = 3e9
/** On client paths the baseline is longer, because they are probed only once per second without a fault. */
const PATH_BASELINE_NS = 10e9

type Link = FaultObservation['drawn']['links'][number]

/** The round trips on a link that its sender put into one report. */
interface RoundTrips {
  medianMs: number
  n: number
  /** the median without the delays of the standing network and of other faults */
  ownMs: number
}

/** Leaves out reports during which another delay on the link changed. */
function roundTripsOf(
  { cluster, besideMs }: FaultObservation<Latency>,
  { from, to }: Link,
  fromNs: number,
  toNs?: number,
): RoundTrips[] {
  return reportsBetween(cluster, from, fromNs, toNs).flatMap(({ atNs, links }): RoundTrips[] => {
    const readings = links.find(({ peer }) => peer === to)?.readings
    if (!readings) return []
    const beganNs = atNs - (cluster.settings.reportEveryMs + readings.maxMs) * 1e6
    const [there, back] = [besideMs(`${from}->${to}`, beganNs, atNs), besideMs(`${to}->${from}`, beganNs, atNs)]
    return there === null || back === null
      ? []
      : [{ medianMs: readings.medianMs, n: readings.n, ownMs: readings.medianMs - there - back }]
  })
}

function inRoundTrips(observation: FaultObservation<Latency>, holds: Condition): FaultEvidence {
  const { values, drawn, requestedNs, acknowledgedNs } = observation
  const links = observableLinks(observation)
  let [beforeMs, nowMs] = [0, 0]
  for (const link of links) {
    const before = roundTripsOf(observation, link, requestedNs - BASELINE_NS, requestedNs).at(-1)
    const now = roundTripsOf(observation, link, acknowledgedNs).at(-1)
    if (!now || !holds(now.ownMs - (before?.ownMs ?? 0), values.latency * crossingsOfLink(drawn.links, link)))
      return null
    beforeMs += (before?.medianMs ?? 0) / links.length
    nowMs += now.medianMs / links.length
  }
  return links.length === 0 ? null : say.roundTrip(links.length, beforeMs, nowMs)
}

/** Counts the median of each report once, because consecutive round trips are not independent. */
function sizeInRoundTrips(observation: FaultObservation<Latency>): FaultSize | null {
  const { cluster, values, drawn, requestedNs, acknowledgedNs } = observation
  const settledNs = acknowledgedNs + (cluster.settings.reportEveryMs + 2 * (values.latency + values.jitter)) * 1e6
  const addedMs: number[] = []
  let n = 0
  for (const link of observableLinks(observation)) {
    const before = medianOf(
      roundTripsOf(observation, link, requestedNs - BASELINE_NS, requestedNs).map(({ ownMs }) => ownMs),
    )
    if (before === null) continue
    for (const trips of roundTripsOf(observation, link, settledNs)) {
      addedMs.push((trips.ownMs - before.median) / crossingsOfLink(drawn.links, link))
      n += trips.n
    }
  }
  const size = sizeOfDelay(values, addedMs)
  return size && { ...size, n }
}

/**
 * Returns how long a probe takes without the fault, from the control probes on client paths. It is negligible on
 * links, and with a probe responder.
 */
function baselineMsOf(observation: FaultObservation<Latency>, target: string): number {
  const { cluster, requestedNs, responderPaths } = observation
  if (responderPaths) return 0
  const before = cluster.prober
    .readings(CONTROL_PROBES, requestedNs - PATH_BASELINE_NS, requestedNs)
    .filter((reading) => reading.target === target)
  return medianOf(readingValues(ownDelays(before, observation)))?.median ?? 0
}

function inProbes(observation: FaultObservation<Latency>, holds: Condition): FaultEvidence {
  const { values, acknowledgedNs, readings } = observation
  const configuredMs = crossingsOf(values) * values.latency
  const own = ownDelays(readings(acknowledgedNs), observation)
  const evidence = probedTargets(observation).map((target) => {
    const baselineMs = baselineMsOf(observation, target)
    const last = readingValues(own.filter((reading) => reading.target === target)).slice(-2)
    if (last.length === 2 && last.every((value) => holds(value - baselineMs, configuredMs)))
      return observation.responderPaths
        ? message.links.effects.roundTrip(target, last[1]!)
        : change(target, baselineMs.toFixed(1), last[1]!.toFixed(1), 'ms')
    return holds === isDelayed ? waitsOn(target, configuredMs, observation) : null
  })
  return joined(evidence)
}

function sizeInProbes(observation: FaultObservation<Latency>): FaultSize | null {
  const { acknowledgedNs, values, readings } = observation
  const baselines = new Map(probedTargets(observation).map((target) => [target, baselineMsOf(observation, target)]))
  const addedMs = ownDelays(readings(acknowledgedNs), observation).flatMap(({ target, value }) =>
    value === null ? [] : [(value - (baselines.get(target) ?? 0)) / crossingsOf(values)],
  )
  return sizeOfDelay(values, addedMs)
}

/**
 * Uses the median, which a busy machine distorts least. With jitter the mean needs fewer readings for the same
 * precision.
 */
function sizeOfDelay({ latency, jitter }: Latency, addedMs: readonly number[]): FaultSize | null {
  return (jitter > 0 ? sizeOf : medianSizeOf)(quantities.delay, latency, addedMs, 'ms', 0)
}

/** The end of a spike releases all waiting traffic, so nothing is delayed for longer than a spike lasts. */
const highestMs = ({ spike, width }: JitterSpike): number => Math.min(spike, width)
/** Separates probes with a spike from those without. */
const middleMs = (values: JitterSpike): number => (crossingsOf(values) * (values.base + highestMs(values))) / 2

/** Toxiproxy forwards data every 100 ms. A probe sends as much as the link carries in several of these steps. */
const BULK_MS = 500
const [BULK_BYTES_MIN, BULK_BYTES_MAX] = [2_000, 256 * 1024]

const bulkBytes = ({ rate }: Bandwidth): number =>
  Math.round(Math.min(BULK_BYTES_MAX, Math.max(BULK_BYTES_MIN, (rate * BULK_MS) / 1_000)))
