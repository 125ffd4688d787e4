/** HTTP/1.x without TLS (RFC 9112). A call is named by its method and its path. */
import { hash } from 'node:crypto'
import { STATUS_CODES } from 'node:http'
import type { HttpError } from '@shared/plan/faults/call-hook'
import { type HttpHead, HttpParser } from '../../../../workload/http-parser'
import type { Protocol, Request } from './protocol'

interface HttpRequest extends Request {
  method: string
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
  opener: 'caller',

  recognizes(start) {
    const text = start.toString('latin1', 0, 20)
    return START.test(text) || (PART_OF_START.test(text) ? null : false)
  },

  open: (listener) => ({
    requests: new HttpParser('requests', {
      head: (head) => listener.requestBegan(requestOf(head)),
      end: () => listener.requestEnded(),
    }),
    answers: new HttpParser('answers', {
      method: () => listener.awaited()?.method,
      head: ({ isInterim, status, isPersistent }) =>
        isInterim || listener.answerBegan({ status, isLast: !isPersistent }),
      end: ({ isInterim }) => isInterim || listener.answerEnded(),
    }),
    failure: ({ method }, error) =>
      'status' in error ? { answer: (_reply, isLast) => errorAnswer(method, error, isLast) } : null,
  }),

  isMultiplexed: (bytes) => bytes.toString('latin1', 0, HTTP2.length) === HTTP2,
}

function requestOf(head: HttpHead): HttpRequest {
  const { method } = head
  const isChanging = !SAFE_METHODS.has(method)
  const key = isChanging ? KEY_HEADER.exec(head.text)?.[1] : undefined
  return {
    method,
    name: `${method} ${pathOf(head.target)}`,
    isChanging,
    ...(key !== undefined && { keyHash: hash('sha256', key).slice(0, 12) }),
    isLast: !head.isPersistent,
    ...(head.header('expect')?.toLowerCase() === '100-continue' && { goAhead: CONTINUE }),
  }
}

function errorAnswer(method: string, { status, retryAfterMs = null }: HttpError, isLast: boolean): Buffer {
  const reason = STATUS_CODES[status] ?? 'Error'
  const body = `${JSON.stringify({ error: `${status < 400 ? 'Error' : reason} (injected by Faultline)` })}\n`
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
