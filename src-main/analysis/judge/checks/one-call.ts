/**
 * Judges "at most one call for each request". Under load, nothing says which request a call belongs to, so calls are
 * counted: if at some moment there have been more calls than requests, one request has caused two.
 */
import { message } from '@shared/languages/message'
import type { PlanCheck } from '@shared/plan/expectations/plan-check'
import { isRoute, routeMatcher } from '@shared/plan/faults/route'
import { statementMatcher } from '@shared/plan/faults/statement'
import { ranElsewhere } from '@shared/run/report'
import type { TimedCall } from '../timed-run'
import type { Conclusion, History } from './checker'
import { faultSpans, placed } from './near-faults'

const say = message.declaredChecks.result
const { sentences } = message.grammar

export function judgeCalls(check: PlanCheck, history: History): Conclusion {
  const { run, completeUntilNs } = history
  const [each, link, name] = [check.each!, check.link!, check.call!]
  const requests = run.requests.filter(({ op, attempts }) => op === each && attempts > 0)
  const of = requests.length
  if (ranElsewhere(run.header)) return { of, unread: of, verdict: 'unknown', summary: say.callsElsewhere }
  const matches = isRoute(name) ? routeMatcher(name) : statementMatcher(name)
  const all: TimedCall[] = []
  for (const call of run.calls) {
    const isCounted = call.link === link && call.atMs >= 0 && call.atMs * 1e6 <= completeUntilNs
    if (isCounted && call.request !== undefined && matches(call.request)) all.push(call)
  }
  all.sort((a, b) => a.atMs - b.atMs)
  // If the service refuses such calls at times, an answer that a fault has taken may have been a refusal too.
  const mayRefuse = all.some((call) => call.fault === undefined && !call.isWithheld && isRefused(call))
  const done = onceForEachKey(all.filter((call) => isAnswered(call) && !(mayRefuse && call.fault !== undefined)))
  const possible = onceForEachKey(all.filter((call) => !isRefused(call)))
  const sentMs = requests.map((one) => one.dueMs).sort((a, b) => a - b)
  const spans = faultSpans(history)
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
  // The second call of one request is hidden if another one has made none.
  const acknowledged = requests.filter(({ outcome }) => outcome === 'ok').length
  const isOneEach = [possible, onceForEachKey(all)].some(({ length }) => length === of)
  const isOneEachAcknowledged = possible.length <= acknowledged && possible.length >= acknowledged - lastOf(sentMs)
  if (isOneEach || isOneEachAcknowledged) return { ...counts, verdict: 'ok', summary: counted }
  return unknown(sentences([counted, say.someMadeNone]))
}

/** The load ends before a worker has made the calls for the requests of its last moments. */
const lastOf = (sentMs: readonly number[]): number => sentMs.filter((ms) => ms > sentMs.at(-1)! - 1_000).length

/** Whether the called service has got it, and has answered without refusing it. A fault may have taken that answer. */
const isAnswered = (call: TimedCall): boolean =>
  !isRefused(call) && (call.ending === 'answered' ? (call.status ?? 0) < 500 : call.fault !== undefined)

/** Whether it certainly had no effect. */
function isRefused({ isWithheld, ending, status = 0, error }: TimedCall): boolean {
  if (isWithheld) return true
  return (
    ending === 'answered' && (error !== undefined || (status >= 400 && status < 500) || [501, 503].includes(status))
  )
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
