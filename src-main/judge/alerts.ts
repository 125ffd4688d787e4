/**
 * Burn-rate alerts (SRE workbook ch. 5) over a stream of settled requests.
 *
 * The engine feeds the stream during the run, and the judge feeds it from the records. Both get the same alerts,
 * because a request counts in the step of 100 ms in which it settled, and each step is evaluated once, when it is
 * complete.
 *
 * Requests that were due during warm-up don't count.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { ALERT_EVENTS_MIN, ruleName, rulesFor, shortestOutageMs, whyBlind } from '@shared/plan/expectations/alert-rules'
import type { AlertRule, Plan } from '@shared/plan/plan'
import { ALERT_STEP_MS } from '@shared/plan/sections/fields'
import type { AlertChange, AlertResult, SloResult } from '@shared/run/figures/slo'
import type { Report } from '@shared/run/report'
import type { Interval } from './intervals'
import { type Good, goodBySlo, type Request } from './requests'
import type { TimedRun } from './timed-run'

interface WatchedObjective {
  slo: string
  objective: number
  good: Good
  /** running totals: element i counts the requests that settled in the first i steps */
  valid: number[]
  bad: number[]
  rules: WatchedRule[]
}

interface WatchedRule {
  rule: AlertRule
  isFiring: boolean
  /** the last step at which both windows exceeded its burn rate */
  burningStep: number
  /** highest burn rate over the long window; null = the window was never full */
  peak: number | null
  /**
   * true: at some step the long window burned too fast, but the short one held too few requests to evaluate the rule
   */
  lackedRequests: boolean
}

/**
 * A person reads the alerts of a drill, so one that burns again within this time is the same alert. It keeps firing for
 * this long, as with `keep_firing_for` in Prometheus.
 */
const KEEP_FIRING_MS = 10_000

export class AlertWatch {
  private readonly keepFiringMs: number
  private readonly fromMs: number
  private readonly objectives: WatchedObjective[]
  /** number of steps that were evaluated */
  private done = 0

  constructor(plan: Plan, isDrill = false) {
    this.keepFiringMs = isDrill ? KEEP_FIRING_MS : 0
    this.fromMs = plan.phases.warmupMs
    this.objectives = plan.slos.map((slo) => ({
      slo: slo.name,
      objective: slo.objective,
      good: goodBySlo(slo),
      valid: [0],
      bad: [0],
      rules: rulesFor(slo, plan).map((rule) => ({
        rule,
        isFiring: false,
        burningStep: -Infinity,
        peak: null,
        lackedRequests: false,
      })),
    }))
  }

  /** Adds settled requests. One that settled in a step which was already evaluated counts in the next step. */
  add(requests: readonly Request[]): void {
    for (const request of requests) {
      if (request.dueMs < this.fromMs) continue
      const step = Math.max(this.done, Math.floor((request.settledMs - this.fromMs) / ALERT_STEP_MS))
      for (const { good, valid, bad } of this.objectives) {
        valid[step + 1] = (valid[step + 1] ?? 0) + 1
        if (!good(request)) bad[step + 1] = (bad[step + 1] ?? 0) + 1
      }
    }
  }

  /**
   * Evaluates every step that has ended by `untilMs`.
   *
   * @returns the alerts that fired or were resolved, in order; times in ms since load start
   */
  judgeUntil(untilMs: number): (AlertChange & { atMs: number })[] {
    const changes: (AlertChange & { atMs: number })[] = []
    while (this.fromMs + (this.done + 1) * ALERT_STEP_MS <= untilMs) {
      const step = ++this.done
      for (const one of this.objectives) {
        one.valid[step] = one.valid[step - 1]! + (one.valid[step] ?? 0)
        one.bad[step] = one.bad[step - 1]! + (one.bad[step] ?? 0)
        changes.push(...this.changesOf(one, step))
      }
    }
    return changes
  }

  /** Returns the rules of an objective with their state after the last evaluated step. */
  rulesOf(slo: string): readonly Readonly<WatchedRule>[] {
    return this.objectives.find((one) => one.slo === slo)?.rules ?? []
  }

  /**
   * A rule fires while both windows exceed its burn rate. It keeps its state while the long one isn't full, or too few
   * requests settled in the short one.
   */
  private changesOf(
    { slo, objective, rules, ...settled }: WatchedObjective,
    step: number,
  ): (AlertChange & { atMs: number })[] {
    return rules.flatMap((watched) => {
      const { rule } = watched
      if (step * ALERT_STEP_MS < rule.longMs) return []
      const long = burnOver(settled, step, rule.longMs, objective)
      const short = burnOver(settled, step, rule.shortMs, objective)
      const isLongBurning = (long.rate ?? 0) > rule.burn
      const hasFewRequests = short.valid < ALERT_EVENTS_MIN
      if (!hasFewRequests && isLongBurning && (short.rate ?? 0) > rule.burn) watched.burningStep = step
      const isFiring = (step - watched.burningStep) * ALERT_STEP_MS <= this.keepFiringMs
      watched.peak = Math.max(watched.peak ?? 0, long.rate ?? 0)
      watched.lackedRequests ||= hasFewRequests && isLongBurning
      if (hasFewRequests || isFiring === watched.isFiring) return []
      watched.isFiring = isFiring
      return {
        atMs: this.fromMs + step * ALERT_STEP_MS,
        slo,
        rule: ruleName(rule),
        severity: rule.severity,
        objective,
        state: isFiring ? ('fired' as const) : ('resolved' as const),
        burn: finite(long.rate),
        burnShort: finite(short.rate),
      }
    })
  }
}

const finite = (rate: number | null): number | null =>
  rate === null || !Number.isFinite(rate) ? null : Number(rate.toPrecision(6))

type Settled = Pick<WatchedObjective, 'valid' | 'bad'>

/** How fast the error budget burns over a window. */
interface Burn {
  /** requests that settled in the window */
  valid: number
  /** bad ratio / (1 − objective); null without requests */
  rate: number | null
}

function burnOver(settled: Settled, untilStep: number, windowMs: number, objective: number): Burn {
  const from = untilStep - windowMs / ALERT_STEP_MS
  const valid = settled.valid[untilStep]! - settled.valid[from]!
  const bad = settled.bad[untilStep]! - settled.bad[from]!
  // An objective of 100 % has no budget: the first bad request makes the rate infinite.
  return { valid, rate: valid === 0 ? null : bad === 0 ? 0 : bad / valid / (1 - objective) }
}

interface JudgedAlerts {
  /** in the order in which they fired */
  alerts: AlertResult[]
  /** for each objective, why each of its rules didn't fire */
  silent: ReadonlyMap<string, Message[]>
}

/** Determines from the records which alerts fired, in the same way as the engine does during the run. */
export function judgeAlerts(plan: Plan, { requests, events, horizonMs }: TimedRun): JudgedAlerts {
  const isDrill = events.some(({ kind }) => kind === 'drill')
  const watch = new AlertWatch(plan, isDrill)
  watch.add(requests)
  const alerts: AlertResult[] = []
  for (const { atMs, slo, rule, severity, state } of watch.judgeUntil(horizonMs)) {
    if (state === 'fired') alerts.push({ slo, rule, severity, fired_ms: atMs, resolved_ms: null })
    else alerts.findLast((alert) => alert.slo === slo && alert.rule === rule)!.resolved_ms = atMs
  }
  const silent = new Map(
    plan.slos.map((slo) => [slo.name, watch.rulesOf(slo.name).map((rule) => whySilent(rule, slo, plan))]),
  )
  return { alerts, silent }
}

/** Returns the objectives that had bad requests but no alert, with the reasons. */
export function silentObjectives(
  slos: readonly SloResult[],
  alerts: readonly AlertResult[],
  silent: JudgedAlerts['silent'],
): NonNullable<Report['no_alert']> {
  const quiet = slos.filter(({ name, valid, good }) => good < valid && !alerts.some(({ slo }) => slo === name))
  return quiet.map(({ name }) => {
    const reasons = silent.get(name) ?? []
    return { slo: name, reasons: reasons.length > 0 ? reasons : [message.judging.silent.noRule] }
  })
}

/** Returns the reason that `plan check` gives, if any, else the reason in this run. */
function whySilent(
  { rule, peak, lackedRequests }: Readonly<WatchedRule>,
  slo: Plan['slos'][number],
  plan: Plan,
): Message {
  const say = message.judging.silent
  const name = say.rule(rule.burn, rule.longMs)
  const blind = whyBlind(rule, slo, plan)
  if (blind !== null) return say.blind(name, blind.isCertain, blind.why)
  if (lackedRequests) return say.fewRequests(name, ALERT_EVENTS_MIN, rule.shortMs)
  if (peak === null) return say.runTooShort(name)
  if (peak > rule.burn) return say.overTooSoon(name, rule.shortMs)
  return say.outageTooShort(name, Math.round(shortestOutageMs(rule, slo.objective)), Number(peak.toPrecision(2)))
}

/**
 * Returns when the first page fired in the window of a fault, in ms since load start.
 *
 * @returns null when no page fired there. An alert that is already firing doesn't fire again.
 */
export function pageWithin(alerts: readonly AlertResult[], window: Interval | null): number | null {
  if (window === null) return null
  const page = alerts.find(
    ({ severity, fired_ms }) => severity === 'page' && fired_ms >= window.fromMs && fired_ms < window.toMs,
  )
  return page?.fired_ms ?? null
}
