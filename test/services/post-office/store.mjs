/** Records sent letters, and builds the page. A build takes one of its three connections to a pretended database. */
import { setTimeout as delay } from 'node:timers/promises'
import { redisAt, serve } from './common.mjs'

const queue = redisAt(process.env.QUEUE)
/** The page of the first start is prepared. */
const startedMs = performance.now()
const BUILD_MS = 1_200
const waiting = []
let free = 3

async function withConnection(work) {
  if (free === 0) await new Promise((resolve) => waiting.push(resolve))
  else free--
  try {
    return await work()
  } finally {
    if (waiting.length > 0) waiting.shift()()
    else free++
  }
}

serve(async (method, path) => {
  if (path === '/page') return withConnection(() => delay(performance.now() - startedMs < 4_000 ? 0 : BUILD_MS, 200))
  if (path === '/account') return withConnection(() => delay(0)).then(() => queue('PING').then(() => 200))
  const id = path.split('/')[2]
  if (method === 'PUT') return queue(`SADD sent ${id}`).then(() => 200)
  return (await queue(`SISMEMBER sent ${id}`)) === '1' ? 200 : 404
})
