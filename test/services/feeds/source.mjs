/** Sends the time twice a second: as server-sent events, on a WebSocket, or with `raw` on a plain TCP connection. */
import { createHash } from 'node:crypto'
import http from 'node:http'
import net from 'node:net'

function feed(stream, frameOf) {
  const timer = setInterval(() => stream.write(frameOf(String(Date.now()))), 500)
  stream.on('error', () => undefined).on('close', () => clearInterval(timer))
}

function answer(request, response) {
  if (request.url === '/health') return response.end()
  response.writeHead(200, { 'Content-Type': 'text/event-stream' }).flushHeaders()
  feed(response, (text) => `data: ${text}\n\n`)
}

/** RFC 6455, sections 4.2.2 and 5.2 */
function upgrade({ headers }, socket) {
  const key = `${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`
  const accept = createHash('sha1').update(key).digest('base64')
  socket.write(
    `HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`,
  )
  feed(socket.resume(), (text) => Buffer.from([0x81, text.length, ...Buffer.from(text)]))
}

const server =
  process.argv[2] === 'raw'
    ? net.createServer((socket) => feed(socket, (text) => `${text}\n`))
    : http.createServer(answer).on('upgrade', upgrade)
server.listen(process.env.PORT, '127.0.0.1')
