/** A small database that speaks HTTP. It finishes each query, also for callers that have given up. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { env, failure } from '../shop/http.mjs'
import { pool, priceOf, serveGracefully } from './parts.mjs'

/** With two workers, that is ten queries with reviews a second. */
const QUERY_MS = { plain: 2, withReviews: 200 }
const LEASE_MS = 3000

const workers = pool(2, 'query workers', { waitingMax: 40 })
const query = (answer, ms = QUERY_MS.plain) => workers.use(() => delay(ms).then(answer))

const orders = new Map()
const unmailed = new Set()
const keys = new Set()
const lease = { holder: 'stock1', renewedMs: Date.now() + LEASE_MS }

/** Each change is written to the journal, from which a restart rebuilds the data. */
const changes = {
  order({ order }) {
    orders.set(order.id, { ...order, charges: 0 })
    unmailed.add(order.id)
  },
  charge({ order, key }) {
    orders.get(order).charges++
    if (key) keys.add(key)
  },
  receipts: ({ orders: ids }) => ids.forEach((id) => unmailed.delete(id)),
  lease: ({ holder }) => (lease.holder = holder),
}
const journal = existsSync(env.JOURNAL) ? readFileSync(env.JOURNAL, 'utf8').split('\n').slice(0, -1) : []
for (const [kind, values] of journal.map((line) => JSON.parse(line))) changes[kind](values)

function change(kind, values) {
  changes[kind](values)
  appendFileSync(env.JOURNAL, `${JSON.stringify([kind, values])}\n`)
  return { isNew: true }
}

serveGracefully({
  'GET /health': () => ({ ok: true, ...workers.state(), orders: orders.size, unmailed: unmailed.size }),
  'GET /books': (book) => query(() => ({ price: priceOf(book) })),
  'GET /books-with-reviews': (book) => query(() => ({ price: priceOf(book), reviews: [] }), QUERY_MS.withReviews),
  'GET /orders': (id) => query(() => stateOf(id)),
  'POST /orders': (_, order) => query(() => change('order', { order })),
  'POST /charges': (_, charge) => query(() => (keys.has(charge.key) ? { isNew: false } : change('charge', charge))),
  'GET /unmailed': () => [...unmailed],
  'POST /receipts': (_, receipts) => change('receipts', receipts),
  'POST /leases': (_, { name }) => {
    if (name !== lease.holder && Date.now() - lease.renewedMs > LEASE_MS) change('lease', { holder: name })
    if (name === lease.holder) lease.renewedMs = Date.now()
    return { holder: lease.holder }
  },
})

function stateOf(id) {
  if (!orders.has(id)) throw failure(404, 'no such order')
  return { ...orders.get(id), mailed: !unmailed.has(id) }
}
