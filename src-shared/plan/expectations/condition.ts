/**
 * Conditions on metrics: `>= 95%` in an expectation, `availability < 20% for 20s` in a guard or a fault's `when`.
 * The metric determines how the value is written: as a percentage, a duration, a count or a word.
 */
import { message } from '../../languages/message'
import type { Relation, StartCondition } from '../plan'
import type { Reading } from '../../yaml/field'
import { anyOf, choicesOf, eachChoice, nearestWord } from '../../yaml/nearest'
import { numbersIn, parseDuration, parsePercentage, parseRate } from '../../yaml/units'
import {
  type LiveMetric,
  liveMetricNames,
  liveMetrics,
  type Metric,
  metrics,
  type MetricUnit,
  startEvents,
} from './metrics'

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
export interface Measured {
  name: string
  unit: MetricUnit
  /** operator to suggest for a value without one */
  usual: Relation
  /** whether it can be negative */
  isSigned: boolean
  /** every value it can have, where the unit is a word */
  words?: readonly string[]
}

export function measuredOf(metric: Metric): Measured {
  const { unit, words, isProof } = metrics[metric]
  const usual = unit === 'ratio' || unit === 'rate' ? '>=' : isProof ? '==' : '<='
  // A negative limit asks that service is back before the fault ends.
  return { name: metric, unit, usual, isSigned: metric === 'recovery.from_heal', ...(words && { words }) }
}

/** Reads `OP VALUE`. A word alone means `==`. */
export function parseCondition(text: string, measured: Measured): Reading<Condition> {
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

/** Returns the condition of an expectation in a result; null = this version does not accept it. */
export function conditionOf({ metric, expected }: { metric: string; expected: string }): Condition | null {
  const read = parseCondition(expected, measuredOf(metric as Metric))
  return read.ok ? read.value : null
}

/** As `parseCondition`, but also suggests conditions that are out of range. */
function readCondition(text: string, { name, unit, usual, isSigned, words = [] }: Measured): Reading<Condition> {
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

/** Splits `METRIC OP VALUE [for DURATION]` without checking the parts. */
export function splitCondition(text: string): { metric: string; condition: string; duration: string | null } | null {
  const match = /^\s*([a-z][\w.]*)\s*([^\w\s].*?)(?:\s+for\s+(\S.*?))?\s*$/is.exec(text)
  return match ? { metric: match[1]!, condition: match[2]!, duration: match[3] ?? null } : null
}

/** A number without a unit below this is taken for seconds, otherwise for milliseconds. */
const FEW = 50

function valueOf(text: string, unit: MetricUnit): Reading<number> {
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
    return { ok: false, message: message.needs.notFactor(text), suggestion: anyOf(numbersIn(text)) }
  }
  if (/^-?\d+$/.test(text)) return { ok: true, value: Number(text) }
  const numbers = numbersIn(text)
    .map(Number)
    .filter((number) => Number.isInteger(number))
  return {
    ok: false,
    message: message.planValues.condition.notCount(text),
    suggestion: anyOf(numbers.map(String)),
  }
}

function word(relation: Relation, text: string, words: readonly string[]): Reading<Condition> {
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

type StartEvent = keyof typeof startEvents

/** Other names → live metric. */
const alsoCalled: Record<string, LiveMetric> = {
  p50: 'latency.p50',
  p99: 'latency.p99',
  latency: 'latency.p99',
  uptime: 'availability',
  throughput: 'rate',
  pending: 'queue',
  queue_size: 'queue',
  waiting: 'pool_queue',
  pool: 'pool_queue',
  lag: 'commit_lag',
  inflight: 'in_flight',
  'in-flight': 'in_flight',
  looplag: 'loop_lag',
  event_loop: 'loop_lag',
  down: 'nodes_down',
}

export interface LiveCondition {
  metric: LiveMetric
  relation: Relation
  /** ms, ratio, count or per second, as the metric's unit */
  value: number
  /** how long it has to hold; 0 = at once */
  forMs: number
}

const EXAMPLE = '"availability < 20% for 20s"'

/** Reads `METRIC OP VALUE [for DURATION]`. */
export function parseLiveCondition(text: string): Reading<LiveCondition> {
  const parts = splitCondition(text)
  if (!parts) return { ok: false, message: message.planValues.condition.form(text), suggestion: EXAMPLE }
  const metric = liveMetricNames.find((name) => name === parts.metric)
  if (metric === undefined) {
    const lower = parts.metric.toLowerCase()
    const meant = Object.hasOwn(alsoCalled, lower) ? alsoCalled[lower]! : nearestWord(lower, liveMetricNames)
    return {
      ok: false,
      message: message.planValues.condition.unknownMetric(parts.metric, liveMetricNames),
      suggestion: meant,
    }
  }
  const measured: Measured = { name: metric, unit: liveMetrics[metric].unit, usual: '>', isSigned: false }
  const condition = parseCondition(parts.condition, measured)
  if (!condition.ok)
    return {
      ...condition,
      suggestion: eachChoice(
        condition.suggestion,
        (one) => `"${metric} ${one.replaceAll('"', '')}${parts.duration === null ? '' : ` for ${parts.duration}`}"`,
      ),
    }
  const held = heldFor(parts.duration)
  if (!held.ok)
    return { ...held, suggestion: eachChoice(held.suggestion, (one) => `"${metric} ${parts.condition} for ${one}"`) }
  return {
    ok: true,
    value: { metric, relation: condition.value.relation, value: Number(condition.value.value), forMs: held.value },
  }
}

/** Reads the `when` of a fault: `leader elected`, `leader lost for 2s`, or a condition on a metric. */
export function parseStart(text: string): Reading<Omit<StartCondition, 'withinMs'>> {
  const match = /^\s*(leader\s+\S+)(?:\s+for\s+(\S.*?))?\s*$/i.exec(text)
  if (!match) {
    const read = parseLiveCondition(text)
    if (read.ok) return { ok: true, value: { text, kind: 'metric', ...read.value } }
    const isEvent = /lead|elect/i.test(text) && !/[<>=]/.test(text)
    return isEvent
      ? {
          ok: false,
          message: message.planValues.condition.notOneOf(text, Object.keys(startEvents)),
          suggestion: '"leader elected"',
        }
      : read
  }
  const words = match[1]!.toLowerCase().replace(/\s+/, ' ')
  const kinds = Object.keys(startEvents) as StartEvent[]
  const kind = kinds.find((candidate) => candidate === words)
  if (kind === undefined)
    return {
      ok: false,
      message: message.planValues.condition.notOneOf(words, kinds),
      suggestion: `"${nearestWord(words, kinds) ?? kinds[0]!}"`,
    }
  const held = heldFor(match[2] ?? null)
  if (!held.ok) return { ...held, suggestion: eachChoice(held.suggestion, (one) => `"${kind} for ${one}"`) }
  return { ok: true, value: { text, kind, forMs: held.value } }
}

function heldFor(written: string | null): Reading<number> {
  if (written === null) return { ok: true, value: 0 }
  const read = parseDuration(written, 's')
  return !read.ok || read.value >= 0
    ? read
    : { ok: false, message: message.planValues.condition.negativeDuration, suggestion: '0s' }
}
