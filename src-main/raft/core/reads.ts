/**
 * Linearizable reads with ReadIndex (dissertation §6.4).
 *
 * A read is answered at the commit index of its arrival, after a quorum has acknowledged a heartbeat round that began
 * *after* the read arrived. One round confirms any number of reads, and only one round at a time is begun for reads.
 * Each heartbeat also confirms the waiting reads, so a lost message delays them by one heartbeat.
 */
import type { LogIndex, ReadState } from './types'

interface ReadBatch {
  round: number
  index: LogIndex
  reads: number[]
}

export class Reads {
  /** Reads that arrived after the last round began. */
  #waiting: number[] = []
  /** Reads that wait for their round, oldest round first. */
  readonly #confirming: ReadBatch[] = []

  add(read: number): void {
    this.#waiting.push(read)
  }

  /** Returns whether a round should begin without waiting for the next heartbeat. */
  needsRound(): boolean {
    return this.#waiting.length > 0 && this.#confirming.length === 0
  }

  /** Round `round` begins. It confirms all waiting reads, at `index`. */
  assign(round: number, index: LogIndex): void {
    if (this.#waiting.length === 0) return
    this.#confirming.push({ round, index, reads: this.#waiting })
    this.#waiting = []
  }

  /** Returns the reads that the acknowledged round confirms, oldest first, each once. */
  release(acknowledged: number): ReadState[] {
    const released: ReadState[] = []
    while (this.#confirming.length > 0 && this.#confirming[0]!.round <= acknowledged) {
      const { index, reads } = this.#confirming.shift()!
      for (const read of reads) released.push({ read, index })
    }
    return released
  }

  /** Returns and removes all reads that were not released. */
  drain(): number[] {
    const left = this.#confirming.splice(0).flatMap((group) => group.reads)
    left.push(...this.#waiting.splice(0))
    return left
  }
}

/** Without CheckQuorum, a partitioned leader begins rounds without end. Only this many start times are kept. */
const MAX_OPEN_ROUNDS = 4096

/**
 * Numbers a leader's heartbeat rounds. A reply to a round proves that its sender still followed this leader after the
 * round began. That confirms reads (ReadIndex) and dates the leadership (`quorumAck`).
 */
export class Rounds {
  /** Number of the newest round; 0 = none yet. */
  current = 0
  /** Newest round that a quorum has acknowledged. */
  acknowledged = 0
  /** When the rounds #firstOpen to `current` began. */
  readonly #sentMs: number[] = []
  #firstOpen = 1

  begin(nowMs: number): number {
    this.#sentMs.push(nowMs)
    if (this.#sentMs.length > MAX_OPEN_ROUNDS) {
      this.#sentMs.shift()
      this.#firstOpen++
    }
    return ++this.current
  }

  /**
   * A quorum has acknowledged `round`.
   *
   * @returns when it began; null if no newer round was acknowledged, or if its time is not kept any more
   */
  acknowledge(round: number): number | null {
    if (round <= this.acknowledged) return null
    this.acknowledged = round
    const sentMs = this.#sentMs[round - this.#firstOpen] ?? null
    this.#sentMs.splice(0, Math.max(0, round + 1 - this.#firstOpen))
    this.#firstOpen = Math.max(this.#firstOpen, round + 1)
    return sentMs
  }
}
