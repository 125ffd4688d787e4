/** Runs whose warm-up lasted until steady are judged by what they recorded of it. */
import { expect, it } from 'vitest'
import { reasonOf } from '@shared/result/outcome'
import { isUsable } from '@shared/run/evidence'
import type { RunEvent } from '@shared/run/records/event'
import type { WarmUp } from '@shared/run/records/warm-up'
import { judge } from '../../../src-main/judge/judge'
import { atNs, crash, expectation, fault, load, plan, records, REFUSED, role } from './run'

const FIXED = plan({ timeline: [crash('a', 0)], expect: [expectation('availability', '>= 50%', 0.5)] })
const OPEN = {
  ...FIXED,
  phases: { ...FIXED.phases, warmupMs: 1_000, steadyWithinMs: 5_000 },
  loads: [{ ...FIXED.loads[0]!, ratePerS: 400 }],
}
const LEADER = role(-500, 'n1', 'leader', 1, 'n1')
const COMMON = { ms: 5_000, limit_ms: 5_000, rates: { client: 100 } }
const TROUBLE = { rate_per_s: 400, request: 'page', service: 'web', requests: 50, within_ms: 500 }

const ended = (warmUp: WarmUp): RunEvent => ({ atNs: atNs(4_950), kind: 'warmed-up', warmUp })

it('gives the figures of a plan with that length and that rate, and says why the rate was lowered', () => {
  const overload = { ...TROUBLE, failed: 0, late: 40, error: null, answered_per_s: 200 }
  const warmUp: WarmUp = { end: 'steady', ...COMMON, overload }
  const baseline: RunEvent = { atNs: atNs(5_000), kind: 'phase', phase: 'baseline' }
  const events = [
    LEADER,
    ended(warmUp),
    baseline,
    ...fault('a', { requested: 15_000, acknowledged: 15_000, observed: 15_000, undone: 20_000 }),
  ]
  const operations = load((_, ms) => (ms < 4_000 || (ms >= 15_000 && ms < 16_000) ? REFUSED : {}))
  const [open, fixed] = [OPEN, FIXED].map((one) => judge(records({ events, operations }), one).report)
  expect({ ...open, linearizable: null }).toEqual({ ...fixed, linearizable: null })
  expect(open).toMatchObject({ warm_up: warmUp, requests: { total: 4_500 } })
  expect(String(open!.summary)).toContain(
    'The load was lowered to 100 requests/s. At 400 requests/s, the system served 200 a second, and 80 % of the page requests took longer than 500 ms.',
  )
})

it('gives one reason for a run that ended because the system stayed bad', () => {
  const trouble = { ...TROUBLE, failed: 12, late: 5, error: '502' }
  const operations = load((_, ms) => (ms < 5_050 ? REFUSED : null))
  const { report } = judge(records({ events: [LEADER, ended({ end: 'bad', ...COMMON, trouble })], operations }), OPEN)
  expect([report.verdict, isUsable(report), report.requests.total]).toEqual(['INCONCLUSIVE', false, 0])
  expect(String(reasonOf(report))).toBe(
    'web was still bad before any fault, after 5 s of warm-up: at 400 requests/s, 34 % of the page requests failed or took longer than 500 ms, and the commonest error was "502".',
  )
})

it('counts no request of a run that was killed in its warm-up', () => {
  const operations = load((_, ms) => (ms < 4_000 ? {} : null))
  expect(judge(records({ closing: null, operations }), OPEN).report.requests.total).toBe(0)
})

it('counts no request of a playground that was stopped in its warm-up, whose stored plan has a short one', () => {
  const stored = { ...FIXED, phases: { ...FIXED.phases, warmupMs: 1_000 } }
  const operations = load((_, ms) => (ms < 4_950 ? {} : null))
  const events = [LEADER, ended({ end: 'cut', ...COMMON })]
  expect(judge(records({ events, operations }), stored).report.requests.total).toBe(0)
})
