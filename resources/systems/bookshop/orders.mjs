/** Takes orders: reserves the book, stores the order, and has it charged after the answer. */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { env, log, service } from '../shop/http.mjs'
import { pool, serveGracefully } from './parts.mjs'

const connections = pool(Number(env.CONNECTIONS), 'database connections', { waitMs: 1000 })
const db = service('db', env.DB_URL, { timeoutMs: 2000 })
const recommender = service('recommender', env.RECOMMENDER_URL, { timeoutMs: 200 })
const payments = service('payments', env.PAYMENTS_URL, {
  timeoutMs: Number(env.PAY_TIMEOUT_MS),
  retries: Number(env.PAY_RETRIES),
})
const { name: primary, call: stock } = await findPrimary()

log('orders', env.VERSION, 'writes to', primary)
serveGracefully({
  'GET /health': () => ({ ok: true, version: env.VERSION, stock: primary, ...connections.state() }),
  'GET /orders': (id) => connections.use(() => db('GET', `/orders/${id}`)),
  'POST /orders': async (_, wanted) => {
    // Version 4.0 expects a coupon, which no customer has yet.
    const coupon = env.VERSION === '4.0' ? wanted.coupon.code : null
    const order = { id: randomUUID(), coupon, ...(await stock('POST', '/reservations', wanted)) }
    await connections.use(() => db('POST', '/orders', order))
    if (env.VERSION === '3.9')
      reportPurchase(order).catch((error) => log('a purchase was not reported:', error.message))
    charge(order).catch((error) => log('the charge of', order.id, 'is unconfirmed:', error.message))
    return { ...order, status: 'confirmed' }
  },
})

/** It is called only once, so a later failover goes unnoticed. */
async function findPrimary() {
  const replicas = env.STOCK_HOSTS.split(',').map((host, index) => {
    const name = `stock${index + 1}`
    const connect = (timeoutMs) => service(name, `http://${host}`, { timeoutMs })
    return { name, ask: connect(1000), call: connect(Number(env.STOCK_TIMEOUT_MS)) }
  })
  for (; ; await delay(200))
    for (const replica of replicas)
      if ((await replica.ask('GET', '/health').catch(() => null))?.role === 'primary') return replica
}

/** If the call fails, the connection is never given back. */
async function reportPurchase({ book }) {
  await connections.take()
  await recommender('POST', '/purchases', { book })
  connections.giveBack()
}

const charge = ({ id, price }) =>
  payments('POST', '/charges', { order: id, price }, env.IDEMPOTENCY_KEYS === 'true' ? { 'idempotency-key': id } : {})
