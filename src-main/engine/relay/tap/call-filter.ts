/**
 * Watches a connection that speaks HTTP/1.x: records each call, and answers some with errors while a fault says so.
 * It changes no other byte. If the connection turns out to carry something else, a `ByteFilter` takes over.
 */
import { STATUS_CODES } from 'node:http'
import type { HttpError } from '@shared/plan/faults/http'
import type { CallEnding } from '@shared/run/calls'
import { type HttpHead, HttpParser } from '../../../workload/http-parser'
import type { Ending } from '../../processes/sockets'
import {
  ByteFilter,
  GIVES_UP_AFTER_MS,
  monotonicNs,
  msSince,
  type FilterOutput,
  type SeenCall,
  type Filter,
} from './filter'

export interface HttpContext {
  record(call: SeenCall): void
  /** whether a fault may answer calls now */
  hasErrors(): boolean
  /** Returns the error that answers this call, or null if it goes to the service. */
  errorFor(method: string, path: string): HttpError | null
  /** data from the caller was not HTTP/1.x */
  unread(): void
}

interface OpenCall {
  atNs: number
  head: HttpHead
  path: string
  /** the whole request has arrived */
  isSent: boolean
  error: HttpError | null
  status: number | null
  isRecorded: boolean
}

/** A caller that pipelines more requests than this is no longer followed. */
const OPEN_CALLS_MAX = 10_000
const CONTINUE = Buffer.from('HTTP/1.1 100 Continue\r\n\r\n')
/** how HTTP/2 without TLS begins (RFC 9113 §3.4) */
const HTTP2 = 'PRI * HTTP/2'

export class CallFilter implements Filter {
  /** in the order of their requests, and so of their answers */
  private readonly calls: OpenCall[] = []
  private readonly requests = new HttpParser('requests', {
    head: (head) => this.asked(head),
    end: () => (this.current!.isSent = true),
  })
  private readonly answers = new HttpParser('answers', {
    method: () => this.calls[0]?.head.method,
    head: ({ isInterim, status }) => !isInterim && this.calls[0]?.error === null && (this.calls[0].status = status),
    end: ({ isInterim }) => !isInterim && this.calls[0]?.error === null && this.settle(this.calls.shift()!, 'answered'),
  })
  /** the call whose request is being read, once its head is complete */
  private current: OpenCall | null = null
  private beganNs = 0
  private lastSentNs = 0
  /** the start of a request that may get an error, so that the service must not see it yet; null = none can */
  private held: Buffer[] | null = null
  /** passes on the service's close, which waits for an error answer */
  private closeAfterAnswer: (() => void) | null = null
  private other: ByteFilter | null = null
  private isUnread = false

  constructor(
    private readonly output: FilterOutput,
    private readonly context: HttpContext,
  ) {}

  get isWaiting(): boolean {
    return this.other ? this.other.isWaiting : this.calls.some(({ isRecorded }) => !isRecorded)
  }

  fromCaller(chunk: Buffer): void {
    this.lastSentNs = monotonicNs()
    let at = 0
    while (at < chunk.length && !this.other) {
      if (this.requests.state === 'idle') this.beginRequest()
      const end = this.requests.read(chunk, at)
      if (this.requests.state === 'broken' || this.calls.length > OPEN_CALLS_MAX) {
        this.isUnread = true
        this.stopReading(chunk.toString('latin1', at, at + HTTP2.length) !== HTTP2)
      } else {
        this.passRequest(chunk.subarray(at, end))
        at = end
      }
    }
    if (at === chunk.length) return
    if (this.isUnread) this.context.unread()
    this.other!.fromCaller(chunk.subarray(at))
  }

  toCaller(chunk: Buffer): void {
    let at = 0
    while (at < chunk.length && !this.other) {
      const end = this.answers.read(chunk, at)
      this.output.toCaller(chunk.subarray(at, end))
      at = end
      if (this.answers.state === 'tunnel' || this.answers.state === 'broken') this.stopReading(false)
      else this.answerWithErrors()
    }
    if (at < chunk.length) this.other!.toCaller(chunk.subarray(at))
  }

  callerClosed(ending: Ending): void {
    if (this.other) return this.other.callerClosed()
    this.release()
    const isHalfClose = ending === 'end' && this.current?.isSent && msSince(this.lastSentNs) < GIVES_UP_AFTER_MS
    if (!isHalfClose) for (const call of this.calls) this.settle(call, 'given-up')
    this.passClose()
  }

  serviceClosed(passOn: () => void): void {
    if (this.other) return this.other.serviceClosed(passOn)
    this.answers.close()
    const [first] = this.calls
    // The service takes a connection for idle while the tap reads a request in its place.
    if (first?.error && !first.isSent && !first.isRecorded) this.closeAfterAnswer = passOn
    else {
      this.cut()
      passOn()
    }
  }

  cut(): void {
    this.other?.cut()
    for (const call of this.calls.splice(0)) this.settle(call, 'cut')
  }

  finish(): void {
    for (const call of this.calls) this.settle(call, 'open')
  }

  private beginRequest(): void {
    this.current = null
    this.beganNs = this.lastSentNs
    this.held = this.context.hasErrors() ? [] : null
  }

  private asked(head: HttpHead): void {
    const path = pathOf(head.target)
    const error = this.held ? this.context.errorFor(head.method, path) : null
    this.current = { atNs: this.beganNs, head, path, isSent: false, error, status: null, isRecorded: false }
    this.calls.push(this.current)
    // The body has to come, or the connection could not carry another call.
    if (error && this.calls.length === 1 && /^100-continue$/i.test(head.header('expect') ?? ''))
      this.output.answer(CONTINUE, false)
  }

  private passRequest(piece: Buffer): void {
    if (this.current?.error) {
      this.held = null
      return this.answerWithErrors()
    }
    if (this.held && this.requests.state === 'head') return void this.held.push(piece)
    this.release()
    this.output.toService(piece)
  }

  private release(): void {
    for (const piece of this.held ?? []) this.output.toService(piece)
    this.held = null
  }

  /** Sends the error answers whose turn has come. */
  private answerWithErrors(): void {
    while (this.calls[0]?.error && this.calls[0].isSent && this.answers.state === 'idle') {
      const call = this.calls.shift()!
      const isLast = !call.head.isPersistent || this.closeAfterAnswer !== null
      call.status = call.error!.status
      this.settle(call, 'injected')
      this.output.answer(errorAnswer(call.error!, call.head.method, isLast), isLast)
    }
  }

  private passClose(): void {
    this.closeAfterAnswer?.()
    this.closeAfterAnswer = null
  }

  /** @param showsGiveUps false where data without an answer is normal: HTTP/2, WebSocket */
  private stopReading(showsGiveUps: boolean): void {
    const owesAnswer = this.calls.some(({ error }) => error !== null)
    this.release()
    this.other = new ByteFilter(this.output, showsGiveUps ? (call) => this.context.record(call) : () => undefined)
    if (owesAnswer) this.output.answer(Buffer.alloc(0), true)
    this.calls.length = 0
  }

  private settle(call: OpenCall, ending: CallEnding): void {
    if (call.isRecorded) return
    call.isRecorded = true
    const { atNs, head, path, status } = call
    const request = `${head.method} ${path}`
    this.context.record({ atNs, tookMs: msSince(atNs), ending, request, ...(status !== null && { status }) })
  }
}

/** Returns the path of a request's target, without the host and the query, which may hold credentials. */
const pathOf = (target: string): string => target.replace(/^https?:\/\/[^/?#]*|[?#;].*$/gi, '') || '/'

function errorAnswer({ status, retryAfterS }: HttpError, method: string, isLast: boolean): Buffer {
  const reason = STATUS_CODES[status] ?? 'Error'
  const body = `${JSON.stringify({ error: `${reason} (injected by Faultline)` })}\n`
  const head = [
    `HTTP/1.1 ${status} ${reason}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    ...(retryAfterS === null ? [] : [`Retry-After: ${retryAfterS}`]),
    `Connection: ${isLast ? 'close' : 'keep-alive'}`,
  ]
  return Buffer.from(`${head.join('\r\n')}\r\n\r\n${method === 'HEAD' ? '' : body}`)
}
