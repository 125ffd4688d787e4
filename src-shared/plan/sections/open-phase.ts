/**
 * Reads the length of a phase that ends on a condition: `until steady` and `until recovered`, or with a limit
 * `until recovered or 20s`.
 */
import { isMap, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue, type Field, type FieldReading } from '../../yaml/field'
import { editDistance, eachChoice } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { readYaml } from '../../yaml/yaml'

/** For each phase that can end on a condition: that condition, and the limit if the plan names none. */
const OPEN_PHASES = {
  warmup: { state: 'steady', limitMs: 60_000 },
  // Twice the default of a fixed phase, since only a run that doesn't recover lasts so long.
  recovery: { state: 'recovered', limitMs: 30_000 },
} as const

type OpenPhase = keyof typeof OPEN_PHASES

const say = message.recovering.syntax

/** What people write around the limit. */
const LIMIT = /^[\s,;(]*(?:or after|or|at most|up to|within|maximum|max\.?|limit|<=|≤)?[\s:=]*(.*?)[\s)]*$/is
/** Words for the same wish, which are answered with a suggestion. */
const SIMILAR = /^(un?till?|till|auto|adaptive|dynamic|recover|steady|when )/i

/** Whether the phase is written as one that ends on its condition. */
export const isOpenPhase = (phase: OpenPhase, node: Node | null): boolean => afterCondition(phase, node) !== undefined

/** Returns the text of an open phase. @param limit such as `20s`; empty = the default */
export const openText = (phase: OpenPhase, limit = ''): string =>
  `until ${OPEN_PHASES[phase].state}${limit === '' ? '' : ` or ${limit}`}`

/**
 * A duration, or the phase's condition, which reads as its limit.
 * @param limitField reads that limit
 */
export function orOpen<F extends Field<number, 'duration'>>(
  phase: OpenPhase,
  field: F,
  limitField: Field<number> = field,
): F {
  const read = (node: Node | null): FieldReading<number> => {
    const rest = afterCondition(phase, node)
    if (rest === undefined) return unlessOpen(field.read(node), node) ?? refused(phase, node)
    if (rest.trim() === '') return { ok: true, value: OPEN_PHASES[phase].limitMs }
    const limit = limitField.read(readYaml(JSON.stringify(LIMIT.exec(rest)![1]))!.contents)
    return limit.ok ? limit : { ...limit, suggestion: eachChoice(limit.suggestion, (one) => openText(phase, one)) }
  }
  return { ...field, words: [openText(phase)], read }
}

/** A duration of a phase that can't end on a condition, which says so to those who try. */
export function fixedOnly<F extends Field<number, 'duration'>>(phase: string, field: F): F {
  const read = (node: Node | null): FieldReading<number> =>
    unlessOpen(field.read(node), node) ?? {
      ok: false,
      message: say.needsDuration(phase),
      suggestion: field.format(field.initial!),
    }
  return { ...field, read }
}

/** Returns what is written after the phase's condition; undefined = the value doesn't begin with it. */
const afterCondition = (phase: OpenPhase, node: Node | null): string | undefined =>
  new RegExp(`^until[ _-]?${OPEN_PHASES[phase].state}(?![a-z])(.*)$`, 'is').exec(writtenText(node)?.trim() ?? '')?.[1]

/** Returns the reading of a duration; null = the value was meant as an open phase. */
function unlessOpen(reading: FieldReading<number>, node: Node | null): FieldReading<number> | null {
  if (reading.ok) return reading
  const written = writtenText(node)?.trim().toLowerCase() ?? ''
  const isMisspelt = [openText('warmup'), openText('recovery')].some(
    (text) => editDistance(written.slice(0, text.length), text) <= 3,
  )
  return (isMap(node) && node.has('until')) || SIMILAR.test(written) || isMisspelt ? null : reading
}

/** The suggestion keeps a limit that was written. */
function refused(phase: OpenPhase, node: Node | null): FieldReading<number> {
  const limit = /\d+(?:\.\d+)?(?:ms|s|m|h)\b/.exec(String(node))?.[0] ?? ''
  return { ok: false, message: say.neither(describeValue(node), openText(phase)), suggestion: openText(phase, limit) }
}

/** Between braces, `until recovered, at most 20s` makes a key of the limit. */
export const LIMIT_AS_KEY = /^(?:or|at most|up to|within|maximum|max\.?|limit) \d/i
