/** Finds the part that an image, a program or the scheme of a URL stands for. */
import type { KnownAs } from '../sections/known-as'
import type { Parts } from '../sections/parts'

export type KnownPart = KnownAs & { use: string }

export const knownPartsOf = (parts: Parts): KnownPart[] =>
  Object.entries(parts()).flatMap(([use, part]) =>
    part?.description.knownAs ? { ...part.description.knownAs, use } : [],
  )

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
