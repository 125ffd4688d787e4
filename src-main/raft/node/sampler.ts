/**
 * Reports the node's state at a fixed interval: role and log, resource use, delays of the event loop and the disk, and
 * the links. Its timer also serves other regular checks.
 */
import type { InnerSample } from '@shared/run/records/event'
import type { Clocks } from './clocks'
import type { Driver } from './driver'
import { PING_TICK_MS as BEAT_MS, type Transport } from './peers/transport'
import type { NodeConfig } from './protocol'
import type { Snapshotter } from './snapshots/snapshotter'
import type { Wal } from './storage/wal'

const SAMPLE_MS = 200
/** Adaptive timers follow the links at this interval, whatever the sampling interval. Other timers don't need it. */
const ROUND_TRIPS_MS = 200
/** Memory is read less often: it comes from a system file, and reading it costs as much as the rest of a sample. */
const MEMORY_MS = 1_000

export class Sampler {
  /**
   * `loopLagMsMax`: longest delay of the event loop since the last sample, which is how late a tick came. It lacks the
   * part of the delay before the tick was due.
   */
  private readonly measured = { rssBytes: 0, loopLagMsMax: 0, fsyncs: 0, fsyncMsMax: 0, fsyncMsSum: 0 }

  constructor(
    private readonly id: string,
    private readonly boot: string,
    private readonly clocks: Clocks,
    private readonly driver: Driver,
    private readonly wal: Wal,
    private readonly transport: Transport,
    private readonly snapshotter: Snapshotter,
    private readonly config: Pick<NodeConfig, 'sampleEveryMs' | 'raft'>,
    private readonly onSample: (sample: InnerSample) => void,
  ) {}

  start(): void {
    const { raft, sampleEveryMs = SAMPLE_MS } = this.config
    const nowMs = this.clocks.truth.nowMs()
    const [sample, memory, roundTrips] = [
      new Interval(sampleEveryMs, nowMs),
      new Interval(MEMORY_MS, -Infinity),
      new Interval(ROUND_TRIPS_MS, nowMs),
    ]
    let lastBeatMs = nowMs
    const beat = (): void => {
      this.driver.beat()
      this.snapshotter.check()
      const atMs = this.clocks.truth.nowMs()
      this.measured.loopLagMsMax = Math.max(this.measured.loopLagMsMax, atMs - lastBeatMs - BEAT_MS)
      lastBeatMs = atMs
      if (raft.timers?.kind === 'adaptive' && roundTrips.isDue(atMs))
        this.driver.observeRoundTrips(this.transport.state())
      if (!sample.isDue(atMs)) return
      if (memory.isDue(atMs)) this.measured.rssBytes = process.memoryUsage.rss()
      this.onSample(this.take())
    }
    this.transport.onPingTick = beat
  }

  stop(): void {
    this.transport.onPingTick = () => undefined
  }

  synced(durationMs: number): void {
    this.measured.fsyncs++
    this.measured.fsyncMsSum += durationMs
    this.measured.fsyncMsMax = Math.max(this.measured.fsyncMsMax, durationMs)
  }

  private take(): InnerSample {
    const { role, term, leader, commit, applied, last, durable } = this.driver.status()
    const { user, system } = process.cpuUsage()
    const links = this.transport.state()
    const { truth, monotonic, timers } = this.clocks
    const atNs = truth.nowNs()
    const sample: InnerSample = {
      atNs,
      node: this.id,
      boot: this.boot,
      role,
      term,
      leader,
      commit,
      applied,
      last,
      durable,
      cpuMs: (user + system) / 1000,
      ...this.measured,
      fsyncPendingMs: this.wal.pendingMs(),
      wallMs: this.clocks.wallMs(),
      monotonicNs: monotonic.at(atNs),
      timersNs: timers.at(atNs),
      pending: this.driver.writes.size,
      links: links.map(({ peer, connected, rttMs, sent, received, lastReceivedMs, gaps, duplicates, overtaken }) => ({
        peer,
        connected,
        rttMs,
        readings: this.transport.takeReadings(peer),
        sent,
        received,
        gaps,
        duplicates,
        overtaken,
        lastReceivedNs: lastReceivedMs === null ? null : monotonic.trueNs(lastReceivedMs),
      })),
    }
    this.measured.fsyncMsMax = this.measured.loopLagMsMax = 0
    return sample
  }
}

/** Something that is due periodically, rounded to the nearest tick. */
class Interval {
  private dueMs: number

  constructor(
    private readonly periodMs: number,
    nowMs: number,
  ) {
    this.dueMs = nowMs + periodMs
  }

  isDue(nowMs: number): boolean {
    if (nowMs < this.dueMs - BEAT_MS / 2) return false
    this.dueMs = Math.max(this.dueMs, nowMs - BEAT_MS / 2) + this.periodMs
    return true
  }
}
