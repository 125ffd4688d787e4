/** When the data of a try is read, in virtual time. The data is the time at which its reading began. */
import { expect, it } from 'vitest'
import { QUIET_MS } from '../../../src-main/call-by-call/attempts/pace'
import { readWhenQuiet, type Watching } from '../../../src-main/call-by-call/attempts/quiet-reading'

const LIMIT_MS = 5_000

async function watched(callsMs: number[], readingMs: number, more: Partial<Watching<number>> = {}) {
  let nowMs = 0
  const watching: Watching<number> = {
    nowMs: () => nowMs,
    wait: async (ms) => void (nowMs += ms),
    look: async () => Math.max(0, ...callsMs.filter((atMs) => atMs <= nowMs)) + QUIET_MS,
    read: async () => (nowMs += readingMs) - readingMs,
    isFinal: () => true,
    readsEarly: true,
    ...more,
  }
  return { readMs: await readWhenQuiet(watching, () => nowMs > LIMIT_MS), endedMs: nowMs }
}

it('reads during the last silence, and still waits for all of it', async () => {
  expect(await watched([], 10)).toEqual({ readMs: 0, endedMs: QUIET_MS })
  expect(await watched([], 10, { readsEarly: false })).toEqual({ readMs: QUIET_MS, endedMs: QUIET_MS + 10 })
})

it('reads again after a call during a slow reading, even if the links have been quiet since', async () => {
  expect((await watched([5], 10 * QUIET_MS)).readMs).toBeGreaterThan(5)
})

it('reads until the data is final, also without calls', async () => {
  expect((await watched([], 10, { isFinal: (readMs) => readMs > 1_000 })).readMs).toBeGreaterThan(1_000)
})

it('returns nothing if a call keeps waiting', async () => {
  expect((await watched([], 10, { look: async () => Infinity })).readMs).toBeNull()
})
