/**
 * Reads simple key-value requests directly from their connection and writes the answers. `node:http` creates two
 * streams per request, which costs a leader under load a fifth of its processor time.
 *
 * A request is simple if it arrived in one piece and its only statement about the body is the length. The first other
 * request hands its connection over to `node:http` for good. No request is rejected here.
 */
import { STATUS_CODES } from 'node:http'
import type { Socket } from 'node:net'
import type { Op } from '../metrics'
import type { KeyValueCall } from './kv'
import type { NodeApi } from './route'

const REQUEST_LINE =
  /^(GET|PUT|DELETE|POST) \/kv\/([\w%.~!$&'()*+,;=:@-]+)(?:\/(append|cas))?(?:\?([\w%.~!$&'()*+,;=:@/?-]*))? HTTP\/1\.1$/
const HEADER_LINE = /^([\w!#$%&'*+.^`|~-]+):[ \t]*([\x20-\x7e]*)$/
const OPS: Readonly<Record<string, Op>> = {
  GET: 'get',
  PUT: 'put',
  DELETE: 'delete',
  'POST append': 'append',
  'POST cas': 'cas',
}
/** Headers that change how the request is read, or that ask more of the server. */
const UNSUPPORTED_HEADERS: ReadonlySet<string> = new Set(['transfer-encoding', 'expect', 'upgrade', 'trailer'])
/** Limits are enforced by `node:http`. */
const HEAD_BYTES_MAX = 4_096
const HEAD_END = '\r\n\r\n'

interface SimpleRequest {
  op: Op
  key: string
  query: string
  headers: ReadonlyMap<string, string>
  body: Buffer
}

/** @returns null unless `bytes` is exactly one complete simple request */
export function parseSimpleRequest(bytes: Buffer): SimpleRequest | null {
  const headEnd = bytes.indexOf(HEAD_END)
  if (headEnd < 0 || headEnd > HEAD_BYTES_MAX) return null
  const head = bytes.toString('latin1', 0, headEnd)
  const lineEnd = head.indexOf('\r\n')
  const requestLine = REQUEST_LINE.exec(head.slice(0, lineEnd))
  if (requestLine === null) return null
  const [, method, key, action, query = ''] = requestLine
  const op = OPS[action === undefined ? method! : `${method} ${action}`]
  const lines = head.slice(lineEnd)
  if (lines !== lastHeaders.lines) lastHeaders = { lines, headers: parseHeaders(lines) }
  const { headers } = lastHeaders
  const body = bytes.subarray(headEnd + HEAD_END.length)
  return op !== undefined && headers !== null && Number(headers.get('content-length') ?? 0) === body.length
    ? { op, key: key!, query, headers, body }
    : null
}

/** The headers of the last request. Most requests of a client repeat them. */
let lastHeaders: { lines: string; headers: ReadonlyMap<string, string> | null } = { lines: '', headers: null }

/** @returns null if the headers are malformed or belong to a request that is not simple */
function parseHeaders(lines: string): ReadonlyMap<string, string> | null {
  const headers = new Map<string, string>()
  for (const line of lines.split('\r\n').slice(1)) {
    const header = HEADER_LINE.exec(line)
    if (header === null) return null
    const name = header[1]!.toLowerCase()
    if (UNSUPPORTED_HEADERS.has(name) || headers.has(name)) return null
    headers.set(name, header[2]!.trimEnd())
  }
  const isKept = (headers.get('connection') ?? 'keep-alive').toLowerCase() === 'keep-alive'
  return isKept && headers.has('host') && /^\d{1,8}$/.test(headers.get('content-length') ?? '0') ? headers : null
}

export class FastPathConnection {
  private isAnswering = false
  /** received before the previous request was answered */
  private readonly buffered: Buffer[] = []

  /**
   * @param serve answers a call
   * @param handOver lets `node:http` take the connection, which again holds all unanswered bytes
   */
  constructor(
    private readonly socket: Socket,
    private readonly node: NodeApi,
    private readonly serve: (call: KeyValueCall) => void,
    private readonly handOver: () => void,
  ) {
    socket.on('data', this.onData)
    socket.on('end', this.onEnd)
    socket.on('error', this.onError)
  }

  /** Closes an idle connection when the node stops. A pending answer is still sent. */
  close(): void {
    if (!this.isAnswering && !this.socket.writableEnded) this.socket.destroy()
  }

  destroy(): void {
    this.socket.destroy()
  }

  private readonly onData = (bytes: Buffer): void => {
    if (this.isAnswering) {
      this.buffered.push(bytes)
      this.socket.pause()
      return
    }
    const request = this.node.phase === 'serving' ? parseSimpleRequest(bytes) : null
    if (request === null) return this.leaveFastPath(bytes)
    const { op, key, query, headers, body } = request
    this.isAnswering = true
    this.serve({
      node: this.node,
      op,
      key,
      query,
      header: (name) => headers.get(name),
      readBody: (keptBytesMax, done) =>
        done(body.length > keptBytesMax ? { kind: 'too-large' } : { kind: 'whole', bytes: body }),
      answer: (status, json) => this.answer(status, json),
    })
  }

  private readonly onEnd = (): void => void this.socket.end()
  private readonly onError = (): void => void this.socket.destroy()

  private answer(status: number, json: string): void {
    this.isAnswering = false
    if (!this.socket.writable) return // the client went away
    const isLast = this.node.phase === 'stopping'
    const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/json\r\ncontent-length: ${Buffer.byteLength(json)}\r\n`
    this.socket.write(`${head}date: ${date()}\r\n${isLast ? 'connection: close\r\n' : ''}\r\n${json}`)
    if (isLast) this.socket.end()
    else if (this.buffered.length > 0) this.leaveFastPath(Buffer.concat(this.buffered))
  }

  private leaveFastPath(bytes: Buffer): void {
    const { socket } = this
    socket.off('data', this.onData).off('end', this.onEnd).off('error', this.onError)
    socket.pause()
    socket.unshift(bytes)
    this.handOver()
    socket.resume()
  }
}

let cachedDate = { untilMs: 0, text: '' }

/** Returns the Date header, which RFC 9110 §6.6.1 requires. It is formatted once per second. */
function date(): string {
  const nowMs = Date.now()
  if (nowMs >= cachedDate.untilMs || nowMs < cachedDate.untilMs - 1000)
    cachedDate = { untilMs: nowMs - (nowMs % 1000) + 1000, text: new Date(nowMs).toUTCString() }
  return cachedDate.text
}
