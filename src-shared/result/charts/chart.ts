/**
 * The charts of a time axis: scales with readable ticks, and series as points. The window draws them on a canvas,
 * reports as SVG.
 *
 * Every axis has a unit, rates start at zero, and response times have a logarithmic axis.
 */
import { words } from '../../languages'
import { PERCENT } from '../words/numbers'

const say = words.timeline

/** [time in ms, value]. A value applies until the next point; NaN is a gap. */
export type Points = readonly (readonly [number, number])[]

/** one for each of several compared runs */
export const comparedLooks = ['run-a', 'run-b', 'run-c', 'run-d', 'run-e', 'run-f'] as const
/** More runs can't be told apart. */
export const COMPARED_MAX = comparedLooks.length

export type SeriesLook =
  | 'ok'
  | 'late'
  | 'fail'
  | 'unknown'
  | 'availability'
  | 'p50'
  | 'p99'
  | 'max'
  | 'failed-p50'
  | 'failed-max'
  | 'recent'
  | 'overdue'
  | (typeof comparedLooks)[number]

export interface Series {
  look: SeriesLook
  name: string
  /** area: filled down to the axis */
  kind: 'area' | 'line'
  points: Points
}

export interface ValueAxis {
  kind: 'linear' | 'log'
  min: number
  max: number
  ticks: readonly number[]
  label(value: number): string
}

export interface Chart {
  id: 'requests' | 'availability' | 'latency' | 'failed' | 'in-flight' | 'calls' | 'bytes'
  title: string
  /** unit and window */
  caption: string
  axis: ValueAxis
  /** in drawing order */
  series: readonly Series[]
}

/** Requests per second by outcome. */
export interface Rates {
  ok: Points
  /** of those ok, the requests that were good for the objective, and a name for the others; absent = not told apart */
  good?: { points: Points; others: string }
  /** ok + fail */
  withFail: Points
  /** ok + fail + unknown */
  withUnknown: Points
}

/** Stacks the outcomes: the sums are drawn from the highest down, so what shows of a colour is its own part. */
export function requestsChart({ ok, good, withFail, withUnknown }: Rates): Chart {
  return {
    id: 'requests',
    title: say.requests,
    caption: say.perSecond,
    axis: rateAxis(withUnknown),
    series: [
      { look: 'unknown', name: say.outcomes.unknown, kind: 'area', points: whereAbove(withUnknown, withFail) },
      { look: 'fail', name: say.outcomes.fail, kind: 'area', points: whereAbove(withFail, ok) },
      ...(good
        ? [{ look: 'late', name: good.others, kind: 'area', points: whereAbove(ok, good.points) } as const]
        : []),
      { look: 'ok', name: say.outcomes.ok, kind: 'area', points: good?.points ?? ok },
    ],
  }
}

export function availabilityChart(points: Points, caption: string): Chart {
  const axis: ValueAxis = {
    kind: 'linear',
    min: 0,
    max: 1,
    ticks: [0, 0.5, 1],
    label: (value) => `${Math.round(value * 100)}${PERCENT}`,
  }
  return {
    id: 'availability',
    title: say.availability,
    caption,
    axis,
    series: [{ look: 'availability', name: say.availability, kind: 'line', points }],
  }
}

/** Response times in ms. */
export interface ResponseTimes {
  /** of the requests that were ok */
  p50: Points
  p99: Points
  max: Points
  /** of the others; absent = not known */
  failed?: { p50: Points; max: Points }
  /** in a run in progress: the age of the oldest request, while it is overdue */
  waiting?: Points
}

/** Draws successes and failures apart, so that failing fast looks different from hanging. */
export function responseChart({ failed, waiting, ...ok }: ResponseTimes, caption: string): Chart {
  const line = (look: SeriesLook, name: string, points: Points): Series => ({
    look,
    name,
    kind: 'line',
    points: aboveZero(points),
  })
  const { series: named } = words.times
  const series = [
    ...(['max', 'p50', 'p99'] as const).map((one) => line(one, named.ok(words.latencies[one]), ok[one])),
    ...(failed
      ? (['max', 'p50'] as const).map((one) => line(`failed-${one}`, named.failed(words.latencies[one]), failed[one]))
      : []),
    ...(waiting ? [line('overdue', words.times.waiting, waiting)] : []),
  ]
  return {
    id: 'latency',
    title: say.latency,
    caption,
    axis: latencyAxis(series.flatMap(({ points }) => points)),
    series,
  }
}

/** Returns a logarithmic axis around all values above zero. */
export function latencyAxis(points: Points): ValueAxis {
  const scale = logScale(valuesOf(points).filter((value) => value > 0))
  return { kind: 'log', ...scale, label: (ms) => (ms >= 1_000 ? `${ms / 1_000} s` : `${Number(ms.toPrecision(2))} ms`) }
}

/** Returns an axis from 0 with about three ticks. */
export function rateAxis(points: Points): ValueAxis {
  const top = highest(valuesOf(points), 1)
  const power = 10 ** Math.floor(Math.log10(top / 2))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => top / size <= 3) ?? 10 * power
  const max = Math.ceil(top / step) * step
  const ticks = Array.from({ length: Math.round(max / step) + 1 }, (_, i) => Number((i * step).toPrecision(12)))
  return { kind: 'linear', min: 0, max, ticks, label: (value) => value.toLocaleString('en') }
}

/** Returns bounds of the form 1, 2 or 5 × 10ⁿ around the values, and up to `wanted` ticks of that form. */
export function logScale(values: readonly number[], wanted = 7): { min: number; max: number; ticks: number[] } {
  if (values.length === 0) return { min: 1, max: 100, ticks: [1, 10, 100] }
  const marks: number[] = []
  for (let power = -3; power <= 7; power++)
    for (const factor of [1, 2, 5]) marks.push(Number((factor * 10 ** power).toPrecision(1)))
  const low = Math.max(
    0,
    marks.findLastIndex((mark) => mark <= lowest(values)),
  )
  const found = marks.findIndex((mark) => mark >= highest(values))
  const inside = marks.slice(low, Math.max(found < 0 ? marks.length - 1 : found, low + 1) + 1)
  const decades = inside.filter((mark) => /^(1|0\.0*1)0*$/.test(String(mark)))
  const ticks = inside.length <= wanted ? inside : decades.length >= 2 ? decades : [inside[0]!, inside.at(-1)!]
  return { min: inside[0]!, max: inside.at(-1)!, ticks }
}

const TIME_STEPS_MS = [
  100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000, 600_000, 1_800_000, 3_600_000,
]
const TIME_TICKS_MAX = 60

/** Returns times in ms that are multiples of one step and at least `gapPx` apart. */
export function timeTicks(fromMs: number, toMs: number, widthPx: number, gapPx = 72): number[] {
  const wanted = Math.max(1, Math.min(TIME_TICKS_MAX, Math.floor(widthPx / gapPx)))
  const step = TIME_STEPS_MS.find((ms) => (toMs - fromMs) / ms <= wanted) ?? TIME_STEPS_MS.at(-1)!
  const ticks: number[] = []
  for (let at = Math.ceil(fromMs / step) * step; at <= toMs && ticks.length <= TIME_TICKS_MAX; at += step)
    ticks.push(at === 0 ? 0 : at)
  return ticks
}

/** "−5 s", "12.5 s", "1:30" */
export function timeLabel(ms: number): string {
  const sign = ms < 0 ? '−' : ''
  const size = Math.abs(ms)
  if (size >= 120_000)
    return `${sign}${Math.floor(size / 60_000)}:${String(Math.floor((size % 60_000) / 1_000)).padStart(2, '0')}`
  return `${sign}${Number((size / 1_000).toFixed(2))} s`
}

const valuesOf = (points: Points): number[] => points.map(([, value]) => value).filter(Number.isFinite)
const highest = (values: readonly number[], atLeast = -Infinity): number =>
  values.reduce((most, value) => Math.max(most, value), atLeast)
const lowest = (values: readonly number[]): number => values.reduce((least, value) => Math.min(least, value), Infinity)

/** A logarithmic axis has no zero: other values become gaps. */
const aboveZero = (points: Points): Points => points.map(([at, value]) => [at, value > 0 ? value : Number.NaN] as const)

/**
 * Leaves a gap where both sums are equal, because the colour behind would show as a thin edge. A value applies until
 * the next point, so that point stays.
 */
function whereAbove(upper: Points, lower: Points): Points {
  const isAbove = (i: number): boolean => i >= 0 && upper[i]![1] > lower[i]![1]
  return upper.map((point, i) => (isAbove(i) || isAbove(i - 1) ? point : ([point[0], Number.NaN] as const)))
}
