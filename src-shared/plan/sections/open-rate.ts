/** Reads a rate that the warm-up may lower: `up to 40/s`. */
import type { Node } from 'yaml'
import type { Field, FieldReading } from '../../yaml/field'
import { eachChoice } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { formatRate } from '../../yaml/units'
import { readYaml } from '../../yaml/yaml'

const UP_TO = /^\s*up[ _-]?to\s*(.*)$/is

export const isUpTo = (node: Node | null): boolean => UP_TO.test(writtenText(node) ?? '')

export const upToText = (ratePerS: number): string => `up to ${formatRate(ratePerS)}`

/** A rate, which may follow the words `up to`. */
export function orUpTo<F extends Field<number, 'rate'>>(field: F): F {
  const read = (node: Node | null): FieldReading<number> => {
    const [, rest] = UP_TO.exec(writtenText(node) ?? '') ?? []
    if (rest === undefined) return field.read(node)
    const rate = field.read(readYaml(JSON.stringify(rest))!.contents)
    return rate.ok ? rate : { ...rate, suggestion: eachChoice(rate.suggestion, (one) => `up to ${one}`) }
  }
  return { ...field, words: [upToText(40)], read }
}
