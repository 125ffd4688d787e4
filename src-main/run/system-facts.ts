/**
 * Keeps the events that still describe a running system: when each process started, the role that it has, and traffic
 * that passes no proxy. A run that continues an earlier one records them with their own times, so it can be judged alone.
 */
import type { QuorumAck, RunEvent } from '@shared/run/records/event'

/** The router reports each leak once, so a few cover all links. */
const LEAKS_MAX = 100

export class SystemFacts {
  lastAck: QuorumAck | null = null
  /** by node: the newest event of each kind since its process started */
  private readonly nodes = new Map<string, Map<RunEvent['kind'], RunEvent>>()
  private readonly leaks: RunEvent[] = []

  add(event: RunEvent): void {
    switch (event.kind) {
      case 'node-started':
        this.nodes.set(event.node, new Map([[event.kind, event]]))
        return
      case 'node-exited':
        this.nodes.delete(event.node)
        return
      case 'node-ready':
      case 'role':
      case 'timeout-changed':
        this.nodes.get(event.node)?.set(event.kind, event)
        return
      case 'leak':
        if (this.leaks.length < LEAKS_MAX) this.leaks.push(event)
        return
      default:
    }
  }

  /** oldest first */
  events(): RunEvent[] {
    const ofNodes = [...this.nodes.values()].flatMap((byKind) => [...byKind.values()])
    return [...ofNodes, ...this.leaks].sort((a, b) => a.atNs - b.atNs)
  }
}
