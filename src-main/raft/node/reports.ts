/**
 * Sends the node's reports to the engine over the IPC channel, which may close at any moment. Events are always sent.
 * Samples, quorum acknowledgements and traces are left out while the engine reads too slowly.
 */
import { packed } from '@shared/languages/text'
import type { QuorumAck, RunEvent } from '@shared/run/records/event'
import type { CoreEvent } from '../core/types'
import type { Clocks } from './clocks'
import type { NodeReport } from './protocol'

/** About ten seconds of reports. */
const UNDELIVERED_MAX = 1_000
/** A busy leader gets far more acknowledgements than the engine needs. */
const ACK_GAP_NS = 10e6

export class Reports {
  private undelivered = 0
  private lastAckNs = -Infinity
  private heldAck: QuorumAck | null = null
  private ackTimer: NodeJS.Timeout | null = null

  send(report: NodeReport, onSent?: () => void): void {
    if (process.send === undefined || !process.connected) return onSent?.()
    const isEssential = report.type !== 'sample' && report.type !== 'ack' && report.type !== 'traces'
    if (!isEssential && this.undelivered >= UNDELIVERED_MAX) return
    this.undelivered++
    process.send(report.type === 'event' ? packed(report) : report, undefined, undefined, () => {
      // an error means that the channel is closed; 'disconnect' follows and ends the process
      this.undelivered--
      onSent?.()
    })
  }

  /** Reports an event of the core in the run's terms. */
  core(event: CoreEvent, node: string, { truth, timers }: Clocks): void {
    const atNs = truth.nowNs()
    if (event.kind === 'quorumAck')
      return this.ack({ node, term: event.term, sentNs: timers.trueNs(event.sentMs), atNs })
    this.send({ type: 'event', event: runEventOf(event, { atNs, node }) })
  }

  /** Sends at most one acknowledgement per 10 ms. The newest one includes everything that older ones said. */
  private ack(ack: QuorumAck): void {
    if (ack.atNs - this.lastAckNs >= ACK_GAP_NS) return this.sendAck(ack)
    this.heldAck = ack
    this.ackTimer ??= setTimeout(() => {
      if (this.heldAck !== null) this.sendAck(this.heldAck)
    }, ACK_GAP_NS / 1e6)
  }

  private sendAck(ack: QuorumAck): void {
    this.lastAckNs = ack.atNs
    this.heldAck = null
    if (this.ackTimer !== null) clearTimeout(this.ackTimer)
    this.ackTimer = null
    this.send({ type: 'ack', ack })
  }
}

function runEventOf(event: Exclude<CoreEvent, { kind: 'quorumAck' }>, where: { atNs: number; node: string }): RunEvent {
  switch (event.kind) {
    case 'quorumLost':
      return { ...where, ...event, kind: 'quorum-lost' }
    case 'timeoutChanged':
      return { ...where, ...event, kind: 'timeout-changed' }
    case 'diskStalled':
      return { ...where, ...event, kind: 'disk-stalled' }
    case 'membership': {
      const { voters, outgoing, learners } = event.membership
      const sets = { voters: [...voters], outgoing: [...outgoing], learners: [...learners] }
      return { ...where, kind: event.kind, term: event.term, index: event.index, stage: event.stage, ...sets }
    }
    default:
      return { ...where, ...event }
  }
}

/** Returns an error with its stack, which is needed to find the cause. */
export function describe(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error)
}
