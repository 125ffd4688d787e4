/** When the processes of services ended, and when they were ready again. */
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { Interval } from '../intervals'
import type { TimedRun } from '../timed-run'
import type { Scene } from './scene'

export function exits({ plan, run }: Scene): ServiceFact[] {
  return run.events.flatMap((event): ServiceFact[] => {
    if (event.kind !== 'node-exited') return []
    const { node, atMs, code, signal, expected } = event
    const service = plan.cluster.services.find(({ nodes }) => nodes.includes(node))
    if (service === undefined) return []
    const isSeen = event.pid !== null || event.container !== undefined
    const end = isSeen
      ? { code, signal, ...(event.isOutOfMemory && { out_of_memory: true as const }) }
      : { code: null, signal: null }
    const backMs = readyAfter(node, atMs, run)
    return [{ service: service.name, kind: 'exited', at_ms: atMs, node, ...end, by_lab: expected, back_ms: backMs }]
  })
}

/** Returns the times from each exit of a node until it was ready again. A process that is starting may not listen yet. */
export const timesAway = (node: string, run: TimedRun): Interval[] =>
  run.events
    .filter((event) => event.kind === 'node-exited' && event.node === node)
    .map(({ atMs }) => ({ fromMs: atMs, toMs: readyAfter(node, atMs, run) ?? Infinity }))

const readyAfter = (node: string, afterMs: number, { events, horizonMs }: TimedRun): number | null =>
  events.find(
    (event) => event.kind === 'node-ready' && event.node === node && event.atMs > afterMs && event.atMs <= horizonMs,
  )?.atMs ?? null
