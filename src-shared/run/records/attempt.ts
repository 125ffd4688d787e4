/**
 * The records of a run that goes call by call. An attempt sends one request, with or without faults on its calls, and
 * notes what happens until the links are quiet. Of the values in statements, rows and answers, a record has only the
 * numbers that the request has changed.
 */
import type { CallName, FaultOnCall } from '../../call-by-call/settings'
import type { CellChange, TableChange, UnseenData } from '../../call-by-call/data/changes'
import type { CallFacts, LinkCall } from './calls'
import type { Outcome } from './operation'

export type AttemptOrder = IdleOrder | RequestOrder

/** Watches the system without a request, to learn what it does by itself. */
export interface IdleOrder {
  kind: 'idle'
  forMs: number
}

export interface RequestOrder {
  kind: 'request'
  request: string
  /** armed together, for the first try only; empty = none */
  faults: FaultOnCall[]
  /** when the user sends the same bytes again: after an answer that was not ok, or in any case, as a control */
  repeat: 'never' | 'after-error' | 'always'
  /**
   * `quiet`: each try is watched until the links are quiet and, once its footprint is known, until its data is at rest
   * or the section's `settleMs` are over. `settled`: for the whole `settleMs`, whatever the data shows.
   */
  until: 'quiet' | 'settled'
  /** Which of the request's `variable` values is changed, from 0; absent = it is sent as it is written. */
  varied?: number
}

export type Attempt = IdleAttempt | RequestAttempt

interface Numbered {
  /** counts the attempts of a run from 1 */
  number: number
  /** since the run's origin */
  atNs: number
  /** with all that came before and after its tries, such as a login or a restart */
  tookMs: number
}

export interface IdleAttempt extends IdleOrder, Numbered {
  seen: Observation
}

export interface RequestAttempt extends Omit<RequestOrder, 'faults'>, Numbered {
  faults: TriedFault[]
  /** null = the request was not sent, because one that it needs failed; `unprepared` names that one */
  first: Try | null
  unprepared?: { request: string; error: string }
  /** the user's repeat, without faults; null = there was none */
  again: Try | null
  /** how many values of the request may be changed, to learn what follows them; absent = none */
  variable?: number
  /** nodes that ended during the attempt although no fault killed them. The engine has started them again */
  crashed: string[]
  /**
   * Present if the engine had to check that the system works again, with the same request and no fault. If it didn't,
   * the run ends with this attempt.
   */
  recovery?: { isHealthy: boolean; tookMs: number; restarted: string[] }
}

export interface TriedFault extends FaultOnCall {
  /** false = no such call was made */
  isHit: boolean
  /** the nodes that the fault has killed */
  killed?: string[]
}

/** What happened on the links and in the data during some time. */
export interface Observation {
  /** those that began or ended in this time, background calls included, in the order in which they began */
  calls: SeenCall[]
  /** present if there were too many calls to keep them all */
  leftOut?: number
  /** the tables and key patterns that differ afterwards */
  changes: TableChange[]
  /** what the comparison of the data could not see */
  unseen: UnseenData[]
  /** the stores that the lab has tried to read. Of other services, only the calls are known */
  stores: string[]
  /** by store, where it reports them: the transactions that it has committed */
  commits?: Record<string, number>
  watchedMs: number
}

/** One sending of a request. */
export interface Try extends Observation {
  answer: SeenAnswer
  /** false = calls other than those of the idle system were still being made when the engine stopped waiting */
  isQuiet: boolean
  /** since before the attempt's first try, for each reading request that could be asked; absent = none was */
  views?: ViewChange[]
  /** the consumers that got a waiting message only after the engine had restarted them */
  notReconnected?: string[]
}

/** How the answer of one of the system's own reading requests has changed. */
export interface ViewChange {
  request: string
  cells: CellChange[]
  /** It needs a value that the write keeps, so it has no earlier answer. */
  isNew?: true
}

export interface SeenAnswer {
  /** `ok` = it passed the request's own checks: `ok`, `has`, `contains` and `keep` */
  outcome: Outcome
  /** absent = no answer arrived */
  status?: number
  /** why it was not ok: the status, the code of the connection error, or the check that failed */
  error?: string
  /**
   * The form of the body without its values: `{id:number,items:[{name:string}],tags:[]}` for JSON with sorted keys,
   * otherwise `html`, `text` or `empty`. Absent = no answer arrived.
   */
  shape?: string
  tookMs: number
}

/** `request` of the tap's record is replaced by `call`. Waits on links that the tap can't read are not included. */
export interface SeenCall extends CallName, CallFacts, Omit<LinkCall, 'atNs' | 'request' | 'fault' | keyof CallFacts> {
  /** since the request was sent. Negative for a call that was already waiting, such as a blocking pop */
  atMs: number
  /** as `nth` of a fault that would hit it; absent = no fault can, as for a poll that found nothing */
  nth?: number
  /** the index of the attempt's fault that hit it */
  hitBy?: number
  /** its caller had been started again and wasn't ready yet, so it may be a migration or a look for unfinished work */
  isOfStart?: true
}
