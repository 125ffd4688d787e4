/** Decides from the answers of the engine's DNS whether the names of an ambassador are there, or gone. */
import type { Resolver } from 'node:dns/promises'
import type { LookUp } from './messages'

/**
 * The engine passes an unknown name on to other servers, which may never answer. So silence counts as a name that
 * doesn't resolve, but only if the ambassador's own name does.
 */
export async function isLookupConfirmed(
  { names, resolves }: LookUp,
  resolver: Resolver,
  own: { name: string; addresses: readonly string[] },
): Promise<boolean> {
  const leadsHere = async (name: string): Promise<boolean> =>
    (await orNone(resolver.resolve4(name))).some((address) => own.addresses.includes(address))
  if (resolves) return (await Promise.all(names.map(leadsHere))).every(Boolean)
  const answers = names.flatMap((name) => [resolver.resolve4(name), resolver.resolve6(name)]).map(orNone)
  return (await Promise.all(answers)).flat().length === 0 && leadsHere(own.name)
}

const orNone = (answer: Promise<string[]>): Promise<string[]> => answer.catch(() => [])
