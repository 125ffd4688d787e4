/** Requests that a fault ends while they are in flight. Each takes 300 ms, and the fault is requested at 16.98 s. */
import { expect, it } from 'vitest'
import { recoveryOf } from '@shared/result/facts/recovery'
import { keyFigures } from '@shared/result/outcome'
import { FROM_MS, judgeShop, REFUSED } from './shop'

const REQUESTED_MS = FROM_MS - 20

/** @param isKilled by the time at which a request was due */
const judged = (isKilled: (ms: number) => boolean) =>
  judgeShop({
    orderEvery: 1,
    fault: { kind: 'rolling-restart', node: 'payments', requestedMs: REQUESTED_MS },
    course: (_op, ms) => (isKilled(ms) ? { ...REFUSED, tookMs: REQUESTED_MS + 5 - ms } : { tookMs: 300 }),
  }).report

it('are an impact, although they ended before the fault was acknowledged', () => {
  const report = judged((ms) => ms > 16_700 && ms <= REQUESTED_MS && ms % 40 === 0) // those of one of two replicas
  expect(report.faults[0]).toMatchObject({ onset_ms: FROM_MS, censored_at_ms: null })
  expect(keyFigures(report)[2]!.value).toBe(280)
})

it('are no impact if they succeed, or if a single one fails', () => {
  for (const report of [judged(() => false), judged((ms) => ms === 16_900)])
    expect(recoveryOf(report.faults[0]!)).toEqual({ kind: 'no impact' })
})
