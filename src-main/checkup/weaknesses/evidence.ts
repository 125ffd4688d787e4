/** Reads from the report of a run what its requests, links and services did. */
import type { Message } from '@shared/languages/text'
import { waitMsOf } from '@shared/result/facts/blame'
import { waitClause } from '@shared/result/words/waits'
import { type Aftermath, LATE, type LinkPeriod, type RequestImpact } from '@shared/run/figures/impact'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { ExpectationResult, Report } from '@shared/run/report'
import { linkDuring, linkIn } from '../experiments/earlier'
import { strayLimit } from '../experiments/expectations'
import { checkOf } from '../experiments/metrics'
import { duringFault, judgedFault } from '../judged'

/** How bad requests ended: too late but right, without an answer while their users waited, or with an error. */
export type RequestEnding = 'late' | 'unanswered' | 'error'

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
export function byLoss(symptoms: readonly ExpectationResult[], report: Report): ExpectationResult[][] {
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

export interface Wait {
  link: string
  period: LinkPeriod
  /** for one request: all attempts that were given up, or else the longest call */
  ms: number
  clause: Message
}

/** Returns how long the caller of a link waited during the fault; null = no long wait was seen. */
export function waitOn(link: string, report: Report): Wait | null {
  const period = linkDuring(report, link)
  const clause = period && waitClause(linkIn(report, link)!, period)
  return period && clause ? { link, period, clause, ms: waitMsOf(period) } : null
}
