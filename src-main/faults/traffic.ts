/**
 * Observers of traffic faults. They read the load generator's own counts of requests, keys, value sizes and
 * connections.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { trafficFaults } from '@shared/plan/faults/traffic'
import { type ClientLoad, secondsOf, type LoadSpan, sumOf } from './client-load'
import {
  type FaultEvidence,
  type FaultObserver,
  type FaultObservation,
  type ObserversOf,
  sizeOf,
  type ParameterValues,
} from './fault'

const { traffic: say, quantities, change } = message.effects

type Where = Pick<FaultObservation, 'drawn' | 'load' | 'acknowledgedNs' | 'untilNs'>
type Values<Kind extends keyof typeof trafficFaults> = ParameterValues<(typeof trafficFaults)[Kind]>

const WITHIN_MS = 15_000
const LOAD_OVER = say.loadOver
/** Arrivals and keys are random: a difference counts from this many standard deviations on. */
const DEVIATIONS = 4

const rateObserver = figureObserver<Values<'spike'>>({
  what: quantities.rate,
  unit: '/s',
  configured: ({ rate }, baseline) => (typeof rate === 'number' ? rate : rate.times * baseline),
  baseline: (group, { load }) => load.configured(group).ratePerS,
  measured: distinctRate,
  readings: (spans) => spans.map((span) => ratePerS([span])),
})

const rampObserver = figureObserver<Values<'ramp'>>({
  what: quantities.finalRate,
  unit: '/s',
  configured: ({ to }) => to,
  baseline: (group, { load }) => load.configured(group).ratePerS,
  measured: distinctRate,
  // Extrapolates each rate to the end of the ramp. Only the second half is far enough from the baseline for that.
  readings(spans, baseline, observation) {
    const parts = spans.map((span) => ({ span, progress: rampProgress(observation, (span.fromNs + span.toNs) / 2) }))
    return parts.flatMap(({ span, progress }) =>
      progress < 0.5 ? [] : [baseline + (ratePerS([span]) - baseline) / progress],
    )
  },
})

export const trafficObservers: ObserversOf<typeof trafficFaults> = {
  spike: {
    ...rateObserver,
    size(observation) {
      const { drawn, load, values, acknowledgedNs } = observation
      if (typeof values.rate === 'number') return rateObserver.size!(observation)
      // Groups with different configured rates have only the factor in common.
      const factorsOf = (group: string): number[] =>
        load.spans(group, acknowledgedNs).map((span) => ratePerS([span]) / load.configured(group).ratePerS)
      return sizeOf(quantities.rateFactor, values.rate.times, drawn.groups.flatMap(factorsOf), 'x', 1)
    },
  },

  ramp: {
    ...rampObserver,
    withinMs: () => 600_000, // a slow ramp takes long to differ from the baseline
    isThere: isRamping,
  },

  'hot-key': figureObserver({
    what: quantities.hotKey,
    unit: '%',
    configured: ({ share }) => 100 * share,
    baseline: (group, { load }) => 100 / load.configured(group).keys,
    measured(spans, configured, baseline) {
      const requests = sumOf(spans, 'intended')
      const isEnough =
        requests > 0 && (Math.abs(configured - baseline) / 100) * requests >= DEVIATIONS * Math.sqrt(requests * 0.25)
      return isEnough ? (100 * sumOf(spans, 'toFirstKey')) / requests : null
    },
    readings: (spans) =>
      spans.flatMap(({ toFirstKey, intended }) => (intended > 0 ? [(100 * toFirstKey) / intended] : [])),
  }),

  'large-values': figureObserver({
    what: quantities.valueSize,
    unit: 'KB',
    configured: ({ size }) => size / 1_000,
    baseline: (group, { load }) => load.configured(group).valueSizeBytes / 1_000,
    measured: (spans) =>
      sumOf(spans, 'values') > 0 ? sumOf(spans, 'valueBytes') / sumOf(spans, 'values') / 1_000 : null,
    readings: (spans) => spans.flatMap(({ valueBytes, values }) => (values > 0 ? [valueBytes / values / 1_000] : [])),
  }),

  pool: {
    withinMs: () => WITHIN_MS,
    isThere(observation) {
      const { values } = observation
      return eachGroup(observation, (spans, group) => {
        const limited = spans.findLast(({ waited, inUseMax }) => waited > 0 && inUseMax <= values.size)
        return limited ? say.waited(group, limited.waited, limited.inUseMax) : null
      })
    },
    isGone(observation) {
      if (observation.load.isOver) return LOAD_OVER
      return eachGroup(observation, (spans, group) => {
        const configured = observation.load.configured(group).client.pool
        const last = spans.at(-1)
        const isBack = last !== undefined && last.pool === configured && (configured !== null || last.waited === 0)
        return isBack ? say.connections(group, last.inUseMax) : null
      })
    },
    /** Counts only spans in which requests waited: there the limit was in effect. */
    size({ drawn, load, values, acknowledgedNs }) {
      const readings = drawn.groups.flatMap((group) =>
        load.spans(group, acknowledgedNs).flatMap(({ waited, inUseMax }) => (waited > 0 ? [inUseMax] : [])),
      )
      return sizeOf(quantities.poolSize, values.size, readings, '', Infinity)
    },
  },

  'slow-clients': {
    withinMs: () => WITHIN_MS,
    isThere: (observation) =>
      eachGroup(observation, (spans, group) =>
        sumOf(spans, 'pacedMs') > 0 ? readingOf(group, bytesPerS(spans), 'B/s') : null,
      ),
    isGone(observation) {
      if (observation.load.isOver) return LOAD_OVER
      return eachGroup(observation, (spans, group) => {
        const last = spans.findLast(({ intended }) => intended > 0)
        return last?.pacedMs === 0 ? say.fullSpeed(group) : null
      })
    },
    size({ drawn, load, values, acknowledgedNs }) {
      const paced = drawn.groups.flatMap((group) =>
        load.spans(group, acknowledgedNs).filter(({ pacedMs }) => pacedMs > 0),
      )
      return sizeOf(
        quantities.clientRate,
        values.rate,
        paced.map((span) => bytesPerS([span])),
        'B/s',
        Infinity,
      )
    },
  },

  retries: {
    withinMs: () => WITHIN_MS,
    isThere: (observation) => retriesAre(observation, () => observation.values.times),
    isGone: (observation) =>
      observation.load.isOver ? LOAD_OVER : retriesAre(observation, (group) => retriesOf(observation.load, group)),
    size: ({ drawn, load, values, acknowledgedNs }) =>
      sizeOf(
        quantities.retries,
        values.times,
        drawn.groups.flatMap((group) => load.spans(group, acknowledgedNs).map(({ retries }) => retries)),
        '',
        retriesOf(load, drawn.groups[0]!),
      ),
  },
}

/**
 * A figure of a client group's load that a fault changes from its baseline to a configured value. All in the same unit.
 */
interface Figure<V> {
  what: Message
  unit: string
  configured(values: V, baseline: number): number
  /** the group's figure without the fault */
  baseline(group: string, observation: Where): number
  /** the figure over all these spans; null = too few requests to tell the configured value from the baseline */
  measured(spans: readonly LoadSpan[], configured: number, baseline: number): number | null
  /** the figure of each span */
  readings(spans: readonly LoadSpan[], baseline: number, observation: Where): number[]
}

/**
 * The fault is there when the measured figure of every group is closer to the configured value than to the baseline.
 */
function figureObserver<V>(figure: Figure<V>): FaultObserver<V> {
  const check = (observation: FaultObservation<V>, isExpected: boolean): FaultEvidence =>
    eachGroup(observation, (spans, group) => {
      const baseline = figure.baseline(group, observation)
      const configured = figure.configured(observation.values, baseline)
      const measured = figure.measured(spans, configured, baseline)
      const isConfigured = measured !== null && Math.abs(measured - configured) < Math.abs(measured - baseline)
      return measured !== null && isConfigured === isExpected ? readingOf(group, measured, figure.unit) : null
    })
  return {
    withinMs: () => WITHIN_MS,
    isThere: (observation) => check(observation, true),
    isGone: (observation) => (observation.load.isOver ? LOAD_OVER : check(observation, false)),
    size(observation) {
      const { drawn, load, values, acknowledgedNs } = observation
      const baselines = drawn.groups.map((group) => figure.baseline(group, observation))
      const readings = drawn.groups.flatMap((group, i) =>
        figure.readings(load.spans(group, acknowledgedNs), baselines[i]!, observation),
      )
      return sizeOf(figure.what, figure.configured(values, baselines[0]!), readings, figure.unit, baselines[0]!)
    },
  }
}

/** The load generator applies the expected number of retries to every group. */
const readingOf = (group: string, value: number, unit: string): Message =>
  message.grammar.labelled(group, message.effects.figure(value.toPrecision(3), unit))

const retriesAre = (observation: Where, expected: (group: string) => number): FaultEvidence =>
  eachGroup(observation, (spans, group) =>
    spans.at(-1)?.retries === expected(group) ? say.retries(group, expected(group)) : null,
  )

/** Returns how often a group retries a request without the fault. */
const retriesOf = (load: ClientLoad, group: string): number => load.configured(group).client.retry?.times ?? 0

const ratePerS = (spans: readonly LoadSpan[]): number => sumOf(spans, 'intended') / secondsOf(spans)
const bytesPerS = (spans: readonly LoadSpan[]): number => (sumOf(spans, 'pacedBytes') * 1_000) / sumOf(spans, 'pacedMs')

/** Returns the requests per second, or null as long as there are too few to tell two rates apart. */
function distinctRate(spans: readonly LoadSpan[], one: number, other: number): number | null {
  const requests = Math.max(one, other) * secondsOf(spans)
  const isEnough = spans.length > 0 && Math.abs(one - other) * secondsOf(spans) >= DEVIATIONS * Math.sqrt(requests)
  return isEnough ? ratePerS(spans) : null
}

/** Returns which part of a ramp has passed at a moment, from 0 to 1. */
const rampProgress = ({ acknowledgedNs, untilNs }: Where, atNs: number): number =>
  Math.min(1, (atNs - acknowledgedNs) / Math.max(1, untilNs - acknowledgedNs))

/** The rate of the newest second is closer to the ramp than to the baseline. */
function isRamping(observation: FaultObservation<Values<'ramp'>>): FaultEvidence {
  return eachGroup(observation, (allSpans, group) => {
    const baseline = observation.load.configured(group).ratePerS
    const spans = allSpans.slice(-5)
    if (spans.length === 0) return null
    const middleNs = (spans[0]!.fromNs + spans.at(-1)!.toNs) / 2
    const expected = baseline + (observation.values.to - baseline) * rampProgress(observation, middleNs)
    const measured = distinctRate(spans, expected, baseline)
    return measured !== null && Math.abs(measured - expected) < Math.abs(measured - baseline)
      ? change(group, String(baseline), measured.toPrecision(3), '/s')
      : null
  })
}

/** Joins the evidence of all groups; null if one of them has none. */
function eachGroup(
  { drawn, load, acknowledgedNs }: Where,
  evidenceOf: (spans: LoadSpan[], group: string) => FaultEvidence,
): FaultEvidence {
  const evidence = drawn.groups.map((group) => evidenceOf(load.spans(group, acknowledgedNs), group))
  return evidence.every((text) => text !== null) ? message.grammar.series(evidence) : null
}
