/** The protocol between the engine and a node process: the start configuration, and the messages on the IPC channel. */
import type { RaftSettings, SnapshotSettings, TimerSettings } from '@shared/raft'
import type { QuorumAck, RunEvent, NodeSample } from '@shared/run/records/event'
import type { Failpoint } from '@shared/plan/faults/failpoint'
import type { RaftConfig } from '../core/types'
import type { TraceReport } from './traces'

/** Environment variable that holds the `NodeConfig` as JSON. */
export const NODE_CONFIG_ENV = 'FAULTLINE_NODE'

/**
 * V8 flags for node processes: the heap may grow further before a full garbage collection. The flags set its initial
 * size (MB) and its growth after each collection (percent).
 *
 * By default V8 collects whenever the heap has grown by a few megabytes. Under load that happens every second, since
 * the newest log entries live that long, and it delays all requests by some 10 ms.
 */
export const NODE_V8_FLAGS: readonly string[] = ['--initial-old-space-size=128', '--heap-growing-percent=400']

/** Optional monitoring, in addition to the regular reports. */
export interface Monitoring {
  /** trace requests with a sampled `traceparent` */
  traces?: boolean
  /** latency limits of the plan's objectives; /metrics counts requests up to each limit exactly */
  limitsMs?: number[]
}

export interface NodeConfig extends Monitoring {
  id: string
  /** folder of this node's log; created if missing */
  dir: string
  /** bearer token for /admin */
  token: string
  /** origin of the run on CLOCK_MONOTONIC, ns, as a decimal string; reported times count from here */
  originNs: string
  /** this node's own HTTP port and peer port, on 127.0.0.1 */
  httpPort: number
  peerPort: number
  /**
   * All nodes that this one may ever connect to, including later members. The port belongs to the proxy of this
   * directed link, or to the peer itself with --direct.
   */
  peers: { id: string; port: number }[]
  /** the initial voters, the same on every node; a node that is neither voter nor learner waits to be added */
  voters: string[]
  /** the initial learners, the same on every node */
  learners: string[]
  /** absent snapshot settings have their defaults */
  raft: Omit<RaftSettings, 'timers' | 'snapshot'> & {
    timers?: TimerSettings
    snapshot?: Partial<SnapshotSettings>
    /** 0 to 100; nodes with a low priority become leader last */
    priority?: number
    peerPriorities?: Record<string, number>
  }
  /** an operator's decision: these voters replace the membership in log and snapshot, see `ForcedMembership` */
  forced?: ForcedMembers
  /** time between samples; default 200 ms */
  sampleEveryMs?: number
  /** failpoints that are active at the start, by the id of their fault */
  failpoints?: Record<string, Failpoint>
  /** test options, absent in normal runs */
  test?: {
    /** a new segment of the log begins at this size */
    segmentBytes?: number
    /**
     * a snapshot is due after this many bytes of entries, and at most as many stay in the log before it; default 8 MiB
     */
    logBytes?: number
    /** how often an idle node wakes up and measures its links */
    beatMs?: number
    /** other limits for the Raft core */
    core?: Partial<RaftConfig>
  }
}

/** The voters that an operator has forced. The same id means the same decision, for example after a restart. */
export interface ForcedMembers {
  id: string
  voters: string[]
}

/** Exit codes of a node process, from sysexits.h. */
export const NODE_EXIT = {
  /** stopped on request, or because the engine exited */
  stopped: 0,
  /** the log or the snapshot can't be trusted */
  corruptLog: 65,
  /** a port is taken */
  portTaken: 69,
  /** internal error: the core or the process broke an invariant */
  bug: 70,
  /** the disk failed: a write, an fsync, or opening a file */
  disk: 74,
  /** the configuration is missing or invalid */
  config: 78,
} as const

/** node → engine. Times are ns since the run's origin. */
export type NodeReport =
  | { type: 'ready'; atNs: number; boot: string; pid: number; tornBytes: number }
  | { type: 'event'; event: RunEvent }
  | { type: 'ack'; ack: QuorumAck }
  | { type: 'sample'; sample: NodeSample }
  | ({ type: 'traces' } & TraceReport)
  /** answer to the `failpoint` command with the same `order`; `failure` is null if the failpoint was set */
  | { type: 'failpoint-answer'; order: number; failure: string | null }
  | { type: 'fatal'; atNs: number; message: string }

/** engine → node. A node also exits if the channel closes. */
export type NodeCommand =
  | { type: 'stop' }
  /** Sets the failpoint of fault `id`, or ends it if `failpoint` is null. The answer repeats `order`. */
  | { type: 'failpoint'; order: number; id: string; failpoint: Failpoint | null }
