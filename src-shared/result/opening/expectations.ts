/** Says what an expectation is about, and what it expects, without the names of metrics. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { conditionOf } from '../../plan/expectations/condition'
import { type Metric, metricNames } from '../../plan/expectations/metrics'
import type { ExpectationResult, Report } from '../../run/report'
import { linkTitle } from '../charts/link-charts'
import { observedValue } from '../outcome'
import { faultInSentence, relationToFault } from '../words/fault-name'
import { spaced } from '../words/numbers'

const say = message.opening.expectations
const { about } = message.results.outcome

type Scoped = Pick<
  ExpectationResult,
  'metric' | 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'check' | 'link'
>

/** Returns a phrase such as "longest outage for order". @param faultName what its fault is called */
export function plainName(
  { metric, fault, during, phase, op, group, slo, check, link }: Scoped,
  faultName: Text = say.theFault,
): Message {
  const time = relationToFault({ metric, during })
  const scope = [
    check ?? slo,
    link && about.link(linkTitle(link)),
    op && about.op(op),
    group && about.group(group),
    fault && say[time](faultName),
    phase && say.inPhase(phase),
  ].filter((part): part is Text => Boolean(part))
  // Another version may have stored the result.
  return say.name(metricNames.includes(metric as Metric) ? say.metrics[metric as Metric] : metric, scope)
}

/** An entry of the plan that repeats has several faults, and keeps its id. */
const nameIn = (one: ExpectationResult, { faults }: Report): Message =>
  plainName(one, one.fault && faultInSentence(one.fault, faults))

/** Returns a phrase such as "at most 2 s". */
export function plainLimit(one: Pick<ExpectationResult, 'metric' | 'expected'>): Text {
  const relation = metricNames.includes(one.metric as Metric) ? conditionOf(one)?.relation : undefined
  return relation === undefined ? one.expected : say.limit(relation, spaced(one.expected.replace(/^[\s<>=!]+/, '')))
}

/** @param one an expectation that was not met */
export function missedSentence(one: ExpectationResult, report: Report): Message {
  const name = nameIn(one, report)
  const isMeasured = typeof one.observed === 'number' && !one.on_failure
  return isMeasured ? say.missed(name, observedValue(one, report), plainLimit(one)) : say.missedWithout(name)
}

/** Returns the line of an expectation in a list. */
export const plainItem = (one: ExpectationResult, report: Report): Message =>
  say.item(nameIn(one, report), observedValue(one, report), plainLimit(one))
