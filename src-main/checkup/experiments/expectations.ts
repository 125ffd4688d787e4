/** The expectations that experiments share. */
import { has } from '@shared/plan/capabilities'
import { totalRatePerS } from '@shared/plan/load/loads'
import { requestsSent } from '@shared/workload/workload'
import { formatDuration } from '@shared/yaml/units'
import { deriveProcessFacts } from '@shared/result/facts/facts'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import { canRead, feedsIn, promisesOf } from '../base-plan'
import { isBystander } from '../facts/uses'
import type { Basis, TimedExperiment } from './experiment'
import { getsWrongAnswers } from './measured'
import { checkOf, type Written } from './metrics'

/**
 * Returns the names of the checks that the experiments expect. One that nobody has written is among them only if writes
 * have to be kept, and if it was ok without a fault.
 */
export function expectedChecks({ plan, description, control }: Basis): string[] {
  const sent = requestsSent(plan).map(({ name }) => name)
  const wasOk = (check: string): boolean => control !== null && checkOf({ check }, control)?.verdict === 'ok'
  return (plan.workload.checks ?? [])
    .filter(({ name, each, isImplied }) =>
      isImplied
        ? promisesOf(description).keepsWrites && wasOk(name)
        : each === undefined || sent.includes(each) || wasOk(name),
    )
    .map(({ name }) => name)
}

/** Returns the expectations on the data. */
export function dataKept(basis: Basis): Written[] {
  const { plan, description } = basis
  const { keepsWrites, freshReads } = promisesOf(description)
  const isChecked = has(plan, 'register') && (description === null || canRead(description))
  return [
    ...(isChecked && keepsWrites ? [{ metric: 'lost_writes', is: '== 0' } as const] : []),
    ...(isChecked && freshReads ? [{ metric: 'linearizable', is: 'ok' } as const] : []),
    ...expectedChecks(basis).map((check): Written => ({ metric: 'check', check, is: 'ok' })),
  ]
}

/** Returns what every fault has to leave intact: the data, the recovery, and answers that are right. */
export function always(trial: TimedExperiment): Written[] {
  const { fault, returnMs } = trial
  return [
    ...dataKept(trial),
    { metric: 'recovery.from_heal', fault, is: atMost(returnMs) },
    ...alwaysRight(trial).map((op): Written => ({ metric: 'wrong_answers', fault, op, is: '== 0' })),
    ...processesGoOn(trial),
  ]
}

/** Users may not notice that a replica has died, that a worker is stuck, or that a feed has stopped. */
function processesGoOn({ plan, control, fault, returnMs }: TimedExperiment): Written[] {
  if (!has(plan, 'services')) return []
  const exitsAnyway = control && deriveProcessFacts(control).exits.length > 0
  const hasWorker = plan.cluster.services.some(({ isWorker, calls }) => isWorker && calls.length > 0)
  return [
    ...(exitsAnyway ? [] : [{ metric: 'exits.final', fault, is: '== 0' } as const]),
    ...(hasWorker ? [{ metric: 'workers.resumed', fault, is: atMost(returnMs) } as const] : []),
    ...(feedsIn(control).length > 0 ? [{ metric: 'feeds.resumed', fault, is: atMost(returnMs) } as const] : []),
  ]
}

/**
 * Returns the expectations without those that single requests have judged: retries, and what the requests get that use
 * the broken service.
 *
 * @param service null = the fault is on no single service
 */
export function withoutMeasured(all: readonly Written[], service: string | null, { timeouts }: Basis): Written[] {
  if (timeouts === null) return [...all]
  return all.filter(({ metric, op }) => {
    if (op === undefined) return !['calls', 'early_retries', 'abandoned_calls'].includes(metric)
    if (metric === 'wrong_answers') return !getsWrongAnswers(op, timeouts)
    return service !== null && isBystander(timeouts, op, service)
  })
}

/** Returns the requests that are judged separately: those of each name, or else those of the users. */
export const requestScopes = ({ plan }: Basis): Pick<Written, 'op' | 'group'>[] =>
  has(plan, 'named-requests') ? requestsSent(plan).map(({ name }) => ({ op: name })) : [{ group: plan.loads[0]!.name }]

/** Returns, for each scope, that no outage is longer than promised. */
export const shortOutages = (trial: TimedExperiment): Written[] =>
  requestScopes(trial).map((one) => ({
    metric: 'unavailability.longest',
    fault: trial.fault,
    ...one,
    is: atMost(promisesOf(trial.description).outageMs),
  }))

/** Returns the requests that got no wrong answer without a fault. For the others, one would say nothing about a fault. */
function alwaysRight({ plan, control }: Basis): string[] {
  const wasWrong = (op: string): boolean =>
    control?.by_request?.some(({ name, errors }) => name === op && errors.some(isWrongAnswer)) ?? false
  const names = has(plan, 'named-requests') ? requestsSent(plan).map(({ name }) => name) : []
  return names.filter((name) => !wasWrong(name))
}

/**
 * Returns how many of these requests can be bad without a fault to blame: a single one, or the usual number and three
 * standard deviations.
 *
 * @param usual the ratio of good ones without a fault
 */
export function strayLimit(requests: number, usual: number): number {
  const expected = requests * (1 - usual)
  return Math.max(1.5, expected + 3 * Math.sqrt(expected))
}

/** Returns the limit for a request that has to go on working. No promise allows it more than stray failures. */
export function leastGood(op: string, faultMs: number, { plan, control }: Basis): string {
  const own = control?.by_request?.find(({ name }) => name === op)
  const share = own && control?.requests ? own.requests.total / control.requests.total : 1 / requestsSent(plan).length
  const perS = control?.goodput?.asked_per_s ?? totalRatePerS(plan)
  const requests = Math.max(1, (share * perS * faultMs) / 1_000)
  const least = Math.max(0, 1 - strayLimit(requests, own?.availability.requests ?? 1) / requests)
  return `>= ${Math.floor(least * 1_000) / 10}%`
}

export const atMost = (ms: number): string => `<= ${formatDuration(ms)}`
