/** The limits on what services send each other during a fault: retry storms, early retries, and calls for nobody. */
import { countedLinks, httpLinks } from '@shared/plan/capabilities'
import { sendable } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import { endsOf } from '@shared/vocabulary/links'
import { callsPerRequest, linkIn } from './earlier'
import type { Written } from './metrics'
import type { Basis, TimedExperiment } from './experiment'

/** Three retries are common. More calls than that, relative to the run without a fault, are a retry storm. */
const CALLS_FACTOR_MAX = 5
/** Drivers retry by themselves, and a failed statement is followed by others, such as a `ROLLBACK` or a cache's `SET`. */
const STATEMENTS_FACTOR_MAX = 10
/** With fewer calls in the baseline, their usual number is a matter of chance. */
const CALLS_MIN = 10
/** The records of a call at the edge of a fault can mislead. */
const EARLY_RETRIES_MAX = 1
const ABANDONED_CALLS_MAX = 2

/** Whether a short fault would meet few calls on a link, as behind a cache. */
export const isRare = (link: string, { control }: Pick<Basis, 'control'>): boolean =>
  (linkIn(control, link)?.periods[0]?.calls ?? Infinity) < CALLS_MIN

/** Returns the calls for each request of any user on the links that were in regular use without a fault. */
export const usualCalls = ({ plan, control }: Pick<Basis, 'plan' | 'control'>): [link: string, calls: number][] =>
  countedLinks(plan.cluster).flatMap((link) => {
    const calls = control && callsPerRequest(control, link, null)
    return calls && linkIn(control, link)!.periods[0]!.calls! >= CALLS_MIN ? [[link, calls] as [string, number]] : []
  })

/**
 * Returns that no link carries a retry storm while a service is broken.
 *
 * @param isCut no call reaches the service. Attempts on its links can't be counted then, so a limit could never hold
 */
export function noStorms(service: string, isCut: boolean, trial: TimedExperiment): Written[] {
  const http = httpLinks(trial.plan.cluster)
  return usualCalls(trial).flatMap(([link, calls]): Written[] => {
    const isBroken = endsOf(link)[1] === service
    const limit = (metric: Written['metric'], most: number): Written => ({
      ...{ metric, fault: trial.fault, during: 'fault', link },
      is: `<= ${Number(most.toPrecision(2))}`,
    })
    if (isBroken && isCut) return []
    if (http.includes(link)) return [limit('calls', CALLS_FACTOR_MAX * calls)]
    // Another database may take over the work of the broken service, and a cache in front of this one no longer fills.
    const most = STATEMENTS_FACTOR_MAX * Math.max(calls, shareOfUsers(link, trial))
    return isBroken ? [limit('calls', most), limit('connections', most)] : []
  })
}

/** Returns the share of all requests that use a link, or 1 if that is not known. */
function shareOfUsers(link: string, { control }: Basis): number {
  const all = control?.impact?.[0]?.requests.reduce((sum, { total }) => sum + total, 0)
  return all ? (linkIn(control, link)?.periods[0]?.requests ?? all) / all : 1
}

/** Returns that no caller on these links repeats a call before it may. */
export const noEarlyRetries = (links: readonly string[], trial: TimedExperiment): Written[] =>
  regular(links, trial)
    .filter((link) => isCalled(link, trial) || hasUsers(link, trial.plan))
    .map((link) => ({ metric: 'early_retries', fault: trial.fault, link, is: `<= ${EARLY_RETRIES_MAX}` }))

/** Returns that no caller on these links goes on waiting when its own callers have given up. */
export const noAbandonedCalls = (links: readonly string[], trial: TimedExperiment): Written[] =>
  regular(links, trial)
    .filter((link) => isCalled(link, trial))
    .map((link) => ({ metric: 'abandoned_calls', fault: trial.fault, link, is: `<= ${ABANDONED_CALLS_MAX}` }))

const regular = (links: readonly string[], basis: Basis): string[] =>
  usualCalls(basis).flatMap(([link]) => (links.includes(link) ? link : []))

/** Whether the caller of a link regularly gets HTTP calls from other services. */
const isCalled = (link: string, basis: Basis): boolean =>
  regular(httpLinks(basis.plan.cluster), basis).some((other) => endsOf(other)[1] === endsOf(link)[0])

const hasUsers = (link: string, { workload, loads }: Plan): boolean =>
  sendable(workload.requests, loads).some(({ to }) => to === endsOf(link)[0])
