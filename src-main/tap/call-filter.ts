/**
 * Follows the calls on a connection whose answers come in the order of its requests. It records each call, and offers it to
 * the faults before its request is passed on and before its answer is. It changes no byte of a call that no fault hits.
 *
 * A fault leaves only states that a real connection can have. Calls ahead of the one that it hits get their answers.
 * After a request that is lost, no later one arrives: a `COMMIT` can't overtake a lost `INSERT`.
 *
 * If the connection turns out to carry something else, a `ByteFilter` takes over.
 */
import type { CallHook } from '@shared/plan/faults/call-hook'
import { type CallEnding, SKIPPED, type UnreadReason } from '@shared/run/records/calls'
import type { UnreadName } from '@shared/protocols/unread'
import type { Ending } from '../lab/processes/sockets'
import { AnswerDelay } from './answer-delay'
import {
  ByteFilter,
  type Filter,
  type FilterOutput,
  GOODBYE_WITHIN_MS,
  monotonicNs,
  msSince,
  type FilteredCall,
  type WaitingCall,
} from './filter'
import type { ActiveHooks, Candidate, HookHit } from './hooks'
import { MessageValve } from './message-valve'
import { OpenCall } from './open-call'
import type { Answer, Conversation, Outcome, Protocol, Request } from './protocols/protocol'

export interface CallContext {
  record(this: void, call: FilteredCall): void
  /** whether a fault may hit a call at this point now */
  mayHit(before: CallHook['before']): boolean
  hooks: Pick<ActiveHooks, 'offerRequest' | 'offerAnswer'>
  /** a piece of data was not of the protocol */
  unread(reason: UnreadReason, name?: UnreadName): void
  /** whether timeouts are being measured, so that data which can't be read counts as calls; absent = never */
  isTimed?(): boolean
  /** the salt for fingerprints; null or absent = none are taken */
  salt?(): string | null
  /** the salt for the hashes of messages, which are taken in every run */
  messageSalt?(): string
  /** is the same for all connections to one replica, on whatever link; absent = this is the only one */
  service?: object
  /** whether the service must not learn now that a caller has given up; absent = never */
  hidesGiveUps?(): boolean
}

/** A caller that pipelines more requests than this is no longer followed. */
const OPEN_CALLS_MAX = 10_000

/** A caller that closes its side this soon after sending has not given up, and still reads the answer. */
const HALF_CLOSE_WITHIN_MS = 10

/**
 * How long a fault waits for the body of an answer that it has taken. The service can finish an ordinary answer in this
 * time, so its outcome is known, and the connection can carry another call. A stream may never end.
 */
export const DRAIN_WITHIN_MS = 200

/** shorter than any timeout for a single read, so that only a limit on the whole call ends a trickle */
export const TRICKLE_EVERY_MS = 40

const BLANK = Buffer.from(' ')
const NOTHING = Buffer.alloc(0)

export class CallFilter implements Filter {
  /** a fault keeps all further answers from the caller */
  isSilenced = false
  /** a fault has hit a request after which nothing reaches the service */
  private isWithholding = false
  /** those that wait for their answers, oldest first */
  private readonly calls: OpenCall[] = []
  private readonly conversation: Conversation
  private readonly requests: MessageValve
  private readonly answers: MessageValve
  /** the call whose request is being read, once its head is complete */
  private current: OpenCall | null = null
  private beganNs = 0
  private lastSentNs = 0
  /** passes on the service's close, which a fault is holding back */
  private heldClose: (() => void) | null = null
  private other: ByteFilter | null = null
  /** why the connection can't be read; null = it can, or both sides have agreed on another protocol */
  private unreadAs: UnreadReason | null = null
  /** a fault has ended the connection, so the rest of its data is not read */
  private isEnded = false
  /** a fault may stop this answer after its head, so the tap has to find where the head ends */
  private isSeekingBody = false
  private readonly delay = new AnswerDelay()

  constructor(
    private readonly protocol: Protocol,
    private readonly output: FilterOutput,
    private readonly context: CallContext,
  ) {
    this.conversation = protocol.open({
      requestBegan: (request, place) => this.requestBegan(request, place?.transaction),
      requestEnded: () => this.requestEnded(),
      answerBegan: (answer) => this.answerBegan(answer),
      answerEnded: (outcome) => this.answerEnded(outcome),
      skipped: () => this.skipped(),
      awaited: () => this.awaited?.request,
      salt: () => context.salt?.() ?? null,
    })
    this.requests = new MessageValve(
      this.conversation.requests,
      (piece) => this.isWithholding || output.toService(piece),
    )
    this.answers = new MessageValve(this.conversation.answers, output.toCaller)
  }

  get hasSilence(): boolean {
    return this.isSilenced
  }

  get isMonitoring(): boolean {
    return this.conversation.isMonitoring?.() === true
  }

  get silencedBy(): string | undefined {
    return this.calls.find(({ hit, request }) => hit && request.isOneWay)?.hit?.id
  }

  get isWaiting(): boolean {
    return this.other ? this.other.isWaiting : this.calls.some(({ isRecorded }) => !isRecorded)
  }

  waiting(): WaitingCall[] {
    if (this.other) return this.other.waiting()
    return this.calls.flatMap((call) =>
      call.isRecorded || call.request.mayBeOfMonitor ? [] : call.describe(this.protocol.name),
    )
  }

  fromCaller(chunk: Buffer): void {
    const { reader } = this.requests
    const isReadable = (): boolean =>
      reader.state !== 'broken' && reader.state !== 'encrypted' && this.calls.length <= OPEN_CALLS_MAX
    this.lastSentNs = monotonicNs()
    let at = 0
    while (at < chunk.length && !this.other && !this.isEnded && (!this.isWithholding || isReadable())) {
      if (reader.state === 'idle') this.beginRequest()
      const end = reader.read(chunk, at)
      if (isReadable()) {
        this.requests.pass(chunk.subarray(at, end))
        at = end
        if (!this.isWithholding) this.actInTurn()
      } else if (!this.isWithholding) {
        this.unreadAs = reader.state === 'encrypted' ? 'tls' : 'other'
        this.stopReading(true)
      }
    }
    // The calls that were sent together with a lost one are read first, so that they are recorded too.
    if (this.isWithholding) return this.actInTurn()
    if (at === chunk.length || this.isEnded) return
    if (this.unreadAs) this.context.unread(this.unreadAs)
    this.other!.fromCaller(chunk.subarray(at))
  }

  toCaller(chunk: Buffer): void {
    if (this.delay.holds(() => this.toCaller(chunk))) return
    const { reader } = this.answers
    let at = 0
    while (at < chunk.length && !this.other && this.isAnswering) {
      if (reader.state === 'idle') this.beginAnswer()
      const isStepping = this.isSeekingBody && this.answers.isHolding
      const end = reader.read(isStepping ? chunk.subarray(0, at + 1) : chunk, at)
      this.answers.pass(chunk.subarray(at, end))
      at = end
      this.actInTurn()
      const { state } = reader
      if ((state === 'tunnel' || state === 'encrypted' || state === 'broken') && this.isAnswering) {
        if (state !== 'tunnel') this.context.unread((this.unreadAs = state === 'encrypted' ? 'tls' : 'other'))
        this.stopReading(state === 'encrypted')
      }
    }
    if (at < chunk.length && this.isAnswering) this.other!.toCaller(chunk.subarray(at))
  }

  callerClosed(ending: Ending): void {
    if (this.other) return this.other.callerClosed()
    this.announce()
    this.requests.release()
    // A caller that shares one connection among its requests goes on sending until its oldest call times out.
    const { calls } = this
    const isOverdue = calls.length > 1 && msSince(calls[0]!.atNs) >= GOODBYE_WITHIN_MS
    const isStillWaiting =
      !isOverdue && this.current?.isSent && ending === 'end' && msSince(this.lastSentNs) < HALF_CLOSE_WITHIN_MS
    // No later close can be seen after a half-close, so this silence lasts until the run ends.
    if (isStillWaiting && this.isSilenced) return
    if (!isStillWaiting) for (const call of calls) this.settle(call, 'given-up')
    this.heldClose?.()
    this.heldClose = null
  }

  serviceClosed(passOn: () => void): void {
    if (this.delay.holds(() => this.serviceClosed(passOn))) return
    if (this.other) return this.other.serviceClosed(passOn)
    if (this.isAnswering) this.answers.reader.close()
    this.answers.release()
    if (this.calls[0]?.taken) this.stopDraining(this.calls[0])
    const [first] = this.calls
    // The service may close this connection as idle, because it has answered, or the tap has withheld the request.
    if (first?.hit && !first.isRecorded && (this.isSilenced || !(first.isSent || first.isSubstituted)))
      this.heldClose = passOn
    else {
      this.cut()
      passOn()
    }
  }

  cut(): void {
    this.other?.cut()
    this.announce()
    for (const call of this.calls.splice(0)) this.settle(call, 'cut')
  }

  finish(): void {
    this.announce()
    for (const call of this.calls) this.settle(call, 'open')
  }

  /** Whether anything from the service may still reach the caller. */
  private get isAnswering(): boolean {
    return !this.isSilenced && !this.isEnded
  }

  /** The call that the service answers next. An answered call is first in line only until its fault has acted. */
  private get awaited(): OpenCall | undefined {
    const call = this.calls[this.calls[0]?.isAnswered ? 1 : 0]
    return call?.isWithheld && !call.isSubstituted ? undefined : call
  }

  /** Makes a call of a request whose body is incomplete, so that it is recorded. */
  private announce(): void {
    if (!this.other) this.conversation.announce?.()
  }

  private beginRequest(): void {
    this.current = null
    this.beganNs = this.lastSentNs
    const mayChange = this.context.mayHit('request') || this.conversation.mayRewrite?.() === true
    this.requests.begin(!this.isWithholding && mayChange)
  }

  private beginAnswer(): void {
    this.isSeekingBody = this.context.mayHit('body')
    const isHit = this.calls[0]?.isSubstituted === true
    this.answers.begin(this.isSeekingBody || isHit || this.context.mayHit('answer'))
  }

  private requestBegan(request: Request, transaction: number | undefined): void {
    const { calls } = this
    const call = (this.current = new OpenCall(this.beganNs, request, undefined, transaction))
    calls.push(call)
    // A caller that never gives up goes on sending into a silence. The connection has to stay silent all the same.
    if (calls.length > OPEN_CALLS_MAX && this.isSilenced) this.isWithholding = true
    const isHeld = this.requests.isHolding && !this.isWithholding
    const offer = this.context.hooks.offerRequest(this.candidate(call, null), isHeld)
    const hit = this.unlessDelay(call, offer.hit)
    call.turns = offer.turns
    call.isWithheld = hit !== null || this.isWithholding
    if (call.isWithheld) this.requests.discard()
    if (!hit) return request.rewrite && this.requests.rewriteWith(request.rewrite)
    this.assign(call, hit)
    const substitute = call.failure?.substitute?.()
    if (substitute) this.output.toService(substitute)
    // The rest of the request has to come, or the connection could not carry another call.
    if (request.goAhead && calls.length === 1) this.output.answer(request.goAhead, false)
    this.isWithholding = !call.failure || call.failure.isLast === true || request.isLast === true
    const { flush } = this.conversation
    if (flush && this.isWithholding && (substitute || calls.length > 1)) this.output.toService(flush)
  }

  /** Begins the delay of a hit that has one, and returns any other hit. A delay changes nothing else about its call. */
  private unlessDelay(call: OpenCall, hit: HookHit | null): HookHit | null {
    if (hit?.action.kind !== 'delay') return hit
    call.delayedBy = hit.id
    hit.carriedOut()
    this.delay.begin(hit.action.ms - msSince(call.atNs))
    return null
  }

  private requestEnded(): void {
    const call = this.current
    if (!call) return
    call.isSent = true
    // A call that a fault has hit stays in line, where the fault acts in its turn.
    if (call.request.isOneWay && call.hit) this.settle(call, 'sent')
    else if (call.request.isOneWay) this.conclude(call, 'sent')
  }

  private answerBegan(answer: Answer): void {
    if (this.isSilenced) return this.answers.discard()
    const call = this.awaited
    if (!call) return
    // A fault can't take an answer from a caller that has given up.
    if (!call.hit && this.answers.isHolding && !call.isRecorded)
      this.assign(call, this.context.hooks.offerAnswer(this.candidate(call, answer), call.turns))
    if (!call.hit) return void (call.outcome = answer)
    const needsBytes = call.isSubstituted || call.hit.before === 'body'
    if (!needsBytes) this.answers.discard()
    const pieces = needsBytes ? this.answers.take() : []
    // The byte that has completed the head is still to be added.
    call.taken = { answer, pieces, headBytes: pieces.reduce((sum, { length }) => sum + length, 1) }
    call.isDraining = true
    if (!call.isSubstituted) setTimeout(() => this.stopDraining(call), DRAIN_WITHIN_MS)
  }

  private answerEnded(outcome: Outcome | undefined): void {
    const call = this.awaited
    if (!call || this.isSilenced) return
    call.isAnswered = true
    if (call.taken) call.taken.answer = { ...call.taken.answer, ...outcome }
    if (call.hit) return
    if (outcome) call.outcome = { ...call.outcome, ...outcome }
    this.conclude(call, 'answered')
  }

  private skipped(): void {
    const call = this.awaited
    if (!call) return
    call.outcome = { error: SKIPPED }
    this.conclude(call, 'answered')
  }

  /** @param answer null = the request is offered */
  private candidate(call: OpenCall, answer: Answer | null): Candidate {
    const { request } = call
    return call.candidate(this.protocol.traits, answer, (action) => {
      if (request.isOneWay) return action.kind === 'silence' || action.kind === 'reset'
      if (action.kind === 'trickle' && !this.protocol.endlessAnswer) return false
      if (action.kind !== 'error') return !request.isLogin
      const failure = this.conversation.failure(request, action)
      return failure !== null && (answer === null || !failure.substitute)
    })
  }

  private assign(call: OpenCall, hit: HookHit | null): void {
    call.hit = hit
    if (hit?.action.kind === 'error') call.failure = this.conversation.failure(call.request, hit.action)
  }

  private stopDraining(call: OpenCall): void {
    call.isDraining = false
    this.actInTurn()
  }

  /** Carries out the actions whose turn has come: earlier calls are answered, and the message that was hit is over. */
  private actInTurn(): void {
    for (let call = this.calls[0]; call?.hit && this.isAnswering && this.isDue(call); call = this.calls[0])
      this.act(call, call.hit)
  }

  private isDue({ taken, isAnswered, isDraining, isSubstituted, isSent }: OpenCall): boolean {
    const { state } = this.answers.reader
    return taken ? isAnswered || !isDraining || state !== 'body' : !isSubstituted && isSent && state === 'idle'
  }

  private act(call: OpenCall, { action, before, carriedOut }: HookHit): void {
    const taken = call.taken ? Buffer.concat(call.taken.pieces) : NOTHING
    if (before === 'body') {
      const { answer, headBytes } = call.taken!
      const hasBody = !call.isAnswered || taken.length > headBytes
      if (hasBody && answer.status !== undefined) call.outcome = { status: answer.status }
      this.output.toCaller(taken.subarray(0, hasBody ? headBytes : taken.length >> 1))
    }
    switch (action.kind) {
      case 'error': {
        const failure = call.failure!
        const isUnfinished = this.answers.reader.state !== 'idle' || (call.taken !== null && !call.isAnswered)
        const isEnding = call.taken?.answer.isLast || isUnfinished || this.heldClose !== null
        const isLast = (this.isEnded = call.request.isLast || failure.isLast || isEnding)
        call.outcome = 'status' in action ? { status: action.status } : { error: failure.code! }
        this.conclude(call, 'injected')
        return this.output.answer(failure.answer(taken, isLast), isLast)
      }
      case 'reset':
      case 'close':
        this.isEnded = true
        this.cut()
        return this.output.cut(action.kind === 'reset' ? 'reset' : 'end')
      case 'silence':
        this.isSilenced = true
        return carriedOut()
      case 'trickle':
        this.isSilenced = true
        this.trickle(call, this.protocol.endlessAnswer!)
        return carriedOut()
    }
  }

  private trickle(call: OpenCall, piece: Buffer): void {
    if (call.isRecorded) return
    this.output.toCaller(piece)
    setTimeout(() => this.trickle(call, BLANK), TRICKLE_EVERY_MS)
  }

  /** @param showsGiveUps false where data without an answer is normal, as with WebSocket */
  private stopReading(showsGiveUps: boolean): void {
    const owesAnswer = this.calls.splice(0).some(({ hit }) => hit !== null)
    this.requests.release()
    this.answers.release()
    this.other = new ByteFilter(this.output, showsGiveUps ? (call) => this.context.record(call) : () => undefined)
    if (owesAnswer) this.output.answer(NOTHING, true)
  }

  /** Records a call that has its answer, and takes it out of the line. */
  private conclude(call: OpenCall, ending: CallEnding): void {
    if (call === this.calls[0]) this.calls.shift()
    else this.calls.splice(this.calls.indexOf(call), 1)
    this.settle(call, ending)
  }

  private settle(call: OpenCall, ending: CallEnding): void {
    call.settle(this.protocol.name, ending, this.context.record)
  }
}
