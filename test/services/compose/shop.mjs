/**
 * All programs of the shop; the argument chooses one. `GET /` at web calls Redis and api, and api calls Redis and pay.
 * `GET /health` calls nothing. A failed call gives 502 with its error code.
 */
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { hostname } from 'node:os'

const TIMEOUT_MS = Number(process.env.TIMEOUT_MS ?? 1000)

const programs = {
  web: () => serve(8080, async () => ({ views: await redis('INCR views'), ...(await get('http://api:8080/order')) })),
  api: () => serve(8080, async () => ({ jobs: await redis('LPUSH jobs mail'), ...(await get('http://pay:9090/pay')) })),
  pay: () => serve(9090, async () => ({ paidAt: hostname() })),
  worker: () => setInterval(() => redis('RPOP jobs').catch((error) => console.error(`no job: ${codeOf(error)}`)), 200),
  migrate: () => redis('SET schema 1'),
}

const name = process.argv[2]
process.on('SIGTERM', () => process.exit(0)) // the first process of a container ignores it otherwise
await programs[name]()
process.stdout.write(`${name} has started\n`)

function serve(port, answer) {
  createServer(async (request, response) => {
    try {
      const body = request.url === '/health' ? {} : await answer()
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    } catch (error) {
      console.error(`${request.method} ${request.url} failed: ${codeOf(error)}`)
      response.writeHead(502).end(codeOf(error))
    }
  }).listen(port)
}

async function get(url) {
  const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) })
  if (!response.ok) throw new Error(await response.text())
  return response.json()
}

/** Sends one command on a new connection, and returns the first line of the reply without its type. */
function redis(command) {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: 'redis', port: 6379, timeout: TIMEOUT_MS }, () => socket.write(`${command}\r\n`))
    socket.once('data', (reply) => {
      socket.end()
      resolve(String(reply).split('\r\n')[0].slice(1))
    })
    socket.on('timeout', () => socket.destroy(new Error('ETIMEDOUT'))).on('error', reject)
    socket.on('close', () => reject(new Error('ECONNRESET')))
  })
}

function codeOf(error) {
  return [error.cause?.code, error.code, error.message].find((code) => typeof code === 'string')
}
