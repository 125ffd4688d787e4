/**
 * How many bytes of entries may be in flight to one follower. As for snapshots, this follows the follower's answers.
 *
 * On a narrow link, heartbeats wait behind the entries. If too many of these are in transit, the follower seems silent
 * and suspects its leader. So the window grows with the bytes that the follower confirms, and shrinks while heartbeats
 * are late.
 * Late is relative to the fastest reply of the last seconds, because a distant follower needs more bytes in flight, not
 * fewer. Slow disks don't matter: heartbeats are answered without them.
 */
const WINDOW_BYTES_MIN = 64 * 1024
/** After this time the fastest reply is measured again, since the link may have changed. */
const FASTEST_MS = 10_000
/** Several messages share a large window, so that the link is busy while one of them is being confirmed. */
const MESSAGES_PER_WINDOW = 4

export class SendWindow {
  bytes = WINDOW_BYTES_MIN
  /** Entries are waiting for space in the window. */
  isFull = false
  #isLate = false
  /** The heartbeat whose reply is being timed. */
  #timed: { round: number; sentMs: number } | null = null
  /** Fastest replies of the current period and of the one before. */
  #fastestMs: readonly [number, number] = [Infinity, Infinity]
  #periodSinceMs = 0

  /** Most bytes of one append. A usual batch must fit in one, because each costs a write of the follower's disk. */
  get messageBytes(): number {
    return Math.max(WINDOW_BYTES_MIN, this.bytes / MESSAGES_PER_WINDOW)
  }

  onHeartbeatSent(round: number, nowMs: number): void {
    this.#timed ??= { round, sentMs: nowMs }
  }

  /** @param lateMs delay from which on a heartbeat is late */
  onReply(round: number, nowMs: number, lateMs: number): void {
    if (this.#timed === null || round < this.#timed.round) return
    const tookMs = nowMs - this.#timed.sentMs
    this.#timed = null
    const [current, before] = this.#fastestMs
    const isNewPeriod = nowMs - this.#periodSinceMs >= FASTEST_MS
    if (isNewPeriod) this.#periodSinceMs = nowMs
    this.#fastestMs = isNewPeriod ? [tookMs, current] : [Math.min(current, tookMs), before]
    this.#isLate = tookMs - Math.min(...this.#fastestMs) > lateMs
    if (this.#isLate && this.isFull)
      this.bytes = isNewPeriod ? WINDOW_BYTES_MIN : Math.max(WINDOW_BYTES_MIN, this.bytes / 2)
  }

  onConfirmed(bytes: number): void {
    if (this.isFull && !this.#isLate) this.bytes += bytes
  }
}
