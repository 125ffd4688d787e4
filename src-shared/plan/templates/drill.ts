/**
 * Turns any plan into a drill: the first fault comes at a time that the trainee can't know, lasts until somebody acts
 * or time is up, and may be as bad as it gets. The actions of a trainee are faults of the catalogue too, so they are
 * recorded, measured and can be repeated.
 */
import { seededRandom } from '../../stats/random'
import { noDescriptions, type Systems } from '../../system/in-plan'
import { type Capability, has, lacking } from '../capabilities'
import { applyEdit, applyEdits, asYaml, type EditResult, removeValue, setValue } from '../editing/edit'
import { faultOf } from '../faults'
import { parsePlan } from '../parse'
import type { DrillSection, Plan, TimelineEntry } from '../plan'
import { formatDuration } from '../reading/units'
import { votersOf } from '../targets/outage'
import { phaseTimes } from '../time/phases'
import { hasClientPath, serviceOf } from '../topology/services'
import type { ManualFault } from './playground'

/** The service is healthy for at least this long, so that the trainee knows what normal looks like. */
const HEALTHY_MS = 60_000
/** The first fault comes up to this much later. */
const ONSET_SPREAD_MS = 60_000
/** the longest time without a fault */
export const HEALTHY_MS_MAX = HEALTHY_MS + ONSET_SPREAD_MS
/** time to find and mend an incident, for plans that are not written as drills */
const INCIDENT_MS = 240_000
/** After the incident, the trainee has this long to say what it was. */
const CLOSING_MS = 180_000

/**
 * Returns the plan of a drill as text. The seed determines when the first fault comes, and what it hits.
 *
 * @param healthyMs shorter for a reference run, which nobody watches
 * @returns null for a plan with errors
 */
export function drillPlan(
  text: string,
  systems: Systems,
  seed: number,
  healthyMs = healthyMsOf(seed),
): { text: string; plan: Plan } | null {
  const written = parsePlan(text, systems).plan
  if (!written) return null
  const phases = {
    warmup: 1_000,
    baseline: healthyMs,
    faults: written.drill ? written.phases.faultsMs : Math.max(INCIDENT_MS, written.phases.faultsMs),
    recovery: CLOSING_MS,
  }
  const actions = written.timeline.flatMap(({ id }, i) => (id.startsWith(ACTION_ID) ? [i] : [])).toReversed()
  const common = applyEdits(text, [
    ...actions.map((i) => (now: string) => removeValue(now, `timeline[${i}]`)), // those of the trainee in a recorded drill
    (now) => setValue(now, 'title', asYaml(drillTitle(drillSectionOf(written).service))), // the plan's own title tells what happens
    (now) => setValue(now, 'seed', String(seed)),
    ...Object.entries(phases).map(
      ([phase, ms]) =>
        (now: string) =>
          setValue(now, `phases.${phase}`, formatDuration(ms)),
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

const healthyMsOf = (seed: number): number =>
  HEALTHY_MS + Math.round(seededRandom(seed, 'drill/onset')() * ONSET_SPREAD_MS)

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
  }
}

/** `shed-load` reduces the request rate to this. */
export const SHED_FACTOR = 0.5

interface Action {
  /** what the action needs */
  on: 'node' | 'clients' | 'cluster'
  /** it stays in effect until the operator ends it */
  lasts: boolean
  /**
   * Returns the action as faults of the catalogue.
   * @param node the one that it needs, for a transfer the new leader; '' = none, or any
   * @param plan absent = that of a cluster
   */
  faults(node: string, plan?: Plan): ManualFault[]
}

/** What an operator can do. */
export const drillActions = {
  transfer: {
    on: 'node',
    lasts: false,
    faults: (node): ManualFault[] => [{ fault: 'transfer', target: 'leader', values: node === '' ? {} : { to: node } }],
  },
  restart: { on: 'node', lasts: false, faults: (node) => [{ fault: 'restart', target: node, values: { down: '0s' } }] },
  isolate: {
    on: 'node',
    lasts: true,
    faults: isolation,
  },
  remove: { on: 'node', lasts: false, faults: (node) => [{ fault: 'remove-node', target: node, values: {} }] },
  add: { on: 'node', lasts: false, faults: (node) => [{ fault: 'add-node', target: node, values: {} }] },
  'shed-load': {
    on: 'clients',
    lasts: true,
    faults: () => [{ fault: 'spike', target: 'all', values: { rate: `${SHED_FACTOR}x` } }],
  },
  'stop-retries': {
    on: 'clients',
    lasts: true,
    faults: () => [{ fault: 'retries', target: 'all', values: { times: '0' } }],
  },
  'longer-timeouts': {
    on: 'cluster',
    lasts: false,
    faults: () => [{ fault: 'timeouts', target: 'all', values: { times: '3x' } }],
  },
} satisfies Record<string, Action>

export type DrillAction = keyof typeof drillActions

/** Returns the actions that a system allows. */
export const actionsFor = (capabilities: readonly Capability[]): DrillAction[] =>
  (Object.keys(drillActions) as DrillAction[]).filter((action) =>
    drillActions[action].faults('').every(({ fault }) => lacking(capabilities, faultOf(fault).needs) === null),
  )

/** The replica of a service refuses its callers, so that they use the other replicas, or fail at once. */
function isolation(node: string, plan?: Plan): ManualFault[] {
  const fromClients = { fault: 'partition', target: node, values: { mode: 'refuse', path: 'client' } }
  const fromPeers = { fault: 'partition', target: node, values: { mode: 'drop' } }
  const service = plan && serviceOf(plan.cluster, node)
  if (!service) return [fromClients, fromPeers]
  const callers = plan.cluster.services.filter(({ calls }) => calls.includes(service.name))
  const isEntry = hasClientPath(plan, node)
  return [
    ...(isEntry ? [fromClients] : []),
    ...callers.map(({ name }) => ({ fault: 'partition', target: `${name}->${node}`, values: { mode: 'refuse' } })),
    ...(service.hasPeers || (callers.length === 0 && !isEntry) ? [fromPeers] : []),
  ]
}

/** The ids of a trainee's actions begin with this, which tells them from the faults of the drill. */
export const ACTION_ID = 'action-'
