/** What a check-up calls survived, and what it doesn't. The shop promises that an order needs payments. */
import { describe, expect, it } from 'vitest'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { markdownOf } from '../../../src-main/report/markdown'
import { checkedUp, type Drawn } from './drawn'
import { type DrawnCall, drawTimeouts, FAILED, GOOD, WRONG } from './drawn-facts'

async function rowOf(id: string, drawn: Drawn, ofOthers: Record<string, Drawn> = {}) {
  const all: Record<string, Drawn> = {
    'no-fault': { more: { goodput: { asked_per_s: 45 } } },
    [id]: drawn,
    ...ofOthers,
  }
  const { row, result, variants } = await checkedUp('shop', (own) => all[own], {
    only: [id, ...Object.keys(ofOthers)],
  })
  return { ...row(id), said: `${row(id).sentence}`, page: markdownOf(describeCheckup(result)), result, variants }
}

const REFUSED = { good: 0, error: { error: '503', status: 503, requests: 45 } }
const viewsFail = (values = {}): Drawn => ({
  requests: { view: REFUSED },
  values: { 'unavailability.longest view': 3_000, ...values },
})

it('the crash of the only replica is a single point of failure, and tells what was forgotten', async () => {
  const errors = [{ error: '404 no such order', status: 404, requests: 12 }]
  const down = { good: 0, error: { error: 'refused', requests: 45 } }
  const more = { by_request: [{ name: 'view', errors }] }
  const { state, said, page } = await rowOf('gateway-dies', { backMs: 3_200, requests: { view: down }, more })
  expect(state).toBe('single-point')
  expect(said).toMatch(/^gateway has only one replica.* failed for 3\.20 s.* Afterwards, 12 view requests got “404 no/)
  expect(page).toContain('users noticed 1 of 1 fault')
  expect(page).toMatch(/NO FINDINGS.*Expected, and not counted.*single-point:gateway/s)
})

it('the outage of a power cut is unavoidable, and no weakness', async () => {
  const draw = (id: string) => (id === 'power-cut' ? { backMs: 3_500 } : undefined)
  const { row, result } = await checkedUp('etcd', draw, { only: ['power-cut'] })
  expect(row('power-cut').state).toBe('unavoidable')
  expect(markdownOf(describeCheckup(result))).toMatch(
    /NO FINDINGS.*No weakness was found, but users noticed 1 of 2 faults\. 1 caused an unavoidable/s,
  )
})

describe('a request that needs the broken service', () => {
  it('may fail, which is not surviving', async () =>
    expect((await rowOf('payments-failing', { requests: { order: REFUSED } })).state).toBe('promised'))

  it('may not get a wrong answer', async () => {
    const more = { by_request: [{ name: 'order', errors: [{ error: '201, but paid is false', status: 201 }] }] }
    const { finding, said } = await rowOf('payments-failing', { values: { 'wrong_answers order': 45 }, more })
    expect(finding).toBe('wrong-answers')
    expect(said).toContain('(201, but paid is false)')
  })
})

it('a long pause between requests that were all good is no outage', async () => {
  const more = { by_request: [{ name: 'view', errors: [], requests: { total: 90 }, availability: { requests: 1 } }] }
  const { state } = await rowOf('payments-down', { values: { 'unavailability.longest view': 3_000 }, more })
  expect(state).toBe('survived')
})

it('one wrong answer hides no outage', async () => {
  const { findings } = await rowOf('payments-down', viewsFail({ 'wrong_answers view': 1 }))
  expect(findings.map(({ finding }) => finding)).toEqual(['wrong-answers', 'outage'])
})

it.each([
  [45, 'survived'],
  [44, 'survived'],
  [42, 'found'],
  [40, 'found'],
])('a request that has to go on working, with %d good answers of 45: %s', async (good, state) => {
  const drawn = { requests: { view: { good } }, values: { 'availability view': good / 45 } }
  expect((await rowOf('payments-failing', drawn)).state).toBe(state)
})

describe('`needs` is advised', () => {
  const viewGets = (user: DrawnCall['user']) => {
    const timeouts = drawTimeouts({
      view: [{ link: 'gateway->orders', user, inner: [{ link: 'orders->payments', user }] }],
    })
    return { timeouts: { more: { timeouts } } }
  }

  it('for a quick error of a single request', async () =>
    expect((await rowOf('payments-down', viewsFail(), viewGets(FAILED))).page).toContain('view: [orders, payments]'))

  it.each([
    ['a wrong answer', WRONG],
    ['a request that fails only under load', GOOD],
  ])('not for %s', async (_, user) =>
    expect((await rowOf('payments-down', viewsFail(), viewGets(user))).result).not.toHaveProperty('likely_needs'),
  )
})

it('an unused link is named, and gets no run', async () => {
  const draw = (id: string) => (id === 'no-fault' ? { more: { unused_links: ['orders->payments'] } } : undefined)
  const { result, variants } = await checkedUp('shop', draw, {
    only: [...['down', 'silent', 'slow', 'failing'].map((what) => `payments-${what}`), 'stock-slow'],
  })
  expect(variants).toEqual(['no-fault', 'stock-slow'])
  expect(result.rows.filter(({ id }) => id.startsWith('payments')).map(({ state }) => state)).toEqual(
    Array(4).fill('not-exercised'),
  )
  expect(markdownOf(describeCheckup(result))).toMatch(/survived 1 of 1 fault\. 4 other faults were not exercised/)
})

it('a check-up in which no request has met a fault has no answer', async () => {
  const { state, runs, result } = await rowOf('payments-slow', { notShown: 'Not exercised', unexercised: true })
  expect([state, runs.length, result.answer]).toEqual(['not-exercised', 1, 'open'])
})
