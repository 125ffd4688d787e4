/** Charges for orders. A charge whose idempotency key it has seen before is answered, but not made again. */
import { env, serve } from '../shop/http.mjs'
import { literal, postgresql } from '../shop/postgresql.mjs'

const database = postgresql(env.DATABASE_URL, 5)

serve({
  'GET /health': () => ({ ok: true }),
  'POST /charges': async (_, { order, amount }, { 'idempotency-key': key }) => {
    const values = [literal(order), Number(amount), key ? literal(key) : 'NULL']
    await database(`INSERT INTO charges VALUES (${values.join(', ')}) ON CONFLICT DO NOTHING`)
    return { status: 'paid' }
  },
})
