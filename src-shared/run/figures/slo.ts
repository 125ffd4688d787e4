/** Results of service level objectives and their alerts. */

/** The name of the objective in the plans of a check-up, which nobody has set as a target. */
export const GOOD_ANSWER = 'good-answer'

/** The result of an objective over baseline, faults and recovery. Ratios are 0…1. */
export interface SloResult {
  name: string
  objective: number
  /** number of requests, and how many of them were good for this objective */
  valid: number
  good: number
  /** good / valid; null = no requests */
  achieved: number | null
  /**
   * used ratio of the error budget, which is (1 − objective) × valid; above 1 = exceeded; null = no budget (objective
   * 100 %) or no requests
   */
  budget_used: number | null
  /** the window with the lowest ratio of good requests; null = no requests */
  worst_window: { from_ms: number; length_ms: number; achieved: number } | null
  /** achieved ≥ objective; null = no requests */
  met: boolean | null
}

/** The lowest user-uptime of all windows of this length in the run. */
export interface UptimeWindow {
  length_ms: number
  from_ms: number
  uptime: number
}

/** Total time and longest interval, in ms. */
export interface TotalAndLongest {
  total: number
  longest: number
}

/** page: needs a person at once. ticket: can wait until the next day. */
export type AlertSeverity = 'page' | 'ticket'

/** An alert starts or stops firing. */
export interface AlertChange {
  slo: string
  /** the rule's name: `14.4x over 5s` */
  rule: string
  severity: AlertSeverity
  /** of the SLO; absent in runs of earlier versions */
  objective?: number
  state: 'fired' | 'resolved'
  /** burn rate over the long and the short window at that time; null = infinite, because there is no error budget */
  burn: number | null
  burnShort: number | null
}

/** An interval in which an alert fired, in ms since load start. */
export interface AlertResult {
  slo: string
  rule: string
  severity: AlertSeverity
  fired_ms: number
  /** null = it was still firing when the load ended */
  resolved_ms: number | null
}

/** Summary of the alerts of one rule for one objective. */
export interface AlertSummary {
  slo: string
  rule: string
  severity: AlertSeverity
  times: number
  first_ms: number
  /** total time; up to `endMs` for an alert that was still firing */
  total_ms: number
}

/** Returns a summary for each rule that fired, in the order in which they first fired. */
export function alertsByRule(alerts: readonly AlertResult[], endMs: number): AlertSummary[] {
  const rules = new Map<string, AlertSummary>()
  for (const { slo, rule, severity, fired_ms, resolved_ms } of alerts) {
    const key = JSON.stringify([slo, rule])
    const found = rules.get(key) ?? { slo, rule, severity, times: 0, first_ms: fired_ms, total_ms: 0 }
    found.times++
    found.total_ms += (resolved_ms ?? endMs) - fired_ms
    rules.set(key, found)
  }
  return [...rules.values()]
}

/** Returns the lowest ratio of good requests, 0…1, of a healthy service: the first objective, or else 99 %. */
export const objectiveOf = ({ slos }: { slos?: readonly { objective: number }[] }): number =>
  slos?.[0]?.objective ?? 0.99

/** Returns the time after which an answer is late: that of the first objective. Undefined = it has no limit. */
export const timeLimitOf = ({ slos }: { slos: readonly { good: { withinMs: number | null } }[] }): number | undefined =>
  slos[0]?.good.withinMs ?? undefined
