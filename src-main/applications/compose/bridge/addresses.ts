/** Knows the IP addresses of the lab's containers. They change with each start, and the engine gives a free one to the next. */
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import type { Engine } from '../../../lab/containers/engine'
import type { ContainerConfig } from './messages'

/** The time for the start and the exit of a container that has ended at once to be announced. */
const ANNOUNCED_WITHIN_MS = 250
/** For this long after its exit, a connection may still come from a container. */
const LAST_CALL_MS = 2_000

const network = z.object({ IPAddress: z.string().nullish(), GlobalIPv6Address: z.string().nullish() })
const inspected = z.object({ NetworkSettings: z.object({ Networks: z.record(z.string(), network).nullish() }) })

/** Returns those of IPv4 first; none if the container doesn't run. The engine answers when a start in progress has ended. */
export async function addressesOf(engine: Engine, container: string): Promise<string[]> {
  const { NetworkSettings } = await engine.call('GET', `/containers/${container}/json`, { schema: inspected })
  const networks = Object.values(NetworkSettings.Networks ?? {})
  return (['IPAddress', 'GlobalIPv6Address'] as const).flatMap((family) => networks.flatMap((one) => one[family] || []))
}

export class AddressBook {
  /** by node, from the announcement of its start to that of its exit */
  private readonly running = new Map<string, Promise<string[]>>()
  /** by address */
  private readonly known = new Map<string, ContainerConfig>()
  /** the latest first. One without addresses had exited before the engine was asked for them */
  private gone: { container: ContainerConfig; addresses: string[]; atMs: number }[] = []
  private readonly searches = new Map<string, Promise<ContainerConfig | null>>()
  /** by node */
  private readonly exits = new Map<string, number>()

  constructor(
    private readonly addressesOf: (container: ContainerConfig) => Promise<string[]>,
    private readonly containers: readonly ContainerConfig[],
  ) {}

  /** Resolves with the address at which the container is called; undefined if it has exited meanwhile. */
  async started(container: ContainerConfig): Promise<string | undefined> {
    const asked = this.addressesOf(container)
    this.running.set(container.node, asked)
    const addresses = await asked
    if (this.running.get(container.node) !== asked) return undefined
    for (const address of addresses) this.known.set(address, container)
    return addresses[0]
  }

  exited(container: ContainerConfig): void {
    this.running.delete(container.node)
    this.exits.set(container.node, this.exitsOf(container.node) + 1)
    const addresses = [...this.known].flatMap(([address, one]) => (one === container ? address : []))
    for (const address of addresses) this.known.delete(address)
    this.gone = [{ container, addresses, atMs: performance.now() }, ...this.justGone()]
  }

  /** Returns how often the container of a node has exited. */
  exitsOf(node: string): number {
    return this.exits.get(node) ?? 0
  }

  /**
   * Resolves with null if no container of the lab has the address. A container may dial before its start is announced,
   * and its last connection may arrive after its exit. What a search finds is not kept, since the exit of that container may never be announced.
   */
  async containerAt(address: string): Promise<ContainerConfig | null> {
    const known = this.known.get(address)
    if (known) return known
    const search = this.searches.get(address) ?? this.search(address).finally(() => this.searches.delete(address))
    this.searches.set(address, search)
    return search
  }

  /** The second attempt also covers an error of the engine. */
  private async search(address: string): Promise<ContainerConfig | null> {
    const found =
      (await this.runningAt(address)) ?? (await delay(ANNOUNCED_WITHIN_MS).then(() => this.runningAt(address)))
    if (found) return found
    const gone = this.justGone()
    const last = gone.find(({ addresses }) => addresses.includes(address))
    return (last ?? gone.find(({ addresses }) => addresses.length === 0))?.container ?? null
  }

  private runningAt(address: string): Promise<ContainerConfig | null> {
    const matches = this.containers.map(async (container) => {
      const addresses = await (this.running.get(container.node) ?? this.addressesOf(container))
      return addresses.includes(address) ? container : Promise.reject(new Error('another address'))
    })
    return Promise.any(matches).catch(() => null)
  }

  private justGone(): typeof this.gone {
    return this.gone.filter(({ atMs }) => performance.now() - atMs < LAST_CALL_MS)
  }
}
