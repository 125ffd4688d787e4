// The latency of one operation, which the judge and the live figures share.
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { latencyOf } from '@shared/run/figures/latency'
import { noDescriptions } from '@shared/descriptions/in-plan'

const planWith = (load: string) =>
  parsePlan(`faultline: 1\ntitle: T\nload: ${load}\nexpect: [{ metric: lost_writes, is: "== 0" }]\n`, noDescriptions)
    .plan!
const after = (ms: number, outcome: 'ok' | 'fail' | 'unknown', client = 'c1') => ({
  client,
  outcome,
  intended_ns: 5e9,
  settled_ns: 5e9 + ms * 1e6,
})

it("a request without a successful answer counts at its client's time limit, or longer if it took longer", () => {
  const latency = latencyOf(planWith('{ rate: 10/s, client: { readTimeout: 1s } }'))
  expect(latency(after(3, 'ok'))).toBe(3)
  expect(latency(after(1200, 'ok'))).toBe(1200)
  expect(latency(after(3, 'fail'))).toBe(1000)
  expect(latency(after(300, 'unknown'))).toBe(1000)
  expect(latency(after(1040, 'unknown'))).toBe(1040)
})

it('each client group has its own time limit', () => {
  const latency = latencyOf(
    planWith(
      '[{ name: web, rate: 10/s, client: { readTimeout: 500ms } }, { name: batch, rate: 10/s, client: { readTimeout: 4s } }]',
    ),
  )
  expect([latency(after(3, 'fail', 'web/c1')), latency(after(3, 'fail', 'batch/c12'))]).toEqual([500, 4000])
})
