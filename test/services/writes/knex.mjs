/** A service on Knex, PostgreSQL and Redis. truth.yaml describes its cases, and MENDED=true turns each bug into its twin. */
import { randomUUID } from 'node:crypto'
import { connectRedis, db, FAIL_FAST, isMended } from './knex-stores.mjs'
import { serve } from './serve.mjs'

const redis = connectRedis()
const queue = connectRedis(FAIL_FAST)

const SPEND_ONCE = `if redis.call('SET', KEYS[2], 1, 'NX', 'EX', 86400) then redis.call('DECRBY', KEYS[1], ARGV[1]) end`

const retry = (work) => work().catch(work)

async function callProvider(path, body) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
  const response = await fetch(process.env.PROVIDER_URL + path, body && post)
  if (!response.ok) throw new Error(`${path}: ${response.status}`)
  return response.json()
}

serve({
  async 'POST /orders'({ key, qty }) {
    await retry(() => db.raw('SELECT place_order(?, ?)', [qty, isMended ? key : null]))
  },

  async 'POST /payouts'({ key, amount }) {
    const debit = db('wallets').where({ id: 1 }).decrement('balance', amount).returning('balance')
    const query = db.select('balance').from('debited')
    if (isMended) {
      query.with('noted', db('payouts').insert({ key, amount }).onConflict().ignore().returning('key'))
      debit.whereExists(db('noted'))
    }
    await retry(() => query.clone().with('debited', debit))
  },

  async 'POST /notes'({ key, text }) {
    const note = JSON.stringify([{ key, text }])
    const append = db('customers')
      .where({ id: 1 })
      .update({ notes: db.raw('notes || ?::jsonb', note) })
    if (isMended) append.whereRaw('NOT notes @> ?::jsonb', note)
    await retry(() => append.clone())
  },

  async 'POST /credits/spend'({ key, amount }) {
    if (isMended) await redis.eval(SPEND_ONCE, 2, 'credits:1', `spent:${key}`, amount)
    else await redis.decrby('credits:1', amount)
  },

  'POST /payments': ({ key, amount }) =>
    retry(() => callProvider(`/charge?key=${isMended ? key : randomUUID()}`, { amount })),

  async 'POST /users'({ email }) {
    await db('users').insert({ email }).onConflict().ignore()
    const published = queue.lpush('welcome', email)
    await (isMended ? published : published.catch(console.error))
  },

  async 'POST /exports'({ key }) {
    await queue.lpush('exports', key)
  },

  'POST /preview': ({ source }) => retry(() => callProvider('/markdown', { source })),

  'POST /graphql': ({ query }) => retry(() => callProvider('/graphql', { query })),

  'GET /home': async () => ({
    title: 'Tea shop',
    recommended: await callProvider('/recommendations').catch(() => ({ items: ['Bestseller'] })),
  }),

  async 'POST /likes'({ user }) {
    await redis.sadd('likes:1', user)
  },

  async 'GET /rates'() {
    await redis.multi().incr('hits:ann').expire('hits:ann', 60).exec()
    return { eur: 1.1 }
  },
})
