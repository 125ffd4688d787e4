/** Parses the YAML of a plan, also if it was typed or copied in a way that only a person understands. */
import {
  type Document,
  isCollection,
  isPair,
  isScalar,
  type Node,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from 'yaml'

/** No part of a plan is nested more than ten levels deep. */
export const DEPTH_MAX = 50

/** The texts that were read last have at most so many characters together, unless there is only one. */
const KEPT_LENGTH_MAX = 200_000

/** By text, in the order of their last use. */
const kept = new Map<string, Document | null>()
let keptLength = 0

/**
 * Parses a text once, because checks, forms and edits read the same few texts again and again. Callers must not change
 * the document.
 *
 * @returns null if the text is nested more than `DEPTH_MAX` levels deep
 */
export function readYaml(text: string): Document | null {
  const known = kept.get(text)
  const document = known === undefined ? parse(text) : known
  if (!kept.delete(text)) keptLength += text.length
  for (const oldest of kept.keys()) {
    if (keptLength <= KEPT_LENGTH_MAX) break
    kept.delete(oldest)
    keptLength -= oldest.length
  }
  kept.set(text, document)
  return document
}

function parse(text: string): Document | null {
  try {
    // `openMap` finds repeated keys. The library would compare each key with all others.
    const document = parseDocument(withoutFence(text), { prettyErrors: false, uniqueKeys: false, version: '1.2' })
    const isTooDeep =
      document.errors.some(({ message }) => message.includes('call stack')) || depthOf(document) > DEPTH_MAX
    if (isTooDeep) return null
    visit(document, { Map: (_key, map) => joinNumbers(map, text), Scalar: (_key, scalar) => unquote(scalar) })
    return document
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
}

/** The marks of a Markdown code block around a whole text, without the line ends. */
const FENCES = /^\s*```.*|```[ \t]*(?=\s*$)/g

/** Replaces the marks of a Markdown code block by spaces, so that positions in the text stay. */
function withoutFence(text: string): string {
  return text.trimStart().startsWith('```') ? text.replace(FENCES, (mark) => mark.replace(/[^\r\n]/g, ' ')) : text
}

/** Counts levels without recursion, which a deep document would end. */
function depthOf(document: Document): number {
  let depth = 0
  for (let level: unknown[] = [document.contents]; level.length > 0 && depth <= DEPTH_MAX; depth++) {
    const inner: unknown[] = []
    for (const node of level) {
      for (const item of isCollection(node) ? (node.items as unknown[]) : []) {
        for (const one of isPair(item) ? [item.key, item.value] : [item]) if (isCollection(one)) inner.push(one)
      }
    }
    level = inner
  }
  return depth
}

/** No number has more characters. This limits the work for generated text. */
const NUMBER_LENGTH_MAX = 40

/**
 * Joins what YAML takes for a number and a key: `{ rate: 1,000/s }` is the rate `1,000/s`, not the rate 1 and a key
 * `000/s`.
 */
function joinNumbers(map: YAMLMap, text: string): void {
  if (!map.flow) return
  for (let index = 1; index < map.items.length; index++) {
    const [before, { key, value }] = [map.items[index - 1]!.value, map.items[index]!]
    const isEmpty = value === null || (isScalar(value) && value.value === null && value.source === undefined)
    if (
      !isEmpty ||
      !isPlain(before) ||
      !isPlain(key) ||
      !/^\d/.test(key.source ?? '') ||
      !/\d$/.test(before.source ?? '')
    )
      continue
    if (key.range![0] !== before.range![1] + 1 || key.range![1] - before.range![0] > NUMBER_LENGTH_MAX) continue
    before.range = [before.range![0], key.range![1], key.range![2]]
    before.source = text.slice(before.range[0], before.range[1])
    before.value = before.source
    map.items.splice(index--, 1)
  }
}

/** Reads “text” as "text". Word processors and chats replace the quotation marks. */
function unquote(scalar: Scalar): void {
  const quoted = isPlain(scalar) ? /^[“”„]([^“”„]*)[“”]$|^[‘’‚]([^‘’‚]*)[‘’]$/.exec(scalar.source ?? '') : null
  if (!quoted) return
  scalar.value = quoted[1] ?? quoted[2]
  scalar.type = 'QUOTE_DOUBLE'
}

const isPlain = (node: unknown): node is Scalar & Node => isScalar(node) && node.type === 'PLAIN'
