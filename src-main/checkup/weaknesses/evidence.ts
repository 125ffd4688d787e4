/** Reads from the report of a run what its requests, links and services did. */
import type { LoggedError } from '@shared/logged-error'
import type { Message } from '@shared/languages/text'
import { waitMsOf } from '@shared/result/facts/blame'
import { waitClause } from '@shared/result/words/waits'
import { type Aftermath, LATE, type RequestImpact } from '@shared/run/figures/impact'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { LinkUse } from '@shared/timeouts/timeouts'
import { linkDuring, linkIn } from '../experiments/earlier'
import { strayLimit } from '../experiments/expectations'
import type { Basis } from '../experiments/experiment'
import { checkOf, findingOf } from '../experiments/metrics'
import { hasGotBy } from '../facts/fact'
import { isBystander } from '../facts/uses'
import { duringFault, judgedFault } from '../judged'
import { canReach } from '../paths'
import { type Case, type Symptom, withMetric } from './cause'

/** How bad requests ended: too late but right, without an answer while their users waited, or with an error. */
type RequestEnding = 'late' | 'unanswered' | 'error'

export const endingOf = ({ error }: RequestImpact): RequestEnding =>
  error?.error === LATE
    ? 'late'
    : error?.error.endsWith('timeout') && error.status === undefined
      ? 'unanswered'
      : 'error'

export const badRequestShare = ({ good, total }: RequestImpact): number => (total === 0 ? 0 : 1 - good / total)

/** A request that fails this often fails as a rule. */
export const MOST = 0.8

export const isHurt = ({ good, total }: RequestImpact): boolean => total - good > strayLimit(total, 1)

export const aftermathIn = (report: Report): Aftermath | undefined =>
  report.aftermath?.find(({ fault }) => fault === judgedFault(report)?.id)

/** Returns the requests that still failed after the fault, the worst first. */
export const stillFailing = (report: Report): RequestImpact[] => {
  const hurt = hurtAfterwards(report)
  // The others may only have shared the first moments.
  return hurt.filter((one) => badRequestShare(one) >= badRequestShare(hurt[0]!) / 2)
}

/** Returns all requests that fail after the fault, the worst first. */
export const hurtAfterwards = (report: Report): RequestImpact[] =>
  (aftermathIn(report)?.requests ?? []).filter(isHurt).sort((a, b) => badRequestShare(b) - badRequestShare(a))

/** A request that a proxy in front ends after this time has waited too. */
export const WAIT_MS_MIN = 1_000
/** PostgreSQL refuses all statements in a transaction that has failed. */
export const IN_FAILED_TRANSACTION = '25P02'

/** Whether the first of these requests waits, instead of failing at once. */
export const areWaiting = ([worst]: readonly RequestImpact[]): boolean =>
  worst !== undefined && (endingOf(worst) !== 'error' || (worst.response_ms.p50 ?? 0) >= WAIT_MS_MIN)

/** Returns the checks that miss the effect of a request. */
export const missingEffects = (one: Case): Symptom[] =>
  withMetric(one, 'check').filter((check) => findingOf(check, one.report) !== 'done-twice')

export const symptomNames = (symptoms: readonly ExpectationResult[]): string[] => [
  ...new Set(symptoms.flatMap(({ op }) => op ?? [])),
]

/** Returns the requests that these symptoms are about. */
export function affectedRequests(symptoms: readonly ExpectationResult[], report: Report): RequestImpact[] {
  const names = symptomNames(symptoms)
  const after = symptoms.some(({ metric }) => metric === 'recovery.from_heal') ? stillFailing(report) : []
  const during = duringFault(report).filter(
    ({ name }) => names.includes(name) && !after.some((one) => one.name === name),
  )
  return [...after, ...during]
}

/** Puts violated checks together that miss the same requests, with the largest loss first. Other symptoms are one group. */
export function byLoss(symptoms: readonly Symptom[], report: Report): Symptom[][] {
  const sizeOf = ([first]: ExpectationResult[]): number => checkOf(first!, report)?.violations ?? 0
  const groups = Map.groupBy(symptoms, (symptom) => {
    const check = checkOf(symptom, report)
    return check?.around.length ? JSON.stringify([check.each, check.around]) : symptom.check
  })
  return [...groups.values()].sort((a, b) => sizeOf(b) - sizeOf(a))
}

/** Returns what the services did from the start of the judged fault until the next one. */
export function factsOf<K extends ServiceFact['kind']>(report: Report, kind: K): Extract<ServiceFact, { kind: K }>[] {
  const fromMs = judgedFault(report)?.requested_ms ?? 0
  return (report.service_facts ?? [])
    .flatMap(({ facts }) => facts)
    .filter((fact): fact is Extract<ServiceFact, { kind: K }> => fact.kind === kind && fact.at_ms >= fromMs)
}

/** Returns the stack trace that a service has logged since the fault, and never before it. */
export const traceOf = (service: string, report: Report): LoggedError | undefined =>
  factsOf(report, 'logged').findLast((fact) => fact.service === service && fact.trace)?.trace

export interface Wait {
  /** for one request: all attempts that were given up, or else the longest call */
  ms: number
  clause: Message
}

/** Returns how long the caller of a link waited during the fault; null = no long wait was seen. */
export function waitOn(link: string, report: Report): Wait | null {
  const period = linkDuring(report, link)
  const clause = period && waitClause(linkIn(report, link)!, period)
  return period && clause ? { clause, ms: waitMsOf(period) } : null
}

/** Returns the service that gets a request; undefined = the system has only one. */
export const entryOf = (request: string, { plan }: Basis): string | undefined =>
  plan.workload.requests.find(({ name }) => name === request)?.to ?? undefined

/** Returns the links of a request's calls in their order; null = no single request has shown them. */
export const callOrder = (request: string | undefined, { timeouts }: Basis): string[] | null =>
  timeouts?.requests.find(({ name }) => name === request)?.calls.map(({ link }) => link) ?? null

/** Whether a request may use a link. One that no request was seen to use may serve any, as a feed does. */
export function usesLink(request: string | undefined, link: string, basis: Basis): boolean {
  const isUsed = basis.timeouts?.requests.some(({ calls }) => calls.some((call) => call.link === link))
  return !isUsed || (callOrder(request, basis)?.includes(link) ?? true)
}

/** Whether a request may be sent to a service, or cause calls to it. */
export const usesService = (request: string, service: string, { plan, timeouts }: Basis): boolean =>
  canReach(request, service, plan) && !(timeouts && isBystander(timeouts, request, service))

/** Whether single requests got good answers while the calls on a link failed. @param request absent = all that use it */
export function getsByWithout(link: string, { timeouts }: Basis, request?: string): boolean {
  const uses = (timeouts?.uses ?? []).filter((use) => use.link === link && use.request === (request ?? use.request))
  const isGood = ({ after: { reset }, is_late }: LinkUse): boolean => !is_late && reset !== undefined && hasGotBy(reset)
  return uses.length > 0 && uses.every(isGood)
}
