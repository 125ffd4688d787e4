/** Reserves books. The replica that holds a lease in the database is the primary, and the other one stands by. */
import { setTimeout as delay } from 'node:timers/promises'
import { env, failure, log, service } from '../shop/http.mjs'
import { BOOKS, priceOf, serveGracefully } from './parts.mjs'

const RENEW_EVERY_MS = 500

const name = `stock${env.NUMBER}`
const db = service('db', env.DB_URL, { timeoutMs: 1000 })
let role = 'standby'

serveGracefully({
  'GET /health': () => ({ ok: true, role }),
  'POST /reservations': (_, wanted) => {
    if (role !== 'primary') throw failure(503, 'this replica is read-only')
    const book = Number(wanted?.book) % BOOKS
    return { book, price: priceOf(book) }
  },
})

for (; ; await delay(RENEW_EVERY_MS)) {
  const lease = await db('POST', '/leases', { name }).catch((error) => log('no lease:', error.message))
  const next = lease ? (lease.holder === name ? 'primary' : 'standby') : role
  if (next !== role) log(name, 'is now', next)
  role = next
}
