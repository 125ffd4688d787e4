/** One life of a simulated node process: the host that its parts use. It can be killed and frozen. */
import type { Clock, Files, NodeHost, Network, TimerHandle, HostTimers } from '../node/host'
import type { EventQueue } from './event-queue'

/**
 * In the order in which an event loop serves them after the process was frozen. The thread that writes a file was
 * frozen, too.
 */
const SOURCES = ['socket', 'immediate', 'timer', 'file'] as const
export type WakeSource = (typeof SOURCES)[number]

interface VirtualTimer {
  /** null once it was canceled */
  run: (() => void) | null
}

export class SimulatedProcess implements NodeHost {
  readonly files: Files
  readonly network: Network
  readonly timers: HostTimers
  readonly clock: Clock
  isDead = false
  /** when the process last continued after a freeze */
  thawedMs = -Infinity
  /** what has happened while the process is frozen; null if it runs */
  private missed: { source: WakeSource; run: () => void }[] | null = null

  constructor(
    readonly node: string,
    readonly queue: EventQueue,
    disk: { filesOf(process: SimulatedProcess): Files },
    network: { of(process: SimulatedProcess): Network },
    readonly random: () => number,
  ) {
    this.files = disk.filesOf(this)
    this.network = network.of(this)
    this.clock = { nowMs: () => queue.nowMs, nowNs: () => Math.round(queue.nowMs * 1e6), realMs: (ms) => ms }
    this.timers = {
      setTimeout: (run, ms) => this.arm({ run }, ms, false),
      setInterval: (run, ms) => this.arm({ run }, ms, true),
      clearTimeout: cancel,
      clearInterval: cancel,
      setImmediate: (run) => queue.after(0, () => this.serve('immediate', run)),
    }
  }

  get isFrozen(): boolean {
    return this.missed !== null
  }

  /** Runs `run` now, or after the thaw if the process is frozen; never if it is dead. */
  serve(source: WakeSource, run: () => void): void {
    if (this.isDead) return
    this.queue.hasServed = true
    if (this.missed === null) run()
    else this.missed.push({ source, run })
  }

  /** SIGSTOP, and SIGCONT after `ms`. */
  freeze(ms: number): void {
    this.missed ??= []
    this.queue.after(ms, () => this.thaw())
  }

  /** SIGCONT */
  thaw(): void {
    const missed = this.missed ?? []
    this.missed = null
    this.thawedMs = this.queue.nowMs
    for (const source of SOURCES) {
      for (const one of missed) if (one.source === source) this.queue.after(0, () => this.serve(source, one.run))
    }
  }

  private arm(timer: VirtualTimer, ms: number, isRepeated: boolean): TimerHandle {
    this.queue.after(Math.max(1, ms), () => {
      if (timer.run === null || this.isDead) return
      this.serve('timer', () => {
        if (timer.run === null) return
        timer.run()
        if (isRepeated) this.arm(timer, ms, true)
      })
    })
    return timer
  }
}

function cancel(timer: TimerHandle): void {
  ;(timer as VirtualTimer).run = null
}
