/**
 * The answer times of a dependency that is slow but healthy: a log-normal distribution, whose P99 is the latency that
 * the user has stated and whose median is a quarter of it. Its P99.9 is then 1.58 times that latency.
 */
import { normalQuantile } from '../stats/ranks'

/** One answer time, which stands for a share of all answers. */
export interface SlowAnswer {
  delayMs: number
  share: number
}

export const P99_TO_MEDIAN = 4

/** As [slices, share of each], from the fastest answers to the slowest. Timeouts lie in the tail, so its slices are finer. */
const SLICES = [
  [18, 0.05],
  [9, 0.01],
  [9, 0.001],
  [5, 0.0002],
] as const

/**
 * Returns the middle of each slice of the distribution, the fastest first. The shares add up to 1. Random times would
 * need thousands of calls to show a loss of 0.1 %.
 */
export function slowAnswers(p99Ms: number): SlowAnswer[] {
  const sigma = Math.log(P99_TO_MEDIAN) / normalQuantile(0.99)
  let below = 0
  return SLICES.flatMap(([count, share]) => Array<number>(count).fill(share)).map((share) => {
    below += share
    const delayMs = (p99Ms / P99_TO_MEDIAN) * Math.exp(sigma * normalQuantile(below - share / 2))
    return { delayMs: Math.round(delayMs), share }
  })
}

/** Returns how exact a lost share is: half of the slice that it ends in. */
export function lossPrecision(lost: number): number {
  let slower = 0
  const slice = SLICES.toReversed().find(([count, share]) => lost <= (slower += count * share)) ?? SLICES[0]
  return slice[1] / 2
}
