/** Tells what happened in a run: what was broken, what users noticed, and what became of the data. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { tellWithBlindSpots } from '../../run/blind-spots'
import { isProof } from '../../run/evidence'
import { keptWorking, LATE, type RequestImpact } from '../../run/figures/impact'
import { deathsIn } from '../../run/figures/service-facts'
import { type FaultResult, hadLoad, type LoadReport, type Report, type ReportModel } from '../../run/report'
import { atPrecision, headlineOf, isOfEntry, reasonOf, recoveryOf, remarksOn, SLOW_MS, withoutEffect } from '../outcome'
import { missedSentence } from './expectations'
import { toldFault } from './told-fault'

const say = message.opening

export type Told = Pick<ReportModel, 'report' | 'faults' | 'timeline' | 'badRequests'>

/** A run whose figures allow no conclusion gets only the reason for that. */
export function accountOf(model: Told): Message {
  const { report } = model
  const isTold = report.verdict !== 'INCONCLUSIVE' || (headlineOf(report) === 'PLAYGROUND' && report.faults.length > 0)
  if (!report.valid || !isTold || !hadLoad(report) || report.requests.total === 0) return reasonOf(report)
  const main = mainFault(model)
  const unconfirmed = withoutEffect(report.faults)
  const news = [
    ...(main
      ? [...whatBroke(main, model), usersDuring(main, report) ?? usersInAll(report, model)]
      : harmless(report, model)),
    ...deaths(report),
    ...(main ? recovery(main, report) : []),
    ...data(report),
    ...missed(report),
    ...(unconfirmed.length > 0 ? [say.unconfirmed(unconfirmed)] : []),
    ...remarksOn(report),
  ]
  return tellWithBlindSpots(report, news, report.verdict === 'HELD')
}

const tookEffect = ({ effective_ms, not_shown }: FaultResult): boolean => effective_ms !== null && !not_shown

/**
 * Returns the fault that a result is about: the only one, or the one with the most bad requests. Those with an
 * expectation that was not met come first. Undefined = there is none, or none of several did any harm.
 */
export function mainFault({ report, badRequests = [] }: Pick<Told, 'report' | 'badRequests'>): FaultResult | undefined {
  const faults = report.faults.filter(tookEffect)
  if (faults.length === 1) return faults[0]
  const during = badRequests.flatMap((group) => group.during)
  const badIn = ({ id }: FaultResult): number =>
    during.reduce((sum, { fault, requests }) => sum + (fault === id ? requests : 0), 0)
  const blamed = faults.filter((one) => isBlamed(one, report))
  const candidates = blamed.length > 0 ? blamed : faults.filter((one) => badIn(one) > 0)
  return candidates.toSorted((a, b) => badIn(b) - badIn(a))[0]
}

const isBlamed = ({ id }: FaultResult, { expectations }: Report): boolean =>
  expectations.some(({ fault, held }) => held === false && fault !== undefined && isOfEntry(id, fault))

function harmless(report: LoadReport, model: Told): Message[] {
  const faults = report.faults.filter(tookEffect).length
  return [
    ...(faults > 0 ? [say.several(faults)] : report.faults.length === 0 ? [say.noFault] : []),
    usersInAll(report, model),
  ]
}

const endOf = ({ undone_ms }: FaultResult): number => undone_ms ?? Infinity

const overlapping = (main: FaultResult, { faults }: Report): FaultResult[] =>
  faults.filter(
    (one) => one !== main && tookEffect(one) && one.effective_ms! < endOf(main) && endOf(one) > main.effective_ms!,
  )

/** Names the faults that were in force at the same time too, because their effects can't be told apart. */
function whatBroke(main: FaultResult, { report, faults: records, timeline }: Told): Message[] {
  const all = report.faults.filter(tookEffect)
  const others = overlapping(main, report)
  const told = toldFault(main, records)
  const heir = heirOf(main, records, timeline)
  return [
    all.length > 1 + others.length ? (isBlamed(main, report) ? say.blamedOf : say.worstOf)(all.length, told) : told,
    ...(others.length === 1 ? [say.atOnce(toldFault(others[0]!, records))] : []),
    ...(others.length > 1 ? [say.alsoInForce(others.length)] : []),
    ...(heir === undefined ? [] : [say.tookOver(heir)]),
    ...(main.good_before === undefined ? [] : [say.badBefore]),
  ]
}

/** Returns the first other node that became the leader while a fault on the leader was in force. */
function heirOf(fault: FaultResult, records: Told['faults'], { nodes }: Told['timeline']): string | undefined {
  const leader = records.find(({ id }) => id === fault.id)?.targets.find(({ role }) => role === 'leader')?.name
  if (leader === undefined) return undefined
  const isNew = (ms: number): boolean => ms >= fault.effective_ms! && ms < endOf(fault)
  const terms = nodes.flatMap(({ id, spans }) =>
    spans.flatMap(({ state, fromMs }) => (id !== leader && state === 'leader' && isNew(fromMs) ? { id, fromMs } : [])),
  )
  return terms.toSorted((a, b) => a.fromMs - b.fromMs)[0]?.id
}

/** More kinds of request are only counted. */
const HURT_MAX = 2
const WORKING_MAX = 4

/** Returns what became of each named request during a fault; null = they have no names, or all were good. */
function usersDuring({ id }: FaultResult, { impact = [] }: Report): Message | null {
  const all = impact.find(({ fault }) => fault === id)?.requests ?? []
  const hurt = all.filter(({ good, total }) => good < total).toSorted((a, b) => a.availability! - b.availability!)
  if (hurt.length === 0) return null
  const working = all.filter(keptWorking).map(({ name }) => name)
  const more = hurt.length > HURT_MAX ? [say.users.others(hurt.length - HURT_MAX)] : []
  return say.users.meanwhile(
    [...hurt.slice(0, HURT_MAX).map(harmOf), ...more],
    working.length > WORKING_MAX ? [say.users.otherKinds(working.length)] : working,
  )
}

/** An error is quoted only if all bad requests had it. */
function harmOf({ name, total, good, error }: RequestImpact): Message {
  const bad = total - good
  if (error?.requests !== bad) return say.users.bad(name, bad, total)
  return error.error === LATE ? say.users.late(name, bad, total) : say.users.failedWith(name, bad, total, error.error)
}

function usersInAll({ requests, slos, response_ms: times }: LoadReport, { timeline }: Told): Message {
  const { total, ok } = requests
  const bad = total - (slos?.[0]?.good ?? ok)
  if (bad > 0) return (timeline.bins.hasWrongValues ? say.users.notGood : say.users.inAll)(bad, total)
  const slowestMs = times?.ok.max ?? 0
  return slowestMs >= SLOW_MS ? say.users.onlySlow(total, slowestMs) : say.users.noneFailed(total)
}

const DEATHS_MAX = 2

/** Tells of the servers that died for good. A worker is left out, because its death would seem to explain failed requests. */
const deaths = ({ service_facts }: Report): Message[] =>
  deathsIn(service_facts)
    .filter(({ worker, back_ms }) => !worker && back_ms === null)
    .slice(0, DEATHS_MAX)
    .map(({ node, port_closed }) => (port_closed ? say.closedPort : say.exited)(node))

/** Results of earlier versions don't tell whether service was back for a moment. */
export const failedToTheEnd = ({
  restored_ms,
  restored_not_before_ms: earliestMs,
  censored_at_ms,
}: FaultResult): boolean =>
  restored_ms === null && earliestMs !== undefined && earliestMs >= (censored_at_ms ?? Infinity)

/** Service that is back within this time of the end of a fault came back with it. */
const WITH_END_MS = 500

function recovery(fault: FaultResult, report: Report): Message[] {
  const found = recoveryOf(fault)
  const lengthMs = Math.max(...[fault, ...overlapping(fault, report)].map(endOf)) - fault.effective_ms!
  if (found.kind === 'restored') {
    const beyondMs = found.ms - lengthMs
    if (beyondMs > WITH_END_MS) return [say.recovery.late(atPrecision(beyondMs, report))]
    if (beyondMs >= -WITH_END_MS) return [say.recovery.withEnd]
    return [say.recovery.after(atPrecision(found.ms, report)), ...relapse(fault, report)]
  }
  if (found.kind !== 'not restored') return []
  const beyondMs = failedToTheEnd(fault) ? (found.observedMs ?? 0) - lengthMs : 0
  return [beyondMs > WITH_END_MS ? say.recovery.never(beyondMs) : say.recovery.unconfirmed]
}

/** Tells of the requests that failed after service was back, while the fault was still in force. */
function relapse(fault: FaultResult, { onsets_ms: onsets = [] }: Report): Message[] {
  const isLater = (ms: number): boolean => ms > fault.restored_ms! && ms < endOf(fault)
  if (onsets.some(isLater)) return [say.recovery.failedAgain]
  const strays = fault.stray_failures
  return strays && strays.first_ms < endOf(fault) ? [say.recovery.strays(strays.requests)] : []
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
