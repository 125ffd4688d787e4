/**
 * Judges "at most one call for each request". Under load, nothing says which request a call belongs to, so calls are
 * counted: if at some moment there have been more calls than requests, one request has caused two.
 * Calls that are made while their requests are open are also counted for each busy period, so that a missing call can
 * hide a repeat only in the same period.
 */
import { message } from '@shared/languages/message'
import type { PlanCheck } from '@shared/workload/plan-check'
import { isRoute, routeMatcher } from '@shared/protocols/route'
import { statementMatcher } from '@shared/protocols/statement'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { ranElsewhere } from '@shared/run/report'
import { meantStatus } from '@shared/protocols/rpc/errors'
import { firstIndex } from '@shared/stats/search'
import { listInjections } from '../faults'
import type { Interval } from '../intervals'
import type { Request } from '../requests'
import type { TimedCall, TimedRun } from '../timed-run'
import type { Conclusion, History } from './checker'
import { placed } from './near-faults'

const say = message.declaredChecks.result
const { sentences } = message.grammar

export function judgeCalls(check: PlanCheck, history: History): Conclusion {
  const { run, completeUntilNs } = history
  const [each, link, name] = [check.each!, check.link!, check.call!]
  const requests = sentFor(check, run)
  const of = requests.length
  if (ranElsewhere(run.header)) return { of, unread: of, verdict: 'unknown', summary: say.callsElsewhere }
  const all = callsOf(check, run, completeUntilNs)
  const done = onceForEachKey(all.filter(isAccepted))
  const possible = onceForEachKey(all.filter((call) => !isRefused(call)))
  const sentMs = requests.map((one) => one.dueMs).sort((a, b) => a - b)
  const spans = listInjections(history.faults)
  const counts = { of, calls: done.length }
  const unknown = (summary: Conclusion['summary']): Conclusion => ({ ...counts, verdict: 'unknown', summary })
  const counted = say.calls(done.length, name, link, of, each)

  const excess = beyond(done, sentMs)
  if (excess.length > 0 && excess[0]!.atMs < (spans[0]?.fromMs ?? Infinity))
    return unknown(sentences([counted, say.moreWithoutFault]))
  if (excess.length > 0) {
    const seen = excess.map(({ request, atMs }) => ({ request: request!, fromMs: atMs, atMs, found: say.oneTooMany }))
    const { where, ...violations } = placed(seen, spans, say.excess)
    const summary = sentences([counted, say.tooMany(excess.length), ...where])
    return { ...counts, ...violations, verdict: 'violated', summary }
  }
  if (run.closing?.end !== 'COMPLETED') return unknown(say.notRead(say.stopped))
  if (done.length === 0) return unknown(say.noCalls(name, link))
  if (beyond(possible, sentMs).length > 0)
    return unknown(sentences([counted, say.unanswered(possible.length - done.length)]))
  const periods = busyPeriods(requests)
  const periodOf = ({ atMs }: TimedCall): BusyPeriod | undefined => periodAt(periods, atMs)
  const usual = all.filter(({ atMs }) => atMs < (spans[0]?.fromMs ?? Infinity))
  const keyed = onceForEachKey(all)
  if (usual.length === 0 || !usual.every(periodOf))
    return isOneEach(requests, possible, keyed, lastOf(sentMs))
      ? { ...counts, verdict: 'ok', summary: sentences([counted, say.onlyTotals]) }
      : unknown(sentences([counted, say.someMadeNone]))

  const [possibleIn, keyedIn] = [Map.groupBy(possible, periodOf), Map.groupBy(keyed, periodOf)]
  const surplus = [...possibleIn].flatMap(([period, calls]) => calls.slice(period?.requests.length ?? 0))
  if (surplus.length > 0) return unknown(sentences([counted, say.withoutRequest(surplus.length, surplus[0]!.atMs)]))
  const mayHide = [...possibleIn].some(([period, calls]) => {
    const withRefused = keyedIn.get(period) ?? []
    const isEven = (some: readonly Request[]): boolean => isOneEach(some, calls, withRefused, 0)
    return (
      calls.length > 1 && !isEven(period!.requests) && !isEven(period!.requests.filter((one) => !wasShed(one, all)))
    )
  })
  return mayHide ? unknown(sentences([counted, say.someMadeNone])) : { ...counts, verdict: 'ok', summary: counted }
}

/** Returns the calls that were one too many, of a check that is violated. */
export function excessCalls(check: PlanCheck, run: TimedRun): TimedCall[] {
  const sentMs = sentFor(check, run).map(({ dueMs }) => dueMs)
  return beyond(
    onceForEachKey(callsOf(check, run, Infinity).filter(isAccepted)),
    sentMs.sort((a, b) => a - b),
  )
}

const sentFor = ({ each }: PlanCheck, { requests }: TimedRun): Request[] =>
  requests.filter(({ op, attempts }) => op === each && attempts > 0)

/** Returns the calls that the check counts, in order. */
function callsOf({ link, call: name }: PlanCheck, run: TimedRun, untilNs: number): TimedCall[] {
  const matches = isRoute(name!) ? routeMatcher(name!) : statementMatcher(name!)
  const all: TimedCall[] = []
  for (const call of run.calls) {
    const isCounted = call.link === link && call.atMs >= 0 && call.atMs * 1e6 <= untilNs
    if (isCounted && call.request !== undefined && matches(call.request)) all.push(call)
  }
  return all.sort((a, b) => a.atMs - b.atMs)
}

/**
 * Whether there are as many calls as requests, or as acknowledged requests.
 *
 * @param keyed the calls including those that were refused
 * @param pending how many calls may still be missing
 */
function isOneEach(requests: readonly Request[], possible: TimedCall[], keyed: TimedCall[], pending: number): boolean {
  const missing = requests.filter(({ outcome }) => outcome === 'ok').length - possible.length
  return [possible, keyed].some(({ length }) => length === requests.length) || (missing >= 0 && missing <= pending)
}

/** The tap can note the end of a call this long after its caller has answered. */
const LATE_END_MS = 20

/** Whether a request got an error as its answer, and no call fits into its time. @param calls in order */
function wasShed({ outcome, status, dueMs, settledMs }: Request, calls: readonly TimedCall[]): boolean {
  if (outcome === 'ok' || status === undefined) return false
  const indexAt = (ms: number): number => firstIndex(calls.length, (index) => calls[index]!.atMs >= ms)
  const begun = calls.slice(indexAt(dueMs), indexAt(settledMs))
  return begun.every(({ atMs, tookMs }) => atMs + tookMs > settledMs + LATE_END_MS)
}

/** The load ends before a worker has made the calls for the requests of its last moments. */
const lastOf = (sentMs: readonly number[]): number => sentMs.filter((ms) => ms > sentMs.at(-1)! - 1_000).length

/** A time in which some request was always open. */
interface BusyPeriod extends Interval {
  requests: Request[]
}

function busyPeriods(requests: readonly Request[]): BusyPeriod[] {
  const periods: BusyPeriod[] = []
  for (const request of requests.toSorted((a, b) => a.dueMs - b.dueMs)) {
    if (request.dueMs > (periods.at(-1)?.toMs ?? -Infinity))
      periods.push({ fromMs: request.dueMs, toMs: request.settledMs, requests: [] })
    const period = periods.at(-1)!
    period.toMs = Math.max(period.toMs, request.settledMs)
    period.requests.push(request)
  }
  return periods
}

/** @param periods in order */
function periodAt(periods: readonly BusyPeriod[], atMs: number): BusyPeriod | undefined {
  const period = periods[firstIndex(periods.length, (index) => periods[index]!.toMs >= atMs)]
  return period && period.fromMs <= atMs ? period : undefined
}

/** Whether the called service has answered without refusing it, even if a fault has taken that answer. */
function isAccepted(call: TimedCall): boolean {
  const answer = serviceAnswerOf(call)
  return answer !== null && !isRefused(call) && meantStatus(answer) < 500
}

/** These can write and still return nothing: scripts and procedures, and `GETSET` for a new key. */
const WRITES_UNSEEN = /^(?:EVAL|EVALSHA|FCALL|GETSET|CALL)\b/

/** Whether it certainly had no effect, as an INSERT that has met a conflict and done nothing. */
function isRefused(call: TimedCall): boolean {
  if (call.isWithheld) return true
  const answer = serviceAnswerOf(call) ?? {}
  const [status, { error, isEmpty }] = [meantStatus(answer), answer]
  const isRefusal = status === 0 ? error !== undefined : (status >= 400 && status < 500) || [501, 503].includes(status)
  return isRefusal || (isEmpty === true && call.isChanging === true && !WRITES_UNSEEN.test(call.request!))
}

/** A call that is repeated with the same idempotency key counts once. */
function onceForEachKey(calls: readonly TimedCall[]): TimedCall[] {
  const keys = new Set<string>()
  return calls.filter(({ keyHash }) => keyHash === undefined || (!keys.has(keyHash) && keys.add(keyHash)))
}

/** Returns the calls with which the lead of calls over requests has reached a new height. Both lists are in order. */
function beyond(calls: readonly TimedCall[], sentMs: readonly number[]): TimedCall[] {
  const excess: TimedCall[] = []
  let sent = 0
  for (const [index, call] of calls.entries()) {
    while (sent < sentMs.length && sentMs[sent]! <= call.atMs) sent++
    if (index + 1 - sent > excess.length) excess.push(call)
  }
  return excess
}
