/** What earlier runs under load have shown about links and requests. */
import type { Speaks } from '@shared/protocols/protocols'
import type { LinkPeriod, LinkResult } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import { judgedPeriod } from '../judged'
import type { EarlierResults, Subject } from './experiment'
import { type CheckedMetric, FINDING_OF } from './metrics'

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

/** Whether a run has shown damage that outlasts its fault. */
export const hasLastingDamage = ({ expectations }: Report): boolean =>
  expectations.some(({ metric, held }) => held === false && FINDING_OF[metric as CheckedMetric] === 'no-recovery')

/** Whether one of these experiments on a service has left lasting damage, which a harsher fault would only show again. */
export const isKnownToLast = (service: string, names: readonly string[], { runs }: EarlierResults): boolean =>
  names.some((name) => runs.get(`${service}-${name}`)?.some(hasLastingDamage))
