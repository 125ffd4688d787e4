/** What follows for a plan from `recovery: until recovered`: how long its system is watched, and what gets unfair. */
import { message } from '../../languages/message'
import { has } from '../capabilities'
import { rulesFor, whyBlind } from '../expectations/alert-rules'
import { metrics } from '../expectations/metrics'
import type { Expectation, Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { faultTimes, holdMsOf, longestElectionTimeoutMs, planDurationMs, recoveryFromMs } from './phases'
import { unfold } from './unfold'

const say = message.recovering.checks

const CALM_MS_MIN = 1_000

/**
 * Returns how long the system is watched after the faults have ended and all nodes are back, in ms.
 *
 * A Raft node that disrupts its cluster on return does so at its first election timeouts. The timers of other systems
 * are unknown, such as those of health checks and circuit breakers, so these are watched for a whole hold. A breaker of
 * the plan's clients gets the time to close, or to open again.
 */
export function calmMsOf(plan: Plan): number {
  const ownMs = has(plan, 'raft')
    ? Math.max(CALM_MS_MIN, 3 * longestElectionTimeoutMs(plan.cluster.raft))
    : holdMsOf(plan)
  return Math.max(ownMs, ...plan.loads.map(({ client }) => (client.breaker ? client.breaker.openMs + CALM_MS_MIN : 0)))
}

/**
 * Returns how long requests have to succeed before the run ends, in ms. It includes the short window of each alert
 * rule, because an alert can fire as long as this window contains failures.
 */
export function steadyMsOf(plan: Plan): number {
  const rules = plan.slos.flatMap((slo) => rulesFor(slo, plan).filter((rule) => !whyBlind(rule, slo, plan)?.isCertain))
  return Math.max(holdMsOf(plan), calmMsOf(plan), ...rules.map(({ shortMs }) => shortMs))
}

/** Returns the earliest end of a run, in ms since load start. Expectations of the phase `recovery` need requests. */
export const earliestEndMs = (plan: Plan): number =>
  recoveryFromMs(plan) + (plan.expect.some(({ phase }) => phase === 'recovery') ? holdMsOf(plan) : 0)

/** Whether the value of an expectation changes with the time at which the recovery phase ends. */
export function dependsOnLength(
  { metric, phase, fault, during }: Pick<Expectation, 'metric' | 'phase' | 'fault' | 'during'>,
  plan: Plan,
): boolean {
  if (!plan.phases.untilRecovered || !(metrics[metric].isDiluted || metric === 'slo')) return false
  if (fault === null) return phase === null || phase === 'recovery'
  // Without `during`, the time until the next fault counts. After the last one, that is the rest of the run.
  const faults = unfold(plan, plan.seed).map((spec) => ({ entry: spec.entry, ...faultTimes(spec, plan) }))
  const lastMs = Math.max(...faults.map(({ atMs }) => atMs))
  return during === null && faults.some(({ entry, atMs }) => entry === fault && atMs === lastMs)
}

export function checkUntilRecovered(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (!plan.phases.untilRecovered || ['phases', 'timeline', 'monkey'].some((path) => source.isBroken(path))) return
  const lasting = unfold(plan, plan.seed).find(
    (spec) => spec.when === null && faultTimes(spec, plan).untilMs >= planDurationMs(plan),
  )
  if (lasting) return source.warn(entryPaths.get(lasting.entry) ?? 'phases.recovery', say.faultLasts(lasting.id))
  if (source.isBroken('expect')) return
  plan.expect.forEach((expectation, index) => {
    if (!dependsOnLength(expectation, plan)) return
    const { metric, fault, phase } = expectation
    const remedy = fault !== null ? 'during: fault' : metric === 'slo' || phase !== null ? null : 'phase: faults'
    source.warn(`expect[${index}].metric`, say.dependsOnLength(metric), remedy)
  })
}
