/** Finds the system of a sealed drill on this computer. The file has only the path that its author had, and a mark. */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import type { MissingSystem } from '@shared/api/drills'
import { FaultlineError } from '@shared/failure'
import { type Description, namedRequestsOf, servicesAndSteps } from '@shared/descriptions/description'
import { withReferences } from '@shared/descriptions/in-plan'
import { readSystem } from '../applications/loading/read-system'
import { sha256Of } from '../files/text-files'
import { placesNear } from '../plans/moved-plans'

/** What a sealed file says about the descriptions that its plan names. Earlier versions wrote no names, or neither. */
export interface SealedSystems {
  marks: string[]
  names: string[]
}

/** Where a description may be, apart from the folder of the sealed file. */
export interface DescriptionSearch {
  /** the current folder */
  folder?: string
  /** the descriptions that the user has opened in the window */
  opened?: readonly string[]
  /** the one that the user has named. It needs no matching mark, because a system changes over time */
  named?: string | undefined
}

export interface Relocated {
  /** the plan with the paths of this computer */
  text: string
  /** the descriptions that the search has found in place of the author's */
  taken: string[]
  /** the system that was not found; null = all were */
  missing: MissingSystem | null
}

export function sealedSystems(plan: string): SealedSystems {
  const descriptions = referencesIn(plan).flatMap((path) => descriptionAt(path) ?? [])
  return { marks: descriptions.map(markOf), names: descriptions.map(({ name }) => name) }
}

/**
 * Replaces the paths of a sealed plan. The first description with a matching mark wins: at the author's path, near the
 * sealed file, near the current folder, or among the opened ones. Without any, a file at the author's path will do.
 *
 * @param folder of the sealed file
 * @throws FaultlineError if the named file is not a valid description
 */
export function relocated(
  plan: string,
  { marks, names }: SealedSystems,
  folder: string,
  search: DescriptionSearch,
): Relocated {
  const paths = referencesIn(plan)
  const fits = (path: string): boolean => {
    const description = existsSync(path) ? descriptionAt(path) : null
    return description !== null && marks.includes(markOf(description))
  }
  // Another project of the user may have services of the same names.
  const opened = (search.opened ?? []).filter(
    (path) => names.length === 0 || names.includes(descriptionAt(path)?.name ?? ''),
  )
  const found = new Map(
    paths.map((path, i): [string, string | null] => {
      if (i === 0 && search.named !== undefined) return [path, checkedDescription(search.named)]
      const near = placesNear(path, [folder, search.folder ?? folder])
      return [path, [path, ...near, ...opened].find(fits) ?? (existsSync(path) ? path : null)]
    }),
  )
  const [ofPlan] = paths // the others belong to variants, which a drill doesn't run
  return {
    text: withReferences(plan, (path) => found.get(path) ?? path),
    taken: search.named === undefined ? [...found].flatMap(([path, own]) => (own === path ? [] : (own ?? []))) : [],
    missing: ofPlan !== undefined && found.get(ofPlan) === null ? { name: names[0] ?? null, path: ofPlan } : null,
  }
}

function checkedDescription(path: string): string {
  const { file, found } = readSystem(resolve(path), homedir())
  if ('problem' in found) throw new FaultlineError('usage', found.problem)
  return file
}

/** Returns the paths of the descriptions that a plan names. */
export function referencesIn(plan: string): string[] {
  const paths = new Set<string>()
  withReferences(plan, (path) => (paths.add(path), path))
  return [...paths].toReversed() // they are visited from the end
}

function descriptionAt(path: string): Description | null {
  const { found } = readSystem(path, homedir())
  return 'description' in found ? found.description : null
}

/**
 * Returns what is the same for a system in each clone, before and after a survey: its name, services and requests. A
 * compose project may be named after its folder, so its name doesn't count.
 */
function markOf(description: Description): string {
  const { name, compose } = description
  const requests = compose?.hasOwnRequests === false ? [] : namedRequestsOf(description)
  const names = [servicesAndSteps(description), requests].map((some) => some.map((one) => one.name).toSorted())
  return sha256Of(JSON.stringify([compose ? null : name, names]))
}
