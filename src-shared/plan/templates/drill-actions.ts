/** What a trainee can do. Actions are faults of the catalogue too, so they are recorded, measured and can be repeated. */
import type { DrillAction } from '../../vocabulary/drills'
import { type Capability, lacking } from '../capabilities'
import { faultOf } from '../faults'
import type { Plan } from '../plan'
import { flowMap } from '../../yaml/field'
import { hasClientPath, serviceOf } from '../topology/services'
import type { Controls } from './drill-controls'
import type { ManualFault } from './playground'

/** `shed-load` reduces the request rate to this. */
export const SHED_FACTOR = 0.5

export interface Action {
  /**
   * What it acts on. Its subject is a node, the id of a change, `NAME=VALUE` of a setting, the name of a feature, or a
   * service. That of the others is empty.
   */
  on: 'node' | 'change' | 'setting' | 'feature' | 'service' | 'clients' | 'cluster'
  /** it stays in effect until the operator ends it */
  lasts: boolean
  /** absent = what its faults need */
  needs?: readonly Capability[]
  /**
   * Returns the action as faults of the catalogue; none = there is no such subject.
   * @param subject for a transfer the new leader; '' = none, or any
   * @param plan absent = that of a cluster
   */
  faults(subject: string, plan?: Plan, controls?: Controls): ManualFault[]
}

const OF_SERVICES = { needs: ['services'], lasts: false } as const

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
  rollback: { ...OF_SERVICES, on: 'change', faults: (id, _plan, controls) => rollback(id, controls) },
  set: { ...OF_SERVICES, on: 'setting', faults: (assignment, _plan, controls) => setting(assignment, controls) },
  'switch-off': {
    ...OF_SERVICES,
    on: 'feature',
    faults: (name, _plan, controls) => (featuresOf(controls).includes(name) ? setting(`${name}=false`, controls) : []),
  },
  scale: {
    ...OF_SERVICES,
    on: 'service',
    lasts: true,
    faults: (name, _plan, controls) =>
      (controls?.scalable ?? []).flatMap(({ service, most }) =>
        service === name ? { fault: 'scale', target: service, values: { to: String(most) } } : [],
      ),
  },
} satisfies Record<DrillAction, Action>

/** Returns the actions that a system allows. */
export const actionsFor = (capabilities: readonly Capability[]): DrillAction[] =>
  (Object.entries(drillActions) as [DrillAction, Action][]).flatMap(([name, { needs, faults }]) =>
    lacking(capabilities, needs ?? faults('').flatMap(({ fault }) => faultOf(fault).needs)) === null ? name : [],
  )

/** Returns what an action can be given now; null = it takes no subject. A setting needs its new value too. */
export function subjectsOf(
  action: DrillAction,
  nodes: readonly string[],
  controls: Controls,
): readonly string[] | null {
  return {
    node: nodes,
    change: controls.changes.map(({ id }) => id).toReversed(),
    setting: controls.settings.map(({ name }) => name),
    feature: featuresOf(controls),
    service: controls.scalable.map(({ service }) => service),
    clients: null,
    cluster: null,
  }[drillActions[action].on]
}

const featuresOf = (controls?: Controls): string[] =>
  (controls?.settings ?? []).flatMap(({ name, isOn }) => (isOn ? name : []))

/** The code of a change without settings is the same before and after it, so its rollback only restarts the service. */
function rollback(id: string, controls?: Controls): ManualFault[] {
  return (controls?.changes.find((one) => one.id === id)?.undo ?? []).map(({ target, settings }) =>
    Object.keys(settings).length === 0
      ? { fault: 'rolling-restart', target, values: { down: '0s', wait: 'ready' } }
      : deployment(target, settings),
  )
}

function setting(assignment: string, controls?: Controls): ManualFault[] {
  const [, name = '', value = ''] = /^([^=]+)=(.+)$/.exec(assignment) ?? []
  const services = controls?.settings.find((one) => one.name === name)?.services ?? []
  return services.map((service) => deployment(service, { [name]: value }))
}

const deployment = (target: string, settings: Record<string, string>): ManualFault => ({
  fault: 'deploy',
  target,
  values: { settings: flowMap(settings) },
})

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
export const isAction = (id: string | null): boolean => id?.startsWith(ACTION_ID) ?? false

/** The ids of the faults that the game master adds begin with this. */
export const ADDED_ID = 'added-'

export const isAdded = (id: string): boolean => id.startsWith(ADDED_ID)
