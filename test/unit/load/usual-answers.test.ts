/** The load learns what a request's answers have in common before the faults, and compares later ones. */
import { randomBytes } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { GARBLED, isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExchangeResult } from '../../../src-main/load/attempt'
import { NamedRequests } from '../../../src-main/load/named/requests'
import { UsualAnswers } from '../../../src-main/load/named/usual-answers'
import { serviceOf, usersOf, workloadOf } from './named-setup'

type Body = unknown | ((count: number) => unknown)

const UNAVAILABLE = 'Service Unavailable (injected by Faultline)'
const TIDE = { metres: 1.4, station: { name: 'Dover' }, warnings: [{ text: 'fog' }], note: null }
const EACH = 12

/** Sends a request before and during a fault. A body that begins with `<` is a page. @param after null = no fault */
async function compared(before: Body, after: Body, checks = '') {
  let count = 0
  const service = await serviceOf(() => {
    const chosen = count < EACH || after === null ? before : after
    const body: unknown = typeof chosen === 'function' ? chosen(count) : chosen
    count++
    return [200, body, { 'Content-Type': String(body).startsWith('<') ? 'text/html' : 'application/json' }]
  })
  const usual = new UsualAnswers()
  const send = usersOf(workloadOf(`requests: { tide: { http: GET /, ${checks} } }`), [service], { usual })
  const results = []
  for (let sent = 0; sent < 2 * EACH; sent++) {
    await nextTurn()
    if (sent === EACH && after !== null) usual.noteFault('garbled', true)
    results.push(await send('tide'))
  }
  const { departures = [], unjudged = 0 } = usual.results()[0]?.compared ?? {}
  return {
    wrong: results.filter(isWrongAnswer).length,
    departures: departures.map(({ how, field, answers }) => `${how} ${field} ${answers}`),
    unjudged,
  }
}

const AS_USUAL = { wrong: 0, departures: [], unjudged: 0 }

describe('an answer is wrong', () => {
  it.each([
    { error: GARBLED },
    { error: UNAVAILABLE },
    { error: GARBLED, station: { name: 'Dover' } },
    { ...TIDE, station: { error: GARBLED } },
    { ...TIDE, station: { name: `{"error":"${GARBLED}"}` } },
    { ...TIDE, warnings: [{ error: GARBLED }] },
    `<p>${GARBLED}</p>`,
  ])('if the error of the lab stands in place of its content: %j', async (body) => {
    expect((await compared(TIDE, body)).wrong).toBe(EACH)
  })

  it('even if the request checks another field', async () => {
    expect((await compared(TIDE, { ...TIDE, station: { error: GARBLED } }, 'has: metres')).wrong).toBe(EACH)
  })

  it('if it is broken JSON', async () => expect((await compared(TIDE, '{"metres":undefined}')).wrong).toBe(EACH))
})

it.each([
  [{ station: { name: 'Dover' }, warnings: [] }, 'missing metres 12'],
  [{ ...TIDE, metres: null }, 'null metres 12'],
  [{ ...TIDE, metres: 'high' }, 'type metres 12'],
  [{ ...TIDE, metres: 0 }, 'blank metres 12'],
  [{ ...TIDE, warnings: [{ text: 'wind NaN' }] }, 'undefined warnings[].text 12'],
  [{ ...TIDE, metres: undefined, error: UNAVAILABLE }, 'missing metres 12'],
  ['<h1>Back soon</h1>', 'type  12'],
])('an answer that may be a fallback stays good, and is counted: %j', async (body, departure) => {
  expect(await compared(TIDE, body)).toMatchObject({ wrong: 0, departures: [departure] })
})

describe('nothing is reported', () => {
  it.each([
    ['an empty list', TIDE, { ...TIDE, warnings: [] }],
    ['a new field, and a value in place of null', TIDE, { ...TIDE, isStale: true, note: 'cached' }],
    ['a fallback that quotes the error', TIDE, { ...TIDE, note: GARBLED, error: UNAVAILABLE }],
    ['an optional field', (count: number) => (count % 3 ? TIDE : { metres: 2 }), { metres: 2 }],
    ['a value that was null before', (count: number) => ({ metres: count % 4 || null }), { metres: null }],
    ['a rare variation that was not seen before', TIDE, (count: number) => (count % 9 ? TIDE : { metres: null })],
    ['keys that are ids', (count: number) => ({ [count]: true }), { 99: true }],
    ['a text that is always the same', '<p>Thanks</p>', '<p>Thanks</p>'],
    ['a change without a fault', (count: number) => (count < EACH ? TIDE : {}), null],
  ])('for %s', async (_, before, after) => expect(await compared(before, after)).toEqual(AS_USUAL))

  it('for a fallback that passes the checks of its request', async () => {
    expect(await compared(TIDE, { station: {}, error: GARBLED }, 'has: station')).toEqual(AS_USUAL)
    expect(await compared('<h1>Tides</h1>', `<h1>Tides</h1>${UNAVAILABLE}`, 'contains: Tides')).toEqual(AS_USUAL)
  })
})

it('a departure that is too rare to rule out chance, but hits all answers until then, counts as not judged', async () => {
  const after = (count: number) => (count < EACH + 2 ? { ...TIDE, metres: null } : TIDE)
  expect(await compared(TIDE, after)).toEqual({ ...AS_USUAL, unjudged: 2 })
})

it('pages that vary count as not judged', async () => {
  const page = (count: number): string => `<p>${count}</p>`
  expect(await compared(page, page)).toEqual({ ...AS_USUAL, unjudged: EACH })
})

it('a compressed answer of which only the beginning was kept counts as not judged', async () => {
  const packed = gzipSync(JSON.stringify({ noise: randomBytes(100_000).toString('hex') }))
  const service = await serviceOf(() => [200, packed, { 'Content-Encoding': 'gzip' }])
  const usual = new UsualAnswers()
  usual.noteFault('garbled', true)
  await usersOf(workloadOf('requests: { tide: GET / }'), [service], { usual })('tide')
  expect(usual.results()).toMatchObject([{ compared: { answers: 1, unjudged: 1 } }])
})

it('the value of a client program is compared too', () => {
  const usual = new UsualAnswers()
  usual.noteFault('garbled', true)
  const requests = new NamedRequests(workloadOf('requests: { tide: GET / }'), 1, undefined, undefined, usual)
  const answer = { outcome: 'ok', value: { error: GARBLED } }
  const attempt = { kind: 'answer', status: 0, body: JSON.stringify(answer), ofProgram: answer, endNs: 1 }
  const verdict = requests.all[0]!.judge.verdictOf(attempt as unknown as ExchangeResult, new Map())
  expect(isWrongAnswer(verdict)).toBe(true)
})
