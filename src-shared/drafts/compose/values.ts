/** Reads the YAML of a compose file into plain values, and merges the values of several files. */
import { isAlias, isMap, isScalar, isSeq, type Node, parseDocument } from 'yaml'
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { formatSize } from '../../yaml/units'

const { problems } = message.drafts

/** Every scalar is its text, so that `8080:80` and `1.10` stay as they are. */
export type ComposeValue = string | null | ComposeValue[] | Mapping | Replacement
export type Mapping = { [key: string]: ComposeValue }

/** A value that is not merged with an earlier one: `!override`. Without a value, it removes the key: `!reset`. */
export class Replacement {
  constructor(readonly value?: ComposeValue) {}
}

export const isMapping = (value: ComposeValue | undefined): value is Mapping =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Replacement)

export const COMPOSE_CHARS_MAX = 256 * 1024

/** What a value counts towards the limit of expansion, besides its characters. */
const CHARS_PER_VALUE = 16

/**
 * @param resolved is applied to each text that is no key, with the key whose value it is
 * @param count is given the size of each value, also of each one that an alias repeats
 * @throws FaultlineError `usage` for invalid YAML, or too much of it
 */
export function parseComposeValues(
  { name, text }: { name: string; text: string },
  resolved: (text: string, key?: string) => string,
  count: (chars: number) => void,
): ComposeValue {
  if (text.length > COMPOSE_CHARS_MAX)
    throw new FaultlineError('usage', problems.largerThan(name, formatSize(COMPOSE_CHARS_MAX)))
  const invalid = (reason: Message | string) => new FaultlineError('usage', problems.notYaml(name, reason))
  // The library's check of keys takes quadratic time, and its limit of aliases refuses large real files.
  const document = parseDocument(text, { schema: 'failsafe', customTags: ['null'], uniqueKeys: false })
  if (document.errors.length > 0) throw invalid(document.errors[0]!.message.split(/:?\n/)[0]!)
  const anchors = new Map<string, { value: ComposeValue; size: number }>()
  let size = 0
  const grow = (chars: number): void => {
    size += chars
    count(chars)
  }

  function valueOf(node: Node | null, key?: string): ComposeValue {
    if (node === null) return null
    if (isAlias(node)) {
      const anchor = anchors.get(node.source)
      if (!anchor) throw invalid(problems.noAnchor(node.source))
      grow(anchor.size)
      return anchor.value
    }
    const before = size
    const plain = untagged(node, key)
    const value = node.tag === '!reset' ? new Replacement() : node.tag === '!override' ? new Replacement(plain) : plain
    grow(CHARS_PER_VALUE + (typeof plain === 'string' ? plain.length : 0))
    if (node.anchor) anchors.set(node.anchor, { value, size: size - before })
    return value
  }

  function untagged(node: Node, ownKey?: string): ComposeValue {
    if (isSeq<Node>(node)) return node.items.map((item) => valueOf(item))
    if (!isMap<Node, Node>(node))
      return isScalar(node) && node.value !== null ? resolved(String(node.value), ownKey) : null
    const [own, inherited] = [new Map<string, ComposeValue>(), [] as Mapping[]]
    for (const pair of node.items) {
      const key = String(isScalar(pair.key) ? pair.key.source : valueOf(pair.key))
      const value = valueOf(pair.value, key)
      grow(key.length)
      if (own.has(key)) throw invalid(problems.keyTwice(key))
      if (key === '<<') inherited.push(...(Array.isArray(value) ? value : [value]).filter(isMapping))
      else own.set(key, value)
    }
    return Object.fromEntries([...inherited.toReversed().flatMap(Object.entries<ComposeValue>), ...own])
  }

  return valueOf(document.contents)
}

/** Merges maps by key, and appends to lists. The replacements in `later` stay, for a further merge. */
export function mergeValues(earlier: ComposeValue | undefined, later: ComposeValue): ComposeValue {
  if (Array.isArray(earlier) && Array.isArray(later)) return [...earlier, ...later]
  if (!isMapping(earlier) || !isMapping(later)) return later ?? earlier ?? null
  const ofLater = mapValues(later, (value, key) =>
    mergeValues(Object.hasOwn(earlier, key) ? earlier[key] : null, value),
  )
  return { ...earlier, ...ofLater }
}

/** Carries out the replacements. */
export function applyReplacements<T extends ComposeValue>(value: T): T
export function applyReplacements(value: ComposeValue): ComposeValue | undefined {
  if (value instanceof Replacement) return value.value && applyReplacements(value.value)
  if (Array.isArray(value)) return value.map(applyReplacements).filter((item) => item !== undefined)
  return isMapping(value) ? mapValues(value, applyReplacements) : value
}

/** A key is dropped if `change` returns undefined. */
export const mapValues = (
  mapping: Mapping,
  change: (value: ComposeValue, key: string) => ComposeValue | undefined,
): Mapping =>
  Object.fromEntries(
    Object.entries(mapping).flatMap(([key, value]) => {
      const changed = change(value, key)
      return changed === undefined ? [] : [[key, changed]]
    }),
  )
