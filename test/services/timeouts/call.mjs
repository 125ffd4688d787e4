/** A small HTTP client for the traps and the mistakes, so that their known answers follow from this file alone. */
import { Agent, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

const sharedAgent = new Agent({ keepAlive: true })

/**
 * Calls a route such as `GET /item` of the service whose URL is in the variable `to`. It repeats every failure but a
 * 429. `timeoutMs` limits each attempt as a whole, from connecting to the end of the body.
 */
export async function call(to, route, { attempts = 1, pauseMs = 0, ...options } = {}) {
  for (let attempt = 1; ; attempt++) {
    const status = await statusOf(to, route, options).catch(() => null)
    if (status === 200) return
    if (status === 429 || attempt >= attempts || options.signal?.aborted) throw new Error(`${to} has failed`)
    if (pauseMs > 0) await sleep(pauseMs)
  }
}

function statusOf(to, route, { timeoutMs, signal, headers, agent = sharedAgent }) {
  const [method, path] = route.split(' ')
  return new Promise((resolve, reject) => {
    const sent = request(process.env[to] + path, { method, headers, agent, signal }, (response) =>
      text(response).then(() => resolve(response.statusCode), reject),
    )
    const timer = timeoutMs && setTimeout(() => sent.destroy(new Error('timed out')), timeoutMs)
    sent.on('error', reject).on('close', () => clearTimeout(timer))
    sent.end()
  })
}
