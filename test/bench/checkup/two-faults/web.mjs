/**
 * A service that recovers from each fault of its dependency alone. WEAKNESS=both: after a timeout, a refused connection
 * breaks it for good. WEAKNESS=late: it breaks for good some seconds after its last timeout.
 */
import { createServer } from 'node:http'

const { PORT, BACK, WEAKNESS } = process.env
const TIMEOUT_MS = 300
const DELAY_MS = 5_500

let timedOutMs = Infinity
let isBroken = false

async function statusOf(path) {
  if (path === '/health') return 200
  isBroken ||= WEAKNESS === 'late' && performance.now() > timedOutMs + DELAY_MS
  if (isBroken) return 503
  try {
    const answer = await fetch(BACK + path, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    await answer.text()
    return answer.status
  } catch (error) {
    if (error.name === 'TimeoutError') timedOutMs = performance.now()
    isBroken ||= WEAKNESS === 'both' && timedOutMs !== Infinity && error.cause?.code === 'ECONNREFUSED'
    return 502
  }
}

createServer(async (request, response) => response.writeHead(await statusOf(request.url)).end()).listen(
  Number(PORT),
  '127.0.0.1',
)
