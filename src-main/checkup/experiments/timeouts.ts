/** The experiments that delay the answers of a dependency to just below and just above the timeouts of its callers. */
import { message } from '@shared/languages/message'
import { formatDuration } from '@shared/yaml/units'
import { keptWorking, endsOf } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import { duringFault, judgedFault } from '../judged'
import { stalled } from './bad-answers'
import { noAbandonedCalls } from './call-limits'
import { SLOW_CALL_MS, without } from './dependencies'
import { areOnlyFeeds, beyond, callsPerRequest, firstRuns, inUse, linkIn, timeoutMsIn } from './earlier'
import type { ExperimentFault, Experiment, Family, EarlierResults, Subject } from './experiment'
import { wholeSeconds } from './lengths'

const say = message.linkExperiments.names

/** The rest of the timeout is left for the call itself. */
export const BELOW = 0.8
/** A late answer is late by this much at least, so that work for callers that have left can show. */
const LATE_MS_MIN = 400
const ABOVE = 1.25
/** Calls that are shorter than this don't pile up. */
const PILING_MS_MIN = 200
/** With a longer timeout, a silent dependency has shown the same. */
const TIMEOUT_MS_MAX = 3_000
/** stands for the timeout until runs have shown it */
const USUAL_TIMEOUT_MS = 1_500
/** A request that takes this much longer has waited for the slow service. */
const SLOWER_MS = 100

interface Delay {
  link: string
  ms: number
}

export const aroundTimeouts: Family = (subject, seen) => {
  const { name } = subject.service
  if (areOnlyFeeds(subject.inbound, seen)) return []
  const links = inUse(subject.inbound, seen)
  const after = [`${name}-silent`, `${name}-slow`, ...(stalled(subject, seen) ? [`${name}-stalled`] : [])]
  const earlier = firstRuns(after, seen)
  const [silent, slow] = after.map((id) => seen.runs.get(id)?.[0])
  const below = links.flatMap((link): Delay[] => {
    const timeoutMs = earlier ? timeoutMsIn(earlier, link) : USUAL_TIMEOUT_MS
    if (timeoutMs === null || timeoutMs > TIMEOUT_MS_MAX) return []
    const ms = roundToTens(BELOW * timeoutMs)
    // The usual delay has piled up about as many calls, unless they timed out and a breaker stopped them.
    const isNew = timeoutMs > SLOW_CALL_MS ? ms > ABOVE * SLOW_CALL_MS : ms >= PILING_MS_MIN && hasStopped(link, slow)
    return isNew ? [{ link, ms }] : []
  })
  const above = links.flatMap((link): Delay[] => {
    const timeoutMs = earlier ? (timeoutMsIn(earlier, link) ?? longestWaitMs(silent)) : USUAL_TIMEOUT_MS
    if (timeoutMs === null || timeoutMs <= SLOW_CALL_MS || timeoutMs > TIMEOUT_MS_MAX) return []
    return [{ link, ms: roundToTens(Math.max(ABOVE * timeoutMs, timeoutMs + LATE_MS_MIN)) }]
  })
  const users = usersOf(links, seen, slow)
  return (
    [
      ['just-in-time', below],
      ['too-late', above],
    ] as const
  )
    .filter(([, delays]) => delays.length > 0)
    .map(([kind, delays]) => {
      const text = (kind === 'too-late' ? say.tooLate : say.justInTime)(name, earlier && longestOf(delays))
      return beyond(earlier ?? [], { ...delayed(subject, kind, delays, users), name: text, after })
    })
}

/**
 * The requests that call the service may fail or be late, as often as they call it. The others must go on working.
 *
 * @param users the names of the former
 */
function delayed(
  subject: Subject,
  kind: 'just-in-time' | 'too-late',
  delays: Delay[],
  users: string[],
): Omit<Experiment, 'name'> {
  const { name } = subject.service
  const id = `${name}-${kind}`
  const links = delays.map(({ link }) => link)
  const { demand, lengthMs, expect } = without(name, false)
  return {
    id,
    kind,
    service: name,
    ...(links.length === 1 && subject.inbound.length > 1 && { link: links[0]! }),
    entries: delays.map((delay, at) => delayOfAnswers(at === 0 ? id : `${id}-${at + 1}`, delay)),
    demand,
    lengthMs: (basis) => Math.max(lengthMs(basis), wholeSeconds(2 * longestOf(delays))),
    expect: (trial) => [
      ...expect(trial).filter(({ metric, op = '' }) => metric === 'wrong_answers' || !users.includes(op)),
      ...(kind === 'too-late' ? noAbandonedCalls(links, trial) : []),
    ],
    links,
  }
}

const longestOf = (delays: readonly Delay[]): number => Math.max(...delays.map(({ ms }) => ms))

/** The call arrives in time, so it acts even if its caller gives up. */
export const delayOfAnswers = (id: string, { link, ms }: Delay): ExperimentFault => ({
  id,
  keys: { fault: 'latency', target: endsOf(link).toReversed().join('->'), latency: formatDuration(ms) },
})

export const roundToTens = (ms: number): number => Math.round(ms / 10) * 10

/** Whether a caller made clearly fewer calls during the fault of a run than before it. */
function hasStopped(link: string, report: Report | undefined): boolean {
  if (report === undefined) return false
  const [usual, during] = [null, judgedFault(report)!.id].map((fault) => callsPerRequest(report, link, fault))
  return usual != null && during != null && during < 0.7 * usual
}

/**
 * Returns how long users waited at most for an answer without the service, which no timeout of theirs exceeds. Many
 * drivers keep their connection when they give up, so that the lab sees no timeout. null = users gave up first
 */
function longestWaitMs(silent: Report | undefined): number | null {
  const requests = silent ? duringFault(silent) : []
  const hasHung = silent?.expectations.some(({ metric, held }) => metric === 'response.p90' && held === false)
  if (hasHung || requests.length === 0 || requests.some(({ real_ends }) => real_ends)) return null
  return Math.max(...requests.map(({ response_ms }) => response_ms.max ?? 0))
}

/** Returns the names of the requests that use these links. If the baseline doesn't tell, they are those that a delay slowed. */
function usersOf(links: readonly string[], { control }: EarlierResults, slow: Report | undefined): string[] {
  const known = links.map((link) => linkIn(control, link)?.used_by ?? null)
  if (!known.includes(null)) return known.flatMap((names) => names!)
  return (control?.impact?.[0]?.requests ?? []).flatMap(({ name, response_ms: usual }) => {
    const during = slow && duringFault(slow).find((one) => one.name === name)
    const isSpared = during && keptWorking(during) && (during.response_ms.max ?? 0) < (usual.max ?? 0) + SLOWER_MS
    return isSpared ? [] : name
  })
}
