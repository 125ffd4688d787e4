/**
 * Measures the round-trip time of a pair of links without extra frames. Every frame carries its send time, the newest
 * send time received from the peer, and how long that was held here. This follows TCP timestamps (RFC 7323) and the
 * smoothing of RFC 6298.
 */
import { medianOf } from '@shared/stats/quantiles'

/** Three doubles, ms: send time, echoed send time (negative if none), hold time. */
export const STAMP_BYTES = 24

/** Round-trip times as measured, not smoothed. */
export interface Readings {
  n: number
  /** median of the newest readings */
  medianMs: number
  minMs: number
  maxMs: number
}

/** RFC 6298 uses 1/8. At ten frames per second, 1/4 follows an injected delay within half a second. */
const GAIN = 1 / 4
/** The median covers this many of the newest readings. */
const READINGS_MAX = 64
/** Above this deviation the link is measured more often, since a variable round-trip time needs more readings. */
const JITTER_MS = 2

export class RoundTrip {
  /** smoothed round-trip time and mean deviation, ms; null until the first echo */
  rttMs: number | null = null
  deviationMs: number | null = null
  /** The newest frame left the peer after this time on this node's clock. Null until the first echo. */
  leftAfterMs: number | null = null
  private peerSentMs = -1
  private arrivedMs = 0
  private readings: number[] = []
  private readCount = 0

  /** Writes the stamp of an outgoing frame. Each echo is sent only once, so that an idle link is not counted twice. */
  writeStamp(buffer: Buffer, offset: number, nowMs: number): void {
    buffer.writeDoubleLE(nowMs, offset)
    buffer.writeDoubleLE(this.peerSentMs, offset + 8)
    buffer.writeDoubleLE(nowMs - this.arrivedMs, offset + 16)
    this.peerSentMs = -1
  }

  /** Reads the stamp of a frame that just arrived from the peer. */
  readStamp(buffer: Buffer, offset: number, nowMs: number): void {
    this.peerSentMs = buffer.readDoubleLE(offset)
    this.arrivedMs = nowMs
    const echoedMs = buffer.readDoubleLE(offset + 8)
    if (!(echoedMs >= 0)) return
    const heldMs = buffer.readDoubleLE(offset + 16)
    this.observe(nowMs - echoedMs - heldMs)
    this.leftAfterMs = Math.max(this.leftAfterMs ?? -Infinity, Math.min(nowMs, echoedMs + heldMs))
  }

  get hasJitter(): boolean {
    return this.deviationMs !== null && this.deviationMs > JITTER_MS
  }

  /** @returns the readings since the last call; null if there were none */
  takeReadings(): Readings | null {
    const sample = medianOf(this.readings)
    const taken = sample && {
      n: this.readCount,
      medianMs: sample.median,
      minMs: Math.min(...this.readings),
      maxMs: Math.max(...this.readings),
    }
    this.readings = []
    this.readCount = 0
    return taken
  }

  private observe(sampleMs: number): void {
    if (!(sampleMs >= 0)) return // an echo for an earlier process of this node, or not a number
    this.addReading(sampleMs)
    if (this.rttMs === null || this.deviationMs === null) {
      this.rttMs = sampleMs
      this.deviationMs = sampleMs / 2
      return
    }
    this.deviationMs += GAIN * (Math.abs(this.rttMs - sampleMs) - this.deviationMs)
    this.rttMs += GAIN * (sampleMs - this.rttMs)
  }

  private addReading(ms: number): void {
    this.readings[this.readCount % READINGS_MAX] = ms
    this.readCount++
  }
}
