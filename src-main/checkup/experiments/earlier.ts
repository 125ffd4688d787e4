/** What earlier runs of a check-up have shown about links and requests. Later experiments are chosen and sized by it. */
import type { Speaks } from '@shared/protocols/protocols'
import type { LinkPeriod, LinkResult } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import { judgedPeriod } from '../judged'
import type { Experiment, EarlierResults, Subject } from './experiment'

/**
 * Returns the first usable run of each of these experiments that has one; null = one of them is not over yet. Later runs
 * are left out, so that a plan stays the same.
 */
export const firstRuns = (ids: readonly string[], { control, runs }: EarlierResults): Report[] | null =>
  control !== null && ids.every((id) => runs.has(id)) ? ids.flatMap((id) => runs.get(id)![0] ?? []) : null

export const linkIn = (report: Report | null | undefined, link: string): LinkResult | undefined =>
  report?.links?.find((one) => one.link === link)

/** Returns the figures of a link during the judged fault of a run. */
export const linkDuring = (report: Report | undefined, link: string): LinkPeriod | undefined =>
  report && judgedPeriod(report, linkIn(report, link)?.periods ?? [])

/** Returns those of the links that requests use without a fault; all of them, as long as that is not known. */
export const inUse = (links: readonly string[], { control }: EarlierResults): string[] =>
  links.filter((link) => !control?.unused_links?.includes(link))

/** Returns the links without those to a broker on which a refusal would hit nothing. */
export const refusable = (links: readonly string[], { control }: EarlierResults): string[] =>
  links.filter((link) => !linkIn(control, link)?.unrefusable)

/** Returns the protocol of the calls to a service, as the run without faults has seen it, or else as it is described. */
export const protocolTo = ({ inbound, service }: Subject, { control }: EarlierResults): Speaks =>
  inbound.flatMap((link) => linkIn(control, link)?.protocol ?? [])[0] ?? service.speaks

/** Whether the links in use carry only feeds. No fault on single calls can act on them. */
export function areOnlyFeeds(links: readonly string[], seen: EarlierResults): boolean {
  const used = inUse(links, seen).map((link) => linkIn(seen.control, link))
  return used.length > 0 && used.every((one) => one?.feed && !(one.periods[0]?.calls ?? one.periods[0]?.sent_bytes))
}

/** Returns the calls on a link for each request of any user, in the baseline or during a fault; null = none was due. */
export function callsPerRequest(report: Report, link: string, fault: string | null): number | null {
  const requests = report.impact
    ?.find((one) => one.fault === fault)
    ?.requests.reduce((sum, one) => sum + one.total - (one.unsent ?? 0), 0)
  const calls = linkIn(report, link)?.periods.find((one) => one.fault === fault)?.calls
  return requests && calls !== undefined ? calls / requests : null
}

/** Returns the timeout that a caller has used on a link in one of these runs, in ms; null = none was seen. */
export const timeoutMsIn = (reports: readonly Report[], link: string): number | null =>
  reports.flatMap((report) => linkDuring(report, link)?.timeout?.ms ?? [])[0] ?? null

type Limit = Pick<ExpectationResult, 'metric' | 'op' | 'link'>

export const hasMissed = (reports: readonly Report[], { metric, op, link }: Limit): boolean =>
  reports.some(({ expectations }) =>
    expectations.some((one) => one.held === false && one.metric === metric && one.op === op && one.link === link),
  )

export const hasNoRecovery = (report: Report): boolean => hasMissed([report], { metric: 'recovery.from_heal' })

/** What users lose while a fault lasts. Damage that outlasts it counts in every experiment. */
const PASSING: readonly string[] = ['unavailability.longest', 'availability', 'response.p90', 'calls', 'connections']

/**
 * Returns an experiment without the limits that a milder fault has broken already. Confirming them again would take runs,
 * and would teach nothing.
 */
export function beyond(reports: readonly Report[], experiment: Experiment): Experiment {
  const isKnown = (one: Limit): boolean => PASSING.includes(one.metric) && hasMissed(reports, one)
  const ids = reports.flatMap(({ expectations }) =>
    expectations.flatMap((one) => (one.fault !== undefined && one.held === false && isKnown(one) ? one.fault : [])),
  )
  return {
    ...experiment,
    expect: (trial) => experiment.expect(trial).filter((one) => !isKnown(one)),
    ...(ids.length > 0 && { knownFrom: [...new Set(ids)] }),
  }
}
