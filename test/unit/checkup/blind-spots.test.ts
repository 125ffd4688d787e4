/** What a check-up makes of the blind spots of its runs. */
import { expect, it } from 'vitest'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { verdictOf } from '@shared/checkup/document/weaknesses'
import type { BlindSpot } from '@shared/run/blind-spots'
import { blindSpotsIn } from '../../../src-main/checkup/blind-spots'
import { renderCheckupJunit } from '../../../src-main/report/junit'
import { markdownOf } from '../../../src-main/report/markdown'
import { model } from '../report/model'
import { checkedUp } from './drawn'

const DROPPED: BlindSpot = {
  kind: 'undelivered-writes',
  names: ['order'],
  link: 'orders->payments',
  sentence: 'Dropped.',
}
const unchecked = (n: number): BlindSpot => ({
  kind: 'unchecked-writes',
  names: ['order'],
  sentence: `Unchecked ${n}.`,
})

const withSpots = (spots: BlindSpot[], isStrict = false) =>
  checkedUp(
    'shop',
    (id) => ({ requests: { order: {} }, ...(id === 'payments-down' && { more: { blind_spots: spots } }) }),
    { only: ['payments-down', 'payments-silent'], isStrict },
  )

it('a fault that may have lost writes is not survived, and the first page begins with it', async () => {
  const { result, row } = await withSpots([DROPPED])
  expect([row('payments-down').state, row('payments-silent').state]).toEqual(['unverified', 'survived'])
  expect(verdictOf(result)).toMatchObject({
    tone: 'weak',
    headline: 'PARTLY JUDGED',
    sentence: expect.stringMatching(
      /^Not everything was judged\. Dropped\. .*system survived 1 of 2 faults\. 1 could not be judged\. Not fully examined: 1 experiment,/,
    ),
  })
  const { services, requests } = result.matrix!
  expect(requests.find(({ name }) => name === 'order')!.cells[services.indexOf('payments')]).toBe('unverified')
  expect(markdownOf(describeCheckup(result))).not.toContain('Nothing needs fixing')
})

it('only a strict check-up is kept from passing by it, and none by writes that are merely unchecked', async () => {
  const answerOf = async (spot: BlindSpot, isStrict: boolean) => (await withSpots([spot], isStrict)).result.answer
  expect(await answerOf(DROPPED, false)).toBe('passed')
  expect(await answerOf(DROPPED, true)).toBe('open')
  expect(await answerOf(unchecked(1), true)).toBe('passed')
})

it('the page has each of many blind spots once', async () => {
  const { result } = await withSpots([1, 2, 3, 4, 5].map(unchecked))
  expect(verdictOf(result)).toMatchObject({ sentence: expect.stringContaining('Unchecked 3. 2 more are listed') })
  expect(markdownOf(describeCheckup(result)).match(/Unchecked \d/g)).toHaveLength(5)
  expect(renderCheckupJunit(result)).toContain('<skipped message="Not everything was judged. Unchecked 1.')
})

it('a request that was seen not to use a link has lost no write on it', () => {
  const requests = [
    { name: 'order', calls: [{ link: 'orders->payments' }] },
    { name: 'rate', calls: [{ link: 'orders->stock' }] },
  ]
  const namesLeft = (names: string[], link = DROPPED.link) =>
    blindSpotsIn([{ report: { ...model.report, blind_spots: [{ ...DROPPED, names, link }] } }] as never, {
      description: null,
      timeouts: { requests } as never,
    }).map((spot) => spot.names)
  expect([namesLeft(['order', 'rate']), namesLeft(['rate'])]).toEqual([[['order']], []])
  expect(namesLeft(['rate'], 'relay->queue')).toEqual([['rate']])
})
