/** The verdict on a declared check, from records with a known answer. One order is acknowledged every 100 ms for 20 s. */
import { describe, expect, it } from 'vitest'
import type { PlanCheck } from '@shared/workload/plan-check'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { TimedCall } from '../../../src-main/judge/timed-run'
import { completeCall } from '../../../src-main/store/earlier-calls'
import { judged } from './judged'

const TIMES = Array.from({ length: 200 }, (_, index) => 100 * index)
const CRASH = [{ id: 'crash', requested_ms: 8_000, undone_ms: 11_000 }]
const requests = TIMES.map((dueMs) => ({
  op: 'order',
  outcome: 'ok' as const,
  dueMs,
  settledMs: dueMs + 20,
  attempts: 1,
}))
const STAYS: PlanCheck = { name: 'c', kind: 'effect', each: 'order', withinMs: 1_000 }

function readingsOf(isGone: (ms: number) => boolean, more: (ms: number) => Partial<CheckReading> = () => ({})) {
  return TIMES.map((ms): CheckReading => ({
    name: 'c',
    request: { label: `id=${ms}`, outcome: 'ok', startNs: (ms - 5) * 1e6, settledNs: ms * 1e6 },
    ...(isGone(ms)
      ? { found: 'fails', why: '404 Not Found', atNs: 21e9, waitedMs: 1_000, missedNs: 20e9 }
      : { found: 'holds', atNs: 20e9, waitedMs: 0 }),
    ...more(ms),
  }))
}

describe('each … then', () => {
  it('says how many requests lack their effect, when they were acknowledged, and which fault was nearest', () => {
    const readings = readingsOf((ms) => (ms >= 7_700 && ms < 8_000) || ms === 9_000)
    const { summary, around, examples } = judged(STAYS, { requests, readings }, CRASH)
    expect(String(summary)).toBe(
      '4 of 200 acknowledged order requests still lacked their effect 1 s after the load (404 Not Found). ' +
        '3 were acknowledged from 7.70 s to 7.90 s, in the 300 ms before the fault. 1 was acknowledged at 9.00 s, during the fault.',
    )
    expect(around.map(({ when, violations }) => [when, violations])).toEqual([
      ['before', 3],
      ['during', 1],
    ])
    expect(examples[0]).toMatchObject({ request: 'id=7700', at_ms: 7_700, faults: ['crash'] })
  })

  it('names all faults that are about as near', () => {
    const faults = [...CRASH, { id: 'cut', requested_ms: 8_020, undone_ms: 9_000 }]
    const { summary } = judged(STAYS, { requests, readings: readingsOf((ms) => ms === 7_900) }, faults)
    expect(String(summary)).toContain('before the fault “crash” and the fault “cut”.')
  })

  it('is unknown if an acknowledged request has no reading, or if none was acknowledged', () => {
    const readings = readingsOf(() => false).slice(1)
    expect(judged(STAYS, { requests, readings })).toMatchObject({ verdict: 'unknown', unread: 1 })
    expect(judged(STAYS, { requests: [] })).toMatchObject({ verdict: 'unknown', of: 0 })
  })

  it('says when late effects were seen, and that `within` is no limit for each request', () => {
    const readings = readingsOf(
      () => false,
      (ms) => (ms > 19_000 ? { missedNs: 20e9, waitedMs: 800 } : {}),
    )
    expect(String(judged({ ...STAYS, later: {} }, { requests, readings }).summary)).toBe(
      'All 200 acknowledged order requests had their effect 800 ms after the load. The time that each one took was not measured.',
    )
  })

  it('is not ok if ids were given a second time after the fault, and never before it', () => {
    const again = (afterMs: number) =>
      readingsOf(
        () => false,
        (ms) => (ms < 8_000 ? { reissuedNs: (ms + afterMs) * 1e6 } : {}),
      )
    expect(judged(STAYS, { requests, readings: again(11_000) }, CRASH).verdict).toBe('unknown')
    expect(judged(STAYS, { requests, readings: again(100) }, CRASH).verdict).toBe('ok')
  })
})

describe('a check that nobody has written', () => {
  const verdictOf = (readings: CheckReading[], faults = CRASH) =>
    judged({ ...STAYS, isImplied: true }, { requests, readings }, faults).verdict

  it.each([
    ['the last second before the fault is gone', 'violated', (ms: number) => ms > 7_000 && ms < 8_000],
    ['what was written during the fault is gone', 'violated', (ms: number) => ms > 9_000 && ms < 10_000],
    ['everything expires after 5 s', 'unknown', (ms: number) => ms < 15_000],
    ['everything expires after 16 s', 'unknown', (ms: number) => ms < 4_000],
    ['everything expires after 10 s, which falls into the fault', 'unknown', (ms: number) => ms < 10_000],
    ['some things disappear all the time', 'unknown', (ms: number) => ms % 700 === 0],
    ['some old things disappear', 'unknown', (ms: number) => ms % 700 === 0 && ms < 9_000],
    ['nothing can be read', 'unknown', () => true],
  ])('when %s, is %s', (_, verdict, isGone) => expect(verdictOf(readingsOf(isGone))).toBe(verdict))

  it('is violated by the loss of all earlier things, once a later one has outlived them', () => {
    const aged = (ms: number) => (ms === 8_000 ? { atNs: 24e9 } : {})
    const isGone = (ms: number) => ms < 8_000
    expect([verdictOf(readingsOf(isGone)), verdictOf(readingsOf(isGone, aged))]).toEqual(['unknown', 'violated'])
  })

  it('is not violated by a store that keeps only its newest things, even if the oldest of them is from the fault', () => {
    const aged = (ms: number) => (ms === 9_500 ? { atNs: 24e9 } : {})
    expect(verdictOf(readingsOf((ms) => ms < 9_500, aged))).toBe('unknown')
  })

  it('is never violated without a fault', () => {
    const readings = readingsOf((ms) => ms === 7_900)
    expect(verdictOf(readings, [])).toBe('unknown')
  })
})

describe('at most one row', () => {
  const verdictOf = (rowsAt: (ms: number) => number) => {
    const readings = readingsOf(
      (ms) => rowsAt(ms) > 1,
      (ms) => ({ rows: rowsAt(ms) }),
    )
    return judged({ ...STAYS, kind: 'one-row' }, { requests, readings }, CRASH).verdict
  }

  it('is violated by a second row, and unknown if the query never finds one', () => {
    const all = [() => 1, (ms: number) => (ms === 9_000 ? 2 : 1), () => 0]
    expect(all.map(verdictOf)).toEqual(['ok', 'violated', 'unknown'])
  })
})

describe('at most one call', () => {
  const ONCE: PlanCheck = { ...STAYS, kind: 'one-call', link: 'a->b', call: 'POST /charges' }
  const callAt = (ms: number, more: Partial<TimedCall> = {}): TimedCall =>
    completeCall({
      ...{ link: 'a->b', request: 'POST /charges', atMs: ms + 1, tookMs: 1, ending: 'answered', status: 201 },
      ...more,
    })
  const LOST = { ending: 'injected', status: 504, fault: 'lost' } as const
  const oneEach = TIMES.map((ms) => callAt(ms, { keyHash: `k${ms}` }))
  const resultOf = (calls: TimedCall[]) => judged(ONCE, { requests, calls }, CRASH)

  it.each<[string, string, Partial<TimedCall>]>([
    ['is answered', 'violated', {}],
    ['has a new idempotency key', 'violated', { keyHash: 'new' }],
    ['loses its answer', 'violated', { ...LOST, lostAnswer: { status: 201 } }],
    ['is refused, and loses that answer', 'ok', { ...LOST, lostAnswer: { status: 409 } }],
    ['has found its row already there', 'ok', { status: undefined, isChanging: true, isEmpty: true }],
    ['has the same idempotency key', 'ok', { keyHash: 'k9000' }],
    ['never arrives', 'ok', { ending: 'injected', status: 500, fault: 'error', isWithheld: true }],
    ['is refused', 'ok', { status: 409 }],
    ['goes to another route', 'ok', { request: 'POST /refunds' }],
    ['gets no answer', 'unknown', { ending: 'given-up', status: undefined }],
  ])('with a second call that %s, is %s', (_, verdict, more) => {
    expect(resultOf([...oneEach, callAt(9_010, more)]).verdict).toBe(verdict)
  })

  it('counts a script of Redis that returns nil, since it may have written', () => {
    const script = {
      request: 'EVALSHA jobs',
      protocol: 'redis',
      status: undefined,
      isChanging: true,
      isEmpty: true,
    } as const
    const calls = [...TIMES, 9_010].map((ms) => callAt(ms, script))
    expect(judged({ ...ONCE, call: 'EVALSHA' }, { requests, calls }, CRASH).verdict).toBe('violated')
  })

  it('is not ok if one request has made two calls and an earlier one none', () => {
    const { verdict, summary } = resultOf([...oneEach.toSpliced(85, 1), callAt(9_010)])
    expect([verdict, String(summary)]).toEqual(['unknown', expect.stringContaining('first at 9.01 s')])
  })

  it('is ok if requests without a call were open at other times than the calls', () => {
    expect(resultOf(oneEach.toSpliced(85, 20)).verdict).toBe('ok')
  })

  it('is ok if requests were shed while others timed out, unless a call is left over', () => {
    const failed = { op: 'order', outcome: 'fail' as const, attempts: 1 }
    const slow = [20_000, 20_100].map((dueMs) => ({ ...failed, status: 504, dueMs, settledMs: dueMs + 500 }))
    const shed = [20_099, 20_200].map((dueMs) => ({ ...failed, status: 503, dueMs, settledMs: dueMs + 3 }))
    const verdictWith = (...timesMs: number[]) => {
      const calls = [...oneEach, ...timesMs.map((ms) => callAt(ms, { tookMs: 250 }))]
      return judged(ONCE, { requests: [...requests, ...slow, ...shed], calls }, CRASH).verdict
    }
    expect([verdictWith(20_000, 20_100), verdictWith(20_000, 20_100, 20_250)]).toEqual(['ok', 'unknown'])
  })

  it('says that it has only compared totals if a worker makes the calls', () => {
    const { verdict, summary } = resultOf(TIMES.map((ms) => callAt(ms + 50)))
    expect([verdict, String(summary)]).toEqual(['ok', expect.stringContaining('only the totals')])
  })

  it('does not blame the request for calls that come without a fault too', () => {
    expect(resultOf([...oneEach, callAt(1_010), callAt(9_010)]).verdict).toBe('unknown')
  })

  it('is unknown if no such call was seen, or if requests without one could hide a repeat', () => {
    const overlapping = requests.map((one) => ({ ...one, settledMs: one.dueMs + 150 }))
    const some = judged(ONCE, { requests: overlapping, calls: oneEach.slice(50) }, CRASH)
    expect([resultOf([]).verdict, some.verdict]).toEqual(['unknown', 'unknown'])
  })
})
