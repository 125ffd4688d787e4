/** What the services of the bookshop share, beside the HTTP of the shop. */
import { failure, log, serve } from '../shop/http.mjs'

export const BOOKS = 500
export const priceOf = (book) => 8 + (book % 20)

/** Serves like `serve`, and answers the requests in progress before it obeys SIGTERM. */
export function serveGracefully(routes) {
  const server = serve(routes)
  process.once('SIGTERM', () => {
    log('shutting down')
    server.close(() => process.exit())
    setInterval(() => server.closeIdleConnections(), 20)
  })
}

const LONG_QUEUE = 10
const WARN_EVERY_MS = 2000

/** Lends `size` things, such as connections. A caller is refused if too many wait, or if it has waited too long. */
export function pool(size, name, { waitingMax = Infinity, waitMs = 60_000 } = {}) {
  const waiting = new Set()
  let [busy, warnedMs] = [0, -Infinity]

  async function take() {
    if (busy < size) return void busy++
    if (waiting.size >= LONG_QUEUE && performance.now() - warnedMs > WARN_EVERY_MS) {
      warnedMs = performance.now()
      log('warning: all', size, name, 'are in use, and', waiting.size, 'requests are waiting')
    }
    if (waiting.size >= waitingMax) throw failure(503, `too many requests wait for ${name}`)
    await new Promise((resolve, reject) => {
      const lend = () => resolve(clearTimeout(timer))
      const timer = setTimeout(() => {
        waiting.delete(lend)
        reject(failure(503, `no free ${name} within ${waitMs} ms`))
      }, waitMs)
      waiting.add(lend)
    })
  }

  function giveBack() {
    const [next] = waiting
    if (waiting.delete(next)) next()
    else busy--
  }

  async function use(job) {
    await take()
    try {
      return await job()
    } finally {
      giveBack()
    }
  }

  return { take, giveBack, use, state: () => ({ [name]: `${busy} of ${size} in use`, waiting: waiting.size }) }
}
