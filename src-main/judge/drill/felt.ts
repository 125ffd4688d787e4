/**
 * Decides which faults of a drill users have felt. The analysis of a fault sees no harm to data, and nothing during an
 * outage. So the times of the damage decide too.
 */
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { isAdded } from '@shared/plan/templates/drill-actions'
import { WATCHED_MS } from '@shared/run/drills/aftereffects'
import { SETTLED_MS } from '@shared/run/drills/outages'
import { earlyEndOf } from '@shared/run/drills/true-faults'
import type { TruthRow } from '@shared/run/figures/diagnosis'
import { OUTAGE_REQUESTS_MIN } from '@shared/run/figures/impact'
import type { ReportModel } from '@shared/run/report'
import { type Damage, LOSS_WITHIN_MS } from './damage'

/** Users notice more damage than an outage of this length. */
const FELT_S = 1
/** A request counts when it was due, which can be this long before the fault that hit it. */
const EARLY_MS = 1_000
/** An action such as a restart may itself harm the requests of this time before and after it. */
const NEAR_ACTION_MS = 3_000

export const isNoticed = (userSeconds: number, plan: Plan): boolean => userSeconds > totalRatePerS(plan) * FELT_S

interface Context {
  damage: Damage
  /** when the players acted */
  actionsMs: readonly number[]
  plan: Plan
  model: Pick<ReportModel, 'report' | 'faults' | 'timeline'>
}

/** Returns the hidden faults, each with whether it was felt. */
export function withFelt(truth: readonly TruthRow[], context: Context): TruthRow[] {
  const { model } = context
  const acting = truth.map((fault) => {
    const applied = model.timeline.faults.find(({ id }) => id === fault.id)
    return { ...fault, toMs: (applied && earlyEndOf(applied, model)?.atMs) ?? fault.toMs }
  })
  const suspected = suspectsOf(acting, context)
  const felt = [
    ...(truth.some(({ id }) => isAdded(id)) ? separate(acting, suspected, context) : suspected),
    ...context.damage.losses.flatMap(({ keptMs }) => causesOfLoss(keptMs, acting, context)),
  ]
  return truth.map((fault) => ({ ...fault, isFelt: felt.some(({ id }) => id === fault.id) }))
}

const isNearAction = (ms: number, { actionsMs }: Context): boolean =>
  actionsMs.some((atMs) => Math.abs(atMs - ms) <= NEAR_ACTION_MS)

const covers = ({ fromMs, toMs }: TruthRow, ms: number, aftermathMs = 0): boolean =>
  ms >= fromMs - EARLY_MS && ms <= toMs + aftermathMs

/** Returns the faults with an outage of their own, and those that were active when other damage began. */
function suspectsOf(faults: readonly TruthRow[], context: Context): TruthRow[] {
  const { damage, plan } = context
  const isUnexplained = isNoticed(damage.userSeconds - damage.lost, plan) && !faults.some(({ isFelt }) => isFelt)
  const harm = damage.harmed.find(({ dueMs }) => !isNearAction(dueMs, context))
  const beginningsMs = [isUnexplained ? damage.bad[0]?.dueMs : undefined, harm?.dueMs].filter((ms) => ms !== undefined)
  return faults.filter((fault) => fault.isFelt || beginningsMs.some((ms) => covers(fault, ms)))
}

/**
 * Returns the faults that began when data was last seen. Otherwise an action of that time has lost it, or else the
 * faults that acted then, or else the next one.
 */
function causesOfLoss(keptMs: number, faults: readonly TruthRow[], context: Context): TruthRow[] {
  const begun = faults.filter(({ fromMs }) => Math.abs(fromMs - keptMs) <= LOSS_WITHIN_MS)
  if (begun.length > 0 || isNearAction(keptMs, context)) return begun
  const possible = faults.filter(({ toMs }) => toMs >= keptMs)
  const untilMs = Math.max(keptMs, Math.min(...possible.map(({ fromMs }) => fromMs)))
  return possible.filter(({ fromMs }) => fromMs <= untilMs)
}

/**
 * Returns the felt faults of a game day whose master has added some. An author's faults belong together, but these have
 * only met by chance. For example, a crash that nobody felt for a minute is not the cause of what follows an added fault.
 */
function separate(faults: readonly TruthRow[], suspected: readonly TruthRow[], context: Context): TruthRow[] {
  const { damage, plan, model } = context
  const resultOf = ({ id }: TruthRow) => model.report.faults.find((one) => one.id === id)
  const damagedMs = [...damage.bad, ...damage.harmed]
    .map(({ dueMs }) => dueMs)
    .filter((ms) => !isNearAction(ms, context))
  const hasOwnDamage = (fault: TruthRow, others: readonly TruthRow[], aftermathMs: number): boolean => {
    const own = damagedMs.filter((ms) => covers(fault, ms) && !others.some((other) => covers(other, ms, aftermathMs)))
    return isNoticed(own.length, plan)
  }
  const triggers = beginningsOf(damage).flatMap((ms) => {
    const recent = faults.filter((fault) => covers(fault, ms, SETTLED_MS) && ms <= fault.fromMs + SETTLED_MS)
    const exercised = recent.filter((fault) => !resultOf(fault)?.unexercised)
    return exercised.length > 0 ? exercised : recent
  })
  const isCleared = (fault: TruthRow): boolean => {
    const later = triggers.filter(
      (other) => other.fromMs >= fault.fromMs + SETTLED_MS && (isAdded(other.id) || isAdded(fault.id)),
    )
    const onsetMs = resultOf(fault)?.onset_ms ?? Infinity
    return later.some(({ fromMs }) => fromMs - EARLY_MS <= onsetMs) && !hasOwnDamage(fault, later, SETTLED_MS)
  }
  const felt = [...triggers, ...suspected.filter((fault) => !isCleared(fault))]
  // A fault that began during an outage shows only if that outlasts the others.
  return [...felt, ...faults.filter((fault) => hasOwnDamage(fault, felt, WATCHED_MS))]
}

/** Returns when a kind of damage began after a calm time: bad requests of one name, or the violations of one check. */
function beginningsOf({ bad, harmed }: Damage): number[] {
  const kinds = [...Map.groupBy(bad, ({ op }) => op).values(), ...Map.groupBy(harmed, ({ check }) => check).values()]
  return kinds.flatMap((own) => {
    const timesMs = own.map(({ dueMs }) => dueMs)
    // A stray failure neither begins anything nor ends the calm.
    const dense = timesMs.filter((ms, i) => (timesMs[i + OUTAGE_REQUESTS_MIN - 1] ?? Infinity) - ms <= SETTLED_MS)
    return dense.filter((ms, i) => ms - (dense[i - 1] ?? -Infinity) > SETTLED_MS)
  })
}
