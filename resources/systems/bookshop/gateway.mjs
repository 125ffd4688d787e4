/** The entrance of the bookshop. Each call has a connection of its own, so calls take turns among the replicas. */
import { env, service } from '../shop/http.mjs'
import { serveGracefully } from './parts.mjs'

const catalog = service('catalog', env.CATALOG_URL, {
  timeoutMs: Number(env.TIMEOUT_MS),
  retries: Number(env.RETRIES),
  keepAlive: false,
})
const orders = service('orders', env.ORDERS_URL, { timeoutMs: 3000 })

serveGracefully({
  'GET /health': () => ({ ok: true }),
  'GET /books': (book) => catalog('GET', `/books/${book}`),
  'GET /orders': (id) => orders('GET', `/orders/${id}`),
  'POST /orders': (_, order) => orders('POST', '/orders', order),
})
