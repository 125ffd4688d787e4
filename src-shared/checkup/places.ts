/** Says where a weakness stands on the map of its system. */
import { calleeOf, callerOf } from '../call-by-call/settings'
import { linkNames } from '../plan/topology/services'
import type { CallGraph } from '../services/service'
import type { Weakness } from './weaknesses'

/**
 * Returns the name of its link or its service. If the map lacks that, as for the link of the users, it stands at an end
 * of the link, or else where the requests arrive. So no weakness is missing from a map.
 */
export function placeOf({ link, service }: Pick<Weakness, 'link' | 'service'>, graph: CallGraph): string {
  if (link !== undefined && linkNames(graph).includes(link)) return link
  const [nearest] = [service, link && callerOf(link), link && calleeOf(link)].flatMap((wanted) =>
    graph.services.filter(({ name, nodes }) => name === wanted || nodes.some((id) => id === wanted)),
  )
  return nearest?.name ?? graph.entries[0] ?? graph.services[0]!.name
}
