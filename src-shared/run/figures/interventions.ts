/** What the lab did to processes and connections that a reader might not expect from the name of a fault. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'

/**
 * Why the lab closed a connection on a link to a service.
 * - `drop`: the connection had lost data, and the drop ended. Only in runs of earlier versions.
 * - `fault`: a fault refuses, resets or limits connections.
 * - `silence`: a fault on a call had left it silent, and its caller still waited when the attempt ended.
 * - `leader`: it led to a former leader, through an address that follows the leader.
 *
 * An ambassador that several callers share may have to accept a connection that a network would not open.
 * - `not-refused`: it was reset at once.
 * - `not-dropped`: it was left silent for as long as its attempt to connect would have hung.
 */
export const closingReasons = ['drop', 'leader', 'fault', 'silence', 'not-refused', 'not-dropped'] as const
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
  /** the faults that dropped data in a cluster. Their ends closed its connections, which nobody counts */
  closing_drops?: string[]
  forced_stops?: { fault: string; node: string; reason: Kill['reason']; after_ms: number; stop_signal?: string }[]
  /** nodes whose turn had not come when their fault ended */
  skipped_stops?: { fault: string; nodes: string[] }[]
  /** faults on some replicas of a service that a container calls: the lab has chosen among them, not the caller */
  lab_failovers?: { fault: string; link: string }[]
}

/**
 * Returns a sentence for each reason for which the lab has closed connections.
 *
 * @param nameOf returns what a fault is called
 * @param reasons those to name
 */
export function closingsOf(
  report: Interventions,
  nameOf: (id: string) => Text,
  reasons: readonly ClosingReason[] = closingReasons,
): Message[] {
  const { closed_connections: closed = [], closing_drops: drops = [] } = report
  const counted = reasons.flatMap((reason) => {
    const own = closed.filter((one) => one.reason === reason)
    const total = own.reduce((sum, { connections }) => sum + connections, 0)
    const links = own.map(({ link }) => link.replace('->', '→'))
    return total === 0 ? [] : [message.interventions.closed[reason](total, links)]
  })
  return drops.length > 0 ? [...counted, message.interventions.closingDrops(drops.map(nameOf))] : counted
}
