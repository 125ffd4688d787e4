/** What a check-up does with feeds, and what it says of links that carry nothing without a fault. */
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { checkedUp, type Drawn } from './drawn'

const FEEDS = inRoot('test', 'services', 'feeds', 'system.yaml')
const periods = [{ fault: null, calls: 0, sent_bytes: 0, connections: 0, requests: 45 }]
const links = ['web->events', 'web->socket'].map((link) => ({
  link,
  speaks: 'http',
  feed: true,
  used_by: null,
  periods,
}))
const CONTROL = { more: { links, unused_links: ['web->ticker'] } as unknown as Report }

const checked = (drawn: Record<string, Drawn> = {}, only = ['events']) =>
  checkedUp(FEEDS, (id) => (id === 'no-fault' ? CONTROL : (drawn[id] ?? CONTROL)), { only })
const gapsOf = async (drawn?: Record<string, Drawn>): Promise<string> =>
  (await checked(drawn)).result.not_examined!.map(({ sentence }) => sentence).join(' ')

it('a feed gets the faults that act on a connection, and none on single calls', async () => {
  const { result } = await checked({}, [])
  const faults = result.rows
    .filter(({ target }) => target?.endsWith('>events'))
    .map(({ fault, target }) => `${fault} ${target}`)
  expect(faults).toEqual(['partition web<->events', 'latency web<->events', 'reset web<->events'])
  expect(result.rows.find(({ fault }) => fault === 'dead-connections')!.target).toContain('web->events')
})

it('each feed that does not resume is a weakness of its own', async () => {
  const stopped = { values: { 'feeds.resumed': 13_000 }, places: ['web->events', 'web->socket'] }
  const { result } = await checked({ 'events-failing': stopped })
  expect(result.weaknesses!.map(({ id }) => id)).toEqual(['lost-feed:web->events', 'lost-feed:web->socket'])
  expect(result.answer).toBe('failed')
})

it('a link that a fault has brought into use is not called unused', async () => {
  expect(await gapsOf()).toContain('No request used web->ticker.')
  const gaps = await gapsOf({ 'events-down': { more: { unused_links: [] } } })
  expect(gaps).toContain('web->ticker carried traffic only during faults (events-down)')
  expect(gaps).not.toContain('No request used web->ticker.')
})
