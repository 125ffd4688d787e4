/**
 * Decides what one set of faults has shown, from its attempts. A suspicion becomes a finding when it shows a second
 * time, watched until the system has settled, and just after a control without faults has left the usual footprint.
 */
import type { FaultOnCall } from '@shared/plan/call-by-call'
import type { RequestAttempt, RequestOrder } from '@shared/run/records/attempt'
import { type Background, ownCalls } from './background'
import { callKey } from './calls'
import type { Footprint } from './footprint'
import { causeOf, type Harmless, isSuspicion, isUsual, type Outcome, type Suspicion } from './outcome'

export type Trial = { faults: FaultOnCall[]; attempts: RequestAttempt[] } & Conclusion

type Conclusion =
  | { state: 'open'; next: Pick<RequestOrder, 'faults' | 'repeat' | 'until'> }
  | { state: Harmless | 'not_hit' | 'unknown' }
  | { state: 'unconfirmed'; suspicion: Suspicion }
  | Confirmed
  /** it had the same result as a confirmed one */
  | { state: 'same'; cause: string; suspicion: Suspicion }

export interface Confirmed {
  state: 'confirmed'
  cause: string
  suspicion: Suspicion
  /** the attempts that showed it; the suspicion is that of the last one */
  shownBy: RequestAttempt[]
  control: RequestAttempt
}

export interface Setting {
  footprint: Footprint
  background: Background
  judge: (attempt: RequestAttempt) => Outcome
  /** returns the attempts without faults that came directly after an attempt */
  controlsAfter: (attempt: RequestAttempt) => RequestAttempt[]
  /** the causes that earlier trials have confirmed */
  known: ReadonlySet<string>
}

/** A fault that has missed, or whose result couldn't be read, is tried once more. */
const BLANKS_MAX = 2
const SHOWINGS_MAX = 3
const CONTROLS_MAX = 3

export const faultsKey = (faults: readonly FaultOnCall[]): string =>
  faults.map((fault) => `${fault.fault} ${callKey(fault)}`).join('\n')

export const trialOf = (faults: FaultOnCall[], attempts: RequestAttempt[], setting: Setting): Trial => ({
  faults,
  attempts,
  ...conclude(faults, attempts, setting),
})

function conclude(faults: FaultOnCall[], all: readonly RequestAttempt[], setting: Setting): Conclusion {
  const { footprint, judge, controlsAfter, known } = setting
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
  const causeIn = (attempt: RequestAttempt): string | null => {
    const outcome = judge(attempt)
    return isSuspicion(outcome) ? causeOf(outcome, attempt.first!) : null
  }
  const [latest, cause] = [judge(last), causeIn(last)]
  const shownBy = attempts.filter((attempt) => causeIn(attempt) === cause)
  const controlOf = (attempt: RequestAttempt) => {
    const control = controlsAfter(attempt).at(-1)
    return control && isUsual(control.first, footprint) ? control : undefined
  }
  if (isSuspicion(latest) && cause !== null) {
    if (known.has(cause)) return { state: 'same', cause, suspicion: latest }
    const control = shownBy.length > 1 && controlOf(attempts.at(-2)!)
    if (control) return { state: 'confirmed', cause, suspicion: latest, shownBy, control }
  }
  if (!isSuspicion(latest) && wasOnlyLate(first, last, setting)) return { state: latest.kind }
  if (attempts.length >= SHOWINGS_MAX) return { state: 'unconfirmed', suspicion }
  if (controlOf(last)) return { state: 'open', next: { faults, repeat: 'after-error', until: 'settled' } }
  if (controlsAfter(last).length >= CONTROLS_MAX) return { state: 'unconfirmed', suspicion }
  const repeat = suspicion.isByRepeat ? 'always' : 'never'
  return { state: 'open', next: { faults: [], repeat, until: 'quiet' } }
}

/** Whether the longer watch has seen work after the time at which the short one had ended, such as a delayed retry. */
function wasOnlyLate(short: RequestAttempt, long: RequestAttempt, { background, judge }: Setting): boolean {
  if (short.until !== 'quiet' || ['not_hit', 'unknown'].includes(judge(long).kind)) return false
  return (['first', 'again'] as const).some((which) => {
    const [earlier, later] = [short[which], long[which]]
    return earlier && later && ownCalls(later, background).some(({ atMs }) => atMs > earlier.watchedMs)
  })
}
