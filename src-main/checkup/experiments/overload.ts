/**
 * The experiments with more load than usual. They ask only whether the system recovers when the load is normal again,
 * and not how many requests it serves meanwhile.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { countedLinks, has } from '@shared/plan/capabilities'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import { deepestLinks } from '@shared/result/facts/blame'
import { endsOf } from '@shared/vocabulary/links'
import { traitsOf } from '@shared/protocols/protocols'
import type { Report } from '@shared/run/report'
import { duringFault, judgedPeriod } from '../judged'
import { isWorker } from '../paths'
import { hasLastingDamage, inUse, isKnownToLast, refusable } from './earlier'
import { always } from './expectations'
import type { ExperimentFault, Experiment, EarlierResults } from './experiment'
import { afterFacts, breaksDown, timeoutMsOn } from './measured'
import { BELOW, delayOfAnswers, roundToTens } from './timeouts'

const say = message.linkExperiments

const SPIKE = 'spike'
const SPIKE_MS = 4_000
const FACTOR_MAX = 10
/** On two cores, the load generator sends this many requests a second in time, beside a busy system. */
const RATE_MAX = 600
/** for the later experiments, if the computer was too slow for the spike */
const MILD_FACTOR = 3
/** A system with fewer bad requests has kept up. */
const BAD_SHARE_MIN = 0.05
const DELAY_MS = 500
/** Most breakers stay closed, so that calls go on failing. */
const ERROR_SHARE = '30%'

/** Returns the experiments on the whole system. */
export function underLoad(plan: Plan, seen: EarlierResults): Experiment[] {
  if (!has(plan, 'services')) return []
  const usualPerS = seen.control?.goodput?.asked_per_s ?? totalRatePerS(plan)
  const factor = Math.floor(Math.min(FACTOR_MAX, RATE_MAX / usualPerS))
  if (factor < 2) return []
  const spike = { ...loaded(SPIKE, plan, factor, []), name: say.names.spike(factor), whyUnmet: whyNoOverload }
  const [isOver, isSent] = [seen.runs.has(SPIKE), Boolean(seen.runs.get(SPIKE)?.length)]
  const milder = lower(plan, factor).map((one) => ({ ...one, onlyIfNamed: isSent || !isOver }))
  // The others would only show the same again.
  const isKnown = [spike, ...milder].some(({ id }) => seen.runs.get(id)?.some(hasLastingDamage))
  const sent = isSent || !isOver ? factor : Math.min(factor, MILD_FACTOR)
  const others = [...withDelays(plan, sent, seen), ...withErrors(plan, sent, seen)]
  return [spike, ...milder, ...others.map((one) => ({ ...one, onlyIfNamed: isKnown || one.onlyIfNamed === true }))]
}

/** Sends the requests of the spike in twice the time, which a busy computer may still manage. */
function lower(plan: Plan, spikeFactor: number): Experiment[] {
  const factor = Math.floor(spikeFactor / 2)
  if (factor < 2) return []
  const own = { name: say.names.spike(factor), lengthMs: () => 2 * SPIKE_MS, whyUnmet: whyNoOverload }
  return [{ ...loaded('spike-lower', plan, factor, []), ...own }]
}

/** Slow dependencies lower the capacity, so queues build up even in a system that has kept up with the spike. */
function withDelays(plan: Plan, factor: number, seen: EarlierResults): Experiment[] {
  const { links, ...choice } = lastLinks(linkNames(plan.cluster), 'silence', plan, seen)
  const id = 'spike-with-delays'
  const delays = links.map((link, at) => {
    const ms = roundToTens(Math.min(DELAY_MS, BELOW * (timeoutMsOn(link, seen) ?? Infinity)))
    return delayOfAnswers(`${id}-${at + 1}`, { link, ms })
  })
  const name = say.names.spikeWithDelays(factor, calledOn(links))
  return links.length === 0 ? [] : [{ ...loaded(id, plan, factor, delays), name, ...choice }]
}

/** Hundreds of calls fail, which uses up what each failure leaks: a permit, a connection, or a place in a queue. */
function withErrors(plan: Plan, factor: number, seen: EarlierResults): Experiment[] {
  const traitsOn = (link: string) =>
    traitsOf(plan.cluster.services.find(({ name }) => name === endsOf(link)[1])!.speaks)
  const { links, ...choice } = lastLinks(refusable(countedLinks(plan.cluster), seen), 'error', plan, seen)
  const id = 'spike-with-errors'
  const errors = links.map((target, at): ExperimentFault => ({
    id: `${id}-${at + 1}`,
    keys: {
      ...(traitsOn(target).hasStatuses
        ? { fault: 'http-error', status: '500' }
        : { fault: traitsOn(target).errorFault, error: traitsOn(target).transientError! }),
      target,
      share: ERROR_SHARE,
    },
  }))
  const name = say.names.spikeWithErrors(factor, calledOn(links))
  return links.length === 0 ? [] : [{ ...loaded(id, plan, factor, errors), name, ...choice }]
}

/**
 * Returns those of the links that end a chain of them, because their faults reach all links above. A link is left out if
 * the system is known to stay broken after such a fault. If that leaves none, the experiment needs no run.
 */
function lastLinks(
  all: readonly string[],
  failure: 'error' | 'silence',
  plan: Plan,
  seen: EarlierResults,
): Pick<Experiment, 'after' | 'onlyIfNamed'> & { links: string[] } {
  const ofUsers = all.filter((link) => !isWorker(endsOf(link)[0], plan))
  const milder = failure === 'error' ? ['failing', 'errors'] : ['slow', 'just-in-time']
  const open = deepestLinks(inUse(ofUsers, seen)).filter(
    (link) => !breaksDown(link, failure, seen) && !isKnownToLast(endsOf(link)[1], milder, seen),
  )
  return {
    links: open.length > 0 ? open : deepestLinks(ofUsers),
    onlyIfNamed: open.length === 0,
    ...afterFacts({ plan }),
  }
}

const calledOn = (links: readonly string[]): string[] => [...new Set(links.map((link) => endsOf(link)[1]))]

const loaded = (
  id: 'spike' | 'spike-lower' | 'spike-with-delays' | 'spike-with-errors',
  { loads }: Plan,
  factor: number,
  others: ExperimentFault[],
): Omit<Experiment, 'name'> => ({
  id,
  kind: id === 'spike-lower' ? SPIKE : id,
  service: null,
  entries: [{ id, keys: { fault: 'spike', target: loads[0]!.name, rate: `${factor}x` } }, ...others],
  demand: { kind: 'recovery' },
  lengthMs: () => SPIKE_MS,
  expect: always,
  whyUnmet: whyNotSent,
  isMeasured: true,
})

const countOf = (report: Report, field: 'good' | 'total'): number =>
  duringFault(report).reduce((sum, one) => sum + one[field], 0)

const isOverloaded = (report: Report): boolean =>
  countOf(report, 'good') < (1 - BAD_SHARE_MIN) * countOf(report, 'total')

function sentPerS(report: Report): number {
  const period = judgedPeriod(report, report.impact ?? [])
  return period ? (1_000 * countOf(report, 'total')) / (period.to_ms - period.from_ms) : 0
}

/** A computer that is too slow for the load says nothing about the system, and leaves the check-up's answer as it is. */
const whyNotSent = (report: Report): Message | null =>
  !report.valid && report.fidelity?.gates.some(({ passed }) => !passed) ? say.notSent : null

const whyNoOverload = (report: Report): Message | null =>
  whyNotSent(report) ??
  (report.valid && countOf(report, 'total') > 0 && !isOverloaded(report)
    ? say.keptUp(Math.round(sentPerS(report)))
    : null)
