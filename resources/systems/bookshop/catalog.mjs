/** Renders the page of a book. A replica manages about 17 pages a second, also for callers that have given up. */
import { setTimeout as delay } from 'node:timers/promises'
import { env, log, service } from '../shop/http.mjs'
import { valkey } from '../shop/valkey.mjs'
import { BOOKS, pool, serveGracefully } from './parts.mjs'

const RENDER_MS = 120
const CACHED_S = 86_400

const renderers = pool(2, 'renderers', { waitingMax: 45 })
const cache = valkey(env.CACHE_URL, { timeoutMs: 300 })
const db = service('db', env.DB_URL, { timeoutMs: Number(env.DB_TIMEOUT_MS) })
const recommender = service('recommender', env.RECOMMENDER_URL, { timeoutMs: 5000 })
const reads = { hits: 0, misses: 0 }

log('catalog', env.VERSION)
serveGracefully({
  'GET /health': () => ({ ok: true, version: env.VERSION, ...renderers.state(), cache: reads }),
  'GET /books': async (number) => {
    const book = Number(number) % BOOKS
    const [price, similar] = await Promise.all([priceOf(book), similarTo(book)])
    return renderers.use(() => render({ book, price, similar }))
  },
})

async function priceOf(book) {
  const cached = await cache('GET', book).catch((error) => log('the cache failed:', error.message))
  reads[cached ? 'hits' : 'misses']++
  if (cached) return Number(cached)
  const { price } = await db('GET', `/${env.REVIEWS === 'true' ? 'books-with-reviews' : 'books'}/${book}`)
  cache('SET', book, price, 'EX', CACHED_S).catch(() => undefined) // the next read reports it
  return price
}

/** A page is complete without them. */
const similarTo = (book) =>
  env.RECOMMENDATIONS === 'true' ? recommender('GET', `/similar/${book}`).catch(() => []) : []

/** Version 7.4 expects a cover, which no book has yet. */
async function render(page) {
  await delay(RENDER_MS)
  return env.VERSION === '7.4' ? { ...page, cover: page.cover.url } : page
}
