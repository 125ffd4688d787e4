/**
 * Finds the HTTP/1.x messages in one direction of a connection (RFC 9112): requests or answers. It changes no byte and
 * tells where each message ends, so it serves a client as well as a proxy that only watches.
 *
 * Node's own parser is not a public interface, and it builds objects for every header, which nobody here needs.
 */

export interface HttpListener {
  /** The head is complete. An interim answer, such as 100, is a message of its own. */
  head(head: HttpHead): void
  /** A piece of the body, without the framing of chunks. */
  body?(bytes: Buffer, from: number, to: number): void
  end(head: HttpHead): void
  /** For answers: returns the method of the request that is being answered. The answer to HEAD has no body. */
  method?(): string | undefined
}

export class HttpHead {
  /** the method of a request; empty in an answer */
  method = ''
  target = ''
  /** the status of an answer; 0 in a request */
  status = 0
  /** whether another message may follow on the connection */
  isPersistent = true

  /**
   * @param text start line and headers with their line ends, one character for each byte
   * @param lower the same in lower case
   */
  constructor(
    readonly text: string,
    private readonly lower = text.toLowerCase(),
  ) {}

  /** Whether the real answer is still to come. */
  get isInterim(): boolean {
    return this.status >= 100 && this.status < 200 && this.status !== 101
  }

  /** How long the server says that it keeps an idle connection open. */
  get keptOpenS(): number {
    return Number(KEEP_ALIVE.exec(this.lower)?.[1] ?? Infinity)
  }

  /** Returns the values of a header, joined by commas; null if it is absent. @param name in lower case */
  header(name: string): string | null {
    if (!this.lower.includes(name)) return null
    const values = this.headers(name)
    return values.length > 1 ? values.join(', ') : (values[0] ?? null)
  }

  /** Returns the value of each line with this header. @param name in lower case */
  headers(name: string): string[] {
    const { text, lower } = this
    const start = `\n${name}:`
    const values: string[] = []
    for (let at = lower.indexOf(start); at !== -1; at = lower.indexOf(start, at + 1))
      values.push(withoutBlanks(text, at + start.length, text.indexOf('\n', at + 1)))
    return values
  }
}

/**
 * - `idle`: between two messages.
 * - `tunnel`: after 101 or a successful CONNECT, another protocol follows.
 * - `broken`: the bytes are not HTTP/1.x, see `problem`.
 */
export type ParserState = 'idle' | 'head' | 'body' | 'tunnel' | 'broken'

type BodyPart = 'counted' | 'until-close' | 'chunk-size' | 'chunk' | 'chunk-end' | 'trailer'

const HEAD_BYTES_MAX = 64 * 1024
const [TAB, LF, CR, SPACE] = [9, 10, 13, 32]

const REQUEST_LINE = /^([A-Z][A-Z_-]*) (\S+) HTTP\/1\.([01])\r?\n/
const STATUS_LINE = /^HTTP\/1\.([01]) ([1-9]\d\d)(?: [^\r\n]*)?\r?\n/
/** What an incomplete start line can look like. Other protocols are recognized without waiting for an empty line. */
const REQUEST_START = /^[A-Z][A-Z_-]{0,19}(?:$| (?:$|[!-\xff]+(?:$| [HTP/1.0]{0,8}\r?$)))/
const STATUS_START = /^(?:H|HT|HTT|HTTP|HTTP\/|HTTP\/1|HTTP\/1\.|HTTP\/1\.[01](?: .*)?)$/s
/** The rest of a head. A line that begins with a blank continues the previous one. */
const HEADER_LINES = /(?:(?:[\w!#$%&'*+.^`|~-]+:|[ \t])[^\r\n]*\r?\n)*\r?\n$/y
const KEEP_ALIVE = /\nkeep-alive:[^\n]*\btimeout=(\d+)/
const CHUNK_SIZE = /^([\da-f]{1,12})[ \t]*(?:;.*)?$/i

export class HttpParser {
  state: ParserState = 'idle'
  /** why the state is `broken` */
  problem: string | null = null
  private head: HttpHead | null = null
  private part: BodyPart = 'counted'
  /** bytes of the body or the chunk that are still to come */
  private left = 0
  /** the incomplete head, or line of a chunked body */
  private held = ''

  constructor(
    private readonly reads: 'requests' | 'answers',
    private readonly listener: HttpListener,
  ) {}

  /**
   * Reads up to the end of the current message, and calls the listener. It keeps no reference to `bytes`.
   *
   * @returns the position after that message; `to` if it isn't complete, and in the states `tunnel` and `broken`
   */
  read(bytes: Buffer, from = 0, to = bytes.length): number {
    let at = from
    if (this.state === 'idle') {
      while (at < to && (bytes[at] === CR || bytes[at] === LF)) at++
      if (at < to) this.state = 'head'
    }
    if (this.state === 'head') at = this.readHead(bytes, at, to)
    while (this.state === 'body' && at < to) at = this.readBody(bytes, at, to)
    return this.state === 'idle' ? at : to
  }

  /** The sender has closed the connection, which ends an answer without a length. */
  close(): void {
    if (this.state === 'body' && this.part === 'until-close') this.endMessage()
  }

  private readHead(bytes: Buffer, from: number, to: number): number {
    const end = this.endOfHead(bytes, from, to)
    const text = this.held + bytes.toString('latin1', from, end === -1 ? to : end)
    this.held = end === -1 ? text : ''
    if (text.length > HEAD_BYTES_MAX) this.refuse('HTTP headers too long')
    else if (end !== -1) this.begin(text)
    else if (!this.canBegin(text)) this.refuse('not HTTP')
    return end === -1 ? to : end
  }

  /** Returns the position after the first empty line, or -1. */
  private endOfHead(bytes: Buffer, from: number, to: number): number {
    let isLineEmpty = this.held.endsWith('\n') || this.held.endsWith('\n\r')
    for (let at = from; at < to; at++) {
      const byte = bytes[at]
      if (byte === LF && isLineEmpty) return at + 1
      if (byte !== CR) isLineEmpty = byte === LF
    }
    return -1
  }

  private canBegin(text: string): boolean {
    const [whole, start] = this.reads === 'requests' ? [REQUEST_LINE, REQUEST_START] : [STATUS_LINE, STATUS_START]
    return (text.includes('\n') ? whole : start).test(text)
  }

  private begin(text: string): void {
    const isRequest = this.reads === 'requests'
    const line = (isRequest ? REQUEST_LINE : STATUS_LINE).exec(text)
    if (line === null) return this.refuse('not HTTP')
    HEADER_LINES.lastIndex = line[0].length
    if (!HEADER_LINES.test(text)) return this.refuse('invalid HTTP header')

    const head = new HttpHead(text)
    if (isRequest) [head.method, head.target] = [line[1]!, line[2]!]
    else head.status = Number(line[2])
    const connection = head.header('connection') ?? ''
    const isOld = line[isRequest ? 3 : 1] === '0'
    head.isPersistent = !/\bclose\b/i.test(connection) && (!isOld || /\bkeep-alive\b/i.test(connection))

    const asked = isRequest ? undefined : this.listener.method?.()
    const isTunnel = head.status === 101 || (asked === 'CONNECT' && head.status >= 200 && head.status < 300)
    const isEmpty = isTunnel || head.isInterim || asked === 'HEAD' || head.status === 204 || head.status === 304
    const problem = isEmpty ? null : this.frame(head)
    if (problem !== null) return this.refuse(problem)
    this.head = head
    this.state = 'body'
    this.listener.head(head)
    if (isEmpty || (this.part === 'counted' && this.left === 0)) this.endMessage(isTunnel ? 'tunnel' : 'idle')
  }

  /** Determines how the body ends (RFC 9112 §6.3). @returns what is wrong with the head, or null */
  private frame(head: HttpHead): string | null {
    const coding = head.header('transfer-encoding')
    const length = head.header('content-length')
    if (length !== null && (coding !== null || !/^\d{1,15}$/.test(length))) return 'invalid Content-Length'
    this.left = Number(length)
    if (coding !== null && /(?:^|,)\s*chunked$/i.test(coding)) this.part = 'chunk-size'
    else if (this.reads === 'requests' && coding !== null) return 'invalid Transfer-Encoding'
    else if (this.reads === 'requests' || length !== null) this.part = 'counted'
    else {
      this.part = 'until-close'
      this.left = Infinity
      head.isPersistent = false
    }
    return null
  }

  private readBody(bytes: Buffer, from: number, to: number): number {
    if (this.left === 0) return this.readLine(bytes, from, to)
    const end = Math.min(to, from + this.left)
    this.left -= end - from
    this.listener.body?.(bytes, from, end)
    if (this.left === 0 && this.part === 'chunk') this.part = 'chunk-end'
    else if (this.left === 0) this.endMessage()
    return end
  }

  /** Reads a line of the framing of chunks. */
  private readLine(bytes: Buffer, from: number, to: number): number {
    let end = from
    for (; end < to && bytes[end] !== LF; end++) if (bytes[end] !== CR) this.held += String.fromCharCode(bytes[end]!)
    if (this.held.length > HEAD_BYTES_MAX || (this.part === 'chunk-end' && this.held !== ''))
      this.refuse('invalid HTTP chunk')
    if (end === to || this.state === 'broken') return to
    const line = this.held
    this.held = ''
    if (this.part === 'chunk-end') this.part = 'chunk-size'
    else if (this.part === 'chunk-size') this.beginChunk(line)
    else if (line === '') this.endMessage()
    return end + 1
  }

  private beginChunk(line: string): void {
    const size = CHUNK_SIZE.exec(line)
    if (size === null) return this.refuse('invalid HTTP chunk')
    this.left = Number.parseInt(size[1]!, 16)
    this.part = this.left === 0 ? 'trailer' : 'chunk'
  }

  private endMessage(next: ParserState = 'idle'): void {
    this.state = next
    this.listener.end(this.head!)
  }

  private refuse(problem: string): void {
    this.state = 'broken'
    this.problem = problem
    this.held = ''
  }
}

function withoutBlanks(text: string, from: number, to: number): string {
  const isBlank = (code: number): boolean => code === SPACE || code === TAB || code === CR
  let [start, end] = [from, to]
  while (start < end && isBlank(text.charCodeAt(start))) start++
  while (end > start && isBlank(text.charCodeAt(end - 1))) end--
  return text.slice(start, end)
}
