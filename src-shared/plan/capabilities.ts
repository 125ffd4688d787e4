/**
 * What a system under test has, and what its workload can show. Faults, metrics, sections of a result and diagnosis
 * rules name the capabilities that they need, so that no other code has to ask which kind of system runs.
 */
import { type Speaks, traitsOf } from '../protocols/protocols'
import type { Workload } from '../workload/workload'
import { namedServices } from '../services/names'

export type Capability =
  /** The nodes of a service connect to each other. */
  | 'peers'
  /** The whole system is one cluster, so it serves only while a majority of its nodes does. */
  | 'quorum'
  /** One node leads. */
  | 'leader'
  /** The nodes run Raft with the settings of `cluster.raft`, and report terms and acknowledgements. */
  | 'raft'
  /** The nodes report their inside: log indexes, queues, fsync times and late heartbeats. */
  | 'node-reports'
  /** The nodes measure the delay of their event loop. */
  | 'event-loop'
  /** `cluster.raft.requestTimeout` sets how long a node works on a request. */
  | 'request-timeout'
  /** A node refuses requests unless it leads, and names the leader. */
  | 'redirects'
  /** The nodes take operators' requests: transfer leadership, take a snapshot, change the members. */
  | 'operators'
  /** A node may start before it is added, and gets its vote by itself when it has caught up. */
  | 'self-promotion'
  /** The nodes take requests to defragment their store. */
  | 'maintenance'
  /** A fault can act inside a node: on its disk, its clock or single messages. */
  | 'failpoints'
  /** The nodes record spans of single requests. */
  | 'traces'
  /** The sender of a link opens its connection, which carries nothing in the other direction. */
  | 'one-way-connections'
  /** Each link between nodes has an address of its own. */
  | 'link-addresses'
  /** A file gives the commands of the nodes, so that a node may have several processes and its own settings. */
  | 'commands'
  /** Not all nodes are containers, so some have their data in a folder of this computer. */
  | 'node-folders'
  /** The services have names. The tap records what reaches each of them, and people see services, not nodes. */
  | 'services'
  /** A service calls another one over HTTP, so that single calls are seen. */
  | 'http-links'
  /** It does so, or calls a database whose protocol the description names. */
  | 'counted-links'
  /** A container calls a service by its name. */
  | 'container-links'
  /** The workload reads and writes keys. */
  | 'register'
  /** The workload consists of requests that a description names. */
  | 'named-requests'
  /** Requests are sent at a rate, through phases with a timeline of faults. */
  | 'load'
  /** One request is sent at a time, and its calls are broken in turn. */
  | 'call-by-call'
  /** One request is sent at a time, and the timeouts and retries of its calls are measured. */
  | 'timeouts'

/** The parts of a plan that its capabilities follow from. Without `workload`, only those of the system are known. */
export interface Capable {
  cluster: {
    system: keyof typeof OF_SYSTEMS
    services: readonly {
      name: string
      speaks: Speaks
      calls: readonly string[]
      hasPeers: boolean
      isLed: boolean
      isContainer?: true | undefined
    }[]
  }
  workload?: Workload
  callByCall?: object
  timeouts?: object
}

const OF_RAFT = ['raft', 'node-reports', 'operators'] as const
const OF_SYSTEMS = {
  faultline: [
    ...OF_RAFT,
    'event-loop',
    'request-timeout',
    'redirects',
    'self-promotion',
    'failpoints',
    'traces',
    'one-way-connections',
    'link-addresses',
  ],
  etcd: [...OF_RAFT, 'maintenance'],
  described: ['commands'],
} satisfies Record<string, Capability[]>

export function capabilitiesOf({
  cluster: { system, services },
  workload,
  callByCall,
  timeouts,
}: Capable): Capability[] {
  const all: Capability[] = [...OF_SYSTEMS[system]]
  if (namedServices({ services }).length > 0) all.push('services', 'link-addresses')
  else all.push('quorum')
  if (services.some(({ hasPeers }) => hasPeers)) all.push('peers')
  if (services.some(({ isLed }) => isLed)) all.push('leader')
  if (services.some(({ isContainer }) => !isContainer)) all.push('node-folders')
  if (httpLinks({ services }).length > 0) all.push('http-links')
  if (countedLinks({ services }).length > 0) all.push('counted-links')
  if (calledByContainers({ services }).length > 0) all.push('container-links')
  if (workload) all.push(workload.kind, callByCall ? 'call-by-call' : timeouts ? 'timeouts' : 'load')
  return all
}

type Services = Pick<Capable['cluster'], 'services'>

/** Returns the names of the links whose answers have HTTP's statuses, such as `web->payments`. */
export const httpLinks = (cluster: Services): string[] => linksTo(cluster, (speaks) => traitsOf(speaks).hasStatuses)

/** Returns those whose calls are known to be counted: HTTP requests, or statements. */
export const countedLinks = (cluster: Services): string[] =>
  linksTo(cluster, (speaks) => traitsOf(speaks).namedBy !== null)

const linksTo = ({ services }: Services, fits: (speaks: Speaks) => boolean): string[] =>
  services.flatMap(({ name, calls }) =>
    services.flatMap((called) =>
      calls.includes(called.name) && fits(called.speaks) ? [`${name}->${called.name}`] : [],
    ),
  )

/** Returns the names of the services that a container calls. */
export const calledByContainers = ({
  services,
}: {
  services: readonly Pick<Capable['cluster']['services'][number], 'calls' | 'isContainer'>[]
}): string[] => [...new Set(services.flatMap(({ isContainer, calls }) => (isContainer ? calls : [])))]

/** Those of Faultline's own nodes with the register, which a plan has unless it names a system. */
export const USUAL_CAPABILITIES: readonly Capability[] = [
  ...OF_SYSTEMS.faultline,
  'quorum',
  'peers',
  'leader',
  'node-folders',
  'register',
  'load',
]

export const has = (plan: Capable, capability: Capability): boolean => capabilitiesOf(plan).includes(capability)

/** Returns the first of the needed capabilities that is missing; null = all are there. */
export const lacking = (capabilities: readonly Capability[], needs: readonly Capability[] = []): Capability | null =>
  needs.find((need) => !capabilities.includes(need)) ?? null
