/** What the lab did to processes and connections that a reader might not expect from the name of a fault. */

/**
 * Why the lab closed a connection on a link to a service.
 * - `drop`: the connection had lost data, and the drop ended.
 * - `fault`: a fault refuses, resets or limits connections.
 * - `leader`: it led to a former leader, through an address that follows the leader.
 *
 * A stand-in has one port for all callers, so it may have to accept a connection that a network would not open.
 * - `not-refused`: it was reset at once.
 * - `not-dropped`: it was left silent for as long as its attempt to connect would have hung.
 */
export const closingReasons = ['drop', 'leader', 'fault', 'not-refused', 'not-dropped'] as const
export type ClosingReason = (typeof closingReasons)[number]

export interface ClosedConnections {
  /** such as `web->db`, or the client path `client-web` */
  link: string
  reason: ClosingReason
  /** only those that the caller still had open */
  connections: number
}

/** Why a graceful stop ended with SIGKILL: its time was up, the run ended first, or the process was suspended. */
export interface Kill {
  reason: 'grace' | 'run-end' | 'suspended'
  /** since SIGTERM */
  afterMs: number
  /** present for a container: what it got instead of SIGTERM, which may be SIGTERM too */
  stopSignal?: string
}

/** The parts of `report.json`. Each is absent if it would be empty. */
export interface Interventions {
  closed_connections?: ClosedConnections[]
  forced_stops?: { fault: string; node: string; reason: Kill['reason']; after_ms: number; stop_signal?: string }[]
  /** nodes whose turn had not come when their fault ended */
  skipped_stops?: { fault: string; nodes: string[] }[]
  /** faults on some replicas of a service that a container calls: the lab has chosen among them, not the caller */
  lab_failovers?: { fault: string; link: string }[]
}
