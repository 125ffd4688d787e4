/** Finds the sockets with which callers are trying to connect to a link: they have sent a SYN, and have got no reply. */
import { isContainer } from '@shared/descriptions/description'
import { contextOf } from '@shared/descriptions/texts/contexts'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { serviceOf } from '@shared/plan/topology/services'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import { platform } from '../../lab/platform'
import { isLoopback } from '../../lab/platform/addresses'
import type { ContainerProcess, SocketRow } from '../../lab/platform/platform'
import type { Containers } from '../compose/containers'

export class ConnectingSockets {
  /** the tables that were read in this turn of the event loop, by container; '' = that of this computer */
  private readonly tables = new Map<string, Promise<SocketRow[] | null>>()
  /** by one start of a container; null = its sockets can't be seen */
  private readonly processes = new WeakMap<object, ContainerProcess | null>()

  constructor(
    private readonly cluster: ClusterContext,
    private readonly system: { readonly contexts: PlaceholderContext[]; readonly containers: Containers | null },
  ) {}

  /** See `ServiceLinks.connecting`. */
  async on(link: string): Promise<string[] | null> {
    const { mesh, nodes, settings } = this.cluster
    // It is the router that connects to a routed address.
    const addresses = mesh.addresses.filter((address) => address.link === link && address.speaks !== 'routed')
    const [first] = addresses
    if (!first || mesh.direct) return null
    const caller = contextOf(this.system.contexts, first.from).service!
    const called = serviceOf(settings, first.nodes[0]!)!.name
    if (caller.calls.some(({ to, isByName }) => to === called && isByName)) return null
    if (!isContainer(caller)) {
      const isOnLink = ({ remoteAddress, remotePort }: SocketRow): boolean =>
        isLoopback(remoteAddress) && addresses.some(({ port }) => port === remotePort)
      return (await this.read())?.filter(isOnLink).map(({ inode }) => inode) ?? null
    }
    const callers = nodes.filter(({ id }) => addresses.some(({ from }) => from === id))
    const [targets, tables] = await Promise.all([
      this.system.containers!.links.addressesOf(called),
      Promise.all(callers.map((node) => this.readIn(node))),
    ])
    if (tables.includes(null)) return null
    const isOnLink = ({ remoteAddress }: SocketRow): boolean =>
      targets.some((target) => [target, `[${target}]`, `[::ffff:${target}]`].includes(remoteAddress))
    return tables.flatMap((rows) => rows!.filter(isOnLink).map(({ inode }) => inode))
  }

  /** A container that doesn't run has no sockets. */
  private async readIn({ id, child }: NodeProcess): Promise<SocketRow[] | null> {
    if (child === null) return []
    const known = this.processes.get(child)
    if (known !== undefined) return known && ((await this.read(known)) ?? [])
    const container = this.system.containers!.containerOf(id)
    // The engine refuses while the container is being replaced.
    const pidOf = async (): Promise<number> => (await container.inspect().catch(() => null))?.State.Pid ?? 0
    const found = { id: container.id, pid: await pidOf() }
    if (found.pid === 0) return []
    const rows = await this.read(found)
    if (rows === null && (await pidOf()) !== found.pid) return []
    this.processes.set(child, rows && found)
    return rows
  }

  private read(container?: ContainerProcess): Promise<SocketRow[] | null> {
    const key = container?.id ?? ''
    if (!this.tables.has(key)) {
      this.tables.set(key, platform.connectingSockets(container))
      setImmediate(() => this.tables.delete(key))
    }
    return this.tables.get(key)!
  }
}
