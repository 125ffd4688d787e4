/**
 * Notices when this process did not run: it was frozen, the computer slept, or a long computation blocked the event
 * loop. That time must not count as a delay of the disk.
 */

/** How often a node wakes up, at least. */
export const BEAT_MS = 50
/** A shorter delay is common on a busy machine, and too short to matter. */
const PAUSE_MS_MIN = 100

export class Pauses {
  private lastMs: number
  private pausedMs = 0

  /**
   * @param onPause called with the duration of each pause, before anything else happens
   * @param beatMs how often `beat` is called, at least
   */
  constructor(
    private readonly nowMs: () => number,
    private readonly onPause: (ms: number) => void,
    private readonly beatMs = BEAT_MS,
  ) {
    this.lastMs = nowMs()
  }

  /** Must be called by everything that wakes the process. @returns for how long the process has run */
  beat = (): number => {
    const nowMs = this.nowMs()
    const pauseMs = nowMs - this.lastMs - this.beatMs
    this.lastMs = nowMs
    if (pauseMs >= PAUSE_MS_MIN) {
      this.pausedMs += pauseMs
      this.onPause(pauseMs)
    }
    return nowMs - this.pausedMs
  }
}
