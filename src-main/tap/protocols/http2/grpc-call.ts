/** A call of gRPC on a stream (`doc/PROTOCOL-HTTP2.md` of gRPC). Its messages are counted and hashed, but never decoded. */
import { createHash, type Hash } from 'node:crypto'
import type { HttpError } from '@shared/plan/faults/call-hook'
import { codeOfStatus, GRPC_CODES, GRPC_METHOD, type GrpcCode, statusOfCode } from '@shared/protocols/grpc'
import { INJECTED } from '@shared/run/figures/wrong-answer'
import { CallFingerprints } from '../../fingerprints'
import { ENDLESS_BYTES, keyHashOf, pathOf } from '../http-calls'
import type { StreamRequest } from '../multiplexed'
import type { Answer } from '../protocol'
import { type Frame, frameOf } from './frames'
import { type HeaderField, valueOf } from './headers'
import { httpHeadOf, type StreamCall } from './stream-call'

/** gRPC-Web has its status in the body, and counts as plain HTTP. */
const CONTENT_TYPE = /^application\/grpc(?:$|[+;])/
const HOUSEKEEPING = /^\/grpc\.(?:health|reflection|channelz)\./
const TIMEOUT = /^(\d{1,9})([HMSmun])$/
const UNITS_MS: Record<string, number> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 }
/** A message follows a flag for compression and its length. */
const PREFIX_BYTES = 5

/** What a client makes of an answer without `grpc-status`, as a proxy may send it. All others are `UNKNOWN`. */
const WITHOUT_STATUS: Record<number, GrpcCode> = {
  400: 'INTERNAL',
  401: 'UNAUTHENTICATED',
  403: 'PERMISSION_DENIED',
  404: 'UNIMPLEMENTED',
  429: 'UNAVAILABLE',
  502: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
  504: 'UNAVAILABLE',
}

const ANSWER_HEAD: readonly HeaderField[] = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
]

export const isGrpc = (fields: readonly HeaderField[]): boolean =>
  CONTENT_TYPE.test(valueOf(fields, 'content-type') ?? '')

const canFailWith: StreamRequest['canFailWith'] = (error) => 'status' in error

export class GrpcCall implements StreamCall {
  readonly mayName = false
  private readonly request: StreamRequest
  private readonly sent: Messages
  private readonly received: Messages
  private fingerprints: CallFingerprints | null = null
  private httpStatus = 200

  constructor(
    private readonly stream: number,
    private readonly fields: readonly HeaderField[],
    private readonly salt: string | null,
  ) {
    const path = pathOf(valueOf(fields, ':path') ?? '')
    const kind = HOUSEKEEPING.test(path) ? 'housekeeping' : 'opaque'
    this.request = {
      protocol: 'grpc',
      name: `${GRPC_METHOD} ${path}`,
      kind,
      isChanging: false,
      mayStream: true,
      canFailWith,
    }
    const [, amount, unit] = TIMEOUT.exec(valueOf(fields, 'grpc-timeout') ?? '') ?? []
    if (unit) this.request.deadlineMs = Math.round(Number(amount) * UNITS_MS[unit]! * 1e3) / 1e3
    const keyHash = keyHashOf(httpHeadOf(fields))
    if (keyHash !== undefined) this.request.keyHash = keyHash
    const isHashed = salt !== null && kind === 'opaque'
    this.sent = new Messages(isHashed)
    this.received = new Messages(isHashed)
  }

  named(): StreamRequest {
    return this.request
  }

  requestData(piece: Buffer): void {
    this.count(this.sent, piece)
  }

  requestEnded(): void {
    const { digest } = this.sent
    if (digest === null) return
    // The headers of gRPC itself have the deadline and the number of the try.
    const metadata = httpHeadOf(this.fields.filter(([name]) => !name.startsWith('grpc-')))
    this.fingerprints = new CallFingerprints(this.salt!, metadata, digest)
    this.request.fingerprint = this.fingerprints.request
  }

  answerBegan(_fields: readonly HeaderField[], status: number): Answer {
    this.httpStatus = status
    return {}
  }

  answerData(piece: Buffer): void {
    if (this.httpStatus === 200) this.count(this.received, piece)
  }

  answerEnded(trailers: readonly HeaderField[]): Answer {
    const number = valueOf(trailers, 'grpc-status')
    const code = number === undefined ? WITHOUT_STATUS[this.httpStatus] : GRPC_CODES[Number.parseInt(number)]
    const fingerprint = this.fingerprints?.ofAnswer(httpHeadOf([]), this.received.digest!)
    return { ...answerOf(code ?? 'UNKNOWN'), ...(fingerprint && { fingerprint }) }
  }

  /** A made-up success has an empty message, in which every field has its default. */
  failure({ status, code = codeOfStatus(status), retryAfterMs = null }: HttpError) {
    const { stream } = this
    const trailers = trailersOf(code)
    if (retryAfterMs !== null) trailers.push(['grpc-retry-pushback-ms', String(Math.round(retryAfterMs))])
    const frames =
      code === 'OK'
        ? [...this.startOfAnswer(0), frameOf.headers(stream, trailers, true)]
        : [frameOf.headers(stream, [...ANSWER_HEAD, ...trailers], true)]
    return { frames, answer: answerOf(code) }
  }

  /** A client would report `RST_STREAM` as `INTERNAL`, which it never sees when a connection is lost. */
  reset(hasHead: boolean): Frame {
    return frameOf.headers(this.stream, [...(hasHead ? [] : ANSWER_HEAD), ...trailersOf('UNAVAILABLE')], true)
  }

  endlessAnswer(): Frame[] {
    return this.startOfAnswer(ENDLESS_BYTES)
  }

  private startOfAnswer(messageBytes: number): Frame[] {
    const prefix = Buffer.alloc(PREFIX_BYTES)
    prefix.writeUInt32BE(messageBytes, 1)
    return [frameOf.headers(this.stream, ANSWER_HEAD, false), frameOf.data(this.stream, prefix, false)]
  }

  private count(messages: Messages, piece: Buffer): void {
    messages.add(piece)
    if (messages.count > 1) this.request.isStreaming = true
  }
}

const answerOf = (code: GrpcCode): Answer => ({ status: statusOfCode(code), ...(code !== 'OK' && { error: code }) })

const trailersOf = (code: GrpcCode): HeaderField[] => [
  ['grpc-status', String(GRPC_CODES.indexOf(code))],
  ['grpc-message', INJECTED],
]

/** The messages in one direction of a call. */
class Messages {
  /** those that have begun */
  count = 0
  private readonly hash: Hash | null
  private hasContent = false
  private prefixBytes = 0
  /** of the current message; while its prefix is read, the length so far */
  private leftBytes = 0

  constructor(isHashed: boolean) {
    this.hash = isHashed ? createHash('sha256') : null
  }

  /** A hash of all messages. It is empty if they are, as a body without content is; null = they are not hashed. */
  get digest(): string | null {
    return this.hash && (this.hasContent ? this.hash.copy().digest('hex') : '')
  }

  add(piece: Buffer): void {
    this.hash?.update(piece)
    for (let at = 0; at < piece.length;) {
      if (this.prefixBytes === PREFIX_BYTES) {
        const bytes = Math.min(this.leftBytes, piece.length - at)
        this.leftBytes -= bytes
        this.hasContent = true
        at += bytes
      } else {
        if (this.prefixBytes++ === 0) this.count++
        else this.leftBytes = this.leftBytes * 256 + piece[at]!
        at++
      }
      if (this.prefixBytes === PREFIX_BYTES && this.leftBytes === 0) this.prefixBytes = 0
    }
  }
}
