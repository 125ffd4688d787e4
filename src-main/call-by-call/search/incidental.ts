/** Recognizes data that a request changes in passing, such as caches, sessions and logs. It is no part of a footprint. */
import { calleeOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { Observation, Try } from '@shared/run/records/attempt'
import type { Background } from './background'
import { assignmentsOf, hasKeys, mayUpdate, nameKey, writesTo } from './calls'
import { effectKey } from './effects'

/**
 * - `moving`: it also changes without a request.
 * - `read`: a request that only reads changes it too.
 * - `expiring`: its keys have a time to live.
 * - `named`: its name is that of a cache, a log, a sequence, a search or the like.
 * - `touched`: the request only notes the time in it.
 * - `unsteady`: it differs from one request to the next.
 */
export type Incidental = 'moving' | 'read' | 'expiring' | 'named' | 'touched' | 'unsteady'

/** The last word of a table decides, so that `session_bookings` is judged. Of a key pattern, any word does. */
const PASSING = [
  'caches?|cached|sess|sessions?|logs?|audits?|metrics|locks?|rate_?limits?|throttles?',
  'seq|sequences?|idempotency(_?(keys?|records?))?',
].join('|')
const PASSING_TABLE = new RegExp(`(^|[^a-z])(${PASSING})(_?(entry|entries|items?|trail|store))?$`, 'i')
const PASSING_KEYS = new RegExp(`(^|[^a-z])(${PASSING})([^a-z]|$)`, 'i')
/** These paths are posted to because their question needs a body. */
const QUESTION = /\/_?(m?search|query|lookup|verify|validate|check|introspect|quotes?|token|logs?|metrics|traces)\/?$/i
const TIME_OF_USE =
  /^(last_?(seen|used?|login|access|activ|request|visit|sign)|(updated|modified|accessed)(_?[a-z]+)?$)/

export interface Surroundings {
  background: Background
  /** the `effectKey` of all that reading requests have changed */
  ofReads: ReadonlySet<string>
}

/** Returns why an effect of a request without faults is incidental; null = it isn't. */
export function whyIncidental(effect: Effect, sent: Try, { background, ofReads }: Surroundings): Incidental | null {
  const { kind, at, name } = effect
  if (ofReads.has(effectKey(effect))) return 'read'
  if (kind === 'calls' || kind === 'increments') {
    if (background.calls.has(nameKey({ link: at, call: name }))) return 'moving'
    return kind === 'calls' && QUESTION.test(name) ? 'named' : null
  }
  if (background.moving.has(effectKey(effect))) return 'moving'
  if (sent.changes.some(({ store, table, expires }) => store === at && table === name && expires)) return 'expiring'
  if (isNamedInPassing(effect, sent)) return 'named'
  const updates = sent.calls
    .filter(({ link, call }) => calleeOf(link) === at && writesTo(call, name) && mayUpdate(call))
    .map(({ call }) => assignmentsOf(call))
  const onlyNotesTime = updates.every((set) => set.length > 0 && set.every(({ column }) => TIME_OF_USE.test(column)))
  return kind === 'updated' && updates.length > 0 && onlyNotesTime ? 'touched' : null
}

/** Whether a table or a key pattern has the name of a cache, a log or the like. */
export function isNamedInPassing({ at, name }: Pick<Effect, 'at' | 'name'>, sent: Pick<Observation, 'calls'>): boolean {
  return (hasKeys(at, sent.calls) ? PASSING_KEYS : PASSING_TABLE).test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))
}
