/** Finds the part that an image, a program or the scheme of a URL stands for. */
import type { KnownAs } from './sections/known-as'
import type { Parts } from './sections/parts'

export type KnownPart = KnownAs & {
  use: string
  /** what callers can write after the name of its service, such as `password` */
  offered: string[]
  /** the extensions of the files that it takes as `seed` */
  seeds: string[]
}

export const knownPartsOf = (parts: Parts): KnownPart[] =>
  Object.entries(parts()).flatMap(([use, part]) => {
    if (!part?.description.knownAs) return []
    const { knownAs, offers, values, loaders } = part.description
    return { ...knownAs, use, offered: Object.keys({ ...values, ...offers }), seeds: Object.keys(loaders) }
  })

/** Returns the part that a service uses, if it uses one. */
export const partOf = ({ is }: { is: object }, parts: readonly KnownPart[]): KnownPart | null =>
  parts.find(({ use }) => 'use' in is && is.use === use) ?? null

/** @param word without a folder, a registry or a tag. An entry that ends in `*` matches by its beginning */
export function partKnownAs(
  parts: readonly KnownPart[],
  list: 'images' | 'programs' | 'schemes',
  word: string,
): KnownPart | null {
  const matches = (entry: string): boolean =>
    entry.endsWith('*') ? word.startsWith(entry.slice(0, -1)) : word === entry
  return parts.find((part) => part[list].some(matches)) ?? null
}
