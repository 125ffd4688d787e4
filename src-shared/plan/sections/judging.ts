/**
 * Reads `slos`, `expect`, `guards` and `alerts`: what counts as good, what has to hold, what stops a run, and when to
 * alert.
 */
import { isScalar, type Node } from 'yaml'
import { defaultRules } from '../alert-rules'
import { measuredOf, parseCondition, parseLiveCondition } from '../condition'
import { metricNames, metrics } from '../metrics'
import { choice, described, type Field, text } from '../field'
import type { PlanMap } from '../map'
import { nearestWord } from '../nearest'
import type { AlertRule, Expectation, Guard, Metric, Slo } from '../plan'
import { writtenText } from '../source'
import { formatDuration } from '../units'
import { ALERT_STEP_MS, alertFields, goodFields, scopeFields, sloFields } from './fields'
import { metricMeantBy, translated } from './metric-names'

const fields = {
  metric: metricField(),
  slo: text({ help: 'name of the objective, e.g. slo: availability', maxLength: 100 }),
  is: quotedText(),
  when: text({ help: 'the condition, e.g. "availability < 20% for 20s"', maxLength: 200 }),
  then: choice({
    help: 'action of the guard',
    options: ['stop'],
    synonyms: { abort: 'stop', cancel: 'stop', end: 'stop', halt: 'stop' },
  }),
}

export function readSlos(plan: PlanMap): Slo[] {
  return plan.maps('slos', ['name', 'objective', 'good', 'alerts']).flatMap((map): Slo[] => {
    const [slo, good, alerts] = [map.values(sloFields), map.group('good', goodFields), readAlerts(map)]
    return slo ? [{ ...slo, good, alerts }] : []
  })
}

export function readExpectations(
  plan: PlanMap,
  faultIds: readonly string[],
  groups: readonly string[],
  slos: readonly Slo[],
): Expectation[] {
  const isOkGood = slos[0] === undefined || (slos[0].good.withinMs === null && slos[0].good.check === null)
  return plan
    .maps('expect', ['metric', 'slo', 'is', 'fault', 'during', 'phase', 'op', 'group'])
    .flatMap((map): Expectation[] => {
      const [name, written] = [writtenText(map.node('metric')), writtenText(map.node('is'))]
      const meant = name === null || written === null ? null : translated(name, written, isOkGood)
      if (meant !== null) {
        const correct = map.keys.map(
          (key) =>
            `${key}: ${key === 'metric' ? meant.metric : key === 'is' ? JSON.stringify(meant.is) : asWritten(map.node(key))}`,
        )
        plan.source.error(
          map.path,
          `there is no metric "${name}", but ${meant.metric} ${meant.is} has the same meaning`,
          `{ ${correct.join(', ')} }`,
        )
        return []
      }
      const metric = map.read('metric', fields.metric)
      const is = map.read('is', fields.is)
      const narrowing = map.values(scopeFields)
      if (narrowing.fault !== null && !faultIds.includes(narrowing.fault)) {
        plan.source.error(
          map.at('fault'),
          `the timeline has no "${narrowing.fault}"`,
          nearestWord(narrowing.fault, faultIds) ?? onlyOne(faultIds),
        )
      }
      if (narrowing.group !== null && !groups.includes(narrowing.group)) {
        plan.source.error(
          map.at('group'),
          `the load has no client group "${narrowing.group}"`,
          nearestWord(narrowing.group, groups) ?? onlyOne(groups),
        )
      }
      if (metric === undefined) return []
      const slo = metric === 'slo' ? (map.read('slo', fields.slo) ?? null) : null
      if (metric !== 'slo' && map.has('slo'))
        plan.source.error(map.at('slo'), `slo is only valid with metric: slo, but the metric is ${metric}`)
      for (const key of ['fault', 'phase', 'op', 'group'] as const) {
        if (narrowing[key] !== null && !metrics[metric].narrowedBy.includes(key)) {
          plan.source.error(map.at(key), `${metric} is measured for the whole run, so it can't be limited by ${key}`)
        }
      }
      if (narrowing.during !== null && !metrics[metric].narrowedBy.includes('phase')) {
        plan.source.error(map.at('during'), `${metric} has its own time, so it can't be limited by during`)
      } else if (narrowing.during !== null && narrowing.fault === null) {
        const only = onlyOne(faultIds)
        plan.source.error(map.at('during'), 'during needs the fault that it is about', only && `fault: ${only}`)
      }
      if (narrowing.fault !== null && narrowing.phase !== null && metrics[metric].narrowedBy.includes('phase')) {
        plan.source.error(map.at('phase'), 'fault and phase both select a time: use one of them')
      }
      const condition = is === undefined ? undefined : parseCondition(is, measuredOf(metric))
      if (condition && !condition.ok) plan.source.error(map.at('is'), condition.message, condition.suggestion)
      return is !== undefined && condition?.ok ? [{ metric, slo, ...narrowing, is, ...condition.value }] : []
    })
}

export function readGuards(plan: PlanMap): Guard[] {
  return plan.maps('guards', ['when', 'then']).flatMap((map): Guard[] => {
    const then = map.read('then', fields.then)
    const when = map.read('when', fields.when)
    const condition = when === undefined ? undefined : parseLiveCondition(when)
    if (condition && !condition.ok) plan.source.error(map.at('when'), condition.message, condition.suggestion)
    return when !== undefined && then !== undefined && condition?.ok ? [{ when, ...condition.value, then }] : []
  })
}

/** Returns a single value as it can stand in a flow map. */
function asWritten(node: Node | null): string {
  const text = writtenText(node) ?? ''
  return /^[\w.-]+$/.test(text) ? text : JSON.stringify(text)
}

function metricField(): Field<Metric> {
  const names = choice<Metric>({ help: 'metric to compare, e.g. metric: availability', options: metricNames })
  return {
    ...names,
    read(node) {
      const reading = names.read(node)
      const name = writtenText(node)
      const meant = reading.ok || name === null ? null : metricMeantBy(name)
      if (reading.ok || meant === null) return reading
      if (meant.kind === 'same')
        return {
          ok: false,
          message: `there is no metric "${name}": it is called ${meant.metric}`,
          suggestion: meant.metric,
        }
      const hint =
        meant.kind === 'near'
          ? meant.hint
          : 'the nearest is availability, the ratio of good requests, which are ok, in time and correct'
      return { ok: false, message: `there is no metric "${name}": ${hint}`, suggestion: null }
    },
  }
}

/** Text that has to be quoted, because YAML would read `>` and `!` as syntax. */
function quotedText(): Field<string> {
  return {
    kind: 'text',
    help: 'the condition that has to hold, in quotes, e.g. is: ">= 95%"',
    format: (value) => JSON.stringify(value),
    read(node: Node | null) {
      if (
        isScalar(node) &&
        typeof node.value === 'string' &&
        (node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE')
      ) {
        return { ok: true, value: node.value }
      }
      const plain = isScalar(node) && node.value !== null ? (node.source ?? String(node.value)).trim() : null
      return {
        ok: false,
        message: plain === null ? `${described(node)} is not a condition` : `${plain} is not quoted`,
        suggestion: plain === null ? '">= 95%"' : JSON.stringify(plain),
      }
    },
  }
}

const onlyOne = (ids: readonly string[]): string | null => (ids.length === 1 ? ids[0]! : null)

/** `alerts`, of the whole plan or of one objective: which burn rates, over which windows, call somebody. */

/** Returns null if the plan has no `alerts`. An empty list turns alerts off. */
export function readAlerts(map: PlanMap): AlertRule[] | null {
  const node = map.node('alerts')
  if (node === null || (isScalar(node) && node.value === null)) return null
  return map.maps('alerts', Object.keys(alertFields)).flatMap((rule): AlertRule[] => {
    const values = rule.values(alertFields)
    if (!values) return []
    const { longMs, shortMs } = values
    for (const [key, ms] of [
      ['long', longMs],
      ['short', shortMs],
    ] as const) {
      const whole = Math.round(ms / ALERT_STEP_MS) * ALERT_STEP_MS
      if (whole !== ms)
        rule.source.error(
          rule.at(key),
          `windows are multiples of ${formatDuration(ALERT_STEP_MS)}`,
          formatDuration(whole),
        )
    }
    if (shortMs >= longMs) {
      const share = defaultRules[0]!.longMs / defaultRules[0]!.shortMs
      const shorter = Math.max(ALERT_STEP_MS, Math.floor(longMs / share / ALERT_STEP_MS) * ALERT_STEP_MS)
      rule.source.error(
        rule.at('short'),
        `the short window is not shorter than the long one (${formatDuration(longMs)})`,
        formatDuration(shorter),
      )
    }
    return [values]
  })
}
