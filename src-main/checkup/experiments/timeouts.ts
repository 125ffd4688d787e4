/** The experiments that delay the answers of a dependency to just below and just above the timeouts of its callers. */
import { message } from '@shared/languages/message'
import { requestsSent } from '@shared/workload/workload'
import { formatDuration } from '@shared/yaml/units'
import { endsOf } from '@shared/vocabulary/links'
import { MARGIN_MS } from '../base-plan'
import { isBystander } from '../facts/uses'
import { isRare, noAbandonedCalls } from './call-limits'
import { without } from './dependencies'
import { areOnlyFeeds, inUse, linkIn } from './earlier'
import type { ExperimentFault, Experiment, Family, EarlierResults, Subject } from './experiment'
import { afterFacts, callsOn, isLast, isMeasured, neighboursOf, timeoutMsOn } from './measured'
import { wholeSeconds } from './lengths'

const say = message.linkExperiments.names

/** The rest of the timeout is left for the call itself. */
export const BELOW = 0.8
/** A late answer is late by this much at least, so that work for callers that have left can show. */
const LATE_MS_MIN = 400
const ABOVE = 1.25
/** With a shorter timeout, too few calls are open at once to fill a pool. */
const PILING_MS_MIN = 800
/** stands for a longer timeout, and for one that was not seen. More calls would be open than most pools allow */
const TIMEOUT_MS_MAX = 3_000

interface Delay {
  link: string
  ms: number
}

export const aroundTimeouts: Family = (subject, seen) => {
  const { service, inbound } = subject
  if (inbound.length === 0) return []
  const used = inUse(inbound, seen)
  const delaysOf = (msOf: (timeoutMs: number) => number): Delay[] =>
    (used.length > 0 ? used : inbound).map((link) => ({
      link,
      ms: roundToTens(msOf(timeoutMsOn(link, seen) ?? Infinity)),
    }))
  const below = delaysOf((ms) => BELOW * Math.min(ms, TIMEOUT_MS_MAX))
  const above = delaysOf((ms) => (ms === Infinity ? ABOVE * TIMEOUT_MS_MAX : Math.max(ABOVE * ms, ms + LATE_MS_MIN)))
  const longestTimeoutMs = Math.max(...below.map(({ link }) => timeoutMsOn(link, seen) ?? Infinity))
  const { delayed: slow } = message.checkups.experiments.ofDependency
  const isOpen = used.length > 0 && !areOnlyFeeds(inbound, seen)
  return [
    {
      ...delayed(subject, 'just-in-time', below, seen),
      name: (longestTimeoutMs <= TIMEOUT_MS_MAX ? say.justInTime : slow)(service.name, longestOf(below)),
      onlyIfNamed: !isOpen || !mayCrowdOut(subject, seen),
    },
    {
      ...delayed(subject, 'too-late', above, seen),
      name: (longestTimeoutMs < Infinity ? say.tooLate : slow)(service.name, longestOf(above)),
      onlyIfNamed: !isOpen || isMeasured(subject, seen),
    },
  ]
}

/**
 * Whether calls to a service can pile up while other requests need the same callers. A slow service at the end of a chain
 * makes those above it slow too, so these count only if their callers wait long.
 */
function mayCrowdOut(subject: Subject, seen: EarlierResults): boolean {
  const { service, inbound, plan } = subject
  const { timeouts } = seen
  const isAtEnd = isLast(subject, seen)
  if (timeouts === null) return isAtEnd && isMeasured(subject, seen) && requestsSent(plan).length > 1
  const mayPileUp = (link: string): boolean => {
    const awaited = callsOn(link, seen).filter(({ request, is_late, no_wait }) => request && !is_late && !no_wait)
    const timeoutMs = timeoutMsOn(link, seen) ?? 0
    const isLong = isAtEnd ? timeoutMs >= PILING_MS_MIN : timeoutMs > TIMEOUT_MS_MAX
    return awaited.length > 0 && !isRare(link, seen) && (isLong || awaited.some(({ blocks_others }) => blocks_others))
  }
  return inUse(inbound, seen).some(mayPileUp) && neighboursOf(service.name, timeouts).length > 0
}

/** The requests that call the service may fail or be late, as often as they call it. The others must go on working. */
function delayed(
  subject: Subject,
  kind: 'just-in-time' | 'too-late',
  delays: Delay[],
  { control, timeouts }: EarlierResults,
): Omit<Experiment, 'name'> {
  const { name } = subject.service
  const id = `${name}-${kind}`
  const links = delays.map(({ link }) => link)
  const { demand, lengthMs, expect } = without(name, false)
  const isSpared = (op: string): boolean =>
    timeouts
      ? isBystander(timeouts, op, name)
      : links.every((link) => linkIn(control, link)?.used_by?.includes(op) === false)
  return {
    id,
    kind,
    service: name,
    ...(links.length === 1 && subject.inbound.length > 1 && { link: links[0]! }),
    entries: delays.map((delay, at) => delayOfAnswers(at === 0 ? id : `${id}-${at + 1}`, delay)),
    demand,
    lengthMs: (basis) => Math.max(lengthMs(basis), wholeSeconds(longestOf(delays) + 2 * MARGIN_MS)),
    expect: (trial) => [
      ...expect(trial).filter(({ metric, op }) => op === undefined || metric === 'wrong_answers' || isSpared(op)),
      ...(kind === 'too-late' ? noAbandonedCalls(links, trial) : []),
    ],
    links,
    isMeasured: true,
    ...afterFacts(subject),
  }
}

const longestOf = (delays: readonly Delay[]): number => Math.max(...delays.map(({ ms }) => ms))

/** The call arrives in time, so it acts even if its caller gives up. */
export const delayOfAnswers = (id: string, { link, ms }: Delay): ExperimentFault => ({
  id,
  keys: { fault: 'latency', target: endsOf(link).toReversed().join('->'), latency: formatDuration(ms) },
})

export const roundToTens = (ms: number): number => Math.round(ms / 10) * 10
