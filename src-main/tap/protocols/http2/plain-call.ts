/** A call of plain HTTP on a stream. It is named and compared as one of HTTP/1 is. */
import type { HttpError } from '@shared/plan/faults/call-hook'
import type { AnswerBody } from '../../http-bodies'
import { answerBodyOf, ENDLESS_BYTES, errorBodyOf, outcomeOf, RequestReading, retryAfterS } from '../http-calls'
import type { StreamRequest } from '../multiplexed'
import type { Answer } from '../protocol'
import { type Frame, frameOf } from './frames'
import { type HeaderField, valueOf } from './headers'
import { httpHeadOf, type StreamCall } from './stream-call'

const canFailWith: StreamRequest['canFailWith'] = (error) => 'status' in error && error.code === undefined

const jsonHead = (status: number, bytes: number): HeaderField[] => [
  [':status', String(status)],
  ['content-type', 'application/json'],
  ['content-length', String(bytes)],
]

export class PlainCall implements StreamCall {
  private readonly reading: RequestReading
  private head: Answer = {}
  private body: AnswerBody | null = null

  constructor(
    private readonly stream: number,
    fields: readonly HeaderField[],
    salt: string | null,
  ) {
    const head = httpHeadOf(fields)
    head.method = valueOf(fields, ':method') ?? ''
    head.target = valueOf(fields, ':path') ?? ''
    this.reading = new RequestReading(head, salt)
  }

  get mayName(): boolean {
    return this.reading.mayName
  }

  named(): StreamRequest {
    return Object.assign(this.reading.named(), { protocol: 'http' as const, canFailWith })
  }

  requestData(piece: Buffer): void {
    this.reading.add(piece)
  }

  requestEnded(): void {
    this.reading.end()
  }

  answerBegan(fields: readonly HeaderField[], status: number): Answer {
    this.body = answerBodyOf(Object.assign(httpHeadOf(fields), { status }), this.reading.request)
    return (this.head = { status })
  }

  answerData(piece: Buffer): void {
    this.body?.add(piece)
  }

  answerEnded(): Answer {
    return { ...this.head, ...(this.body && outcomeOf(this.body, this.reading.request)) }
  }

  failure({ status, retryAfterMs = null }: HttpError): { frames: Frame[]; answer: Answer } {
    const body = Buffer.from(errorBodyOf(status))
    const fields = jsonHead(status, body.length)
    if (retryAfterMs !== null) fields.push(['retry-after', retryAfterS(retryAfterMs)])
    const hasBody = this.reading.request.method !== 'HEAD'
    const frames = [frameOf.headers(this.stream, fields, !hasBody)]
    if (hasBody) frames.push(frameOf.data(this.stream, body, true))
    return { frames, answer: { status } }
  }

  reset(): Frame {
    return frameOf.reset(this.stream, 'INTERNAL_ERROR')
  }

  endlessAnswer(): Frame[] {
    return [frameOf.headers(this.stream, jsonHead(200, ENDLESS_BYTES), false)]
  }
}
