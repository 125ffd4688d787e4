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
import { endsOf } from '@shared/run/figures/impact'
import { traitsOf } from '@shared/protocols/protocols'
import type { Report } from '@shared/run/report'
import { duringFault, judgedPeriod } from '../judged'
import { isWorker } from '../paths'
import { firstRuns, hasNoRecovery, inUse, refusable, timeoutMsIn } from './earlier'
import { always } from './expectations'
import type { ExperimentFault, Experiment, EarlierResults } from './experiment'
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
  const [first] = firstRuns([SPIKE], seen) ?? []
  const spikes = first ? [spike] : [spike, ...lower(plan, factor)]
  const ids = spikes.map(({ id }) => id)
  // The others would only show the same again.
  if (firstRuns(ids, seen)?.some(hasNoRecovery)) return spikes
  const sent = first || !seen.runs.has(SPIKE) ? factor : Math.min(factor, MILD_FACTOR)
  const others = [...withDelays(plan, sent, seen), ...withErrors(plan, sent, seen)]
  return [...spikes, ...others.map((one) => ({ ...one, after: [...ids, ...one.after!] }))]
}

/** Sends the requests of the spike in twice the time, which a busy computer may still manage. */
function lower(plan: Plan, spikeFactor: number): Experiment[] {
  const factor = Math.floor(spikeFactor / 2)
  if (factor < 2) return []
  const own = { name: say.names.spike(factor), lengthMs: () => 2 * SPIKE_MS, whyUnmet: whyNoOverload, after: [SPIKE] }
  return [{ ...loaded('spike-lower', plan, factor, []), ...own }]
}

/** Slow dependencies lower the capacity, so queues build up even in a system that has kept up with the spike. */
function withDelays(plan: Plan, factor: number, seen: EarlierResults): Experiment[] {
  const { links, after, earlier } = lastLinks(linkNames(plan.cluster), () => 'slow', plan, seen)
  const id = 'spike-with-delays'
  const delays = links.map((link, at) => {
    const ms = roundToTens(Math.min(DELAY_MS, BELOW * (timeoutMsIn(earlier, link) ?? Infinity)))
    return delayOfAnswers(`${id}-${at + 1}`, { link, ms })
  })
  const name = say.names.spikeWithDelays(factor, calledOn(links))
  return links.length === 0 ? [] : [{ ...loaded(id, plan, factor, delays), name, after }]
}

/** Hundreds of calls fail, which uses up what each failure leaks: a permit, a connection, or a place in a queue. */
function withErrors(plan: Plan, factor: number, seen: EarlierResults): Experiment[] {
  const traitsOn = (link: string) =>
    traitsOf(plan.cluster.services.find(({ name }) => name === endsOf(link)[1])!.speaks)
  const kindOn = (link: string): string => (traitsOn(link).hasStatuses ? 'failing' : 'errors')
  const { links, after } = lastLinks(refusable(countedLinks(plan.cluster), seen), kindOn, plan, seen)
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
  return links.length === 0 ? [] : [{ ...loaded(id, plan, factor, errors), name, after }]
}

/**
 * Returns those of the links that end a chain of them, because their faults reach all links above. A service is left out
 * if the same fault has shown a missing recovery at the usual load, or if no request has met that fault.
 *
 * @param kindOn returns the kind of the experiment with that fault
 */
function lastLinks(all: readonly string[], kindOn: (link: string) => string, plan: Plan, seen: EarlierResults) {
  const used = inUse(all, seen).filter((link) => !isWorker(endsOf(link)[0], plan))
  const last = deepestLinks(used)
  const aloneOn = (link: string): string => `${endsOf(link)[1]}-${kindOn(link)}`
  const after = [...new Set(last.map(aloneOn))]
  const earlier = firstRuns([SPIKE, ...after], seen)
  const isOpen = (link: string): boolean => {
    const [own] = seen.runs.get(aloneOn(link)) ?? []
    return own !== undefined && !hasNoRecovery(own)
  }
  return { links: earlier ? last.filter(isOpen) : last, after, earlier: earlier ?? [] }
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
  after: [],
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
