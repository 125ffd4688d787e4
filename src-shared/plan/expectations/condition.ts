/**
 * Conditions on metrics: `>= 95%` in an expectation, `availability < 20% for 20s` in a guard or a fault's `when`.
 */
import { message } from '../../languages/message'
import { type Condition, type ConditionMetric, parseCondition, type Relation } from '../../yaml/condition'
import type { StartCondition } from '../plan'
import type { FieldReading } from '../../yaml/field'
import { eachChoice, nearestWord } from '../../yaml/nearest'
import { parseDuration } from '../../yaml/units'
import { type LiveMetric, liveMetricNames, liveMetrics, type Metric, metrics, startEvents } from './metrics'

export function conditionMetric(metric: Metric): ConditionMetric {
  const { unit, words, isProof } = metrics[metric]
  const usual = unit === 'ratio' || unit === 'rate' ? '>=' : isProof ? '==' : '<='
  // A negative limit asks that service is back before the fault ends.
  return { name: metric, unit, usual, isSigned: metric === 'recovery.from_heal', ...(words && { words }) }
}

/** Returns the condition of an expectation in a result; null = this version does not accept it. */
export function conditionOf({ metric, expected }: { metric: string; expected: string }): Condition | null {
  const read = parseCondition(expected, conditionMetric(metric as Metric))
  return read.ok ? read.value : null
}

/** Splits `METRIC OP VALUE [for DURATION]` without checking the parts. */
export function splitCondition(text: string): { metric: string; condition: string; duration: string | null } | null {
  const match = /^\s*([a-z][\w.]*)\s*([^\w\s].*?)(?:\s+for\s+(\S.*?))?\s*$/is.exec(text)
  return match ? { metric: match[1]!, condition: match[2]!, duration: match[3] ?? null } : null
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
export function parseLiveCondition(text: string): FieldReading<LiveCondition> {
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
  const measured: ConditionMetric = { name: metric, unit: liveMetrics[metric].unit, usual: '>', isSigned: false }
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
export function parseStart(text: string): FieldReading<Omit<StartCondition, 'withinMs'>> {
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

function heldFor(written: string | null): FieldReading<number> {
  if (written === null) return { ok: true, value: 0 }
  const read = parseDuration(written, 's')
  return !read.ok || read.value >= 0
    ? read
    : { ok: false, message: message.planValues.condition.negativeDuration, suggestion: '0s' }
}
