/**
 * Reads `slos`, `expect`, `guards` and `alerts`: what counts as good, what has to hold, what stops a run, and when to
 * alert.
 */
import { isScalar, type Node } from 'yaml'
import { message } from '../../languages/message'
import { defaultRules } from '../expectations/alert-rules'
import { conditionMetric, parseLiveCondition } from '../expectations/condition'
import { metricNames, metrics } from '../expectations/metrics'
import { REGISTER, type Workload } from '../../workload/workload'
import { parseCondition } from '../../yaml/condition'
import type { AlertRule, Expectation, Guard, Metric, Slo } from '../plan'
import { choice, describeValue, type Field, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { formatDuration } from '../../yaml/units'
import { ALERT_STEP_MS, alertFields, goodFields, opField, scopeFields, sloFields } from './fields'
import { metricMeantBy, translateMetric } from './metric-names'

const fields = {
  metric: metricField(),
  slo: text({ help: message.planFields.expect.slo, maxLength: 100 }),
  check: text({ help: message.declaredChecks.help.name, maxLength: 100 }),
  is: quotedText(),
  word: quotedText(/^[a-z]+$/),
  when: text({ help: message.planFields.guard.when, maxLength: 200 }),
  then: choice({
    help: message.planFields.guard.then,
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
  workload: Workload,
): Expectation[] {
  const op = opField(workload === REGISTER ? [] : workload.requests.map(({ name }) => name))
  const isOkGood = slos[0] === undefined || (slos[0].good.withinMs === null && slos[0].good.check === null)
  return plan
    .maps('expect', ['metric', 'slo', 'check', 'is', 'fault', 'during', 'phase', 'op', 'group', 'link'])
    .flatMap((map): Expectation[] => {
      const [name, written] = [writtenText(map.node('metric')), writtenText(map.node('is'))]
      const meant = name === null || written === null ? null : translateMetric(name, written, isOkGood)
      if (meant !== null) {
        const correct = map.keys.map(
          (key) =>
            `${key}: ${key === 'metric' ? meant.metric : key === 'is' ? JSON.stringify(meant.is) : asWritten(map.node(key))}`,
        )
        plan.source.error(
          map.path,
          message.planSections.expect.sameMeaning(name!, meant.metric, meant.is),
          `{ ${correct.join(', ')} }`,
        )
        return []
      }
      const metric = map.read('metric', fields.metric)
      const is = map.read('is', metric && metrics[metric].words ? fields.word : fields.is)
      const narrowing = map.values({ ...scopeFields, op })
      narrowing.link &&= narrowing.link.replace(/\s*(?:->|→)\s*/, '->')
      if (narrowing.fault !== null && !faultIds.includes(narrowing.fault)) {
        plan.source.error(
          map.at('fault'),
          message.planSections.expect.unknownFault(narrowing.fault),
          nearestWord(narrowing.fault, faultIds) ?? onlyOne(faultIds),
        )
      }
      if (narrowing.group !== null && !groups.includes(narrowing.group)) {
        plan.source.error(
          map.at('group'),
          message.planSections.expect.unknownGroup(narrowing.group),
          nearestWord(narrowing.group, groups) ?? onlyOne(groups),
        )
      }
      if (metric === undefined) return []
      const slo = metric === 'slo' ? (map.read('slo', fields.slo) ?? null) : null
      if (metric !== 'slo' && map.has('slo'))
        plan.source.error(map.at('slo'), message.planSections.expect.sloOnly(metric))
      const check = readCheckName(map, metric, workload)
      if (narrowing.link !== null && !metrics[metric].narrowedBy.includes('link'))
        plan.source.error(map.at('link'), message.needs.linkOnly(metric))
      for (const key of ['fault', 'phase', 'op', 'group'] as const) {
        if (narrowing[key] !== null && !metrics[metric].narrowedBy.includes(key)) {
          plan.source.error(map.at(key), message.planSections.expect.wholeRun(metric, key))
        }
      }
      if (narrowing.during !== null && !metrics[metric].narrowedBy.includes('phase')) {
        plan.source.error(map.at('during'), message.planSections.expect.ownTime(metric))
      } else if (narrowing.during !== null && narrowing.fault === null) {
        const only = onlyOne(faultIds)
        plan.source.error(map.at('during'), message.planSections.expect.duringNeedsFault, only && `fault: ${only}`)
      }
      if (narrowing.fault !== null && narrowing.phase !== null && metrics[metric].narrowedBy.includes('phase')) {
        plan.source.error(map.at('phase'), message.planSections.expect.faultAndPhase)
      }
      const condition = is === undefined ? undefined : parseCondition(is, conditionMetric(metric))
      if (condition && !condition.ok) plan.source.error(map.at('is'), condition.message, condition.suggestion)
      return is !== undefined && condition?.ok ? [{ metric, slo, ...check, ...narrowing, is, ...condition.value }] : []
    })
}

function readCheckName(map: PlanMap, metric: Metric, { checks = [] }: Workload): Pick<Expectation, 'check'> {
  const { source } = map
  const say = message.declaredChecks.plan
  const names = checks.map(({ name }) => name)
  source.values.set(map.at('check'), fields.check)
  if (metric !== 'check') {
    if (map.has('check')) source.error(map.at('check'), say.onlyForCheck(metric))
    return {}
  }
  const check = map.read('check', fields.check)
  if (check === undefined) return {}
  if (source.isBroken('cluster') || names.includes(check)) return { check }
  if (names.length === 0) source.error(map.at('metric'), say.none)
  else source.error(map.at('check'), say.unknown(check, names), nearestWord(check, names) ?? onlyOne(names))
  return { check }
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
  const names = choice<Metric>({ help: message.planFields.expect.metric, options: metricNames })
  return {
    ...names,
    read(node) {
      const reading = names.read(node)
      const name = writtenText(node)
      if (reading.ok || name === null) return reading
      const meant = metricMeantBy(name)
      if (meant === null) return reading
      if (meant.kind === 'same')
        return {
          ok: false,
          message: message.planSections.expect.otherName(name, meant.metric),
          suggestion: meant.metric,
        }
      const hint = meant.kind === 'near' ? meant.hint : message.planSections.nearest.goodRequests
      return { ok: false, message: message.planSections.expect.unknownMetric(name, hint), suggestion: null }
    },
  }
}

/**
 * Text that has to be quoted, because YAML would read `>` and `!` as syntax.
 * @param unquoted texts that need no quotes
 */
function quotedText(unquoted?: RegExp): Field<string> {
  return {
    kind: 'text',
    help: message.planFields.expect.is,
    format: (value) => JSON.stringify(value),
    read(node: Node | null) {
      if (
        isScalar(node) &&
        typeof node.value === 'string' &&
        (node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE' || unquoted?.test(node.value))
      ) {
        return { ok: true, value: node.value }
      }
      const plain = isScalar(node) && node.value !== null ? (node.source ?? String(node.value)).trim() : null
      return {
        ok: false,
        message:
          plain === null
            ? message.planSections.expect.notCondition(describeValue(node))
            : message.planSections.expect.notQuoted(plain),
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
          message.planSections.alerts.windowStep(formatDuration(ALERT_STEP_MS)),
          formatDuration(whole),
        )
    }
    if (shortMs >= longMs) {
      const share = defaultRules[0]!.longMs / defaultRules[0]!.shortMs
      const shorter = Math.max(ALERT_STEP_MS, Math.floor(longMs / share / ALERT_STEP_MS) * ALERT_STEP_MS)
      rule.source.error(
        rule.at('short'),
        message.planSections.alerts.shortTooLong(formatDuration(longMs)),
        formatDuration(shorter),
      )
    }
    return [values]
  })
}
