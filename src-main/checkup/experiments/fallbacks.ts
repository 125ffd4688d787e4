/** The experiment that breaks a fallback too: a link that has taken over while a dependency was down. */
import { message } from '@shared/languages/message'
import { linkNames } from '@shared/plan/topology/services'
import { endsOf } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import { MARGIN_MS } from '../base-plan'
import { judgedFault } from '../judged'
import { isWorker, linksTowards } from '../paths'
import { CALLS_MIN } from './call-limits'
import { callsTo, without } from './dependencies'
import { beyond, callsPerRequest, firstRuns, hasNoRecovery, inUse, linkDuring } from './earlier'
import type { ExperimentFault, Family } from './experiment'

/** A link has taken over if it carries this many times its usual calls, and more than chance explains. */
const CALLS_FACTOR_MIN = 1.6

/** With both gone, any request may fail. It must not hang or get a wrong answer, and the system has to recover. */
export const withoutFallback: Family = (subject, seen) => {
  const { service, inbound, plan } = subject
  // A worker that puts its jobs back calls its queue more often, which is no fallback.
  const above = linksTowards(service.name, plan)
    .map((link) => endsOf(link)[0])
    .filter((name) => !isWorker(name, plan))
  const ofCallers = linkNames(plan.cluster).filter((link) => above.includes(endsOf(link)[0]))
  const beside = ofCallers.filter((link) => !above.includes(endsOf(link)[1]) && !inbound.includes(link))
  const after = [`${service.name}-down`]
  const earlier = firstRuns(after, seen)
  const hasTakenOver = (link: string): boolean => earlier!.some((down) => hasMoreCalls(link, down, seen.control!))
  // A request that is repeated as a whole adds calls to all its links.
  const isRepeated = earlier !== null && ofCallers.some((link) => above.includes(endsOf(link)[1]) && hasTakenOver(link))
  const fallbacks = earlier
    ? beside.filter((link) => hasTakenOver(link) && !(isRepeated && inUse([link], seen).length > 0))
    : beside.slice(0, 1)
  if (fallbacks.length === 0 || inUse(inbound, seen).length === 0 || earlier?.some(hasNoRecovery)) return []

  const id = `${service.name}-fallback`
  const { lengthMs, expect } = without(service.name, true)
  const first: ExperimentFault = {
    id: `${id}-cause`,
    keys: { fault: 'partition', target: callsTo(subject), mode: 'refuse' },
  }
  // The lab sees the calls that a stall holds up. It would not see attempts to connect under a drop.
  const silent = fallbacks.map((target, at): ExperimentFault => ({
    id: at === 0 ? id : `${id}-${at + 1}`,
    keys: { fault: 'partition', target, mode: 'stall' },
    atMs: MARGIN_MS,
  }))
  return [
    beyond(earlier ?? [], {
      id,
      name: message.linkExperiments.names.fallback(service.name, earlier ? fallbacks : []),
      kind: 'fallback',
      service: endsOf(fallbacks[0]!)[1],
      link: fallbacks[0]!,
      entries: [first, ...silent],
      demand: { kind: 'recovery' },
      lengthMs,
      expect: (trial) =>
        expect(trial).filter(({ metric }) => !['availability', 'unavailability.longest', 'calls'].includes(metric)),
      links: inbound,
      after,
    }),
  ]
}

function hasMoreCalls(link: string, report: Report, control: Report): boolean {
  if (control.unused_links?.includes(link)) return report.unused_links?.includes(link) === false
  const usual = callsPerRequest(control, link, null)
  const during = callsPerRequest(report, link, judgedFault(report)!.id)
  const calls = linkDuring(report, link)?.calls ?? 0
  return usual !== null && during !== null && calls >= CALLS_MIN && during >= CALLS_FACTOR_MIN * usual
}
