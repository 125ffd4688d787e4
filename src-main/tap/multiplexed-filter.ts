/**
 * Follows the calls on a connection whose streams can stall, fail and end alone, as those of HTTP/2 can. It records each
 * call and offers it to the faults, as `call-filter.ts` does. But a fault acts only on the stream of its call, as a
 * proxy between the two ends would: even a reset leaves the connection open.
 */
import type { HttpError } from '@shared/plan/faults/call-hook'
import type { CallEnding } from '@shared/run/records/calls'
import { type CallContext, DRAIN_WITHIN_MS, TRICKLE_EVERY_MS } from './call-filter'
import { type Filter, type FilterOutput, msSince, type WaitingCall } from './filter'
import type { Candidate } from './hooks'
import { OpenCall } from './open-call'
import type { MultiplexedProtocol, Session, StreamRequest } from './protocols/multiplexed'
import type { Answer } from './protocols/protocol'

/** A fault waits this long for the rest of a request that it has taken. A caller that streams may never end it. */
const REST_WITHIN_MS = 100

/** A call counts as streaming if its request or its answer has been under way for this time. */
const STREAMING_AFTER_MS = 1_000

class StreamedCall extends OpenCall {
  declare readonly request: StreamRequest
  declare readonly stream: number
  /** what the head of the answer shows, and how long after the request it came */
  head: { answer: Answer; afterMs: number } | null = null
  /** its fault has acted. If the call is still open, it is silent */
  isActedOn = false
  /** what has happened since a fault began to delay the answer; null = none does */
  delayed: (() => void)[] | null = null
}

export class MultiplexedFilter implements Filter {
  readonly isSilenced = false
  private readonly session: Session
  /** by stream */
  private readonly calls = new Map<number, StreamedCall>()

  constructor(
    private readonly protocol: MultiplexedProtocol,
    output: FilterOutput,
    private readonly context: CallContext,
  ) {
    const withCall =
      <A extends unknown[]>(handle: (call: StreamedCall, ...rest: A) => void) =>
      (stream: number, ...rest: A): void => {
        const call = this.calls.get(stream)
        if (call) handle(call, ...rest)
      }
    this.session = protocol.openSession(
      {
        mayHit: (before) => context.mayHit(before),
        salt: () => context.salt?.() ?? null,
        hidesGiveUps: () => context.hidesGiveUps?.() === true,
        requestBegan: (stream, request, atNs, isHeld) =>
          this.requestBegan(new StreamedCall(atNs, request, stream, undefined), isHeld),
        requestEnded: withCall((call) => this.requestEnded(call)),
        answerBegan: withCall((call, answer, isHeld) => this.answerBegan(call, answer, isHeld)),
        answerEnded: withCall((call, answer) => this.answerEnded(call, answer, 'answered')),
        aborted: withCall((call, error) => this.answerEnded(call, { error }, 'cut')),
        abandoned: withCall((call, error) => this.settle(call, 'cut', { error })),
        canceled: withCall((call) => this.settle(call, 'given-up')),
        broken: (isChanged) => {
          if (isChanged) {
            this.cut()
            output.cut('reset')
          }
          this.calls.clear()
          context.unread('other')
        },
      },
      output,
    )
  }

  get isWaiting(): boolean {
    return this.open.some(({ isRecorded }) => !isRecorded)
  }

  get hasSilence(): boolean {
    return this.open.some(({ isActedOn }) => isActedOn)
  }

  waiting(): WaitingCall[] {
    return this.open.flatMap((call) => (call.isRecorded ? [] : noteStreaming(call).describe(call.request.protocol)))
  }

  fromCaller(chunk: Buffer): void {
    this.session.fromCaller(chunk)
  }

  toCaller(chunk: Buffer): void {
    this.session.toCaller(chunk)
  }

  callerClosed(): void {
    this.session.announce()
    for (const call of this.open) this.settle(call, 'given-up')
    this.session.closedBy('caller')
  }

  /** An answer that is only late still arrives, although the service has stopped meanwhile. */
  serviceClosed(passOn: () => void): void {
    this.session.closedBy('server')
    this.session.whenDelivered(() => {
      this.cut()
      passOn()
    })
  }

  cut(): void {
    const error = this.session.closingError
    this.session.announce()
    for (const call of this.open) this.settle(call, 'cut', error === null ? {} : { error })
  }

  finish(): void {
    this.session.announce()
    for (const call of this.open) this.record(call, 'open')
  }

  follow(): void {
    if (!this.context.hidesGiveUps?.()) this.session.revealGiveUps()
  }

  resetSilentStreams(faults?: readonly string[]): boolean {
    for (const call of this.open) if (call.isActedOn && (faults?.includes(call.hit!.id) ?? true)) this.reset(call)
    return true
  }

  private get open(): StreamedCall[] {
    return [...this.calls.values()]
  }

  private requestBegan(call: StreamedCall, isHeld: boolean): void {
    this.calls.set(call.stream, call)
    const { hit, turns } = this.context.hooks.offerRequest(this.candidate(call, null), isHeld)
    call.turns = turns
    if (hit?.action.kind === 'delay') {
      call.delayedBy = hit.id
      call.delayed = []
      this.session.delay(call.stream)
      hit.carriedOut()
      setTimeout(() => this.endDelay(call), hit.action.ms - msSince(call.atNs))
    } else if (hit) {
      call.hit = hit
      call.isWithheld = true
      this.session.withhold(call.stream)
      setTimeout(() => this.act(call), REST_WITHIN_MS)
    }
  }

  private endDelay(call: StreamedCall): void {
    const { delayed } = call
    call.delayed = null
    for (const happen of delayed!) happen()
    this.session.release(call.stream)
  }

  private requestEnded(call: StreamedCall): void {
    noteStreaming(call).isSent = true
    if (call.isWithheld) this.act(call)
  }

  private answerBegan(call: StreamedCall, answer: Answer, isHeld: boolean): void {
    const { context } = this
    if (call.delayed) return void call.delayed.push(() => this.answerBegan(call, answer, false))
    call.head = { answer, afterMs: msSince(call.atNs) }
    if (isHeld && (context.mayHit('answer') || context.mayHit('body')))
      call.hit = context.hooks.offerAnswer(this.candidate(call, answer), call.turns)
    if (!call.hit) return void (call.outcome = answer)
    call.taken = { answer, pieces: [], headBytes: 0 }
    this.session.take(call.stream)
    setTimeout(() => this.act(call), DRAIN_WITHIN_MS)
  }

  private answerEnded(call: StreamedCall, answer: Answer, ending: 'answered' | 'cut'): void {
    if (call.delayed) return void call.delayed.push(() => this.answerEnded(call, answer, ending))
    call.isAnswered = ending === 'answered'
    if (call.taken) {
      if (call.isAnswered) call.taken.answer = { ...call.taken.answer, ...answer }
      return this.act(call)
    }
    // At the deadline both sides end the stream, and it is chance which one is first.
    const isOverdue = answer.error !== undefined && msSince(call.atNs) >= (call.request.deadlineMs ?? Infinity) - 1
    if (isOverdue) this.settle(call, 'given-up')
    else this.settle(call, ending, answer)
  }

  /** @param answer null = the request is offered */
  private candidate(call: StreamedCall, answer: Answer | null): Candidate {
    const { request } = call
    const allows: Candidate['allows'] = (action) => action.kind !== 'error' || request.canFailWith(action)
    return { ...call.candidate(this.protocol.traits, answer, allows), protocol: request.protocol }
  }

  /** Carries out the action of the call's fault, unless that has been done or the call is over. */
  private act(call: StreamedCall): void {
    if (call.isActedOn || !this.calls.has(call.stream)) return
    call.isActedOn = true
    const { action, before, carriedOut } = call.hit!
    if (before === 'body' && this.session.passHead(call.stream)) call.outcome = call.head!.answer
    switch (action.kind) {
      case 'error':
        return this.settle(call, 'injected', this.session.fail(call.stream, action as HttpError))
      case 'reset':
      case 'close':
        return this.reset(call)
      case 'trickle':
        this.trickle(call)
    }
    carriedOut()
  }

  private reset(call: StreamedCall): void {
    this.session.reset(call.stream)
    this.settle(call, 'cut')
  }

  private trickle(call: StreamedCall): void {
    if (call.isRecorded || !this.calls.has(call.stream)) return
    this.session.trickle(call.stream)
    setTimeout(() => this.trickle(call), TRICKLE_EVERY_MS)
  }

  /** Records a call that is over, and forgets it. @param answer what the caller has got at its end */
  private settle(call: StreamedCall, ending: CallEnding, answer: Answer = {}): void {
    this.calls.delete(call.stream)
    call.outcome = { ...call.outcome, ...answer }
    this.record(call, ending)
  }

  private record(call: StreamedCall, ending: CallEnding): void {
    noteStreaming(call).settle(call.request.protocol, ending, this.context.record)
  }
}

/** Marks a call as streaming if one of its sides has kept the stream open. A fault's own doing doesn't count. */
function noteStreaming(call: StreamedCall): StreamedCall {
  const sinceMs = call.isSent ? (call.hit ? undefined : call.head?.afterMs) : 0
  if (call.request.mayStream && sinceMs !== undefined && msSince(call.atNs) - sinceMs >= STREAMING_AFTER_MS)
    call.request.isStreaming = true
  return call
}
