/**
 * The protocol between the engine and the load generator: the start configuration, and the messages on the IPC channel.
 */
import type { Text } from '@shared/languages/text'
import type { LoadSettings, PlanSystem } from '@shared/plan/plan'
import type { RaftSettings } from '@shared/raft'
import type { LongWait } from '@shared/run/figures/impact'
import type { ComparedAnswers } from '@shared/run/records/answers'
import type { LoadInterval } from '@shared/run/records/event'
import type { LoadChange } from '@shared/plan/load/load-change'
import type { OperationRecord } from '@shared/run/records/operation'
import type { DescribedClient } from '@shared/descriptions/client/client'

/** Environment variable that holds the `WorkloadConfig` as JSON. */
export const WORKLOAD_CONFIG_ENV = 'FAULTLINE_WORKLOAD'

export interface GroupConfig {
  load: LoadSettings
  /** prefix of the group's client ids; empty if it is the only group */
  clientPrefix: string
  /**
   * the group's own port for each node, in the order in which the nodes are tried; `host`: by default 127.0.0.1;
   * `hasVote`: when the load starts, by default true
   */
  nodes: { id: string; port: number; host?: string; hasVote?: boolean }[]
}

export interface WorkloadConfig {
  /** the system under test, and the consistency of reads, which its nodes may leave to the client */
  system: PlanSystem
  /** how clients use a described system */
  described?: DescribedClient
  reads: RaftSettings['reads']
  seed: number
  groups: GroupConfig[]
  /** origin of the run on CLOCK_MONOTONIC, ns, as a decimal string */
  originNs: string
  /** a request in flight can't be good for the first objective after this time; null = it has no limit */
  goodWithinMs: number | null
  /** total duration of all phases; the load lasts this long */
  durationMs: number
  /** first half of each request's trace id, 16 hex digits; absent if tracing is off */
  traces?: string
  /** the process starts while the nodes do, and waits for `prepare` before it measures its timer or starts a program */
  isEarly?: true
}

/** engine → generator */
export type WorkloadCommand =
  /** Lets a generator that was started early get ready. */
  | { type: 'prepare' }
  /** Replaces a load that is done by another one with the same workload. The answer is `ready`. */
  | { type: 'next'; config: WorkloadConfig }
  /** Starts the load at this time, ns since the run's origin. */
  | { type: 'start'; atNs: number }
  /** Names the node that leads now, for clients that follow the leader. */
  | { type: 'leader'; node: string }
  /** Says that a fault begins or ends. Meanwhile a few requests wait beyond their timeout. The first one ends the learning of answers. */
  | { type: 'fault'; id: string; isInForce: boolean }
  /** Starts no further requests. Those in flight settle by their deadline, or are reported as unknown. */
  | { type: 'stop' }
  /** Applies a change to a group's load, or ends it if `change` is null. The answer `changed` repeats `order`. */
  | { type: 'change'; order: number; group: string; id: string; change: LoadChange | null }

/** The state of a client group at one moment. Totals count from the start of the load. */
export interface GroupReading {
  name: string
  inFlight: number
  /** the requests in flight that wait for a connection */
  waiting: number
  /** maximum number of connections to each node; null if unlimited */
  pool: number | null
  /** how often a request is retried at most */
  retries: number
  /** the most connections to one node in use at once since the previous reading */
  inUseMax: number
  /** total number of requests that had to wait for a connection */
  waited: number
  /** total number of requests that were due, and of those for the group's first key */
  intended: number
  toFirstKey: number
  /** number of values to write, and their bytes */
  values: number
  valueBytes: number
  /** bytes that slow clients sent and read, and how long that took */
  pacedBytes: number
  pacedMs: number
}

/** generator → engine, in batches about five times per second */
export type WorkloadReport =
  /** `timerLagsMs`: how late the timer was in each trial before the first load, ms */
  | { type: 'ready'; timerLagsMs: number[] }
  | {
      type: 'batch'
      /** settled operations; their times count from the start of the load */
      operations: OperationRecord[]
      inFlight: number
      /** requests in flight that were due more than a second ago: a stalled service shows here long before a timeout */
      overdue: number
      /** the requests in flight that can no longer be good */
      late: number
      /** age of the oldest request in flight; null if there is none */
      oldestMs: number | null
      /** time of this reading, ns since the start of the load */
      atNs: number
      groups: GroupReading[]
      /** longest delay of the generator's event loop since the last batch */
      loopLagMsMax: number
      cpuMs: number
      rssBytes: number
    }
  /** answer to `change`; `failure` is null if the change was applied */
  | { type: 'changed'; order: number; failure: Text | null }
  /** a request that waited beyond its timeout has ended, at `endNs` since the start of the load */
  | { type: 'long-wait'; wait: LongWait; endNs: number }
  /** how the answers to one request have differed since `firstNs`, sent before `done` */
  | { type: 'answers'; compared: ComparedAnswers; firstNs: number }
  /** a complete second, sent once all requests intended in it have settled */
  | { type: 'interval'; interval: LoadInterval }
  /** All requests have settled and were reported. `notSent` counts those that were not sent in time. */
  | { type: 'done'; intended: number; notSent: number }
  /** a value that the engine has to keep out of logs and records, sent at once */
  | { type: 'credential'; value: string; placeholder: string }
  | { type: 'fatal'; message: Text }
