/** HTTP/1.x without TLS (RFC 9112). A call is named by its method, its path, and any operation of GraphQL or JSON-RPC. */
import { hash } from 'node:crypto'
import { STATUS_CODES } from 'node:http'
import type { HttpError } from '@shared/plan/faults/call-hook'
import { GARBLED, INJECTED } from '@shared/run/figures/wrong-answer'
import type { RpcKind } from '@shared/protocols/rpc/request'
import { withOperations } from '@shared/protocols/call-name'
import { traitsOf } from '@shared/protocols/protocols'
import { type HttpHead, HttpParser } from '../../load/http-parser'
import { CallFingerprints } from '../fingerprints'
import { AnswerBody, RequestBody } from '../http-bodies'
import type { CallListener, MessageReader, Outcome, Protocol, Request } from './protocol'

interface HttpRequest extends Request {
  method: string
  /** null = it is neither GraphQL nor JSON-RPC, as far as it has been read */
  rpc: RpcKind | null
  fingerprints?: CallFingerprints
}

const CONTINUE = Buffer.from('HTTP/1.1 100 Continue\r\n\r\n')
/** how HTTP/2 without TLS begins (RFC 9113 §3.4) */
const HTTP2 = 'PRI * HTTP/2'

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS', 'TRACE', 'PROPFIND', 'REPORT', 'QUERY'])
/** Other text protocols begin with a word in capitals too, so on a link that isn't declared, the path has to follow. */
const START = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (?:\/|https?:\/\/)/
const PART_OF_START = /^[A-Z]{1,7}(?: [htps:/]{0,7})?$/
/** the name of the IETF draft, and those that large APIs use */
const KEY_HEADER =
  /\n[\w-]*(?:idempoten(?:cy|ce|t)[\w-]*|paypal-request-id|repeatability-request-id):[ \t]*(\S[^\r\n]*)/i

export const http1: Protocol<HttpRequest> = {
  name: 'http',
  traits: traitsOf('http'),
  opener: 'caller',
  endlessAnswer: Buffer.from('HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 1000000\r\n\r\n'),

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
        const request = listener.awaited()
        body = AnswerBody.after(head, request?.rpc ?? null, request?.fingerprints !== undefined)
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
        'status' in error ? { answer: (_reply, isLast) => errorAnswer(method, error, isLast) } : null,
    }
  },

  beginsMultiplexed: (bytes) => bytes.toString('latin1', 0, HTTP2.length) === HTTP2,
}

/** Reports a request once its name is known. If its body may name an operation, that body counts as a part of its head. */
class RequestReader implements MessageReader {
  private readonly parser: HttpParser
  private current: { request: HttpRequest; body: RequestBody; salt: string | null } | null = null
  private isAnnounced = true

  constructor(private readonly listener: CallListener<HttpRequest>) {
    this.parser = new HttpParser('requests', {
      head: (head) => {
        const request = requestOf(head)
        const salt = request.isChanging ? listener.salt() : null
        const body = new RequestBody(head, salt !== null)
        this.current = { request, body, salt }
        this.isAnnounced = false
        if (!body.mayName || request.goAhead) this.announce()
      },
      body: (bytes, from, to) => {
        const { body } = this.current!
        body.add(bytes.subarray(from, to))
        if (!body.mayName) this.announce()
      },
      end: () => {
        this.announce(true)
        const { request, body, salt } = this.current!
        if (salt !== null && request.isChanging) {
          request.fingerprints = new CallFingerprints(salt, body.head, body.content ?? '')
          request.fingerprint = request.fingerprints.request
        }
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

  /** Reports the current request, unless that has been done. Its name stays the one that the faults have been offered. */
  announce(isWhole = false): void {
    if (!this.current) return
    const { request, body } = this.current
    const rpc = isWhole || !this.isAnnounced ? body.recognize() : null
    if (rpc) request.rpc = rpc.kind
    // The address may show a query, while the rest of the body has a mutation.
    if (rpc?.isRead && (isWhole || !body.mayName)) Object.assign(request, { kind: 'read', isChanging: false })
    if (this.isAnnounced) return
    this.isAnnounced = true
    if (rpc) request.name = withOperations(request.name, rpc.operations)
    this.listener.requestBegan(request)
  }
}

function requestOf(head: HttpHead): HttpRequest {
  const { method } = head
  const isChanging = !SAFE_METHODS.has(method)
  const key = isChanging ? KEY_HEADER.exec(head.text)?.[1] : undefined
  return {
    method,
    rpc: null,
    name: `${method} ${pathOf(head.target)}`,
    kind: isChanging ? 'write' : 'read',
    isChanging,
    ...(key !== undefined && { keyHash: hash('sha256', key).slice(0, 12) }),
    isLast: !head.isPersistent,
    ...(head.header('expect')?.toLowerCase() === '100-continue' && { goAhead: CONTINUE }),
  }
}

function outcomeOf(body: AnswerBody, request: HttpRequest | undefined): Outcome {
  const error = body.error()
  const content = request?.fingerprints ? body.content : null
  const fingerprint = content === null ? undefined : request!.fingerprints!.ofAnswer(body.head, content)
  return { ...(error && { error }), ...(fingerprint && { fingerprint }) }
}

function errorAnswer(method: string, { status, retryAfterMs = null }: HttpError, isLast: boolean): Buffer {
  const reason = STATUS_CODES[status] ?? 'Error'
  const body = `${JSON.stringify({ error: status < 400 ? GARBLED : `${reason} (${INJECTED})` })}\n`
  const head = [
    `HTTP/1.1 ${status} ${reason}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    ...(retryAfterMs === null ? [] : [`Retry-After: ${Math.ceil(retryAfterMs / 1_000)}`]),
    `Connection: ${isLast ? 'close' : 'keep-alive'}`,
  ]
  return Buffer.from(`${head.join('\r\n')}\r\n\r\n${method === 'HEAD' ? '' : body}`)
}

/** Returns the path of a request's target, without the host and the query, which may hold credentials. */
export const pathOf = (target: string): string => target.replace(/^https?:\/\/[^/?#]*|[?#;].*$/gi, '') || '/'
