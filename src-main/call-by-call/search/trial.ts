/**
 * Decides what one set of faults has shown, from its attempts. A suspicion becomes a finding when it shows a second
 * time, just after a control without faults has left the usual footprint. A loss has to last until the system has settled.
 */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { RequestAttempt, RequestOrder } from '@shared/run/records/attempt'
import { ownCalls } from './background'
import { callKey } from './calls'
import { type SuspicionOrigin, causeOf, resultKey } from './causes'
import type { Footprint } from './footprint'
import { effectKey } from './columns'
import { extentOf } from './extent'
import { type Harmless, isSuspicion, isUsual, type Outcome } from './outcome'
import type { Suspicion } from './suspicion'

export type Trial = { faults: FaultOnCall[]; attempts: RequestAttempt[] } & Conclusion

type Conclusion =
  | { state: 'open'; next: Pick<RequestOrder, 'faults' | 'repeat' | 'until'> }
  | { state: Harmless | 'not_hit' | 'unknown' }
  /** `isLate`: the difference comes from work that outlasts the time to settle */
  | { state: 'unconfirmed'; suspicion: Suspicion; isLate?: true }
  | Confirmed
  /** the faults had the same result as a confirmed one */
  | { state: 'same'; key: string; suspicion: Suspicion }

export interface Confirmed {
  state: 'confirmed'
  /** see `resultKey` */
  key: string
  cause: SuspicionOrigin
  suspicion: Suspicion
  /** the attempts that showed it; the suspicion is that of the last one */
  shownBy: RequestAttempt[]
  control: RequestAttempt
}

export interface Setting {
  footprint: Footprint
  settleMs: number
  judge: (attempt: RequestAttempt) => Outcome
  /** returns the attempts without faults that came directly after an attempt */
  controlsAfter: (attempt: RequestAttempt) => RequestAttempt[]
  /** the keys of the results that earlier trials have confirmed */
  known: ReadonlySet<string>
  /** the `effectKey` of what the footprint has only because the work was still in progress */
  passing: ReadonlySet<string>
}

/** A fault that has missed, or whose result couldn't be read, is tried once more. */
const BLANKS_MAX = 2
const SHOWINGS_MAX = 3
const CONTROLS_MAX = 3

export const faultsKey = (faults: readonly FaultOnCall[]): string =>
  faults.map((fault) => `${fault.fault} ${fault.as ?? 'reset'} ${callKey(fault)}`).join('\n')

export const isLate = (trial: Trial): boolean => trial.state === 'unconfirmed' && trial.isLate === true

/** Returns for how long the try of an attempt was watched in which a suspicion would show. */
export const watchedMsOf = ({ first, again }: RequestAttempt, { isByRepeat }: Suspicion): number =>
  (isByRepeat ? again : first)?.watchedMs ?? 0

export const trialOf = (faults: FaultOnCall[], attempts: RequestAttempt[], setting: Setting): Trial => ({
  faults,
  attempts,
  ...conclude(faults, attempts, setting),
})

function conclude(faults: FaultOnCall[], all: readonly RequestAttempt[], setting: Setting): Conclusion {
  const { footprint, settleMs, judge, controlsAfter, known, passing } = setting
  const start = all.findIndex((attempt) => !['not_hit', 'unknown'].includes(judge(attempt).kind))
  if (start < 0) {
    if (all.length >= BLANKS_MAX)
      return { state: all.some((one) => judge(one).kind === 'unknown') ? 'unknown' : 'not_hit' }
    const until = all.some((one) => judge(one).kind === 'unknown') ? 'settled' : 'quiet'
    return { state: 'open', next: { faults, repeat: 'after-error', until } }
  }
  const attempts = all.slice(start)
  const [first, last] = [attempts[0]!, attempts.at(-1)!]
  const suspicion = judge(first)
  if (!isSuspicion(suspicion)) return { state: suspicion.kind }
  const resultOf = (attempt: RequestAttempt) => {
    const outcome = judge(attempt)
    if (!isSuspicion(outcome)) return null
    const result = { suspicion: outcome, cause: causeOf(outcome, attempt.first!, footprint) }
    return { ...result, key: resultKey(result, attempt.first!) }
  }
  const [latest, result] = [judge(last), resultOf(last)]
  const shownBy = attempts.filter((attempt) => resultOf(attempt)?.key === result?.key)
  const controlOf = (attempt: RequestAttempt) => {
    const control = controlsAfter(attempt).at(-1)
    return control && isUsual(control.first, footprint) ? control : undefined
  }
  if (result) {
    const { key, cause } = result
    const late = { state: 'unconfirmed', suspicion: result.suspicion, isLate: true } as const
    const { differences } = result.suspicion
    if (differences.length > 0 && differences.every((one) => passing.has(effectKey(one)))) return late
    if (known.has(key)) return { state: 'same', key, suspicion: result.suspicion }
    if (shownBy.some((one) => hasArrivedIn(controlsAfter(one), cause.missing, footprint))) return late
    const control = shownBy.length > 1 && controlOf(attempts.at(-2)!)
    if (control) return { state: 'confirmed', ...result, shownBy, control }
  }
  if (!isSuspicion(latest) && wasOnlyLate(first, last, setting)) return { state: latest.kind }
  if (attempts.length >= SHOWINGS_MAX) return { state: 'unconfirmed', suspicion }
  const hasLasted = attempts.some((one) => watchedMsOf(one, suspicion) >= settleMs)
  const until = hasLasted || suspicion.kind === 'done-twice' || suspicion.kind === 'wrong-answer' ? 'quiet' : 'settled'
  if (controlOf(last)) return { state: 'open', next: { faults, repeat: 'after-error', until } }
  if (controlsAfter(last).length >= CONTROLS_MAX) return { state: 'unconfirmed', suspicion }
  const repeat = suspicion.isByRepeat ? 'always' : 'never'
  return { state: 'open', next: { faults: [], repeat, until: 'quiet' } }
}

/** Whether the controls after an attempt have left, beside their own footprint, all that the attempt lacked. */
function hasArrivedIn(controls: readonly RequestAttempt[], missing: readonly string[], footprint: Footprint): boolean {
  const surplus = controls.flatMap(({ first }) => (first ? extentOf([first], footprint).doubled.map(effectKey) : []))
  return missing.length > 0 && missing.every((key) => surplus.includes(key))
}

/** Whether the longer watch has seen work after the time at which the short one had ended, such as a delayed retry. */
function wasOnlyLate(short: RequestAttempt, long: RequestAttempt, { footprint, judge }: Setting): boolean {
  if (short.until !== 'quiet' || ['not_hit', 'unknown'].includes(judge(long).kind)) return false
  return (['first', 'again'] as const).some((which) => {
    const [earlier, later] = [short[which], long[which]]
    return earlier && later && ownCalls(later, footprint.background).some(({ atMs }) => atMs > earlier.watchedMs)
  })
}
