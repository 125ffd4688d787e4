/**
 * The interface between the engine and the kind of cluster under test. Proxies, load, faults, judge and reports are the
 * same for all systems; a system starts the nodes' processes and speaks their language. `../systems` has the
 * implementations.
 */
import type { FaultlineError } from '@shared/failure'
import type { Text } from '@shared/languages/text'
import type { AdminBody } from '@shared/plan/faults/operator'
import type { Path } from '@shared/plan/faults/proxy-calls'
import type { Plan, PlanNode } from '@shared/plan/plan'
import type { Call } from '@shared/plan/schedule'
import type { RaftSettings } from '@shared/raft'
import type { Failpoint } from '@shared/run/failpoint'
import type { Kill } from '@shared/run/interventions'
import type { DescribedClient } from '@shared/system/client'
import type { Monitoring, NodeReport } from '../../node/protocol'
import type { Lab } from '../lab'
import type { PingProtocol, Way } from '../probes/round-trips'
import type { RunClock } from '../processes/clock'
import type { Running } from '../processes/processes'
import type { LinkState } from '../relay/protocol'
import type { GracePeriod } from './grace'
import type { LinkUse } from './link-use'
import type { Mesh, Wiring } from './mesh'
import type { NodeProcess } from './node-process'

export interface System {
  /** path of a GET request that a node answers with 200 as soon as it serves clients */
  readonly healthPath: string
  /**
   * a small request that every node answers on its client port; absent = an HTTP request for `/healthz`, null = there
   * is none
   */
  readonly healthRequest?: string | null | undefined
  /** number of ports that each node needs in addition to its HTTP port and its peer port */
  readonly extraPorts: number
  /** how long the cluster may take to be ready; absent = 30 s */
  readonly readyWithinMs?: number
  /** no node ever leads, and nodes report the role `running` */
  readonly isLeaderless?: boolean
  /** Whether a node can lead or follow; absent = all can, unless the system is leaderless. */
  hasRole?(node: string): boolean
  /** absent in a cluster */
  readonly wiring?: Wiring | undefined
  /** Returns the port with this name on which a node listens. It is known as soon as `open` has been called. */
  portOf?(node: string, name: string): number
  /** Returns the nodes that have to be ready before a node is started for the first time; absent = none. */
  startsAfter?(node: string): readonly string[]
  /** Returns why the system will not become ready, as soon as that is known. */
  startFailure?(): FaultlineError | null
  /** Reports links that their services don't use. It is called once, when the load has run for a while. */
  checkLinks?(use: LinkUse): Promise<void>
  /** Returns how long a node may take to exit, if that is not up to a signal. */
  endsWithinMs?(node: string): number | undefined
  /** Returns the time from SIGTERM to SIGKILL, unless a fault sets it; absent = that of a member of a cluster. */
  graceMs?(node: string): number | undefined
  /** how clients use the system; absent = the load generator knows it */
  readonly client?: DescribedClient | undefined
  /** the only node that clients use, such as a load balancer; absent or null = they use all */
  readonly clientNode?: string | null
  /** Whether a client can use the node; absent = it answers a GET request for `healthPath` on its client path. */
  isServing?(node: NodeProcess): Promise<boolean>
  /** Returns what a starting node has not done yet, for people. */
  waitsFor?(node: string): Text | undefined
  /** Asks a node for its status, for people; absent = it answers HTTP requests for `/status` and `/metrics`. */
  status?(node: string): { command: string; answer: Promise<Text> }
  /** Sends a signal to all processes of a node; absent = there is one. */
  signal?(node: NodeProcess, signal: NodeJS.Signals): void
  /** Returns the processes of a node by name, since its last start; absent = every node has only one. */
  readonly parts?: ((node: string) => ReadonlyMap<string, NodePart>) | undefined
  /** Whether a node that is down has processes left, which were killed and are about to exit; absent = never. */
  hasProcesses?(node: string): boolean
  /** Is called just before a node gets SIGKILL. */
  beforeCrash?(node: NodeProcess): Promise<void>
  /** Starts what the nodes share, if anything. The ports are known, and the proxies may still be starting. */
  open?(): Promise<void>
  /**
   * Starts the process of a node.
   *
   * @param report receives what the process, or the system on its behalf, reports until it exits
   */
  launch(node: NodeProcess, report: (report: NodeReport) => void): Running
  /** Asks a process to shut down. Does not wait for its exit. */
  shutDown(child: Running): void
  /** Shutting all nodes down at once takes seconds, so they are killed at the end unless their data is kept. */
  readonly isSlowToShutDown?: true
  /**
   * Returns how to measure a round trip from one node to another: directly, and on the way that the nodes' own messages
   * take. Absent = the peer ports answer probes.
   */
  peerPing?(from: NodeProcess, to: NodeProcess): { protocol: PingProtocol; direct: Way; proxied: Way }
  /** Is told the new state of a link between nodes, such as `n1-n2`. A fault takes effect after this has resolved. */
  setLink?(link: string, state: LinkState): Promise<void>
  /** Sends an operator's request to a node. Never rejects. */
  operate(node: NodeProcess, request: AdminBody): Promise<OperatorAnswer>
  /**
   * Sets a fault's failpoint in a node, or clears it with null.
   *
   * @throws FaultlineError `instrument` if the node doesn't confirm it
   */
  setFailpoint(node: NodeProcess, fault: string, failpoint: Failpoint | null): Promise<void>
  /** Returns the pids of what `open` has started, by name. Their use of the processor is recorded. */
  processes?(): Record<string, number | null>
  /** Ends what `open` has started, after all nodes. Returns the names of the processes that are still running. */
  close?(): Promise<Text[]>
}

/** One of several processes of a node. The others keep running while a fault acts on it. */
export interface NodePart extends Pick<NodeProcess, 'state' | 'lives'> {
  /** Returns its pid and those of the processes that it has started. */
  pids(): number[]
  /** Resolves with whether it was there to get the signal. */
  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): Promise<boolean>
  /** Stops it gracefully, and kills it if that takes too long. Resolves with the reason if it was killed. */
  stop(grace: GracePeriod): Promise<Kill | null>
  /** Does nothing if it runs, or if it is up to another process to start it. */
  start(): Promise<void>
}

/**
 * - `busy`: the node is down, starting, or in the middle of another change; a retry can succeed.
 * - `not-leader`: the request needs the leader, whose id the answer has if the node knows it.
 * - `declined`: the cluster understood the request and does not carry it out.
 */
export type OperatorAnswer =
  { kind: 'done' } | { kind: 'busy' | 'declined'; why: Text } | { kind: 'not-leader'; why: Text; leader: string | null }

/** Creates the system for a cluster. The context is complete when `open` is called. */
export type SystemFactory = (cluster: ClusterContext) => System

/** The cluster that a system belongs to. */
export interface ClusterContext {
  readonly lab: Lab
  readonly clock: RunClock
  readonly settings: ClusterSettings
  readonly nodes: readonly NodeProcess[]
  readonly mesh: Mesh
  /** adds a line to the log of the run */
  note(level: 'info' | 'error', text: Text): void
  /** reports that the process behind a node's client port has exited or started, while the node keeps running */
  clientPortChanged(node: NodeProcess, isStarted: boolean): void
  /** reports traffic between nodes that passes no proxy */
  leaked(what: Text): void
  /** reports that a process of the lab has held up connections of the cluster for this time */
  stalled(process: string, ms: number): void
  /** reports that the cluster can't continue */
  broken(what: Text): void
}

export interface ClusterSettings extends Monitoring {
  system: SystemFactory
  nodes: readonly PlanNode[]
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
  /** interval of the nodes' reports */
  reportEveryMs: number
}

/** Returns what the nodes have to measure for the plan's objectives and traces. */
export const monitoringOf = ({ slos, traces }: Plan): Monitoring => ({
  traces: traces !== null,
  limitsMs: slos.flatMap(({ good }) => good.withinMs ?? []),
})
