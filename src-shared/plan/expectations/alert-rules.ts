/**
 * Multi-window, multi-burn-rate alerts (SRE workbook ch. 5): the rules for an objective, the shortest outage that each
 * detects, and why a rule can't fire. A burn rate of 1 uses up the error budget in exactly its period.
 */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { totalRatePerS } from '../load/loads'
import type { AlertRule, Plan, Slo } from '../plan'
import { formatDuration, formatFactor, formatPercentage, parseDuration, parseFactor } from '../../yaml/units'

/** A rule needs this many requests in its short window to fire. */
export const ALERT_EVENTS_MIN = 20

/**
 * The workbook's rules, scaled from an error budget of 30 days to one of an hour. The burn rates are the same, and the
 * windows are 720 times shorter than 1 h and 5 min, 6 h and 30 min, 1 day and 2 h, 3 days and 6 h.
 */
export const defaultRules: readonly AlertRule[] = [
  { burn: 14.4, longMs: 5_000, shortMs: 400, severity: 'page' },
  { burn: 6, longMs: 30_000, shortMs: 2_500, severity: 'page' },
  { burn: 3, longMs: 120_000, shortMs: 10_000, severity: 'ticket' },
  { burn: 1, longMs: 360_000, shortMs: 30_000, severity: 'ticket' },
]

export const rulesFor = (slo: Slo, plan: Pick<Plan, 'alerts'>): readonly AlertRule[] =>
  slo.alerts ?? plan.alerts ?? defaultRules

/** Returns a rule's name, e.g. `14.4x over 5s`. */
export const ruleName = ({ burn, longMs }: Pick<AlertRule, 'burn' | 'longMs'>): string =>
  `${formatFactor(burn)} over ${formatDuration(longMs)}`

/** Reads such a name, which is all that records keep of a rule. Null = it is none. */
export function ruleNamed(name: string): Pick<AlertRule, 'burn' | 'longMs'> | null {
  const [burn, long] = name.split(' over ')
  const [factor, window] = [parseFactor(burn ?? ''), parseDuration(long ?? '')]
  return factor.ok && window.ok ? { burn: factor.value, longMs: window.value } : null
}

/**
 * Returns how long a full outage has to last for the rule to fire, in ms, if requests arrive at an even rate.
 * It has to fill this share of the long window: burn × (1 − objective).
 */
export function shortestOutageMs({ burn, longMs }: AlertRule, objective: number): number {
  return Number((burn * (1 - objective) * longMs).toFixed(3))
}

/** Whether the rule can fire at all. When every request fails, the burn rate is 1 / (1 − objective), its maximum. */
export const isReachable = ({ burn }: Pick<AlertRule, 'burn'>, objective: number): boolean => burn * (1 - objective) < 1

export interface Blind {
  why: Message
  /** false: it could fire if there were more requests than planned */
  isCertain: boolean
}

/** Returns why the rule can't fire in a run of this plan, or null if it can. */
export function whyBlind(rule: AlertRule, { objective }: Slo, plan: Pick<Plan, 'phases' | 'loads'>): Blind | null {
  if (!isReachable(rule, objective)) {
    const most = formatFactor(Number((1 / (1 - objective)).toPrecision(3)))
    return {
      why: message.planChecks.alerts.burnUnreachable(formatPercentage(objective), most),
      isCertain: true,
    }
  }
  const { baselineMs, faultsMs, recoveryMs } = plan.phases
  const watchedMs = baselineMs + faultsMs + recoveryMs
  if (rule.longMs > watchedMs) {
    return {
      why: message.planChecks.alerts.windowTooLong(formatDuration(rule.longMs), formatDuration(watchedMs)),
      isCertain: true,
    }
  }
  const expected = (totalRatePerS(plan) * rule.shortMs) / 1000
  if (expected >= ALERT_EVENTS_MIN) return null
  const why = message.planChecks.alerts.tooFewRequests(
    formatDuration(rule.shortMs),
    Number(expected.toPrecision(2)),
    ALERT_EVENTS_MIN,
  )
  return { why, isCertain: false }
}

/** What an alert rule of a plan detects, for `plan check`. */
export interface RuleSight {
  slo: string
  rule: string
  severity: AlertRule['severity']
  /** shortest full outage that makes it fire; null = it can't fire, and `blind` says why */
  sees_outage_ms: number | null
  blind: Text | null
}

export function sightOf(plan: Plan): RuleSight[] {
  return plan.slos.flatMap((slo) =>
    rulesFor(slo, plan).map((rule) => {
      const blind = whyBlind(rule, slo, plan)
      const sees = blind === null ? shortestOutageMs(rule, slo.objective) : null
      return {
        slo: slo.name,
        rule: ruleName(rule),
        severity: rule.severity,
        sees_outage_ms: sees,
        blind: blind?.why ?? null,
      }
    }),
  )
}
