/** What the services of the shop share: an HTTP server, calls with a timeout, and limits. */
import { Agent, createServer, request } from 'node:http'

export const { env } = process
export const log = (...words) => console.log(new Date().toISOString(), ...words)

/** An error with the status that its request is answered with. */
export const failure = (status, message) => Object.assign(new Error(message), { status })

/** Serves JSON. Routes have names such as `GET /orders`, and get the rest of the path, the body and the headers. */
export function serve(routes) {
  return createServer(async (incoming, response) => {
    const [, first, rest = ''] = incoming.url.split('/')
    const answer = (status, body) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    try {
      const route = routes[`${incoming.method} /${first}`]
      if (!route) throw failure(404, 'no such route')
      answer(incoming.method === 'POST' ? 201 : 200, await route(rest, await jsonOf(incoming), incoming.headers))
    } catch (error) {
      log(incoming.method, incoming.url, 'failed:', error.message)
      answer(error.status ?? 500, { error: error.message })
    }
  }).listen(Number(env.PORT), '127.0.0.1', () => log('listening on', env.PORT))
}

const SLOW_CALL_MS = 1000

/**
 * Returns a function that calls another service. A timeout of 0 waits for ever. Errors of the server and timeouts are
 * retried at once.
 */
export function service(name, url, { timeoutMs, retries = 0, keepAlive = true }) {
  const agent = new Agent({ keepAlive })
  const once = (method, path, body, headers) =>
    new Promise((resolve, reject) => {
      const signal = timeoutMs > 0 ? AbortSignal.timeout(timeoutMs) : undefined
      const lost = (error) =>
        reject(signal?.aborted ? failure(504, `${name} timed out`) : failure(502, `${name}: ${error.code}`))
      request(url + path, { method, headers, agent, signal }, (response) => {
        const { statusCode } = response
        const refused = (json) => reject(failure(statusCode, json?.error ?? `${name} answered ${statusCode}`))
        jsonOf(response).then(statusCode < 300 ? resolve : refused, lost)
      })
        .on('error', lost)
        .end(body && JSON.stringify(body))
    })
  return async (method, path, body, headers) => {
    for (let left = retries; ; left--) {
      const startMs = performance.now()
      try {
        const answer = await once(method, path, body, headers)
        const tookMs = Math.round(performance.now() - startMs)
        if (tookMs >= SLOW_CALL_MS) log('warning:', name, 'answered', method, path, 'only after', tookMs, 'ms')
        return answer
      } catch (error) {
        if (left === 0 || error.status < 500) throw error
        log('warning: retrying', method, path, 'after:', error.message)
      }
    }
  }
}

async function jsonOf(message) {
  let text = ''
  for await (const part of message.setEncoding('utf8')) text += part
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

const LONG_QUEUE = 10

/** Returns a function that runs at most `size` jobs at a time. The others wait in order. */
export function workers(size, name = 'workers') {
  const waiting = []
  let busy = 0
  return async (job) => {
    if (waiting.length === LONG_QUEUE)
      log('warning: all', size, name, 'are busy, and', LONG_QUEUE, 'requests are waiting')
    if (busy < size) busy++
    else await new Promise((resolve) => waiting.push(resolve))
    try {
      return await job()
    } finally {
      if (waiting.length > 0) waiting.shift()()
      else busy--
    }
  }
}
