/** The calls of faults that act on node processes: stop, start and signal them, or set a failpoint inside them. */
import type { Failpoint } from './failpoint'
import type { AwaitedState, Call } from '../schedule'
import type { FaultCalls, FaultContext } from './fault'

type NodeContext = Pick<FaultContext, 'id' | 'drawn'>

/** Harmless if the process is running. */
export const startNode = (node: string): Call => ({ method: 'START', path: node, body: null })

/** Starts the process with its planned election timeout, multiplied by `timeouts`. Later starts keep it. */
export const startWithTimeouts = (node: string, timeouts: number): Call => ({
  method: 'START',
  path: node,
  body: { timeouts },
})

/** Starts the process with an empty disk, as a node that doesn't belong to the cluster yet. */
export const startEmpty = (node: string): Call => ({ method: 'START', path: node, body: { disk: 'empty' } })

/**
 * Restarts nodes one after another. Each is down for `downMs`. The next one follows `pauseMs` after the last has
 * reached the state `wait`.
 */
export function restartInTurn(
  nodes: readonly string[],
  {
    downMs,
    pauseMs,
    wait,
    graceMs = null,
    start = startNode,
  }: {
    downMs: number
    pauseMs: number
    wait: AwaitedState | null
    graceMs?: number | null
    start?: (node: string) => Call
  },
): Call[] {
  return nodes.flatMap((node, index): Call[] => [
    index === 0 ? stopWithin(node, graceMs) : { ...stopWithin(node, graceMs), gap_ms: pauseMs },
    { ...start(node), gap_ms: downMs },
    ...(wait === null ? [] : [{ method: 'AWAIT', path: node, body: wait } as const]),
  ])
}

/** Stops the process gracefully. Harmless if there is none. */
export const stopNode = (node: string): Call => stopWithin(node, null)

/** null = the node has its default time from SIGTERM to SIGKILL */
export type StopBody = { graceMs: number } | null

export function stopWithin(node: string, graceMs: number | null): Call {
  return { method: 'STOP', path: node, body: (graceMs === null ? null : { graceMs }) satisfies StopBody }
}

export const signalNode = (node: string, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): Call => ({
  method: 'SIGNAL',
  path: node,
  body: signal,
})

/** Waits until a killed node has exited, and removes from its folder what has not reached the disk. */
export const discardUnsynced = (node: string): Call => ({ method: 'DISCARD', path: node, body: null })

/** Limits calls to one process of their nodes; null = they act on all. */
export function onProcess(process: string | null, { calls, undo }: FaultCalls): FaultCalls {
  const limited = (call: Call): Call => (process ? { ...call, process } : call)
  return { calls: calls.map(limited), undo: undo.map(limited) }
}

/** @param failpoint null = clears the failpoint that this fault has set */
export const setFailpoint = (id: string, node: string, failpoint: Failpoint | null): Call => ({
  method: 'NODE',
  path: node,
  body: { id, harm: failpoint },
})

/** Sets a failpoint in every target node until the fault ends. The node survives it. */
export function withFailpoint({ id, drawn: { nodes } }: NodeContext, failpoint: Failpoint): FaultCalls {
  return {
    calls: nodes.map((node) => setFailpoint(id, node, failpoint)),
    undo: nodes.toReversed().map((node) => setFailpoint(id, node, null)),
  }
}

/** The same for a failpoint that can end the process: the undo also starts the node. */
export function withFatalFailpoint(context: NodeContext, failpoint: Failpoint): FaultCalls {
  const { calls, undo } = withFailpoint(context, failpoint)
  return { calls, undo: undo.flatMap((clear) => [clear, startNode(clear.path)]) }
}
