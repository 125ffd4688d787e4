/** Says which values a request leaves behind, so that a check can ask about that very request. */
import { keptValuesOf, type NamedRequest, placeholdersOf } from '../named/request'

/** Each request draws its own, and passes none of them on. */
export const OWN_VALUES: readonly string[] = ['counter', 'uuid', 'now']

/** A list's name stands for all of its columns. */
export const placeholderHead = (placeholder: string): string => placeholder.split('.')[0]!

/** Returns the names of the values that a request has sent or kept, or has taken over from earlier requests. */
export function valuesLeftBy(request: NamedRequest, all: readonly NamedRequest[]): Set<string> {
  const own = (one: NamedRequest): string[] => [...placeholdersOf(one), ...Object.keys(one.keep)].map(placeholderHead)
  const chain = new Set([request])
  for (const one of chain)
    for (const name of keptValuesOf(one, all)) {
      const keepers = all.filter(({ keep }) => Object.hasOwn(keep, name))
      if (keepers.length === 1) chain.add(keepers[0]!) // of several, it is open which one it follows
    }
  const inherited = [...chain].flatMap(own).filter((name) => !OWN_VALUES.includes(name))
  return new Set([...own(request), ...inherited])
}

/** Whether a login gives this value, so that a check can get it for itself. */
export const isOfSetup = (name: string, all: readonly NamedRequest[]): boolean =>
  all.some(({ isSetup, keep }) => isSetup && Object.hasOwn(keep, name))
