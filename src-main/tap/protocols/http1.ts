/** HTTP/1.x without TLS (RFC 9112). `http-calls.ts` names its calls. */
import type { HttpError } from '@shared/plan/faults/call-hook'
import { traitsOf } from '@shared/protocols/protocols'
import { HttpParser } from '../../load/http-parser'
import type { AnswerBody } from '../http-bodies'
import {
  answerBodyOf,
  ENDLESS_BYTES,
  errorBodyOf,
  type HttpRequest,
  outcomeOf,
  reasonOf,
  RequestReading,
  retryAfterS,
} from './http-calls'
import type { CallListener, MessageReader, Protocol } from './protocol'

const CONTINUE = Buffer.from('HTTP/1.1 100 Continue\r\n\r\n')
/** Other text protocols begin with a word in capitals too, so on a link that isn't declared, the path has to follow. */
const START = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (?:\/|https?:\/\/)/
const PART_OF_START = /^[A-Z]{1,7}(?: [htps:/]{0,7})?$/

export const http1: Protocol<HttpRequest> = {
  name: 'http',
  traits: traitsOf('http'),
  opener: 'caller',
  endlessAnswer: Buffer.from(
    `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ${ENDLESS_BYTES}\r\n\r\n`,
  ),

  recognizes(start) {
    const text = start.toString('latin1', 0, 20)
    return START.test(text) || (PART_OF_START.test(text) ? null : false)
  },

  open(listener) {
    const requests = new RequestReader(listener)
    let body: AnswerBody | null = null
    const answers = new HttpParser('answers', {
      method() {
        if (!listener.awaited()) requests.announce() // the service answers before it has the whole body
        return listener.awaited()?.method
      },
      head(head) {
        if (head.isInterim) return
        body = answerBodyOf(head, listener.awaited())
        listener.answerBegan({ status: head.status, isLast: !head.isPersistent })
      },
      body: (bytes, from, to) => body?.add(bytes.subarray(from, to)),
      end({ isInterim }) {
        if (isInterim) return
        const outcome = body ? outcomeOf(body, listener.awaited()) : undefined
        body = null
        listener.answerEnded(outcome)
      },
    })
    return {
      requests,
      answers,
      announce: () => requests.announce(),
      failure: ({ method }, error) =>
        'status' in error && error.code === undefined
          ? { answer: (_reply, isLast) => errorAnswer(method, error, isLast) }
          : null,
    }
  },
}

/** Reports a request once its name is known. If its body may name an operation, that body counts as a part of its head. */
class RequestReader implements MessageReader {
  private readonly parser: HttpParser
  private current: RequestReading | null = null
  private isAnnounced = true

  constructor(private readonly listener: CallListener<HttpRequest>) {
    this.parser = new HttpParser('requests', {
      head: (head) => {
        const reading = (this.current = new RequestReading(head, listener.salt()))
        const { request } = reading
        request.isLast = !head.isPersistent
        if (head.header('expect')?.toLowerCase() === '100-continue') request.goAhead = CONTINUE
        this.isAnnounced = false
        if (!reading.mayName || request.goAhead) this.announce()
      },
      body: (bytes, from, to) => {
        this.current!.add(bytes.subarray(from, to))
        if (!this.current!.mayName) this.announce()
      },
      end: () => {
        this.current!.end()
        this.announce()
        this.current = null
        listener.requestEnded()
      },
    })
  }

  get state(): MessageReader['state'] {
    return this.parser.state === 'body' && !this.isAnnounced ? 'head' : this.parser.state
  }

  read(bytes: Buffer, from: number): number {
    return this.parser.read(bytes, from)
  }

  close(): void {
    this.parser.close()
  }

  /** Reports the current request, unless that has been done. */
  announce(): void {
    if (!this.current || this.isAnnounced) return
    this.isAnnounced = true
    this.listener.requestBegan(this.current.named())
  }
}

function errorAnswer(method: string, { status, retryAfterMs = null }: HttpError, isLast: boolean): Buffer {
  const body = errorBodyOf(status)
  const head = [
    `HTTP/1.1 ${status} ${reasonOf(status)}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    ...(retryAfterMs === null ? [] : [`Retry-After: ${retryAfterS(retryAfterMs)}`]),
    `Connection: ${isLast ? 'close' : 'keep-alive'}`,
  ]
  return Buffer.from(`${head.join('\r\n')}\r\n\r\n${method === 'HEAD' ? '' : body}`)
}
