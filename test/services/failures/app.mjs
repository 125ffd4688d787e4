/** All services of system.yaml. The argument names the service; without one, it answers every request alike. */
import { createServer } from 'node:http'
import { connect, createServer as createTcpServer } from 'node:net'

const { env } = process
const TIMEOUT_MS = 300
const MINUTE_MS = 60_000

const send = (url, timeoutMs = TIMEOUT_MS) => fetch(url, timeoutMs ? { signal: AbortSignal.timeout(timeoutMs) } : {})

/** @param timeoutMs 0 waits for ever */
async function get(url, timeoutMs) {
  const answer = await send(url, timeoutMs)
  const { value } = await answer.json()
  if (!answer.ok || value === undefined) throw new Error(`${url} has failed`)
  return { value }
}

/** Returns a call that is left out for a minute after so many failures in a row. */
function pausingAfter(failuresMax, url) {
  let [failures, untilMs] = [0, 0]
  return async () => {
    if (Date.now() < untilMs) throw new Error(`${url} is left out`)
    for (let left = failuresMax; ; left--) {
      try {
        const found = await get(url)
        failures = 0
        return found
      } catch (error) {
        if (++failures >= failuresMax) untilMs = Date.now() + MINUTE_MS
        if (left === 1) throw error
      }
    }
  }
}

const askClock = () =>
  new Promise((resolve, reject) => {
    const [host, port] = env.CLOCK.split(':')
    const socket = connect(Number(port), host).setTimeout(TIMEOUT_MS, () => socket.destroy(new Error('no time')))
    socket.on('error', reject).on('close', () => reject(new Error('closed')))
    socket.on('data', () => resolve({ value: socket.end().bytesRead })).write('\x01\x02what time is it?')
  })

async function web() {
  const { Redis } = await import('ioredis')
  const options = { commandTimeout: TIMEOUT_MS, retryStrategy: () => 20, maxRetriesPerRequest: 0 }
  const cache = new Redis(env.REDIS_URL, options).on('error', () => {})
  const books = new Map()
  let star
  return {
    '/login': async () => ({ token: `token-${(await get(env.USERS)).value}` }),
    // The same call is needed by one request, has a fallback in the next, and passes its errors on in the third.
    '/price': () => get(env.PRICES),
    '/page': () => get(env.PRICES).catch(() => ({ value: 0, isEstimate: true })),
    '/careless': async () => (await send(env.PRICES)).json(),
    // A circuit breaker, and a caller that remembers a single error.
    '/guarded': pausingAfter(3, env.REVIEWS),
    '/remembering': pausingAfter(1, env.RATES),
    // It keeps the promise of each book, also one that has failed.
    '/book': ({ search }) => books.get(search) ?? books.set(search, get(env.BOOKS)).get(search),
    // The fallback is only for a service that is down, and has no timeout.
    '/switching': () =>
      get(env.MAIN).catch((error) =>
        error.cause?.code === 'ECONNREFUSED' ? get(env.SPARE, 0) : Promise.reject(error),
      ),
    '/star': async () => (star ??= await get(env.ATLAS)),
    '/time': askClock,
    // The read of the cache is guarded, and the write is not.
    async '/item'({ search }) {
      const value = await cache.get(search).catch(() => null)
      if (value === null) await cache.set(search, 1)
      return { value: 1 }
    },
    // A cache in a store, which no restart of web empties.
    async '/motto'() {
      if (await cache.get('motto').catch(() => null)) return { value: 1 }
      const found = await get(env.MOTTOS)
      await cache.set('motto', 1).catch(() => {})
      return found
    },
  }
}

const brittle = () => ({
  '/safe': () => get(env.STOCK, 0),
  '/fatal': () => get(env.STOCK, 0).catch(() => process.exit(1)),
  '/careless': async () => (await send(env.STOCK)).json(),
})

/** It handles one request at a time. */
function serial() {
  let last = Promise.resolve()
  return { '/queued': () => (last = last.catch(() => {}).then(() => get(env.STOCK, 0))) }
}

function answerWith(routes) {
  return createServer(async (request, response) => {
    const url = new URL(request.url, 'http://service')
    const route = routes?.[url.pathname] ?? (async () => ({ value: 1 }))
    const [status, body] = await route(url).then(
      (value) => [200, value],
      () => [503, { error: 'unavailable' }],
    )
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
}

const [name] = process.argv.slice(2)
const server =
  name === 'clock'
    ? createTcpServer((socket) => socket.on('error', () => {}).on('data', () => socket.write('\x01noon')))
    : answerWith(await { web, brittle, serial }[name]?.())
server.listen(Number(env.PORT), '127.0.0.1')
