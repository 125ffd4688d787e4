/** When the processes of services ended or closed their port, and when they were ready again. */
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { Interval } from '../intervals'
import type { TimedEvent, TimedRun } from '../timed-run'
import type { ServicesContext } from './context'

export function exits({ plan, run }: ServicesContext): ServiceFact[] {
  return endsIn(run).flatMap((event): ServiceFact[] => {
    const { node, atMs } = event
    const service = plan.cluster.services.find(({ nodes }) => nodes.includes(node))
    if (service === undefined) return []
    const worker = service.isWorker && { worker: true as const }
    const fact = { service: service.name, kind: 'exited' as const, at_ms: atMs, node, ...worker }
    const backMs = readyAfter(node, atMs, run)
    if (event.kind === 'port-closed')
      return [{ ...fact, code: null, signal: null, port_closed: true, by_lab: false, back_ms: backMs }]
    const { code, signal, expected } = event
    const isSeen = event.pid !== null || event.container !== undefined
    const end = isSeen
      ? { code, signal, ...(event.isOutOfMemory && { out_of_memory: true as const }) }
      : { code: null, signal: null }
    return [{ ...fact, ...end, by_lab: expected, back_ms: backMs }]
  })
}

export type NodeEnd = TimedEvent & { kind: 'node-exited' | 'port-closed' }

/** A process that shuts itself down closes its port first, and exits within this time. */
const SHUTDOWN_MS = 5_000
/** The tap notices within this time that the port of a dead node is closed. */
const NOTICED_MS = 1_500

/** Returns the exits of nodes, and the closings of ports that belong to no exit. */
export function endsIn({ events }: TimedRun): NodeEnd[] {
  const all = events.filter((event): event is NodeEnd => event.kind === 'node-exited' || event.kind === 'port-closed')
  const belongsToExit = ({ node, atMs }: NodeEnd): boolean =>
    all.some((exit) => {
      if (exit.kind !== 'node-exited' || exit.node !== node || exit.expected) return false
      const wasBack = events.some((one) => isReturnOf(node, one) && one.atMs > atMs && one.atMs < exit.atMs)
      return !wasBack && exit.atMs >= atMs - NOTICED_MS && exit.atMs <= atMs + SHUTDOWN_MS
    })
  return all.filter((end) => end.kind === 'node-exited' || !belongsToExit(end))
}

/** Returns the times from each end of a node until it was ready again. A process that is starting may not listen yet. */
export const timesAway = (node: string, run: TimedRun): Interval[] =>
  run.events
    .filter((event) => (event.kind === 'node-exited' || event.kind === 'port-closed') && event.node === node)
    .map(({ atMs }) => ({ fromMs: atMs, toMs: readyAfter(node, atMs, run) ?? Infinity }))

const isReturnOf = (node: string, event: TimedEvent): boolean =>
  (event.kind === 'node-ready' || event.kind === 'port-opened') && event.node === node

const readyAfter = (node: string, afterMs: number, { events, horizonMs }: TimedRun): number | null =>
  events.find((event) => isReturnOf(node, event) && event.atMs > afterMs && event.atMs <= horizonMs)?.atMs ?? null
