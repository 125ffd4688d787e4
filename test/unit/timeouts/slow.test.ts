/** Which answers of a slow dependency count as lost. */
import { expect, it } from 'vitest'
import type { RoundCall, Sending, Target } from '@shared/run/records/round'
import { slowAnswers } from '@shared/timeouts/slow-answers'
import { measureSlow } from '../../../src-main/timeouts/analysis/slow'
import type { Survey } from '../../../src-main/timeouts/analysis/survey'
import { traceRound } from '../../../src-main/timeouts/analysis/traces'

const [OUTER, INNER] = [
  { link: 'edge->web', call: 'POST /orders' },
  { link: 'web->pay', call: 'POST /charges' },
]
const HEALTH = { link: 'edge->web', call: 'GET /health' }
const target = { ...INNER, request: 'order', outer: [OUTER], isLate: false } as Target

/** @param waitedMs returns how long the caller waits for an answer that takes this long. It never closes the connection */
function lostWith(waitedMs: (delayMs: number) => number, others: Partial<RoundCall>[] = []): number | undefined {
  const background = new Set([`${HEALTH.link} ${HEALTH.call}`])
  const asked = slowAnswers(200).map((slow) => {
    const tookMs = waitedMs(slow.delayMs)
    const question = { kind: 'slow', target, slow: { ...slow, latencyMs: 200 } }
    const sending = { request: 'order', to: 'edge', atMs: 0, answer: { outcome: 'ok', tookMs: tookMs + 4 }, question }
    const calls = [
      { ...OUTER, atMs: 1, tookMs: tookMs + 2 },
      ...others,
      { ...INNER, atMs: 2, tookMs: slow.delayMs, hitFor: 0 },
    ]
    const answered = calls.map((call) => ({ ending: 'answered', ...call }) as RoundCall)
    return traceRound({ sendings: [sending as Sending], calls: answered, tookMs: 1_000 }, background).traces[0]!
  })
  return measureSlow({ asked, requests: new Map([['order', { keys: background }]]) } as unknown as Survey, target)?.lost
}

it('an answer that arrives after the caller has gone on is lost', () => {
  expect(lostWith((ms) => Math.min(ms, 187))).toBe(0.01)
})

it('a health check that arrives with a call does not make its answer a lost one', () => {
  expect(lostWith((ms) => ms, [{ ...HEALTH, atMs: 1.5, tookMs: 2, isBackground: true }])).toBe(0)
})
