/**
 * The client program of nats-jetstream.yaml. It speaks the protocol of NATS, and keeps one connection to each node.
 *
 * `nats-client.mjs create ADDRESS REPLICAS` creates the stream instead, and then waits. A stream that keeps the last
 * message of each subject is a key-value store, as in NATS itself.
 */
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'

const RETRY_MS = 250
const NO_MESSAGE = 10037
/** by address */
const connections = new Map()

/** Opens a connection. Requests without an answer end with null when it closes. */
function open(address) {
  const [host, port] = address.split(':')
  const inbox = `_INBOX.${process.pid}${Math.random().toString(36).slice(2)}`
  const waiting = new Map()
  let received = Buffer.alloc(0)
  let count = 0
  const socket = connect({ host, port: Number(port), noDelay: true })
  socket.write(`CONNECT {"verbose":false,"headers":true,"no_responders":true}\r\nSUB ${inbox}.* 1\r\n`)
  socket.on('data', (data) => {
    received = Buffer.concat([received, data])
    for (let end = received.indexOf('\r\n'); end >= 0; end = received.indexOf('\r\n')) {
      const [kind, subject, ...rest] = received.toString('utf8', 0, end).split(' ')
      const bytes = kind === 'MSG' || kind === 'HMSG' ? Number(rest.at(-1)) : null
      if (bytes !== null && received.length < end + 2 + bytes + 2) return
      if (kind === 'PING') socket.write('PONG\r\n')
      if (bytes !== null) {
        const headerBytes = kind === 'HMSG' ? Number(rest.at(-2)) : 0
        waiting.get(subject)?.({
          headers: received.toString('utf8', end + 2, end + 2 + headerBytes),
          text: received.toString('utf8', end + 2 + headerBytes, end + 2 + bytes),
        })
      }
      received = received.subarray(end + 2 + (bytes === null ? 0 : bytes + 2))
    }
  })
  socket.on('error', () => undefined) // it closes next
  socket.on('close', () => {
    connections.delete(address)
    for (const settle of waiting.values()) settle(null)
  })
  return {
    isConnected: () => !socket.connecting && !socket.destroyed,
    /** Returns the answer, or null without one. */
    async request(subject, payload, withinMs) {
      const reply = `${inbox}.${++count}`
      const answer = new Promise((settle) => waiting.set(reply, settle))
      const timer = setTimeout(() => waiting.get(reply)?.(null), withinMs)
      socket.write(`PUB ${subject} ${reply} ${Buffer.byteLength(payload)}\r\n${payload}\r\n`)
      return answer.finally(() => {
        clearTimeout(timer)
        waiting.delete(reply)
      })
    },
  }
}

async function answerTo({ op, key, value, address, withinMs }) {
  if (!connections.has(address)) connections.set(address, open(address))
  const connection = connections.get(address)
  const [subject, payload] =
    op === 'write' ? [`kv.${key}`, value] : ['$JS.API.STREAM.MSG.GET.KV', JSON.stringify({ last_by_subj: `kv.${key}` })]
  const answer = await connection.request(subject, payload, withinMs)
  if (answer === null) return { outcome: 'unknown', error: 'no answer' }
  if (answer.headers.startsWith('NATS/1.0 503'))
    return { outcome: 'fail', error: 'no server has a leader for the stream' }
  const { error, message } = JSON.parse(answer.text)
  if (error?.err_code === NO_MESSAGE) return { outcome: 'ok', value: null }
  if (error) return { outcome: 'unknown', error: error.description }
  return { outcome: 'ok', value: message ? Buffer.from(message.data ?? '', 'base64').toString() : null }
}

async function create(address, replicas) {
  const stream = {
    name: 'KV',
    subjects: ['kv.>'],
    retention: 'limits',
    storage: 'file',
    discard: 'old',
    max_msgs_per_subject: 1,
    num_replicas: Number(replicas),
  }
  for (;;) {
    const answer = await open(address).request('$JS.API.STREAM.CREATE.KV', JSON.stringify(stream), 5_000)
    if (answer?.text && !JSON.parse(answer.text).error) return
    console.error(`The stream was not created yet: ${answer?.text ?? 'no answer'}`)
    await delay(RETRY_MS)
  }
}

const [action, address, replicas] = process.argv.slice(2)
if (action === 'create') {
  await create(address, replicas)
  setInterval(() => undefined, 60_000) // a process of a node has to stay
} else {
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const request = JSON.parse(line)
    console.log(JSON.stringify({ id: request.id, ...(await answerTo(request)) }))
  })
}
