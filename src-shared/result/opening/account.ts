/** Tells what happened in a run: what was broken, what users noticed, and what became of the data. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { tellWithBlindSpots } from '../../run/blind-spots'
import { isProof } from '../../run/evidence'
import { keptWorking, LATE, type RequestImpact } from '../../run/figures/impact'
import { hadLoad, type LoadReport, type Report } from '../../run/report'
import { countBad, deriveFacts, findSlowestMs, type RunFacts } from '../facts/facts'
import { type FactSource, type FaultFacts, overlapping } from '../facts/faults'
import { atPrecision, failedToTheEnd, recoveryOf } from '../facts/recovery'
import { headlineOf, reasonOf, remarksOn, withoutEffect } from '../outcome'
import { missedSentence } from './expectations'
import { toldFault } from './told-fault'

const say = message.opening

/** A run whose figures allow no conclusion gets only the reason for that. */
export function accountOf(model: FactSource, facts = deriveFacts(model)): Message {
  const { report } = model
  const isTold = report.verdict !== 'INCONCLUSIVE' || (headlineOf(report) === 'PLAYGROUND' && report.faults.length > 0)
  if (!report.valid || !isTold || !hadLoad(report) || report.requests.total === 0) return reasonOf(report)
  const { main } = facts
  const unconfirmed = withoutEffect(report.faults)
  const news = [
    ...(main ? whatBroke(main, facts) : harmless(report, facts)),
    (main && usersDuring(main, model)) ?? usersInAll(report, model),
    ...deaths(facts),
    ...(main ? recovery(main, facts, report) : []),
    ...data(report),
    ...missed(report),
    ...(unconfirmed.length > 0 ? [say.unconfirmed(unconfirmed)] : []),
    ...remarksOn(report),
  ]
  return tellWithBlindSpots(report, news, report.verdict === 'HELD')
}

const harmless = ({ faults }: Report, { confirmed }: RunFacts): Message[] =>
  confirmed.length > 0 ? [say.several(confirmed.length)] : faults.length === 0 ? [say.noFault] : []

/** Names the faults that were in force at the same time too, because their effects can't be told apart. */
function whatBroke(main: FaultFacts, { confirmed }: RunFacts): Message[] {
  const others = overlapping(main, confirmed)
  const told = toldFault(main)
  const oneOf = main.hasMissedExpectation ? say.blamedOf : say.worstOf
  return [
    confirmed.length > 1 + others.length ? oneOf(confirmed.length, told) : told,
    ...(others.length === 1 ? [say.atOnce(toldFault(others[0]!))] : []),
    ...(others.length > 1 ? [say.alsoInForce(others.length)] : []),
    ...(main.newLeader === undefined ? [] : [say.tookOver(main.newLeader)]),
    ...(main.result.good_before === undefined ? [] : [say.badBefore]),
  ]
}

/** The account names this many kinds of request, and only counts the others. */
const HURT_MAX = 2
const WORKING_MAX = 4

/** Returns what became of each named request during a fault; null = requests have no names, or all were good. */
function usersDuring({ requests: all }: FaultFacts, { timeline }: FactSource): Message | null {
  const hurt = all.filter(({ good, total }) => good < total).toSorted((a, b) => a.availability! - b.availability!)
  if (hurt.length === 0) return null
  const working = all.filter(keptWorking).map(({ name }) => name)
  const more = hurt.length > HURT_MAX ? [say.users.others(hurt.length - HURT_MAX)] : []
  return say.users.meanwhile(
    [...hurt.slice(0, HURT_MAX).map((one) => harmOf(one, timeline.timeLimitMs ?? null)), ...more],
    working.length > WORKING_MAX ? [say.users.otherKinds(working.length)] : working,
  )
}

/** An error is quoted only if all bad requests had it. */
function harmOf({ name, total, good, error }: RequestImpact, limitMs: number | null): Message {
  const bad = total - good
  if (error?.requests !== bad) return say.users.bad(name, bad, total)
  return error.error === LATE
    ? say.users.late(name, bad, total, limitMs)
    : say.users.failedWith(name, bad, total, error.error)
}

function usersInAll(report: LoadReport, { timeline }: FactSource): Message {
  const [{ total }, bad] = [report.requests, countBad(report)]
  if (bad > 0) return (timeline.bins.hasWrongValues ? say.users.notGood : say.users.inAll)(bad, total)
  const slowestMs = findSlowestMs(report)
  return slowestMs === null ? say.users.noneFailed(total) : say.users.onlySlow(total, slowestMs)
}

const DEATHS_MAX = 2

/** Tells of the servers that died for good. A worker is left out, because its death would seem to explain failed requests. */
export const deaths = ({ lastingDeaths }: RunFacts): Message[] =>
  lastingDeaths
    .filter(({ worker }) => !worker)
    .slice(0, DEATHS_MAX)
    .map(({ node, port_closed }) => (port_closed ? say.closedPort : say.exited)(node))

/** Service that is back within this time of the end of a fault came back with it. */
const WITH_END_MS = 500

export function recovery(fault: FaultFacts, { confirmed }: RunFacts, report: Report): Message[] {
  const found = recoveryOf(fault.result)
  const lengthMs = Math.max(fault.toMs, ...overlapping(fault, confirmed).map(({ toMs }) => toMs)) - fault.fromMs
  if (found.kind === 'restored') {
    const beyondMs = found.ms - lengthMs
    if (beyondMs > WITH_END_MS) return [say.recovery.late(atPrecision(beyondMs, report))]
    if (beyondMs >= -WITH_END_MS) return [say.recovery.withEnd]
    return [say.recovery.after(atPrecision(found.ms, report)), ...relapse(fault, report)]
  }
  if (found.kind !== 'not restored') return []
  const beyondMs = failedToTheEnd(fault.result) ? (found.observedMs ?? 0) - lengthMs : 0
  return [beyondMs > WITH_END_MS ? say.recovery.never(beyondMs) : say.recovery.unconfirmed]
}

/** Tells of the requests that failed after service was back, while the fault was still in force. */
function relapse({ result, toMs }: FaultFacts, { onsets_ms: onsets = [] }: Report): Message[] {
  if (onsets.some((ms) => ms > result.restored_ms! && ms < toMs)) return [say.recovery.failedAgain]
  const strays = result.stray_failures
  return strays && strays.first_ms < toMs ? [say.recovery.strays(strays.requests)] : []
}

const VIOLATIONS_MAX = 2

function data({ lost_writes: lost, linearizable, checks = [] }: Report): Message[] {
  const violated = checks.filter(({ verdict }) => verdict === 'violated')
  const haveHeld = checks.some(({ implied }) => !implied) && checks.every(({ verdict }) => verdict === 'ok')
  return [
    ...(typeof lost === 'number' ? [say.data.lost(lost)] : []),
    ...(linearizable?.verdict === 'violated' ? [say.data.inconsistent] : []),
    ...violated.slice(0, VIOLATIONS_MAX).map(({ name, summary }) => say.data.violated(name, summary)),
    ...(haveHeld ? [say.data.held] : []),
  ]
}

/** Names the first expectation that was not met, unless the data already shows why the run did not hold. */
function missed(report: Report): Message[] {
  const all = report.expectations.filter(({ held }) => held === false)
  return all.length === 0 || all.some(isProof) ? [] : [missedSentence(all[0]!, report)]
}
