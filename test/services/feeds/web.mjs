/** Keeps the last value of three feeds. With RECONNECTS, it subscribes again when a feed closes or falls silent. */
import http from 'node:http'
import net from 'node:net'

const { EVENTS, SOCKET, TICKER, RECONNECTS, PORT } = process.env
const SILENCE_MS = 2_000
const ignore = () => undefined
const last = {}

/** @param subscribe returns a function that ends the subscription */
function follow(name, subscribe) {
  let end = ignore
  const renew = () => {
    end()
    end = subscribe((data) => {
      last[name] = String(data)
      timer?.refresh()
    })
  }
  const timer = RECONNECTS === 'true' ? setInterval(renew, SILENCE_MS) : null
  renew()
}

follow('events', (take) => {
  const request = http.get(`http://${EVENTS}/prices`, (response) => response.on('data', take).on('error', ignore))
  request.on('error', ignore)
  return () => request.destroy()
})
follow('socket', (take) => {
  const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Key': 'AAAAAAAAAAAAAAAAAAAAAA==' }
  const request = http.get(`http://${SOCKET}/prices`, { headers }).on('error', ignore)
  let open = request
  request.on('upgrade', (_, socket) => (open = socket.on('data', take).on('error', ignore)))
  return () => open.destroy()
})
follow('ticker', (take) => {
  const [host, port] = TICKER.split(':')
  const socket = net.connect(Number(port), host).on('data', take).on('error', ignore)
  return () => socket.destroy()
})

http.createServer((_, response) => response.end(JSON.stringify(last))).listen(PORT, '127.0.0.1')
