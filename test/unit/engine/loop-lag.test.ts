import { setTimeout as delay } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { LoopLag } from '../../../src-main/load/loop-lag'

const STALL_MS = 120
/** error of the monitor, plus the delay of a busy computer */
const WITHIN_MS = 45

function stall(): void {
  const untilMs = performance.now() + STALL_MS
  while (performance.now() < untilMs);
}

it('every stall is reported, whether the lag is read before or after the timer catches up, or just before the stall', async () => {
  const lag = new LoopLag()
  lag.start()
  try {
    for (let i = 0; i < 8; i++) {
      await delay(30 + 3 * i)
      if (i % 2 === 0) lag.takeMsMax()
      stall()
      if (i % 4 >= 2) await delay(25)
      expect(lag.takeMsMax()).toBeGreaterThanOrEqual(STALL_MS - WITHIN_MS)
    }
  } finally {
    lag.stop()
  }
})
