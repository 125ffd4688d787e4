/** What precedes a comparison of values that starts from the measurement of a check-up. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { assumedLatencyMs } from '@shared/plan/timeout-values'
import { checkedPlan, timeoutsPlanText } from '../../../src-main/plans/system-plan'
import { planFirstMeasurement } from '../../../src-main/studies/compare/first-measurement'
import { judgeRecord } from '../../records/judged'
import { REPOSITORY } from '../../records/records'

const { report } = judgeRecord('timeouts/failures')
const { links } = report.timeouts!
const timeoutOf = (link: string) => links.find((one) => one.link === link)!.timeout_ms

/** @param variables are added to those of web */
function firstFor(link: string, variables: Record<string, unknown>, { isEdited = false, ask = 'failures' } = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'first-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  cpSync(join(REPOSITORY, 'test', 'services', 'failures'), dir, { recursive: true })
  const system = join(dir, 'system.yaml')
  const lines = Object.entries(variables).map(([name, value]) => `      ${name}: ${String(value)}\n`)
  writeFileSync(system, readFileSync(system, 'utf8').replace('    env:\n', `    env:\n${lines.join('')}`))
  const { text } = checkedPlan(timeoutsPlanText({ system, set: [`timeouts.ask=${ask}`] }, dir), dir)
  const startedAt = new Date(Date.now() + (isEdited ? -60_000 : 60_000)).toISOString()
  const first = planFirstMeasurement({ report, startedAt }, text, link)!
  return { why: String(first.why), section: checkedPlan(first.planText, dir).plan.timeouts! }
}

it('a variable with the value of the timeout is proven first, on all links that it may set', () => {
  const { why, section } = firstFor('web->prices', { WAIT_TIMEOUT_MS: timeoutOf('web->prices') })
  expect(why).toBe('The lab first checks whether WAIT_TIMEOUT_MS sets this timeout.')
  expect(section).toMatchObject({ ask: 'figures', requests: expect.arrayContaining(['price']) })
  expect(section.links).toEqual(expect.arrayContaining(['web->prices', 'web->reviews']))
  expect(section.requests).not.toContain('fatal')
})

it('nothing is measured for a timeout that no variable has, or whose variable a full measurement has ruled out', () => {
  expect(() => firstFor('web->prices', { OTHER_TIMEOUT_MS: 77_000 })).toThrow(/probably in the code/)
  const lookalike = { WAIT_TIMEOUT_MS: timeoutOf('web->prices') }
  expect(() => firstFor('web->prices', lookalike, { ask: 'figures' })).toThrow(/probably in the code/)
})

it('a link without a timeout gets advice, and is measured again after an edit', () => {
  const { link } = links.find((one) => one.timeout_ms === null)!
  expect(() => firstFor(link, {})).toThrow(/showed no timeout/)
  expect(firstFor(link, {}, { isEdited: true }).why).toMatch(/^system\.yaml has changed/)
})

it('the assumed latency is 100 ms, or more for a call that is slow even on this computer', () => {
  const taking = (usual_ms: number) => ({
    ...report.timeouts!,
    links: links.map((one) => ({ ...one, calls: one.calls.map((call) => ({ ...call, usual_ms })) })),
  })
  expect([2, 50, 170].map((ms) => assumedLatencyMs(taking(ms), 'web->prices'))).toEqual([100, 100, 400])
})
