/** The names in a Workflow of Chaos Mesh. The export gives them, and the reader of its journal looks for them. */

export const ENTRY = 'timeline'
export const FIND_LEADER = 'find-leader'

/** The templates of one fault. */
export interface TemplateNames {
  branch: string
  wait: string
  finder: string
  fault: string
}

/**
 * Returns distinct names for the templates of all faults, by id. Ids such as `crash_1` and `Crash-1` are the same in
 * Kubernetes, so the later one gets a number.
 *
 * @param ids of all the plan's faults, in its order
 */
export function templateNames(ids: readonly string[]): Map<string, TemplateNames> {
  const finders = ids.map((_, index) => `${FIND_LEADER}-${index + 1}`)
  const taken = new Set([ENTRY, FIND_LEADER, ...finders])
  const namesOf = (branch: string): [string, string, string] => [branch, `${branch}-wait`, `${branch}-fault`]
  return new Map(
    ids.map((id, index) => {
      let names = namesOf(kubernetesName(id))
      for (let number = 2; names.some((name) => taken.has(name)); number++)
        names = namesOf(`${kubernetesName(id)}-${number}`)
      for (const name of names) taken.add(name)
      const [branch, wait, fault] = names
      return [id, { branch, wait, fault, finder: finders[index]! }]
    }),
  )
}

/** Names one of several objects of a fault. No other name has two dashes in a row. */
export const partName = ({ branch }: TemplateNames, index: number): string => `${branch}--${index + 1}`

/** A name as Kubernetes accepts it (DNS-1123). */
export const kubernetesName = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 50)
    .replace(/^-+|-+$/g, '') || 'plan'
