import { describe, expect, it } from 'vitest'
import { parseStart } from '@shared/plan/expectations/condition'
import type { LiveMetric, StartCondition } from '@shared/plan/plan'
import { type RunConditions, untilMet } from '../../../src-main/run/conditions'

function condition(text: string): StartCondition {
  const read = parseStart(text)
  if (!read.ok) throw new Error(read.message)
  return { ...read.value, withinMs: null } as StartCondition
}

interface At {
  leads?: boolean
  value?: number | null
  halted?: boolean
}

/** A run whose state depends on the time. Time passes only during `pause`. */
function runWith(state: (ms: number) => At, electedMs: number[] = []): RunConditions {
  let nowMs = 0
  return {
    read: (_metric: LiveMetric) => state(nowMs).value ?? null,
    hasLeader: () => state(nowMs).leads ?? true,
    electedSince: (ms) => electedMs.some((atMs) => atMs >= ms && atMs <= nowMs),
    nowMs: () => nowMs,
    pause: async (ms) => void (nowMs += ms),
    isHalted: () => state(nowMs).halted ?? false,
  }
}

const begins = async (text: string, run: RunConditions, fromMs = 0, toMs = 10_000) =>
  (await untilMet(condition(text), fromMs, toMs, run))?.atMs ?? null

describe('a fault with `when`', () => {
  it('begins when its metric has met the condition for long enough without a break', async () => {
    const queue = (ms: number): At => ({ value: (ms >= 1_000 && ms < 1_500) || ms >= 2_000 ? 501 : 500 })
    expect(await begins('queue > 500', runWith(queue))).toBe(1_000)
    expect(await begins('queue > 500 for 1s', runWith(queue))).toBe(3_000)
    expect(await begins('queue > 501', runWith(queue))).toBeNull()
  })

  it('"leader elected" counts elections since its phase began, and needs a current leader', async () => {
    expect(
      await begins(
        'leader elected',
        runWith(() => ({}), [500]),
        1_000,
      ),
    ).toBeNull()
    expect(
      await begins(
        'leader elected',
        runWith(() => ({}), [500, 4_000]),
        1_000,
      ),
    ).toBe(4_000)
    expect(
      await begins(
        'leader elected',
        runWith((ms) => ({ leads: ms >= 5_000 }), [4_000]),
      ),
    ).toBe(5_000)
  })

  it('"leader lost" needs a leader first', async () => {
    expect(
      await begins(
        'leader lost',
        runWith(() => ({ leads: false })),
      ),
    ).toBeNull()
    expect(
      await begins(
        'leader lost',
        runWith((ms) => ({ leads: ms > 1_000 && ms < 2_000 })),
      ),
    ).toBe(2_000)
  })

  it('is given up when its time is over, and at once when the run is halted', async () => {
    const run = runWith((ms) => ({ value: 1, halted: ms >= 700 }))
    expect(await begins('queue > 500', run, 0, 500)).toBeNull()
    expect(run.nowMs()).toBe(500)
    expect(await begins('queue > 500', run)).toBeNull()
    expect(run.nowMs()).toBe(700)
  })
})
