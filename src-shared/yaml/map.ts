/** Reads maps and lists of a plan's document, and reports unknown and repeated keys for all sections. */
import { isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml'
import { message } from '../languages/message'
import { describeValue, type Field, type Fields, UNITS, type ValuesOf } from './field'
import { nearestWord } from './nearest'
import { joinPath, writtenText, type Source } from './source'

/** Limits against generated input. */
export const ITEMS_MAX = 500
export const KEYS_MAX = 100

export interface Keys {
  known: readonly string[]
  /** keys that are not part of the plan and are skipped */
  ignored?: RegExp
}

type FieldsWithDefaults = Readonly<Record<string, Field<unknown> & { initial: unknown }>>

/** A map whose keys were checked. */
export class PlanMap {
  readonly source: Source
  readonly path: string
  readonly #values: ReadonlyMap<string, Node | null>
  readonly #keyNodes: ReadonlyMap<string, Node>

  constructor(
    source: Source,
    path: string,
    values: ReadonlyMap<string, Node | null> = new Map(),
    keyNodes: ReadonlyMap<string, Node> = new Map(),
  ) {
    this.source = source
    this.path = path
    this.#values = values
    this.#keyNodes = keyNodes
  }

  /** in the order of the text */
  get keys(): string[] {
    return [...this.#values.keys()]
  }

  at(key: string): string {
    return joinPath(this.path, key)
  }

  has(key: string): boolean {
    return this.#values.has(key)
  }

  node(key: string): Node | null {
    return this.#values.get(key) ?? null
  }

  /** The key itself, for problems with it. */
  keyNode(key: string): Node | null {
    return this.#keyNodes.get(key) ?? null
  }

  /** Returns the value, its default if the key is absent, or undefined after reporting a problem. */
  read<T>(key: string, field: Field<T>): T | undefined {
    this.source.values.set(this.at(key), field)
    if (!this.has(key)) {
      if (field.initial === undefined)
        this.source.error(this.at(key), message.planSyntax.map.missing(key, field.help), example(key, field))
      return field.initial
    }
    const node = this.node(key)
    const reading = field.read(node)
    if (reading.ok) {
      if (field.kind === 'text') this.#warnOfCutText(key, node)
      return reading.value
    }
    this.source.error(this.at(key), reading.message, reading.suggestion, node)
    return undefined
  }

  /** Warns if the text goes on after a # that was hardly meant to begin a comment, as in `Crash #1`. */
  #warnOfCutText(key: string, node: Node | null): void {
    if (!isScalar(node) || node.type !== 'PLAIN' || !node.comment || /^[\s#!-]/.test(node.comment)) return
    const whole = JSON.stringify(`${writtenText(node)} #${node.comment.trimEnd()}`)
    this.source.warn(this.at(key), message.planSyntax.map.comment(node.comment), whole, {
      replacement: { length: 'line', text: whole },
    })
  }

  /** As `read`, but returns the default after reporting a problem. */
  readOr<T>(key: string, field: Field<T> & { initial: T }): T {
    const value = this.read(key, field)
    return value === undefined ? field.initial : value
  }

  /** As `read`, but returns null if the key is absent or wrong. */
  readOptional<T>(key: string, field: Field<T>): T | null {
    this.source.values.set(this.at(key), field)
    return this.has(key) ? (this.read(key, field) ?? null) : null
  }

  /**
   * Reads a value for each field, with its unit at the end of its name. Returns null after reporting that one without a
   * default is missing or wrong.
   */
  values<F extends FieldsWithDefaults>(fields: F): ValuesOf<F>
  values<F extends Fields>(fields: F): ValuesOf<F> | null
  values(fields: Fields): unknown {
    const values = Object.entries(fields).map(([key, field]) => {
      const value = this.read(key, field)
      return [
        key + (UNITS[field.kind as keyof typeof UNITS] ?? ''),
        value === undefined ? field.initial : value,
      ] as const
    })
    return values.some(([, value]) => value === undefined) ? null : Object.fromEntries(values)
  }

  /** Opens an inner map that has only these fields, and reads their values. */
  group<F extends FieldsWithDefaults>(key: string, fields: F): ValuesOf<F>
  group<F extends Fields>(key: string, fields: F): ValuesOf<F> | null
  group(key: string, fields: Fields): unknown {
    return this.map(key, { known: Object.keys(fields) }).values(fields)
  }

  /** Opens an inner map. If it is absent or wrong, the result is empty, so that every default applies. */
  map(key: string, keys: Keys): PlanMap {
    const empty = new PlanMap(this.source, this.at(key))
    return this.#holds(key) ? (openMap(this.source, this.at(key), this.node(key), keys) ?? empty) : empty
  }

  /** Opens an inner map that accepts any key. Returns null if it is absent or wrong. */
  openMap(key: string): PlanMap | null {
    return this.#holds(key) ? openAnyMap(this.source, this.at(key), this.node(key)) : null
  }

  items(key: string): { path: string; node: Node | null }[] {
    return this.#holds(key) ? openList(this.source, this.at(key), this.node(key)) : []
  }

  /** Opens the items of a list of maps. Those that are no maps are reported and left out. */
  maps(key: string, known: readonly string[]): PlanMap[] {
    return this.items(key).flatMap(({ path, node }) => openMap(this.source, path, node, { known }) ?? [])
  }

  /** Whether the key has a value. It has none if all its lines are commented out, for example. */
  #holds(key: string): boolean {
    const node = this.node(key)
    return node !== null && !(isScalar(node) && node.value === null)
  }
}

/** Opens a map and reports its unknown and repeated keys. Returns null after reporting that the node is not a map. */
export function openMap(source: Source, path: string, node: Node | null, keys: Keys): PlanMap | null {
  source.place(path, node)
  if (!isMap(node)) {
    source.error(path, message.planSyntax.map.notMap(describeValue(node), someOf(keys.known)), null, node)
    return null
  }
  const values = new Map<string, Node | null>()
  const keyNodes = new Map<string, Node>()
  const merged = mergedPairs(source, path, node)
  const pairs = [...node.items.filter((pair) => !isMergeKey(pair)), ...merged]
  const written = new Set(pairs.slice(0, KEYS_MAX).map((pair) => writtenText(source.resolve(pair.key))))
  for (const pair of pairs.slice(0, KEYS_MAX)) {
    const keyNode = source.resolve(pair.key)
    const key = writtenText(keyNode)
    if (key === null) {
      source.error(path, message.planSyntax.map.invalidKey(describeValue(keyNode)), null, keyNode ?? node)
      continue
    }
    const at = joinPath(path, key)
    if (values.has(key)) {
      if (!merged.includes(pair)) source.error(at, message.planSyntax.map.twice(key), null, keyNode)
    } else if (keys.ignored?.test(key)) {
      continue
    } else if (keys.known.includes(key)) {
      const value = source.resolve(pair.value)
      // Problems of a merged value in combination with others are reported at this map, not at the anchor.
      source.place(at, merged.includes(pair) ? node : (value ?? keyNode))
      values.set(key, value)
      keyNodes.set(key, keyNode!)
    } else {
      source.error(
        at,
        message.planSyntax.map.unknownKey(key),
        knownFor(
          key,
          keys.known.filter((known) => !written.has(known)),
        ) ?? knownFor(key, keys.known),
        keyNode,
      )
    }
  }
  if (pairs.length > KEYS_MAX) source.error(path, message.planSyntax.map.tooManyKeys(KEYS_MAX), null, node)
  source.maps.set(path, { known: keys.known, present: [...values.keys()] })
  return new PlanMap(source, path, values, keyNodes)
}

/** Opens a map that accepts any key. */
export function openAnyMap(source: Source, path: string, node: Node | null): PlanMap | null {
  return openMap(source, path, node, { known: [...valuesIn(source, node).keys()] })
}

/** The first keys, in brackets; nothing where the plan chooses them. */
const someOf = (keys: readonly string[]): readonly string[] => (keys.length > 6 ? [...keys.slice(0, 6), '…'] : keys)

const isMergeKey = (pair: Pair): boolean => isScalar(pair.key) && pair.key.type === 'PLAIN' && pair.key.value === '<<'

/**
 * Returns the pairs that `<<` merges into a map, as YAML 1.1 defines it: those of one map or of several. The map's own
 * keys take precedence, then earlier maps. Each map is merged once, which limits the work and ends cycles.
 *
 * @param path where to report values that can't be merged; null = don't report
 */
function mergedPairs(source: Source, path: string | null, map: YAMLMap, seen = new Set<Node>([map])): Pair[] {
  return map.items.filter(isMergeKey).flatMap(({ value }) => {
    const target = source.resolve(value)
    const maps = isSeq(target) ? target.items.map((item) => source.resolve(item)) : [target]
    return maps.flatMap((merged) => {
      if (!isMap(merged)) {
        if (path !== null)
          source.error(
            path,
            message.planSyntax.map.mergeNeedsMap(describeValue(merged)),
            '<<: *name',
            merged ?? (value as Node | null),
          )
        return []
      }
      if (seen.has(merged)) return []
      seen.add(merged)
      return [...merged.items.filter((pair) => !isMergeKey(pair)), ...mergedPairs(source, path, merged, seen)]
    })
  })
}

/**
 * Returns the values of a map by key without checking them, including merged ones. It is empty if the node is not a
 * map.
 */
export function valuesIn(source: Source, node: Node | null): Map<string, Node | null> {
  const values = new Map<string, Node | null>()
  if (!isMap(node)) return values
  for (const pair of [...node.items.filter((own) => !isMergeKey(own)), ...mergedPairs(source, null, node)]) {
    const key = writtenText(source.resolve(pair.key))
    if (key !== null && !values.has(key)) values.set(key, source.resolve(pair.value))
  }
  return values
}

/**
 * Words that other tools use, and the keys of a plan with that meaning. The first one that is known at the place is
 * suggested.
 */
const keysElsewhere: Record<string, readonly string[]> = {
  duration: ['for', 'phases'],
  length: ['for'],
  start: ['at'],
  delay: ['at', 'latency'],
  after: ['at'],
  offset: ['at'],
  type: ['fault'],
  kind: ['fault'],
  action: ['fault'],
  selector: ['target'],
  targets: ['target'],
  node: ['target', 'nodes'],
  replicas: ['nodes', 'cluster'],
  nodes: ['cluster'],
  size: ['nodes', 'valueSize'],
  members: ['nodes', 'cluster'],
  name: ['title', 'id'],
  description: ['hypothesis'],
  steadystate: ['expect'],
  assertions: ['expect'],
  thresholds: ['expect'],
  faults: ['timeline'],
  events: ['timeline'],
  steps: ['timeline'],
  schedule: ['timeline'],
  experiments: ['timeline'],
  workload: ['load'],
  rps: ['rate'],
  qps: ['rate'],
  tps: ['rate'],
  percent: ['share'],
  percentage: ['share'],
  loss: ['share'],
  stopconditions: ['guards'],
  abort: ['guards'],
  timeout: ['readTimeout', 'requestTimeout'],
}

function knownFor(key: string, known: readonly string[]): string | null {
  const word = key.toLowerCase().replace(/[-_]/g, '')
  const meant = Object.hasOwn(keysElsewhere, word)
    ? keysElsewhere[word]!.find((candidate) => known.includes(candidate))
    : undefined
  return meant ?? nearestWord(key, known)
}

/** Returns the items of a list with their paths. It is empty after reporting that the node is not a list. */
export function openList(source: Source, path: string, node: Node | null): { path: string; node: Node | null }[] {
  source.place(path, node)
  if (!isSeq(node)) {
    source.error(path, message.planSyntax.map.notList(describeValue(node)), null, node)
    return []
  }
  if (node.items.length > ITEMS_MAX) source.error(path, message.planSyntax.map.tooManyItems(ITEMS_MAX), null, node)
  return node.items.slice(0, ITEMS_MAX).map((item, index) => {
    const value = source.resolve(item)
    const at = `${path}[${index}]`
    source.place(at, value)
    return { path: at, node: value }
  })
}

function example<T>(key: string, field: Field<T>): string | null {
  return field.options ? `${key}: ${field.options.join(' | ')}` : null
}
