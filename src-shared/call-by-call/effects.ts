/**
 * What breaking each call of a request has shown: `effects` in `report.json`. A request's *footprint* is what it leaves
 * without a fault. A *finding* is a way in which it leaves something else, or answers wrongly, under a fault.
 */
import type { Text } from '../languages/text'
import type { LoggedError } from '../logged-error'
import type { FindingKind } from '../vocabulary/call-by-call'
import type { Intended } from '../workload/intended'
import type { FaultOnCall } from './settings'

/** A call, named by its content: the `nth` one with this name on this link since the request was sent, from 1. */
export interface NamedCall {
  link: string
  call: string
  nth: number
}

/** A fault on one call, as a plan writes it under `callByCall.faults`. */
export type BrokenCall = FaultOnCall

/** One thing that a request leaves behind. */
export interface Effect {
  /**
   * Rows of a table or key pattern that were `added`, `removed` or `updated`; the `increments` of a number in a row, up or
   * down; `calls` and messages that a service has accepted; or a change that is `shown` by a reading request.
   */
  kind: 'added' | 'removed' | 'updated' | 'calls' | 'increments' | 'shown'
  /** the service that has the table, the link of the calls in their direction, or the reading request */
  at: string
  /** the table or key pattern, the name of the calls, or the place in the answer */
  name: string
  /** present if the store reports the values of its rows */
  column?: string
  count: number
}

/** An effect whose count under a fault is not that of the footprint. */
export interface EffectDifference extends Effect {
  expected: number
  /** of a number: before and after the attempt, and where it goes without the fault, if that is known */
  values?: { from: number; to: number; usual?: number }
}

/** A call in a diagram. Times are ms since the request was sent. */
export interface ShownCall extends NamedCall {
  at_ms: number
  took_ms: number
  /** whether the called service got it */
  arrived: boolean
  /** whether the caller got an answer */
  answered: boolean
  /** it asks for a change, as `POST`, `UPDATE` and `COMMIT` do */
  changing?: true
  /** it works only on the connection or the server, as `PING` and `CLIENT SETINFO` do */
  housekeeping?: true
  /** it begins or ends a transaction */
  transaction?: true
  /** The called service has begun it, as a broker does when it delivers a message. The answer is the acknowledgement. */
  pushed?: true
  /** no answer is due */
  one_way?: true
  /** a message that the broker may have delivered before */
  redelivered?: true
  /** the HTTP status, or the code of an error */
  status?: number | string
  fault?: BrokenCall['fault']
}

/** One sending of a request: its calls in order, the user's answer, and what it left. */
export interface ShownSending {
  calls: ShownCall[]
  outcome: 'ok' | 'fail' | 'unknown'
  /** null = no answer, or the request is not HTTP */
  status: number | null
  took_ms: number
  effects: Effect[]
}

export interface EffectFinding {
  /** unique in the run, and fit for a file name, such as `order-done-twice` */
  id: string
  kind: FindingKind
  request: string
  /** `fact`: seen in the data or in the answer. `risk`: it may be harmless, and `evidence` says why */
  certainty: 'fact' | 'risk'
  /** present if it is done twice only because the user repeats a request that has no key */
  by_repeat?: true
  /** the first words of the sentence, shown in bold: "order is done twice" */
  headline: Text
  /** the rest of that sentence: "if the answer to POST /charges is lost." */
  condition: Text
  /** what was seen, in whole sentences */
  evidence: Text
  /** the usual way to fix it */
  remedy: Text
  /** the fewest faults that show it */
  faults: BrokenCall[]
  /** other faults that show the same bug */
  also: BrokenCall[][]
  /** the other kinds as which the bug shows under those faults; `evidence` names each result */
  also_kinds?: FindingKind[]
  /** other requests that get the same wrong answer under the same faults */
  also_in?: string[]
  differences: EffectDifference[]
  /** the numbers of the attempts that showed it, and of the one without a fault that was made between them */
  attempts: number[]
  control: number
  /** the stack trace that the caller logged in those attempts, and never without a fault */
  logged?: LoggedError
  /** the request under the faults, and the user's repeat after an error */
  sending: ShownSending
  repeat?: ShownSending
  /** the reason that the description gives, if it declares this as intended */
  intended?: string
}

/** How the faults on a request ended. Each set of faults counts once, however often it was tried. */
export interface FaultTally {
  /** success, and the whole footprint */
  fine: number
  /** an error, and nothing left */
  failed_cleanly: number
  /** an error, and the whole footprint */
  failed_but_done: number
  /** an error and a part of the footprint of an idempotent request, which the user's repeat has made exactly whole */
  completed_by_repeat: number
  /** a confirmed finding, also an intended one */
  found: number
  /** it looked like a finding, but not again, or the control differed too */
  unconfirmed: number
  not_hit: number
  /** the result could not be read */
  unknown: number
}

/** A confirmed difference of which no rule can tell whether it is a bug, such as a counter that is raised twice. */
export interface EffectQuestion extends EffectFinding {
  /** one sentence: "Does it matter if documents.revision is raised twice?" */
  question: Text
  /** the entry under the request's `intended` that answers it, once it has a reason */
  entry: Omit<Intended, 'because' | 'bug'>
}

export interface RequestEffects {
  name: string
  /** the service that gets it */
  to: string
  /** without a fault; null = it failed, as `not_seen` says, or the run ended before it was known */
  footprint: ShownSending | null
  faults: FaultTally
  /** faults that the search would have tried, if the run had gone on */
  not_tried: number
}

export interface Effects {
  /** confirmed, and not intended; the gravest first */
  findings: EffectFinding[]
  intended: EffectFinding[]
  /** They decide nothing until they are answered. Absent in the results of earlier versions */
  questions?: EffectQuestion[]
  /** why the run can't show that there are no further findings; null = it can */
  inconclusive: Text | null
  requests: RequestEffects[]
  /** faults whose call was not made when they were armed */
  not_hit: { request: string; faults: BrokenCall[] }[]
  /** calls that are also made without a request. They are not broken */
  background: { link: string; call: string }[]
  /** what the lab could not see or judge, in whole sentences */
  not_seen: Text[]
  attempts: number
  /** sets of faults that hit their calls, and the time from the first attempt to the end of the last */
  faults_hit: number
  took_ms: number
}
