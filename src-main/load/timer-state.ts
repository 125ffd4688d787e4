/** The memory shared by the sender and its timer thread. Times are ns on CLOCK_MONOTONIC. */

export interface TimerData {
  /** counters: `CHANGES` and `WAKES` */
  signals: Int32Array
  /** `DUE`, `THEN` and `SLEEPS_UNTIL` */
  times: BigInt64Array
}

/** Counts the changes of `DUE`. The thread waits on it. */
export const CHANGES = 0
/** Counts how often the thread has woken the sender, which waits on it. */
export const WAKES = 1

/** When to wake the sender; `NEVER` after it was woken. */
export const DUE = 0
/** The time that the sender will probably ask for next. */
export const THEN = 1
/** When the thread will look at `DUE` again by itself. */
export const SLEEPS_UNTIL = 2

export const NEVER = 2n ** 63n - 1n
