/** A worker that mails the receipts of new orders. It waits for its database without a timeout. */
import { setTimeout as delay } from 'node:timers/promises'
import { env, log, service } from '../shop/http.mjs'

const POLL_EVERY_MS = 1000

const db = service('db', env.DB_URL, { timeoutMs: 0 })

log('waiting for orders')
for (; ; await delay(POLL_EVERY_MS)) {
  try {
    const orders = await db('GET', '/unmailed')
    if (orders.length === 0) continue
    await db('POST', '/receipts', { orders })
    log(env.TEMPLATE, 'receipts mailed:', orders.length)
  } catch (error) {
    log('mailing failed:', error.message)
  }
}
