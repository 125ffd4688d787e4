/**
 * Finds what ships with Faultline by its name: plans, comparisons, scenarios and drills, wherever a plan file is
 * accepted.
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/yaml/nearest'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { resourcePath } from '../lab/processes/paths'

export type ShippedKind = 'plan' | 'comparison' | 'scenario' | 'drill'

export interface Shipped {
  /** such as `quick`; unique among everything that ships */
  name: string
  kind: ShippedKind
  /** path of its plan */
  file: string
}

const NUMBER = /^\d\d-/

/** Lists everything that ships, without reading the files. */
export function shipped(): Shipped[] {
  const files = (kind: ShippedKind, folder: string): Shipped[] =>
    namesIn(folder)
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => ({ name: name.replace(/\.yaml$/, ''), kind, file: resourcePath(folder, name) }))
  const scenarios = namesIn('scenarios').filter((name) => NUMBER.test(name))
  return [
    ...files('plan', 'plans'),
    ...files('comparison', 'comparisons'),
    ...scenarios.map((name): Shipped => ({
      name,
      kind: 'scenario',
      file: resourcePath('scenarios', name, 'plan.yaml'),
    })),
    ...files('drill', 'drills'),
  ]
}

const namesIn = (folder: string): string[] => readdirSync(resourcePath(folder)).toSorted()

/**
 * Returns the shipped plan that somebody means with `quick`, `Quick.yaml`, `resources/plans/quick.yaml`, or `carts` for
 * `01-carts`; null for anything else.
 */
export function shippedNamed(text: string): Shipped | null {
  const word = text
    .replace(/^(?:.*[\\/])?resources[\\/](?:plans|comparisons|scenarios|drills)[\\/]/, '')
    .replace(/([\\/]plan)?\.ya?ml$/i, '')
    .toLowerCase()
  const all = shipped()
  return all.find(({ name }) => name === word) ?? all.find(({ name }) => name.replace(NUMBER, '') === word) ?? null
}

/**
 * Returns the path of a file that is named on the command line: a file as it is, or one that ships with Faultline.
 *
 * @throws FaultlineError for a word that is neither, with the nearest name
 */
export function fileNamed(text: string): string {
  if (existsSync(text) && !(statSync(text).isDirectory() && shippedNamed(text))) return text
  const found = shippedNamed(text)
  if (found) return found.file
  if (/[\\/.]/.test(text) || text === '') return text // a path: whoever reads it reports that it does not exist
  const near = nearestWord(
    text,
    shipped().flatMap(({ name }) => [name, name.replace(NUMBER, '')]),
  )
  throw new FaultlineError('usage', message.archive.plans.noSuchPlan(text), message.archive.plans.listPlans(near))
}

/**
 * Returns the path of a system description: a file as it is, or one that ships with Faultline.
 *
 * @throws FaultlineError for a word that is neither, with the nearest name
 */
export function systemFileNamed(text: string): { file: string; isShipped: boolean } {
  const all = SHIPPED_SYSTEMS
  if (all.some((name) => name === text)) return { file: resourcePath('systems', `${text}.yaml`), isShipped: true }
  if (existsSync(text) || /[\\/.]/.test(text)) return { file: text, isShipped: false }
  const near = nearestWord(text, all)
  throw new FaultlineError(
    'usage',
    message.archive.plans.noSuchSystem(text),
    message.archive.plans.systemsThatShip(near, all),
  )
}
