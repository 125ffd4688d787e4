/**
 * What the tap has to know about a protocol in which each call has a stream that can stall, fail and end alone, as in
 * HTTP/2. Its streams share state, so no byte can simply be left out. A session therefore passes the data on itself, and
 * `../multiplexed-filter.ts` tells it what to do with a stream.
 */
import type { CallError, CallHook, HttpError } from '@shared/plan/faults/call-hook'
import type { ProtocolName } from '@shared/protocols/protocols'
import type { Side } from '@shared/run/records/calls'
import type { FilterOutput } from '../filter'
import type { Answer, Protocol, Request } from './protocol'

export interface MultiplexedProtocol extends Pick<Protocol, 'traits' | 'waitsOnlyInCalls'> {
  /** Both sides may send first. Returns null if these first bytes are too few to tell. */
  recognizes(start: Buffer, sender: Protocol['opener']): boolean | null
  openSession(listener: SessionListener, output: FilterOutput): Session
}

/** Calls of several protocols may share a connection. */
export interface StreamRequest extends Request {
  protocol: ProtocolName
  /** its protocol has calls that are streams of messages, and doesn't say which */
  mayStream?: boolean
  /** whether its protocol has this error */
  canFailWith(error: CallError): boolean
}

export interface SessionListener {
  /** whether a fault may hit a call at this point now, so that data has to wait for its decision */
  mayHit(before: CallHook['before']): boolean
  /** null = no fingerprints are taken */
  salt(): string | null
  /** whether the service must not learn now that a caller has given up */
  hidesGiveUps(): boolean
  /** @param isHeld the service has got nothing of it, so `withhold` and `delay` are possible within this call */
  requestBegan(stream: number, request: StreamRequest, atNs: number, isHeld: boolean): void
  requestEnded(stream: number): void
  /** @param isHeld the caller has got nothing of it, so `take` is possible within this call */
  answerBegan(stream: number, answer: Answer, isHeld: boolean): void
  answerEnded(stream: number, answer: Answer): void
  /** The service has ended the stream in place of its answer, or within it. @param error such as `REFUSED_STREAM` */
  aborted(stream: number, error: string): void
  /** The service is closing the connection, and has told the caller not to wait for this stream. */
  abandoned(stream: number, error: string): void
  canceled(stream: number): void
  /**
   * The data is not of the protocol, or has too many streams. From now on it passes unread.
   *
   * @param isChanged after a fault, the two sides understand each other only through the session
   */
  broken(isChanged: boolean): void
}

export interface Session {
  fromCaller(chunk: Buffer): void
  toCaller(chunk: Buffer): void
  /** Keeps all of a stream from the service. */
  withhold(stream: number): void
  /** Keeps all of an answer from the caller. */
  take(stream: number): void
  /** Holds an answer back until `release`. */
  delay(stream: number): void
  release(stream: number): void
  /** Passes on the head of an answer that was taken, unless that is all of it. Returns whether it has. */
  passHead(stream: number): boolean
  /** Ends a stream that was withheld or taken with a made-up answer. Returns what that says. */
  fail(stream: number, error: HttpError): Answer
  /** Ends such a stream as a proxy does whose connection to the service was reset. */
  reset(stream: number): void
  /** Sends the next piece of a made-up answer that announces about a megabyte. */
  trickle(stream: number): void
  /** Tells the service about the give-ups that were hidden. */
  revealGiveUps(): void
  /** Reports the requests that are only waiting for the rest of their names. */
  announce(): void
  /** A side has closed the connection, so nothing waits for it any more. */
  closedBy(side: Side): void
  /** Calls back once the caller has got all that the service has sent it and no fault has taken. */
  whenDelivered(then: () => void): void
  /** the error of the calls that a close would cut, if the service has announced that close */
  readonly closingError: string | null
}
