/**
 * Samples Faultline's own processes once a second: CPU, memory, delays of the event loop, and whether the computer was
 * suspended.
 */
import type { LabSample } from '@shared/run/records/event'
import { SUSPENDED_LIMIT_MS } from '../judge/fidelity'
import { usageOf } from '../lab/platform'
import { LoopLag } from '../load/loop-lag'
import type { RunClock } from '../lab/processes/clock'

const EVERY_MS = 1_000

export interface MonitorListener {
  sample(sample: LabSample): void
  /** reported at once; the judge also finds it in the samples */
  suspended(skewMs: number): void
}

export class ProcessMonitor {
  private readonly loopLag = new LoopLag()
  private readonly timer: NodeJS.Timeout
  private skewMs: number
  /** by process: its longest stall since the last sample */
  private readonly stallsMs = new Map<string, number>()

  /** @param others returns the pids of the other processes; called for each sample, because they may be restarted */
  constructor(
    private readonly clock: RunClock,
    private readonly others: () => Record<string, number | null>,
    private readonly listener: MonitorListener,
  ) {
    this.skewMs = clock.skewMs()
    this.loopLag.start()
    this.timer = setInterval(() => this.sample(), EVERY_MS)
  }

  stop(): void {
    clearInterval(this.timer)
    this.loopLag.stop()
  }

  /** Records what another process reports about itself. */
  stalled(process: string, ms: number): void {
    this.stallsMs.set(process, Math.max(ms, this.stallsMs.get(process) ?? 0))
  }

  private sample(): void {
    const atNs = this.clock.nowNs()
    const { user, system } = process.cpuUsage()
    const skewMs = this.clock.skewMs()
    const loopLagMsMax = this.loopLag.takeMsMax()
    this.listener.sample({
      atNs,
      process: 'engine',
      cpuMs: (user + system) / 1000,
      rssBytes: process.memoryUsage.rss(),
      loopLagMsMax,
      skewMs,
    })
    for (const [name, pid] of Object.entries(this.others())) {
      const usage = pid === null ? null : usageOf(pid)
      if (usage) this.listener.sample({ atNs, process: name, ...usage, loopLagMsMax: this.stallsMs.get(name) ?? null })
    }
    this.stallsMs.clear()
    if (Math.abs(skewMs - this.skewMs) > SUSPENDED_LIMIT_MS) this.listener.suspended(skewMs - this.skewMs)
    this.skewMs = skewMs
  }
}
