/** The experiment that breaks a fallback too: a link that has taken over while a dependency was down. */
import { message } from '@shared/languages/message'
import { linkNames } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import { MARGIN_MS } from '../base-plan'
import { isWorker, linksTowards } from '../paths'
import { callsTo, without } from './dependencies'
import type { ExperimentFault, Family } from './experiment'
import { afterFacts, reactionsOn } from './measured'

/** With both gone, any request may fail. It must not hang or get a wrong answer, and the system has to recover. */
export const withoutFallback: Family = (subject, seen) => {
  const { service, inbound, plan } = subject
  // A worker that puts its jobs back calls its queue more often, which is no fallback.
  const above = linksTowards(service.name, plan)
    .map((link) => endsOf(link)[0])
    .filter((name) => !isWorker(name, plan))
  const ofCallers = linkNames(plan.cluster).filter((link) => above.includes(endsOf(link)[0]))
  const beside = ofCallers.filter((link) => !above.includes(endsOf(link)[1]) && !inbound.includes(link))
  const taken = inbound.flatMap((link) => reactionsOn(link, seen)).flatMap((reaction) => reaction.fallbacks)
  const known = beside.filter((link) => taken.some((call) => call.link === link))
  // Without a known fallback, a link that no request uses is the likeliest one.
  const guess = beside.find((link) => seen.control?.unused_links?.includes(link)) ?? beside[0]
  if (guess === undefined) return []
  const fallbacks = known.length > 0 ? known : [guess]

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
    {
      id,
      name: message.linkExperiments.names.fallback(service.name, seen.control ? fallbacks : []),
      kind: 'fallback',
      service: endsOf(fallbacks[0]!)[1],
      link: fallbacks[0]!,
      entries: [first, ...silent],
      demand: { kind: 'recovery' },
      lengthMs,
      expect: (trial) =>
        expect(trial).filter(({ metric }) => !['availability', 'unavailability.longest', 'calls'].includes(metric)),
      links: inbound,
      ...afterFacts(subject),
      onlyIfNamed: true,
    },
  ]
}
