/** Charges for orders. A charge whose idempotency key it has seen before is answered, but not made again. */
import { env, log, service } from '../shop/http.mjs'
import { serveGracefully } from './parts.mjs'

const db = service('db', env.DB_URL, { timeoutMs: 2000 })

serveGracefully({
  'GET /health': () => ({ ok: true }),
  'POST /charges': async (_, { order, price }, { 'idempotency-key': key }) => {
    const { isNew } = await db('POST', '/charges', { order, key })
    log(isNew ? `charged ${price} EUR for order` : 'ignored a repeated charge for order', order)
    return { status: 'paid' }
  },
})
