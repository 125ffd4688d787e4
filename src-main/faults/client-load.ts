/**
 * The configured and the measured load of each client group. The load generator reports its counts of due requests five
 * times a second.
 */
import type { LoadSettings } from '@shared/plan/plan'
import type { LoadChange } from '@shared/plan/load/load-change'
import type { GroupReading, WorkloadReport } from '../load/protocol'

/** Sends orders to the load generator. */
export interface LoadOrders {
  /**
   * Changes the load of a group for a fault, or ends the fault's change if `change` is null. Resolves when the change
   * is in effect.
   */
  change(group: string, id: string, change: LoadChange | null): Promise<void>
}

/** Counts of a group that only grow. */
const counts = ['intended', 'toFirstKey', 'values', 'valueBytes', 'waited', 'pacedBytes', 'pacedMs'] as const
type Count = (typeof counts)[number]

/** What a group did between two consecutive readings: the increase of each count, and the other values at the end. */
export interface LoadSpan extends GroupReading {
  fromNs: number
  toNs: number
}

/** Ten minutes. */
const SPANS_MAX = 3_000

export class ClientLoad {
  /** the load has ended: no more requests are sent */
  isOver = false
  private readonly groups: Map<
    string,
    { settings: LoadSettings; last: { atNs: number; reading: GroupReading } | null; spans: LoadSpan[] }
  >

  /** @param loads the client groups of the plan */
  constructor(loads: readonly LoadSettings[]) {
    this.groups = new Map(loads.map((settings) => [settings.name, { settings, last: null, spans: [] }]))
  }

  /** @param loadStartNs ns since the run's origin */
  record(
    { atNs, groups }: Pick<Extract<WorkloadReport, { type: 'batch' }>, 'atNs' | 'groups'>,
    loadStartNs: number,
  ): void {
    for (const reading of groups) {
      const group = this.group(reading.name)
      const now = { atNs: loadStartNs + atNs, reading }
      // Batches of the same moment repeat the same counts.
      if (group.last && now.atNs > group.last.atNs) group.spans.push(spanBetween(group.last, now))
      if (group.spans.length > SPANS_MAX) group.spans.shift()
      group.last = now
    }
  }

  /** Takes over the rates that the warm-up has found. */
  configure(loads: readonly LoadSettings[]): void {
    for (const settings of loads) this.group(settings.name).settings = settings
  }

  configured(group: string): LoadSettings {
    return this.group(group).settings
  }

  /** Returns the spans that begin at a moment or later, oldest first. */
  spans(group: string, since: number): LoadSpan[] {
    return this.group(group).spans.filter(({ fromNs }) => fromNs >= since)
  }

  private group(name: string) {
    const group = this.groups.get(name)
    if (!group) throw new Error(`there is no client group ${name}`)
    return group
  }
}

function spanBetween(
  before: { atNs: number; reading: GroupReading },
  now: { atNs: number; reading: GroupReading },
): LoadSpan {
  const increases = Object.fromEntries(counts.map((count) => [count, now.reading[count] - before.reading[count]]))
  return { ...now.reading, ...increases, fromNs: before.atNs, toNs: now.atNs }
}

export const sumOf = (spans: readonly LoadSpan[], count: Count): number =>
  spans.reduce((sum, span) => sum + span[count], 0)
export const secondsOf = (spans: readonly LoadSpan[]): number =>
  spans.reduce((sum, { fromNs, toNs }) => sum + (toNs - fromNs) / 1e9, 0)
