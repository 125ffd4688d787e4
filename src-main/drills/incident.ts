/** Decides when an incident is over: the service has been within its objective for a while, or time is up. */
import type { Plan } from '@shared/plan/plan'
import { onsetMsOf } from '@shared/plan/templates/drill'
import { phaseTimes } from '@shared/plan/time/phases'
import { SETTLED_MS } from '@shared/run/drills/outages'
import { objectiveOf } from '@shared/run/figures/slo'

/** A single slow request is no incident: the mean over this time counts. */
const FELT_MS = 3_000
/** The service has held when the mean over this time meets the objective. */
const HELD_MS = 25_000
/** Nobody writes about a problem that has been gone for this long. */
const FORGOTTEN_MS = 4_000
/** Without a declaration, the trainee gets more time to notice what happened. */
const UNDECLARED_HELD_MS = 60_000

export class IncidentWatch {
  private readonly readings: { atMs: number; good: number }[] = []
  /** when users were first affected */
  private begunMs: number | null = null
  private readonly objective: number
  /** the first fault, or the time at which it could have come */
  readonly fromMs: number
  private readonly untilMs: number

  constructor(plan: Plan) {
    const faults = phaseTimes(plan).find(({ phase }) => phase === 'faults')!
    this.objective = objectiveOf(plan)
    this.fromMs = onsetMsOf(plan) ?? faults.fromMs
    this.untilMs = faults.toMs
  }

  /**
   * @param nowMs since load start
   * @param good ratio of good requests in the last second; null = there were none
   * @returns why the incident is over; null = it isn't
   */
  update(nowMs: number, good: number | null, isDeclared: boolean): 'held' | 'time' | null {
    if (nowMs >= this.untilMs) return 'time'
    if (good === null || nowMs < this.fromMs) return null
    this.readings.push({ atMs: nowMs, good })
    if (this.begunMs === null && this.meanOver(FELT_MS) < this.objective) this.begunMs = nowMs
    const heldMs = isDeclared ? HELD_MS : UNDECLARED_HELD_MS
    // The result takes this for a recovery, and a long mean can hide an outage that has just begun.
    return this.hasHeldFor(heldMs) && this.hasHeldFor(SETTLED_MS) ? 'held' : null
  }

  /** Whether users were affected, and no longer are. */
  get isFixed(): boolean {
    return this.hasHeldFor(FORGOTTEN_MS)
  }

  /** The good time before the incident doesn't count, or a short one would be over as soon as it begins. */
  private hasHeldFor(ms: number): boolean {
    return (
      this.begunMs !== null && this.readings.at(-1)!.atMs - this.begunMs >= ms && this.meanOver(ms) >= this.objective
    )
  }

  private meanOver(ms: number): number {
    const newestMs = this.readings.at(-1)!.atMs
    const recent = this.readings.filter(({ atMs }) => atMs > newestMs - ms)
    return recent.reduce((sum, { good }) => sum + good, 0) / recent.length
  }
}
