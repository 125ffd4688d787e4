/**
 * What a plan will do: its faults as bars on the time axis, and the facts that a person should know before starting it.
 */
import type { Systems } from '../../descriptions/in-plan'
import type { FaultFamily } from '../../vocabulary/runs'
import { expand, inOrder } from '../expand'
import { type RuleSight, sightOf } from '../expectations/alert-rules'
import { faultOf } from '../faults'
import { shortText } from '../faults/configured'
import { addedRoundTrip } from '../faults/round-trip'
import { parsePlan } from '../parse'
import type { Plan, PlanPhase } from '../plan'
import type { Schedule } from '../schedule'
import { largestMinority, votersOf } from '../targets/outage'
import { expectedDurationMs, faultTimes, phaseTimes, planDurationMs, warmUpDelayMsMax } from '../time/phases'
import { unfold } from '../time/unfold'
import { worstMoments } from '../validation/blast-radius'

/** A fault on the time axis, in ms since load start. */
export interface FaultBar {
  id: string
  /** id of its timeline entry; `monkey` for faults that the monkey draws */
  entry: string
  /** path of the entry in the document, for edits; null = it can only be changed in the text */
  path: string | null
  fault: string
  family: FaultFamily
  /** its main parameter, e.g. `100ms`; may be empty */
  size: string
  target: string
  phase: PlanPhase
  fromMs: number
  toMs: number
  /** its condition; it may begin at any time in the interval */
  when: string | null
  /**
   * whether the start and the end are single values that can be dragged; false for repetitions, conditions and open
   * ends
   */
  canMove: boolean
  canResize: boolean
  /** it has no duration of its own and ends with its phase */
  isOpenEnded: boolean
}

/** Returns a bar for every fault, also for each repetition and for the monkey's faults. */
export function faultBars(plan: Plan): FaultBar[] {
  const index = new Map(plan.timeline.map(({ id }, i) => [id, i]))
  return unfold(plan, plan.seed).map((spec) => {
    const position = index.get(spec.entry)
    const entry = position === undefined ? undefined : plan.timeline[position]!
    const isSingle = entry !== undefined && entry.repeat === null && entry.when === null
    const { atMs, untilMs } = faultTimes(spec, plan)
    return {
      id: spec.id,
      entry: spec.entry,
      path: position === undefined ? null : `timeline[${position}]`,
      fault: spec.fault,
      family: faultOf(spec.fault).family,
      size: shortText(spec.fault, spec.values),
      target: spec.target.text,
      phase: spec.phase,
      fromMs: atMs,
      toMs: untilMs,
      when: spec.when?.text ?? null,
      canMove: isSingle,
      canResize: isSingle && spec.forMs !== 'end',
      isOpenEnded: spec.forMs === null,
    }
  })
}

/** Returns what a fault of a plan's text adds to round trips; null = nothing, or the text has errors. */
export function roundTripIn(text: string, entry: string, systems: Systems): ReturnType<typeof addedRoundTrip> {
  const { plan } = parsePlan(text, systems)
  const found = plan && inOrder(plan, plan.seed).find(({ spec }) => spec.entry === entry)
  return found ? addedRoundTrip(found.spec, found.drawn) : null
}

export interface PlanPreview {
  durationMs: number
  /** the run ends sooner if the system recovers; then this is an estimate of its duration */
  expectedMs: number | null
  /** the most by which `warmup: until steady` delays all later phases */
  warmUpDelayMsMax: number
  phases: ReturnType<typeof phaseTimes>
  bars: FaultBar[]
  /** voters that are out at once in the worst case, and since when; null = no fault takes a node out */
  worst: { out: number; atMs: number; ids: string[]; isQuorumLost: boolean } | null
  voters: number
  alerts: RuleSight[]
  schedule: Schedule
}

export function previewOf(plan: Plan): PlanPreview {
  const voters = votersOf(plan.cluster.nodes).length
  const worst = worstMoments(plan).reduce<ReturnType<typeof worstMoments>[number] | null>(
    (most, one) => (one.out > (most?.out ?? 0) ? one : most),
    null,
  )
  return {
    durationMs: planDurationMs(plan),
    expectedMs: plan.phases.untilRecovered ? expectedDurationMs(plan) : null,
    warmUpDelayMsMax: warmUpDelayMsMax(plan),
    phases: phaseTimes(plan),
    bars: faultBars(plan),
    worst: worst && {
      out: worst.out,
      atMs: worst.atMs,
      ids: worst.ids,
      isQuorumLost: worst.out > largestMinority(voters),
    },
    voters,
    alerts: sightOf(plan),
    schedule: expand(plan, plan.seed),
  }
}
