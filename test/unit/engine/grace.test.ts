/** How long a process may take from SIGTERM to its exit. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type ExitsWithin, GracePeriods } from '../../../src-main/cluster/grace'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const after = <T>(ms: number, value: T): Promise<T> => new Promise((resolve) => setTimeout(resolve, ms, value))

async function killOf(graceMs: number, exitMs: number, runEndMs: number) {
  const periods = new GracePeriods()
  const exit = after(exitMs, true)
  const exitsWithin: ExitsWithin = (ms) => Promise.race([exit, after(ms, false)])
  const kill = periods.of(graceMs)(exitsWithin)
  setTimeout(() => periods.shorten(), runEndMs)
  await vi.runAllTimersAsync()
  return kill
}

it.each([
  ['a process that exits in time is not killed', 30_000, 29_000, 60_000, null],
  ['one that takes longer is', 2_000, 3_000, 60_000, { reason: 'grace', afterMs: 2_000 }],
  ['the end of the run does not wait for a long grace', 30_000, 29_000, 8_000, { reason: 'run-end', afterMs: 8_000 }],
  ['it leaves a process five seconds', 30_000, 4_000, 1_000, null],
])('%s', async (_, graceMs, exitMs, runEndMs, kill) => {
  expect(await killOf(graceMs, exitMs, runEndMs)).toEqual(kill)
})
