/** The time axis, lanes and charts that the window draws. */
import { describe, expect, it } from 'vitest'
import {
  responseChart,
  logScale,
  type Points,
  rateAxis,
  requestsChart,
  timeLabel,
  timeTicks,
} from '@shared/result/charts/chart'
import { chartsOf, faultLanes } from '@shared/result/charts/timeline'
import type { Timeline } from '@shared/run/timeline'
import { compressedAxis } from '../../../src-renderer/charts/axis'
import { readout } from '../../../src-renderer/document/readout'
import { pointsOf } from '../../../src-renderer/stores/liveHistory'
import { model } from '../report/model'

const at = (values: readonly number[]): Points => values.map((value, i) => [i, value] as const)

describe('axes', () => {
  it('have time ticks at multiples of one step, with enough space between them', () => {
    expect(timeTicks(300, 60_000, 720)).toEqual([10_000, 20_000, 30_000, 40_000, 50_000, 60_000])
    expect(timeTicks(0, 60_000, 20)).toEqual([0, 60_000])
  })
  it('have ticks of the form 1, 2 or 5 × 10ⁿ for latencies', () => {
    expect(logScale([1.6, 43])).toEqual({ min: 1, max: 50, ticks: [1, 2, 5, 10, 20, 50] })
    expect(logScale([0.3, 4_000]).ticks).toEqual([1, 10, 100, 1000])
    expect(responseChart({ p50: at([0]), p99: at([0]), max: at([0]) }, '').axis.min).toBeGreaterThan(0)
  })
  it('start at zero for rates and end at a tick that is not below the highest value', () => {
    expect(rateAxis(at([235, 12]))).toMatchObject({ min: 0, max: 300, ticks: [0, 100, 200, 300] })
    expect(rateAxis([]).max).toBe(1)
  })
  it('keep the order of moments and leave space between them, even if some are microseconds apart', () => {
    const { at } = compressedAxis([10, 10.01, 10.02, 5_000])
    const [a, b, c, d] = [10, 10.01, 10.02, 5_000].map(at) as [number, number, number, number]
    expect([a, d]).toEqual([0, 1])
    expect(b - a).toBeCloseTo(c - b, 5)
    expect(b - a).toBeGreaterThan(0.1)
    expect(d - c).toBeGreaterThan(b - a)
    expect([at(0), at(9_999)]).toEqual([0, 1])
    expect(at(2_500)).toBeGreaterThan(c)
    expect(compressedAxis([7]).at(7)).toBe(1)
  })
  it('label times before load start with a minus sign', () => {
    expect([timeLabel(-2_500), timeLabel(0), timeLabel(150_000)]).toEqual(['−2.5 s', '0 s', '2:30'])
  })
})

it('the points of live bins are sums of columns, and gaps where a latency is missing', () => {
  const bins = [2, 3, 4].map((ok) => ({
    atMs: ok * 200,
    ok,
    good: ok,
    fail: 1,
    unknown: 2,
    p50: 1,
    p99: null,
    max: 9,
    inFlight: 0,
    overdue: 0,
  }))
  expect(pointsOf(bins, ['ok'], 600, 5)).toEqual([
    [600, 15],
    [800, 20],
  ])
  expect(pointsOf(bins, ['ok', 'fail', 'unknown'], 800)).toEqual([[800, 7]])
  expect(pointsOf(bins, ['p99'], 800)).toEqual([[800, Number.NaN]])
})

describe('the chart of requests', () => {
  const valuesOf = (points: Points): number[] => points.map(([, value]) => value)

  it('draws failures only where there are some, each for its whole bin', () => {
    const { series } = requestsChart({
      ok: at([9, 9, 0, 9, 9]),
      withFail: at([9, 9, 4, 9, 9]),
      withUnknown: at([9, 9, 4, 9, 9]),
    })
    const [unknown, fail] = series.map(({ points }) => valuesOf(points))
    expect(fail).toEqual([Number.NaN, Number.NaN, 4, 9, Number.NaN])
    expect(unknown!.every(Number.isNaN)).toBe(true)
  })
  it('joins bins over long intervals without losing a request', () => {
    const bins = {
      widthMs: 100,
      startMs: [0, 100, 200],
      ok: [10, 20, 30],
      fail: [1, 0, 0],
      unknown: [0, 0, 2],
      availability: [1, 0.5, 1],
      p50: [1, 1, 1],
      p99: [1, 7, 1],
      max: [1, 1, null],
    }
    const timeline = { bins, availabilityWindowMs: 1_000 } as unknown as Timeline
    const [requests, availability] = chartsOf(timeline, { fromMs: 0, toMs: 60_000 })
    expect(requests!.series[2]!.points).toEqual([
      [0, 150],
      [200, 300],
      [300, 300],
    ])
    expect(requests!.series[0]!.points.at(-1)).toEqual([300, 320])
    expect(availability!.series[0]!.points[0]).toEqual([0, 0.5])
  })
})

describe('the values at the cursor', () => {
  const valuesAt = (atMs: number): Record<string, string> =>
    Object.fromEntries(readout(model.timeline, atMs).map(({ name, value }) => [name, value]))

  it('name the leader and the active faults', () => {
    expect(valuesAt(17_100)).toMatchObject({ Leader: 'no leader', Faults: 'crash-1' })
    expect(valuesAt(50_000)).not.toHaveProperty('Faults')
  })
  it('are dashes where nothing was recorded', () => {
    expect(valuesAt(9e9)).toMatchObject({ ok: '–', Availability: '–', p99: '–' })
  })
})

describe('lanes of faults', () => {
  const fault = (id: string, planned: [number, number] | null, effective: [number, number] | null) => ({
    id,
    fault: 'latency',
    family: 'network' as const,
    targets: ['n1'],
    planned,
    effective,
  })

  it('never overlap, planned or effective, while there are lanes left', () => {
    const lanes = faultLanes([
      fault('a', [0, 800], [100, 900]),
      fault('b', [500, 600], [500, 700]),
      fault('c', [900, 999], null),
    ])
    expect(lanes.map((lane) => lane.outlines.map(({ key }) => key))).toEqual([['a', 'c'], ['b']])
    expect(lanes.map((lane) => lane.spans.map(({ key }) => key))).toEqual([['a'], ['b']])
  })
  it('are limited, and the last one holds the remaining faults', () => {
    const lanes = faultLanes(
      Array.from({ length: 20 }, (_, i) => fault(`f${i}`, [i, 1_000], null)),
      3,
    )
    expect([lanes.length, lanes.flatMap((lane) => lane.outlines).length]).toEqual([3, 20])
  })
})
