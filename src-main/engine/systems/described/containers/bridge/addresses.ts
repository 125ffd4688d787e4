/** Knows the IP addresses of the lab's containers. They change with each start, and the engine gives a free one to the next. */
import { z } from 'zod'
import type { Engine } from '../../../../../containers/engine'
import type { ContainerConfig } from './messages'

const network = z.object({ IPAddress: z.string().nullish(), GlobalIPv6Address: z.string().nullish() })
const inspected = z.object({ NetworkSettings: z.object({ Networks: z.record(z.string(), network).nullish() }) })

/** Returns those of IPv4 first; none if the container doesn't run. The engine answers when a start in progress has ended. */
export async function addressesOf(engine: Engine, container: string): Promise<string[]> {
  const { NetworkSettings } = await engine.call('GET', `/containers/${container}/json`, { schema: inspected })
  const networks = Object.values(NetworkSettings.Networks ?? {})
  return (['IPAddress', 'GlobalIPv6Address'] as const).flatMap((family) => networks.flatMap((one) => one[family] || []))
}

export class Addresses {
  /** by node, from the announcement of its start to that of its exit */
  private readonly running = new Map<string, Promise<string[]>>()
  /** by address */
  private readonly known = new Map<string, ContainerConfig>()
  private readonly searches = new Map<string, Promise<ContainerConfig | null>>()

  constructor(
    private readonly engine: Engine,
    private readonly containers: readonly ContainerConfig[],
  ) {}

  /** Resolves with the address at which the container is called; undefined if it has exited meanwhile. */
  async started(container: ContainerConfig): Promise<string | undefined> {
    const asked = addressesOf(this.engine, container.id)
    this.running.set(container.node, asked)
    const addresses = await asked
    if (this.running.get(container.node) !== asked) return undefined
    for (const address of addresses) this.known.set(address, container)
    return addresses[0]
  }

  exited(container: ContainerConfig): void {
    this.running.delete(container.node)
    for (const [address, one] of this.known) if (one === container) this.known.delete(address)
  }

  /**
   * Resolves with null if no container of the lab has the address. A container may dial before its start is announced.
   * What a search finds is not kept, since the exit of that container may never be announced.
   */
  async containerAt(address: string): Promise<ContainerConfig | null> {
    const known = this.known.get(address)
    if (known) return known
    const search = this.searches.get(address) ?? this.search(address).finally(() => this.searches.delete(address))
    this.searches.set(address, search)
    return search
  }

  private search(address: string): Promise<ContainerConfig | null> {
    const matches = this.containers.map(async (container) => {
      const addresses = await (this.running.get(container.node) ?? addressesOf(this.engine, container.id))
      return addresses.includes(address) ? container : Promise.reject(new Error('another address'))
    })
    return Promise.any(matches).catch(() => null)
  }
}
