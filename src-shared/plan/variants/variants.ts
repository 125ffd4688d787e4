/**
 * `variants`: named sets of plan values, so that two configurations share one plan and what differs is written once.
 * A value is put into the plan's document as if a person had edited the text; the result is then read and checked like
 * any plan.
 */
import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isScalar,
  isSeq,
  type Node,
  Pair,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { type PlanMap, valuesIn } from '../../yaml/map'
import { type Problem, type Source, writtenText } from '../../yaml/source'

const VARIANTS_MAX = 20
const PATH_LENGTH_MAX = 200
const TITLE_LENGTH_MAX = 200
const NAME = /^[\w.-]{1,40}$/

/** One value that differs from the plan as it is written. */
export interface VariedValue {
  /** as written, e.g. `cluster.raft.preVote`, `timeline[0].for` or `timeline.crash-1.for` */
  path: string
  steps: Step[]
  value: Node
  /** where the path stands in the text, for problems */
  key: Node
}

/** A key or, in a list, an index or the id or name of an item. `offset` is its position in the text. */
interface Step {
  part: string | number
  offset: number
}

export interface Variant {
  name: string
  settings: VariedValue[]
}

/** Reads the plan's `variants`; wrong ones are reported and left out. */
export function readVariants(plan: PlanMap): Variant[] {
  const { source } = plan
  const all = plan.openMap('variants')
  if (!all) return []
  if (all.keys.length > VARIANTS_MAX) source.error(all.path, message.planSyntax.variants.tooMany(VARIANTS_MAX))
  return all.keys.slice(0, VARIANTS_MAX).flatMap((name): Variant[] => {
    if (!NAME.test(name)) {
      source.error(all.at(name), message.planSyntax.variants.invalidName(name), null, all.keyNode(name))
      return []
    }
    const values = all.openMap(name)
    return [{ name, settings: values ? readVariedValues(values) : [] }]
  })
}

/** Reads a map of plan paths to values. */
export function readVariedValues(values: PlanMap): VariedValue[] {
  return values.keys.flatMap((path): VariedValue[] => {
    const key = values.keyNode(path)!
    const setting = settingAt(path, key, values.source, values.at(path))
    return setting ? [{ ...setting, value: values.node(path) ?? emptyValueAt(key) }] : []
  })
}

/**
 * Reads a path. Returns null after reporting that it is none.
 *
 * @param key the node with its text
 * @param at where to report
 */
export function settingAt(
  path: string,
  key: Node,
  source: Source,
  at = 'compare.find',
): Omit<VariedValue, 'value'> | null {
  const steps = stepsOf(path, key)
  if (steps !== null && steps[0]!.part !== 'variants') return { path, steps, key }
  const why = steps === null ? message.planSyntax.variants.notPath(path) : message.planSyntax.variants.nested
  source.error(at, why, steps === null ? 'cluster.raft.preVote' : null, key)
  return null
}

/**
 * Puts values into a document. Their nodes keep their positions in the text, so that a problem with a value points to
 * where it was written.
 *
 * @param document a copy of the plan's document; it is changed
 * @param source of the plan's own document; a path that leads nowhere is reported there
 */
export function applySettings(document: Document, settings: readonly VariedValue[], source: Source): void {
  const copied = source.forCopy(document)
  visit(document, { Scalar: (_, scalar) => keepDigits(scalar) })
  for (const setting of settings) {
    const why = putValue(document.contents as Node, setting, copied)
    if (why !== null) source.error(setting.path, why, null, setting.key)
  }
}

/**
 * An id such as 99999999999999999999 or 1e999 is a number in YAML. It would change when the document is written as text
 * again.
 */
function keepDigits(scalar: Scalar): void {
  const { value, source = '' } = scalar
  if (typeof value !== 'number' || Number.isSafeInteger(value)) return
  if (/^-?\d+$/.test(source)) scalar.value = BigInt(source)
  else if (!Number.isFinite(value) && /\d/.test(source)) scalar.value = source
}

/** The title of a plan with a variant's values, e.g. `Flapping link (bad)`. */
export function variantTitle(title: string, name: string): string {
  const suffix = ` (${name})`
  return `${title.slice(0, TITLE_LENGTH_MAX - suffix.length)}${suffix}`
}

/**
 * A problem that only exists with a variant's values, placed where it can be corrected: at the variant's own value.
 * A suggestion for another part of the plan becomes a value to add to the variant.
 */
export function problemOfVariant(problem: Problem, { name, settings }: Variant, source: Source): Problem {
  const why = message.planSyntax.variants.inVariant(name, problem.message)
  const offset = source.offsetOf(problem)
  const isInside = settings.some(({ key, value }) =>
    [key, value].some(({ range }) => range && offset >= range[0] && offset <= range[1]),
  )
  const nearest = settings.toSorted(
    (a, b) => sharedLength(b.path, problem.path) - sharedLength(a.path, problem.path),
  )[0]
  if (isInside || !nearest) return { ...problem, message: why }
  const { suggestion, path } = problem
  const isSetting = typeof suggestion !== 'string' || /^[\w.]+: /.test(suggestion)
  return {
    ...problem,
    ...source.positionOf(nearest.value),
    message: why,
    suggestion: isSetting ? suggestion : `${path}: ${suggestion}`,
  }
}

/** @returns null where the text is not a path */
function stepsOf(path: string, key: Node): Step[] | null {
  if (path.length > PATH_LENGTH_MAX || !/^[^.[\]]+(\.[^.[\]]+|\[(?:\d{1,3}|[A-Za-z][\w-]*)\])*$/.test(path)) return null
  const isQuoted = isScalar(key) && key.type?.startsWith('QUOTE')
  const start = (key.range?.[0] ?? 0) + (isQuoted ? 1 : 0)
  return [...path.matchAll(/\[(\d+)\]|[^.[\]]+/g)].map((match) => ({
    part: match[1] === undefined ? match[0] : Number(match[1]),
    offset: start + match.index,
  }))
}

/** @returns why the path leads nowhere, or null when the value is in place */
function putValue(root: Node, { path, steps, value }: VariedValue, source: Source): Message | null {
  let parent = root
  for (const [index, written] of steps.entries()) {
    const soFar = path.slice(0, written.offset - steps[0]!.offset).replace(/[.[]$/, '')
    const names = isSeq(parent) && typeof written.part === 'string' ? itemNames(parent, source) : []
    const named = names.indexOf(String(written.part))
    if (named < 0 && names.some((name) => name !== null))
      return message.studies.checks.noItem(
        soFar,
        String(written.part),
        names.filter((name) => name !== null),
      )
    const step = named < 0 ? written : { ...written, part: named }
    if (typeof step.part === 'number') {
      if (!isSeq(parent)) return message.planSyntax.variants.notList(soFar)
      if (step.part > parent.items.length) return message.planSyntax.variants.itemGap(soFar, parent.items.length)
    } else if (!isMap(parent)) return message.planSyntax.variants.notMap(soFar)
    const next = steps[index + 1]
    const part: Node = next === undefined ? withoutAnchors(value) : ownPart(parent, step, next, source, value)
    setPart(parent, step, part)
    parent = part
  }
  return null
}

/** Returns the `id` or `name` of each item; null = it has none. */
const itemNames = (list: YAMLSeq, source: Source): (string | null)[] =>
  list.items.map((item) => {
    const values = valuesIn(source, source.resolve(item))
    return writtenText(values.get('id') ?? values.get('name') ?? null)
  })

/**
 * The part of a collection that the path goes through. What an alias or `<<` brings is copied, so that only this place
 * changes.
 */
function ownPart(parent: YAMLMap | YAMLSeq, step: Step, next: Step, source: Source, value: Node): Node {
  const own = isSeq(parent) ? parent.items[Number(step.part)] : pairOf(parent, step)?.value
  if (isCollection(own)) return own
  const brought = isSeq(parent) ? source.resolve(own) : valuesIn(source, parent).get(String(step.part))
  if (brought && !(isScalar(brought) && brought.value === null)) return withoutAnchors(brought)
  const created = typeof next.part === 'number' ? new YAMLSeq() : new YAMLMap()
  created.flow = true
  created.range = value.range ?? null
  return created
}

function setPart(parent: YAMLMap | YAMLSeq, step: Step, node: Node): void {
  if (isSeq(parent)) {
    parent.items[Number(step.part)] = node
    return
  }
  const pair = pairOf(parent, step)
  if (pair) {
    pair.value = node
    return
  }
  const key = new Scalar(String(step.part))
  key.range = [step.offset, step.offset, step.offset]
  parent.items.push(new Pair<unknown, unknown>(key, node))
}

const pairOf = (map: YAMLMap, { part }: Step): Pair | undefined =>
  map.items.find(({ key }) => writtenText(key as Node | null) === part)

function withoutAnchors(node: Node): Node {
  const copy = node.clone() as Node
  visit(copy, {
    Node: (_key, inner) => {
      if (!isAlias(inner)) delete inner.anchor
      if (isScalar(inner)) keepDigits(inner)
    },
  })
  return copy
}

function emptyValueAt(key: Node): Node {
  const empty = new Scalar(null)
  empty.range = key.range ?? null
  return empty
}

/** How many leading characters two paths have in common. */
function sharedLength(a: string, b: string): number {
  let length = 0
  while (length < a.length && a[length] === b[length]) length++
  return length
}
