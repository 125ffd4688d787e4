/** What a description accepts is still shown but doesn't fail its check-up, and a strict one fails on everything else. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { message } from '@shared/languages/message'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { compareCheckups, describeCheckupChanges } from '@shared/checkup/document/changes'
import type { Effects } from '@shared/call-by-call/effects'
import type { Checkup } from '@shared/checkup/checkup'
import { withAccepted } from '@shared/checkup/accepted'
import { summaryOfDocument } from '../../../src-main/cli/summary'
import { csvOf } from '../../../src-main/report/csv'
import { renderCheckupJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'
import { checkedUp, type Draw, type Drawn } from './drawn'
import { type DrawnRequests, drawTimeouts, WRONG } from './drawn-facts'

const SHOP = readFileSync(inRoot('resources/systems/shop.yaml'), 'utf8')
const REFUSED = { good: 0, error: { error: '503', status: 503, requests: 45 } }

const OUTAGE: Drawn = { requests: { view: REFUSED }, values: { 'unavailability.longest view': 3_000 } }
const STUCK: Drawn = { values: { 'recovery.from_heal': 13_000 } }
const measured = (requests: DrawnRequests): Drawn => ({ more: { timeouts: drawTimeouts(requests) } })

/** @param accepted the lines that are added to the description of the shop */
async function shop(drawn: Record<string, Drawn> | Draw, accepted = '', options: Parameters<typeof checkedUp>[2] = {}) {
  const file = join(newFolder(), 'shop.yaml')
  writeFileSync(file, `${SHOP}\n${accepted}\n`)
  const draw: Draw = typeof drawn === 'function' ? drawn : (id) => drawn[id]
  return (await checkedUp(file, draw, { only: ['payments-down', 'stock-down'], ...options })).result
}

const pageOf = (result: Checkup): string => summaryOfDocument(describeCheckup(result), 500)
const failuresOf = (result: Checkup): number => Number(/failures="(\d+)"/.exec(renderCheckupJunit(result))![1])
/** Returns the lines that the page offers, with a reason. */
const pasted = (result: Checkup): string =>
  /^accepted:\n(?: {2}- .*\n)+/m.exec(pageOf(result))![0].replaceAll('""', 'ticket 12')

describe('the lines that the result offers', () => {
  it('accept a severe weakness, which every format still shows with its reason', async () => {
    const before = await shop({ 'payments-down': STUCK })
    expect([before.answer, failuresOf(before)]).toEqual(['failed', 1])
    const after = await shop({ 'payments-down': STUCK }, pasted(before))
    expect([after.answer, failuresOf(after)]).toEqual(['passed', 0])
    expect(after.weaknesses).toMatchObject([{ id: before.weaknesses![0]!.id, accepted: 'ticket 12' }])
    expect(pageOf(after)).toMatch(/^\nNO NEW WEAKNESSES: 1 known weakness is accepted\./)
    const document = describeCheckup(after)
    for (const text of [pageOf(after), markdownOf(document), csvOf(document), renderCheckupJunit(after)])
      expect(text).toContain('ticket 12')
    expect(pageOf(after)).not.toContain('because: ""')
  })

  it('are refused until they have a reason', async () => {
    const lines = pasted(await shop({ 'payments-down': STUCK })).replace('ticket 12', '""')
    await expect(shop({}, lines)).rejects.toThrow('empty')
  })

  it('accept no other weakness', async () => {
    const lines = pasted(await shop({ 'payments-down': STUCK }))
    const result = await shop({ 'payments-down': STUCK, 'stock-down': STUCK }, lines)
    expect([result.answer, failuresOf(result)]).toEqual(['failed', 1])
    expect(pageOf(result)).toMatch(/^\n1 WEAKNESS: .*stock.* 1 known weakness is accepted\./)
  })

  it('accept no worse symptom of the same weakness, but a milder one', async () => {
    const strict = { isStrict: true }
    // Behind a cache, only some views fail.
    const needing = (more: object) => ({
      timeouts: measured({ view: [{ link: 'gateway->orders', inner: [{ link: 'orders->payments', ...more }] }] }),
    })
    const [some, all] = [needing({ is_cached: true }), needing({})]
    const [mild, bad] = [await shop(some), await shop(all)]
    expect(mild.weaknesses![0]!.id).toBe(bad.weaknesses![0]!.id)
    const worse = await shop(all, pasted(mild), strict)
    expect(worse).toMatchObject({ answer: 'failed', accepted: [{ state: 'exceeded' }] })
    expect(pageOf(worse)).toContain('has a worse symptom than the description accepts: outage')
    expect((await shop(some, pasted(bad), strict)).answer).toBe('passed')
  })
})

it('an entry that matches nothing is pointed out, and fails nothing', async () => {
  const result = await shop({}, 'accepted: [{ weakness: outage:db, because: old }]', { isStrict: true })
  expect(result).toMatchObject({ answer: 'passed', accepted: [{ weakness: 'outage:db', state: 'unmatched' }] })
  expect(pageOf(result)).toContain('accepts outage:db, which this check-up did not find. Not all experiments')
})

it('an entry with another id of a weakness is pointed out if its symptom is too mild', async () => {
  const timeouts = measured({ order: [{ link: 'gateway->orders', user: WRONG }] })
  const entry = 'accepted: [{ weakness: "wrong-answers:orders-failing", finding: degraded, because: old }]'
  expect(pageOf(await shop({ timeouts }, entry, { only: ['timeouts'] }))).toContain('has a worse symptom')
})

it('an entry with a typo, or with the id of an experiment, gets a suggestion and accepts nothing', async () => {
  const { id, kind } = (await shop({ 'payments-down': STUCK })).weaknesses![0]!
  const entries = [id.slice(0, -1), kind, 'payments-down'].map((weakness) => ({ weakness, because: 'known' }))
  const result = await shop({ 'payments-down': STUCK }, `accepted: ${JSON.stringify(entries)}`)
  expect(result.answer).toBe('failed')
  expect(pageOf(result).split(`Did you mean ${id}?`)).toHaveLength(entries.length + 1)
})

describe('a strict check-up', () => {
  it('fails on a weakness that is not severe, unless that is accepted', async () => {
    const usual = await shop({ 'payments-down': OUTAGE })
    const strict = await shop({ 'payments-down': OUTAGE }, '', { isStrict: true })
    const accepted = await shop({ 'payments-down': OUTAGE }, pasted(usual), { isStrict: true })
    expect([usual, strict, accepted].map((one) => `${one.answer} ${failuresOf(one)}`)).toEqual([
      'passed 0',
      'failed 1',
      'passed 0',
    ])
  })

  it('fails on a single point of failure, unless that is accepted', async () => {
    const dies = { 'gateway-dies': { backMs: 3_200, requests: { view: REFUSED } } }
    const options = { only: ['gateway-dies'], isStrict: true }
    const result = await shop(dies, '', options)
    expect([result.answer, failuresOf(result)]).toEqual(['failed', 1])
    expect((await shop(dies, pasted(result), options)).answer).toBe('passed')
  })

  it('does not fail on a finding that is not confirmed', async () => {
    const once: Draw = (id, round) => (id === 'payments-down' && round === 0 ? OUTAGE : undefined)
    const result = await shop(once, '', { isStrict: true, keepsSystems: false })
    expect(result.answer).toBe('passed')
    expect(pageOf(result)).toMatch(/^\nNOTHING CONFIRMED: 1 weakness was seen/)
  })
})

describe('the headline', () => {
  it('counts the weaknesses and names the worst, also if an experiment could not be judged', async () => {
    const drawn = { 'payments-down': OUTAGE, 'stock-down': { valid: false } }
    const result = await shop(drawn)
    expect(result.answer).toBe('open')
    expect(pageOf(result)).toMatch(/^\n1 WEAKNESS: .*payments/)
    expect(pageOf(await shop({ 'payments-down': OUTAGE, 'stock-down': STUCK }))).toMatch(
      /^\n2 WEAKNESSES: The worst is .*stock/,
    )
  })

  it('promises nothing for experiments that the budget left out', async () => {
    const result = await shop({}, '', { only: [], budgetMs: 40_000 })
    expect(result.answer).toBe('passed')
    expect(pageOf(result)).toMatch(/^\nNOTHING NEW SO FAR: .*left out \d+ faults/)
  })

  it('of an earlier version, which named no weaknesses, is followed by every experiment with its sentence', async () => {
    const { weaknesses: _, matrix: _matrix, not_examined: _gaps, ...earlier } = await shop({ 'payments-down': OUTAGE })
    expect(pageOf(earlier)).toMatch(
      /^\nWEAKNESSES FOUND: .*payments is down.*Outage.*stock is down.*Every request was good/s,
    )
    expect(pageOf(earlier)).not.toContain('accepted:')
  })
})

it('a comparison calls a weakness new or gone only if the other check-up has judged its experiment', async () => {
  const before = await shop({ 'payments-down': STUCK })
  const after = await shop({ 'stock-down': STUCK })
  const partial = await shop({}, '', { only: ['stock-down'] })
  const changes = (other: Checkup) => compareCheckups(before, other).weaknesses!.map(({ change }) => change)
  expect([after, partial, before].map(changes)).toEqual([['worse', 'better'], ['unclear'], ['same']])
  expect(markdownOf(describeCheckupChanges(before, after))).toMatch(/stock.*\| New \|.*\n.*payments.*\| Gone \|/)
})

it('an experiment that no request has met in either check-up can’t be compared', async () => {
  const result = await shop({ 'stock-down': { notShown: 'Not exercised', unexercised: true } })
  expect(compareCheckups(result, result).rows[0]).toMatchObject({ id: 'stock-down', change: 'unclear' })
})

it('a new single point of failure makes a comparison worse', async () => {
  const options = { only: ['gateway-dies'] }
  const dies = { 'gateway-dies': { backMs: 3_200, requests: { view: REFUSED } } }
  const changes = describeCheckupChanges(await shop({}, '', options), await shop(dies, '', options))
  expect(summaryOfDocument(changes)).toContain('WORSE: Weaknesses: 1 new, 0 gone.')
})

describe('too many calls on two links', () => {
  const LINKS = ['gateway->orders', 'orders->payments', 'orders->stock']
  const periods = [{ fault: null, from_ms: 0, to_ms: 1, calls: 45, requests: 45 }]
  const links = LINKS.map((link) => ({ link, speaks: 'http', used_by: null, periods }))
  const control = { requests: { order: {} }, more: { links } } as Drawn
  const callOn = (link: string, some: string[]) => ({
    link,
    ...(some.includes(link) && { after: { error: { attempts: 9, pauses_ms: Array(8).fill(1) } } }),
  })
  const storms = (...some: string[]): Record<string, Drawn> => ({
    timeouts: measured({ order: [{ ...callOn('gateway->orders', some), inner: [callOn('orders->payments', some)] }] }),
    'no-fault': control,
    'payments-failing': { values: Object.fromEntries(some.map((link) => [`calls ${link}`, 9])) },
  })
  const options = { only: ['payments-failing'], isStrict: true }

  it.each([
    ['orders->payments', 'gateway->orders', 'retry-storm:gateway->orders'],
    ['gateway->orders', 'orders->payments', 'retry-storm:orders->payments'],
    ['orders->payments', 'orders->stock', 'degraded:orders->stock@payments-failing'],
  ])('are two weaknesses, so accepting that on %s does not hide that on %s', async (known, other, id) => {
    const lines = pasted(await shop(storms(known), '', options))
    expect((await shop(storms(known), lines, options)).answer).toBe('passed')
    const { answer, weaknesses } = await shop(storms(known, other), lines, options)
    expect([answer, weaknesses!.filter((one) => !one.accepted).map((one) => one.id)]).toEqual(['failed', [id]])
  })

  it('keep the id without a link that earlier versions gave them, unless that can mean something else', async () => {
    const lines = 'accepted: [{ weakness: "degraded:payments-failing", because: known }]'
    expect((await shop(storms('orders->stock'), lines, options)).answer).toBe('passed')
    const { rows, weaknesses } = await shop(storms('orders->stock'), '', options)
    const { former_id: id, ...ofUsers } = weaknesses![0]!
    const both = withAccepted(rows, [...weaknesses!, { ...ofUsers, id: id! }], [{ weakness: id!, because: 'known' }])
    expect(both.weaknesses.map(({ accepted }) => accepted)).toEqual([undefined, 'known'])
  })
})

it('an inconclusive search can be accepted, and is still said first. No other blind spot can', async () => {
  const effects: Effects = {
    ...{ findings: [], intended: [], requests: [], not_hit: [], background: [], not_seen: [] },
    ...{
      inconclusive: message.footprints.inconclusive.nothingVisible(['order']),
      attempts: 9,
      faults_hit: 4,
      took_ms: 1,
    },
  }
  const readable: Drawn = {
    more: { links: [{ link: 'orders->payments', speaks: 'http', used_by: null, periods: [] }] },
  }
  const strict = (id: string, down: Drawn = {}) =>
    shop(
      (row, _round, { callByCall }) => (callByCall ? { more: { effects } } : row === 'stock-down' ? down : readable),
      `accepted: [{ weakness: inconclusive-search, because: known }, { weakness: ${id}, because: known }]`,
      { only: ['payments-down', 'stock-down', 'call-by-call'], isStrict: true },
    )
  const result = await strict('other')
  expect([result.answer, result.accepted![0]!.state]).toEqual(['passed', 'applied'])
  expect(pageOf(result)).toMatch(/^\nPARTLY JUDGED: Not everything was judged\..*no effect of order can be seen/)
  const dropped = { kind: 'undelivered-writes' as const, names: ['order'], link: 'orders->stock', sentence: 'Lost.' }
  expect((await strict(dropped.kind, { more: { blind_spots: [dropped] } })).answer).toBe('open')
})

it('an id that names a symptom accepts it also after its cause has been found', () => {
  const [id, former] = ['never-calls-again:orders->payments', 'no-recovery:payments']
  const weakness = { id, other_ids: [former], kind: 'never-calls-again', finding: 'no-recovery', shown_by: [] }
  const stateOf = (written: string) =>
    withAccepted([], [weakness as never], [{ weakness: written, because: 'known' }]).accepted![0]!.state
  expect([stateOf(former), stateOf(id)]).toEqual(['applied', 'exceeded'])
})
