/**
 * One HTTP/1.1 exchange with one node, on a bare socket: `node:http` needs three times the processor time for it, which
 * the system under test would lack. Nothing is sent twice here.
 *
 * Whether a lost request counts as "fail" or "unknown" depends on whether any byte may have left. On a new connection
 * none has before `connect`, or before the end of the TLS handshake. An idle connection is written to at once, so a
 * byte has left even if the connection turns out to be dead.
 */
import { connect, isIP, type Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from 'node:tls'
import {
  type HostAndPort,
  Alarm,
  ANSWER_CHARS_MAX,
  type ExchangeResult,
  type AttemptLimits,
  codeOf,
  PendingAttempt,
  type Exchange,
} from './attempt'
import { type HttpHead, type HttpListener, HttpParser } from './http-parser'
import type { Pace } from './pace'

const IDLE_MAX = 256
/** A connection is not used this shortly before the time at which the server has announced to close it. */
const CLOSING_NS = 1e9
/** All connections read into this buffer, and each copies what it keeps. */
const RECEIVED = Buffer.allocUnsafe(64 * 1024)
const NO_BYTES = Buffer.alloc(0)
/** The name that Node gives to a connection that ends before its answer. */
const CUT = 'ECONNRESET'
const NO_LIMITS: AttemptLimits = { connectByNs: Infinity, readTimeoutMs: Infinity, deadlineNs: Infinity }

/** The connections of a client group to one node. Each carries one exchange at a time. */
export class HttpConnections {
  private readonly open = new Set<Connection>()
  /** by the TLS options with which they were opened; the most recently used one is last */
  private readonly idle = new Map<Exchange['tls'], Connection[]>()
  private readonly sessions = new Map<Exchange['tls'], Buffer>()
  private readonly hostLine: string

  /** @param now monotonic time, ns */
  constructor(
    private readonly address: HostAndPort,
    readonly now: () => number,
    readonly pace: Pace,
  ) {
    const { host, port } = address
    this.hostLine = `Host: ${host.includes(':') ? `[${host}]` : host}${port === 80 || port === 443 ? '' : `:${port}`}\r\n`
  }

  /** Never rejects. */
  attempt(exchange: Exchange, limits: AttemptLimits): Promise<ExchangeResult> {
    return new Promise((resolve) => {
      const begunNs = this.now()
      const connection = this.takeIdle(exchange.tls, begunNs) ?? this.connect(exchange.tls)
      connection.begin(exchange, headOf(exchange, this.hostLine), limits, begunNs, resolve)
    })
  }

  close(): void {
    for (const connection of this.open) connection.drop(CUT)
  }

  /** A connection has finished its exchange, and can carry another one. */
  keep(connection: Connection): void {
    const idle = this.idle.get(connection.tls)
    if (idle === undefined) this.idle.set(connection.tls, [connection])
    else if (idle.length < IDLE_MAX) idle.push(connection)
    else connection.drop(CUT)
  }

  forget(connection: Connection): void {
    this.open.delete(connection)
    const idle = this.idle.get(connection.tls) ?? []
    if (idle.includes(connection)) idle.splice(idle.indexOf(connection), 1)
  }

  private takeIdle(tls: Exchange['tls'], nowNs: number): Connection | undefined {
    const idle = this.idle.get(tls)
    for (let connection = idle?.pop(); connection !== undefined; connection = idle!.pop()) {
      if (nowNs < connection.usableUntilNs) return connection
      connection.drop(CUT)
    }
    return undefined
  }

  private connect(tls: Exchange['tls']): Connection {
    const { host, port } = this.address
    const onread = { buffer: RECEIVED, callback: (length: number): boolean => connection.receive(length) }
    const servername = host === '127.0.0.1' ? 'localhost' : isIP(host) ? '' : host
    const socket = tls
      ? connectTls({ servername, ...tls, host, port, onread, session: this.sessions.get(tls) } as ConnectionOptions)
      : connect({ host, port, onread })
    socket.setNoDelay()
    if (tls) socket.on('session', (session: Buffer) => this.sessions.set(tls, session))
    const connection: Connection = new Connection(this, socket, tls)
    this.open.add(connection)
    return connection
  }
}

/** An exchange in progress. */
interface Current {
  exchange: Exchange
  head: string
  pending: PendingAttempt
  /** whether the whole request was passed to the socket */
  isWritten: boolean
  pieces: Buffer[]
  bytes: number
  /** the head of the answer, once its body is complete */
  answer: HttpHead | null
  /** bytes of the body that a slow client has yet to read */
  unread: number
}

class Connection implements HttpListener {
  usableUntilNs = Infinity
  private readonly parser: HttpParser = new HttpParser('answers', this)
  private state: 'connecting' | 'open' | 'closed' = 'connecting'
  private current: Current | null = null
  private readonly alarm: Alarm

  constructor(
    private readonly owner: HttpConnections,
    private readonly socket: Socket,
    readonly tls: Exchange['tls'],
  ) {
    this.alarm = new Alarm(owner.now)
    socket.once(tls ? 'secureConnect' : 'connect', () => {
      this.state = 'open'
      if (this.current) this.send(this.current)
    })
    socket.on('end', () => {
      this.parser.close()
      this.drop(CUT)
    })
    socket.on('error', (error) => this.drop(causeOf(error, socket)))
    socket.on('close', () => this.drop(CUT))
  }

  begin(
    exchange: Exchange,
    head: string,
    limits: AttemptLimits,
    begunNs: number,
    resolve: (made: ExchangeResult) => void,
  ): void {
    const onEnd = (made: ExchangeResult): void => {
      if (this.lingers(current, made)) return resolve(made)
      this.current = null
      if (made.kind === 'answer' && this.isReusableAfter(current, made.endNs)) this.owner.keep(this)
      else this.drop(CUT)
      resolve(made)
    }
    const pending = new PendingAttempt(limits, this.owner.now, onEnd, begunNs, this.alarm)
    const current: Current = {
      exchange,
      head,
      pending,
      isWritten: false,
      pieces: [],
      bytes: 0,
      answer: null,
      unread: 0,
    }
    this.current = current
    if (exchange.signal?.aborted) return pending.lose('ABORT_ERR')
    exchange.signal?.addEventListener('abort', () => pending.lose('ABORT_ERR'), { once: true })
    if (this.state === 'open') this.send(current)
    else pending.connecting()
  }

  /** Closes the connection. An answer that has arrived in full still counts. */
  drop(error: string): void {
    if (this.state !== 'closed') {
      this.state = 'closed'
      this.owner.forget(this)
      this.socket.destroy()
    }
    const { current } = this
    if (current === null) this.alarm.stop()
    else if (current.answer === null) current.pending.lose(error)
    else if (current.unread === 0) this.finish(current)
  }

  /** @returns whether to go on reading */
  receive(length: number): boolean {
    const { current, parser } = this
    const isReading = current !== null && current.unread > 0 // TLS passes on what it has decrypted, even while paused
    let at = 0
    while (at < length && this.current?.answer === null) at = parser.read(RECEIVED, at, length)
    // Nobody has asked for the rest, and it would be taken for the next answer.
    if (at < length || parser.problem !== null) this.drop(parser.problem ?? CUT)
    if (current === null || current.pending.isOver) return true
    if (current.unread > 0) {
      if (!isReading) void this.readSlowly(current)
      return false
    }
    if (current.answer !== null) this.finish(current)
    return true
  }

  method(): string | undefined {
    return this.current?.exchange.method
  }

  head(): void {}

  body(bytes: Buffer, from: number, to: number): void {
    const { current } = this
    if (current === null) return
    const { keptBytes = Infinity } = current.exchange
    if (current.bytes < keptBytes) {
      current.pieces.push(Buffer.from(bytes.subarray(from, to)))
      current.bytes += to - from
    }
    if (this.owner.pace.isLimited('down')) current.unread += to - from
    if (current.bytes > ANSWER_CHARS_MAX) current.pending.lose('answer too long')
  }

  end(head: HttpHead): void {
    if (this.current && !head.isInterim) this.current.answer = head
  }

  /** Returns whether the exchange goes on without a time limit, although its attempt has ended. */
  private lingers(current: Current, made: ExchangeResult): boolean {
    const isWaiting = made.kind === 'lost' && made.isTimedOut && current.isWritten && !this.owner.pace.isLimited('down')
    const lingering = isWaiting ? current.exchange.linger?.(made) : null
    if (!lingering) return false
    const leave = (): void => this.drop(CUT)
    const onEnd = (last: ExchangeResult): void => {
      lingering.signal.removeEventListener('abort', leave)
      this.current = null
      leave()
      lingering.onEnd(last)
    }
    current.pending = new PendingAttempt(NO_LIMITS, this.owner.now, onEnd, made.begunNs, this.alarm)
    lingering.signal.addEventListener('abort', leave)
    return true
  }

  private send(current: Current): void {
    const { body } = current.exchange
    current.pending.sending()
    if (body !== null && this.owner.pace.isLimited('up')) return void this.sendSlowly(current, Buffer.from(body))
    this.socket.write(body === null ? current.head : current.head + body)
    current.isWritten = true
  }

  private async sendSlowly(current: Current, body: Buffer): Promise<void> {
    const write = (from: number, to: number): void => {
      this.socket.write(body.subarray(from, to))
      current.isWritten = to === body.length
    }
    const isOver = (): boolean => this.current !== current || this.state === 'closed'
    this.socket.write(current.head)
    const sent = await this.owner.pace.transfer('up', body.length, isOver, write)
    if (!current.isWritten && !isOver()) write(sent, body.length)
  }

  /** The socket is paused meanwhile. */
  private async readSlowly(current: Current): Promise<void> {
    const { pending } = current
    while (current.unread > 0) {
      const bytes = current.unread
      await this.owner.pace.transfer('down', bytes, () => pending.isOver)
      current.unread -= bytes
    }
    if (current.answer !== null) this.finish(current)
    if (this.state === 'open') this.socket.resume()
  }

  private finish({ pending, exchange, pieces, answer }: Current): void {
    const bytes = pieces.length > 1 ? Buffer.concat(pieces) : (pieces[0] ?? NO_BYTES)
    const { status } = answer!
    pending.end(
      exchange.keptBytes === undefined
        ? { kind: 'answer', status, body: bytes.toString() }
        : { kind: 'answer', status, body: '', raw: { head: answer!, bytes } },
    )
  }

  private isReusableAfter({ answer, head, isWritten }: Current, nowNs: number): boolean {
    this.usableUntilNs = nowNs + answer!.keptOpenS * 1e9 - CLOSING_NS
    const isClean = isWritten && this.socket.writableLength === 0 && this.parser.state === 'idle'
    return this.state === 'open' && isClean && answer!.isPersistent && !head.endsWith(CLOSE)
  }
}

const [KEEP_ALIVE, CLOSE] = ['Connection: keep-alive\r\n\r\n', 'Connection: close\r\n\r\n']
const WITH_BODY = new Set(['POST', 'PUT', 'PATCH'])
/** They would end a header, or the request line. */
const LINE_ENDS = /[\0\r\n]/g
const BLANKS = /[\0\t\r\n ]/g

function headOf({ method, path, headers, body }: Exchange, hostLine: string): string {
  let [host, lines, connection] = [hostLine, '', KEEP_ALIVE]
  let hasLength = body !== null || WITH_BODY.has(method)
  for (const name in headers) {
    const lower = name.toLowerCase()
    if (lower === 'content-length' || lower === 'transfer-encoding') {
      hasLength = true
      continue
    }
    const line = `${name}: ${String(headers[name]).replace(LINE_ENDS, ' ')}\r\n`
    if (lower === 'host') host = line
    else if (lower === 'connection') connection = /\bclose\b/i.test(line) ? CLOSE : KEEP_ALIVE
    else lines += line
  }
  const length = hasLength ? `Content-Length: ${Buffer.byteLength(body ?? '')}\r\n` : ''
  return `${method} ${path.replace(BLANKS, encodeURIComponent)} HTTP/1.1\r\n${host}${lines}${length}${connection}`
}

function causeOf(error: Error, socket: Socket): string {
  const code = codeOf(error)
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'certificate refused: it is for another host'
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'ERR_SSL_PACKET_LENGTH_TOO_LONG') return 'not HTTPS'
  const isOfCertificate = code === String((socket as TLSSocket).authorizationError)
  return isOfCertificate ? `certificate refused: ${error.message.split(';')[0]}` : code
}
