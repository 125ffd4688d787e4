/** Says what a check-up breaks at one moment, and where that is on the map of the system. */
import { calleeOf, callerOf, restartedBy } from '@shared/call-by-call/settings'
import type { CheckupProgress } from '@shared/checkup/checkup'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { dials, serviceOf } from '@shared/plan/topology/services'
import { UNNAMED } from '@shared/services/names'
import type { FaultInForce } from '@shared/run/in-force'
import { faultClause } from '../call-by-call/search/sentences'

const say = message.checkupReport.trying

/**
 * Returns undefined if no fault is in force. The text names the latest fault, and counts the other links.
 * @param nameOf returns the name of the experiment that has these entries of a timeline
 */
export function describeTrying(
  faults: readonly FaultInForce[],
  cluster: Plan['cluster'],
  nameOf: (entries: string[]) => Text,
): CheckupProgress['trying'] {
  const last = faults.at(-1)
  if (!last) return undefined
  const places = [...new Set(faults.flatMap((fault) => placesOf(fault, cluster)))]
  switch (last.origin) {
    case 'round': {
      const text = say.onLink(last.kind, callerOf(last.link), calleeOf(last.link))
      return { text: places.length > 1 ? say.andLinks(text, places.length - 1) : text, places }
    }
    case 'attempt':
      return { text: faultClause(last), places }
    case 'timeline':
      return { text: nameOf(faults.flatMap((fault) => (fault.origin === 'timeline' ? fault.id : []))), places }
  }
}

function placesOf(fault: FaultInForce, cluster: Plan['cluster']): string[] {
  if (fault.origin === 'round') return [fault.link]
  if (fault.origin === 'attempt') return [restartedBy(fault) ?? fault.link]
  const serviceName = (node: string): string => serviceOf(cluster, node)?.name ?? UNNAMED
  const boxOf = (node: string): string => (serviceName(node) === UNNAMED ? node : serviceName(node))
  // The map has a link only from a caller to the service that it calls. Other links are shown at their nodes.
  const onLinks = fault.at.links.flatMap(({ from, to }) => {
    if (serviceName(from) === serviceName(to)) return (fault.nodes.length > 0 ? fault.nodes : [from, to]).map(boxOf)
    return dials(cluster, from, to) ? `${boxOf(from)}->${boxOf(to)}` : `${boxOf(to)}->${boxOf(from)}`
  })
  return [...[...fault.at.nodes, ...fault.at.clients].map(boxOf), ...onLinks]
}
