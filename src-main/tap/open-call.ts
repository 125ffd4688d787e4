/** What the tap knows about one call until it ends, and the record that it makes of it. */
import type { CallAnswer, CallEnding } from '@shared/run/records/calls'
import type { ProtocolName, ProtocolTraits } from '@shared/protocols/protocols'
import { msSince, type FilteredCall, type WaitingCall } from './filter'
import type { Candidate, HookHit, Turns } from './hooks'
import type { Answer, ErrorReply, Request } from './protocols/protocol'

export class OpenCall {
  /** the whole request has come from the caller */
  isSent = false
  /** a fault on calls has kept the request from the service */
  isWithheld = false
  /** the service's answer is complete */
  isAnswered = false
  isRecorded = false
  turns: Turns = null
  hit: HookHit | null = null
  /** the id of a fault that only delays its answer */
  delayedBy: string | null = null
  /** the error of the hit, in the form of the protocol */
  failure: ErrorReply | null = null
  /** the service's answer, which the fault has taken, and the pieces of it that the fault needs */
  taken: { answer: Answer; pieces: Buffer[]; headBytes: number } | null = null
  /** the fault waits for the rest of that answer */
  isDraining = false
  /** what the caller gets */
  outcome: Omit<Answer, 'isLast'> = {}

  constructor(
    readonly atNs: number,
    readonly request: Request,
    readonly stream: number | undefined,
    private readonly transaction: number | undefined,
  ) {}

  /** Whether the service has got another request in place of this one. */
  get isSubstituted(): boolean {
    return this.isWithheld && this.failure?.substitute !== undefined
  }

  /** Returns what is known before its answer. */
  describe(protocol: ProtocolName): WaitingCall {
    const { atNs, request, stream, transaction } = this
    const call: WaitingCall = { atNs, request: request.name, protocol, kind: request.kind }
    if (stream !== undefined) call.stream = stream
    if (transaction !== undefined) call.transaction = transaction
    if (request.transactionStep) call.transactionStep = request.transactionStep
    if (request.deadlineMs !== undefined) call.deadlineMs = request.deadlineMs
    if (request.isPushed) call.isPushed = true
    if (request.isStreaming) call.isStreaming = true
    if (request.message) call.message = request.message
    const fault = this.hit?.id ?? this.delayedBy
    if (fault !== null) call.fault = fault
    if (this.isWithheld) call.isWithheld = true
    return call
  }

  /** Returns what the faults are offered. @param answer null = they are offered the request */
  candidate(
    { namedBy }: ProtocolTraits,
    answer: Omit<Answer, 'isLast'> | null,
    allows: Candidate['allows'],
  ): Candidate {
    const { name, isLogin = false, isOneWay = false, isPushed = false, message } = this.request
    const isFirstAck = isPushed && answer !== null && !answer.error && !message?.isRedelivered
    const call = { name, status: answer?.status ?? null, ...(isFirstAck && { isFirstAck }) }
    return { call, namedBy, isLogin, isOneWay, isEmpty: answer?.isEmpty === true, allows }
  }

  /** Records it, unless that has been done, and tells its fault. @param isActionDue the fault has still to act */
  settle(protocol: ProtocolName, ending: CallEnding, record: (call: FilteredCall) => void, isActionDue = false): void {
    if (this.isRecorded) return
    this.isRecorded = true
    const call = this.recordOf(protocol, ending)
    if (call) record(call)
    if (ending === 'given-up' && !this.request.isPushed) this.hit?.givenUp()
    if (!isActionDue) this.hit?.carriedOut()
  }

  /** Returns its record; null for a login that has not failed. */
  recordOf(protocol: ProtocolName, ending: CallEnding): FilteredCall | null {
    const { atNs, request, outcome, lostAnswer } = this
    if (request.mayBeOfMonitor && outcome.error === undefined) return null
    if (request.isLogin && (ending === 'open' || (ending === 'answered' && outcome.error === undefined))) return null
    const call = this.describe(protocol) as FilteredCall
    call.tookMs = msSince(atNs)
    call.ending = ending
    addAnswer(call, outcome)
    if (request.isChanging) call.isChanging = true
    if (request.keyHash !== undefined) call.keyHash = request.keyHash
    if (request.fingerprint) {
      const answer = (lostAnswer ?? outcome).fingerprint
      call.fingerprints = { request: request.fingerprint, ...(answer && { answer }) }
    }
    if (request.isLogin) call.isLogin = true
    if (lostAnswer) addAnswer((call.lostAnswer = {}), lostAnswer)
    return call
  }

  /** The service's own answer, if a fault has taken it. That a statement has succeeded shows only at its end. */
  private get lostAnswer(): Answer | null {
    const answer = this.isWithheld ? undefined : this.taken?.answer
    return answer && (this.isAnswered || (answer.status ?? answer.error) !== undefined) ? answer : null
  }
}

function addAnswer(record: CallAnswer, { status, error, isEmpty }: Answer): void {
  if (status !== undefined) record.status = status
  if (error !== undefined) record.error = error
  if (isEmpty) record.isEmpty = true
}
