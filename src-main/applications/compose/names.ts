/**
 * Takes the names of a service away and gives them back. An engine sets names only when a container joins a network, so
 * the stand-in leaves its networks and joins them again without names. That way it keeps its addresses from other containers.
 */
import { errorText, FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { mayResolveOutside } from '@shared/descriptions/compose/networks'
import type { ClusterContext, Lookup, Names } from '../../cluster/system'
import type { BridgeOrder } from './bridge/messages'
import type { StandIn } from './stand-ins'

const say = message.containerLinks.unresolvable

interface NamesSetting {
  /** the shared one first, then those of single callers */
  standInsOf(service: string): StandIn[]
  order(order: BridgeOrder): Promise<void>
  readonly closed: AbortSignal
}

export class ServiceNames implements Names {
  /** by service: the faults that keep its names away, and the addresses that they had */
  private readonly taken = new Map<string, { faults: Set<string>; addresses: string[] }>()
  private readonly returning = new Set<string>()
  /** by service: what its stand-in was last asked to find, and whether it has */
  private readonly lookups = new Map<string, Lookup & { isConfirmed: boolean }>()
  /** Stand-ins move one after the other, or they would get each other's addresses. */
  private moved: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly cluster: Pick<ClusterContext, 'broken' | 'note'>,
    private readonly setting: NamesSetting,
  ) {}

  /** Whether the names of a service are taken away, or not confirmed to be back yet. */
  isAway(service: string): boolean {
    return this.taken.has(service) || this.returning.has(service)
  }

  async take(service: string, fault: string): Promise<void> {
    const { standInsOf, order, closed } = this.setting
    const standIns = standInsOf(service)
    const [standIn] = standIns
    if (!standIn) throw new FaultlineError('usage', say.noPort(service))
    const outside = standIn.hostNames.find(mayResolveOutside)
    if (outside) throw new FaultlineError('usage', say.resolvesOutside(service, outside))
    const known = this.taken.get(service)
    if (known) return void known.faults.add(fault)
    const taken = { faults: new Set([fault]), addresses: [] as string[] }
    this.taken.set(service, taken)
    // As at the death of a container, its ports refuse at first, and later nothing answers at its address.
    const refusing = order({ type: 'absence', service, absence: 'refusing' })
    this.inTurn(async () => {
      await refusing
      taken.addresses = await addressesOf(standIns)
      for (const one of standIns) await one.rejoin({ isNamed: false })
      await order({ type: 'absence', service, absence: 'dropping' })
      await this.lookUp(standIn, { resolves: false, hasMoved: false })
    }).catch((error: unknown) => closed.aborted || this.cluster.broken(errorText(error)))
    await refusing
  }

  async giveBack(service: string, fault: string): Promise<void> {
    const taken = this.taken.get(service)
    if (!taken?.faults.delete(fault) || taken.faults.size > 0) return
    this.taken.delete(service)
    this.returning.add(service)
    const standIns = this.setting.standInsOf(service)
    const standIn = standIns[0]!
    await this.inTurn(async () => {
      // As at the start of a container. A caller that met a dropping port would try again only after a second.
      await this.setting.order({ type: 'absence', service, absence: 'refusing' })
      for (const one of standIns) await one.rejoin({ isNamed: true })
      if (!this.taken.has(service)) await this.setting.order({ type: 'absence', service, absence: null })
      const hasMoved = (await addressesOf(standIns)).some((address) => !taken.addresses.includes(address))
      if (hasMoved) this.cluster.note('error', say.moved(standIn.hostName))
      await this.lookUp(standIn, { resolves: true, hasMoved })
    }).finally(() => this.returning.delete(service))
  }

  lookupOf(service: string): Lookup | null {
    const lookup = this.lookups.get(service)
    return lookup?.isConfirmed ? lookup : null
  }

  /** Takes the report of a stand-in. */
  lookedUp(service: string, resolves: boolean): void {
    const lookup = this.lookups.get(service)!
    lookup.isConfirmed ||= lookup.resolves === resolves
  }

  private lookUp({ service, hostName: name, hostNames }: StandIn, expected: Omit<Lookup, 'name'>): Promise<void> {
    this.lookups.set(service, { ...expected, name, isConfirmed: false })
    // Another service may share one of the other names, and be the only answer.
    const names = expected.resolves ? [name] : hostNames
    return this.setting.order({ type: 'look-up', service, names, resolves: expected.resolves })
  }

  private inTurn(move: () => Promise<void>): Promise<void> {
    const done = this.moved.then(move)
    this.moved = done.catch(() => undefined) // the caller gets the error
    return done
  }
}

/** Returns each address with the id of its stand-in, so that two which have swapped theirs count as moved. */
async function addressesOf(standIns: readonly StandIn[]): Promise<string[]> {
  const all = standIns.map(async (one) => (await one.addresses()).map((address) => `${one.id} ${address}`))
  return (await Promise.all(all)).flat()
}
