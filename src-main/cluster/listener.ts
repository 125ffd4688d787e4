/** What a cluster reports to the run, trial or session that has started it. */
import type { Text } from '@shared/languages/text'
import type { NodeSample, ProbeReading, QuorumAck, RunEvent } from '@shared/run/records/event'
import type { TraceReport } from '../raft/node/traces'
import type { OnLinkRecords } from './relay'
import type { StepState } from './startup'

/** Receives the reports of a cluster. Times are in ns since the run's origin. */
export interface ClusterListener {
  event(event: RunEvent): void
  /** a step that runs once has begun or ended */
  step?: (name: string, state: StepState) => void
  ack?: (ack: QuorumAck) => void
  sample?: (sample: NodeSample) => void
  /** a control probe has ended, with or without an answer */
  probe?: (reading: ProbeReading) => void
  /** a process that carries connections has held them up for this time; it reports several times a second */
  stall?: (process: string, ms: number) => void
  /** what services have sent each other; several times a second */
  linkRecords?: OnLinkRecords
  /** traces of single requests, if the settings enable them */
  traces?: (node: string, report: TraceReport) => void
  /** the cluster can't continue, e.g. because Toxiproxy can't be restarted */
  broken(what: Text): void
}
