/**
 * A service that calls another one when it is asked to, and answers with what it saw.
 *
 * `GET /new/api:80/ok` calls `/ok` at `api:80` on a new connection, and `/kept/…` on one that is kept. The answer is that
 * of the call, or a status of `FAILURES`. `/half/api:7000` sends bytes, half-closes, and returns the reply;
 * `/half/api:7000/100` does so on 100 connections at once.
 */
import { once } from 'node:events'
import { Agent, createServer, get } from 'node:http'
import { connect, createServer as createTcpServer } from 'node:net'
import { hostname } from 'node:os'
import { text } from 'node:stream/consumers'

export const FAILURES = {
  ECONNREFUSED: 521,
  'connect timeout': 522,
  ECONNRESET: 523,
  'read timeout': 524,
  'no name': 525,
}

const TIMEOUT_MS = Number(process.env.TIMEOUT_MS ?? 5_000)
const kept = new Agent({ keepAlive: true })
let emptyConnections = 0

const pages = {
  ok: (response) => response.end('ok'),
  host: (response) => response.end(hostname()),
  big: (response) => response.end('0123456789'.repeat(500_000)),
  reset: (response) => response.socket.resetAndDestroy(),
  close: (response) => response.socket.destroy(),
  empty: (response) => response.end(String(emptyConnections)),
  /** as under nodemon: the listener restarts, and the container runs on */
  relisten(response) {
    server.close()
    response.end('ok')
    setTimeout(listen, 1_500)
  },
  new: (response, to, path) => call(response, to, path, false),
  kept: (response, to, path) => call(response, to, path, kept),
  async half(response, to, path) {
    const count = Number(path.slice(1) || 1)
    const sockets = Array.from({ length: count }, () => connect({ ...addressOf(to), allowHalfOpen: true }))
    const replies = Promise.all(sockets.map((socket) => text(socket)))
    const sent = Promise.all(sockets.map((socket) => once(socket, 'connect'))).then(() => {
      for (const socket of sockets) socket.end('hello')
    })
    try {
      const [all] = await Promise.all([replies, sent])
      response.end([...new Set(all)].join())
    } catch (error) {
      fail(response, error)
    }
  },
}

const server = createServer({ keepAliveTimeout: 60_000 }, ({ url }, response) => {
  const [, page, to, ...path] = url.split('/')
  if (Object.hasOwn(pages, page)) pages[page](response, to, `/${path.join('/')}`)
  else response.writeHead(404).end('no such page')
}).on('connection', (socket) => socket.on('close', () => socket.bytesRead > 0 || emptyConnections++))

if (process.argv[1] === import.meta.filename) {
  process.on('SIGTERM', () => process.exit(0))
  listen()
  if (!process.env.PORT)
    createTcpServer({ allowHalfOpen: true }, (socket) =>
      socket
        .on('error', () => undefined)
        .on('end', () => socket.end(`${socket.bytesRead} bytes`))
        .resume(),
    ).listen({ port: 7000, backlog: 4_096 })
}

/** Only a local process is given a port. */
function listen() {
  server.listen(process.env.PORT ?? 80, process.env.PORT ? '127.0.0.1' : '0.0.0.0')
}

/** A local process has the address of a service in the variable with its name. */
function addressOf(to) {
  const [host, port] = (process.env[to] ?? to).split(':')
  return { host, port }
}

function call(response, to, path, agent) {
  const beganMs = performance.now()
  const request = get({ ...addressOf(to), path, agent }, (answer) =>
    text(answer).then(
      (body) => response.writeHead(answer.statusCode, { 'took-ms': performance.now() - beganMs }).end(body),
      (error) => fail(response, error),
    ),
  )
  let isLookingUp = false
  request.on('socket', (socket) => {
    isLookingUp = socket.connecting && !process.env[to]
    if (isLookingUp) socket.once('lookup', () => (isLookingUp = false))
  })
  const timer = setTimeout(() => {
    const code = isLookingUp ? 'EAI_AGAIN' : request.socket.connecting ? 'connect timeout' : 'read timeout'
    request.destroy(Object.assign(new Error(code), { code }))
  }, TIMEOUT_MS)
  request.on('error', (error) => fail(response, error)).on('close', () => clearTimeout(timer))
}

function fail(response, { code }) {
  const failure = { ENOTFOUND: 'no name', EAI_AGAIN: 'no name', EPIPE: 'ECONNRESET' }[code] ?? code
  if (!response.headersSent) response.writeHead(FAILURES[failure] ?? 500).end(code)
}
