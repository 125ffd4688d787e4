/**
 * The events and samples of a run, apart from client operations. Nodes, engine and load generator use the same
 * monotonic clock.
 * `atNs` counts from the run's origin, the time at which the engine created the run.
 */
import { z } from 'zod'
import { textSchema } from '../../languages/schema'
import type { Text } from '../../languages/text'
import type { Call } from '../../plan/schedule'
import type { Deciles } from '../../stats/quantiles'
import type { FaultStage, Phase, Role } from '../../vocabulary/runs'
import type { DrillEntry } from '../drills/drill'
import type { LongWait } from '../figures/impact'
import type { ClosedConnections, Kill } from '../figures/interventions'
import type { AlertChange } from '../figures/slo'
import type { ComparedAnswers } from './answers'
import type { WarmUp } from './warm-up'

/** The configured and the measured size of a fault. */
export const faultSize = z.object({
  /** the measured quantity: `round trip`, `fsync`, `throughput` … */
  what: textSchema,
  /** as configured; `asked` and `seen` are public names in `report.json` */
  asked: z.number(),
  /** mean while the fault was active, or the median if `what` says so; minus the baseline if the fault adds to it */
  seen: z.number(),
  /** half width of the 95 % confidence interval of `seen`; null with fewer than two readings */
  spread: z.number().nullable(),
  /** number of readings */
  n: z.number(),
  unit: z.string(),
  /** weaker than configured by more than the uncertainty of the measurement */
  isWeaker: z.literal(true).optional(),
})
export type FaultSize = z.infer<typeof faultSize>

/** The round trips of the link that the timeout follows; null = the leader is silent. A text is any other reason. */
export type TimeoutReason = { peer: string; smoothedMs: number; varianceMs: number } | null | Text

/**
 * Marks a role that the engine polled from a described system. Such a node reports only its own role: the event's
 * `leader` is the node that claims to lead, whether this one follows it or not.
 */
export interface Poll {
  /** time since the previous poll that was answered; the role changed within it */
  sinceMs: number
  /** false: only the leader or a follower's term changed */
  isChange: boolean
}

export type RunEvent = { atNs: number } & (
  | { kind: 'phase'; phase: Phase }
  | CalibrationEvent
  /** the system of this earlier run still runs. The events that describe it are recorded too, with times below 0 */
  | { kind: 'continued'; run: string }
  | { kind: 'load-start' }
  /** only with `warmup: until steady`; it is recorded when the end is decided, a moment before that end */
  | { kind: 'warmed-up'; warmUp: WarmUp }
  /** the phase `recovery` ends before its limit; requests have succeeded for `steadyMs` */
  | { kind: 'recovered'; steadyMs: number }
  | { kind: 'load-end' }
  | ({ kind: 'long-wait' } & LongWait)
  /** at the first of these answers; it is recorded when the load ends */
  | ({ kind: 'answers' } & ComparedAnswers)
  /** a node process was spawned, is ready (log replayed, serving), or exited */
  | { kind: 'node-started'; node: string; pid: number | null; container?: string }
  | { kind: 'node-ready'; node: string; pid: number | null; boot: string }
  | NodeExit
  /** a node has stopped accepting connections although it still runs, and the lab has not caused that */
  | { kind: 'port-closed'; node: string }
  /** it accepts them again, without a new start */
  | { kind: 'port-opened'; node: string }
  /** the last line in the log of a node that stopped itself, with the reason */
  | { kind: 'last-words'; node: string; text: Text }
  /** the role of a node or its known leader changed */
  | { kind: 'role'; node: string; role: Role; term: number; leader: string | null; poll?: Poll }
  /** a node asks for votes, or for pre-votes if `pre` is set; `term` is the term of the election */
  | { kind: 'campaign'; node: string; term: number; pre: boolean }
  /** a leader steps down because it did not hear from a quorum for an election timeout */
  | { kind: 'quorum-lost'; node: string; term: number }
  /** a newer leader replaced uncommitted entries at the end of this node's log */
  | { kind: 'truncated'; node: string; fromIndex: number; toIndex: number; term: number }
  /** a node suspects its leader: it received nothing from it for an election timeout */
  | { kind: 'suspected'; node: string; term: number; leader: string; silentMs: number }
  /** the node checked its suspicion with pre-votes; `isGone`: a majority does not hear the leader either */
  | { kind: 'checked'; node: string; term: number; leader: string; isGone: boolean; silentMs: number }
  /** the shortest election timeout of this node changed */
  | { kind: 'timeout-changed'; node: string; fromMs: number; toMs: number; reason: TimeoutReason }
  /** this leader transfers leadership */
  | { kind: 'transfer'; node: string; term: number; to: string; stage: 'begun' | 'done' | 'given-up' | 'unknown' }
  /**
   * a configuration took effect on this node; `forced`: an operator set it. While it is `joint`, the old voters
   * (`outgoing`) also have to agree
   */
  | {
      kind: 'membership'
      node: string
      term: number
      index: number
      stage: 'learner' | 'joint' | 'final' | 'undone' | 'forced'
      voters: string[]
      outgoing: string[]
      learners: string[]
    }
  /** a write to this node's disk did not finish within an election timeout */
  | { kind: 'disk-stalled'; node: string; term: number; silentMs: number; wasLeader: boolean }
  /**
   * a snapshot up to `index` is durable: a full one, one with the changes since the last, or one installed from the
   * leader
   */
  | { kind: 'snapshot'; node: string; index: number; what: 'full' | 'changes' | 'installed' }
  | {
      kind: 'fault'
      id: string
      fault: string
      stage: FaultStage
      targets: string[]
      /** the only process of its targets that it acts on, while their other ones run */
      process?: string
      /** symbolic name in the schedule (`leader`, `follower#2`) → node, as drawn when the fault began */
      roles?: Record<string, string>
      /**
       * what the engine does to inject the fault, and to undo it; only in the stage `requested`, and not in runs of
       * older versions
       */
      calls?: Call[]
      undo?: Call[]
      detail?: Text
      /** only in the stage `measured` */
      size?: FaultSize
      /** only in the stage `observed` of a power cut: unsynced bytes that its targets have lost */
      droppedBytes?: number
      /** only there too: the whole file system was flushed shortly before the cut */
      wasFlushed?: true
      /** only in the stage `observed`: it ran elsewhere, and the user vouches for its effect */
      isStated?: true
      /** only in the stage `acknowledged`: the fault drops data, but new connections still open */
      connectionsOpen?: true
      /** only in the stage `acknowledged`: it drops data on a link without a tap, so its end closes the connections */
      closesAtEnd?: true
      /** only in the stage `undone`: why no call of a service has met this fault on its links */
      unexercised?: Text
      /** only at the end of the undo, whether it succeeded or not: graceful stops that ended with SIGKILL */
      kills?: (Kill & { node: string })[]
      /** only in the stage `undone`: nodes whose stop was not due in time */
      notStopped?: string[]
    }
  /** the lab has closed these connections since the tap's previous report */
  | ({ kind: 'connections-closed' } & ClosedConnections)
  /** `atNs` is when the alert changed; the engine detects this up to half a second later */
  | ({ kind: 'alert' } & AlertChange)
  /** a guard triggered; the unit defaults to a ratio */
  | {
      kind: 'guard'
      when: string
      observed: number
      unit?: 'ratio' | 'duration' | 'count' | 'rate'
      /** only for a latency that fell on a failed request: the ratio of those, 0…1 */
      failedShare?: number
    }
  /**
   * a failure of the lab itself, which makes the run invalid: the generator was late, Toxiproxy hung, the host was
   * suspended
   */
  | { kind: 'instrument'; what: Text }
  /**
   * traffic between nodes passes no proxy, so faults on links don't affect it; the run is invalid if it has such faults
   */
  | { kind: 'leak'; what: Text }
  | { kind: 'cleanup'; what: Text; ok: boolean; detail?: Text }
  | { kind: 'note'; level: 'info' | 'warning' | 'error'; text: Text }
  | { kind: 'drill'; entry: DrillEntry }
)

export type RunEventKind = RunEvent['kind']

/** An event without its time. */
export type EventDetails = RunEvent extends infer E ? (E extends RunEvent ? Omit<E, 'atNs'> : never) : never

/** A quorum acknowledged a leader's heartbeats, which were sent at `sentNs`. */
export interface QuorumAck {
  node: string
  term: number
  sentNs: number
  atNs: number
}

export interface NodeExit {
  kind: 'node-exited'
  node: string
  /** null without `container`: the lab didn't start the service, and a command of the description has stopped it */
  pid: number | null
  /** the short id of its container */
  container?: string
  code: number | null
  signal: string | null
  expected: boolean
  /** the kernel has killed it for lack of memory */
  isOutOfMemory?: boolean
  /** its restart policy starts it again */
  restarts?: boolean
  /** only after a graceful stop: the time since it was told to stop */
  stoppingMs?: number
}

/** What is known about a node at one time. Counters are cumulative since its start. */
export interface NodeSample {
  atNs: number
  node: string
  boot: string
  role: Role
  /** these two are absent if no node leads */
  term?: number
  leader?: string | null
  cpuMs: number
  rssBytes: number
  /** the node's links to its peers */
  links: LinkSample[]
}

/** The sample of a node that reports its inside (the capability `node-reports`). */
export interface InnerSample extends NodeSample {
  term: number
  leader: string | null
  commit: number
  applied: number
  last: number
  durable: number
  /** longest delay of the event loop since the last sample */
  loopLagMsMax: number
  fsyncs: number
  /** longest since the last sample */
  fsyncMsMax: number
  /** total time of all fsyncs, including the writes */
  fsyncMsSum: number
  /** how long the current write and fsync have been running; 0 = none */
  fsyncPendingMs: number
  /** the node's clocks at `atNs`: wall clock (ms since 1970), monotonic clock and timers (ns since the origin) */
  wallMs: number
  monotonicNs: number
  timersNs: number
  /** requests waiting for their entry to commit */
  pending: number
}

export const innerOf = (sample: NodeSample | null | undefined): InnerSample | null =>
  sample && 'commit' in sample ? (sample as InnerSample) : null

/** Counters are cumulative since the start of the process. */
export interface LinkSample {
  peer: string
  connected: boolean
  /** smoothed */
  rttMs: number | null
  /** round trips measured since the last sample; null = none */
  readings: { n: number; medianMs: number; minMs: number; maxMs: number } | null
  sent: number
  received: number
  lastReceivedNs: number | null
  /** when the link was read, if another process than the node did that; absent = at the time of the sample */
  readNs?: number
  /** frames from the peer that were lost, duplicated, or out of order */
  gaps: number
  duplicates: number
  overtaken: number
}

/** A sample of one of the lab's own processes, taken every second. The fidelity checks use its CPU time and stalls. */
export interface LabSample {
  atNs: number
  /** engine, generator, toxiproxy, janitor, relay, links, router, bridge, https */
  process: string
  cpuMs: number
  rssBytes: number
  /** longest stall since the last sample; also of the router's connections and the bridge's ambassadors; null = not measured */
  loopLagMsMax: number | null
  /** engine only: difference between wall and monotonic clock since the origin, which shows a suspended host */
  skewMs?: number
}

/** One second of load, by the intended start of the requests. */
export interface LoadInterval {
  /** seconds since load start */
  second: number
  intended: number
  ok: number
  fail: number
  unknown: number
  /** response times of ok and timed-out operations in µs, as a compressed HdrHistogram V2 in base64 */
  responseHistogram: string
  /** delays of requests (start − intended start) in µs, in the same format */
  sendLagHistogram: string
}

/** The result of a health probe. Each node is probed every second, directly and through a client's proxy. */
export interface ProbeReading {
  /** when the probe was sent */
  atNs: number
  node: string
  /** straight: a direct connection without a proxy, which tells a stopped process from a broken path */
  way: 'straight' | 'client'
  /** time until the first bytes of the response; null = no response */
  answeredMs: number | null
  failure: 'refused' | 'reset' | 'closed' | 'timeout' | null
  /** total CPU time of the node's process according to the operating system; null = no process, or not available */
  cpuMs: number | null
}

/** The monitoring overhead in ms, measured on the idle cluster just before load starts. A study measures it once. */
export interface Calibration {
  /** round trips of a small request, alternately direct and through Toxiproxy */
  hops: Hop[]
  /** writing and syncing a log record, in the folder of the nodes' logs */
  fsync_ms: Deciles | null
  /** delay of the load generator's timers */
  timer_lag_ms: Deciles | null
  /** measurements that failed, with the reason */
  missing: Text[]
}

export interface Hop {
  /** `client`: from a client to a node; `peer`: between two nodes; `tap`: from any caller to a service */
  path: 'client' | 'peer' | 'tap'
  direct_ms: Deciles
  proxied_ms: Deciles
  /**
   * round-trip time that the proxy adds: median of the differences within pairs, and half its 95 % confidence interval
   */
  added_ms: number
  added_spread_ms: number | null
}

export type CalibrationEvent = { kind: 'calibration'; calibration: Calibration }
