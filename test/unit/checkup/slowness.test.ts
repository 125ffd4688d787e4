/** A system that is only slow without a fault has no weakness, because the computer may be busy. One that fails has. */
import { expect, it } from 'vitest'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { summaryOfDocument } from '../../../src-main/cli/summary'
import { type Course, judgeShop } from '../judge/shop'
import { checkedUp, examined } from './drawn'

const failing = (status: number | undefined, tookMs: number): Course => ({
  tookMs,
  failure: { error: String(status ?? 'read timeout'), ...(status && { status }) },
})
const { slos } = (await examined('shop')).plan
const LATE: Course = { tookMs: 2_000 }

/** @param courses those of the first orders among ten. The others take `usualMs` */
async function checked(courses: Course[], usualMs = 4) {
  const course = (op: string, ms: number) => (op === 'order' && courses[(ms / 100) % 10]) || { tookMs: usualMs }
  const { by_request } = judgeShop({ fault: null, course, plan: { slos } }).report
  const values = { 'availability order': by_request![0]!.availability.requests! }
  const { result } = await checkedUp('shop', () => ({ values, more: { by_request } }), { isStrict: true })
  return { answer: result.answer, page: summaryOfDocument(describeCheckup(result), 500) }
}

it.each<[string, Course[], number]>([
  ['late answers', [LATE, LATE], 4],
  ['timeouts of a gateway', [failing(504, 300)], 4],
  ['errors after a timeout, while all answers are slow', [failing(500, 210), failing(500, 210)], 90],
])('%s leave the check-up inconclusive', async (_, courses, usualMs) => {
  const { answer, page } = await checked(courses, usualMs)
  expect(answer).toBe('open')
  expect(page).toMatch(/^\nINCONCLUSIVE: Nothing could be measured: up to [12]0.% of the order requests took too long/)
})

it.each<[string, Course[], number]>([
  ['quick errors', [failing(500, 4)], 4],
  ['quick errors on a busy computer', [failing(500, 90), LATE, LATE, LATE], 90],
  ['requests that hang while the others are quick', [failing(undefined, 3_500)], 4],
])('%s are a weakness', async (_, courses, usualMs) => {
  const { answer, page } = await checked(courses, usualMs)
  expect(answer).toBe('failed')
  expect(page).toContain('The system fails even without a fault')
})
