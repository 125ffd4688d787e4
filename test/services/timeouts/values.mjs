/** Callers whose timeouts come from variables: a plain one, one that retries, one with a fallback, and one with a limit. */
import { createServer } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'

const { env } = process
const call = async (url, ms) => (await fetch(url, { signal: AbortSignal.timeout(Number(ms)) })).text()

const routes = {
  '/plain': () => call(env.PLAIN_URL, env.PLAIN_TIMEOUT_MS),
  '/retried': () =>
    call(env.RETRIED_URL, env.RETRIED_TIMEOUT_MS).catch(() =>
      delay(50).then(() => call(env.RETRIED_URL, env.RETRIED_TIMEOUT_MS)),
    ),
  '/backed': () => call(env.BACKED_URL, env.BACKED_TIMEOUT_MS).catch(() => call(env.SPARE_URL, 1_100)),
  '/limited': () => call(env.LIMITED_URL, Math.min(env.LIMITED_TIMEOUT_MS, 900)),
  // IGNORED_TIMEOUT_MS only happens to have this value.
  '/ignored': () => call(env.IGNORED_URL, 650),
}

createServer((request, response) =>
  routes[request.url]().then(
    (text) => response.end(text),
    () => response.writeHead(504).end(),
  ),
).listen(env.PORT, '127.0.0.1')
