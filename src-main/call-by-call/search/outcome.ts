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
 */
import { calleeOf, type FaultOnCall } from '@shared/call-by-call/settings'
import type { WorkloadRequest } from '@shared/workload/workload'
import type { TableChange } from '@shared/call-by-call/data/changes'
import type { Effect, EffectDifference } from '@shared/call-by-call/effects'
import type { RequestAttempt, SeenAnswer, Try } from '@shared/run/records/attempt'
import { namesFor } from '@shared/protocols/call-name'
import { meantStatus } from '@shared/protocols/rpc/errors'
import type { FindingKind } from '@shared/vocabulary/call-by-call'
import { briefName, mayUpdate, nameKey, wasAccepted, writesTo } from './calls'
import type { Footprint } from './footprint'
import { canDouble, canLack, effectsOf, netCount } from './effects'
import { lackingIn } from './shapes'

export type Harmless = 'fine' | 'failed_cleanly' | 'failed_but_done' | 'completed_by_repeat'

export type Outcome = { kind: Harmless | 'not_hit' | 'unknown' } | Suspicion

/** What the description says about a request. */
type Declared = Pick<WorkloadRequest, 'intended' | 'isIdempotent'>

/** A finding that is not confirmed yet. */
export interface Suspicion {
  kind: FindingKind
  /** the faults that hit their calls */
  faults: FaultOnCall[]
  /** true if the difference shows only when the user has sent the request again */
  isByRepeat: boolean
  /** the effects that it is about: those that are doubled, lost, or left by half */
  subjects: EffectDifference[]
  /** all effects whose count is not that of the footprint */
  differences: EffectDifference[]
  /** the paths that have no value in a successful answer */
  lacking: string[]
  /** the description's reason, if it declares this as intended */
  intended?: string
}

/** These ask the user to come back later, so they blame nobody. */
const TRY_LATER = [408, 423, 424, 425, 429, 499]
const ACCEPTED = 202

export const isSuspicion = (outcome: Outcome): outcome is Suspicion => 'differences' in outcome

/** Judges an attempt with faults. What the description declares as intended is left out first. */
export function outcomeOf(attempt: RequestAttempt, footprint: Footprint, request: Declared): Outcome {
  const { intended = [], isIdempotent = false } = request
  if (attempt.first === null) return { kind: 'unknown' }
  if (!attempt.faults.some(({ isHit }) => isHit)) return { kind: 'not_hit' }
  const outcome = compare(attempt, footprint, isIdempotent)
  if (!isSuspicion(outcome)) return outcome
  const done = [
    ...effectsOf([attempt.first], footprint.inTransactions).map(({ name }) => name),
    ...attempt.first.calls.filter(wasAccepted).flatMap(({ call }) => [call, briefName(call)]),
  ]
  const applying = intended.filter(
    ({ finding, call, undoneBy, byRepeat }) =>
      (byRepeat === undefined || byRepeat === outcome.isByRepeat) &&
      (finding === undefined || finding === outcome.kind) &&
      (call === undefined ||
        outcome.faults.some((fault) => matches(call, fault.call) || matches(call, briefName(fault.call)))) &&
      (undoneBy === undefined || done.some((name) => matches(undoneBy, name))),
  )
  const excuseOf = ({ name }: Effect) => applying.find(({ effect }) => effect !== undefined && matches(effect, name))
  const whole = applying.find(({ effect }) => effect === undefined)
  if (whole) return { ...outcome, intended: whole.because }
  const excuse = outcome.subjects.map(excuseOf).find(Boolean) ?? outcome.differences.map(excuseOf).find(Boolean)
  if (!excuse) return outcome
  const effects = footprint.effects.filter((effect) => !excuseOf(effect))
  // Without these effects the attempt may show something else, to which other entries apply.
  const rest = outcomeOf(attempt, { ...footprint, effects }, request)
  return isSuspicion(rest) ? rest : { ...outcome, intended: excuse.because }
}

/** Whether a sending without faults has answered and left what the footprint has. */
export const isUsual = (sent: Try | null, footprint: Footprint): boolean =>
  sent?.answer.outcome === 'ok' &&
  isReadable(sent, footprint) &&
  lackingIn(sent.answer.shape ?? '', footprint.content).length === 0 &&
  extentOf([sent], footprint).differences.length === 0

function compare(
  { first, again, faults: tried }: RequestAttempt,
  footprint: Footprint,
  isIdempotent: boolean,
): Outcome {
  const { answer, isQuiet } = first!
  if (!isReadable(first!, footprint)) return { kind: 'unknown' }
  const faults = tried.filter(({ isHit }) => isHit).map(({ isHit: _isHit, killed: _killed, ...fault }) => fault)
  const once = extentOf([first!], footprint)
  const suspect = (kind: FindingKind, subjects: EffectDifference[], extent = once): Suspicion => ({
    kind,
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
    if (once.missing.length > 0) return suspect('lost', once.missing)
    const isUsualStatus = answer.status === footprint.example.answer.status
    const lacking = isUsualStatus ? lackingIn(answer.shape ?? '', footprint.content) : []
    return lacking.length > 0 ? { ...suspect('wrong-answer', []), lacking } : { kind: 'fine' }
  }

  const both = again && isReadable(again, footprint) ? extentOf([first!, again], footprint) : null
  const isPart = once.missing.length > 0 && once.present.length > 0
  // The client of an idempotent request is meant to repeat it. Any other user may give up, and leave the part for good.
  if (isPart && !(isIdempotent && both?.differences.length === 0)) return suspect('half-done', once.present)
  if (isMisleading(answer)) return suspect('wrong-answer', [])
  if (both && both.doubled.length > 0) return suspect('done-twice', both.doubled, both)
  if (both && both.missing.length > 0 && isSuccess(again!.answer))
    return again!.isQuiet ? suspect('lost', both.missing, both) : { kind: 'unknown' }
  return { kind: isPart ? 'completed_by_repeat' : once.present.length > 0 ? 'failed_but_done' : 'failed_cleanly' }
}

type Extent = Record<'doubled' | 'missing' | 'present' | 'differences', EffectDifference[]>

/** Compares one sending, or a sending and its repeat together, with the footprint. */
export function extentOf(tries: readonly Try[], footprint: Footprint): Extent {
  const left = effectsOf(
    tries.map((one) => withoutSetBack(one, footprint)),
    footprint.inTransactions,
  )
  const usual = [...footprint.effects, ...footprint.ignored.map(({ effect }) => effect)]
  const all = footprint.effects.map((one) => ({ ...one, expected: one.count, count: netCount(one, left, usual) }))
  const doubled = all.filter((one) => canDouble(one) && one.count > one.expected)
  const missing = all.filter((one) => canLack(one) && one.count < one.expected)
  const present = all.filter((one) => canLack(one) && one.count > 0)
  return { doubled, missing, present, differences: [...doubled, ...missing] }
}

/**
 * Leaves out the updates of a table that a failing request has last updated with a statement that it doesn't send
 * otherwise. A counter that is set back leaves a row with another time of change, and so with another hash.
 */
function withoutSetBack(sent: Try, { example }: Footprint): Try {
  if (isSuccess(sent.answer)) return sent
  const wasSetBack = ({ store, table }: TableChange): boolean => {
    const last = sent.calls.findLast(
      ({ link, call, isEmpty }) => calleeOf(link) === store && writesTo(call, table) && mayUpdate(call) && !isEmpty,
    )
    return last !== undefined && wasAccepted(last) && !example.calls.some((one) => nameKey(one) === nameKey(last))
  }
  return {
    ...sent,
    changes: sent.changes.map((one) => (one.changed && wasSetBack(one) ? { ...one, changed: 0 } : one)),
  }
}

/** Whether the records of a sending would show each effect of the footprint. */
export function isReadable({ stores, unseen, leftOut }: Try, { effects }: Footprint): boolean {
  return effects.every(({ kind, at, name }) => {
    if (kind === 'calls') return leftOut === undefined
    if (kind === 'increments') return leftOut === undefined && stores.includes(calleeOf(at))
    const isHidden = unseen.some(
      ({ store, table, extent }) => store === at && (table ?? name) === name && (extent === 'all' || kind !== 'added'),
    )
    return stores.includes(at) && !isHidden
  })
}

/** 202 promises that the work will be done, even where the request expects another status. */
export const isSuccess = ({ outcome, status }: SeenAnswer): boolean => outcome === 'ok' || status === ACCEPTED

/** Whether an answer that is not good claims success, or blames the user. */
export function isMisleading(answer: SeenAnswer): boolean {
  const status = meantStatus(answer)
  return (status >= 200 && status < 300) || (status >= 400 && status < 500 && !TRY_LATER.includes(status))
}

const matches = (pattern: string, name: string): boolean => namesFor(name).some((one) => fits(pattern, one))

/** In a pattern, `*` stands for any text. */
function fits(pattern: string, name: string): boolean {
  const parts = pattern.split('*')
  if (parts.length === 1) return pattern === name
  let at = parts[0]!.length
  for (const part of parts.slice(1, -1)) {
    const found = name.indexOf(part, at)
    if (found < 0) return false
    at = found + part.length
  }
  return name.startsWith(parts[0]!) && name.slice(at).endsWith(parts.at(-1)!)
}
