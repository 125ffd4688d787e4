/**
 * Keeps a fault from making a caller ping too often. A gRPC server closes the connection with `too_many_pings` if it gets
 * pings while it has no call, or has sent no data. But the caller pings because it still waits for a lost call, or has
 * just got late data.
 *
 * The server gets an empty `SETTINGS` frame in place of such a ping, and the caller gets its reply when the server has
 * acknowledged that frame. So keepalive still notices a silent server.
 */
import { type Frame, frameOf } from './frames'

/** A server that owes more acknowledgements than this gets the pings themselves. */
const UNACKNOWLEDGED_MAX = 100

export class PingStandIns {
  /** the numbers of the `SETTINGS` frames that stand for a ping, with its payload */
  private readonly pings = new Map<number, Buffer>()
  private sent = 0
  private acknowledged = 0

  /** Counts a `SETTINGS` frame of the caller. The server acknowledges all in their order. */
  settingsSent(): void {
    this.sent++
  }

  /** Returns what the server gets in place of a ping. */
  replace(ping: Frame): Frame {
    if (this.pings.size >= UNACKNOWLEDGED_MAX) return ping
    this.pings.set(++this.sent, Buffer.from(ping.payload))
    return frameOf.emptySettings()
  }

  /** Returns what the caller gets for an acknowledgement of `SETTINGS`. */
  restore(acknowledgement: Frame): Frame {
    const payload = this.pings.get(++this.acknowledged)
    this.pings.delete(this.acknowledged)
    return payload ? frameOf.pong(payload) : acknowledgement
  }

  get isWaiting(): boolean {
    return this.pings.size > 0
  }
}
