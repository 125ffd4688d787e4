/** Repeats probes until they are released, and keeps their readings. Both rate and memory are bounded. */
import { setTimeout as delay } from 'node:timers/promises'

export type ProbeFailure = 'refused' | 'reset' | 'closed' | 'timeout'
export type Outcome = { value: number } | { failure: ProbeFailure }

export interface ProberReading {
  target: string
  /** when the probe began, ns since the origin */
  atNs: number
  /** meaning and unit depend on the probe; null = the probe failed */
  value: number | null
  failure: ProbeFailure | null
}

/** Adds a reading before the probe ends. `atNs` is in ns since the run's origin. */
export type AddReading = (atNs: number, value: number) => void

export interface Probe {
  /** what it measures: a link `n1->n2`, a client path `client-n1`, or a node */
  target: string
  /** interval between two starts. It is longer while `atOnce` probes are unfinished */
  everyMs: number
  /** how many can run at the same time; default 1. Probes that take long need more, or there are too few readings */
  atOnce?: number
  /**
   * Runs the probe once. It has to end in bounded time, and at once when aborted. `note` is for probes with several
   * readings.
   */
  take(signal: AbortSignal, note: AddReading): Promise<Outcome>
}

const READINGS_MAX = 5_000

/** The probes that were started under one id. */
interface ProbeGroup {
  abort: AbortController
  readings: ProberReading[]
  /** probes that have not finished */
  unfinished: Set<{ target: string; atNs: number }>
  onReading: (reading: ProberReading) => void
}

export class Prober {
  private readonly groups = new Map<string, ProbeGroup>()

  constructor(private readonly nowNs: () => number) {}

  /** Starts probes under an id, and releases earlier ones with the same id. */
  start(id: string, probes: readonly Probe[], onReading: (reading: ProberReading) => void = () => undefined): void {
    this.release(id)
    const group: ProbeGroup = { abort: new AbortController(), readings: [], unfinished: new Set(), onReading }
    this.groups.set(id, group)
    for (const probe of probes) void this.repeat(probe, group)
  }

  /** Stops the probes of this id and drops their readings. */
  release(id: string): void {
    this.groups.get(id)?.abort.abort()
    this.groups.delete(id)
  }

  stop(): void {
    for (const id of this.groups.keys()) this.release(id)
  }

  /** Returns the readings of probes that began between two moments, oldest first. Empty for an unknown id. */
  readings(id: string, fromNs = 0, toNs = Infinity): ProberReading[] {
    return (this.groups.get(id)?.readings ?? []).filter(({ atNs }) => atNs >= fromNs && atNs < toNs)
  }

  /**
   * Returns how long the unfinished probes of a target have been running, in ms. Only those that began since `fromNs`.
   */
  waitingMs(id: string, target: string, fromNs: number): number[] {
    const unfinished = [...(this.groups.get(id)?.unfinished ?? [])].filter(
      (one) => one.target === target && one.atNs >= fromNs,
    )
    return unfinished.map(({ atNs }) => (this.nowNs() - atNs) / 1e6)
  }

  private async repeat(probe: Probe, group: ProbeGroup): Promise<void> {
    const { signal } = group.abort
    const unfinished = new Set<Promise<void>>()
    while (!signal.aborted) {
      const atNs = this.nowNs()
      const one = this.takeOne(probe, group, atNs).finally(() => unfinished.delete(one))
      unfinished.add(one)
      if (unfinished.size >= (probe.atOnce ?? 1)) await Promise.race(unfinished)
      const restMs = probe.everyMs - (this.nowNs() - atNs) / 1e6
      if (restMs > 0) await delay(restMs, undefined, { signal, ref: false }).catch(() => undefined) // aborted: the loop ends
    }
  }

  private async takeOne(
    probe: Probe,
    { abort: { signal }, readings, unfinished, onReading }: ProbeGroup,
    beganNs: number,
  ): Promise<void> {
    const keep = (atNs: number, outcome: Outcome): void => {
      const reading: ProberReading = { target: probe.target, atNs, value: null, failure: null, ...outcome }
      readings.push(reading)
      onReading(reading)
      if (readings.length > READINGS_MAX) readings.shift()
    }
    const own = { target: probe.target, atNs: beganNs }
    unfinished.add(own)
    const outcome = await probe.take(signal, (atNs, value) => keep(atNs, { value }))
    unfinished.delete(own)
    if (!signal.aborted) keep(beganNs, outcome)
  }
}
