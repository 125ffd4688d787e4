/** The requests and answers that pass while a user works with a system. They stay in memory, within limits. */
import type { IncomingMessage } from 'node:http'
import type { RecordedExchange, HeaderList } from '@shared/drafts/recorded/exchange'
import { bodyText } from '../../load/named/body-text'

const RECORDED_MAX = { exchanges: 20_000, bytes: 128 * 2 ** 20 }
/** A larger body passes, but is not kept. */
const BODY_BYTES_MAX = 4 * 2 ** 20
/** No later request takes a value from such a body. */
const STATIC_TYPE = /^(?:image|font|audio|video)\/|^text\/css|javascript|wasm/i
/** Bytes that are not valid in their charset are decoded as U+FFFD. */
const isText = (text: string): boolean => !text.includes('\uFFFD') && !text.includes('\0')

export class Recording {
  /** in the order in which the requests began */
  readonly exchanges: RecordedExchange[] = []
  /** the number of requests that came after a limit was reached */
  missed = 0
  private bytes = 0

  /** @param onFull is called for the first request that is missed */
  constructor(
    private readonly onFull: () => void,
    private readonly limits = RECORDED_MAX,
  ) {}

  /** Begins an exchange. @param headers as the service gets them @returns what takes its answer */
  add(request: IncomingMessage, url: string, headers: HeaderList): (answer: IncomingMessage) => void {
    if (this.exchanges.length >= this.limits.exchanges || this.bytes >= this.limits.bytes) {
      if (this.missed++ === 0) this.onFull()
      return () => undefined
    }
    const exchange: RecordedExchange = { method: request.method!, url, headers, body: null, answer: null }
    this.exchanges.push(exchange)
    this.keepBody(request, exchange)
    return (answer) => {
      exchange.answer = { status: answer.statusCode!, headers: rawHeaderList(answer), body: null }
      if (!STATIC_TYPE.test(answer.headers['content-type'] ?? '')) this.keepBody(answer, exchange.answer)
    }
  }

  /** Sets `body` when all of it has arrived. It stays null for one that is empty, too large or not text. */
  private keepBody(from: IncomingMessage, into: { body: string | null }): void {
    const chunks: Buffer[] = []
    let size = 0
    this.bytes += from.rawHeaders.join('').length
    from.on('data', (chunk: Buffer) => {
      size += chunk.length
      if (size <= BODY_BYTES_MAX) chunks.push(chunk)
      else chunks.length = 0
    })
    from.once('end', () => {
      if (chunks.length === 0) return
      const { 'content-encoding': encoding, 'content-type': type } = from.headers
      const read = bodyText(Buffer.concat(chunks), encoding, type)
      into.body = 'text' in read && isText(read.text) ? read.text : null
      this.bytes += into.body?.length ?? 0
    })
  }
}

export const rawHeaderList = ({ rawHeaders }: IncomingMessage): HeaderList =>
  rawHeaders.flatMap((name, index) => (index % 2 === 0 ? [[name, rawHeaders[index + 1]!] as const] : []))
