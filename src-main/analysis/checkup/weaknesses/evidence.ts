/** Reads from the report of a run what its requests, links and services did, and puts that into sentences. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { linkNames, reachedFrom } from '@shared/plan/topology/services'
import { waitClause } from '@shared/result/words/waits'
import { type Aftermath, endsOf, LATE, type LinkPeriod, type RequestImpact } from '@shared/run/figures/impact'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { ExpectationResult, Report } from '@shared/run/report'
import { linkDuring, linkIn } from '../experiments/earlier'
import { strayLimit } from '../experiments/expectations'
import { duringFault, judgedFault } from '../judged'
import { noticedFor } from '../sentences'
import { type Case, namesOf } from './cause'

const say = message.weaknesses.seen

/** How bad requests ended: too late but right, without an answer while their users waited, or with an error. */
export type Ending = 'late' | 'unanswered' | 'error'

export const endingOf = ({ error }: RequestImpact): Ending =>
  error?.error === LATE
    ? 'late'
    : error?.error.endsWith('timeout') && error.status === undefined
      ? 'unanswered'
      : 'error'

export const badShareOf = ({ good, total }: RequestImpact): number => (total === 0 ? 0 : 1 - good / total)

export const isHurt = ({ good, total }: RequestImpact): boolean => total - good > strayLimit(total, 1)

export const aftermathIn = (report: Report): Aftermath | undefined =>
  report.aftermath?.find(({ fault }) => fault === judgedFault(report)?.id)

/** Returns the requests that still failed after the fault, the worst first. */
export const stillFailing = (report: Report): RequestImpact[] => {
  const hurt = (aftermathIn(report)?.requests ?? []).filter(isHurt).sort((a, b) => badShareOf(b) - badShareOf(a))
  // The others may only have shared the first moments.
  return hurt.filter((one) => badShareOf(one) >= badShareOf(hurt[0]!) / 2)
}

/** Returns the requests that these symptoms are about. */
export function sufferersOf(symptoms: readonly ExpectationResult[], report: Report): RequestImpact[] {
  const names = namesOf(symptoms)
  const after = symptoms.some(({ metric }) => metric === 'recovery.from_heal') ? stillFailing(report) : []
  const during = duringFault(report).filter(
    ({ name }) => names.includes(name) && !after.some((one) => one.name === name),
  )
  return [...after, ...during]
}

/** Returns what the services did from the start of the judged fault until the next one. */
export function factsOf<K extends ServiceFact['kind']>(report: Report, kind: K): Extract<ServiceFact, { kind: K }>[] {
  const fromMs = judgedFault(report)?.requested_ms ?? 0
  return (report.service_facts ?? [])
    .flatMap(({ facts }) => facts)
    .filter((fact): fact is Extract<ServiceFact, { kind: K }> => fact.kind === kind && fact.at_ms >= fromMs)
}

/** Returns the links on the way to a service, those that end at it first. */
export function linksTowards(service: string, { cluster }: Plan): string[] {
  const above = new Set([service])
  const links: string[] = []
  for (const called of above)
    for (const link of linkNames(cluster).filter((one) => endsOf(one)[1] === called)) {
      links.push(link)
      above.add(endsOf(link)[0])
    }
  return links
}

/** Whether the calls of a request can lead to a service. */
export function canReach(request: string, service: string, { cluster, workload }: Plan): boolean {
  const to = workload.requests.find(({ name }) => name === request)?.to ?? null
  const starts = cluster.services.filter(({ name }) => to === null || name === to)
  return [...reachedFrom(cluster, starts)].some(({ name }) => name === service)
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
  if (!period || !clause) return null
  const { timeout, waited_ms: waitedMs } = period
  return { link, period, clause, ms: timeout ? timeout.ms * (timeout.times ?? 1) : waitedMs! }
}

/** Says what became of requests, with one sentence for those that had the same error. */
export function outcomesOf(requests: readonly RequestImpact[]): Message[] {
  const alike = Map.groupBy(
    requests.filter(({ error }) => error !== undefined),
    ({ error }) => error!.error,
  )
  return [...alike.values()].slice(0, ERRORS_MAX).map((same) => {
    const shares = same.map(badShareOf)
    const names = same.map(({ name }) => name)
    return say.during(names, Math.min(...shares), Math.max(...shares), endingOf(same[0]!), same[0]!.error!.error)
  })
}

const ERRORS_MAX = 3

/** Says what became of the requests of these symptoms; without named requests, what users would notice. */
export function sufferingOf(symptoms: readonly ExpectationResult[], { report, basis }: Case): Message[] {
  const outcomes = outcomesOf(sufferersOf(symptoms, report))
  const rest = symptoms.filter(({ op }) => op === undefined || outcomes.length === 0)
  return [...outcomes, ...(rest.length > 0 ? [noticedFor(rest, report, basis)] : [])]
}

/** Says how requests fared after the fault had ended. */
export function aftermathOf(symptoms: readonly ExpectationResult[], { report, basis }: Case): Message[] {
  const after = aftermathIn(report)
  const alike = Map.groupBy(stillFailing(report), ({ error }) => error!.error)
  if (after === undefined || alike.size === 0) return [noticedFor(symptoms, report, basis)]
  const isOver = judgedFault(report)!.restored_ms !== null
  return [...alike.values()].slice(0, ERRORS_MAX).map((same) => {
    const names = same.map(({ name }) => name)
    const isAll = same.every((one) => badShareOf(one) >= MOST)
    return say.after(names, isAll, after.to_ms - after.from_ms, isOver, endingOf(same[0]!), same[0]!.error!.error)
  })
}

/** A request that fails this often fails as a rule. */
export const MOST = 0.8
const LINE_CHARS_MAX = 160

/** Quotes the most telling log line of a service that is new since the baseline, if there is one. */
export function newLineOf(service: string, report: Report): Message[] {
  const text = factsOf(report, 'logged').find((fact) => fact.service === service)?.text
  if (text === undefined) return []
  return [say.logged(service, text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text)]
}

/** Returns a sentence that says which experiment the next ones are about. */
export const situationOf = ({ experiment }: Pick<Case, 'experiment'>): Message => say.situation(experiment.name)

/** Names the experiment, and says what users would notice of these symptoms. */
export const plainly = (symptoms: readonly ExpectationResult[], one: Case): Message[] => [
  situationOf(one),
  noticedFor(symptoms, one.report, one.basis),
]
