/**
 * Says in words what an alert reports. Pager, log, timeline and reports use the same ones; records and JSON have the
 * name of its rule.
 */
import { words } from '../languages'
import { ruleNamed } from '../plan/alert-rules'
import { duration, PERCENT } from './numbers'

interface Alert {
  /** its name, such as `14.4x over 5s` */
  rule: string
  /** ratio of good requests that the SLO demands; absent in runs of earlier versions */
  objective?: number | undefined
}

/** "more than 14.4 % of the requests in 5 s failed or took too long" */
export function alertText({ rule, objective }: Alert): string {
  const named = ruleNamed(rule)
  if (named === null) return rule
  const window = duration(named.longMs)
  if (objective === undefined) return words.alerts.burns(named.burn, window)
  const bad = named.burn * (1 - objective)
  return bad === 0
    ? words.alerts.firesAtOnce
    : words.alerts.fires(`${Number((bad * 100).toPrecision(3))}${PERCENT}`, window)
}

/** The same after the name of the SLO. */
export const alertOf = (alert: Alert & { slo: string }): string => words.labelled(alert.slo, alertText(alert))

/** The window tells two alerts for the same SLO apart. */
export const windowOf = ({ rule }: Alert): string => duration(ruleNamed(rule)?.longMs)
