/**
 * Changes a plan's text as a person would: only the characters of the changed value, so that comments, order and style
 * stay. Each function returns the smallest edit, which an editor applies and can undo.
 *
 * Paths are those of problems and variants: `cluster.raft.heartbeat`, `timeline[0].for`. Values are written as in a
 * plan: `5s`, `[200ms, 400ms]`, `"n1<->n2"`. Keys with dots are quoted: `variants.bad["cluster.raft.preVote"]`.
 */
import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, parseDocument, type YAMLMap, type YAMLSeq } from 'yaml'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { readYaml } from './yaml'

/** Replaces the characters from `from` to `to` by `insert`. */
export interface TextEdit {
  from: number
  to: number
  insert: string
}

/** `refused` says why a value can't be changed here, and what to do instead. */
export type EditResult = { edit: TextEdit } | { refused: Message }

export function applyEdit(text: string, { from, to, insert }: TextEdit): string {
  return text.slice(0, from) + insert + text.slice(to)
}

/** Applies edits one after the other, each to the text that the others have left. Refused ones are left out. */
export function applyEdits(text: string, edits: readonly ((now: string) => EditResult)[]): string {
  return edits.reduce((now, edit) => {
    const result = edit(now)
    return 'edit' in result ? applyEdit(now, result.edit) : now
  }, text)
}

/** Returns where a value begins in the text; null = it is missing. */
export function startOf(text: string, path: string): number | null {
  const found = locate(text, path)
  return 'refused' in found ? null : (found.node?.range?.[0] ?? null)
}

/** Returns a value as it is written; null = it is missing, or the text is not valid YAML. */
export function valueAt(text: string, path: string): string | null {
  const found = locate(text, path)
  if ('refused' in found || !found.node || isEmpty(found.node)) return null
  return text.slice(found.node.range![0], endOf(text, found.node))
}

/**
 * Returns typed text as a YAML value: as it is, or in quotes if it is a condition, or if YAML would read it as
 * something else or as an error.
 */
export function asYaml(typed: string): string {
  if (/^([<>]|[=!]=)/.test(typed)) return JSON.stringify(typed)
  const { contents, errors } = parseDocument(`[${typed}\n]`)
  const [value, ...others] = isSeq(contents) ? contents.items : []
  const isPlain = isScalar(value)
    ? value.tag === undefined && value.anchor === undefined && value.comment === undefined
    : isSeq(value) || (isMap(value) && typed.startsWith('{'))
  return errors.length === 0 && others.length === 0 && isPlain ? typed : JSON.stringify(typed)
}

/** Sets a value. Adds the key, and the maps around it, if they are missing. */
export function setValue(text: string, path: string, value: string): EditResult {
  const found = locate(text, path)
  if ('refused' in found) return found
  const { parent, key, node, missing } = found
  if (node) return replaced(text, node, value)
  const nested = missing.reduceRight((inner, name) => `{ ${name}: ${inner} }`, value)
  if (parent === null) return { edit: appended(text, `${key}: ${nested}`) }
  if (isMap(parent)) return { edit: pairAdded(text, parent, `${key}: ${nested}`) }
  if (Number(key) === parent.items.length) return addItem(text, path.slice(0, path.lastIndexOf(`[${key}]`)), nested)
  return { refused: message.planSyntax.edit.absent(path) }
}

/** As `setValue` for a key of the plan, which gets its place below `above` if it is missing. */
export function setBelow(text: string, key: string, value: string, above: string): EditResult {
  const [start, written] = [startOf(text, above), valueAt(text, above)]
  const isOnOwnLine = new RegExp(`^${above}\\s*:`, 'm').test(text)
  if (start === null || written === null || !isOnOwnLine || valueAt(text, key) !== null)
    return setValue(text, key, value)
  const at = lineEnd(text, start + written.length)
  return { edit: { from: at, to: at, insert: `\n${key}: ${value}` } }
}

/** Removes a key with its value, or an item of a list. Does nothing if it is missing. */
export function removeValue(text: string, path: string): EditResult {
  const found = locate(text, path)
  if ('refused' in found) return found
  const { parent, key, node } = found
  if (!node || parent === null) return { edit: { from: 0, to: 0, insert: '' } }
  const items: readonly (Node | Pair)[] = parent.items as (Node | Pair)[]
  const index = isSeq(parent) ? Number(key) : items.findIndex((pair) => keyOf(pair as Pair) === key)
  return { edit: parent.flow ? removedFromFlow(text, parent, index) : removedLines(text, parent, index) }
}

/** Adds an item at the end of a list, in the style of the list. The list is created if it is missing. */
export function addItem(text: string, path: string, item: string): EditResult {
  const found = locate(text, path)
  if ('refused' in found) return found
  const { node, parent, key } = found
  const isListEmpty = isSeq(node) && node.items.length === 0
  if (!isSeq(node) && node && !isEmpty(node)) return { refused: message.planSyntax.edit.notList(path) }
  if (!isSeq(node) || isListEmpty) {
    const block = parent === null || (isMap(parent) && !parent.flow)
    const own = isMap(parent) ? parent.items.find((pair) => keyOf(pair) === key) : undefined
    if (!block) return setValue(text, path, `[${item}]`)
    if (!own) return setValue(text, path, `\n  - ${item}`)
    const start = (own.key as Node).range![0]
    const colon = endOf(text, own.key as Node) + 1
    return {
      edit: {
        from: colon,
        to: node ? Math.max(colon, endOf(text, node)) : colon,
        insert: `\n${indentAt(text, start)}  - ${item}`,
      },
    }
  }
  const last = node.items.at(-1) as Node
  if (node.flow) return { edit: { from: endOf(text, last), to: endOf(text, last), insert: `, ${item}` } }
  const at = lineEnd(text, endOf(text, last))
  return { edit: { from: at, to: at, insert: `\n${indentAt(text, node.range![0])}- ${item}` } }
}

/** Returns the keys and indexes of a path. A key in quotes may have dots. */
export const pathSteps = (path: string): string[] =>
  [...path.matchAll(/\[(\d+)\]|"([^"]*)"|'([^']*)'|[^.[\]"']+/g)].map(
    ([whole, index, double, single]) => index ?? double ?? single ?? whole,
  )

interface Place {
  /** the innermost map or list of the path that exists; null = the plan is empty */
  parent: YAMLMap | YAMLSeq | null
  /** key or index in `parent` */
  key: string
  /** the value, if it exists */
  node: Node | null
  /** the keys below `key` that are missing too */
  missing: string[]
}

function locate(text: string, path: string): Place | { refused: Message } {
  const document = readYaml(text)
  if (document === null || document.errors.length > 0) return { refused: message.planSyntax.edit.invalidYaml }
  const root = document.contents
  const steps = pathSteps(path)
  if (steps.length === 0) return { refused: message.planSyntax.edit.notPath(path) }
  if (root === null || (isScalar(root) && root.value === null))
    return { parent: null, key: steps[0]!, node: null, missing: steps.slice(1) }
  let parent: unknown = root
  for (const [index, step] of steps.entries()) {
    const key = isSeq(parent) ? indexOf(step, parent) : step
    if (isAlias(parent)) return { refused: message.planSyntax.edit.fromAnchor(path, parent.source) }
    if (!isMap(parent) && !isSeq(parent))
      return { refused: message.planSyntax.edit.notMap(steps.slice(0, index).join('.')) }
    const value = isSeq(parent)
      ? parent.items[Number(key)]
      : (parent.items.find((pair) => keyOf(pair) === key)?.value as unknown)
    const isLast = index === steps.length - 1
    if (isLast || value === undefined || value === null || isEmpty(value)) {
      const isThere = value !== undefined && value !== null
      // An empty value such as `raft:` is replaced by the missing maps.
      if (isThere && !isLast && !isSeq(parent)) return { parent, key, node: null, missing: steps.slice(index + 1) }
      return { parent, key, node: (value as Node | undefined) ?? null, missing: steps.slice(index + 1) }
    }
    parent = value
  }
  return { refused: message.planSyntax.edit.notPath(path) }
}

/** An item of a list can be named by its `id` or `name`, as in `timeline.crash-1.for`. */
function indexOf(step: string, list: YAMLSeq): string {
  if (/^\d+$/.test(step)) return step
  const index = list.items.findIndex((item) => isMap(item) && (item.get('id') ?? item.get('name')) === step)
  return index < 0 ? step : String(index)
}

const keyOf = ({ key }: Pair): string | null => (isScalar(key) ? String(key.value) : null)
const isEmpty = (node: unknown): boolean => isScalar(node) && node.value === null

function replaced(text: string, node: Node, value: string): EditResult {
  if (isAlias(node)) return { edit: { from: node.range![0], to: node.range![1], insert: value } }
  const [from, to] = [node.range![0], endOf(text, node)]
  if (isEmpty(node) && from === to) return { edit: { from, to, insert: text[from - 1] === ' ' ? value : ` ${value}` } }
  return { edit: { from, to, insert: value } }
}

/** End of the last visible character of a node: the range of a block can include line ends. */
function endOf(text: string, node: Node): number {
  const [from, to] = [node.range![0], node.range![1]]
  return from + text.slice(from, to).trimEnd().length
}

function appended(text: string, line: string): TextEdit {
  const at = text.trimEnd().length
  return { from: at, to: at, insert: at === 0 ? `${line}\n` : `\n${line}` }
}

function pairAdded(text: string, map: YAMLMap, pair: string): TextEdit {
  const name = /^[^:]+/.exec(pair)![0]
  const own = map.items.find((item) => keyOf(item) === name)
  if (own) {
    // the key is there, without a value
    const at = endOf(text, own.key as Node) + 1
    return { from: at, to: at, insert: pair.slice(name.length + 1) }
  }
  const last = map.items.at(-1)
  const end = last
    ? endOf(text, ((last.value as Node | null)?.range ? last.value : last.key) as Node)
    : map.range![0] + 1
  if (map.flow) return { from: end, to: end, insert: last ? `, ${pair}` : ` ${pair} ` }
  const at = lineEnd(text, end)
  return { from: at, to: at, insert: `\n${indentAt(text, (map.items[0]!.key as Node).range![0])}${pair}` }
}

function removedFromFlow(text: string, parent: YAMLMap | YAMLSeq, index: number): TextEdit {
  const spans = parent.items.map((item) => spanOf(text, item as Node | Pair))
  const [from, to] = spans[index]!
  if (index > 0) return { from: spans[index - 1]![1], to, insert: '' }
  const next = spans[1]
  return { from, to: next ? next[0] : to, insert: '' }
}

/** Removes whole lines. A list or map that would be empty gets `[]` or `{}`. */
function removedLines(text: string, parent: YAMLMap | YAMLSeq, index: number): TextEdit {
  const [start, end] = spanOf(text, parent.items[index] as Node | Pair)
  const from = text.lastIndexOf('\n', start - 1) + 1
  const to = Math.min(text.length, lineEnd(text, end) + 1)
  const isRoot = isMap(parent) && start === from
  if (parent.items.length > 1 || isRoot) return { from, to, insert: '' }
  const owner = text.slice(0, start).search(/:[^:]*$/) // the colon of the key that the list or map belongs to
  return { from: owner + 1, to: end, insert: isSeq(parent) ? ' []' : ' {}' }
}

function spanOf(text: string, item: Node | Pair): [number, number] {
  if (!('key' in item)) return [item.range![0], endOf(text, item)]
  const [key, value] = [item.key as Node, item.value as Node | null]
  return [key.range![0], value?.range ? endOf(text, value) : endOf(text, key) + 1]
}

function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at)
  return end < 0 ? text.length : end
}

/** Returns spaces up to the column of a position: the first key of a map, or the first dash of a list. */
const indentAt = (text: string, at: number): string => ' '.repeat(at - text.lastIndexOf('\n', at - 1) - 1)
