import { describe, expect, it } from 'vitest'
import { judge } from '../../../src-main/judge/judge'
import { REFUSED, acks, atNs, crash, expectation, fault, load, plan, records } from './run'

const report = (parts: Parameters<typeof records>[0], more: Parameters<typeof plan>[0] = {}) =>
  judge(records(parts), plan(more)).report

describe('verdict', () => {
  const held = expectation('availability', '>= 95%', 0.95)
  const broken = expectation('availability', '> 100%', 1)
  const noValue = expectation('recovery', '<= 2s', 2_000)

  it('HELD if every expectation is met', () =>
    expect(report({}, { expect: [held] })).toMatchObject({
      verdict: 'HELD',
      end: 'COMPLETED',
      valid: true,
      invalid: [],
    }))
  it('NOT_HELD if one expectation is false', () =>
    expect(report({}, { expect: [held, noValue, broken] }).verdict).toBe('NOT_HELD'))
  it('INCONCLUSIVE if one expectation has no value', () =>
    expect(report({}, { expect: [held, noValue] }).verdict).toBe('INCONCLUSIVE'))
  it('INCONCLUSIVE without expectations', () => expect(report({}).verdict).toBe('INCONCLUSIVE'))
  it('INCONCLUSIVE if the effect of a fault was not verified', () =>
    expect(report({}, { expect: [held], timeline: [crash('a', 0)] }).verdict).toBe('INCONCLUSIVE'))
  it('INCONCLUSIVE if the run was stopped, with the reason', () => {
    expect(report({ closing: { end: 'CANCELED', stoppedBy: 'person' } }, { expect: [held] })).toMatchObject({
      verdict: 'INCONCLUSIVE',
      end: 'CANCELED',
      stopped_by: 'person',
    })
  })
  it('names the moments of the run and of its load, which is 0 for all others', () => {
    expect(report({})).toMatchObject({
      started: '1970-01-01T00:00:00.000Z',
      load_start: new Date(atNs(0) / 1e6).toISOString(),
    })
  })
  it('shows an expectation as it was written', () => {
    expect(report({}, { expect: [{ ...held, phase: 'faults', op: 'write' }] }).expectations).toEqual([
      { metric: 'availability', phase: 'faults', op: 'write', expected: '>= 95%', observed: 1, held: true },
    ])
  })
  it('expectations can compare words and counts', () => {
    const words = [
      expectation('linearizable', '== ok', 'ok'),
      expectation('lost_writes', '== 0', 0),
      expectation('elections', '== 0', 0),
      expectation('latency.max', '< 2ms', 2),
    ]
    expect(report({}, { expect: words }).expectations.map(({ observed, held: isHeld }) => [observed, isHeld])).toEqual([
      ['ok', true],
      [0, true],
      [0, true],
      [2, false],
    ])
  })
})

describe('client groups', () => {
  const only = plan().loads[0]!
  const loads = [
    { ...only, name: 'web' },
    { ...only, name: 'batch' },
  ]
  // Every fifth request belongs to the group `batch`, and half of these are refused.
  const operations = load((_, ms) =>
    ms % 50 > 0 ? { client: 'web/c1' } : { client: 'batch/c1', ...(ms % 100 === 0 ? REFUSED : {}) },
  )

  it('each has its own results, which add up', () => {
    const { requests, groups } = report({ operations }, { loads })
    expect(
      groups.map(({ name, requests: { total, ok }, availability }) => [name, total, ok, availability.requests]),
    ).toEqual([
      ['web', 3_600, 3_600, 1],
      ['batch', 900, 450, 0.5],
    ])
    expect(requests).toMatchObject({ total: 4_500, ok: 4_050 })
  })
  it('a badly served group violates its own expectation, not those of the others', () => {
    const each = ['web', 'batch'].map((group) => expectation('availability', '>= 95%', 0.95, { group }))
    expect(report({ operations }, { loads, expect: each }).expectations).toMatchObject([
      { group: 'web', observed: 1, held: true },
      { group: 'batch', observed: 0.5, held: false },
    ])
  })
})

describe('integrity', () => {
  it('a stale read is a violation, reported with its operations', () => {
    const operations = load((_, ms) =>
      ms === 40_000 ? { op: 'get', value: undefined, prior: undefined, result: 'v0', index: 4_000 } : {},
    )
    const { report, violation } = judge(
      records({ operations }),
      plan({ expect: [expectation('linearizable', '== ok', 'ok')] }),
    )
    const { linearizable, expectations, verdict } = report
    expect(linearizable).toMatchObject({ verdict: 'violated', operations: 5_000, keys: 10 })
    expect(linearizable.reason).toContain(`the ${violation!.prefix.operations} operations on k0`)
    expect(violation).toMatchObject({
      key: 'k0',
      operations: [{ op: 'put', value: 'v0' }, { op: 'put' }, { op: 'get', result: 'v0' }],
    })
    expect([expectations[0]!.held, verdict]).toEqual([false, 'NOT_HELD'])
  })

  it('an acknowledged write is lost if the next write didn’t find it', () => {
    // k0 is written every 100 ms; the write at 40 100 finds what was there before the one at 40 000
    const operations = load((_, ms) => (ms === 40_100 ? { prior: 'v3990' } : {}))
    expect(report({ operations })).toMatchObject({ lost_writes: 1, linearizable: { verdict: 'violated' } })
  })
})

describe('an incomplete history', () => {
  // The write at 19,900 was in flight when all processes died, so it was not recorded. The read that returned its value
  // was.
  const brokenOff = (seenAt: number) =>
    load((_, ms) => {
      if (ms === seenAt - 100) return null
      return ms === seenAt ? { op: 'get', value: undefined, prior: undefined, result: 'in flight' } : {}
    }, 20_000)
  const died = { closing: null, events: [{ kind: 'load-start' as const, atNs: atNs(0) }] }

  it('is no violation if a missing operation may explain it', () => {
    const { linearizable, lost_writes } = report({ ...died, operations: brokenOff(19_900) })
    expect(linearizable).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('in flight') })
    expect(lost_writes).toBe(0)
    expect(judge(records({ ...died, operations: brokenOff(19_900) }), plan())).not.toHaveProperty('violation')
    const generatorDied = report({ closing: { end: 'ERRORED', endedNs: atNs(20_000) }, operations: brokenOff(19_900) })
    expect([generatorDied.linearizable.verdict, generatorDied.lost_writes]).toEqual(['unknown', 0])
  })

  it('is a violation where nothing can be missing: before the last 5 s (a deadline of 4 s, and 1 s)', () => {
    expect(report({ ...died, operations: brokenOff(14_900) }).linearizable.verdict).toBe('violated')
    expect(report({ ...died, operations: brokenOff(15_100) }).linearizable.verdict).toBe('unknown')
    expect(report({ ...died, operations: brokenOff(14_900) }).lost_writes).toBe(1)
  })

  it('can’t result from a run that ended normally, so any violation counts', () => {
    expect(report({ operations: brokenOff(19_900) })).toMatchObject({
      linearizable: { verdict: 'violated' },
      lost_writes: 1,
    })
  })
})

describe('a run that ended early', () => {
  const everything = plan({
    timeline: [crash('a', 0)],
    expect: (
      [
        'availability',
        'latency.p99',
        'recovery',
        'unavailability.longest',
        'leaderless.total',
        'elections',
        'lost_writes',
        'linearizable',
      ] as const
    ).map((metric) => expectation(metric, '<= 1', 1)),
  })

  it('has no values without operations', () => {
    const { report: made, timeline } = judge(records({ operations: [] }), everything)
    expect(made).toMatchObject({
      verdict: 'INCONCLUSIVE',
      requests: { total: 0 },
      availability: { requests: null, slices: null },
    })
    expect(made.expectations.map(({ held }) => held)).toEqual(everything.expect.map(() => null))
    expect(timeline.bins.ok.every((count) => count === 0)).toBe(true)
  })

  it('is ERRORED with its events if it was killed before load', () => {
    const made = records({
      closing: null,
      operations: [],
      acks: [],
      events: [
        { kind: 'phase', atNs: 0, phase: 'preflight' },
        { kind: 'note', atNs: 5e8, level: 'info', text: 'Starting 5 nodes.' },
      ],
    })
    const { report: judged, timeline } = judge(made, everything)
    expect(judged).toMatchObject({
      end: 'ERRORED',
      verdict: 'INCONCLUSIVE',
      requests: { total: 0 },
      leaderless_ms: { total: 0, longest: 0 },
    })
    expect(timeline).toMatchObject({ fromMs: 0, toMs: 500, phases: [{ phase: 'preflight', fromMs: 0, toMs: 500 }] })
    expect(timeline.log.at(-1)).toMatchObject({ atMs: 500, event: { kind: 'note', text: 'Starting 5 nodes.' } })
  })

  it('is ERRORED with results up to the last request if it was killed during load', () => {
    const made = records({
      closing: null,
      operations: load(() => ({}), 20_000),
      acks: acks('n1', 1, 0, 20_000),
      events: [{ kind: 'load-start', atNs: atNs(0) }],
    })
    const { report: judged, timeline } = judge(made, everything)
    expect(judged).toMatchObject({ end: 'ERRORED', requests: { total: 1_500, ok: 1_500 }, leaderless_ms: { total: 0 } })
    // the last thing recorded is an acknowledgement at 20 000
    expect(timeline.toMs).toBe(20_000)
    expect(timeline.phases.map(({ phase }) => phase)).toEqual(['warmup', 'baseline', 'faults'])
  })
})

it('counts each clean-up step once, including retries', () => {
  const cleanup = (what: string, ok: boolean, ms: number) => ({ kind: 'cleanup' as const, atNs: atNs(ms), what, ok })
  const events = [
    cleanup('toxics removed', false, 51_000),
    cleanup('toxics removed', true, 51_100),
    cleanup('processes ended', false, 51_200),
  ]
  expect(report({ events }).cleanup).toEqual({ done: 1, of: 2 })
})

it('CPU use is the difference of the counters over the running time, separately for each restart', () => {
  const sample = (ms: number, boot: string, cpuMs: number) => ({
    atNs: atNs(ms),
    node: 'n1',
    boot,
    role: 'follower' as const,
    term: 1,
    leader: null,
    commit: 0,
    applied: 0,
    last: 0,
    durable: 0,
    cpuMs,
    rssBytes: cpuMs * 10,
    loopLagMsMax: 0,
    fsyncs: 0,
    fsyncMsMax: 0,
    fsyncMsSum: 0,
    fsyncPendingMs: 0,
    wallMs: 0,
    monotonicNs: 0,
    timersNs: 0,
    pending: 0,
    links: [],
  })
  // before the restart 500 ms of CPU in 10 s, after it 250 ms in 10 s: 750/20,000
  const nodeSamples = [
    sample(1_000, 'a', 100),
    sample(11_000, 'a', 600),
    sample(20_000, 'b', 50),
    sample(30_000, 'b', 300),
  ]
  expect(report({ nodeSamples }).cpu).toEqual([{ process: 'n1', cores_mean: 0.0375, rss_bytes_max: 6_000 }])
})

it('the same records always give the same result', () => {
  const made = records({
    events: fault('a', { acknowledged: 17_000, observed: 17_000 }),
    operations: load((_, ms) => (ms >= 17_200 && ms < 18_000 ? REFUSED : {})),
  })
  const options = { now: () => 0 }
  expect(judge(made, plan({ timeline: [crash('a', 2_000)] }), options)).toEqual(
    judge(made, plan({ timeline: [crash('a', 2_000)] }), options),
  )
})
