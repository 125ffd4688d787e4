/** Words a finding. Each clause says what the records of its last attempt, or of its control, have. */
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { calleeOf, callerOf, type FaultOnCall } from '@shared/call-by-call/settings'
import type { Effect, EffectDifference, EffectFinding } from '@shared/call-by-call/effects'
import type { RequestAttempt, SeenAnswer, Try } from '@shared/run/records/attempt'
import { hasFoundWork } from './background'
import { briefName, callsApplication, dataInOf, isDelivery, nameKey } from './calls'
import { resentCalls } from './causes'
import type { Footprint } from './footprint'
import { FOUND, mentionedField, REFUSED } from './columns'
import { callCountedBy, nameOf } from './effects'
import { extentOf, isReadable } from './extent'
import { compareTries } from './repeats'
import type { Question } from './suspicion'
import { type Confirmed, watchedMsOf } from './trial'

const say = message.footprints
const { grammar } = message

/** A request may write to dozens of tables. */
const NAMED_MAX = 4

type Sentences = Pick<EffectFinding, 'headline' | 'condition' | 'evidence' | 'remedy'>

interface Found {
  /** the confirmed results of one bug; the first one is shown in full */
  results: readonly Confirmed[]
  doubts: readonly Text[]
  /** it may be harmless */
  isRisk: boolean
  /** other requests that have the same finding */
  alsoIn: readonly string[]
}

export function sentencesOf({ results, doubts, isRisk, alsoIn }: Found, footprint: Footprint): Sentences {
  const shown = results[0]!
  const { kind, faults, isByRepeat } = shown.suspicion
  const attempt = shown.shownBy.at(-1)!
  const { request, first } = attempt
  // A key from the user also stops the retries behind it, but not a broker that delivers a message again.
  const byRepeat = results.find((one) => one.suspicion.isByRepeat)
  return {
    headline: say.headlines[kind](request, isRisk),
    condition: say.condition(conditionsOf(withTransactions(faults, attempt, footprint), isByRepeat)),
    evidence: grammar.sentences([
      ...retryIn(first!, footprint),
      ...evidenceOf(shown, footprint),
      ...aboutLostMessage('evidence', shown),
      ...doubts,
      ...otherResults(results, footprint),
      ...(alsoIn.length > 0 ? [say.evidence.alsoIn(alsoIn)] : []),
    ]),
    remedy: remedyOf((kind === 'done-twice' && !shown.cause.resent?.message && byRepeat) || shown, footprint),
  }
}

const aboutLostMessage = (part: 'evidence' | 'remedy', { cause }: Confirmed): Message[] =>
  cause.lostMessage.map(({ why, link }) => say.messageLosses[why][part](callerOf(link), calleeOf(link)))

export const askingOf = (request: string, { doubt, about, fate }: Question): Text =>
  say.questions[doubt](about, fate, request)

/** `of`: the first write of the transaction that the call begins or ends */
type NamedFault = FaultOnCall & { of?: string }

export function faultClause({ link, call, nth, fault, of }: NamedFault): Message {
  const name = of === undefined ? say.call(briefName(call), nth) : say.stepOf(briefName(call), briefName(of))
  return say.faults[fault](name, callerOf(link), calleeOf(link))
}

/** A programmer looks for the statement, and not for its `COMMIT` or `EXEC`. */
function withTransactions(
  faults: readonly FaultOnCall[],
  { first }: RequestAttempt,
  { writes }: Footprint,
): NamedFault[] {
  return faults.map((fault) => {
    const hit = first!.calls.find((call) => nameKey(call) === nameKey(fault) && call.nth === fault.nth)
    const write = first!.calls.find(
      (call) =>
        hit?.transactionStep !== undefined &&
        call.link === hit.link &&
        call.transaction === hit.transaction &&
        call.transactionStep === undefined &&
        writes.some((usual) => nameKey(usual) === nameKey(call)),
    )
    return write ? { ...fault, of: write.call } : fault
  })
}

/** Returns a clause for each fault. The same fault on a call and on its retry is one clause. */
export function conditionsOf(faults: readonly NamedFault[], isByRepeat = false): Text[] {
  const [first, second] = faults
  const isTwice =
    faults.length === 2 &&
    first!.fault === second!.fault &&
    nameKey(first!) === nameKey(second!) &&
    second!.nth === first!.nth + 1
  const clauses = isTwice ? [say.faults.twice(faultClause(first!))] : faults.map(faultClause)
  return isByRepeat ? [...clauses, say.faults.repeated] : clauses
}

/** Names the outermost call that was sent again. The calls that it has led to were not their callers' retries. */
function retryIn(sent: Try, footprint: Footprint): Message[] {
  const [resent] = resentCalls(sent, footprint)
  if (!resent) return []
  const { call, retry } = resent
  const what = [callerOf(call.link), briefName(call.call), Math.round(retry.atMs - call.atMs)] as const
  if (isDelivery(call)) return [say.evidence.deliveredAgain(calleeOf(call.link), what[0], what[2])]
  if (!callsApplication(call)) return [say.evidence.sentAgain(...what, null)]
  const { key, field, answers } = compareTries(call, retry, footprint.fields)
  // Where a store shows what the call has done, its answers add nothing.
  const isOnlyEvidence = footprint.effects.some(({ at, name }) => at === call.link && name === call.call)
  return [
    field === undefined
      ? say.evidence.sentAgain(...what, key)
      : field === 'body'
        ? say.evidence.sentAgainWhole(...what, key === 'same')
        : say.evidence.sentAgainWith(...what, field, key === 'same'),
    ...(answers === 'unknown' || !isOnlyEvidence
      ? []
      : [say.evidence.answered(calleeOf(call.link), answers === 'same')]),
  ]
}

/** Names each further way in which the bug shows, so that joining results hides none. */
function otherResults(results: readonly Confirmed[], { example }: Footprint): Message[] {
  const distinct = Map.groupBy(results, ({ suspicion: { kind, isByRepeat, differences } }) =>
    JSON.stringify([kind, isByRepeat, differences.map(nameOf)]),
  )
  return [...distinct.values()].slice(1).map(([result]) => {
    const { faults, differences, isByRepeat } = result!.suspicion
    const { first, again } = result!.shownBy.at(-1)!
    const answer = answerOf((isByRepeat ? again! : first!).answer)
    return say.evidence.otherResult(conditionsOf(faults, isByRepeat), answer, effectClauses(differences, example))
  })
}

function evidenceOf({ suspicion, shownBy, control }: Confirmed, footprint: Footprint): Message[] {
  const { first, again } = shownBy.at(-1)!
  const { kind, certainty, subjects, differences, isByRepeat, lacking } = suspicion
  const extent = (...tries: Try[]) => extentOf(tries, footprint, certainty)
  const clauses = (some: readonly EffectDifference[]): Text[] => effectClauses(some, footprint.example)
  const got = answerOf(first!.answer)
  const { evidence } = say
  if (kind === 'wrong-answer') {
    const usual = answerOf(footprint.example.answer)
    if (lacking.length > 0) return [evidence.lacking(got, lacking.slice(0, NAMED_MAX))]
    const { present, missing } = extent(first!)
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
    if (extent(again).present.length === 0) return [half, evidence.unchanged(answerOf(again.answer))]
    const afterwards = extent(first!, again).differences
    const second = answerOf(again.answer)
    return [
      half,
      afterwards.length > 0 ? evidence.afterRepeat(second, clauses(afterwards)) : evidence.completed(second),
    ]
  }
  const watchedMs = Math.floor(Math.max(...shownBy.map((one) => watchedMsOf(one, suspicion))) / 100) * 100
  const answers = isByRepeat ? evidence.gotTwo(got, answerOf(again!.answer)) : evidence.got(got)
  if (kind === 'lost') return [answers, evidence.stillLacking(watchedMs, clauses(subjects))]
  if (!isByRepeat) return [answers, evidence.doubled(clauses(subjects))]
  const wasDone = extent(first!).missing.length === 0
  const isAlwaysSo = control.again !== null && extent(control.first!, control.again).doubled.length > 0
  return [
    wasDone ? evidence.failedButDone(got, answerOf(again!.answer)) : answers,
    evidence.doubled(clauses(subjects)),
    ...(isAlwaysSo && !suspicion.question ? [evidence.alwaysTwice] : []),
  ]
}

/**
 * Returns one clause for each effect, such as "db has 2 new rows in charges instead of 1". A store is named only once
 * in a row.
 *
 * @param before the effects that the sentence has named so far
 */
function effectClauses(effects: readonly EffectDifference[], example: Try, before: readonly Effect[] = []): Text[] {
  const clauses = effects.slice(0, NAMED_MAX).map((effect, index) => {
    const { kind, at, name, column, count, expected, values = null } = effect
    if (kind === 'calls') {
      const clause = callCountedBy(effect, example.calls)?.message ? say.effects.messages : say.effects.calls
      return clause(calleeOf(at), briefName(name), count, expected)
    }
    if (kind === 'shown') return shownClause(effect)
    if (kind === 'increments' || column !== undefined)
      return say.effects.column(nameOf(effect), count, expected, values)
    const previous = effects[index - 1] ?? (before.length > NAMED_MAX ? undefined : before.at(-1))
    const store = previous?.at === at && previous.column === undefined ? null : at
    const dataIn = dataInOf(at, example.calls)
    return dataIn === 'documents'
      ? say.effects.documents(kind, store, name, count, expected)
      : say.effects.data(kind, store, name, count, expected, dataIn === 'keys')
  })
  return effects.length > NAMED_MAX ? [...clauses, say.effects.more(effects.length - NAMED_MAX)] : clauses
}

function shownClause({ at, name, count, expected, values }: EffectDifference): Text {
  if (name === FOUND) return say.effects.found(at, count > 0)
  if (name === REFUSED) return say.effects.refused(at, count > 0)
  const field = mentionedField(name)
  if (field !== undefined) return say.effects.mentioned(at, field, count)
  return say.effects.shown(at, name, count, expected, values ?? null)
}

const answerOf = ({ status, outcome }: SeenAnswer): Text =>
  status === undefined ? say.answers[outcome] : say.answers.status(status)

function remedyOf(result: Confirmed, footprint: Footprint): Text {
  const { suspicion, cause, shownBy } = result
  if (cause.lostMessage.length > 0) return grammar.sentences(aboutLostMessage('remedy', result))
  const { remedies } = say
  const { kind, faults, differences, isByRepeat, lacking } = suspicion
  const { service, resent, tornIn } = cause
  if (kind !== 'done-twice' && differences.length > 0 && differences.every((one) => one.kind === 'shown')) {
    if (faults.some(({ fault }) => fault === 'restart-callee')) return remedies.durable(service)
    if (footprint.example.changes.length > 0) return remedies.stale(differences[0]!.at)
  }
  switch (kind) {
    case 'done-twice': {
      if (isByRepeat) return remedies.keyFromUser
      const consumers = footprint.calls.filter(isDelivery).map(({ link }) => callerOf(link))
      if (resent?.message)
        return remedies.idempotentConsumer(isDelivery(resent) ? [callerOf(resent.link)] : [...new Set(consumers)])
      if (!resent || !callsApplication(resent)) return remedies.idempotent(resent ? callerOf(resent.link) : service)
      const [again] = resentCalls(shownBy.at(-1)!.first!, footprint)
      const { key, field } = again ? compareTries(again.call, again.retry, footprint.fields) : {}
      const isKeySame = key === 'same' && field === undefined
      const remedy = isKeySame ? remedies.keyIgnored : remedies.keyOnCall
      return remedy(briefName(resent.call), calleeOf(resent.link))
    }
    case 'lost': {
      if (isByRepeat) return remedies.keyWithWork
      if (faults.some(({ fault }) => fault === 'restart-broker')) return remedies.durable(service)
      const { calls } = shownBy.at(-1)!.first!
      const hasTakenJob = calls.some(
        (call) =>
          callerOf(call.link) === service &&
          call.nth &&
          !call.isWithheld &&
          (call.kind === 'delivery' || hasFoundWork(call, footprint.background)),
      )
      return hasTakenJob ? remedies.acknowledge(service) : remedies.outbox(service)
    }
    case 'half-done':
      return tornIn === null ? remedies.resume : remedies.transaction(tornIn)
    case 'wrong-answer':
      return lacking.length > 0 ? remedies.noSilentFallback : remedies.unavailable
  }
}
