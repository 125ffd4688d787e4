import { describe, expect, it } from 'vitest'
import { observedText } from '@shared/result/outcome'
import type { RunEvent } from '@shared/run/records/event'
import type { FaultResult } from '@shared/run/report'
import { judge } from '../../../src-main/judge/judge'
import { completed } from '../../../src-main/run/archive/archive'
import { renderMarkdown } from '../../../src-main/report/markdown'
import type { RunRecords } from '../../../src-main/store/records'
import { defaultValues } from '../plan/default-values'
import { REFUSED, atNs, crash, expectation, fault, load, plan, records, role } from './run'

/*
 * λ = 100/s: bins of max(100, 20/100 s = 200) = 200 ms, 20 requests each. Baseline all good: g₀ = 1, MAD = 0, a bin
 * succeeds from 0.9 on. Hold = max(5 s, 3 × 300 ms) = 5 s. Faults begin 15 s after load start. Every answer takes 2 ms.
 */
const limit = (value: number, id = 'crash-1') => expectation('recovery', `<= ${value / 1000}s`, value, { fault: id })
const outage = (fromMs: number, toMs: number) => load((_, ms) => (ms >= fromMs && ms < toMs ? REFUSED : {}))
const STAGES = { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_000 }

function judged(
  parts: Parameters<typeof records>[0],
  limitMs = 2_000,
): { fault: FaultResult; held: boolean | null; observed: unknown; verdict: string } {
  const { report } = judge(
    records({ events: fault('crash-1', STAGES), ...parts }),
    plan({ timeline: [crash('crash-1', 2_000)], expect: [limit(limitMs)] }),
  )
  const { held, observed } = report.expectations[0]!
  return { fault: report.faults[0]!, held, observed, verdict: report.verdict }
}

describe('one fault', () => {
  it('has a recovery time from its effect to the first good answer after the last bad request', () => {
    // out from 17 050 to 18 500, in the middle of bins
    const { fault: found, held, observed } = judged({ operations: outage(17_050, 18_500) })
    expect(found).toMatchObject({ planned_ms: 17_000, requested_ms: 17_000, effective_ms: 17_010, undone_ms: 22_000 })
    expect(found).toMatchObject({ onset_ms: 17_050, restored_ms: 18_502, recovered_ms: 18_502, censored_at_ms: null })
    expect([observed, held]).toEqual([1_492, true])
  })

  it('has no onset before its effect, even if earlier requests failed', () => {
    expect(judged({ operations: outage(16_950, 18_500) }).fault.onset_ms).toBe(17_010)
  })

  it('is not restored while requests that will succeed have no answer yet', () => {
    // due from 17 400 on, and answered by a new leader at 17 454
    const operations = load(({ start_ns }, ms) => {
      if (ms >= 17_000 && ms < 17_400) return REFUSED
      const settled_ns = Math.max(start_ns + 2e6, ms >= 17_400 ? 17_454e6 : 0)
      return { settled_ns, end_ns: settled_ns }
    })
    expect(judged({ operations }).fault.restored_ms).toBe(17_454)
  })

  it('is not restored by reads from followers while writes wait for a leader', () => {
    const operations = load(({ start_ns }, ms) => {
      if (ms >= 17_000 && ms < 17_600) return REFUSED
      if (ms % 20 === 0) return { op: 'get', value: undefined, prior: undefined, result: null, key: 'read only' }
      const settled_ns = Math.max(start_ns + 2e6, ms >= 17_600 ? 17_690e6 : 0)
      return { settled_ns, end_ns: settled_ns }
    })
    expect(judged({ operations }).fault.restored_ms).toBe(17_690)
  })

  it('has no recovery time if the run ended before an impact could show', () => {
    // canceled 150 ms after the effect: less than two bins
    const stopped = judged({
      operations: load(() => ({}), 17_160),
      events: [...fault('crash-1', STAGES), { kind: 'load-end', atNs: atNs(17_160) }],
      closing: { end: 'CANCELED', endedNs: atNs(18_000) },
    })
    expect(stopped).toMatchObject({ fault: { onset_ms: null, censored_at_ms: 17_160 }, observed: null, held: null })
  })

  it('has a recovery time of 0 without an onset', () => {
    const { fault: found, held, observed } = judged({})
    expect(found).toMatchObject({ onset_ms: null, restored_ms: null, recovered_ms: null, censored_at_ms: null })
    expect([observed, held]).toEqual([0, true])
  })

  it('one bad bin without an outage is not an onset, two are', () => {
    // every fourth request fails, so none in a row
    const partly = (fromMs: number, toMs: number) =>
      load((_, ms) => (ms >= fromMs && ms < toMs && ms % 40 === 0 ? REFUSED : {}))
    expect(judged({ operations: partly(18_000, 18_200) }).fault.onset_ms).toBeNull()
    expect(judged({ operations: partly(18_000, 18_400) }).fault.onset_ms).toBe(18_000)
  })

  it('a bin at g₀ − 0.1 succeeds, one below does not', () => {
    // 2 of 20 bad is 0.9; 3 of 20 is 0.85
    const badPerBin = (count: number) =>
      load((_, ms) => (ms >= 18_000 && ms < 19_000 && ms % 200 < count * 10 ? REFUSED : {}))
    expect(judged({ operations: badPerBin(2) }).fault.onset_ms).toBeNull()
    expect(judged({ operations: badPerBin(3) }).fault.onset_ms).toBe(18_000)
  })

  it('a noisy baseline widens what counts as normal', () => {
    // baseline bins alternate between 20/20 and 16/20: median 0.9, every deviation 0.1, threshold 0.9 − 0.3 = 0.6
    const noisy = load((_, ms) => {
      if (ms < 15_000) return Math.floor(ms / 200) % 2 === 1 && ms % 50 === 0 ? REFUSED : {}
      return ms >= 17_200 && ms < 18_000 && ms % 30 === 0 ? REFUSED : {} // a third is bad, and never two in a row
    })
    expect(judged({ operations: noisy }).fault.onset_ms).toBeNull()
  })

  it('a success shorter than the hold doesn’t count', () => {
    const operations = load((_, ms) => ((ms >= 17_200 && ms < 18_000) || (ms >= 22_800 && ms < 23_000) ? REFUSED : {}))
    // success from 18 000, broken at 22 800 (4.8 s < 5 s)
    expect(judged({ operations }).fault).toMatchObject({ onset_ms: 17_200, restored_ms: 23_002 })
    const justLongEnough = load((_, ms) =>
      (ms >= 17_200 && ms < 18_000) || (ms >= 23_000 && ms < 23_200) ? REFUSED : {},
    )
    expect(judged({ operations: justLongEnough }).fault.restored_ms).toBe(18_002)
  })

  it('with long election timeouts, the hold is longer: three times the maximum timeout', () => {
    // 3 × 2 s = 6 s: success from 18 000 to 23 500 is not enough
    const operations = load((_, ms) => ((ms >= 17_200 && ms < 18_000) || (ms >= 23_400 && ms < 23_600) ? REFUSED : {}))
    const base = plan()
    const slow = {
      ...base.cluster,
      raft: { ...base.cluster.raft, electionTimeoutMs: [1_000, 2_000] as [number, number] },
    }
    const made = records({ events: fault('crash-1', STAGES), operations })
    expect(
      judge(made, plan({ timeline: [crash('crash-1', 2_000)], cluster: slow })).report.faults[0]!.restored_ms,
    ).toBe(23_602)
    expect(judge(made, plan({ timeline: [crash('crash-1', 2_000)] })).report.faults[0]!.restored_ms).toBe(18_002)
  })

  it('empty bins neither succeed nor fail', () => {
    // no requests in [17,400, 17,800): the failing bins on both sides are consecutive
    const operations = load((_, ms) => {
      if (ms >= 17_400 && ms < 17_800) return null
      return (ms >= 17_200 && ms < 17_400) || (ms >= 17_800 && ms < 18_000) ? REFUSED : {}
    })
    expect(judged({ operations }).fault).toMatchObject({ onset_ms: 17_200, restored_ms: 18_002 })
  })

  it('a service that is never restored is censored at the end, and violates a limit that has passed', () => {
    const { fault: found, held, observed, verdict } = judged({ operations: outage(17_200, 60_000) })
    expect(found).toMatchObject({ onset_ms: 17_200, restored_ms: null, recovered_ms: null, censored_at_ms: 50_000 })
    expect([observed, held, verdict]).toEqual([null, false, 'NOT_HELD'])
  })

  it('a run that ends before the limit decides nothing', () => {
    expect(judged({ operations: outage(17_200, 60_000) }, 40_000)).toMatchObject({
      held: null,
      verdict: 'INCONCLUSIVE',
    })
  })

  it('a hold that the end of the run interrupts is censored', () => {
    // success from 46 000 on: only 4 s of 5 are left
    expect(judged({ operations: outage(17_200, 46_000) }).fault).toMatchObject({
      restored_ms: null,
      censored_at_ms: 50_000,
    })
    expect(judged({ operations: outage(17_200, 45_000) }).fault).toMatchObject({
      restored_ms: 45_002,
      censored_at_ms: null,
    })
  })

  it('the next fault doesn’t make a short outage violate a limit', () => {
    // out for 350 ms each; the second fault begins in the middle of a bin, with a request that was due shortly before
    // it
    const operations = load((_, ms) => ((ms >= 17_050 && ms < 17_400) || (ms >= 20_040 && ms < 20_400) ? REFUSED : {}))
    const next = { requested: 20_045, acknowledged: 20_050, observed: 20_070, undone: 21_000 }
    const { report } = judge(
      records({ events: [...fault('crash-1', STAGES), ...fault('crash-2', next)], operations }),
      plan({ timeline: [crash('crash-1', 2_000), crash('crash-2', 5_000)], expect: [limit(1_000)] }),
    )
    expect(report.faults[0]).toMatchObject({ restored_ms: null, restored_not_before_ms: 17_402 })
    expect(report.expectations[0]!.held).toBeNull()
  })

  it('a stopped run doesn’t violate the limit if the service was back in time', () => {
    const operations = load((_, ms) => (ms >= 17_200 && ms < 18_000 ? REFUSED : {}), 20_000)
    const stopped = judged({ operations, closing: { end: 'CANCELED', endedNs: atNs(26_000) } })
    // the last request was intended at 19 990; nothing is known beyond its bin
    expect(stopped).toMatchObject({
      fault: { restored_ms: null, censored_at_ms: 20_190 },
      held: null,
      verdict: 'INCONCLUSIVE',
    })
  })

  it('a stopped run is observed until its load ended, not into the clean-up', () => {
    const operations = load((_, ms) => (ms >= 17_200 ? REFUSED : {}), 20_000)
    const events: RunEvent[] = [...fault('crash-1', STAGES), { kind: 'load-end', atNs: atNs(20_050) }]
    expect(judged({ operations, events, closing: { end: 'CANCELED', endedNs: atNs(26_000) } }).fault).toMatchObject({
      censored_at_ms: 20_050,
    })
  })

  it('fully recovered waits for P99 too', () => {
    // ok but slow until 21 000: P99₀ = 2 ms, limit max(3, 7) = 7 ms. Windows of max(1 s, 3 s) = 3 s; P99 of 300 is the
    // 297th:
    // a window may hold 3 slow requests, so the first good window starts at the bin 21 000
    const operations = load((operation, ms) => {
      if (ms >= 17_200 && ms < 18_000) return REFUSED
      return ms >= 18_000 && ms < 21_000
        ? { settled_ns: operation.start_ns + 50e6, end_ns: operation.start_ns + 50e6 }
        : {}
    })
    expect(judged({ operations }).fault).toMatchObject({ restored_ms: 18_050, recovered_ms: 21_002 })
  })

  it('slow answers after the hold don’t count', () => {
    // calm from 18 000 for the hold of 5 s; slow from 23 000 on
    const operations = load((operation, ms) => {
      if (ms >= 17_200 && ms < 18_000) return REFUSED
      return ms >= 23_000 && ms < 30_000
        ? { settled_ns: operation.start_ns + 50e6, end_ns: operation.start_ns + 50e6 }
        : {}
    })
    expect(judged({ operations }).fault.recovered_ms).toBe(18_002)
  })

  it('a service that stays slow is restored, but not recovered', () => {
    const operations = load((operation, ms) => {
      if (ms >= 17_200 && ms < 18_000) return REFUSED
      return ms >= 18_000 ? { settled_ns: operation.start_ns + 50e6, end_ns: operation.start_ns + 50e6 } : {}
    })
    expect(judged({ operations }).fault).toMatchObject({
      restored_ms: 18_050,
      recovered_ms: null,
      censored_at_ms: null,
    })
  })

  it('a fault that was never observed has no recovery time', () => {
    const { requested, acknowledged } = STAGES
    const {
      fault: found,
      held,
      verdict,
    } = judged({ events: fault('crash-1', { requested, acknowledged }), operations: outage(17_200, 18_000) })
    expect(found).toMatchObject({ requested_ms: 17_000, effective_ms: null, onset_ms: null, restored_ms: null })
    expect([held, verdict]).toEqual([null, 'INCONCLUSIVE'])
  })

  it('a fault that never started keeps its planned times', () => {
    expect(judged({ events: [] }).fault).toMatchObject({
      planned_ms: 17_000,
      requested_ms: null,
      effective_ms: null,
      targets: ['leader'],
    })
  })

  it('without a baseline there is no recovery time', () => {
    const operations = load((_, ms) => (ms >= 5_000 && ms < 15_000 ? null : {}))
    expect(judged({ operations })).toMatchObject({ observed: null, held: null, verdict: 'INCONCLUSIVE' })
  })

  it('recovery.from_heal counts from the undo', () => {
    const made = records({ events: fault('crash-1', STAGES), operations: outage(17_200, 23_000) })
    const { report } = judge(
      made,
      plan({
        timeline: [crash('crash-1', 2_000)],
        expect: [expectation('recovery.from_heal', '<= 2s', 2_000, { fault: 'crash-1' })],
      }),
    )
    expect(report.expectations[0]).toMatchObject({ observed: 1_002, held: true })
  })

  it.each([
    ['<= 2s', 2_000, true],
    ['== 0s', 0, true],
    ['< 0s', 0, true],
    ['< -1s', -1_000, true],
    ['< -2s', -2_000, false],
  ])('recovery.from_heal is 0 if service was back before the undo, and is judged against %s', (is, limitMs, held) => {
    const model = judge(
      records({ events: fault('crash-1', STAGES), operations: outage(17_200, 20_768) }),
      plan({
        timeline: [crash('crash-1', 2_000)],
        expect: [expectation('recovery.from_heal', is, limitMs, { fault: 'crash-1' })],
      }),
    )
    const [result] = model.report.expectations
    expect(result).toMatchObject({ observed: 0, early_ms: 1_228, held })
    expect(observedText(result!, model.report)).toBe('0 s (back 1.23 s before the fault ended)')
    expect(renderMarkdown(model)).not.toMatch(/[−-]1\.2\d s/)
    const { early_ms: _early, ...stored } = { ...result!, observed: -1_228 }
    const earlier = completed({ ...model, report: { ...model.report, expectations: [stored], measures: [stored] } })
    expect([...earlier.report.expectations, ...earlier.report.measures!]).toEqual([result, result])
  })

  it('a negative recovery of an earlier version is 0, and says nothing about the end of the fault', () => {
    const model = judge(records({ operations: outage(17_200, 20_768) }), plan({}))
    const stored = { metric: 'recovery', expected: '<= 1s', observed: -12, held: true }
    const { report } = completed({ ...model, report: { ...model.report, expectations: [stored] } })
    expect(report.expectations).toEqual([{ ...stored, observed: 0 }])
  })

  it('detection and election are the first after the effect', () => {
    const events: RunRecords['events'] = [
      { kind: 'campaign', atNs: atNs(16_000), node: 'n2', term: 2, pre: true },
      ...fault('crash-1', STAGES),
      { kind: 'campaign', atNs: atNs(17_200), node: 'n3', term: 2, pre: true },
      { kind: 'campaign', atNs: atNs(17_205), node: 'n3', term: 2, pre: false },
      role(17_215, 'n3', 'leader', 2, 'n3'),
    ]
    expect(judged({ events }).fault).toMatchObject({ detected_ms: 17_200, elected_ms: 17_215 })
  })
})

describe('a service that was bad before the fault', () => {
  const summary = (parts: Parameters<typeof records>[0], more: Parameters<typeof plan>[0] = {}) => {
    const { report } = judge(
      records({ events: fault('crash-1', STAGES), ...parts }),
      plan({ timeline: [crash('crash-1', 2_000)], expect: [limit(2_000)], ...more }),
    )
    return { verdict: report.verdict, text: report.summary, fault: report.faults[0]! }
  }

  it('has no recovery and is not HELD, however the plan defines good', () => {
    const slow = {
      name: 'fast',
      objective: 0.99,
      good: { outcome: 'ok' as const, withinMs: 1, check: null },
      alerts: null,
    }
    for (const found of [summary({ operations: load(() => REFUSED) }), summary({}, { slos: [slow] })]) {
      expect(found).toMatchObject({
        verdict: 'INCONCLUSIVE',
        fault: { onset_ms: null, restored_ms: null, good_before: 0 },
      })
      expect(found.text).toContain(
        'INCONCLUSIVE: No expectation could be decided: no value for recovery for the crash of n1; the service was bad before the fault (0.00 % of the requests were good).',
      )
    }
  })

  it('may have been bad for a part of the requests, or a part of the baseline', () => {
    const partly = load((_, ms) => (ms % 30 === 0 ? REFUSED : {}))
    const early = load((_, ms) => (ms >= 5_000 && ms < 9_000 ? REFUSED : {}))
    expect(summary({ operations: partly })).toMatchObject({ verdict: 'INCONCLUSIVE', fault: { good_before: 0.667 } })
    expect(summary({ operations: early })).toMatchObject({ verdict: 'INCONCLUSIVE', fault: { good_before: 0.6 } })
    // other expectations don't make the run HELD either
    expect(summary({ operations: partly }, { expect: [expectation('elections', '<= 1', 1)] }).verdict).toBe(
      'INCONCLUSIVE',
    )
  })

  it('is normal if it reaches an objective below 90 %', () => {
    const half = {
      name: 'half',
      objective: 0.5,
      good: { outcome: 'ok' as const, withinMs: null, check: null },
      alerts: null,
    }
    expect(summary({ operations: load((_, ms) => (ms % 30 === 0 ? REFUSED : {})) }, { slos: [half] })).toMatchObject({
      verdict: 'HELD',
    })
  })

  it('was back if its last 20 requests were good, although its last bins failed', () => {
    const operations = load((_, ms) => (ms >= 16_000 && ms < 19_500 ? REFUSED : {}), undefined, 10)
    const events = fault('crash-1', { requested: 21_900, acknowledged: 21_900, observed: 21_900, undone: 23_000 })
    const loads = [{ ...plan().loads[0]!, ratePerS: 10 }]
    expect(summary({ operations, events }, { loads }).fault).not.toHaveProperty('good_before')
  })

  it('began to fail on its own, shortly before', () => {
    expect(summary({ operations: outage(16_000, 18_000) })).toMatchObject({
      verdict: 'INCONCLUSIVE',
      fault: { good_before: 0 },
    })
    expect(summary({ operations: outage(15_500, 16_500) })).toMatchObject({
      verdict: 'HELD',
      fault: { onset_ms: null },
    })
  })
})

describe('an operator’s action', () => {
  const at = (ms: number) => ({ requested: ms, acknowledged: ms, observed: ms, undone: ms + 1_000 })
  const judgedWith = (
    kind: 'transfer' | 'force-members' | 'restart',
    actedMs: number,
    operations: RunRecords['operations'],
  ) => {
    const action = { ...crash('action', actedMs - 15_000, 1_000), fault: kind, values: defaultValues(kind) }
    const events = [...fault('a', at(17_000)), ...fault('action', at(actedMs), ['n2'], kind)]
    const { report } = judge(
      records({ events, operations }),
      plan({ timeline: [crash('a', 2_000), action], expect: [limit(12_000, 'a'), limit(12_000, 'action')] }),
    )
    return { faults: report.faults, observed: report.expectations.map(({ observed }) => observed) }
  }

  it('that restores service doesn’t end the observation of the fault, and is measured from its own time', () => {
    for (const kind of ['transfer', 'force-members', 'restart'] as const) {
      expect(judgedWith(kind, 27_000, outage(17_200, 27_500)).observed).toEqual([10_502, 502])
    }
  })

  it('doesn’t interrupt the hold of a service that was back before', () => {
    expect(judgedWith('transfer', 20_000, outage(17_200, 18_000)).observed).toEqual([1_002, 0])
  })

  it('that causes an outage itself ends the observation', () => {
    const operations = load((_, ms) => ((ms >= 17_200 && ms < 18_000) || (ms >= 20_100 && ms < 20_500) ? REFUSED : {}))
    const { faults, observed } = judgedWith('restart', 20_000, operations)
    expect(faults[0]).toMatchObject({ restored_ms: null, censored_at_ms: 20_000, restored_not_before_ms: 18_002 })
    expect(observed).toEqual([null, 502])
  })
})

describe('two faults', () => {
  const twoFaults = plan({
    timeline: [crash('a', 2_000), crash('b', 12_000)],
    expect: [limit(2_500, 'a'), limit(2_500, 'b'), expectation('recovery', '<= 2.5s', 2_500)],
  })
  const events = [
    ...fault('a', { requested: 17_000, acknowledged: 17_000, observed: 17_000, undone: 22_000 }),
    ...fault('b', { requested: 27_000, acknowledged: 27_000, observed: 27_000, undone: 32_000 }),
  ]

  it('each has its own onset and recovery, and without a name the worst counts', () => {
    const operations = load((_, ms) => ((ms >= 17_200 && ms < 18_000) || (ms >= 27_200 && ms < 29_000) ? REFUSED : {}))
    const { report } = judge(records({ events, operations }), twoFaults)
    expect(report.faults.map(({ onset_ms, restored_ms }) => [onset_ms, restored_ms])).toEqual([
      [17_200, 18_002],
      [27_200, 29_002],
    ])
    expect(report.expectations.map(({ observed, held }) => [observed, held])).toEqual([
      [1_002, true],
      [2_002, true],
      [2_002, true],
    ])
  })

  it('of one repeating entry share an expectation: the longest recovery, and all their windows', () => {
    const entry = { ...crash('a', 2_000), repeat: { count: 2, everyMs: 10_000, spreadMs: 0 } }
    const named = (id: string): typeof events =>
      events.map((event) => ({ ...event, id: event.kind === 'fault' && event.id === 'a' ? `${id}.1` : `${id}.2` }))
    const operations = load((_, ms) => ((ms >= 17_200 && ms < 18_000) || (ms >= 27_200 && ms < 29_000) ? REFUSED : {}))
    const availability = expectation('availability', '>= 90%', 0.9, { fault: 'a' })
    const { report } = judge(
      records({ events: named('a'), operations }),
      plan({ timeline: [entry], expect: [limit(2_500, 'a'), limit(1_000, 'a'), availability] }),
    )
    expect(report.faults.map(({ id, planned_ms }) => [id, planned_ms])).toEqual([
      ['a.1', 17_000],
      ['a.2', 27_000],
    ])
    expect(report.expectations.slice(0, 2).map(({ observed, held }) => [observed, held])).toEqual([
      [2_002, true],
      [2_002, false],
    ])
    // 33 s of windows, of which 0.8 s and 1.8 s were refused
    expect(report.expectations[2]!.observed).toBeCloseTo(1 - 2.6 / 33, 6)
  })

  it('the effects of the second are not attributed to the first', () => {
    const { report } = judge(records({ events, operations: outage(27_200, 29_000) }), twoFaults)
    expect(report.faults.map(({ onset_ms }) => onset_ms)).toEqual([null, 27_200])
    const campaign: RunRecords['events'][number] = {
      kind: 'campaign',
      atNs: atNs(27_150),
      node: 'n2',
      term: 2,
      pre: true,
    }
    const detected = judge(records({ events: [...events, campaign] }), twoFaults).report.faults.map(
      ({ detected_ms }) => detected_ms,
    )
    expect(detected).toEqual([null, 27_150])
  })

  it('a hold that the second interrupts is censored there', () => {
    const { report } = judge(records({ events, operations: outage(17_200, 24_000) }), twoFaults)
    expect(report.faults[0]).toMatchObject({ restored_ms: null, censored_at_ms: 27_000 })
    // back at 24 000 at the earliest: 7 s after the effect, past the limit of 2.5 s whatever came later
    expect(report.expectations[0]).toMatchObject({ observed: null, held: false })
    expect(report.expectations[1]).toMatchObject({ observed: 0, held: true })
  })

  it('the outage of the first isn’t blamed on a second that begins while it lasts', () => {
    const { report } = judge(records({ events, operations: outage(17_200, 29_000) }), twoFaults)
    expect(report.faults.map(({ onset_ms, restored_ms, good_before }) => [onset_ms, restored_ms, good_before])).toEqual(
      [
        [17_200, null, undefined],
        [null, null, 0],
      ],
    )
    expect(report.expectations[1]).toMatchObject({ observed: null, held: null })
  })

  it('two that take effect within two bins share their effects', () => {
    const together = [
      ...fault('a', { acknowledged: 17_000, observed: 17_000 }),
      ...fault('b', { acknowledged: 17_100, observed: 17_100 }),
    ]
    const { report } = judge(records({ events: together, operations: outage(17_200, 18_000) }), twoFaults)
    expect(report.faults.map(({ restored_ms }) => restored_ms)).toEqual([18_002, 18_002])
  })
})
