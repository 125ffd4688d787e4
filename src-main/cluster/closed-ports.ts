/**
 * Records that a node has closed its port although it still runs. A server that dies under nodemon or a shell leaves
 * its parent process or its container behind, so no exit tells of its death.
 */
import type { RunEvent } from '@shared/run/records/event'
import type { PortChange } from '../tap/messages'
import type { ClusterContext } from './system'

/** A port also closes when its node exits, and that exit is reported within this time. */
const EXIT_WITHIN_NS = 1_000e6
/** A connection can fail for other reasons, as on a busy computer. The tap then finds the port open within this time. */
const CLOSED_NS_MIN = 200e6

interface Closure {
  atNs: number
  /** the ports that are still closed */
  ports: Set<number>
  /** how often the node had been started */
  starts: number
  isRecorded: boolean
}

export class ClosedPorts {
  /** by node */
  private readonly closures = new Map<string, Closure>()

  /** @param mayClose whether the ports of a node can close now without a death */
  constructor(
    private readonly cluster: Pick<ClusterContext, 'isUp' | 'nodes' | 'runnerOf' | 'isEnding'>,
    private readonly mayClose: (node: string) => boolean,
    private readonly onEvent: (event: RunEvent) => void,
  ) {}

  has(node: string): boolean {
    return this.closures.has(node)
  }

  /** The taps report nothing between two runs, so a port may have opened since. */
  forget(): void {
    this.closures.clear()
  }

  /** Reads the report of a tap. */
  read(changes: readonly PortChange[], nowNs: number): void {
    for (const change of changes)
      if (change.isOpen) this.opened(change)
      else this.closed(change)
    for (const [node, closure] of this.closures)
      if (this.isOutdated(node, closure)) this.closures.delete(node)
      else if (nowNs - closure.atNs >= EXIT_WITHIN_NS) this.record(node, closure)
  }

  private closed({ node, port, atNs }: PortChange): void {
    const starts = this.startsOf(node)
    const closure = this.closures.get(node) ?? { atNs, ports: new Set(), starts, isRecorded: false }
    closure.ports.add(port)
    this.closures.set(node, closure)
  }

  private opened({ node, port, atNs }: PortChange): void {
    const closure = this.closures.get(node)
    if (!closure?.ports.delete(port) || closure.ports.size > 0) return
    this.closures.delete(node)
    if (atNs - closure.atNs < CLOSED_NS_MIN || this.isOutdated(node, closure)) return
    this.record(node, closure)
    this.onEvent({ atNs, kind: 'port-opened', node })
  }

  private record(node: string, closure: Closure): void {
    if (!closure.isRecorded) this.onEvent({ atNs: closure.atNs, kind: 'port-closed', node })
    closure.isRecorded = true
  }

  private isOutdated(node: string, { atNs, starts, isRecorded }: Closure): boolean {
    return starts !== this.startsOf(node) || (!isRecorded && !this.shouldListen(node, atNs))
  }

  private startsOf(node: string): number {
    return this.cluster.nodes.find(({ id }) => id === node)!.lives.list.length
  }

  /** Whether a node has been ready since this time, and the lab has done nothing that closes its port. */
  private shouldListen(id: string, sinceNs: number): boolean {
    const { cluster } = this
    const { state, lives } = cluster.nodes.find((node) => node.id === id)!
    const isReady = state === 'running' && (lives.list.at(-1)?.readyNs ?? Infinity) <= sinceNs
    const areAllRunning = [...cluster.runnerOf(id).parts.values()].every(
      (part) => part.state === 'running' && !part.isEnding && part.lives.list.at(-1)!.startedNs <= sinceNs,
    )
    return cluster.isUp && isReady && areAllRunning && !cluster.isEnding(id) && !this.mayClose(id)
  }
}
