/**
 * Writes to etcd over gRPC. As with etcd's own client, all clients share one connection. The frames of HTTP/2 (RFC 9113)
 * are written here, so that this load takes no more processor time from etcd than the HTTP load does from our nodes.
 */
import { connect } from 'node:net'

const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')
const HEAD_BYTES = 9
const [DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE] = [0, 1, 3, 4, 6, 7, 8]
const [END_STREAM, ACK, END_HEADERS] = [1, 1, 4]
const FIRST_WINDOW = 65_535
/** enough for all answers of a round */
const OWN_WINDOW = 2 ** 30

const FIELDS = Object.entries({
  ':method': 'POST',
  ':scheme': 'http',
  ':path': '/etcdserverpb.KV/Put',
  ':authority': '127.0.0.1',
  'content-type': 'application/grpc',
  te: 'trailers',
})
/** The first request adds its fields to the table of HPACK (RFC 7541), where the newest is entry 62. */
const FIRST_FIELDS = Buffer.concat(FIELDS.flatMap((field) => [Buffer.of(0x40), ...field.map(withLength)]))
const KNOWN_FIELDS = Buffer.from(FIELDS.map((_, i) => 0x80 | (61 + FIELDS.length - i)))

/** @param {import('./closed-loop.mjs').Load} load */
export function writeOverGrpc({ port, keys, value, answered }) {
  const messages = new Map([...new Set(keys.flat())].map((key) => [key, putRequest(key, value)]))
  const ready = keys.map((own) => ({ messages: own.map((key) => messages.get(key)), sent: 0, sentMs: 0, isOk: false }))
  const calls = new Map()
  const out = [PREFACE, ...frame(SETTINGS, 0, 0, Buffer.alloc(0)), ...frame(WINDOW_UPDATE, 0, 0, uint32(OWN_WINDOW))]
  let nextStream = 1
  let window = FIRST_WINDOW
  let received = Buffer.alloc(0)

  const call = (client) => {
    const message = client.messages[client.sent++ % client.messages.length]
    out.push(...frame(HEADERS, END_HEADERS, nextStream, nextStream === 1 ? FIRST_FIELDS : KNOWN_FIELDS))
    out.push(...frame(DATA, END_STREAM, nextStream, message))
    calls.set(nextStream, Object.assign(client, { sentMs: performance.now(), isOk: false }))
    nextStream += 2
    window -= message.length
  }

  /** A call that fails has trailers, but no message. */
  const read = (type, flags, stream, payload) => {
    const client = calls.get(stream)
    if (type === DATA) client.isOk = true
    else if (type === WINDOW_UPDATE && stream === 0) window += payload.readUInt32BE(0)
    else if (type === SETTINGS && !(flags & ACK)) out.push(...frame(SETTINGS, ACK, 0, Buffer.alloc(0)))
    else if (type === PING && !(flags & ACK)) out.push(...frame(PING, ACK, 0, payload))
    else if (type === GOAWAY || (type === RST_STREAM && client)) throw new Error('etcd has cut off a call')
    else if (type === HEADERS && flags & END_STREAM) {
      calls.delete(stream)
      if (answered(client.isOk, client.sentMs)) ready.push(client)
    }
  }

  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, noDelay: true })
    const flush = () => {
      while (ready.length > 0 && window >= 2 * value.length) call(ready.shift())
      if (out.length > 0) socket.write(Buffer.concat(out.splice(0)))
    }
    socket.on('connect', flush)
    socket.on('data', (chunk) => {
      try {
        received = readFrames(Buffer.concat([received, chunk]), read)
      } catch (error) {
        return socket.destroy(error)
      }
      if (ready.length + calls.size > 0) return flush()
      socket.destroy()
      resolve()
    })
    socket.on('error', reject)
    socket.on('end', () => reject(new Error('etcd closed the connection')))
  })
}

/** @returns {Buffer} the start of a frame that is not complete yet */
function readFrames(bytes, read) {
  let at = 0
  while (at + HEAD_BYTES <= bytes.length) {
    const end = at + HEAD_BYTES + bytes.readUIntBE(at, 3)
    if (end > bytes.length) break
    read(bytes[at + 3], bytes[at + 4], bytes.readUInt32BE(at + 5), bytes.subarray(at + HEAD_BYTES, end))
    at = end
  }
  return bytes.subarray(at)
}

function frame(type, flags, stream, payload) {
  const head = Buffer.allocUnsafe(HEAD_BYTES)
  head.writeUIntBE(payload.length, 0, 3)
  head[3] = type
  head[4] = flags
  head.writeUInt32BE(stream, 5)
  return [head, payload]
}

/** Returns an uncompressed gRPC message with the key as field 1 and the value as field 2. */
function putRequest(key, value) {
  const fields = Buffer.concat([Buffer.of(0x0a), withLength(key), Buffer.of(0x12), withLength(value)])
  return Buffer.concat([Buffer.of(0), uint32(fields.length), fields])
}

/** Puts the length first, as a varint of Protobuf. Below 127, HPACK writes the same. */
function withLength(text) {
  const { length } = text
  return Buffer.concat([length < 128 ? Buffer.of(length) : Buffer.of(0x80 | length, length >> 7), Buffer.from(text)])
}

function uint32(number) {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(number)
  return bytes
}
