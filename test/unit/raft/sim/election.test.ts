import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { median } from '@shared/stats/quantiles'
import {
  ELECTION_LIMIT_MS,
  type ElectionOptions,
  electionResult,
  electionTimes,
} from '../../../../src-main/raft/sim/election'
import { paperTimesMs } from '../../../bench/elections/paper'

const figure16: ElectionOptions = {
  nodes: 5,
  timeoutMs: [150, 300],
  broadcastMs: 15,
  trials: 300,
  seed: 42,
  logs: 'handicapped',
}

const resultOf = (options: ElectionOptions) => electionResult(options, electionTimes(options))

const page = readFileSync(new URL('../../../../resources/handbook/evidence/raft.md', import.meta.url), 'utf8')
/** Time for a request and its answer with which the simulation matches the paper, as in the handbook. */
const FITTED_BROADCAST_MS = Number(/^A broadcast time of \*\*([\d.]+) ms\*\*/m.exec(page)?.[1])

describe('elections in virtual time', () => {
  it('equal seeds give equal elections to the last bit, and another seed gives others', () => {
    const once = electionTimes(figure16)
    expect(electionTimes(figure16)).toEqual(once)
    expect(electionTimes({ ...figure16, seed: 43 }).sortedMs).not.toEqual(once.sortedMs)
  })

  it('more trials include the results of fewer trials', () => {
    const few = [...electionTimes({ ...figure16, trials: 100 }).sortedMs]
    const many = new Set(electionTimes(figure16).sortedMs)
    expect(few.filter((timeMs) => !many.has(timeMs))).toEqual([])
  })

  it('no node wins before the shortest timeout, a request and an answer are over', () => {
    // the crash comes at most T/2 after the heartbeat; heartbeat, request and answer travel at least 0.9 × B/2 each
    const fastestMs = 150 / 2 + 3 * 0.9 * 7.5
    const { sortedMs } = electionTimes({ ...figure16, trials: 2000 })
    expect(sortedMs[0]).toBeGreaterThanOrEqual(fastestMs)
    expect(sortedMs[0]).toBeLessThan(fastestMs + 30)
  })

  it('the crash comes at any time within half the shortest timeout after the heartbeat', () => {
    // with almost no network delay and no spread of timeouts, the result is 150 ms minus the time from heartbeat to
    // crash
    const { sortedMs } = electionTimes({ ...figure16, timeoutMs: [150, 150.4], broadcastMs: 0.001, trials: 2000 })
    expect(sortedMs[0]).toBeGreaterThan(75)
    expect(sortedMs[0]).toBeLessThan(76)
    const quarters = [0.25, 0.5, 0.75].map((q) => sortedMs[Math.floor(q * 2000)]!)
    for (const [i, expected] of [93.75, 112.5, 131.25].entries())
      expect(Math.abs(quarters[i]! - expected)).toBeLessThan(4)
    expect(sortedMs[1980]).toBeLessThan(151)
  })

  it('survivors that lack entries campaign without a chance, which takes time', () => {
    const handicapped = resultOf({ ...figure16, trials: 2000 })
    const equal = resultOf({ ...figure16, trials: 2000, logs: 'equal' })
    // the first of two eligible timers expires w/3 into the range, the first of four w/5: 20 ms later with w = 150
    expect(handicapped.mean_ms - equal.mean_ms).toBeGreaterThan(20)
    expect(handicapped.mean_ms - equal.mean_ms).toBeLessThan(45)
  })

  it.each([3, 4, 7])('a cluster of %i nodes also elects a leader', (nodes) => {
    expect(resultOf({ ...figure16, nodes, trials: 200 })).toMatchObject({ trials: 200, censored: 0 })
  })

  it.each([7.5, 15])(
    'with equal logs and B = %f ms, the mean is the closed form plus the delay of the heartbeat',
    (broadcastMs) => {
      const result = resultOf({ ...figure16, broadcastMs, trials: 4000, logs: 'equal' })
      expect(Math.abs(result.mean_ms - (result.closed_form_ms! + broadcastMs / 2))).toBeLessThan(4)
    },
  )

  it('elections with equal timeouts never end, because the same candidates compete again, and are censored at the limit', () => {
    const result = resultOf({ ...figure16, timeoutMs: [150, 150], trials: 2 })
    expect(result).toEqual({
      trials: 2,
      censored: 2,
      mean_ms: ELECTION_LIMIT_MS,
      p50_ms: ELECTION_LIMIT_MS,
      p90_ms: ELECTION_LIMIT_MS,
      p99_ms: ELECTION_LIMIT_MS,
      max_ms: ELECTION_LIMIT_MS,
      closed_form_ms: null,
    })
  })

  it('refuses invalid options', () => {
    const refused = [
      { nodes: 2 },
      { trials: 0 },
      { timeoutMs: [0, 300] },
      { timeoutMs: [300, 150] },
      { broadcastMs: -1 },
    ] as const
    for (const change of refused) expect(() => resultOf({ ...figure16, ...change })).toThrow(RangeError)
  })
})

describe('compared with figure 16 of the paper', () => {
  it.each([
    ['16a_randomness', [150, 175]],
    ['16a_randomness', [150, 200]],
    ['16a_randomness', [150, 300]],
    ['16b_scale', [12, 24]],
    ['16b_scale', [25, 50]],
    ['16b_scale', [50, 100]],
    ['16b_scale', [100, 200]],
    ['16b_scale', [150, 300]],
  ] as const)('%s %j: the fitted broadcast time gives the median within a tenth', (figure, timeoutMs) => {
    const paperMs = median(paperTimesMs({ panel: figure, timeoutMs }))!
    const { p50_ms } = resultOf({ ...figure16, timeoutMs, broadcastMs: FITTED_BROADCAST_MS, trials: 1000 })
    expect(Math.abs(p50_ms / paperMs - 1)).toBeLessThan(0.1)
  })

  it('the handbook shows the results of this core', () => {
    const rows = page.split('\n').map((row) => row.split('|').map((cell) => cell.trim()))
    for (const timeoutMs of [
      [150, 175],
      [150, 300],
      [12, 24],
      [100, 200],
    ] as const) {
      const [, , , , stated, , fitted] = rows.find(([, name]) => name === timeoutMs.join('–'))!
      for (const [broadcastMs, shown] of [
        [15, stated],
        [FITTED_BROADCAST_MS, fitted],
      ] as const) {
        const { p50_ms } = resultOf({ ...figure16, timeoutMs, broadcastMs, trials: 1000 })
        // Other random numbers in the core may change the results by this much. If they differ more, update the page.
        expect(Math.abs(p50_ms / Number(shown) - 1)).toBeLessThan(0.06)
      }
    }
  })

  it('more randomness ends split votes sooner, as in figure 16a', () => {
    const means = (
      [
        [150, 151],
        [150, 155],
        [150, 175],
        [150, 200],
      ] as const
    ).map((timeoutMs) => resultOf({ ...figure16, timeoutMs, broadcastMs: FITTED_BROADCAST_MS, trials: 200 }).mean_ms)
    expect(means).toEqual([...means].sort((a, b) => b - a))
  })
})
