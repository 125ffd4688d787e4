/**
 * A synthetic run whose results can be calculated by hand: 100 requests per second at constant intervals, answered
 * after 2 ms, five nodes, n1 leads term 1 from the start. Times in ms since load start; load starts 1 s after the
 * origin.
 */
import type { Expectation, Plan, TimelineEntry } from '@shared/plan/plan'
import type { QuorumAck, RunEvent } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import type { FaultStage, Role } from '@shared/vocabulary/runs'
import type { RunClosing, RunRecords } from '../../../src-main/store/records'
import { defaultValues } from '../plan/default-values'
import { validPlan } from '../plan/valid-plan'

export const LOAD_START_MS = 1_000
/** 5 s warm-up, 10 s baseline, 20 s faults, 15 s recovery */
export const TOTAL_MS = 50_000
export const RATE_PER_S = 100

/** since load start → ns since the origin */
export const atNs = (ms: number): number => (ms + LOAD_START_MS) * 1e6

export function crash(id: string, atMs: number, forMs: number | null = 5_000): TimelineEntry {
  return {
    id,
    entry: id,
    when: null,
    repeat: null,
    phase: 'faults',
    atMs,
    forMs,
    target: { text: 'leader', kind: 'leader' },
    fault: 'crash',
    values: defaultValues('crash'),
  }
}

export function expectation(
  metric: Expectation['metric'],
  is: string,
  value: number | string,
  more: Partial<Expectation> = {},
): Expectation {
  const relation = is.split(' ')[0] as Expectation['relation']
  return {
    metric,
    slo: null,
    fault: null,
    during: null,
    phase: null,
    op: null,
    group: null,
    link: null,
    is,
    relation,
    value,
    ...more,
  }
}

/** Everything that the text doesn't name has its default. */
const PLAN = validPlan(`
faultline: 1
title: Made up
seed: 1
load: { rate: ${RATE_PER_S}/s, arrivals: constant, mix: { put: 100 }, keys: 10, valueSize: 64B }
phases: { warmup: 5s, baseline: 10s, faults: 20s, recovery: 15s }
`)

export const plan = (more: Partial<Plan> = {}): Plan => ({ ...PLAN, ...more })

/**
 * Puts at constant intervals with consistent index, prior and value. `change` can override an operation, or leave it
 * out with null.
 */
export function load(
  change: (operation: OperationRecord, ms: number) => Partial<OperationRecord> | null = () => ({}),
  untilMs = TOTAL_MS,
  ratePerS = RATE_PER_S,
): OperationRecord[] {
  const intervalMs = 1_000 / ratePerS
  const last = new Map<string, string>()
  const operations: OperationRecord[] = []
  for (let i = 0; i * intervalMs < untilMs; i++) {
    const [intended, key, value] = [Math.round(i * intervalMs * 1e6), `k${i % 10}`, `v${i}`]
    const operation: OperationRecord = {
      client: `c${i % 4}`,
      key,
      op: 'put',
      value,
      outcome: 'ok',
      index: i + 2,
      prior: last.get(key) ?? null,
      intended_ns: intended,
      start_ns: intended,
      end_ns: intended + 2e6,
      settled_ns: intended + 2e6,
      censored: false,
      checked: true,
      node: 'n1',
      attempts: 1,
    }
    const changed = change(operation, i * intervalMs)
    if (changed === null) continue
    operations.push({ ...operation, ...changed })
    if ((changed.outcome ?? 'ok') === 'ok') last.set(key, value)
  }
  return operations
}

/** An immediate refusal: the operation had no effect. */
export const REFUSED: Partial<OperationRecord> = { outcome: 'fail', index: undefined, prior: undefined, error: '503' }

/** A timeout, which settles at the deadline, 4 s after the start. */
export const timedOut = (ms: number): Partial<OperationRecord> => ({
  outcome: 'unknown',
  index: undefined,
  prior: undefined,
  end_ns: null,
  settled_ns: (ms + 4_000) * 1e6,
  censored: true,
})

export function fault(
  id: string,
  stages: Partial<Record<FaultStage, number>>,
  targets = ['n1'],
  kind: TimelineEntry['fault'] = 'crash',
): RunEvent[] {
  return Object.entries(stages).map(([stage, ms]) => ({
    kind: 'fault',
    atNs: atNs(ms),
    id,
    fault: kind,
    stage: stage as FaultStage,
    targets,
  }))
}

export function role(ms: number, node: string, as: Role, term: number, leader: string | null = null): RunEvent {
  return { kind: 'role', atNs: atNs(ms), node, role: as, term, leader }
}

/** Quorum acknowledgements of a leader, every 50 ms from `fromMs` to `toMs`, both included. */
export function acks(node: string, term: number, fromMs: number, toMs: number): QuorumAck[] {
  return Array.from({ length: Math.floor((toMs - fromMs) / 50) + 1 }, (_, i) => ({
    node,
    term,
    sentNs: atNs(fromMs + i * 50 - 1),
    atNs: atNs(fromMs + i * 50),
  }))
}

export const STARTED: RunEvent[] = ['n1', 'n2', 'n3', 'n4', 'n5'].map((node, i) => ({
  kind: 'node-started',
  atNs: 1e6,
  node,
  pid: 100 + i,
}))

export function records(
  parts: { events?: RunEvent[]; closing?: Partial<RunClosing> | null } & Partial<
    Omit<RunRecords, 'events' | 'closing'>
  > = {},
): RunRecords {
  const { events = [role(-500, 'n1', 'leader', 1, 'n1')], closing = {}, ...rest } = parts
  return {
    header: {
      run: 'r1',
      title: 'Made up',
      planText: 'faultline: 1',
      planSha256: 'ab',
      seed: 1,
      startedWallMs: 0,
      host: { os: 'x', cpu: 'x', cores: 2, node: '24', toxiproxy: '2.12.0', raft: '1' },
      version: '0',
      lab: '/lab',
    },
    closing:
      closing === null
        ? null
        : {
            end: 'COMPLETED',
            stoppedBy: null,
            invalid: [],
            notSent: 0,
            loadStartNs: atNs(0),
            endedNs: atNs(TOTAL_MS + 1_000),
            ...closing,
          },
    events: [...STARTED, ...events].sort((a, b) => a.atNs - b.atNs),
    acks: acks('n1', 1, 0, TOTAL_MS),
    nodeSamples: [],
    labSamples: [],
    probes: [],
    calls: [],
    traffic: [],
    intervals: [],
    operations: load(),
    ...rest,
  }
}
