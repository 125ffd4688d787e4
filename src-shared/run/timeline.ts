/** The timeline of a result: its phases, faults, node states, requests over time, and events. */
import type { Text } from '../languages/text'
import type { FaultFamily, NodeState, Phase } from '../vocabulary/runs'
import type { LinkSeries } from './figures/impact'
import type { AlertResult } from './figures/slo'
import type { EventDetails } from './records/event'

/** An interval with one state, in ms since load start. */
export interface Span<S extends string = string> {
  fromMs: number
  toMs: number
  state: S
  label?: Text
}

/** The timeline of a run, in ms since load start. The arrays in `bins` have one element per bin. */
export interface Timeline {
  fromMs: number
  toMs: number
  phases: { phase: Phase; fromMs: number; toMs: number }[]
  faults: {
    id: string
    fault: string
    family: FaultFamily
    targets: string[]
    /** planned and actual interval */
    planned: [number, number] | null
    effective: [number, number] | null
  }[]
  nodes: { id: string; spans: Span<NodeState>[] }[]
  /** intervals in which alerts fired; absent in models of earlier versions */
  alerts?: (Pick<AlertResult, 'slo' | 'rule' | 'severity'> & { objective?: number; fromMs: number; toMs: number })[]
  /** when the requests or calls that violate a declared check have ended; absent = none does */
  violations?: { check: string; count: number; fromMs: number; toMs: number }[]
  /** whether there was a leader acknowledged by a quorum; empty if no node of the system leads */
  leadership: Span<'led' | 'none'>[]
  /** the time after which an answer was late; absent = there was no limit, or an earlier version stored the result */
  timeLimitMs?: number | undefined
  bins: {
    widthMs: number
    startMs: number[]
    ok: number[]
    fail: number[]
    unknown: number[]
    /** of those ok, the requests that were good for the first objective; absent if that is no longer known */
    good?: number[]
    /** some requests that were ok but not good had a wrong value; otherwise all of them were late */
    hasWrongValues?: true
    /**
     * the others cover a sliding window of `availabilityWindowMs` that ends with the bin; null = no requests.
     * Availability is a ratio, 0…1
     */
    availability: (number | null)[]
    /** response times in ms of the requests that were ok */
    p50: (number | null)[]
    p99: (number | null)[]
    max: (number | null)[]
    /** response times of the others; absent if they are no longer known */
    failedP50?: (number | null)[]
    failedMax?: (number | null)[]
  }
  availabilityWindowMs: number
  /** only for services */
  links?: LinkSeries[]
  /** important events, oldest first, at most 1,000 */
  log: LogEntry[]
}

/** Whether a node was ever started. A spare that was not is left out of pictures, since it wasn't down either. */
export const hasRun = ({ spans }: Timeline['nodes'][number]): boolean => spans.some(({ state }) => state !== 'down')

/** Counts the requests of a bin that failed, or were not good for the first objective. */
export const countBadIn = ({ ok, good = ok, fail, unknown }: Timeline['bins'], bin: number): number =>
  fail[bin]! + unknown[bin]! + ok[bin]! - good[bin]!

/** An event of the log. Results of earlier versions have a sentence instead. */
export type LogEntry = { atMs: number } & ({ event: EventDetails } | { source: string; text: string })
