/** Sells tickets: stores the order, charges for it, and queues a job for the mailer. */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { env, failure, log, serve, service } from '../shop/http.mjs'
import { literal, postgresql } from '../shop/postgresql.mjs'
import { valkey } from '../shop/valkey.mjs'

const PRICE = 40
const READ_OUTBOX_EVERY_MS = 250

const hasKey = env.IDEMPOTENCY_KEY === 'true'
const hasTransaction = env.TRANSACTION === 'true'
const hasOutbox = env.OUTBOX === 'true'

const database = postgresql(env.DATABASE_URL, 5)
const queue = valkey(env.QUEUE_URL, { name: 'queue', timeoutMs: 500 })
const payments = service('payments', env.PAYMENTS_URL, { timeoutMs: 500, retries: 1 })

serve({
  'GET /health': () => ({ ok: true }),
  'GET /orders': async (id) => {
    const order = await database(`SELECT json_build_object('id', id,
      'tickets', (SELECT count(*) FROM tickets WHERE order_id = id),
      'mailed', EXISTS (SELECT FROM mails WHERE order_id = id)) FROM orders WHERE id = ${literal(id)}`)
    if (!order) throw failure(404, 'no such order')
    return JSON.parse(order)
  },
  'POST /orders': async (_, wanted, headers) => {
    const id = headers['idempotency-key'] ?? randomUUID()
    const save = (query) => store(query, id, String(wanted?.show))
    // With a transaction, all rows of the order are stored, or none.
    const isNew = await (hasTransaction ? database.transaction(save) : save(database))
    if (isNew) await fulfil(id).catch((error) => log('order', id, 'is not fulfilled:', error.message))
    return { id, status: 'confirmed' }
  },
})
if (hasOutbox) void fulfilOverdue()

/** Returns false if the order exists, because its user has sent it before. */
async function store(query, id, show) {
  if (!(await query(`INSERT INTO orders VALUES (${literal(id)}, ${PRICE}) ON CONFLICT DO NOTHING RETURNING id`)))
    return false
  await query(`INSERT INTO tickets VALUES (${literal(id)}, ${literal(show)})`)
  // The outbox remembers the work that is left, even if this process dies.
  if (hasOutbox) await query(`INSERT INTO outbox VALUES (${literal(id)})`)
  return true
}

/** This can run more than once for an order, so payments and the mailer have to recognize a repetition. */
async function fulfil(id) {
  // A call without an answer may have acted. With the key, payments knows that it has made this charge before.
  await payments('POST', '/charges', { order: id, amount: PRICE }, hasKey ? { 'idempotency-key': id } : {})
  await queue('LPUSH', 'jobs', id)
  if (hasOutbox) await database(`DELETE FROM outbox WHERE order_id = ${literal(id)}`)
}

async function fulfilOverdue() {
  for (;;) {
    try {
      const id = await database('SELECT order_id FROM outbox WHERE due < now() ORDER BY due LIMIT 1')
      await (id ? fulfil(id) : delay(READ_OUTBOX_EVERY_MS))
    } catch (error) {
      log('the outbox has to wait:', error.message)
      await delay(READ_OUTBOX_EVERY_MS)
    }
  }
}
