/**
 * The interface between the engine and the system under test: what its nodes are, and how to talk to them. `runner.ts`
 * says how they are run. Proxies, load, faults, judge and reports are the same for all systems. `../systems` has the
 * implementations.
 */
import type { Text } from '@shared/languages/text'
import type { AdminBody } from '@shared/plan/faults/operator'
import type { Path } from '@shared/plan/faults/proxy-calls'
import type { Plan, PlanNode } from '@shared/plan/plan'
import type { Call } from '@shared/plan/schedule'
import type { RaftSettings } from '@shared/raft'
import type { ClosedConnections } from '@shared/run/figures/interventions'
import type { Failpoint } from '@shared/plan/faults/failpoint'
import type { DescribedClient } from '@shared/descriptions/client/client'
import type { SettingTexts } from '@shared/descriptions/sections/settings'
import type { PlanService } from '@shared/services/service'
import type { Monitoring, NodeReport } from '../raft/node/protocol'
import type { Lab } from '../lab/lab'
import type { PingProtocol, ProbeConnection } from '../lab/probes/round-trips'
import type { RunClock } from '../lab/processes/clock'
import type { Running } from '../lab/processes/processes'
import type { LinkState } from '../tap/relay/protocol'
import type { FollowedOrder } from '../tap/messages'
import type { Data } from './data'
import type { LinkUse } from './link-use'
import type { Mesh, Wiring } from './mesh'
import type { NodeProcess } from './node-process'
import type { Runner } from './runner'

/**
 * What every system has, and the protocols that only some have. Plans know a protocol by its capability, and are refused
 * if they need one that is absent.
 */
export interface System<R extends Running = Running> {
  /** number of ports that each node needs in addition to its HTTP port and its peer port */
  readonly extraPorts: number
  /** shutting all nodes down at once takes seconds, so they are killed at the end unless their data is kept */
  readonly isSlowToShutDown: boolean
  readonly readiness: Readiness
  /** known as soon as `open` has been called */
  readonly clients: ClientAccess
  /** Starts what the nodes share. The ports are known, and the proxies may still be starting. The signal cancels it. */
  open(signal: AbortSignal): Promise<void>
  /** Is called once for each node, after `open`. */
  createRunner(node: NodeProcess): Runner<R>
  /** Reports what a node does, from its launch to its exit. */
  watch(node: NodeProcess, running: R, report: (report: NodeReport) => void): void
  /** Ends what `open` has started, after all nodes. Returns the names of the processes that are still running. */
  close(): Promise<Text[]>

  /** absent = all nodes start at once. It is known as soon as `open` has been called */
  readonly startOrder?: StartOrder | undefined
  /** with the capability `operators` */
  readonly operators?: Operators
  /** with the capability `failpoints` */
  readonly failpoints?: Failpoints
  /** with the capability `commands` */
  readonly commands?: Commands
  /** with the capability `commands` */
  readonly deployments?: Deployments
  /** with the capability `services` */
  readonly serviceLinks?: ServiceLinks | undefined
  /** with the capability `services`; it is known once the system is open */
  readonly data?: Data | undefined
  /** with the capability `container-links`; it is known once the system is open */
  readonly names?: Names | undefined
  /** absent if a node can be told another address for each of its peers, as our own nodes can */
  readonly peerLinks?: PeerLinks
}

/** When the load can start. */
export interface Readiness {
  /** how long the nodes may take, from the last one's start */
  readonly withinMs: number
  /** Returns what a starting node has not done yet, for people; null = that is not known. */
  waitsFor(node: string): Text | null
  /** Whether a client can use the node. */
  isServing(node: NodeProcess): Promise<boolean>
  /** Returns what the lab has kept the nodes from doing, which may be why they don't start; null = nothing. */
  hindrance?(): Text | null
}

/** What has to happen before a node starts for the first time. A restart waits for nothing. */
export interface StartOrder {
  readonly steps: readonly OneTimeStep[]
  /** Returns the nodes that have to be ready, and the steps that have to have ended, before a node or a step starts. */
  before(name: string): string[]
}

/** A command that runs once before the load, such as a migration. */
export interface OneTimeStep {
  readonly name: string
  /** Resolves when it has succeeded. @throws FaultlineError if it fails, or doesn't end in time */
  run(): Promise<void>
}

/** How clients use the system. */
export interface ClientAccess {
  /** absent = the load generator knows the protocol */
  readonly described?: DescribedClient | undefined
  /** the only node that clients use, such as a load balancer; null = they use all */
  readonly node: string | null
  /** a small request that every node answers on its client port; absent = `GET /healthz`, null = there is none */
  readonly healthRequest?: string | null | undefined
}

export interface Operators {
  /** Sends an operator's request to a node. Never rejects. */
  operate(node: NodeProcess, request: AdminBody): Promise<OperatorAnswer>
}

export interface Failpoints {
  /**
   * Sets a fault's failpoint in a node, or clears it with null.
   *
   * @throws FaultlineError `instrument` if the node doesn't confirm it
   */
  set(node: NodeProcess, fault: string, failpoint: Failpoint | null): Promise<void>
}

export interface Commands {
  /** whether any node has several processes, also one that has not been started yet */
  hasSeveralProcesses: boolean
  /** Asks a node for its status as its description says, for people. Other systems answer `/status` and `/metrics`. */
  status(node: string): { command: string; answer: Promise<Text> }
}

/** The values that faults give to nodes. A node gets them at every start, until the fault takes them back. */
export interface Deployments {
  /**
   * Lays a fault's values over those that a node has so far, or removes them with null.
   * @throws FaultlineError `usage` for a setting, a variable or a value that the description doesn't allow
   */
  set(node: string, fault: string, values: Partial<NodeValues> | null): void
  /** Returns the last start of a node; null = there was none, or the lab doesn't start that node. */
  launchOf(node: string): Launch | null
  /** Whether the next start of a node would give it other values than its last one did. */
  isOutdated(node: string): boolean
}

export interface NodeValues {
  settings: SettingTexts
  /** in place of those that the description and the plan give to the node's service */
  variables: Record<string, string>
}

export interface Launch extends NodeValues {
  /** null for a container */
  pid: number | null
  /** the faults whose values it has got */
  faults: string[]
  /** names of the variables, commands and files that differ from those of the start before */
  changed: string[]
}

/** The links from callers to the services that they call. */
export interface ServiceLinks {
  readonly wiring: Wiring
  /** Returns the port with this name on which a node listens. It is known as soon as `open` has been called. */
  portOf(node: string, name: string): number
  /** Returns the pids of the HTTPS proxy and the bridge by name, if they run. */
  processes(): Record<string, number | null>
  /**
   * Whether the ports of a node can close without a death: a fault has taken its names away, or it is a member of a
   * cluster, which may restart its server to change its role.
   */
  mayClosePorts(node: string): boolean
  /** Makes the ports that containers dial follow an order to the taps. */
  follow(order: FollowedOrder): Promise<void>
  /**
   * Returns an id for each socket with which a caller is trying to connect to a link, such as `web->db`. An id stays the
   * same until its socket connects or is closed. It is cheap enough for polling.
   *
   * @returns null if that can't be seen: on macOS, in an engine's virtual machine, or behind the HTTPS proxy
   */
  connecting(link: string): Promise<string[] | null>
  /** Warns of stand-ins that get no calls, and breaks the run if the load seems to reach the real host. `check` does so too. */
  checkStandIns(use: LinkUse): Promise<void>
  /** Reports links that their services don't use. It is called once, when the load has run for a while. */
  check(use: LinkUse): Promise<void>
}

/** The names by which containers find services. They stay away for as long as one fault keeps them. */
export interface Names {
  /** Resolves when the service can't be reached any more. Its names follow within a moment. */
  take(service: string, fault: string): Promise<void>
  giveBack(service: string, fault: string): Promise<void>
  /** Returns the lookup that has confirmed the last change; null = there is none yet. */
  lookupOf(service: string): NameLookup | null
}

export interface NameLookup {
  name: string
  resolves: boolean
  /** true if the name has another IP address than before it was taken away */
  hasMoved: boolean
}

/** The links between peers that all dial a node at one address. A process of the lab puts each on its proxy. */
export interface PeerLinks {
  /** Returns the pid of that process by name. Its use of the processor is recorded. */
  processes(): Record<string, number | null>
  /** Sets the state of a link, such as `n1-n2`. A fault takes effect after this has resolved. */
  set(link: string, state: LinkState): Promise<void>
  /** Returns how to measure a round trip from one node to another; null = with a probe of the peer port. */
  ping(from: NodeProcess, to: NodeProcess): PeerPing | null
}

/** A round trip directly, and on the way that the nodes' own messages take. */
export interface PeerPing {
  protocol: PingProtocol
  direct: ProbeConnection
  proxied: ProbeConnection
}

/**
 * - `busy`: the node is down, starting, or in the middle of another change; a retry can succeed.
 * - `not-leader`: the request needs the leader, whose id the answer has if the node knows it.
 * - `declined`: the cluster understood the request and does not carry it out.
 */
export type OperatorAnswer =
  | { kind: 'done' }
  | { kind: 'busy' | 'declined'; why: Text }
  | { kind: 'not-leader'; why: Text; leader: string | null }

/** Creates the system for a cluster. The context is complete when `open` is called. */
export type SystemFactory = (cluster: ClusterContext) => System

/** The cluster that a system belongs to. */
export interface ClusterContext {
  /** whether the first start is over, so that the load can run */
  readonly isUp: boolean
  readonly lab: Lab
  readonly clock: RunClock
  readonly settings: ClusterSettings
  readonly nodes: readonly NodeProcess[]
  readonly mesh: Mesh
  runnerOf(node: string): Runner
  /** whether the lab has killed a node or told it to stop, and it has not exited yet */
  isEnding(node: string): boolean
  /** adds a line to the log of the run */
  note(level: 'info' | 'error', text: Text): void
  /** reports that the process behind a node's client port has exited or started, while the node keeps running */
  clientPortChanged(node: NodeProcess, isStarted: boolean): void
  /** reports traffic between nodes that passes no proxy */
  leaked(what: Text): void
  /** reports connections that the lab has not treated as a network would */
  intervened(connections: ClosedConnections): void
  /** reports that a process of the lab has held up connections of the cluster for this time */
  stalled(process: string, ms: number): void
  /** reports that the cluster can't continue */
  broken(what: Text): void
}

export interface ClusterSettings extends Monitoring {
  system: SystemFactory
  nodes: readonly PlanNode[]
  services: readonly PlanService[]
  raft: RaftSettings
  /** toxics of the standing network (`cluster.network` in the plan) */
  baseToxics: Call[]
  /** client groups: each has its own proxies. `NodeProcess.client` is the proxy of the first group */
  groups: readonly string[]
  /** without proxies */
  direct: boolean
  /** the paths whose addresses belong to the relay, so that new connections can hang; absent = none */
  relayed?: readonly Path[]
  /** other programs may add toxics, so all traffic has to pass the proxies at all times */
  hasOutsiders?: boolean
  /** the lab's databases are started so that `Data.committed` can follow them */
  followsCommits?: boolean
  /** interval of the nodes' reports */
  reportEveryMs: number
}

/** Returns what the nodes have to measure for the plan's objectives and traces. */
export const monitoringOf = ({ slos, traces }: Plan): Monitoring => ({
  traces: traces !== null,
  limitsMs: slos.flatMap(({ good }) => good.withinMs ?? []),
})
