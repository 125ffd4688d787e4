/**
 * Computes the longest stall of an event loop from Node's monitorEventLoopDelay, which needs a fifth of the CPU time of
 * a timer.
 * At each reset, the monitor loses the current interval and the next one, and with them a stall that ends just before
 * the reading. So time that is missing from its intervals counts as a stall too.
 */

/** The monitor's record of the time between its ticks since the last reset, in ns. */
export interface Ticks {
  max: number
  mean: number
  count: number
}

/** Returns the longest delay in ms, accurate to two ticks. */
export function longestLagMs({ max, mean, count }: Ticks, sinceResetMs: number, tickMs: number): number {
  const seenMs = count === 0 ? 0 : (count * mean) / 1e6
  const longestMs = count === 0 ? 0 : max / 1e6
  return Math.max(0, longestMs - tickMs, sinceResetMs - seenMs - 2 * tickMs)
}
