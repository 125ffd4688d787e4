/**
 * Follows a connection on which both sides begin calls, and offers each call to the faults before its request is passed
 * on and before its answer is. Both directions are treated alike, so a hook can't tell a pushed call from any other.
 *
 * A fault leaves only states that a real connection can have. A network can't lose one message and carry the next, so
 * after a loss nothing more arrives in that direction, not even a heartbeat. The calls ahead get a moment for their
 * answers, and then the whole connection is silent, or is reset. Only the service's own errors spare later calls.
 */
import type { CallEnding } from '@shared/run/records/calls'
import { AnswerDelay } from './answer-delay'
import type { CallContext } from './call-filter'
import { CallerBlock } from './caller-block'
import { type Filter, type FilterOutput, monotonicNs, msSince, type WaitingCall } from './filter'
import type { Candidate, HookHit } from './hooks'
import { Lane } from './lane'
import { OpenCall } from './open-call'
import type { Outcome, Request, RequestPosition } from './protocols/protocol'
import type { Block, Dialogue, Failure, TwoWayProtocol } from './protocols/two-way'

/** A consumer without a prefetch limit gets a whole backlog at once. Beyond this, the connection is no longer followed. */
const OPEN_CALLS_MAX = 50_000
/** how long a loss waits for the answers to the calls ahead of it */
const AHEAD_WITHIN_MS = 200

/** The hit that has stalled one direction, and is about to end the connection or to silence it. */
interface Loss {
  call: OpenCall
  hit: HookHit
  /** the earlier calls of the same side that still wait */
  ahead: Set<OpenCall>
  failure?: Failure | null
  timer?: NodeJS.Timeout
}

export class TwoWayFilter implements Filter {
  isSilenced = false
  silencedBy: string | undefined
  private readonly dialogue: Dialogue
  private readonly up: Lane
  private readonly down: Lane
  /** the lane of the message that is being read */
  private lane: Lane
  private readonly calls = new Map<Request, OpenCall>()
  private loss: Loss | null = null
  /** what the caller gets from the tap as soon as it can, each with the call that it answers */
  private inserts: { bytes: Buffer; call?: OpenCall }[] = []
  /** the answers to refused calls whose requests are not complete yet */
  private readonly refusals = new Map<OpenCall, Buffer | null>()
  private readonly block: CallerBlock
  private readonly delay = new AnswerDelay()
  /** passes on the service's close, which a silence is holding back */
  private heldClose: (() => void) | null = null
  private isUnread = false

  constructor(
    private readonly protocol: TwoWayProtocol,
    private readonly output: FilterOutput,
    private readonly context: CallContext,
  ) {
    this.dialogue = protocol.openTwoWay(
      {
        began: (request, place) => this.began(request, place),
        continued: (request) => this.calls.get(request)?.isWithheld && this.lane.valve.discard(),
        ended: (request) => this.ended(request),
        answered: (answers) => this.answered(answers),
        dropped: (requests, ending) => this.dropped(requests, ending),
        complained: (name, error, stream) => this.complained(name, error, stream),
        replace: (bytes) => this.lane.replace(bytes),
        salt: () => context.messageSalt?.() ?? '',
      },
      context.service ?? this,
    )
    this.block = new CallerBlock(output)
    this.lane = this.up = new Lane(this.dialogue.fromCaller, this.block.toService)
    this.down = new Lane(this.dialogue.fromService, output.toCaller)
  }

  get hasSilence(): boolean {
    return this.up.isStalled || this.down.isStalled
  }

  /** A caller that works on a pushed message waits for nothing. */
  get isWaiting(): boolean {
    for (const { isPushed } of this.calls.keys()) if (!isPushed) return true
    return false
  }

  waiting(): WaitingCall[] {
    return Array.from(this.calls.values(), (call) => call.describe(this.protocol.name))
  }

  fromCaller(chunk: Buffer): void {
    this.read(this.up, chunk)
  }

  toCaller(chunk: Buffer): void {
    if (!this.delay.holds(() => this.toCaller(chunk))) this.read(this.down, chunk)
  }

  callerClosed(): void {
    this.up.valve.release()
    this.close('given-up')
    this.heldClose?.()
    this.heldClose = null
  }

  serviceClosed(passOn: () => void): void {
    if (this.delay.holds(() => this.serviceClosed(passOn))) return
    this.down.valve.release()
    if (this.loss) this.act(this.loss)
    if (this.isSilenced) return void (this.heldClose = passOn)
    this.cut()
    passOn()
  }

  cut(): void {
    this.close('cut')
  }

  finish(): void {
    for (const call of this.calls.values()) this.conclude(call, 'open')
  }

  private read(lane: Lane, chunk: Buffer): void {
    const { reader, valve } = lane
    const nowNs = monotonicNs()
    let at = 0
    while (at < chunk.length && !this.isUnread) {
      this.lane = lane
      if (reader.state === 'idle') {
        lane.beganNs = nowNs
        valve.begin(this.mayChange())
      }
      const end = reader.read(chunk, at)
      valve.pass(chunk.subarray(at, end))
      at = end
      if (reader.state === 'broken' || this.calls.size > OPEN_CALLS_MAX) this.stopReading()
      else if (this.loss || this.inserts.length > 0) this.actInTurn()
    }
    if (at < chunk.length) lane.write(chunk.subarray(at))
  }

  /** A fault that has ended can still leave answers to renumber, or the rest of a refused request to drop. */
  private mayChange(): boolean {
    const { context } = this
    if (this.dialogue.isRenumbering || this.refusals.size > 0) return true
    return context.mayHit('request') || context.mayHit('answer') || context.mayHit('body')
  }

  private began(request: Request, place: RequestPosition | undefined): void {
    const { lane } = this
    const call = new OpenCall(lane.beganNs, request, place?.stream, place?.transaction)
    const mayBeHit = lane.isHolding && !this.hasSilence
    const { hit, turns } = this.context.hooks.offerRequest(this.candidate(call, null), mayBeHit)
    call.turns = turns
    call.isWithheld = lane.isStalled
    if (hit) this.hitRequest(call, hit)
    this.calls.set(request, call)
  }

  private hitRequest(call: OpenCall, hit: HookHit): void {
    const { action } = hit
    const failure = action.kind === 'error' ? this.dialogue.failure(call.request, action) : null
    if (action.kind === 'delay' || failure?.kind === 'block') {
      call.delayedBy = hit.id
      if (action.kind === 'delay') this.delay.begin(action.ms - msSince(call.atNs))
      else if (!this.block.isActive) this.beginBlock(failure as Block, hit)
      return hit.carriedOut()
    }
    call.hit = hit
    call.isWithheld = true
    this.lane.valve.discard()
    if (failure?.kind === 'refusal') {
      if (!call.request.isOneWay) call.outcome = { error: failure.code }
      return void this.refusals.set(call, failure.take())
    }
    const isAhead = ({ request, isWithheld }: OpenCall): boolean =>
      request.isPushed === call.request.isPushed && !isWithheld
    this.lose({ call, hit, failure, ahead: new Set([...this.calls.values()].filter(isAhead)) })
  }

  private ended(request: Request): void {
    const call = this.calls.get(request)
    if (!call) return
    call.isSent = true
    call.isWithheld ||= this.lane.isStalled
    const bytes = this.refusals.get(call)
    this.refusals.delete(call)
    if (bytes) this.inserts.push({ bytes, call })
    else if (request.isOneWay && !(this.loss?.call === call && this.loss.failure)) this.conclude(call, 'sent')
  }

  private answered(answers: readonly (readonly [Request, Outcome])[]): void {
    const { lane } = this
    const calls: [OpenCall, Outcome][] = []
    for (const [request, outcome] of answers) {
      const call = this.calls.get(request)
      if (!call) continue
      calls.push([call, outcome])
      if (!lane.isHolding || this.hasSilence) continue
      const hit = (call.hit = this.context.hooks.offerAnswer(this.candidate(call, outcome), call.turns))
      if (!hit) continue
      const isLost = hit.action.kind !== 'redelivery'
      call.taken = { answer: outcome, pieces: isLost ? lane.valve.take() : [], headBytes: 0 }
      if (isLost) this.lose({ call, hit, ahead: new Set() })
    }
    // One acknowledgement may cover many deliveries, so each gets its own.
    const isRequeued = (request: Request): boolean => this.calls.get(request)?.hit?.action.kind === 'redelivery'
    if (!lane.isStalled && answers.some(([one]) => isRequeued(one)))
      lane.replace(Buffer.concat(answers.map(([one]) => this.dialogue.acknowledgement(one, isRequeued(one)))))
    for (const [call, outcome] of calls) {
      call.isAnswered = true
      if (lane.isStalled) call.taken ??= { answer: outcome, pieces: [], headBytes: 0 }
      else {
        call.outcome = outcome
        this.conclude(call, 'answered')
      }
    }
  }

  private dropped(requests: Iterable<Request>, ending: CallEnding): void {
    if (this.lane.isStalled) return
    for (const request of requests) {
      const call = this.calls.get(request)
      if (call) this.conclude(call, ending)
    }
  }

  private complained(name: string, error: string, stream: number | undefined): void {
    const request: Request = { name, kind: 'housekeeping', isChanging: false, isPushed: true }
    const call = new OpenCall(this.down.beganNs, request, stream, undefined)
    call.outcome = { error }
    if (!this.down.isStalled) this.conclude(call, 'sent')
  }

  /** @param answer null = the request is offered */
  private candidate(call: OpenCall, answer: Outcome | null): Candidate {
    const { request } = call
    return call.candidate(this.protocol.traits, answer, (action) => {
      if (request.isLogin || action.kind === 'trickle') return false
      if (action.kind === 'error') return answer === null && this.dialogue.failure(request, action) !== null
      return action.kind !== 'delay' || (!request.isPushed && !request.isOneWay)
    })
  }

  private lose(loss: Loss): void {
    this.lane.isStalled = true
    this.loss = loss
    this.silencedBy = loss.hit.id
    loss.timer = setTimeout(() => this.act(loss), AHEAD_WITHIN_MS)
  }

  private actInTurn(): void {
    if (this.dialogue.canInsert)
      for (const { bytes, call } of this.inserts.splice(0)) {
        if (call?.isRecorded || this.down.isStalled) continue
        if (bytes.length > 0) this.output.answer(bytes, false)
        if (call) this.conclude(call, 'injected')
      }
    const { loss } = this
    if (loss?.call.isSent && loss.ahead.size === 0 && this.dialogue.canInsert) this.act(loss)
  }

  private act({ call, hit, failure, timer }: Loss): void {
    clearTimeout(timer)
    this.loss = null
    this.up.isStalled = this.down.isStalled = true
    if (hit.before === 'body') {
      const answer = Buffer.concat(call.taken!.pieces)
      this.output[call.request.isPushed ? 'toService' : 'toCaller'](answer.subarray(0, answer.length >> 1))
    }
    if (hit.action.kind === 'silence') this.isSilenced = true
    else if (failure?.kind === 'shutdown') {
      call.outcome = { error: failure.code }
      this.conclude(call, 'injected')
      this.cut()
      this.output.answer(failure.notice, true)
    } else {
      this.cut()
      this.output.cut(hit.action.kind === 'reset' ? 'reset' : 'end')
    }
    hit.carriedOut()
  }

  private beginBlock({ notice, release, keepAlive }: Block, hit: HookHit): void {
    this.block.begin(() => keepAlive.length > 0 && !this.up.isStalled && this.output.toService(keepAlive))
    this.inserts.push({ bytes: notice })
    hit.whenOver(() => {
      if (!this.block.isActive) return
      this.inserts.push({ bytes: release })
      this.actInTurn()
      this.block.end(true)
    })
  }

  /** Passes all further data on unread. A connection that depends on the tap's changes can't go on. */
  private stopReading(): void {
    this.isUnread = true
    this.dialogue.forget()
    if (this.hasSilence) return
    if (this.dialogue.isRenumbering || this.block.isActive || this.refusals.size > 0) return this.output.cut('end')
    this.calls.clear()
    this.up.valve.release()
    this.down.valve.release()
    this.delay.end()
    this.context.unread('other')
  }

  private close(ending: CallEnding): void {
    const { loss } = this
    clearTimeout(loss?.timer)
    this.loss = null
    this.inserts = []
    for (const call of this.calls.values()) {
      if (this.block.isActive && call.delayedBy !== null) call.isWithheld = true
      this.conclude(call, ending)
    }
    this.block.end(false)
    this.dialogue.closed()
    loss?.hit.carriedOut()
  }

  private conclude(call: OpenCall, ending: CallEnding): void {
    this.calls.delete(call.request)
    this.loss?.ahead.delete(call)
    call.settle(this.protocol.name, ending, this.context.record, this.loss?.call === call)
  }
}
