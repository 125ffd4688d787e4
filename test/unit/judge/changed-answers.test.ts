/** A run says which successful answers it could not judge, and counts the errors of GraphQL on a link as failures. */
import { expect, it } from 'vitest'
import type { ComparedAnswers } from '@shared/run/records/answers'
import { atNs, expectation } from './run'
import { type Call, FROM_MS, judgeShop, ofOrders } from './shop'

const GARBLED: Call = { ending: 'injected', status: 200, fault: 'f', lostAnswer: { status: 200 } }
const NO_PRICE = { departures: [{ how: 'missing', field: 'price', answers: 80 }] } satisfies Partial<ComparedAnswers>
const FREE = { departures: [{ how: 'blank', field: 'price', answers: 80 }] } satisfies Partial<ComparedAnswers>

const judged = (call: Call, compared: Partial<ComparedAnswers>) =>
  judgeShop({
    course: ofOrders(() => ({ calls: [call] })),
    plan: { expect: [expectation('availability', '>= 99%', 0.99)] },
    events: [
      {
        ...{ kind: 'answers', atNs: atNs(FROM_MS), op: 'order', fault: 'f' },
        ...{ answers: 80, unjudged: 0, departures: [], ...compared },
      },
    ],
  }).report

it.each<[string, Call, Partial<ComparedAnswers>, string[]]>([
  ['a missing field after a garbled call', GARBLED, NO_PRICE, ['unjudged-content']],
  ['a price of 0 after a garbled call', GARBLED, FREE, ['unjudged-content']],
  ['a page after a garbled call', GARBLED, { unjudged: 80 }, ['unjudged-content']],
  ['a page of a request that makes no such call', GARBLED, { op: 'search', unjudged: 80 }, []],
  ['a missing field under another fault', {}, NO_PRICE, ['changed-answers']],
  ['a 0 under another fault', {}, FREE, []],
  ['a page under another fault', {}, { unjudged: 80 }, []],
])('%s leaves these blind spots, and the run holds', (_, call, compared, kinds) => {
  const { blind_spots = [], verdict } = judged(call, compared)
  expect([verdict, blind_spots.map(({ kind }) => kind)]).toEqual(['HELD', kinds])
})

it('names the request and the field before the good news', () => {
  expect(String(judged({}, NO_PRICE).summary)).toMatch(
    /^HELD: Not everything was judged\. .* order .*price was missing/,
  )
})

it.each([
  ['GraphQL error INTERNAL_SERVER_ERROR', 80],
  ['GraphQL error NOT_FOUND', 0],
])('a link whose calls get a 200 with %s has %i failed calls', (error, failed) => {
  const { links } = judged({ status: 200, error }, {})
  const period = links!.find(({ link }) => link === 'web->payments')!.periods.find(({ fault }) => fault === 'f')
  expect(period).toMatchObject({ failed, errors: { [error]: 80 } })
})
