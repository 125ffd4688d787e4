// Two services of a compose project. `gate` answers each request after a gRPC call to `tally`, and has once connected to
// its port for MQTT. `tally` exits if it gets a request of HTTP/1.
import { createServer } from 'node:http'
import http2 from 'node:http2'
import net from 'node:net'

const [PORT, MQTT_PORT] = [8080, 8883]
const GRPC = { 'content-type': 'application/grpc' }
const EMPTY_MESSAGE = Buffer.alloc(5)
const MQTT_CONNECT = '\x10\r\0\x04MQTT\x04\x02\0<\0\x01c'

function tally() {
  net.createServer((socket) => socket.on('error', () => undefined).resume()).listen(MQTT_PORT)
  http2
    .createServer()
    .on('sessionError', ({ code }) => code === 'ERR_HTTP2_ERROR' && process.exit(1))
    .on('stream', (stream) => {
      stream.respond(GRPC, { waitForTrailers: true })
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }))
      stream.resume().end(EMPTY_MESSAGE)
    })
    .listen(PORT)
}

function gate() {
  net.connect(MQTT_PORT, 'tally').on('error', console.error).write(MQTT_CONNECT)
  const session = http2.connect(`http://tally:${PORT}`)
  createServer((_, response) => {
    const call = session.request({ ...GRPC, ':method': 'POST', ':path': '/Tally/Add' })
    call.on('close', () => response.end('counted'))
    call.resume().end(EMPTY_MESSAGE)
  }).listen(PORT)
}

if (process.argv[2] === 'tally') tally()
else gate()
