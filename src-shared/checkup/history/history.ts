/** The weaknesses of a system over all its check-ups, and what one check-up says about the earlier ones. */
import type { BrokenCall } from '../../call-by-call/effects'
import type { Text } from '../../languages/text'
import type { KnownState, Presence } from '../../vocabulary/checkup'
import type { BadAnswerKind, FailureKind } from '../../vocabulary/timeouts'
import type { Retest, Weakness } from '../weaknesses'

/** What a system had, and what single requests have examined of it. The rows say that for the experiments under load. */
export interface Coverage {
  /** the names of its requests, and the ids of its experiments, whether or not they ran */
  requests: string[]
  experiments: string[]
  /** the requests that worked without a fault, so that `calls` has all their calls */
  traced: string[]
  calls: CoveredCall[]
  /** the failures of a whole link for which the answer to the user is known */
  uses: { request: string; link: string; questions: FailureKind[] }[]
  /** the faults that were hit and judged call by call; `faults` is null for a search that has tried all */
  broken: { request: string; faults: BrokenCall[] | null }[]
}

/** A way to break a call. `stall` stops its answer after the head. */
export type Question = FailureKind | BadAnswerKind | 'stall'

export interface CoveredCall {
  /** null = the system makes the call without any */
  request: string | null
  link: string
  call: string | null
  is_fallback?: true
  /** those whose result is known */
  questions: Question[]
  /** those among them for which a budget has ended the watch early, while the caller was still waiting */
  cut_short?: Question[]
}

export interface Sighting {
  checkup: string
  started: string
}

/** An entry in the list of a system. */
export interface KnownWeakness {
  /** counts in the order of first appearance, so it stays the same; absent = it has always been expected */
  number?: number
  id: string
  /** the other ids under which check-ups have shown it */
  earlier_ids: string[]
  state: KnownState
  /** as it was last seen */
  weakness: Weakness & { retest: Retest }
  first_seen: Sighting
  last_seen: Sighting
  /** the check-up that found it gone or obsolete, and how; absent in other states */
  ended?: Sighting & { sentence: Text }
  /** the check-up that showed it again after it was gone */
  came_back?: Sighting
}

/** The list of a system with these values of `--set`. */
export interface WeaknessList {
  system: string
  set: string[]
  /** the open ones first, and among them the worst */
  weaknesses: KnownWeakness[]
}

/** What a check-up says about a weakness of earlier ones. */
export interface EarlierWeakness {
  /** today's id if it is still there */
  id: string
  title: Text
  answer: Presence
  /** today's evidence, what was examined, or why there is no answer */
  sentence: Text
  /** the check-up was made to answer this */
  is_asked?: true
  /** it had been gone */
  is_back?: true
}
