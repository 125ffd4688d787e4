/**
 * Writes to Faultline's nodes, with one connection for each client. Requests are built beforehand, and only the status
 * and the length of an answer are parsed, so that the load takes less of the machine than what it measures.
 */
import { connect } from 'node:net'

const TRACED_EVERY = 100

/** @param {import('./closed-loop.mjs').Load} load */
export function writeOverHttp({ port, keys, value, answered }, isTraced) {
  const requestOf = (key, client, i) => {
    const trace = isTraced && i % TRACED_EVERY === 0 ? traceHeader(client + 1, i + 1) : ''
    return `PUT /kv/${key} HTTP/1.1\r\nhost: 127.0.0.1\r\n${trace}content-length: ${value.length}\r\n\r\n${value}`
  }
  const requests = keys.map((own, client) => own.map((key, i) => requestOf(key, client, i)))
  return Promise.all(requests.map((own) => sendInTurn(port, own, answered)))
}

function sendInTurn(port, requests, answered) {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, noDelay: true })
    let sent = 0
    let sentMs = 0
    let received = ''
    const send = () => {
      sentMs = performance.now()
      socket.write(requests[sent++ % requests.length])
    }
    socket.setEncoding('latin1')
    socket.on('connect', send)
    socket.on('data', (chunk) => {
      received += chunk
      const status = statusOf(received)
      if (status === null) return
      received = ''
      if (answered(status === 200, sentMs)) return send()
      socket.destroy()
      resolve()
    })
    socket.on('error', reject)
    socket.on('end', () => reject(new Error('the node closed a connection')))
  })
}

/** @returns {number | null} null until all of the answer is there */
function statusOf(text) {
  const headEnd = text.indexOf('\r\n\r\n')
  if (headEnd < 0) return null
  const length = /\r\ncontent-length: (\d+)/i.exec(text)?.[1]
  if (length === undefined) throw new Error(`an answer without a length: ${text.slice(0, headEnd)}`)
  return text.length >= headEnd + 4 + Number(length) ? Number(text.slice(9, 12)) : null
}

const traceHeader = (client, request) => `traceparent: 00-${hex(client)}${hex(request)}-${hex(request)}-01\r\n`

const hex = (number) => number.toString(16).padStart(16, '0')
