import { build, encodeIntoCompressedBase64 } from 'hdr-histogram-js'
import { describe, expect, it } from 'vitest'
import type { Slo } from '@shared/plan/plan'
import type { LabSample, LoadInterval } from '@shared/run/records/event'
import { judge } from '../../../src-main/judge/judge'
import { atNs, load, plan, records } from './run'

const gate = (parts: Parameters<typeof records>[0], more: Parameters<typeof plan>[0] = {}) => {
  const { valid, invalid, fidelity } = judge(records(parts), plan(more)).report
  return { valid, invalid, fidelity }
}
const stall = (process: string, ms: number, loopLagMsMax: number): LabSample => ({
  atNs: atNs(ms),
  process,
  cpuMs: 0,
  rssBytes: 0,
  loopLagMsMax,
})
const skewed = (...looks: [ms: number, skewMs: number][]): LabSample[] =>
  looks.map(([ms, skewMs]) => ({ ...stall('engine', ms, 0), skewMs }))
const within = (withinMs: number): Slo => ({
  name: 'a',
  objective: 0.99,
  good: { outcome: 'ok', withinMs, check: null },
  alerts: null,
})

function interval(second: number, lagUs: number): LoadInterval {
  const histogram = build({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 60_000_000,
    numberOfSignificantValueDigits: 3,
  })
  for (let i = 0; i < 100; i++) histogram.recordValue(lagUs)
  return {
    second,
    intended: 100,
    ok: 100,
    fail: 0,
    unknown: 0,
    responseHistogram: '',
    sendLagHistogram: encodeIntoCompressedBase64(histogram),
  }
}

const CALM = 'Close other programs or lower the rate, then run the plan again.'

const leak = { kind: 'leak' as const, atNs: atNs(9_000), what: 'Nodes listen for UDP.' }

describe('a run is valid', () => {
  it('when every request was sent in time', () => {
    expect(gate({})).toEqual({
      valid: true,
      invalid: [],
      fidelity: {
        send_lag_ms_p99: 0,
        not_sent: 0,
        engine_stall_ms_max: null,
        generator_stall_ms_max: null,
        gates: [
          { gate: 'send_lag', measured: 0, limit: 25, unit: 'ms', passed: true },
          { gate: 'not_sent', measured: 0, limit: 0, unit: 'requests', passed: true },
          { gate: 'generator_stall', measured: null, limit: 250, unit: 'ms', passed: true },
          { gate: 'engine_stall', measured: null, limit: 250, unit: 'ms', passed: true },
          { gate: 'host_suspended', measured: null, limit: 500, unit: 'ms', passed: true }, // none of these three was sampled
        ],
      },
    })
  })
  it('up to and including the limits, whatever happened before load and in warm-up', () => {
    const labSamples = [
      stall('engine', 9_000, 250),
      stall('generator', 9_000, 250),
      stall('engine', -200, 900),
      stall('engine', 50_500, 900),
    ]
    const clocks = skewed([-900, 0], [-100, 2_000], [1_000, 1_500], [2_000, 1_900]) // a slewed clock drifts slowly
    const intervals = [interval(0, 80_000), interval(10, 24_900)]
    expect(gate({ labSamples: [...labSamples, ...clocks], intervals })).toMatchObject({
      valid: true,
      fidelity: { engine_stall_ms_max: 250, generator_stall_ms_max: 250 },
    })
  })
  it.each(['router', 'links', 'relay', 'bridge', 'https'])(
    'only if the %s has held up no connection for more than 250 ms',
    (process) => {
      expect(gate({ labSamples: [stall(process, -200, 900), stall(process, 9_000, 250)] }).valid).toBe(true)
      expect(gate({ labSamples: [stall(process, 9_000, 2_300)] })).toMatchObject({
        valid: false,
        invalid: [expect.stringContaining('held up connections of the cluster for 2300 ms')],
      })
    },
  )
  it('with the send lag of an idle machine, or of one with a busy browser', () => {
    const intervals = [interval(10, 8_200)]
    expect([{}, { slos: [within(50)] }].map((more) => gate({ intervals }, more).valid)).toEqual([true, true])
  })
  it('when a short run has one stall of a permitted length, which also delays requests', () => {
    const stalled = load((o) => ({ start_ns: o.intended_ns >= 6e9 && o.intended_ns < 6.24e9 ? 6.24e9 : o.intended_ns }))
    const phases = { warmupMs: 5_000, baselineMs: 3_000, faultsMs: 3_000, recoveryMs: 0 }
    const { valid, fidelity } = gate({ operations: stalled, labSamples: [stall('generator', 6_300, 240)] }, { phases })
    expect(fidelity.send_lag_ms_p99).toBeGreaterThan(25)
    expect(valid).toBe(true)
  })
  it('when traffic passes no proxy, and no fault is on a link', () => {
    expect(gate({ events: [leak] }).valid).toBe(true)
  })
  it('when the lag is small compared with the SLO’s latency limit', () => {
    // 5 % of 2 s are 100 ms
    expect(gate({ intervals: [interval(10, 90_000)] }, { slos: [within(2_000)] }).valid).toBe(true)
  })
})

describe('a run is invalid, and gives the reason', () => {
  it.each([
    [
      'sent late',
      { intervals: [interval(10, 25_100)] },
      {},
      `Too many requests were sent late: by 25.1 ms or more, limit 25 ms. ${CALM}`,
    ],
    [
      'late beside the SLO',
      { intervals: [interval(10, 31_000)] },
      { slos: [within(600)] },
      `Too many requests were sent late: by 31.0 ms or more, limit 30 ms. ${CALM}`,
    ],
    [
      'late by the operations themselves',
      { operations: load((o) => ({ start_ns: o.intended_ns + 30e6 })) },
      {},
      `Too many requests were sent late: by 30.0 ms or more, limit 25 ms. ${CALM}`,
    ],
    [
      'not sent',
      { closing: { notSent: 7 } },
      {},
      '7 requests were never sent, limit 0. The load was too high for this computer. Lower the rate; `faultline doctor` shows the highest one.',
    ],
    [
      'engine stalled',
      { labSamples: [stall('engine', 9_000, 251)] },
      {},
      `The engine stalled for 251 ms, limit 250 ms. ${CALM}`,
    ],
    [
      'generator stalled',
      { labSamples: [stall('generator', 9_000, 400)] },
      {},
      `The load generator stalled for 400 ms, limit 250 ms. ${CALM}`,
    ],
    [
      'suspended host',
      { labSamples: skewed([8_000, 0.2], [9_000, 0.4], [10_000, 3_200.4], [11_000, 3_200.5]) },
      {},
      'The computer was suspended, or its clock was set: wall and monotonic clock drifted apart by 3200 ms, limit 500 ms. Run the plan again, and keep the computer awake.',
    ],
    [
      'instrument',
      { events: [{ kind: 'instrument' as const, atNs: atNs(9_000), what: 'Toxiproxy hung and was replaced.' }] },
      {},
      'Toxiproxy hung and was replaced.',
    ],
    [
      'traffic that passes no proxy, with slow links',
      { events: [leak] },
      { cluster: { ...plan().cluster, network: { latencyMs: 5, jitterMs: 0 } } },
      leak.what,
    ],
    [
      'concurrent',
      { closing: { invalid: ['Another run was measuring at the same time.'] } },
      {},
      'Another run was measuring at the same time.',
    ],
    [
      'not sent for a while',
      {
        closing: { notSent: 70 },
        intervals: [
          interval(10, 0),
          { ...interval(11, 0), intended: 150 },
          { ...interval(12, 0), intended: 120 },
          interval(13, 0),
        ],
      },
      {},
      '70 requests were never sent, limit 0. They were due between 11 s and 13 s. The load was too high for this computer. Lower the rate; `faultline doctor` shows the highest one.',
    ],
  ])('%s', (_, parts, more, reason) => {
    expect(gate(parts, more)).toMatchObject({ valid: false, invalid: [reason] })
  })
  it('and names each remedy once', () => {
    const { invalid } = gate({ labSamples: [stall('engine', 9_000, 400), stall('generator', 9_000, 400)] })
    expect(invalid).toEqual([
      `The load generator stalled for 400 ms, limit 250 ms. ${CALM}`,
      'The engine stalled for 400 ms, limit 250 ms.',
    ])
  })
})
