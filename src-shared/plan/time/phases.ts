/** Computes when phases and faults begin and end, and how long success has to last to count as recovered. */
import type { RaftSettings } from '../../raft'
import { has } from '../capabilities'
import type { FaultSpec, Plan, PlanPhase } from '../plan'
import { planPhases } from '../sections/fields'

export interface PhaseTimes {
  phase: PlanPhase
  /** since load start */
  fromMs: number
  toMs: number
}

/** Returns the phases in order. Load starts with the first and ends with the last. */
export function phaseTimes(plan: Pick<Plan, 'phases'>): PhaseTimes[] {
  const { warmupMs, baselineMs, faultsMs, recoveryMs } = plan.phases
  let fromMs = 0
  return [warmupMs, baselineMs, faultsMs, recoveryMs].map((lengthMs, index) => {
    const times = { phase: planPhases[index]!, fromMs, toMs: fromMs + lengthMs }
    fromMs = times.toMs
    return times
  })
}

/** Returns how long load lasts, in ms, if the system is steady at once and `until recovered` reaches its limit. */
export const planDurationMs = (plan: Pick<Plan, 'phases'>): number => phaseTimes(plan).at(-1)!.toMs

/** Returns by how much `warmup: until steady` can delay all later phases, in ms. */
export const warmUpDelayMsMax = ({ phases }: Pick<Plan, 'phases'>): number =>
  (phases.steadyWithinMs ?? phases.warmupMs) - phases.warmupMs

/** Returns how long load lasts at most, in ms, even if the system is slow to become steady. */
export const longestDurationMs = (plan: Pick<Plan, 'phases'>): number => planDurationMs(plan) + warmUpDelayMsMax(plan)

/** Returns when the phase `recovery` begins, in ms since load start. */
export const recoveryFromMs = (plan: Pick<Plan, 'phases'>): number => phaseTimes(plan).at(-1)!.fromMs

/** Estimates how long load lasts, in ms. A system that recovers when its faults end needs one more hold. */
export const expectedDurationMs = (plan: Pick<Plan, 'phases' | 'cluster'>): number =>
  Math.min(planDurationMs(plan), plan.phases.untilRecovered ? recoveryFromMs(plan) + holdMsOf(plan) : Infinity)

/**
 * A run starts its cluster before the plan, and cleans up and judges after it. Measured on an idle computer with two
 * cores.
 */
const AROUND_MS = 3_000

/** Containers are created, started and removed for each run. Measured on the same computer. */
const CONTAINER_MS = 2_000

/** Estimates how long a run of a plan takes without `AROUND_MS`, in ms. */
export function expectedRunMs(plan: Pick<Plan, 'phases' | 'cluster'>): number {
  const containers = plan.cluster.services.flatMap(({ isContainer, nodes }) => (isContainer ? nodes : []))
  return expectedDurationMs(plan) + containers.length * CONTAINER_MS
}

/** Estimates how long several runs take, one after the other. @param durationMs of the plan */
export const runsMs = (durationMs: number, runs: number): number => runs * (durationMs + AROUND_MS)

/** The same for a plan; null = it has no load, so its time depends on what it finds. */
export const estimateRunsMs = (plan: Plan, runs = 1): number | null =>
  has(plan, 'load') ? runsMs(expectedRunMs(plan), runs) : null

/**
 * Returns when a fault is planned to begin and end, in ms since load start; with `when`, the phase it has to begin in.
 */
export function faultTimes(
  spec: Pick<FaultSpec, 'phase' | 'atMs' | 'forMs' | 'when'>,
  plan: Pick<Plan, 'phases'>,
): { atMs: number; untilMs: number } {
  const phase = phaseTimes(plan).find((times) => times.phase === spec.phase)!
  const atMs = phase.fromMs + spec.atMs
  if (spec.forMs === 'end') return { atMs, untilMs: planDurationMs(plan) }
  return { atMs, untilMs: spec.forMs === null || spec.when !== null ? phase.toMs : atMs + spec.forMs }
}

/**
 * Returns how long a fault is planned to last, in ms. A fault that waits for a condition may be shorter, as it ends
 * with its phase.
 */
export function faultDurationMs(spec: FaultSpec, plan: Pick<Plan, 'phases'>): number {
  const { atMs, untilMs } = faultTimes(spec, plan)
  return typeof spec.forMs === 'number' ? spec.forMs : untilMs - atMs
}

/** Returns the longest election timeout of any node, in ms. Adaptive timers can rise to their ceiling. */
export function longestElectionTimeoutMs({
  electionTimeoutMs,
  timers,
}: Pick<RaftSettings, 'electionTimeoutMs' | 'timers'>): number {
  return timers.kind === 'adaptive' ? Math.max(electionTimeoutMs[1], timers.ceilingMs) : electionTimeoutMs[1]
}

/** The default of `phases.hold`. */
export const HOLD_MS = 5000

/** Returns how long success has to last to count as recovered, in ms: the plan's hold, and three election timeouts. */
export const holdMsOf = ({ phases, cluster }: Pick<Plan, 'phases' | 'cluster'>): number =>
  Math.max(phases.holdMs ?? HOLD_MS, 3 * longestElectionTimeoutMs(cluster.raft))

/** Minimum time for recovery itself in the recovery phase, before the hold. */
export const RECOVERY_MARGIN_MS = 2000
