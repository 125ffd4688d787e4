/** Callers whose timeouts come from variables: a plain one, one that retries, one with a fallback, one with a limit, and two that leave calls out. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'

const { env } = process
const call = async (url, ms) => (await fetch(url, { signal: AbortSignal.timeout(Number(ms)) })).text()
let [turns, cached] = [0, undefined]

const routes = {
  '/plain': () => call(env.PLAIN_URL, env.PLAIN_TIMEOUT_MS),
  '/retried': () =>
    call(env.RETRIED_URL, env.RETRIED_TIMEOUT_MS).catch(() =>
      delay(50).then(() => call(env.RETRIED_URL, env.RETRIED_TIMEOUT_MS)),
    ),
  '/backed': () => call(env.BACKED_URL, env.BACKED_TIMEOUT_MS).catch(() => call(env.SPARE_URL, 1_100)),
  '/limited': () => call(env.LIMITED_URL, Math.min(env.LIMITED_TIMEOUT_MS, 900)),
  '/turns': () => call(turns++ % 2 === 0 ? env.RARE_URL : env.SPARE_URL, env.RARE_TIMEOUT_MS),
  '/cached': async () => (cached ??= await call(env.RARE_URL, env.RARE_TIMEOUT_MS)),
  // IGNORED_TIMEOUT_MS only happens to have this value.
  '/ignored': () => call(env.IGNORED_URL, 650),
}

// The first call of a process loads its client, which would use up a short timeout.
const warmUp = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
await once(warmUp, 'listening')
await call(`http://127.0.0.1:${warmUp.address().port}`, 10_000)
warmUp.close()

createServer((request, response) =>
  routes[request.url]().then(
    (text) => response.end(text),
    () => response.writeHead(504).end(),
  ),
).listen(env.PORT, '127.0.0.1')
