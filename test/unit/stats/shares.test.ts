import { expect, it } from 'vitest'
import { shareInterval } from '@shared/result/studies/repeat-summary'

/** From SciPy 1.17: `binomtest(count, of).proportion_ci()`. */
it.each([
  [9, 10, 0.5549839, 0.9974714],
  [10, 10, 0.6915029, 1],
  [0, 10, 0, 0.3084971],
  [1, 1, 0.025, 1],
  [50, 100, 0.3983211, 0.6016789],
])('%i of %i has the same interval as in SciPy', (count, of, low, high) => {
  const interval = shareInterval(count, of)
  expect(interval.low).toBeCloseTo(low, 6)
  expect(interval.high).toBeCloseTo(high, 6)
})
