/**
 * Makes the client paths of a node refuse connections while the node is down, as its own port does. An enabled proxy
 * would accept them and then close them, so a client could not know that its write had no effect.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import type { Text } from '@shared/languages/text'
import { untilAccepting } from '../lab/processes/ports'
import { proxyName } from '../tap/relay/proxy-name'
import type { NodePorts } from './mesh'
import type { Proxies } from './proxies'

type Node = Pick<NodePorts, 'id' | 'http'>

export class ClientPaths {
  /** by node: cancels the change that is still waiting */
  private readonly pending = new Map<string, AbortController>()
  private isStopped = false

  /** @param onFailure receives the reason if a proxy could not be changed */
  constructor(
    private readonly proxies: Proxies,
    private readonly groups: readonly string[],
    private readonly onFailure: (what: Text) => void,
  ) {}

  /** Closes the paths. That cuts their connections, so it waits for the answers that a delay still holds back. */
  nodeExited(node: Node): void {
    this.change(node, false, async (proxy, signal) => {
      const delayMs = this.proxies.toxics.answerDelayMsMax(proxy)
      if (delayMs > 0) await delay(delayMs, undefined, { signal })
    })
  }

  /** Opens the paths as soon as the node's port accepts connections. */
  nodeStarted(node: Node): void {
    if (!this.pending.has(node.id)) return // they were never closed
    let accepting: Promise<unknown> | undefined
    this.change(node, true, (_, signal) => (accepting ??= untilAccepting(node.http, signal)))
  }

  stop(): void {
    this.isStopped = true
    for (const change of this.pending.values()) change.abort()
  }

  private change({ id }: Node, isOpen: boolean, until: (proxy: string, signal: AbortSignal) => Promise<unknown>): void {
    if (this.isStopped) return
    this.pending.get(id)?.abort()
    const change = new AbortController()
    this.pending.set(id, change)
    for (const proxy of this.groups.map((group) => proxyName(group, id))) {
      until(proxy, change.signal)
        .then(() => (change.signal.aborted ? undefined : this.proxies.follow(proxy, isOpen)))
        .catch((error: unknown) => change.signal.aborted || this.onFailure(errorText(error)))
    }
  }
}
