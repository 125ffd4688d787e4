/** Words a finding. Each clause says what the records of its last attempt, or of its control, have. */
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { calleeOf, callerOf, type FaultOnCall } from '@shared/call-by-call/settings'
import type { Effect, EffectDifference, EffectFinding } from '@shared/call-by-call/effects'
import type { SeenAnswer, Try } from '@shared/run/records/attempt'
import { briefName, callsApplication, hasKeys, nameKey } from './calls'
import { resentCalls } from './causes'
import type { Footprint } from './footprint'
import { extentOf, isReadable } from './outcome'
import type { Confirmed } from './trial'

const say = message.footprints
const { grammar } = message

/** A request may write to dozens of tables. */
const NAMED_MAX = 4

const TAKES_JOB = /^(\w*POP\w*|XREAD\w*) |\bSKIP LOCKED\b/

type Sentences = Pick<EffectFinding, 'headline' | 'condition' | 'evidence' | 'remedy'>

interface Found {
  /** the confirmed results of one bug; the first one is shown in full */
  results: readonly Confirmed[]
  doubts: readonly Text[]
  /** other requests that have the same finding */
  alsoIn: readonly string[]
}

export function sentencesOf({ results, doubts, alsoIn }: Found, footprint: Footprint): Sentences {
  const shown = results[0]!
  const { request, first } = shown.shownBy.at(-1)!
  return {
    headline: say.headlines[shown.suspicion.kind](request, doubts.length > 0),
    condition: say.condition(conditionsOf(shown.suspicion.faults, shown.suspicion.isByRepeat)),
    evidence: grammar.sentences([
      ...retryIn(first!, footprint),
      ...evidenceOf(shown, footprint),
      ...doubts,
      ...otherResults(results, footprint),
      ...(alsoIn.length > 0 ? [say.evidence.alsoIn(alsoIn)] : []),
    ]),
    remedy: remedyOf(shown, footprint),
  }
}

export const faultClause = ({ link, call, nth, fault }: FaultOnCall): Message =>
  say.faults[fault](say.call(briefName(call), nth), callerOf(link), calleeOf(link))

/** Returns a clause for each fault. The same fault on a call and on its retry is one clause. */
export function conditionsOf(faults: readonly FaultOnCall[], isByRepeat = false): Text[] {
  const [first, second] = faults
  const isTwice =
    faults.length === 2 &&
    first!.fault === second!.fault &&
    nameKey(first!) === nameKey(second!) &&
    second!.nth === first!.nth + 1
  const clauses = isTwice ? [say.faults.twice(faultClause(first!))] : faults.map(faultClause)
  return isByRepeat ? [...clauses, say.faults.repeated] : clauses
}

const keyOf = ({ call, retry }: ReturnType<typeof resentCalls>[number]): 'none' | 'same' | 'other' =>
  retry.keyHash === undefined ? 'none' : retry.keyHash === call.keyHash ? 'same' : 'other'

/** Names the outermost call that was sent again. The calls that it has led to were not their callers' retries. */
function retryIn(sent: Try, footprint: Footprint): Message[] {
  return resentCalls(sent, footprint)
    .slice(0, 1)
    .map(({ call, retry }) => {
      const key = keyOf({ call, retry })
      const afterMs = Math.round(retry.atMs - call.atMs)
      return say.evidence.sentAgain(
        callerOf(call.link),
        briefName(call.call),
        afterMs,
        callsApplication(call) ? key : null,
      )
    })
}

/** Names each further way in which the bug shows, so that joining results hides none. */
function otherResults(results: readonly Confirmed[], { example }: Footprint): Message[] {
  const distinct = Map.groupBy(results, ({ suspicion, cause }) => JSON.stringify([suspicion.kind, cause.missing]))
  return [...distinct.values()].slice(1).map(([result]) => {
    const { faults, differences, isByRepeat } = result!.suspicion
    const { first, again } = result!.shownBy.at(-1)!
    const answer = answerOf((isByRepeat ? again! : first!).answer)
    return say.evidence.otherResult(conditionsOf(faults, isByRepeat), answer, effectClauses(differences, example))
  })
}

function evidenceOf({ suspicion, shownBy, control }: Confirmed, footprint: Footprint): Message[] {
  const { first, again } = shownBy.at(-1)!
  const { kind, subjects, differences, isByRepeat, lacking } = suspicion
  const clauses = (some: readonly EffectDifference[]): Text[] => effectClauses(some, footprint.example)
  const got = answerOf(first!.answer)
  const { evidence } = say
  if (kind === 'wrong-answer') {
    const usual = answerOf(footprint.example.answer)
    if (lacking.length > 0) return [evidence.lacking(got, lacking.slice(0, NAMED_MAX))]
    const { present, missing } = extentOf([first!], footprint)
    const isRefusal = first!.answer.status! >= 400
    return [
      isRefusal ? evidence.blamed(got, usual) : evidence.badContent(first!.answer.error ?? got),
      ...(present.length > 0 && missing.length === 0 ? [evidence.wasDone(clauses(present))] : []),
    ]
  }
  if (kind === 'half-done') {
    const absent = differences.filter(({ count }) => count === 0)
    const half = evidence.half(got, clauses(subjects), effectClauses(absent, footprint.example, subjects))
    if (!again?.isQuiet || !isReadable(again, footprint)) return [half]
    if (extentOf([again], footprint).present.length === 0) return [half, evidence.unchanged(answerOf(again.answer))]
    const afterwards = extentOf([first!, again], footprint).differences
    const second = answerOf(again.answer)
    return [
      half,
      afterwards.length > 0 ? evidence.afterRepeat(second, clauses(afterwards)) : evidence.completed(second),
    ]
  }
  const watchedMs = Math.floor((isByRepeat ? again! : first!).watchedMs / 100) * 100
  const answers = isByRepeat ? evidence.gotTwo(got, answerOf(again!.answer)) : evidence.got(got)
  if (kind === 'lost') return [answers, evidence.stillLacking(watchedMs, clauses(subjects))]
  if (!isByRepeat) return [answers, evidence.doubled(clauses(subjects))]
  const wasDone = extentOf([first!], footprint).missing.length === 0
  const isAlwaysSo = control.again !== null && extentOf([control.first!, control.again], footprint).doubled.length > 0
  return [
    wasDone ? evidence.failedButDone(got, answerOf(again!.answer)) : answers,
    evidence.doubled(clauses(subjects)),
    ...(isAlwaysSo ? [evidence.alwaysTwice] : []),
  ]
}

/**
 * Returns one clause for each effect, such as "db has 2 new rows in charges instead of 1". A store is named only once
 * in a row.
 *
 * @param before the effects that the sentence has named so far
 */
function effectClauses(effects: readonly EffectDifference[], example: Try, before: readonly Effect[] = []): Text[] {
  const clauses = effects.slice(0, NAMED_MAX).map(({ kind, at, name, count, expected }, index) => {
    if (kind === 'calls' || kind === 'increments')
      return say.effects[kind](calleeOf(at), briefName(name), count, expected)
    const previous = effects[index - 1] ?? (before.length > NAMED_MAX ? undefined : before.at(-1))
    return say.effects.data(kind, previous?.at === at ? null : at, name, count, expected, hasKeys(at, example.calls))
  })
  return effects.length > NAMED_MAX ? [...clauses, say.effects.more(effects.length - NAMED_MAX)] : clauses
}

const answerOf = ({ status, outcome }: SeenAnswer): Text =>
  status === undefined ? say.answers[outcome] : say.answers.status(status)

function remedyOf({ suspicion, cause, shownBy }: Confirmed, footprint: Footprint): Text {
  const { remedies } = say
  const { kind, isByRepeat, lacking } = suspicion
  const { service, resent, tornIn } = cause
  switch (kind) {
    case 'done-twice': {
      if (isByRepeat) return remedies.keyFromUser
      if (!resent || !callsApplication(resent)) return remedies.idempotent(resent ? callerOf(resent.link) : service)
      const [again] = resentCalls(shownBy.at(-1)!.first!, footprint)
      const remedy = again && keyOf(again) === 'same' ? remedies.keyIgnored : remedies.keyOnCall
      return remedy(briefName(resent.call), calleeOf(resent.link))
    }
    case 'lost': {
      if (isByRepeat) return remedies.keyWithWork
      const { calls } = shownBy.at(-1)!.first!
      const hasTakenJob = calls.some(
        ({ link, call, nth, isWithheld }) => callerOf(link) === service && nth && !isWithheld && TAKES_JOB.test(call),
      )
      return hasTakenJob ? remedies.acknowledge(service) : remedies.outbox(service)
    }
    case 'half-done':
      return tornIn === null ? remedies.resume : remedies.transaction(tornIn)
    case 'wrong-answer':
      return lacking.length > 0 ? remedies.noSilentFallback : remedies.unavailable
  }
}
