/** The records of a run, as the store keeps them. Event times are in ns since the run's origin. */
import type { Text } from '@shared/languages/text'
import type { Attempt } from '@shared/run/records/attempt'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { LabSample, LoadInterval, NodeSample, ProbeReading, QuorumAck, RunEvent } from '@shared/run/records/event'
import type { LogRecord } from '@shared/run/records/logs'
import type { OperationRecord, OperationsByKey, RegisterRecord } from '@shared/run/records/operation'
import type { Round } from '@shared/run/records/round'
import type { TraceRecord } from '@shared/run/records/trace'
import type { Host, RunEnd } from '@shared/run/report'

export interface RunHeader {
  run: string
  title: string
  planText: string
  /** SHA-256 of planText, hex */
  planSha256: string
  seed: number
  /**
   * Wall clock at the origin, in ms since the epoch. It is the only link between the run's monotonic times and the wall
   * clock.
   */
  startedWallMs: number
  host: Host
  version: string
  /** folder of the engine that runs it */
  lab: string
}

export interface RunClosing {
  end: RunEnd
  stoppedBy: Text | null
  /** reasons why the engine considers the run invalid, such as a concurrent run */
  invalid: Text[]
  /** requests that the load generator never sent */
  notSent: number
  /** load start in ns since the origin; null when load never began */
  loadStartNs: number | null
  endedNs: number
}

export interface RunRecords {
  header: RunHeader
  /** null: the run was killed before it could end; it counts as ERRORED */
  closing: RunClosing | null
  /** ascending atNs */
  events: RunEvent[]
  acks: QuorumAck[]
  nodeSamples: NodeSample[]
  labSamples: LabSample[]
  /** empty in runs of versions without probes */
  probes: ProbeReading[]
  intervals: LoadInterval[]
  /** ascending start_ns; times in ns since load start */
  operations: OperationRecord[]
  /** between services, in the order in which they ended; empty for a cluster */
  calls: LinkCall[]
  /** ascending atNs; a link has no reading for a time in which it was idle */
  traffic: LinkTraffic[]
  /** in order; absent unless the run went call by call */
  attempts?: Attempt[]
  /** in order; absent unless the run measured timeouts */
  rounds?: Round[]
  /** the readings of the checks that a description declares; times in ns since load start */
  readings?: CheckReading[]
}

/** The records of a run of any length, as the judge reads them. `RunRecords` fits as well. */
export type LongRecords = Omit<RunRecords, 'operations' | 'calls'> & {
  operations: Operations
  /** the store reads them again each time */
  calls: Iterable<LinkCall>
  /** the lines of one process after those of another */
  logs?: Iterable<LogRecord>
}

/** Operations as in `RunRecords`, which the store reads again each time. */
export interface Operations extends Iterable<OperationRecord> {
  /** Absent: all operations are in memory. */
  byKey?(): OperationsByKey<RegisterRecord>
}

/** The traces of a run's requests. The judge doesn't use them. */
export interface RunTraces extends Pick<RunRecords, 'header' | 'events'> {
  traces: TraceRecord[]
}

/** The kinds of records that are appended during a run. */
export interface Appended extends Omit<RunRecords, 'header' | 'closing'>, Pick<RunTraces, 'traces'> {
  logs: LogRecord[]
  attempts: Attempt[]
  rounds: Round[]
  readings: CheckReading[]
}

/** Tables whose rows hold the time of a record, one more column, and the rest as JSON. */
export const timedTables = {
  events: { table: 'event', column: 'kind' },
  nodeSamples: { table: 'node_sample', column: 'node' },
  labSamples: { table: 'lab_sample', column: 'process' },
  probes: { table: 'probe_reading', column: 'node' },
  readings: { table: 'check_reading', column: 'name' },
} as const

/** Tables whose rows hold a batch of records. */
export const batchTables = { calls: 'link_calls', traffic: 'link_traffic', logs: 'log_lines' } as const
