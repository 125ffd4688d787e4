/** What a stream of HTTP/2 carries: a call of gRPC (`grpc-call.ts`), or one of plain HTTP (`plain-call.ts`). */
import type { HttpError } from '@shared/plan/faults/call-hook'
import { HttpHead } from '../../../load/http-parser'
import type { StreamRequest } from '../multiplexed'
import type { Answer } from '../protocol'
import type { Frame } from './frames'
import type { HeaderField } from './headers'

export interface StreamCall {
  /** Returns its request. The name stays as it is from then on. */
  named(): StreamRequest
  /** whether the rest of the request may still add to its name */
  readonly mayName: boolean
  requestData(piece: Buffer): void
  requestEnded(): void
  /** Returns what the head of the answer shows. */
  answerBegan(fields: readonly HeaderField[], status: number): Answer
  answerData(piece: Buffer): void
  /** Returns what the whole answer shows. @param trailers are its head, if that is all of it */
  answerEnded(trailers: readonly HeaderField[]): Answer
  /** Returns the frames of a made-up answer, and what it says. */
  failure(error: HttpError): { frames: Frame[]; answer: Answer }
  /** Returns what a proxy sends whose connection to the service was reset. @param hasHead the caller has got one */
  reset(hasHead: boolean): Frame
  /** Returns the start of an answer that announces about a megabyte, which may consist of blanks. */
  endlessAnswer(): Frame[]
}

/** Returns headers in the form of HTTP/1, without those that begin with a colon. */
export function httpHeadOf(fields: readonly HeaderField[]): HttpHead {
  const lines = fields.map(([name, value]) => (name.startsWith(':') ? '' : `${name}: ${value}\n`))
  return new HttpHead(`\n${lines.join('')}`)
}
