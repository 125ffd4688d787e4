/** Fills the cache, as months of traffic would have. */
import { env } from '../shop/http.mjs'
import { valkey } from '../shop/valkey.mjs'
import { BOOKS, priceOf } from './parts.mjs'

const cache = valkey(env.CACHE_URL, { timeoutMs: 5000 })

for (let book = 0; book < BOOKS; book++) await cache('SET', book, priceOf(book), 'EX', 86_400)
process.exit()
