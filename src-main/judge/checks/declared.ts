/** Judges the checks that a description declares, from what the engine has read after the load. */
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { PlanCheck } from '@shared/workload/plan-check'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import type { CheckReading } from '@shared/run/records/check-reading'
import { listInjections } from '../faults'
import type { Conclusion, History } from './checker'
import { isLossByFault } from './implied-loss'
import { placed, type ViolatingRequest } from './near-faults'
import { judgeCalls } from './one-call'

const say = message.declaredChecks.result
const { sentences } = message.grammar

const JUDGES: Record<PlanCheck['kind'], (check: PlanCheck, history: History) => Conclusion> = {
  effect: judgeEffects,
  finally: judgeFinally,
  'one-row': judgeRows,
  'one-call': judgeCalls,
}

export function judgeDeclared(check: PlanCheck, history: History): DeclaredResult {
  const { name, kind, each, isImplied } = check
  const about = { name, kind, ...(each !== undefined && { each }), ...(isImplied && { implied: isImplied }) }
  const none = { violations: 0, unread: 0, excused: 0, around: [], examples: [] }
  return { ...about, ...none, ...JUDGES[kind](check, history) }
}

const readingsOf = ({ name }: PlanCheck, { run }: History): CheckReading[] =>
  run.readings.filter((reading) => reading.name === name)

/** A reading before `within` has passed proves nothing: the run was stopped before the next one. */
export const isViolation = ({ found, waitedMs }: CheckReading, { withinMs }: PlanCheck): boolean =>
  found === 'fails' && waitedMs >= withinMs

function judgeFinally(check: PlanCheck, history: History): Conclusion {
  const [reading] = readingsOf(check, history)
  if (reading?.found === 'holds') return { verdict: 'ok', of: 1, summary: say.held(lateMsOf([reading])) }
  if (reading && isViolation(reading, check))
    return { verdict: 'violated', of: 1, violations: 1, summary: say.notHeld(reading.waitedMs, reading.why!) }
  return { verdict: 'unknown', of: 1, unread: 1, summary: say.notRead(whyUnread(reading ? [reading] : [], history)) }
}

function judgeEffects(check: PlanCheck, history: History): Conclusion {
  const each = check.each!
  const readings = readingsOf(check, history)
  const acknowledged = history.run.requests.filter(({ op, outcome }) => op === each && outcome === 'ok').length
  const of = Math.max(acknowledged, readings.length)
  const spans = listInjections(history.faults)
  const isDuringLoad = readings.some((one) => one.isDuringLoad)
  // A service that gave the same id twice even before the first fault does so on purpose.
  const firstFaultNs = (spans[0]?.fromMs ?? Infinity) * 1e6
  const isReissueUsual = readings.some(({ reissuedNs = Infinity }) => reissuedNs < firstFaultNs)
  const holding = readings.filter(({ found }) => found === 'holds')
  const reissued = isReissueUsual ? 0 : holding.filter(({ reissuedNs }) => reissuedNs !== undefined).length
  const missing = readings.filter((one) => isViolation(one, check))
  const excused = readings.filter(({ found }) => found === 'excused').length
  const unread = of - holding.length - missing.length - excused
  const counts = { of, excused, unread: unread + reissued }
  // What was first read after the load could not be lost later.
  const readOnce = holding.filter(
    (one) => one.isDuringLoad && !one.isRepeated && one.atNs / 1e6 < history.run.horizonMs,
  ).length
  const rest = [
    ...(unread > 0 ? [say.unread(unread, of, whyUnread(readings, history))] : []),
    ...(reissued > 0 ? [say.reissued(reissued)] : []),
    ...(excused > 0 ? [say.excused(excused)] : []),
    ...(readOnce > 0 ? [say.readOnce(readOnce)] : []),
  ]
  if (missing.length > 0 && check.isImplied && !isLossByFault(missing, holding, spans)) {
    const summary = sentences([say.mayExpire(missing.length, of, each), ...rest])
    return { ...counts, unread: counts.unread + missing.length, verdict: 'unknown', summary }
  }
  if (missing.length > 0) {
    const waitedMs = missing.reduce((least, one) => Math.min(least, one.waitedMs), Infinity)
    const { where, ...violations } = placed(missing.map(seenIn), spans, say.acknowledged)
    const kinds = Map.groupBy(missing, ({ isDoubled, isRepeated }) =>
      isDoubled ? 'doubled' : isRepeated ? 'gone' : 'lost',
    )
    const [lost, gone, doubled] = [kinds.get('lost'), kinds.get('gone'), kinds.get('doubled')]
    const summary = sentences([
      ...(lost ? [(isDuringLoad ? say.late : say.missing)(lost.length, of, each, waitedMs, commonest(lost)!)] : []),
      ...(gone ? [say.lostLater(gone.length, of, each, commonest(gone)!)] : []),
      ...(doubled ? [say.countedTwice(doubled.length, of, each, commonest(doubled)!)] : []),
      ...where,
      ...rest,
    ])
    return { ...counts, ...violations, ...(!lost && !gone && { doubled: true }), verdict: 'violated', summary }
  }
  if (of === 0) return { ...counts, verdict: 'unknown', summary: say.noneAcknowledged(each) }
  if (counts.unread > 0 || holding.length === 0) return { ...counts, verdict: 'unknown', summary: sentences(rest) }
  const all = isDuringLoad
    ? [say.allWhenRead(holding.length, each)]
    : [say.all(holding.length, each, lateMsOf(holding)), ...(check.later ? [say.notTimed] : [])]
  return { ...counts, verdict: 'ok', summary: sentences([...all, ...rest]) }
}

function judgeRows(check: PlanCheck, history: History): Conclusion {
  const each = check.each!
  const readings = readingsOf(check, history)
  const own = history.run.requests.filter(({ op }) => op === each)
  const told = readings.filter(({ rows }) => rows !== undefined)
  // A request without an answer can't be looked up by an id from its answer.
  const acknowledged = own.filter(({ outcome }) => outcome === 'ok').length
  const of = Math.max(readings.length, acknowledged + readings.filter((one) => one.request!.outcome !== 'ok').length)
  const unread = of - told.length
  const withoutId = own.filter(({ outcome }) => outcome === 'unknown').length
  const isUnasked = withoutId > 0 && readings.every(({ request }) => request!.outcome === 'ok')
  const rest = [
    ...(unread > 0 ? [say.unread(unread, of, whyUnread(readings, history))] : []),
    ...(isUnasked && readings.length > 0 ? [say.withoutId(withoutId)] : []),
  ]
  const doubled = told.filter(({ found }) => found === 'fails')
  if (doubled.length > 0) {
    const { where, ...violations } = placed(doubled.map(seenIn), listInjections(history.faults), say.ended)
    const summary = sentences([say.doubled(doubled.length, of, each), ...where, ...rest])
    return { of, unread, ...violations, verdict: 'violated', summary }
  }
  if (of === 0) return { of, verdict: 'unknown', summary: say.noneAcknowledged(each) }
  if (unread > 0) return { of, unread, verdict: 'unknown', summary: sentences(rest) }
  if (told.every(({ rows }) => rows === 0)) return { of, verdict: 'unknown', summary: say.noRows(each) }
  return { of, verdict: 'ok', summary: sentences([say.noneDoubled(of, each), ...rest]) }
}

const seenIn = ({ request, why }: CheckReading): ViolatingRequest => ({
  request: request!.label,
  outcome: request!.outcome,
  fromMs: request!.startNs / 1e6,
  atMs: request!.settledNs / 1e6,
  found: why!,
})

/** Returns when the last effect that was missing at first was seen, since the end of the load; null = none was missing. */
const lateMsOf = (holding: readonly CheckReading[]): number | null =>
  holding.reduce<number | null>((ms, one) => (one.missedNs === undefined ? ms : Math.max(ms ?? 0, one.waitedMs)), null)

function whyUnread(readings: readonly CheckReading[], { run }: History): Text {
  const isStopped = run.closing?.end !== 'COMPLETED' || readings.some(({ isDuringLoad }) => isDuringLoad)
  const otherwise: Message = isStopped ? say.stopped : readings.length === 0 ? say.noReadings : say.noTime
  return commonest(readings.filter(({ found }) => found === 'unreadable')) ?? otherwise
}

function commonest(readings: readonly CheckReading[]): Text | undefined {
  const groups = [...Map.groupBy(readings, ({ why }) => String(why)).values()]
  return groups.sort((a, b) => b.length - a.length)[0]?.[0]!.why
}
