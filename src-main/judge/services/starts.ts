/** What the first start of the services has shown. */
import type { Plan } from '@shared/plan/plan'
import type { FirstStart } from '@shared/run/figures/service-facts'
import { roundToUs } from '../intervals'
import type { SeenLink } from '../links/seen'
import type { TimedRun } from '../timed-run'

/** Returns nothing for a service that the run has not started. */
export function firstStarts({ cluster }: Plan, { events }: TimedRun, links: readonly SeenLink[]): FirstStart[] {
  if (events.some(({ kind }) => kind === 'continued')) return []
  const firstMs = (kind: 'node-started' | 'node-ready', node: string): number =>
    events.find((event) => event.kind === kind && event.node === node && event.atMs <= 0)?.atMs ?? NaN
  return cluster.services.flatMap(({ name, nodes, control }) => {
    const timesMs = nodes.map((node) => firstMs('node-ready', node) - firstMs('node-started', node)).filter(isFinite)
    if (control !== 'signals' || timesMs.length === 0) return []
    const used = links.filter(
      ({ caller, traffic }) =>
        caller.name === name &&
        traffic.some(({ atMs, connections, sentBytes }) => atMs < 0 && connections + sentBytes > 0),
    )
    return { service: name, took_ms: roundToUs(Math.max(...timesMs)), links: used.map(({ link }) => link) }
  })
}
