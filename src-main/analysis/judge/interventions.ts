/** Collects the connections that the lab has closed, and the graceful stops that did not go as planned. */
import type { Interventions } from '@shared/run/figures/interventions'
import type { EventDetails } from '@shared/run/records/event'

export function interventionsOf(events: readonly EventDetails[]): Interventions {
  const closings = events.filter((event) => event.kind === 'connections-closed')
  const closed = Array.from(Map.groupBy(closings, ({ link, reason }) => `${link} ${reason}`).values(), (alike) => ({
    link: alike[0]!.link,
    reason: alike[0]!.reason,
    connections: alike.reduce((sum, { connections }) => sum + connections, 0),
  }))
  const faults = events.filter((event) => event.kind === 'fault')
  const forced = faults.flatMap(({ id, kills = [] }) =>
    kills.map(({ node, reason, afterMs, stopSignal }) => ({
      fault: id,
      node,
      reason,
      after_ms: afterMs,
      ...(stopSignal && { stop_signal: stopSignal }),
    })),
  )
  const skipped = faults.flatMap(({ id, notStopped }) => (notStopped ? [{ fault: id, nodes: notStopped }] : []))
  return {
    ...(closed.length > 0 && { closed_connections: closed }),
    ...(forced.length > 0 && { forced_stops: forced }),
    ...(skipped.length > 0 && { skipped_stops: skipped }),
  }
}
