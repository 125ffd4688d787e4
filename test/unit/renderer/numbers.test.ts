/** The formats of numbers. */
import { describe, expect, it } from 'vitest'
import { clock, duration, seconds, share } from '@shared/result/words/numbers'

describe('numbers', () => {
  it('show 100 % only for all', () => {
    expect([0.99999, 1, 0.9986, null].map(share)).toEqual(['99.9990 %', '100 %', '99.86 %', '–'])
  })
  it('have about three significant digits, and a dash if there is no value', () => {
    expect([0.42, 9.96, 31.8, 742, 999.7, 1_243, 12_400, 30_000, 125_000, null].map(duration)).toEqual([
      ...['0.42 ms', '9.96 ms', '31.8 ms', '742 ms', '1.00 s', '1.24 s', '12.4 s', '30 s', '2:05 min', '–'],
    ])
    expect([seconds(-600, 2), clock(59_600)]).toEqual(['−0.60 s', '1:00'])
  })
})
