/** Collects the connections that the lab has closed, the graceful stops that did not go as planned, and the lab's failovers. */
import { faultOf } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import type { Interventions } from '@shared/run/figures/interventions'
import type { EventDetails } from '@shared/run/records/event'
import type { FaultResult } from '@shared/run/report'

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
  const drops = faults.flatMap(({ id, closesAtEnd }) => (closesAtEnd ? id : []))
  return {
    ...(closed.length > 0 && { closed_connections: closed }),
    ...(drops.length > 0 && { closing_drops: drops }),
    ...(forced.length > 0 && { forced_stops: forced }),
    ...(skipped.length > 0 && { skipped_stops: skipped }),
  }
}

/** A container sees one address for all replicas of a service. Without the lab, it would have to choose among them. */
export function failoversOf(
  { cluster, timeline }: Plan,
  faults: readonly Pick<FaultResult, 'id' | 'fault' | 'targets'>[],
): Interventions {
  const { services, nodes } = cluster
  const links = services.flatMap((caller) =>
    services.flatMap((called) => (caller.isContainer && caller.calls.includes(called.name) ? { caller, called } : [])),
  )
  const failovers = faults.flatMap(({ id, fault, targets }) =>
    links.flatMap(({ caller, called }) => {
      const replicas = called.nodes.filter((node) => !nodes.some((one) => one.id === node && one.spare))
      const namesOf = (to: string) => [to, ...caller.nodes.flatMap((from) => [`${from}->${to}`, `${to}->${from}`])]
      const hit = replicas.filter((node) => namesOf(node).some((name) => targets.includes(name))).length
      const values = timeline.find((spec) => spec.id === id)?.values ?? {}
      const leavesSome = hit > 0 && Math.min(hit, faultOf(fault).outAtOnce(values)) < replicas.length
      return leavesSome ? { fault: id, link: `${caller.name}->${called.name}` } : []
    }),
  )
  return failovers.length > 0 ? { lab_failovers: failovers } : {}
}
