/** Finds a part that a team keeps beside its description: `use: ./parts/memcached.yaml`. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { PlanMap } from '../../yaml/map'
import type { Description, OwnFile } from '../description'

export interface Part {
  description: Description
  /** the folder of its file */
  home: string
  /** absent = it ships with Faultline */
  own?: OwnFile
}

export type FoundPart = Part | { problem: Message; suggestion: string | null }

/** Reads the part at a path, which is relative to the description. Null = it can't be looked up here. */
export type OwnParts = (reference: string) => FoundPart | null

/** Returns null after reporting a problem. */
export function findOwnPart(reference: string, map: PlanMap, ownParts: OwnParts | undefined): Part | null {
  const found = ownParts?.(reference) ?? {
    problem: message.services.description.partNotHere(reference),
    suggestion: null,
  }
  if ('description' in found) return found
  map.source.error(map.at('use'), found.problem, found.suggestion)
  return null
}

/** Returns the files of the team's own parts that a description uses. */
export const ownFilesOf = ({ services }: Description): OwnFile[] => services.flatMap(({ part }) => part?.own ?? [])
