/**
 * Where `mode: drop` makes new connections hang. That takes an address that only one link uses. Each client path has
 * one, and so has each link between services or between Faultline's own nodes. Members of other clusters all reach a
 * peer at the same one.
 */
import { message } from '../../languages/message'
import { has } from '../capabilities'
import type { Path } from '../faults/proxy-calls'
import type { FaultValues, Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { MONKEY } from '../time/unfold'

/** Returns the paths whose links have addresses of their own. */
export const pathsWithOwnAddresses = (plan: Plan): Path[] =>
  has(plan, 'link-addresses') ? ['client', 'peer'] : ['client']

const dropsOn = (path: Path, { values }: { values: FaultValues }): boolean =>
  values['mode'] === 'drop' && values['path'] === path

/** Returns the paths on which a fault of the plan makes new connections hang. */
export const pathsThatHang = (plan: Plan): Path[] =>
  pathsWithOwnAddresses(plan).filter((path) =>
    [...plan.timeline, ...(plan.monkey?.faults ?? [])].some((fault) => dropsOn(path, fault)),
  )

/** Warns about the first fault under which connections still open. */
export function checkDrops(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (pathsWithOwnAddresses(plan).includes('peer')) return
  const entry = plan.timeline.find((fault) => dropsOn('peer', fault))
  if (!entry && !plan.monkey?.faults.some((fault) => dropsOn('peer', fault))) return
  source.warn(entry ? `${entryPaths.get(entry.id)!}.mode` : MONKEY, message.lab.fault.stillOpens)
}
