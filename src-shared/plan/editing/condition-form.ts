/**
 * A condition in parts, as a form shows it: the metric, the relation, the number with its unit, and how long it has to
 * hold.
 */
import type { MetricUnit, Relation } from '../../yaml/condition'
import { type Capability, lacking } from '../capabilities'
import { conditionMetric, splitCondition } from '../expectations/condition'
import {
  liveMetricNames,
  liveMetrics,
  metricNames,
  metrics,
  needsOfMetric,
  startEventNeeds,
  startEvents,
} from '../expectations/metrics'
import type { LiveMetric, Metric } from '../plan'

export interface ConditionParts {
  /** a metric, or an event such as `leader elected`, which has no relation and no value */
  metric: string
  relation: string
  value: string
  /** '' = at once */
  duration: string
}

export const relationsOf = (metric: string): readonly Relation[] =>
  unitOf(metric) === 'word' ? ['==', '!='] : ['<', '<=', '>', '>=', '==', '!=']
export const wordsOf = (metric: string): readonly string[] =>
  metric in metrics ? (metrics[metric as Metric].words ?? []) : []
export const isEvent = (metric: string): boolean => Object.hasOwn(startEvents, metric)

/** What an expectation, a guard and the `when` of a fault can be about. */
export const subjects = {
  expect: metricNames,
  guard: liveMetricNames,
  when: [...Object.keys(startEvents), ...liveMetricNames],
}
export type ConditionSubject = keyof typeof subjects

/** Returns those that a plan with these capabilities can use. */
export function subjectsWith(capabilities: readonly Capability[], subject: ConditionSubject): string[] {
  const needsOf = (name: string): readonly Capability[] | undefined => {
    if (isEvent(name)) return startEventNeeds
    return subject === 'expect' ? needsOfMetric(name as Metric) : liveMetrics[name as LiveMetric].needs
  }
  return subjects[subject].filter((name) => lacking(capabilities, needsOf(name)) === null)
}

const EXAMPLES: Record<MetricUnit, string> = {
  ratio: '95%',
  duration: '2s',
  count: '1',
  factor: '1.5',
  rate: '100/s',
  word: '',
}

function unitOf(metric: string): MetricUnit | null {
  if (Object.hasOwn(metrics, metric)) return metrics[metric as Metric].unit
  return Object.hasOwn(liveMetrics, metric) ? liveMetrics[metric as LiveMetric].unit : null
}

/** Returns a valid condition to start from. */
export function exampleCondition(metric: string, subject: ConditionSubject): ConditionParts {
  const unit = unitOf(metric)
  const isLow = subject !== 'expect' && metric === 'availability'
  const relation =
    unit === null
      ? ''
      : unit === 'word'
        ? '=='
        : subject === 'expect'
          ? conditionMetric(metric as Metric).usual
          : isLow
            ? '<'
            : '>'
  return { metric, relation, value: unit === null ? '' : (wordsOf(metric)[0] ?? EXAMPLES[unit]), duration: '' }
}

/** @param metric of an expectation, whose text begins with the relation */
export function conditionParts(text: string, metric: string | null): ConditionParts {
  const event = /^\s*(leader\s+\w+)(?:\s+for\s+(.*))?$/i.exec(text)
  if (metric === null && event) return { metric: event[1]!, relation: '', value: '', duration: event[2] ?? '' }
  const live = metric === null ? splitCondition(text) : null
  const [, relation = '', value = ''] = /^\s*([<>=!]*)\s*(.*?)\s*$/.exec(live?.condition ?? text) ?? []
  return {
    metric: metric ?? live?.metric ?? '',
    relation: relation || (unitOf(metric ?? '') === 'word' ? '==' : ''),
    value,
    duration: live?.duration ?? '',
  }
}

/** The opposite of `conditionParts`. */
export function conditionText(
  { metric, relation, value, duration }: ConditionParts,
  subject: ConditionSubject,
): string {
  if (subject === 'expect') return unitOf(metric) === 'word' && relation === '==' ? value : `${relation} ${value}`
  const condition = isEvent(metric) ? metric : `${metric} ${relation} ${value}`
  return duration === '' ? condition : `${condition} for ${duration}`
}
