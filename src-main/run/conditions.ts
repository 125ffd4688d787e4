/** Evaluates conditions on a run in progress: of guards, and of faults that start with `when`. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Guard, LiveMetric, StartCondition } from '@shared/plan/plan'
import { innerOf, type InnerSample, type QuorumAck, type RunEvent } from '@shared/run/records/event'
import { largest } from '@shared/stats/quantiles'
import { isMet } from '@shared/yaml/condition'
import { BIN_MS } from '@shared/run/live'
import type { Cluster } from '../cluster/cluster'
import type { NodeProcess } from '../cluster/node-process'
import type { RunClock } from '../lab/processes/clock'
import type { Halt } from './halt'
import type { LiveSource } from './live'
import type { LoadNow } from './live-load'

const say = message.lab.fault

/** The state of a run, as far as conditions need it. Times are in ms since load start. */
export interface RunConditions {
  /** current value of a metric; null = it has none now */
  read(metric: LiveMetric): number | null
  /** the ratio of failed requests, if this value is a latency that falls on one and so is no measured time */
  failuresBehind?(metric: LiveMetric, value: number): number | null
  /** whether a running node claims to be the leader */
  hasLeader(): boolean
  /** whether a leader was elected in a new term since this time */
  electedSince(ms: number): boolean
  nowMs(): number
  /** resolves after this time, or earlier when the run is halted */
  pause(ms: number): Promise<void>
  isHalted(): boolean
}

/** The load must have started. */
export function runConditions(run: {
  clock: RunClock
  halt: Halt
  source: LiveSource
  leaders: Leaders
  cluster: Cluster
}): RunConditions {
  const { clock, halt, source, leaders, cluster } = run
  const loadStartNs = source.loadStartNs!
  return {
    read: (metric) =>
      readings[metric]({
        nowNs: clock.nowNs(),
        load: source.load.now(),
        nodes: source.nodes,
        electedNs: leaders.electedSince(loadStartNs),
        lastAckNs: leaders.lastAckNs,
        reportEveryMs: source.plan.observe.everyMs,
      }),
    failuresBehind: (metric, value) => (metric.startsWith('latency.') ? source.load.failuresBehind(value) : null),
    hasLeader: () => cluster.leader() !== null,
    electedSince: (ms) => leaders.electedSince(loadStartNs + ms * 1e6).length > 0,
    nowMs: () => (clock.nowNs() - loadStartNs) / 1e6,
    pause: (ms) => halt.orAfter(ms),
    isHalted: () => halt.reason !== null,
  }
}

const CHECK_EVERY_MS = 50

/**
 * Waits until the `when` condition of a fault is met.
 *
 * @param fromMs start of the fault's phase, since load start; earlier events don't count
 * @param toMs latest time for the condition to be met
 * @returns when it was met (ms since load start) and the observation; null = it was not met in time, or the run was
 *   halted
 */
export async function untilMet(
  condition: StartCondition,
  fromMs: number,
  toMs: number,
  run: RunConditions,
): Promise<{ atMs: number; observed: Message } | null> {
  const held = new HeldCondition(condition.forMs)
  const check = checkOf(condition, fromMs, run)
  while (!run.isHalted()) {
    const atMs = run.nowMs()
    if (atMs >= toMs) return null
    const { isTrue, observed } = check()
    if (held.update(atMs, isTrue)) return { atMs, observed }
    await run.pause(Math.min(CHECK_EVERY_MS, toMs - atMs))
  }
  return null
}

type Check = () => { isTrue: boolean | null; observed: Message }

function checkOf(condition: StartCondition, fromMs: number, run: RunConditions): Check {
  switch (condition.kind) {
    case 'leader elected':
      return () => ({ isTrue: run.hasLeader() && run.electedSince(fromMs), observed: say.leaderElected })
    case 'leader lost': {
      let hadLeader = false
      return () => {
        const hasLeader = run.hasLeader()
        hadLeader ||= hasLeader
        return { isTrue: hadLeader && !hasLeader, observed: say.leaderLost }
      }
    }
    case 'metric':
      return () => {
        const value = run.read(condition.metric)
        const failed = value === null ? null : (run.failuresBehind?.(condition.metric, value) ?? null)
        return {
          isTrue: value === null ? null : isMet(condition, value),
          observed:
            failed === null
              ? say.metric(condition.metric, value === null ? null : Number(value.toPrecision(4)))
              : say.requestsFailed(Number((100 * failed).toPrecision(2))),
        }
      }
  }
}

/** A condition that must hold for some time before it counts. */
class HeldCondition {
  private sinceMs: number | null = null

  constructor(private readonly forMs: number) {}

  /**
   * @param isTrue whether the condition holds now; null = unknown, which neither counts nor restarts the time
   * @returns whether it has held long enough
   */
  update(nowMs: number, isTrue: boolean | null): boolean {
    if (isTrue === null) return false
    if (!isTrue) {
      this.sinceMs = null
      return false
    }
    this.sinceMs ??= nowMs
    return nowMs - this.sinceMs >= this.forMs
  }
}

/** Everything known at one moment. Times are in ns since the run's origin. */
export interface Moment {
  nowNs: number
  load: LoadNow
  nodes: readonly NodeProcess[]
  /** time of each election since load start, one for each term */
  electedNs: readonly number[]
  /** last heartbeat round of any leader that a quorum acknowledged; null = none yet */
  lastAckNs: number | null
  /** time between two reports of a node */
  reportEveryMs: number
}

const SECOND_NS = 1e9

/** Computes the value of each metric that a guard or a `when` condition may name. null = it has no value now. */
export const readings: Record<LiveMetric, (moment: Moment) => number | null> = {
  availability: ({ load }) => load.availability,
  'latency.p50': ({ load }) => load.p50,
  'latency.p99': ({ load }) => load.p99,
  'response.p50': ({ load }) => load.response.p50,
  'response.p99': ({ load }) => load.response.p99,
  rate: ({ load }) => load.n,
  in_flight: ({ load }) => load.inFlight,
  overdue: ({ load }) => load.overdue,
  queue: ({ nodes }) =>
    largest(nodes.flatMap(({ state, sample }) => (state === 'running' ? (innerOf(sample)?.pending ?? []) : []))),
  pool_queue: ({ load }) => load.waiting,
  commit_lag: ({ nodes }) => largest(nodes.map((node) => lagOf(node, nodes))),
  fsync: (moment) => largest(recentSamples(moment).map(({ fsyncMsMax }) => fsyncMsMax)),
  loop_lag: (moment) => largest(recentSamples(moment).map(({ loopLagMsMax }) => loopLagMsMax)),
  leaderless: ({ nowNs, lastAckNs }) => (lastAckNs === null ? null : Math.max(0, (nowNs - lastAckNs) / 1e6)),
  elections: ({ electedNs }) => electedNs.length,
  nodes_down: ({ nodes }) => nodes.filter(({ state, lives }) => state === 'down' && lives.list.length > 0).length,
}

/** Nodes report at different times, so a running node is compared with the commit index at the time of its report. */
function lagOf({ state, sample: last }: NodeProcess, nodes: readonly NodeProcess[]): number | null {
  const sample = innerOf(last)
  if (!sample || state === 'down' || state === 'starting') return null
  const byNs = state === 'running' ? sample.atNs : Infinity
  const known = nodes.flatMap(({ history }) => innerOf(history.findLast(({ atNs }) => atNs <= byNs))?.commit ?? [])
  return Math.max(0, ...known.map((commit) => commit - sample.commit))
}

/** Returns the samples of the last second, or the last sample of nodes that report less often. */
function recentSamples({ nodes, nowNs, reportEveryMs }: Moment): InnerSample[] {
  const periodNs = Math.max(SECOND_NS, LATE_REPORT * reportEveryMs * 1e6)
  return nodes.flatMap(({ history }) =>
    history
      .slice(-SAMPLES_PER_SECOND_MAX)
      .flatMap((sample) => (sample.atNs > nowNs - periodNs ? (innerOf(sample) ?? []) : [])),
  )
}

/** A report may be late by half the time between two reports. */
const LATE_REPORT = 1.5
/** Nodes report up to ten times a second, and more often while they catch up. */
const SAMPLES_PER_SECOND_MAX = 15

/** Keeps the elections and acknowledged heartbeats that the nodes report. */
export class Leaders {
  /** last heartbeat round that a quorum acknowledged, ns since the origin */
  lastAckNs: number | null = null
  /** first report of each term's leader */
  private readonly elected: { term: number; atNs: number }[] = []

  addEvent(event: RunEvent): void {
    if (event.kind !== 'role' || event.role !== 'leader') return
    if (this.elected.some(({ term }) => term === event.term)) return
    this.elected.push({ term: event.term, atNs: event.atNs })
  }

  addAck({ atNs }: QuorumAck): void {
    this.lastAckNs = Math.max(this.lastAckNs ?? 0, atNs)
  }

  /** Returns the time of each election since `fromNs`, in order of the reports. */
  electedSince(fromNs: number): number[] {
    return this.elected.map(({ atNs }) => atNs).filter((atNs) => atNs >= fromNs)
  }
}

// Evaluates the plan's guards every 200 ms. A guard whose condition has held for its time stops the run.
/**
 * @returns the first guard that fires before `endMs` (since load start), and the observed value; null = none did, or
 *   the run was halted
 */
export async function firstToFire(
  guards: readonly Guard[],
  endMs: number,
  run: RunConditions,
): Promise<{ guard: Guard; observed: number } | null> {
  const watched = guards.map((guard) => ({ guard, held: new HeldCondition(guard.forMs) }))
  while (watched.length > 0) {
    await run.pause(BIN_MS)
    const nowMs = run.nowMs()
    if (run.isHalted() || nowMs >= endMs) return null
    for (const { guard, held } of watched) {
      const observed = run.read(guard.metric)
      if (held.update(nowMs, observed === null ? null : isMet(guard, observed))) return { guard, observed: observed! }
    }
  }
  return null
}
