/**
 * Finds the values in which plans differ. Paths are written as in `variants`, e.g. `cluster.raft.preVote` or
 * `timeline[0].for`.
 */
import { parseDocument, stringify } from 'yaml'
import type { Systems } from '../../descriptions/in-plan'
import { outlineOf, parsePlan } from '../parse'

export interface PlanDifference {
  path: string
  /** of each plan, as in its text; null = the plan doesn't have it */
  values: (string | null)[]
  /** what applies where a plan doesn't have the value, as it would be written; null = nothing */
  initial: string | null
}

/** They describe a plan. The seed of a run may differ from its plan's. */
const IGNORED = new Set(['title', 'hypothesis', 'variants', 'seed'])
/** Each difference is checked by reading a plan, so further ones are assumed to matter. */
const CHECKED_MAX = 20

type Steps = readonly (string | number)[]

/**
 * Returns the values that are not the same in all plans, in the order of the plans. A default that only some of them
 * spell out is no difference.
 */
export function planDifferences(texts: readonly string[], systems: Systems): PlanDifference[] {
  const plans = texts.map(valuesOf)
  const [first, ...others] = plans
  const before = meaningOf(first, systems)
  const found = new Map<string, Steps>()
  for (const other of others) {
    const differing = pathsThatDiffer(first, other, []).filter((steps) => !found.has(pathOf(steps)))
    const matters = (steps: Steps, i: number): boolean =>
      i >= CHECKED_MAX ||
      before === null ||
      meaningOf(withValue(first, steps, valueAt(other, steps)), systems) !== before
    for (const steps of differing.filter(matters)) found.set(pathOf(steps), steps)
  }
  const defaults = found.size === 0 ? null : outlineOf(texts[0]!, systems)?.source.values
  return [...found].map(([path, steps]) => {
    const help = path.includes('[') ? undefined : defaults?.get(path) // a default of an item applies only if there is such an item
    return {
      path,
      values: plans.map((plan) => inlineYaml(valueAt(plan, steps))),
      initial: help?.initial == null ? null : help.format(help.initial as never),
    }
  })
}

/** The keys of these sections say by themselves what they are. */
const SELF_EVIDENT = /^(cluster(\.(raft|settings))?|load(\.client)?)\.[^.[]+$/

/**
 * Returns a short name for each path, which says what its value is: `preVote`, `retry.times`, `crash-1.for`,
 * `expect.recovery`. A path stays as it is if its name would be ambiguous.
 *
 * @param texts the plans, which have the names of the items in their lists
 */
export function shortNames(paths: readonly string[], texts: readonly string[]): string[] {
  const plans = paths.some((path) => path.includes('[')) ? texts.map(valuesOf) : []
  const names = paths.map((path) => {
    if (path.includes('[')) return nameInList(path, plans) ?? path
    return path
      .split('.')
      .slice(SELF_EVIDENT.test(path) ? -1 : -2)
      .join('.')
  })
  return names.map((name, i) => (names.indexOf(name) === names.lastIndexOf(name) ? name : paths[i]!))
}

/** Names a value after the item that has it; null = the item has no name, or not the same one in all plans. */
function nameInList(path: string, plans: readonly unknown[]): string | null {
  const [, list, index, rest = ''] = /^([^[]+)\[(\d+)\]([^[]*)$/.exec(path) ?? []
  if (list === undefined) return null
  const items = plans.map((plan) => valueAt(plan, [...list.split('.'), Number(index)])).filter(isMap)
  const [owner, ...others] = new Set(items.map((item) => item['id'] ?? item['name'] ?? item['metric'] ?? item['fault']))
  if (typeof owner !== 'string' || others.length > 0) return null
  if (list === 'timeline' && rest !== '') return owner + rest
  return `${list}.${owner}${list === 'expect' && rest === '.is' ? '' : rest}`
}

/** Resolves aliases and merged maps. Returns null for a text that isn't YAML. */
function valuesOf(text: string): unknown {
  const document = parseDocument(text, { merge: true })
  return document.errors.length > 0 ? null : document.toJS()
}

function pathsThatDiffer(a: unknown, b: unknown, steps: Steps): Steps[] {
  if (JSON.stringify(a) === JSON.stringify(b)) return []
  const isListOfMaps = (value: unknown): value is unknown[] => Array.isArray(value) && value.some(isMap)
  if (isListOfMaps(a) && isListOfMaps(b)) {
    return Array.from({ length: Math.max(a.length, b.length) }, (_, i) =>
      pathsThatDiffer(a[i], b[i], [...steps, i]),
    ).flat()
  }
  if (typeof steps.at(-1) === 'string') {
    if (a === undefined && isMap(b)) return pathsThatDiffer({}, b, steps) // names the values, not only their section
    if (b === undefined && isMap(a)) return pathsThatDiffer(a, {}, steps)
  }
  if (!isMap(a) || !isMap(b)) return [steps]
  const names = [...new Set([...Object.keys(a), ...Object.keys(b)])].filter(
    (name) => steps.length > 0 || !(IGNORED.has(name) || name.startsWith('x-')),
  )
  return names.flatMap((name) => pathsThatDiffer(a[name], b[name], [...steps, name]))
}

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns the plan with all its defaults as text, to compare it; null = this version does not accept it. */
function meaningOf(values: unknown, systems: Systems): string | null {
  const { plan } = parsePlan(stringify(values), systems)
  return plan === null ? null : JSON.stringify(plan)
}

/** Returns a copy with one changed value. */
function withValue(values: unknown, [step, ...rest]: Steps, value: unknown): unknown {
  if (step === undefined) return value
  if (typeof step === 'number') {
    const items = [...(values as unknown[])]
    items[step] = withValue(items[step], rest, value)
    return items.filter((item) => item !== undefined)
  }
  return {
    ...(values as object),
    [step]: withValue((values as Record<string, unknown> | undefined)?.[step], rest, value),
  }
}

const valueAt = (values: unknown, steps: Steps): unknown =>
  steps.reduce<unknown>((value, step) => (value as Record<string, unknown> | undefined)?.[step], values)

/** Returns a value as it is written in plans, on one line. */
function inlineYaml(value: unknown): string | null {
  if (value === undefined) return null
  return typeof value === 'object'
    ? stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim()
    : String(value)
}

const pathOf = (steps: Steps): string =>
  steps.reduce<string>(
    (path, step) => (typeof step === 'number' ? `${path}[${step}]` : path === '' ? step : `${path}.${step}`),
    '',
  )
