/** `node traps.mjs ROLE`: services whose timeouts and retries are easy to measure wrongly. */
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { call } from './call.mjs'
import { library } from './library.mjs'
import { serve } from './serve.mjs'

const ITEM = 'GET /item'
const ignore = () => {}

await { web, single, worker }[process.argv[2]]()

async function web() {
  const limits = { commandTimeout: 500, connectTimeout: 400, autoResendUnfulfilledCommands: false }
  const [cache, queue] = await Promise.all([redis('cache', limits), redis('queue', limits)])
  const breaker = new (library('opossum'))(() => call('guarded', ITEM, { timeoutMs: 700 }), {
    timeout: false,
    errorThresholdPercentage: 1,
    resetTimeout: 1500,
  })
  let isRemembered = false
  setInterval(() => call('polled', 'GET /config', { timeoutMs: 1300 }).catch(ignore), 300)
  setInterval(() => call('shared', ITEM, { timeoutMs: 900 }).catch(ignore), 300)

  serve({
    single: () => call('single', ITEM, { timeoutMs: 2000 }),
    breaker: () => breaker.fire(),
    async remembered() {
      if (!isRemembered) await call('remembered', ITEM, { timeoutMs: 800 })
      isRemembered = true
    },
    async cached() {
      if (await cache.get('item').catch(ignore)) return
      await call('origin', ITEM, { timeoutMs: 1100 })
      void cache.set('item', 'from the origin').catch(ignore)
    },
    polled: () => call('polled', ITEM, { timeoutMs: 600 }),
    shared: () => call('shared', ITEM, { timeoutMs: 900 }),
    queued: () => queue.lpush('items', 'mail'),
    raced: () => Promise.race([call('raced', ITEM), sleep(750).then(() => Promise.reject(new Error('timed out')))]),
    async thrice() {
      for (let count = 0; count < 3; count++) await call('thrice', ITEM, { timeoutMs: 500 })
    },
    async routes() {
      await call('routes', 'GET /quick', { timeoutMs: 400 })
      await call('routes', 'GET /slow', { timeoutMs: 1600 })
    },
    lines: () => askForLine(650),
    variable: () => call('variable', ITEM, { timeoutMs: Number(process.env.PATIENCE) }),
  })
}

/** Works on one request at a time, as a server with one worker does. */
function single() {
  let last = Promise.resolve()
  serve({ item: () => (last = last.catch(ignore).then(() => call('store', ITEM, { timeoutMs: 600 }))) })
}

/** Makes its call 300 ms after the user has had the answer. */
async function worker() {
  const queue = await redis('queue')
  process.stdout.write('started\n')
  for (;;) {
    const job = await queue.brpop('items', 0).catch(() => sleep(200))
    if (job) void sleep(300).then(() => call('store', 'POST /mails', { timeoutMs: 1000 }).catch(ignore))
  }
}

async function redis(to, options) {
  const { Redis } = await import('ioredis')
  return new Redis(process.env[to], options).on('error', ignore)
}

function askForLine(timeoutMs) {
  const [host, port] = process.env.lines.split(':')
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, signal: AbortSignal.timeout(timeoutMs) })
    socket.on('data', (data) => data.includes('\n') && resolve(socket.end()))
    socket.on('error', reject).on('close', reject).write('~ item\n')
  })
}
