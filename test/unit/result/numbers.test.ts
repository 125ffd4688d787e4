import { expect, it } from 'vitest'
import { atPrecision } from '@shared/result/facts/recovery'
import { count, duration, moment, rate, share } from '@shared/result/words/numbers'
import type { Goodput } from '@shared/run/figures/goodput'

it('durations have their unit and only significant digits', () => {
  expect([0, 0.31, 1.42, 31.8, 310, 999.4, 2_604, 12_400, 60_000, 125_000, -20, -4_850, null].map(duration)).toEqual([
    '0 ms',
    '0.31 ms',
    '1.42 ms',
    '31.8 ms',
    '310 ms',
    '999 ms',
    '2.60 s',
    '12.4 s',
    '60 s',
    '2:05 min',
    '−20 ms',
    '−4.85 s',
    '–',
  ])
  expect([17_020, -250, null].map(moment)).toEqual(['17.02 s', '−0.25 s', '–'])
})

it('a ratio below 1 is never rounded up to 100 %', () => {
  expect([1, 0.99999, 0.9999999, 0.9931, 0, null].map(share)).toEqual([
    '100 %',
    '99.9990 %',
    '99.9999 %',
    '99.31 %',
    '0.00 %',
    '–',
  ])
})

it('counts and rates have separators', () => {
  expect([count(11_003), rate(1_234.56), rate(38.25)]).toEqual(['11,003', '1,235/s', '38.3/s'])
})

it('a recovery time has no digit smaller than the interval between requests, and is rounded up', () => {
  const at = (ms: number, perS: number) => atPrecision(ms, { goodput: { asked_per_s: perS } as Goodput })
  expect([254.2, 1_254.2, 12_345.6].map((ms) => at(ms, 200))).toEqual([255, 1_255, 12_346])
  expect([254.2, 1_254.2].map((ms) => at(ms, 50))).toEqual([260, 1_260])
  expect([254.2, 1_254.2].map((ms) => at(ms, 5))).toEqual([300, 1_300])
})
