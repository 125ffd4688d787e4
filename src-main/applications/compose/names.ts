/**
 * Takes the names of a service away and gives them back. An engine sets names only when a container joins a network, so
 * the ambassador leaves its networks and joins them again without names. That way it keeps its addresses from other containers.
 */
import { errorText, FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { mayResolveOutside } from '@shared/descriptions/compose/networks'
import type { ClusterContext, NameLookup, Names } from '../../cluster/system'
import type { BridgeOrder } from './bridge/messages'
import type { Ambassador } from './ambassadors'

const say = message.containerLinks.unresolvable

interface NamesSetting {
  /** the shared one first, then those of single callers */
  ambassadorsOf(service: string): Ambassador[]
  order(order: BridgeOrder): Promise<void>
  readonly closed: AbortSignal
}

export class ServiceNames implements Names {
  /** by service: the faults that keep its names away, and the addresses that they had */
  private readonly taken = new Map<string, { faults: Set<string>; addresses: string[] }>()
  private readonly returning = new Set<string>()
  /** by service: what its ambassador was last asked to find, and whether it has */
  private readonly lookups = new Map<string, NameLookup & { isConfirmed: boolean }>()
  /** Ambassadors move one after the other, or they would get each other's addresses. */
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
    const { ambassadorsOf, order, closed } = this.setting
    const ambassadors = ambassadorsOf(service)
    const [ambassador] = ambassadors
    if (!ambassador) throw new FaultlineError('usage', say.noPort(service))
    const outside = ambassador.hostNames.find(mayResolveOutside)
    if (outside) throw new FaultlineError('usage', say.resolvesOutside(service, outside))
    const known = this.taken.get(service)
    if (known) return void known.faults.add(fault)
    const taken = { faults: new Set([fault]), addresses: [] as string[] }
    this.taken.set(service, taken)
    // As at the death of a container, its ports refuse at first, and later nothing answers at its address.
    const refusing = order({ type: 'absence', service, absence: 'refusing' })
    this.inTurn(async () => {
      await refusing
      taken.addresses = await addressesOf(ambassadors)
      for (const one of ambassadors) await one.rejoin({ isNamed: false })
      await order({ type: 'absence', service, absence: 'dropping' })
      await this.lookUp(ambassador, { resolves: false, hasMoved: false })
    }).catch((error: unknown) => closed.aborted || this.cluster.broken(errorText(error)))
    await refusing
  }

  async giveBack(service: string, fault: string): Promise<void> {
    const taken = this.taken.get(service)
    if (!taken?.faults.delete(fault) || taken.faults.size > 0) return
    this.taken.delete(service)
    this.returning.add(service)
    const ambassadors = this.setting.ambassadorsOf(service)
    const ambassador = ambassadors[0]!
    await this.inTurn(async () => {
      // As at the start of a container. A caller that met a dropping port would try again only after a second.
      await this.setting.order({ type: 'absence', service, absence: 'refusing' })
      for (const one of ambassadors) await one.rejoin({ isNamed: true })
      if (!this.taken.has(service)) await this.setting.order({ type: 'absence', service, absence: null })
      const hasMoved = (await addressesOf(ambassadors)).some((address) => !taken.addresses.includes(address))
      if (hasMoved) this.cluster.note('error', say.moved(ambassador.hostName))
      await this.lookUp(ambassador, { resolves: true, hasMoved })
    }).finally(() => this.returning.delete(service))
  }

  lookupOf(service: string): NameLookup | null {
    const lookup = this.lookups.get(service)
    return lookup?.isConfirmed ? lookup : null
  }

  /** Takes the report of an ambassador. */
  lookedUp(service: string, resolves: boolean): void {
    const lookup = this.lookups.get(service)!
    lookup.isConfirmed ||= lookup.resolves === resolves
  }

  private lookUp(
    { service, hostName: name, hostNames }: Ambassador,
    expected: Omit<NameLookup, 'name'>,
  ): Promise<void> {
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

/** Returns each address with the id of its ambassador, so that two which have swapped theirs count as moved. */
async function addressesOf(ambassadors: readonly Ambassador[]): Promise<string[]> {
  const all = ambassadors.map(async (one) => (await one.addresses()).map((address) => `${one.id} ${address}`))
  return (await Promise.all(all)).flat()
}
