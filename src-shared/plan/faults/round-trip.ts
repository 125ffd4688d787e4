/** How often a round trip meets a one-way delay: this depends on the directions that the fault acts on. */
import type { FaultSpec } from '../plan'
import type { DrawnTarget } from '../schedule'
import { faultOf } from './index'
import type { Path, Stream } from './proxy-calls'
import type { Link } from './shapes'

/**
 * Returns how often a request with its answer on a client path meets the delay. On a link between nodes, each message
 * meets it once.
 */
export const crossingsOf = ({ path, stream }: { path: Path; stream?: Stream }): number =>
  path === 'client' && (stream ?? 'both') === 'both' ? 2 : 1

/** Returns how often a round trip between two nodes meets the delay: twice if both directions are targets. */
export const crossingsOfLink = (links: readonly Link[], { from, to }: Link): number =>
  links.some((link) => link.from === to && link.to === from) ? 2 : 1

/** Returns what a fault adds to a round trip, and between whom; null = it delays no traffic. */
export function addedRoundTrip(
  { fault, values }: Pick<FaultSpec, 'fault' | 'values'>,
  { links, clients }: Pick<DrawnTarget, 'links' | 'clients'>,
): { addedMs: number; between: 'nodes' | 'clients' } | null {
  const oneWayMs = faultOf(fault).delayMs(values)
  if (oneWayMs === 0 || links.length + clients.length === 0) return null
  if (clients.length > 0)
    return { addedMs: crossingsOf(values as { path: Path; stream?: Stream }) * oneWayMs, between: 'clients' }
  return { addedMs: Math.max(...links.map((link) => crossingsOfLink(links, link))) * oneWayMs, between: 'nodes' }
}
