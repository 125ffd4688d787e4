/**
 * A run's records with every time in milliseconds since load start.
 *
 * The store keeps events and samples in nanoseconds since the run's origin, and operations in nanoseconds since load
 * start. `timedRun` converts both once, so the rest of the judge compares times directly.
 */
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan, PlanPhase } from '@shared/plan/plan'
import { phaseTimes, planDurationMs } from '@shared/plan/time/phases'
import { warmedUp } from '@shared/plan/time/until-steady'
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { CheckReading } from '@shared/run/records/check-reading'
import type {
  InnerSample,
  LabSample,
  LinkSample,
  LoadInterval,
  NodeSample,
  ProbeReading,
  QuorumAck,
  RunEvent,
} from '@shared/run/records/event'
import { groupedByKey, isOfRegister, type OperationsByKey, type RegisterRecord } from '@shared/run/records/operation'
import type { WarmUp } from '@shared/run/records/warm-up'
import { ranElsewhere } from '@shared/run/report'
import type { LongRecords, RunClosing, RunHeader } from '../store/records'
import { recoveryBinMs } from './bins'
import type { Interval } from './intervals'
import { type Request, requestReader } from './requests'

/** A record with `atMs` (since load start) in place of `atNs` (since the run's origin). */
type Timed<T> = T extends { atNs: number } ? Omit<T, 'atNs'> & { atMs: number } : never

export type TimedEvent = Timed<RunEvent>
export type TimedAck = Timed<Omit<QuorumAck, 'sentNs'>>
export type TimedProbe = Timed<ProbeReading>
export type TimedCall = Timed<LinkCall>
export type TimedTraffic = Timed<LinkTraffic>
export type TimedLabSample = Timed<LabSample>

type AnySample = NodeSample & Partial<InnerSample>

export interface TimedNodeSample extends Timed<Omit<AnySample, 'links' | 'monotonicNs' | 'timersNs'>> {
  links: TimedLinkSample[]
}

export interface TimedLinkSample extends Omit<LinkSample, 'lastReceivedNs' | 'readNs'> {
  /** time since the last message from the peer; null = none so far */
  silentMs: number | null
}

export interface TimedRun {
  header: RunHeader
  /** null: the run was killed before it could end */
  closing: Omit<RunClosing, 'loadStartNs' | 'endedNs'> | null
  /** false: load never started. Then all times count from the run's origin, and nothing was measured. */
  hasLoad: boolean
  /** Unix time in ms; null: load never started */
  loadStartWallMs: number | null
  /**
   * The planned load phases, cut at `horizonMs`: `until recovered` ends with the event `recovered`. A request belongs
   * to the phase in which it was due.
   */
  phases: Record<PlanPhase, Interval>
  /** baseline + faults + recovery: the time that the report's figures cover */
  measured: Interval
  /** The last moment at which the records can say anything about the service. */
  horizonMs: number
  /** When the run ended, clean-up included. For a killed run, the time of its last record. */
  endedMs: number
  /** ascending */
  events: TimedEvent[]
  acks: TimedAck[]
  nodeSamples: TimedNodeSample[]
  labSamples: TimedLabSample[]
  probes: TimedProbe[]
  intervals: LoadInterval[]
  /** between services, in the order in which they ended; read again each time, because a long run has millions */
  calls: Iterable<TimedCall>
  traffic: TimedTraffic[]
  /** as recorded */
  readings: readonly CheckReading[]
  /** one for each operation, in the same order */
  requests: Request[]
  /** As recorded, in integer nanoseconds since load start: the linearizability search needs exact order. */
  operations: OperationsByKey<RegisterRecord>
}

const NS_PER_MS = 1e6

export const warmUpOf = ({ events }: Pick<LongRecords, 'events'>): WarmUp | undefined =>
  events.find((event) => event.kind === 'warmed-up')?.warmUp

/** Returns the plan with the warm-up and the rates that the run had. */
export function planAsRun(records: LongRecords, plan: Plan): Plan {
  // The event decides, because a playground that is stopped in its warm-up is stored with a fixed one.
  const warmUp = warmUpOf(records)
  if (warmUp) return warmedUp(plan, warmUp)
  const { steadyWithinMs } = plan.phases
  const isKilledInWarmUp = steadyWithinMs !== undefined && !ranElsewhere(records.header)
  return isKilledInWarmUp ? warmedUp(plan, { ms: steadyWithinMs, rates: {} }) : plan
}

/** @param plan see `planAsRun` */
export function timedRun(records: LongRecords, plan: Plan): TimedRun {
  const { header, closing, intervals, operations } = records
  const loadStartNs = closing?.loadStartNs ?? records.events.find((event) => event.kind === 'load-start')?.atNs ?? null
  const toMs = (atNs: number): number => (atNs - (loadStartNs ?? 0)) / NS_PER_MS
  const timed = <T extends { atNs: number }>({ atNs, ...rest }: T) =>
    ({ ...rest, atMs: toMs(atNs) }) as unknown as Timed<T>

  const requests = Array.from(operations, requestReader(plan, ranElsewhere(header)))
  const events = withEarliestLeaders(
    records.events.map((event) => timed(event)),
    requests,
  )
  const acks = records.acks.map(({ node, term, atNs }) => ({ node, term, atMs: toMs(atNs) }))
  const nodeSamples = records.nodeSamples.map(
    ({ monotonicNs: _monotonicNs, timersNs: _timersNs, ...sample }: AnySample) => ({
      ...timed(sample),
      links: sample.links.map(({ lastReceivedNs, readNs = sample.atNs, ...link }) => ({
        ...link,
        silentMs: lastReceivedNs === null ? null : Math.max(0, (readNs - lastReceivedNs) / NS_PER_MS),
      })),
    }),
  )

  const lastRecordMs = Math.max(toMs(0), ...[events, acks, nodeSamples].map((kind) => kind.at(-1)?.atMs ?? -Infinity))
  const endedMs = closing === null ? Math.max(lastRecordMs, latest(requests, 'settledMs'), 0) : toMs(closing.endedNs)
  const loadEndMs = events.find(({ kind }) => kind === 'recovered' || kind === 'load-end')?.atMs ?? Infinity
  // After the last request (plus one bin of the recovery search) the records say nothing about the service, even if the
  // engine ran on. After the end of load the engine cleans up.
  const lastDueMs = latest(requests, 'dueMs') + recoveryBinMs(totalRatePerS(plan))
  const hasRequests = loadStartNs !== null && requests.length > 0
  // The load goes on for a moment after a warm-up that ends the run.
  const hasOnlyWarmUp = warmUpOf(records) !== undefined && !events.some(isAfterWarmUp)
  const plannedMs = hasOnlyWarmUp ? plan.phases.warmupMs : planDurationMs(plan)
  const horizonMs = hasRequests ? Math.min(plannedMs, endedMs, loadEndMs, lastDueMs) : 0
  const cut = ({ fromMs, toMs: endMs }: Interval): Interval => ({
    fromMs: Math.min(fromMs, horizonMs),
    toMs: Math.min(endMs, horizonMs),
  })

  return {
    header,
    closing: closing && {
      end: closing.end,
      stoppedBy: closing.stoppedBy,
      invalid: closing.invalid,
      notSent: closing.notSent,
    },
    hasLoad: loadStartNs !== null,
    loadStartWallMs: loadStartNs === null ? null : header.startedWallMs + loadStartNs / NS_PER_MS,
    // The generator sends requests by the plan, so these boundaries are exact. The engine's own phase events come some
    // milliseconds later.
    phases: Object.fromEntries(phaseTimes(plan).map((times) => [times.phase, cut(times)])) as TimedRun['phases'],
    measured: cut({ fromMs: plan.phases.warmupMs, toMs: planDurationMs(plan) }),
    horizonMs,
    endedMs,
    events,
    acks,
    nodeSamples,
    labSamples: records.labSamples.map((sample) => timed(sample)),
    probes: records.probes.map((reading) => timed(reading)),
    intervals,
    calls: {
      *[Symbol.iterator]() {
        for (const call of records.calls) yield timed(call)
      },
    },
    traffic: records.traffic.map((reading) => timed(reading)),
    readings: records.readings ?? [],
    requests,
    operations: operations.byKey?.() ?? groupedByKey([...operations].filter(isOfRegister)),
  }
}

const isAfterWarmUp = (event: TimedEvent): boolean => event.kind === 'phase' && event.phase === 'baseline'

/**
 * Moves a new leader that a poll found to the first write that was acknowledged since the previous poll, other than by
 * the old leader. Clients can notice a new leader before the engine does.
 */
function withEarliestLeaders(events: readonly TimedEvent[], requests: readonly Request[]): TimedEvent[] {
  let leader: string | null = null
  const moved = events.map((event) => {
    if (event.kind !== 'role' || event.role !== 'leader' || !event.poll?.isChange) return event
    const [old, afterMs] = [leader, event.atMs - event.poll.sinceMs]
    leader = event.node
    let { atMs } = event
    for (const { isRead, outcome, node, settledMs } of requests) {
      const isProof = !isRead && outcome === 'ok' && node !== old
      if (isProof && settledMs > afterMs) atMs = Math.min(atMs, settledMs)
    }
    return { ...event, atMs }
  })
  return leader === null ? moved : moved.sort((a, b) => a.atMs - b.atMs)
}

/** Returns −∞ for an empty list. A loop, because a spread of 100,000 arguments overflows the stack. */
function latest(requests: readonly Request[], time: 'dueMs' | 'settledMs'): number {
  let latestMs = -Infinity
  for (const request of requests) latestMs = Math.max(latestMs, request[time])
  return latestMs
}
