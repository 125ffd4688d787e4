/**
 * The rules that a description states for its settings and its number of nodes, such as
 * `loopWait + 2 * retryTimeout <= ttl`. Each side is a sum of settings, `nodes` and amounts, all of the same kind.
 */
import { isMap } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { describeValue, text } from '../../yaml/field'
import { openMap, type PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { parseDuration, parseSize } from '../../yaml/units'
import type { Setting, SettingValue } from './settings'

export interface SettingRule {
  /** as written */
  text: string
  /** the reason, for people; null = none is given */
  because: string | null
  left: Term[]
  comparison: keyof typeof comparisons
  right: Term[]
}

/** A multiple of a setting or of `nodes`. Without a name, the factor is the amount: ms, bytes, or a number. */
interface Term {
  factor: number
  name: string | null
}

const comparisons = {
  '<=': (a: number, b: number) => a <= b,
  '>=': (a: number, b: number) => a >= b,
  '==': (a: number, b: number) => a === b,
  '!=': (a: number, b: number) => a !== b,
  '<': (a: number, b: number) => a < b,
  '>': (a: number, b: number) => a > b,
}
const COMPARISON = new RegExp(`(${Object.keys(comparisons).join('|')})`)
const because = text({ help: message.descriptions.help.because, maxLength: 300 })

/**
 * Returns a message for each rule that these values break.
 * @param nodes the number of nodes, without support nodes
 */
export function brokenRules(
  { name: system, rules }: { name: string; rules: readonly SettingRule[] },
  settings: Readonly<Record<string, SettingValue>>,
  nodes: number,
): { key: 'nodes' | 'settings'; message: Message }[] {
  const values: Record<string, SettingValue> = { nodes, ...settings }
  const sum = (terms: readonly Term[]): number =>
    terms.reduce((total, { factor, name }) => total + factor * (name === null ? 1 : Number(values[name])), 0)
  return rules
    .filter(({ left, comparison, right }) => !comparisons[comparison](sum(left), sum(right)))
    .map(({ text: rule, because: reason, left, right }) => ({
      key: [...left, ...right].some(({ name }) => name === 'nodes') ? 'nodes' : 'settings',
      message:
        reason === null
          ? message.descriptions.rules.broken(system, rule)
          : message.descriptions.rules.brokenBecause(system, rule, reason),
    }))
}

/** Reads `rules`: each is a text, or a map with `is` and `because`. */
export function readRules(root: PlanMap, settings: Readonly<Record<string, Setting>>): SettingRule[] {
  if (!root.has('rules')) return []
  const kinds = new Map([
    ['nodes', 'integer'],
    ...Object.entries(settings).map(([name, { kind }]) => [name, kind] as const),
  ])
  return root.items('rules').flatMap(({ path, node }) => {
    const map = isMap(node) ? openMap(root.source, path, node, { known: ['is', 'because'] }) : null
    const at = map ? map.node('is') : node
    const written = writtenText(at)?.trim() ?? ''
    const [left = '', comparison, right = '', ...more] = written.split(COMPARISON)
    const refuse = (problem: Message, suggestion: string | null): [] => {
      root.source.error(path, problem, suggestion, at ?? node)
      return []
    }
    if (comparison === undefined || more.length > 0)
      return refuse(message.descriptions.rules.notComparison(describeValue(at), Object.keys(comparisons)), 'nodes >= 3')

    const sides = [left, right].map((side) => side.split('+').map((term) => termOf(term.trim(), kinds)))
    const unknown = sides.flat().find(({ kind }) => kind === null)
    if (unknown)
      return refuse(
        message.descriptions.rules.unknownTerm(unknown.name!),
        nearestWord(
          unknown.name!,
          [...kinds.keys()].filter((name) => name !== unknown.name),
        ),
      )
    if (new Set(sides.flat().map(({ kind }) => kind)).size > 1)
      return refuse(message.descriptions.rules.mixedKinds, null)
    return {
      text: written,
      because: map?.readOptional('because', because) ?? null,
      left: sides[0]!,
      comparison: comparison as SettingRule['comparison'],
      right: sides[1]!,
    }
  })
}

/** Reads `ttl`, `2 * ttl` or `20s`. The kind is null for anything else. */
function termOf(written: string, kinds: ReadonlyMap<string, string>): Term & { kind: string | null } {
  const [, times = '1', word = ''] = /^(?:(\d+(?:\.\d+)?)\s*[*×]\s*)?(.*)$/s.exec(written)!
  const factor = Number(times)
  const kind = kinds.get(word)
  if (kind === 'duration' || kind === 'size' || kind === 'integer') return { factor, name: word, kind }
  if (/^\d+$/.test(word)) return { factor: factor * Number(word), name: null, kind: 'integer' }
  const [time, bytes] = [parseDuration(word), parseSize(word)]
  if (time.ok) return { factor: factor * time.value, name: null, kind: 'duration' }
  if (bytes.ok) return { factor: factor * bytes.value, name: null, kind: 'size' }
  return { factor, name: word, kind: null }
}
