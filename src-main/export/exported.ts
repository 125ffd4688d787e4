/**
 * What all exports have in common: the list of what changes its meaning or is lost, and the comment at the top of each
 * file.
 */
import { Document, Scalar, visit } from 'yaml'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { faultDurationMs } from '@shared/plan/time/phases'
import { byShortPath } from '@shared/plan/sections/env'

export interface Note {
  /** id of a fault, or a section of the plan */
  what: string
  /** true if the export lacks this; false if it is there with another effect */
  isLost: boolean
  why: Text
}

export interface Exported {
  /** number of faults in the export */
  faults: number
  notes: Note[]
  /** text of each file by name */
  files: Record<string, string>
}

/** The result of the last run of the same plan, as one line; null = there is none. */
export type LastResult = string | null

/** Returns how long a fault is to act, in ms. A crash with `restart` ends before its entry in the timeline does. */
export function activeMs(spec: FaultSpec, plan: Plan): number {
  const { restart } = spec.values
  return Math.min(faultDurationMs(spec, plan), typeof restart === 'number' ? restart : Infinity)
}

/** Lists the sections of a plan that inject nothing. */
export function unusedSections(plan: Plan, engine: string): Note[] {
  const { guards, expect, loads, phases } = plan
  const why = message.exporting.unused(engine)
  return [
    ...(loads.length > 0 ? [{ what: 'load', isLost: true, why }] : []),
    ...(expect.length > 0 ? [{ what: 'expect', isLost: true, why }] : []),
    ...(guards.length > 0 ? [{ what: 'guards', isLost: true, why }] : []),
    ...(phases.steadyWithinMs === undefined
      ? []
      : [{ what: 'phases.warmup', isLost: false, why: message.warming.exported(engine, phases.warmupMs) }]),
    ...unappliedSettings(plan, engine),
  ]
}

function unappliedSettings(plan: Plan, engine: string): Note[] {
  if (!has(plan, 'services')) return []
  const { settings, env } = plan.cluster.described!
  return Object.entries({ 'cluster.settings': settings, 'cluster.env': byShortPath(env) }).flatMap(([what, values]) => {
    const lines = Object.entries(values).map(([name, value]) => `${name}: ${value}`)
    return lines.length > 0 ? { what, isLost: false, why: message.exporting.settingsNotApplied(engine, lines) } : []
  })
}

/** Leaves out texts that say the same as an earlier one. */
export const distinct = (texts: readonly Text[]): Text[] => [
  ...new Map(texts.map((one) => [String(one), one])).values(),
]

/** What is lost comes first. */
export const noteLines = (notes: readonly Note[]): Text[] =>
  notes
    .toSorted((a, b) => Number(b.isLost) - Number(a.isLost))
    .map(({ what, isLost, why }) => message.exporting[isLost ? 'lost' : 'changed'](what, why))

/** Control characters, and what else ends a line in YAML 1.1 or is forbidden there. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\u2028\u2029\uFEFF\uFFFE\uFFFF]/gu

/** The comment at the top of a file, in English. @param usage lines that say how to start and stop it */
export function headOf({ title }: Plan, notes: readonly Note[], ...usage: string[]): string {
  return [`${title}, exported by Faultline`, ...noteLines(notes).map(String), ...usage]
    .map((line) => `# ${line.replaceAll(UNPRINTABLE, ' ')}\n`)
    .join('')
}

/** Texts that mean the same without quotes in each version of YAML. `no` and `1_0` don't. */
const PLAIN = /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z][\w./ -]*$/i
const LINES = /^[!-~][ -~\n]*\n[ -~\n]*$/

/** Writes YAML for other programs. Kubernetes and Python read version 1.1, each with exceptions of its own. */
export function yamlOf(value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false })
  visit(document, {
    Scalar(_key, node) {
      if (typeof node.value !== 'string' || PLAIN.test(node.value)) return
      node.value = node.value.replaceAll(/\p{Cs}/gu, '\uFFFD')
      node.type = LINES.test(String(node.value)) ? Scalar.BLOCK_LITERAL : Scalar.QUOTE_DOUBLE
    },
  })
  const escaped = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`
  return document
    .toString({ lineWidth: 0, doubleQuotedAsJSON: true })
    .replaceAll(UNPRINTABLE, (sign) => (sign === '\n' ? sign : escaped(sign)))
}
