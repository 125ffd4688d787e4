/** What all versions of HTTP share. A call is named by its method, its path, and any operation of GraphQL or JSON-RPC. */
import { hash } from 'node:crypto'
import { STATUS_CODES } from 'node:http'
import { withOperations } from '@shared/protocols/call-name'
import type { RpcKind } from '@shared/protocols/rpc/request'
import { GARBLED, INJECTED } from '@shared/run/figures/wrong-answer'
import type { HttpHead } from '../../load/http-parser'
import { CallFingerprints } from '../fingerprints'
import { AnswerBody, RequestBody } from '../http-bodies'
import type { Outcome, Request } from './protocol'

export interface HttpRequest extends Request {
  method: string
  /** null = it is neither GraphQL nor JSON-RPC, as far as it has been read */
  rpc: RpcKind | null
  fingerprints?: CallFingerprints
}

/** the length that an answer announces when it trickles */
export const ENDLESS_BYTES = 1_000_000

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS', 'TRACE', 'PROPFIND', 'REPORT', 'QUERY'])
/** the name of the IETF draft, and those that large APIs use */
const KEY_HEADER =
  /\n[\w-]*(?:idempoten(?:cy|ce|t)[\w-]*|paypal-request-id|repeatability-request-id):[ \t]*(\S[^\r\n]*)/i

/** Completes a request while its body passes. */
export class RequestReading {
  readonly request: HttpRequest
  private readonly body: RequestBody
  private isNamed = false

  /** @param salt null = no fingerprints are taken */
  constructor(
    head: HttpHead,
    private readonly salt: string | null,
  ) {
    const { method } = head
    const isChanging = !SAFE_METHODS.has(method)
    const keyHash = isChanging ? keyHashOf(head) : undefined
    this.request = {
      method,
      rpc: null,
      name: `${method} ${pathOf(head.target)}`,
      kind: isChanging ? 'write' : 'read',
      isChanging,
      ...(keyHash !== undefined && { keyHash }),
    }
    this.body = new RequestBody(head, isChanging && salt !== null)
  }

  /** Whether the rest of the body may still show an operation in time. */
  get mayName(): boolean {
    return this.body.mayName
  }

  add(piece: Buffer): void {
    this.body.add(piece)
  }

  /** Returns the request. Its name stays as it is from then on, because the faults are offered that name. */
  named(): HttpRequest {
    if (!this.isNamed) this.recognize(false)
    return this.request
  }

  end(): void {
    const { request, body, salt } = this
    this.recognize(true)
    if (salt === null || !request.isChanging) return
    request.fingerprints = new CallFingerprints(salt, body.head, body.content ?? '')
    request.fingerprint = request.fingerprints.request
  }

  private recognize(isWhole: boolean): void {
    const { request, body } = this
    const rpc = body.recognize()
    if (rpc) request.rpc = rpc.kind
    // The address may show a query, while the rest of the body has a mutation.
    if (rpc?.isRead && (isWhole || !body.mayName)) Object.assign(request, { kind: 'read', isChanging: false })
    if (rpc && !this.isNamed) request.name = withOperations(request.name, rpc.operations)
    this.isNamed = true
  }
}

/** Returns a hash of a request's idempotency key, if it has one. */
export function keyHashOf(head: HttpHead): string | undefined {
  const key = KEY_HEADER.exec(head.text)?.[1]
  return key === undefined ? undefined : hash('sha256', key).slice(0, 12)
}

/** Returns the path of a request's target, without the host and the query, which may hold credentials. */
export const pathOf = (target: string): string => target.replace(/^https?:\/\/[^/?#]*|[?#;].*$/gi, '') || '/'

/** Returns what keeps the body of an answer; null = its status says all. */
export const answerBodyOf = (head: HttpHead, request: HttpRequest | undefined): AnswerBody | null =>
  AnswerBody.after(head, request?.rpc ?? null, request?.fingerprints !== undefined)

export function outcomeOf(body: AnswerBody, request: HttpRequest | undefined): Outcome {
  const error = body.error()
  const content = request?.fingerprints ? body.content : null
  const fingerprint = content === null ? undefined : request!.fingerprints!.ofAnswer(body.head, content)
  return { ...(error && { error }), ...(fingerprint && { fingerprint }) }
}

export const reasonOf = (status: number): string => STATUS_CODES[status] ?? 'Error'

/** Returns the JSON of an answer that a fault makes up. */
export const errorBodyOf = (status: number): string =>
  `${JSON.stringify({ error: status < 400 ? GARBLED : `${reasonOf(status)} (${INJECTED})` })}\n`

export const retryAfterS = (retryAfterMs: number): string => String(Math.ceil(retryAfterMs / 1_000))
