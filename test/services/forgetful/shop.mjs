/**
 * A shop that confirms an order first, and sends it to its queue afterwards. If the queue is away, the order is lost.
 * With CAREFUL=true it confirms only what the queue has taken. The argument is the service: web, queue or stats.
 */
import { createServer } from 'node:http'
import { connect, createServer as createTcpServer } from 'node:net'

const { PORT, QUEUE, STATS, CAREFUL } = process.env

/** The queue speaks a protocol that the lab can't read. */
const ask = (text) =>
  new Promise((resolve) => {
    const [host, port] = QUEUE.split(':')
    const socket = connect(Number(port), host).setTimeout(300, () => socket.destroy())
    socket.on('data', (data) => resolve(String(data).slice(1))).on('error', () => {})
    socket.on('close', () => resolve(null)).write(`\0${text}`)
  })

async function web({ method, url }, response) {
  const [, path, id] = url.split('/')
  if (path === 'backlog') return response.end(JSON.stringify({ waiting: 0 }))
  if (method === 'GET') return response.writeHead((await ask(`has ${id}`)) === 'true' ? 200 : 404).end()
  const isCounted = await fetch(`http://${STATS}/orders`, { method: 'POST', headers: { 'idempotency-key': id } }).then(
    ({ ok }) => ok,
    () => false,
  )
  const taken = isCounted && ask(`put ${id}`)
  response.writeHead(isCounted && (CAREFUL !== 'true' || (await taken)) ? 201 : 503).end()
}

const orders = new Set()
function queue(socket) {
  socket.on('error', () => {})
  socket.on('data', (data) => {
    const [verb, id] = String(data).slice(1).split(' ')
    if (verb === 'put') orders.add(id)
    socket.end(`\0${orders.has(id)}`)
  })
}

const servers = {
  web: () => createServer(web),
  queue: () => createTcpServer(queue),
  stats: () => createServer((_request, response) => response.end()),
}
servers[process.argv[2]]().listen(Number(PORT), '127.0.0.1')
