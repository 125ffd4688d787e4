/** Measures how long the event loop of this process was blocked. The engine uses it too. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { longestLagMs } from '@shared/stats/loop-lag'

const TICK_MS = 20

export class LoopLag {
  private readonly ticks = monitorEventLoopDelay({ resolution: TICK_MS })
  private resetMs = performance.now()

  start(): void {
    this.ticks.enable()
    this.reset()
  }

  stop(): void {
    this.ticks.disable()
  }

  /** @returns the longest delay since the last call, including one in progress */
  takeMsMax(): number {
    const lagMs = longestLagMs(this.ticks, performance.now() - this.resetMs, TICK_MS)
    this.reset()
    return lagMs
  }

  private reset(): void {
    this.ticks.reset()
    this.resetMs = performance.now()
  }
}
