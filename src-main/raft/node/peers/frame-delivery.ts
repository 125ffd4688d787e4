/**
 * Lost, duplicated and reordered frames: a failpoint causes them in the sender, and the receiver counts them.
 *
 * Frames are numbered from 1 on each connection before the failpoint acts, so the receiver can detect what happened to
 * them. The sender must do it because nothing between the two ends of a TCP connection can drop a single message.
 */
import type { FailpointOf } from '@shared/plan/faults/failpoint'
import { seededRandom } from '@shared/stats/random'

/** A missing frame this far behind the newest is no longer expected. */
const WAITED_FOR_MAX = 1_024

/** Counts lost, duplicated and reordered frames of one link by their numbers. */
export class FrameSequence {
  /** frames that never arrived; a frame that arrives late is subtracted again */
  gaps = 0
  /** frames that arrived before */
  duplicates = 0
  /** frames that arrived after one that was sent later */
  reordered = 0
  private highest = 0
  private readonly missing = new Set<number>()

  /** A new connection numbers its frames from 1. */
  restart(): void {
    this.highest = 0
    this.missing.clear()
  }

  /** @returns whether this frame was sent after all others that have arrived */
  take(number: number): boolean {
    if (number > this.highest) {
      this.miss(this.highest + 1, number)
      this.highest = number
      return true
    }
    if (this.missing.delete(number)) {
      this.gaps--
      this.reordered++
    } else {
      this.duplicates++
    }
    return false
  }

  private miss(from: number, to: number): void {
    this.gaps += to - from
    for (let number = Math.max(from, to - WAITED_FOR_MAX); number < to; number++) this.missing.add(number)
    for (const oldest of this.missing) {
      if (this.missing.size <= WAITED_FOR_MAX) return
      this.missing.delete(oldest)
    }
  }
}

/** What happens to a frame. Several failpoints can affect the same one. */
export interface FrameFate {
  isLost: boolean
  isTwice: boolean
  /** the next frame overtakes it */
  isLate: boolean
}

/**
 * Draws the fate of each frame to one peer. Each failpoint's sequence follows from its seed alone, whatever other
 * failpoints are active.
 */
export class FrameFailpoints {
  private readonly draws = new WeakMap<FailpointOf<'frames'>, () => FrameFate>()

  constructor(
    private readonly self: string,
    private readonly peer: string,
  ) {}

  /**
   * @param failpoints the active failpoints
   * @returns a function that draws the fate of the next frame; null if no failpoint affects this peer
   */
  drawFrom(failpoints: readonly FailpointOf<'frames'>[]): (() => FrameFate) | null {
    const draws = failpoints.filter(({ to }) => to.includes(this.peer)).map((failpoint) => this.drawOf(failpoint))
    if (draws.length === 0) return null
    return () => {
      const fates = draws.map((draw) => draw()) // every failpoint draws for every frame, so that their sequences stay independent
      return {
        isLost: fates.some(({ isLost }) => isLost),
        isTwice: fates.some(({ isTwice }) => isTwice),
        isLate: fates.some(({ isLate }) => isLate),
      }
    }
  }

  private drawOf(failpoint: FailpointOf<'frames'>): () => FrameFate {
    const draw = this.draws.get(failpoint) ?? drawOf(failpoint, `frames/${this.self}->${this.peer}`)
    this.draws.set(failpoint, draw)
    return draw
  }
}

function drawOf({ loss, duplicate, reorder, seed }: FailpointOf<'frames'>, stream: string): () => FrameFate {
  const random = seededRandom(seed, stream)
  return () => {
    const at = random()
    const isIn = (from: number, share: number): boolean => at >= from && at < from + share
    return { isLost: isIn(0, loss), isTwice: isIn(loss, duplicate), isLate: isIn(loss + duplicate, reorder) }
  }
}
