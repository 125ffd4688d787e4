/** Reads conditions such as `>= 95%`. The unit of what is measured determines how the value is written. */
import { message } from '../languages/message'
import type { FieldReading } from './field'
import { anyOf, choicesOf, eachChoice, nearestWord } from './nearest'
import { numberReadings, parseDuration, parsePercentage, parseRate } from './units'

export type Relation = '<' | '<=' | '>' | '>=' | '==' | '!='

export type MetricUnit = 'ratio' | 'duration' | 'count' | 'factor' | 'rate' | 'word'

const relations: readonly Relation[] = ['<=', '>=', '==', '!=', '<', '>']

/** Common mistakes and the right operator. */
const operatorSlips: Record<string, Relation> = {
  '=': '==',
  '=<': '<=',
  '=>': '>=',
  '===': '==',
  '<>': '!=',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
}

export interface Condition {
  relation: Relation
  value: number | string
}

/**
 * Returns whether every value from `least` to `most` meets a condition (true), or none of them does (false); null = it
 * depends on the value.
 */
export function isMet({ relation, value: limit }: Condition, least: number | string, most = least): boolean | null {
  const [isBelow, isAbove, isEqual] = [most < limit, least > limit, least === limit && most === limit]
  switch (relation) {
    case '<':
      return isBelow || (least >= limit ? false : null)
    case '<=':
      return most <= limit || (isAbove ? false : null)
    case '>':
      return isAbove || (most <= limit ? false : null)
    case '>=':
      return least >= limit || (isBelow ? false : null)
    case '==':
      return isEqual || (isBelow || isAbove ? false : null)
    case '!=':
      return isBelow || isAbove || (isEqual ? false : null)
  }
}

/** The metric of a condition. */
export interface ConditionMetric {
  name: string
  unit: MetricUnit
  /** operator to suggest for a value without one */
  usual: Relation
  /** whether it can be negative */
  isSigned: boolean
  /** every value it can have, where the unit is a word */
  words?: readonly string[]
}

/** Reads `OP VALUE`. A word alone means `==`. */
export function parseCondition(text: string, measured: ConditionMetric): FieldReading<Condition> {
  const read = readCondition(text, measured)
  if (read.ok) return read
  const suggested = choicesOf(read.suggestion).map((suggestion) => ({
    suggestion,
    reading: readCondition(suggestion.replaceAll('"', ''), measured),
  }))
  const valid = suggested.filter(({ reading }) => reading.ok)
  const first = suggested[0]?.reading
  return valid.length === 0 && first && !first.ok
    ? first
    : { ...read, suggestion: anyOf(valid.map(({ suggestion }) => suggestion)) }
}

/** As `parseCondition`, but also suggests conditions that are out of range. */
function readCondition(
  text: string,
  { name, unit, usual, isSigned, words = [] }: ConditionMetric,
): FieldReading<Condition> {
  const match = /^\s*([^\w\s.%-]{0,3})\s*(.*?)\s*$/s.exec(text)
  const [, operator = '', rest = ''] = match ?? []
  const relation = relations.find((candidate) => candidate === operator)
  if (relation === undefined) {
    if (operator === '' && unit === 'word') return word('==', rest, words)
    const meant = Object.hasOwn(operatorSlips, operator)
      ? operatorSlips[operator]!
      : operator === '' && rest !== ''
        ? usual
        : null
    const value = meant === null ? null : valueOf(rest, unit)
    return {
      ok: false,
      message: message.planValues.condition.noRelation(text),
      suggestion: value?.ok
        ? `"${meant} ${rest}"`
        : meant === null
          ? null
          : eachChoice(value?.suggestion ?? rest, (one) => `"${meant} ${one}"`),
    }
  }
  if (unit === 'word') return word(relation, rest, words)
  const value = valueOf(rest, unit)
  if (!value.ok) return { ...value, suggestion: eachChoice(value.suggestion, (one) => `"${relation} ${one}"`) }
  if (unit === 'ratio' && (value.value < 0 || value.value > 1)) {
    return {
      ok: false,
      message: message.planValues.condition.notShare(text, name),
      suggestion: `"${relation} ${value.value < 0 ? 0 : 100}%"`,
    }
  }
  if (value.value < 0 && !isSigned)
    return {
      ok: false,
      message: message.planValues.condition.negative(text, name),
      suggestion: `"${relation} ${rest.slice(1)}"`,
    }
  return { ok: true, value: { relation, value: value.value } }
}

/** A number without a unit below this is taken for seconds, otherwise for milliseconds. */
const FEW = 50

function valueOf(text: string, unit: MetricUnit): FieldReading<number> {
  if (unit === 'ratio') {
    const read = parsePercentage(text)
    if (read.ok || !/^0?\.\d+$|^[01]$/.test(text)) return read
    const percent = `${Number((Number(text) * 100).toPrecision(12))}%`
    return {
      ok: false,
      message: message.planValues.condition.noUnit(text, percent),
      suggestion: percent,
    }
  }
  if (unit === 'duration') return parseDuration(text, Number(text) < FEW ? 's' : 'ms')
  if (unit === 'rate') return parseRate(text)
  if (unit === 'factor') {
    if (/^-?\d*\.?\d+$/.test(text)) return { ok: true, value: Number(text) }
    return { ok: false, message: message.needs.notFactor(text), suggestion: anyOf(numberReadings(text)) }
  }
  if (/^-?\d+$/.test(text)) return { ok: true, value: Number(text) }
  const numbers = numberReadings(text)
    .map(Number)
    .filter((number) => Number.isInteger(number))
  return {
    ok: false,
    message: message.planValues.condition.notCount(text),
    suggestion: anyOf(numbers.map(String)),
  }
}

function word(relation: Relation, text: string, words: readonly string[]): FieldReading<Condition> {
  if (relation !== '==' && relation !== '!=') {
    const meant = nearestWord(text, words)
    return {
      ok: false,
      message: message.planValues.condition.wordsCompared(relation),
      suggestion: meant && `"${meant}"`,
    }
  }
  const known = words.find((candidate) => candidate === text)
  if (known !== undefined) return { ok: true, value: { relation, value: known } }
  const nearest = nearestWord(text, words)
  return {
    ok: false,
    message: message.planValues.condition.notOneOf(text, words),
    suggestion: nearest && `"${nearest}"`,
  }
}
