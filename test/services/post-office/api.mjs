/** Queues letters, and serves a cached page. It needs the queue for letters, and does without the cache and the rates. */
import { setTimeout as delay } from 'node:timers/promises'
import { call, has, redisAt, serve } from './common.mjs'

const { STORE, RATES, CACHE, QUEUE } = process.env
const [cache, queue] = [redisAt(CACHE), redisAt(QUEUE)]
const hasRate = () => call('GET', `${RATES}/rate`, 200).then(Boolean, () => false)

while (!(await hasRate()) && has('blocked-start')) await delay(200)
const hadQueue = await queue('PING').then(Boolean, () => false)
if (!hadQueue && has('exit-at-start')) process.exit(1)

let building = null
async function build() {
  const status = await call('GET', `${STORE}/page`, 20_000)
  if (status === 200) await cache('SET page built').catch(() => null)
  return status
}

async function page() {
  if (await Promise.race([cache('GET page').catch(() => null), delay(200)])) return 200
  return has('stampede') ? build() : (building ??= build().finally(() => (building = null)))
}

async function send(id) {
  if (!hadQueue && has('no-second-try')) return 503
  await queue(`LPUSH letters ${id}`)
  return 202
}

serve(
  (method, path) => {
    if (path === '/page') return page()
    if (path === '/quote') return hasRate().then(() => 200)
    return method === 'POST' ? send(path.split('/')[2]) : call(method, STORE + path)
  },
  { warmUpMs: 600 },
)
