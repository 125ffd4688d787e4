/**
 * Turns any plan into a drill: the first fault comes at a time that the trainee can't know, lasts until somebody acts
 * or time is up, and may be as bad as it gets.
 */
import { seededRandom } from '../../stats/random'
import { noDescriptions, type Systems } from '../../descriptions/in-plan'
import { has } from '../capabilities'
import { applyEdit, applyEdits, asYaml, type EditResult, removeValue, setValue } from '../../yaml/edit'
import { parsePlan } from '../parse'
import type { DrillSection, Plan, TimelineEntry } from '../plan'
import { formatDuration } from '../../yaml/units'
import { openText } from '../sections/open-phase'
import { votersOf } from '../targets/outage'
import { phaseTimes } from '../time/phases'
import { isAction, isAdded } from './drill-actions'

/** The times of a drill that its author doesn't choose. */
export interface DrillTimes {
  /** the longest wait for the players to say that they are ready; 0 = nobody waits */
  waitMs: number
  /** from then to the first fault */
  calmMs: number
  /** the least time for the incident */
  incidentMs?: number
}

/** Players who say nothing have this long to learn what normal looks like. */
const WAIT_MS = 60_000
const [CALM_MS_MIN, CALM_MS_MAX] = [8_000, 35_000]

/** Returns the pace of a drill that people play. They can't know when its first fault comes. */
export const playedPace = (seed: number): DrillTimes => ({
  waitMs: WAIT_MS,
  calmMs: CALM_MS_MIN + Math.round(seededRandom(seed, 'drill/onset')() * (CALM_MS_MAX - CALM_MS_MIN)),
})
export const SLOWEST_PACE: DrillTimes = { waitMs: WAIT_MS, calmMs: CALM_MS_MAX }
/** The game master starts and ends the incident. The calm time is the baseline of its figures. */
export const GAME_DAY_PACE: DrillTimes = { waitMs: 30 * 60_000, calmMs: 5_000, incidentMs: 45 * 60_000 }

/** time to find and fix an incident, for plans that are not written as drills */
const INCIDENT_MS = 240_000
/** After the incident, the trainee has this long to say what it was. */
const CLOSING_MS = 180_000

/**
 * Returns the plan of a drill as text. The seed determines what its faults hit.
 *
 * @returns null for a plan with errors
 */
export function drillPlan(
  text: string,
  systems: Systems,
  seed: number,
  { waitMs, calmMs, incidentMs = 0 }: DrillTimes = { waitMs: 0, calmMs: WAIT_MS },
): { text: string; plan: Plan } | null {
  const written = parsePlan(text, systems).plan
  if (!written) return null
  // A wait of unknown length can't have faults. Moving them makes the system change when the wait ends, so only a game
  // day does that.
  const ofWarmUp = [
    ...written.timeline.flatMap(({ phase }, i) => (phase === 'warmup' ? `timeline[${i}]` : [])),
    ...(written.monkey?.phase === 'warmup' ? ['monkey'] : []),
  ]
  const waits = waitMs > 0 && (ofWarmUp.length === 0 || incidentMs > 0)
  const earlyEndsMs = written.timeline.flatMap(({ phase, atMs, forMs }) =>
    phase === 'warmup' || phase === 'baseline' ? atMs + (typeof forMs === 'number' ? forMs : 1_000) : [],
  )
  const phases = {
    warmup: waits ? openText('warmup', formatDuration(waitMs)) : '1s',
    baseline: formatDuration(Math.max(calmMs + (waits ? 0 : waitMs), ...earlyEndsMs)),
    faults: formatDuration(Math.max(written.phases.faultsMs, incidentMs, written.drill ? 0 : INCIDENT_MS)),
    recovery: formatDuration(CLOSING_MS),
  }
  const played = written.timeline.flatMap(({ id }, i) => (isAction(id) || isAdded(id) ? i : [])).toReversed()
  const common = applyEdits(text, [
    ...(waits ? ofWarmUp : []).map((path) => (now: string) => setValue(now, `${path}.phase`, 'baseline')),
    ...played.map((i) => (now: string) => removeValue(now, `timeline[${i}]`)), // what people did in a recorded drill
    (now) => setValue(now, 'title', asYaml(drillTitle(drillSectionOf(written).service))), // the plan's own title tells what happens
    (now) => setValue(now, 'seed', String(seed)),
    ...Object.entries(phases).map(
      ([phase, length]) =>
        (now: string) =>
          setValue(now, `phases.${phase}`, length),
    ),
    (now) =>
      setValue(now, 'blastRadius', `{ nodes: ${votersOf(written.cluster.nodes).length}, allowQuorumLoss: true }`),
    ...['hypothesis', 'guards', 'expect', 'variants', 'compare', 'phases.hold'].map(
      (key) => (now: string) => removeValue(now, key),
    ),
  ])
  // A fault that ends by itself leaves nothing to do, unless the author of a drill wants it so.
  const lasting = written.drill
    ? common
    : written.timeline.reduce(
        (now, { repeat, when }, i) => (repeat || when ? now : edited(now, removeValue(now, `timeline[${i}].for`))),
        common,
      )
  for (const candidate of [lasting, common]) {
    const { plan } = parsePlan(candidate, systems)
    if (plan) return { text: candidate, plan }
  }
  return null
}

/** A recorded drill was cut when its incident ended. This gives the next trainee the usual time again. */
export function withWholeIncident(text: string): string {
  const faultsMs = parsePlan(text, noDescriptions).plan?.phases.faultsMs ?? INCIDENT_MS
  return faultsMs >= INCIDENT_MS ? text : edited(text, setValue(text, 'phases.faults', formatDuration(INCIDENT_MS)))
}

/** The title of a drill's runs, which tells nothing. */
export const drillTitle = (service: string): string => `Drill: ${service}`

const edited = (text: string, result: EditResult): string => ('refused' in result ? text : applyEdit(text, result.edit))

/** Returns when the first fault is due, in ms since load start; null = nothing happens. */
export function onsetMsOf(plan: Plan): number | null {
  const faults = phaseTimes(plan).find(({ phase }) => phase === 'faults')!
  if (plan.monkey) return faults.fromMs
  const hidden = hiddenFaults(plan)
  return hidden.length === 0 ? null : faults.fromMs + Math.min(...hidden.map(({ atMs }) => atMs))
}

/**
 * The faults that the trainee has to find. Those of earlier phases, such as narrow lines, belong to the healthy
 * service.
 */
export const hiddenFaults = ({ timeline }: Plan): TimelineEntry[] => timeline.filter(({ phase }) => phase === 'faults')

/** Returns what a trainee is told of a plan that is not written as a drill. */
export function drillSectionOf(plan: Plan): DrillSection {
  if (plan.drill) return plan.drill
  return {
    ...(has(plan, 'register')
      ? { service: 'Key-value store', brief: 'A key-value store whose clients read and write all the time.' }
      : { service: 'Web service', brief: 'A service whose users send requests all the time.' }),
    level: 1,
    messages: [],
    hints: [],
    cause: null,
    remedy: null,
    lesson: null,
    steps: [],
    changes: [],
    answers: [],
  }
}
