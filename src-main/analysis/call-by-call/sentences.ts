/** Words a finding. Each clause says what the records of its last attempt, or of its control, have. */
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { calleeOf, callerOf, type FaultOnCall } from '@shared/plan/call-by-call'
import type { EffectDifference, EffectFinding } from '@shared/run/figures/effects'
import type { RequestAttempt, SeenAnswer, Try } from '@shared/run/records/attempt'
import { briefName, isHttp, nameKey } from './calls'
import type { Footprint } from './footprint'
import { extentOf, type Suspicion } from './outcome'
import type { Confirmed } from './trial'

const say = message.footprints
const { grammar } = message

/** A request may write to dozens of tables. */
const NAMED_MAX = 4

type Sentences = Pick<EffectFinding, 'headline' | 'condition' | 'evidence' | 'remedy'>

export function sentencesOf(trial: Confirmed, certainty: EffectFinding['certainty'], footprint: Footprint): Sentences {
  const { suspicion, shownBy } = trial
  const { kind, faults, isByRepeat } = suspicion
  const attempt = shownBy.at(-1)!
  const unread = [...new Set(suspicion.subjects.filter((one) => one.kind === 'calls').map(({ at }) => calleeOf(at)))]
  return {
    headline: say.headlines[kind](attempt.request, certainty === 'risk'),
    condition: say.condition([...faults.map(faultClause), ...(isByRepeat ? [say.faults.repeated] : [])]),
    evidence: grammar.sentences([
      ...retriesIn(attempt),
      ...evidenceOf(trial, footprint),
      ...(certainty === 'risk' && unread.length > 0 ? [say.evidence.unread(unread)] : []),
    ]),
    remedy: remedyOf(suspicion, attempt),
  }
}

export const faultClause = ({ link, call, nth, fault }: FaultOnCall): Message =>
  say.faults[fault](say.call(briefName(call), nth), callerOf(link), calleeOf(link))

/** Names each broken call that its caller has sent again. */
function retriesIn({ first, faults }: RequestAttempt): Message[] {
  const { calls } = first!
  return calls.flatMap((hit, index) => {
    const retry = calls.slice(index + 1).find((call) => nameKey(call) === nameKey(hit))
    const fault = hit.hitBy === undefined ? undefined : faults[hit.hitBy]
    if (!fault || !retry || !hit.isChanging || hit.atMs < 0 || hit.isEmpty || retry.isEmpty) return []
    const key = retry.keyHash === undefined ? 'none' : retry.keyHash === hit.keyHash ? 'same' : 'other'
    const afterMs = Math.round(retry.atMs - hit.atMs)
    return [say.evidence.sentAgain(callerOf(hit.link), briefName(hit.call), afterMs, isHttp(hit) ? key : null)]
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
    const both = again && extentOf([first!, again], footprint)
    const afterwards = both && (both.doubled.length > 0 ? both.doubled : both.missing)
    return [
      evidence.half(got, clauses(subjects), clauses(absent)),
      ...(afterwards?.length ? [evidence.afterRepeat(answerOf(again!.answer), clauses(afterwards))] : []),
    ]
  }
  const watchedMs = Math.floor((isByRepeat ? again! : first!).watchedMs / 100) * 100
  const answers = isByRepeat ? evidence.gotTwo(got, answerOf(again!.answer)) : evidence.got(got)
  if (kind === 'lost') return [answers, evidence.stillLacking(watchedMs, clauses(subjects))]
  const isAlwaysSo = control.again !== null && extentOf([control.first!, control.again], footprint).doubled.length > 0
  return [answers, evidence.doubled(clauses(subjects)), ...(isByRepeat && isAlwaysSo ? [evidence.alwaysTwice] : [])]
}

/** Returns one clause for each effect, such as "db has 2 new rows in charges instead of 1". */
function effectClauses(effects: readonly EffectDifference[], example: Try): Text[] {
  const clauses = effects.slice(0, NAMED_MAX).map(({ kind, at, name, count, expected }) => {
    if (kind === 'calls' || kind === 'increments')
      return say.effects[kind](calleeOf(at), briefName(name), count, expected)
    const isRedis = example.calls.some(({ link, protocol }) => calleeOf(link) === at && protocol === 'redis')
    return say.effects.data(kind, at, name, count, expected, isRedis)
  })
  return effects.length > NAMED_MAX ? [...clauses, say.effects.more(effects.length - NAMED_MAX)] : clauses
}

const answerOf = ({ status, outcome }: SeenAnswer): Text =>
  status === undefined ? say.answers[outcome] : say.answers.status(status)

function remedyOf(
  { kind, faults, isByRepeat, subjects, differences, lacking }: Suspicion,
  attempt: RequestAttempt,
): Text {
  const { remedies } = say
  const { link, call, fault } = faults.at(-1)!
  const hit = attempt.first!.calls.findLast(({ hitBy }) => hitBy !== undefined)
  switch (kind) {
    case 'done-twice':
      if (isByRepeat) return remedies.keyFromUser
      if (hit && isHttp(hit) && hit.isChanging) return remedies.keyOnCall(briefName(call), calleeOf(link))
      return remedies.idempotent(callerOf(link))
    case 'lost': {
      if (isByRepeat) return remedies.keyWithWork
      const hasTakenJob = fault !== 'lost-call' && hit !== undefined && /POP\b|^X?READ|^DELETE /i.test(hit.call)
      return hasTakenJob ? remedies.acknowledge(callerOf(link)) : remedies.outbox(callerOf(link))
    }
    case 'half-done': {
      const places = new Set([...subjects, ...differences].map(({ at }) => at))
      return places.size === 1 && !subjects.some((one) => one.kind === 'calls') ? remedies.transaction : remedies.resume
    }
    case 'wrong-answer':
      return lacking.length > 0 ? remedies.noSilentFallback : remedies.unavailable
  }
}
