/** Says what an expectation is about, and what it expects, without the names of metrics. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { conditionOf } from '../../plan/expectations/condition'
import { type Metric, metricNames } from '../../plan/expectations/metrics'
import type { ExpectationResult, Report } from '../../run/report'
import { linkTitle } from '../charts/link-charts'
import { observedValue } from '../outcome'
import { spaced } from '../words/numbers'

const say = message.opening.expectations
const { about } = message.results.outcome

type Scoped = Pick<
  ExpectationResult,
  'metric' | 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'check' | 'link'
>

/** Returns a phrase such as "longest outage for order". @param namesFault false = the reader knows which fault it is */
export function plainName(
  { metric, fault, during, phase, op, group, slo, check, link }: Scoped,
  namesFault: boolean,
): Message {
  const time = during === 'fault' ? 'during' : metric === 'recovery.from_heal' ? 'afterEnd' : 'after'
  const scope = [
    check ?? slo,
    link && about.link(linkTitle(link)),
    op && about.op(op),
    group && about.group(group),
    fault && say[time](namesFault ? fault : say.theFault),
    phase && say.inPhase(phase),
  ].filter((part): part is Text => Boolean(part))
  // Another version may have stored the result.
  return say.name(metricNames.includes(metric as Metric) ? say.metrics[metric as Metric] : metric, scope)
}

/** Returns a phrase such as "at most 2 s". */
export function plainLimit(one: Pick<ExpectationResult, 'metric' | 'expected'>): Text {
  const relation = metricNames.includes(one.metric as Metric) ? conditionOf(one)?.relation : undefined
  return relation === undefined ? one.expected : say.limit(relation, spaced(one.expected.replace(/^[\s<>=!]+/, '')))
}

/** @param one an expectation that was not met */
export function missedSentence(one: ExpectationResult, report: Report): Message {
  const name = plainName(one, report.faults.length > 1)
  const isMeasured = typeof one.observed === 'number' && !one.on_failure
  return isMeasured ? say.missed(name, observedValue(one, report), plainLimit(one)) : say.missedWithout(name)
}

/** Returns the line of an expectation in a list. */
export const plainItem = (one: ExpectationResult, report: Report): Message =>
  say.item(plainName(one, report.faults.length > 1), observedValue(one, report), plainLimit(one))
