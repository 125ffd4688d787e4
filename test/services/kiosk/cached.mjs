/** Serves a page from its cache. If the cache lacks the page, one request builds it while the others wait. */
import { call, has, redisAt, serve } from '../post-office/common.mjs'

const { CACHE, REPORTS } = process.env
const cache = redisAt(CACHE)

let building = null
async function build() {
  await call('GET', `${REPORTS}/page`, 500)
  await cache('SET page built')
}

/** Each attempt after a lost connection opens a new one. */
async function lookUp(attempts = has('reconnect-storm') ? 30 : 1) {
  try {
    return await cache('GET page')
  } catch (error) {
    if (attempts === 1) throw error
    return lookUp(attempts - 1)
  }
}

await build()
serve(async () => {
  if ((await lookUp()) !== null) return 200
  await (has('stampede') ? build() : (building ??= build().finally(() => (building = null))))
  return 200
})
