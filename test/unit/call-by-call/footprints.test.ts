/** What belongs to the footprint of a request, and how the result says what was left out. */
import { expect, it } from 'vitest'
import { call, lostCall, Run, sent } from './recorded-attempts'

const order = call('app->db INSERT INTO orders')
const namesIn = (run: Run): string[] =>
  run.judged().requests[0]!.footprint!.effects.map(({ kind, name }) => `${kind} ${name}`)

it('a count that differs between requests without a fault is not judged', () => {
  const sendings = [1, 2, 3, 4, 5, 6, 7, 8].map((events) => sent(201, [order], { orders: 1, events }))
  const run = new Run().learns('order', sendings)
  expect(namesIn(run)).toEqual(['added orders'])
  expect(run.judged().notSeen).toContain('it differs between requests without a fault: events (db)')
})

it('a table that moves by itself is not judged', () => {
  const run = new Run(sent(200, [], { beats: 3 })).learns('order', sent(201, [order], { orders: 1, beats: 1 }))
  expect(namesIn(run)).toEqual(['added orders'])
  expect(run.judged().notSeen).toContain('it also happens without a request: beats (db)')
})

it('a table that a read changes too is not judged', () => {
  const run = new Run().learns('order', sent(201, [order], { orders: 1, visits: 1 }))
  run.learns('view', sent(200, [], { visits: 1 }), { isRead: true })
  expect(namesIn(run)).toEqual(['added orders'])
})

it.each(['sessions', 'AuditLog', 'idempotency_keys', 'session_bookings', 'blogs', 'catalog', 'blocks'])(
  '%s is judged',
  (table) => {
    expect(namesIn(new Run().learns('order', sent(201, [order], { [table]: 1 })))).toEqual([`added ${table}`])
  },
)

it('the sum of a full page is judged only if the request adds no rows, which push out others', () => {
  const namesWith = (left: Record<string, number>) => {
    const sendings = [10, 20, 30, 40].map((from) => {
      const cells = [{ row: '', column: 'sum([].total)', from, to: from + 10, writes: 1 }]
      return sent(201, [order], left, { views: [{ request: 'latest', cells }] })
    })
    return namesIn(new Run().learns('order', sendings))
  }
  expect(namesWith({})).toEqual(['shown sum([].total)'])
  expect(namesWith({ orders: 1 })).toEqual(['added orders'])
})

it('says that the update of a document which the request has just added is not seen', () => {
  const gapsOf = (left: Record<string, number>, ...names: string[]) => {
    const calls = names.map((name) => call(`app->db ${name}`, { protocol: 'mongodb', kind: 'write' }))
    const { blindSpots } = new Run().learns('order', sent(201, calls, left)).judged()
    return blindSpots.flatMap(({ names: places }) => places)
  }
  expect(gapsOf({ orders: 1 }, 'insert orders', 'update orders')).toEqual(['orders (db)'])
  expect(gapsOf({ 'shop.orders': 1 }, 'update orders', 'update orders')).toEqual(['shop.orders (db)'])
  expect(gapsOf({ orders: 2 }, 'insert orders', 'insert orders', 'update stock')).toEqual([])
})

it('background calls are listed, and are no calls of the request', () => {
  const beat = call('worker->bank POST /heartbeats')
  const { background, requests } = new Run(sent(200, [beat]))
    .learns('order', sent(201, [beat, order], { orders: 1 }))
    .judged()
  expect(background).toEqual([{ link: 'worker->bank', call: 'POST /heartbeats' }])
  expect(requests[0]!.footprint).toMatchObject({ calls: [{ call: order.call }], effects: [{ name: 'orders' }] })
})

it('a request that fails without a fault is not judged', () => {
  const judged = new Run().learns('order', [sent(201, [order], { orders: 1 }), sent(409, [])]).judged()
  expect(judged).toMatchObject({ requests: [{ footprint: null }], whyInconclusive: 'order failed without any fault' })
})

it('a run that sees no effect of a write is inconclusive, and names the store and the links that it could not read', () => {
  const unread = { stores: [] }
  const fault = { link: order.link, call: order.call, nth: 1, fault: 'lost-call' }
  const { whyInconclusive, notSeen } = new Run()
    .learns('order', sent(201, [order], {}, unread))
    .tries(sent(201, [lostCall(order)], {}, unread))
    .judged({ faults: [fault] }, ['app->broker'])
  expect(whyInconclusive).toBe('no effect of order can be seen')
  expect(notSeen).toContain('Requests write to db, whose data was not read')
  expect(notSeen).toContain('The calls on app->broker can’t be read')
})
