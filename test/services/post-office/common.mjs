/** What the services of the post office share: a server that drains, and small clients for HTTP and Redis. */
import { createServer, request } from 'node:http'
import { connect } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'

export const has = (weakness) => process.env.WEAKNESS === weakness

const TIMEOUT_MS = 1_500
/** Long enough for the balancer's health checks. */
const DRAIN_MS = 600

/** @param answer resolves with the status for a method and a path */
export function serve(answer, { warmUpMs = 0 } = {}) {
  let state = 'starting'
  setTimeout(() => (state = 'ready'), warmUpMs)
  const server = createServer(async ({ method, url }, response) => {
    const isHealthy = state === 'ready' || (state === 'starting' && has('early-ready'))
    const status =
      url === '/health'
        ? isHealthy
          ? 200
          : 503
        : state === 'starting'
          ? 503
          : await answer(method, url).catch(() => 503)
    response.writeHead(status, state === 'stopping' ? { connection: 'close' } : {}).end()
  }).listen(Number(process.env.PORT), '127.0.0.1')
  if (has('abrupt-stop')) return
  process.once('SIGTERM', async () => {
    state = 'stopping'
    if (!has('early-close')) await delay(DRAIN_MS)
    server.close(() => has('endless-stop') || process.exit(0))
  })
}

/** Resolves with the status. Each call has a connection of its own. */
export const call = (method, url, timeoutMs = TIMEOUT_MS) =>
  new Promise((resolve, reject) => {
    request(url, { method, agent: false, signal: AbortSignal.timeout(timeoutMs) }, (response) =>
      resolve(response.resume().statusCode),
    )
      .on('error', reject)
      .end()
  })

/** Returns a function that sends a command whose answer is one word. It connects again after an error. */
export function redisAt(address) {
  const [host, port] = address.split(':')
  let connection = null
  const open = () => {
    const own = { socket: connect({ host, port: Number(port), noDelay: true }), waiting: [] }
    let text = ''
    own.socket.setEncoding('utf8').on('data', (chunk) => {
      text += chunk
      for (
        let match;
        (match = /^(?:\$\d+\r\n(.*)|([+:-].*)|[$*]-1)\r\n/.exec(text));
        text = text.slice(match[0].length)
      )
        own.waiting.shift()(match[2]?.startsWith('-') ? new Error(match[2]) : (match[1] ?? match[2]?.slice(1) ?? null))
    })
    own.socket
      .on('error', () => undefined)
      .on('close', () => {
        connection = null
        for (const settle of own.waiting) settle(new Error('the connection is closed'))
      })
    return own
  }
  return async (command) => {
    const { socket, waiting } = (connection ??= open())
    const timer = setTimeout(() => socket.destroy(), TIMEOUT_MS)
    socket.write(`${command}\r\n`)
    const answer = await new Promise((resolve) => waiting.push(resolve))
    clearTimeout(timer)
    if (answer instanceof Error) throw answer
    return answer
  }
}
