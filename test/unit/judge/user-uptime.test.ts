import { describe, expect, it } from 'vitest'
import { requestAvailability, uptimeWindows, userSegments, userUptime } from '../../../src-main/judge/availability'
import { type Request, requestReader } from '../../../src-main/judge/requests'
import { load, plan } from './run'

const MINUTE_MS = 60_000
const good = ({ outcome }: Request): boolean => outcome === 'ok'
const request = (atMs: number, isGood = true, client = 'c1'): Request =>
  requestReader(plan())({
    ...load(() => ({}), 10)[0]!,
    client,
    intended_ns: atMs * 1e6,
    outcome: isGood ? 'ok' : 'fail',
  })
const every = (stepMs: number, fromMs: number, toMs: number, isGood = true, client = 'c1') =>
  Array.from({ length: Math.ceil((toMs - fromMs) / stepMs) }, (_, i) => request(fromMs + i * stepMs, isGood, client))

describe('user-uptime', () => {
  // Hauer et al., NSDI'20, §6: an outage of 15 minutes in an hour, during which users retry repeatedly
  it('is 75 % for an hour with a quarter of an hour of outage, however often users retry in it', () => {
    const hour = [
      ...every(MINUTE_MS, 0, 15 * MINUTE_MS),
      ...every(10_000, 15 * MINUTE_MS, 30 * MINUTE_MS, false),
      ...every(MINUTE_MS, 30 * MINUTE_MS, 61 * MINUTE_MS),
    ]
    expect(userUptime(userSegments(hour, good, plan()))).toBe(0.75)
    expect(requestAvailability(hour, good)).toBeCloseTo(46 / 136)
  })

  it('counts a segment by its first request', () => {
    const three = [request(0), request(100, false), request(400)]
    expect(userSegments(three, good, plan())).toEqual([
      { fromMs: 0, toMs: 100, isUp: true },
      { fromMs: 100, toMs: 400, isUp: false },
    ])
    expect(userUptime(userSegments(three, good, plan()))).toBe(0.25)
  })

  it('leaves out the time in which a user was inactive', () => {
    const away = [...every(1_000, 0, 200_000), request(200_000, false), request(3_800_000)]
    expect(userUptime(userSegments(away, good, plan()))).toBe(1)
  })

  it('gives each client group its own time', () => {
    const [one] = plan().loads
    const two = plan({
      loads: [
        { ...one!, name: 'web' },
        { ...one!, name: 'batch' },
      ],
    })
    const both = [...every(10, 0, 1_010, true, 'web/c1'), ...every(100, 0, 1_100, false, 'batch/c1')]
    expect(userUptime(userSegments(both, good, two))).toBe(0.5)
  })

  it('has no value if no user sent two requests', () => {
    expect(userUptime(userSegments([request(0)], good, plan()))).toBeNull()
  })
})

describe('windowed user-uptime', () => {
  const outage = [...every(100, 0, 10_000), ...every(100, 10_000, 12_000, false), ...every(100, 12_000, 30_100)]
  const many = Array.from({ length: 301 }, (_, i) => request(i * 100, i % 15 !== 14))
  const windows = (requests: Request[]) =>
    uptimeWindows(userSegments(requests, good, plan()), { fromMs: 0, toMs: 30_000 })

  it('is that of the worst window of each length', () => {
    expect(windows(outage)).toEqual([
      { length_ms: 1_000, from_ms: 10_000, uptime: 0 },
      { length_ms: 5_000, from_ms: 7_000, uptime: 0.6 },
      { length_ms: 10_000, from_ms: 2_000, uptime: 0.8 },
      { length_ms: 30_000, from_ms: 0, uptime: 1 - 2 / 30 },
    ])
  })

  it('distinguishes one outage of 2 s from twenty of 100 ms, unlike the figure for the whole run', () => {
    expect(windows(many).at(-1)!.uptime).toBeCloseTo(windows(outage).at(-1)!.uptime)
    expect(windows(many)[0]!.uptime).toBeCloseTo(0.9)
  })
})
