/**
 * Says in words what an alert reports. Pager, log, timeline and reports use the same ones; records and JSON have the
 * name of its rule.
 */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import { ruleNamed } from '../../plan/expectations/alert-rules'
import { NONE } from './numbers'

interface Alert {
  /** its name, such as `14.4x over 5s` */
  rule: string
  /** ratio of good requests that the SLO demands; absent in runs of earlier versions */
  objective?: number | undefined
}

/** "more than 14.4 % of the requests in 5 s failed or took too long" */
export const alertText = (alert: Alert): string => translated(conditionOf(alert))

/** The same after the name of the SLO. */
export const alertOf = (alert: Alert & { slo: string }): string => translated(alertMessage(alert))

export const alertMessage = (alert: Alert & { slo: string }): Message =>
  message.grammar.labelled(alert.slo, conditionOf(alert))

/** The window tells two alerts for the same SLO apart. */
export function windowOf({ rule }: Alert): Text {
  const named = ruleNamed(rule)
  return named === null ? NONE : message.numbers.duration(named.longMs)
}

/** Names a rule for people: "burn rate 14.4 over 5 s". */
export function ruleText(rule: string): Text {
  const named = ruleNamed(rule)
  return named === null ? rule : message.results.alerts.rule(named.burn, named.longMs)
}

function conditionOf({ rule, objective }: Alert): Text {
  const say = message.results.alerts
  const named = ruleNamed(rule)
  if (named === null) return rule
  if (objective === undefined) return say.burns(named.burn, named.longMs)
  const bad = named.burn * (1 - objective)
  return bad === 0 ? say.firesAtOnce : say.fires(Number((bad * 100).toPrecision(3)), named.longMs)
}
