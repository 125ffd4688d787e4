/**
 * Judges one attempt: compares what the request has answered and left with its footprint.
 *
 * | the user got | left             | outcome                                                        |
 * |--------------|------------------|----------------------------------------------------------------|
 * | anything     | more than whole  | done twice                                                     |
 * | success      | less than whole  | lost                                                           |
 * | success      | whole            | fine, or a wrong answer if content is missing                  |
 * | an error     | a part           | half done, unless it is idempotent and its repeat completes it |
 * | an error     | nothing or whole | a wrong answer if it blames the user; else the repeat decides  |
 *
 * The table is first applied to what is sure. What only a doubtful effect shows is a question for the user.
 */
import type { WorkloadRequest } from '@shared/workload/workload'
import type { EffectDifference } from '@shared/call-by-call/effects'
import type { RequestAttempt, SeenAnswer, Try } from '@shared/run/records/attempt'
import { meantStatus } from '@shared/protocols/rpc/errors'
import type { FindingKind } from '@shared/vocabulary/call-by-call'
import { effectKey } from './columns'
import { type Certainty, extentOf, isReadable, isShown, isSuccess } from './extent'
import type { Footprint } from './footprint'
import { isNewView } from './incidental'
import { applyingEntries, covers } from './intended'
import { isLeftUnfetched } from './messages'
import { questionAbout } from './questions'
import { lackingIn } from './shapes'
import type { Suspicion } from './suspicion'

const HARMLESS = ['fine', 'failed_cleanly', 'failed_but_done', 'completed_by_repeat'] as const
export type Harmless = (typeof HARMLESS)[number]

export type Outcome = { kind: Harmless | 'not_hit' | 'unknown' } | Suspicion

/** What the description says about a request. */
type Declared = Pick<WorkloadRequest, 'intended' | 'isIdempotent'>

/** These ask the user to come back later, so they blame nobody. */
const TRY_LATER = [408, 423, 424, 425, 429, 499]

export const isHarmless = (state: string): boolean => HARMLESS.some((one) => one === state)

export const isSuspicion = (outcome: Outcome): outcome is Suspicion => 'differences' in outcome

/** Judges an attempt with faults. What the description declares as intended is left out first. */
export function outcomeOf(attempt: RequestAttempt, footprint: Footprint, request: Declared): Outcome {
  const { intended = [], isIdempotent = false } = request
  const { first } = attempt
  if (first === null) return { kind: 'unknown' }
  if (!attempt.faults.some(({ isHit }) => isHit)) return { kind: 'not_hit' }
  // The broker is restarted only after a good answer, which never comes if the user waits for the message that is held.
  if (attempt.faults.some(({ fault, killed }) => fault === 'restart-broker' && !killed)) return { kind: 'unknown' }
  const sure = compare(attempt, footprint, isIdempotent, 'sure')
  const outcome = isSuspicion(sure) ? sure : compare(attempt, footprint, isIdempotent, 'possible')
  if (!isSuspicion(outcome)) return outcome.kind === 'unknown' ? sure : outcome

  const applying = applyingEntries(intended, outcome, first)
  const excuses = applying.filter(({ bug }) => !bug)
  const whole = excuses.find(({ effect }) => effect === undefined)
  if (whole) return { ...outcome, intended: whole.because }
  const concerned = [...outcome.subjects, ...outcome.differences]
  const excuse = concerned.flatMap((effect) => excuses.filter((entry) => covers(entry, effect, footprint)))[0]
  if (excuse) {
    // Without these effects the attempt may show something else. The reading requests would only show them again.
    const excused = concerned.filter((effect) => excuses.some((entry) => covers(entry, effect, footprint)))
    const keys = new Set(excused.map(effectKey))
    const effects = footprint.effects.filter((effect) => effect.kind !== 'shown' && !keys.has(effectKey(effect)))
    const ignored = [...footprint.ignored, ...excused.map((effect) => ({ effect, why: 'unsteady' as const }))]
    const rest = outcomeOf(attempt, { ...footprint, effects, ignored }, request)
    return isSuspicion(rest) ? rest : { ...outcome, intended: excuse.because }
  }
  const isBug = applying.some(
    (entry) => entry.bug && (entry.effect === undefined || concerned.some((one) => covers(entry, one, footprint))),
  )
  const question = isBug ? null : questionAbout(outcome, first, footprint)
  return question ? { ...outcome, question } : outcome
}

/** Whether a sending without faults has answered and left what the footprint has. */
export const isUsual = (sent: Try | null, footprint: Footprint): boolean =>
  sent?.answer.outcome === 'ok' &&
  isReadable(sent, footprint) &&
  lackingIn(sent.answer.shape ?? '', footprint.content).length === 0 &&
  extentOf([sent], footprint).differences.length === 0

function compare(attempt: RequestAttempt, footprint: Footprint, isIdempotent: boolean, certainty: Certainty): Outcome {
  const { first, again, faults: tried } = attempt
  const { answer, isQuiet } = first!
  if (!isReadable(first!, footprint)) return { kind: 'unknown' }
  const faults = tried.filter(({ isHit }) => isHit).map(({ isHit: _isHit, killed: _killed, ...fault }) => fault)
  const once = extentOf([first!], footprint, certainty)
  const suspect = (kind: FindingKind, subjects: EffectDifference[], extent = once): Suspicion => ({
    kind,
    certainty,
    faults,
    isByRepeat: extent !== once,
    subjects,
    differences: extent.differences,
    lacking: [],
  })
  if (once.doubled.length > 0) return suspect('done-twice', once.doubled)
  // Work that is still going on may yet complete the footprint.
  if (!isQuiet && once.missing.length > 0) return { kind: 'unknown' }
  if (isSuccess(answer)) {
    if (isLeftUnfetched(first!)) return { kind: 'unknown' }
    const isUsualStatus = answer.status === footprint.example.answer.status
    const lacking = isUsualStatus ? lackingIn(answer.shape ?? '', footprint.content) : []
    // An answer that lacks content may also lack the id by which a reading request would find the new thing.
    const isUnfindable =
      lacking.length > 0 && once.missing.every(({ kind, at }) => kind === 'shown' && isNewView(at, first!))
    if (once.missing.length > 0 && !isUnfindable) return suspect('lost', once.missing)
    // Only a reading request shows what a service has forgotten.
    const isViewed = footprint.effects.some((effect) => effect.kind === 'shown' && isShown(effect, first!))
    if (faults.some(({ fault }) => fault === 'restart-callee') && !isViewed) return { kind: 'unknown' }
    return lacking.length > 0 ? { ...suspect('wrong-answer', []), differences: [], lacking } : { kind: 'fine' }
  }

  const both = again && isReadable(again, footprint) ? extentOf([first!, again], footprint, certainty) : null
  const isPart = once.missing.length > 0 && once.present.length > 0
  // The client of an idempotent request is meant to repeat it. Any other user may give up, and leave the part for good.
  const isCompleted = both?.missing.length === 0 && (certainty === 'possible' || both.doubled.length === 0)
  if (isPart && !(isIdempotent && isCompleted)) return suspect('half-done', once.present)
  if (isMisleading(answer)) return suspect('wrong-answer', [])
  if (both && both.doubled.length > 0) return suspect('done-twice', both.doubled, both)
  if (both && both.missing.length > 0 && isSuccess(again!.answer))
    return again!.isQuiet ? suspect('lost', both.missing, both) : { kind: 'unknown' }
  return { kind: isPart ? 'completed_by_repeat' : once.present.length > 0 ? 'failed_but_done' : 'failed_cleanly' }
}

/** Whether an answer that is not good claims success, or blames the user. */
export function isMisleading(answer: SeenAnswer): boolean {
  const status = meantStatus(answer)
  return (status >= 200 && status < 300) || (status >= 400 && status < 500 && !TRY_LATER.includes(status))
}
