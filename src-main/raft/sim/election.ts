/**
 * Measures how long a cluster has no leader after its leader crashed, over many crashes in virtual time.
 *
 * The scenario is that of figure 16 in Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm"
 * (extended version). The leader sends a heartbeat to all followers at once, and crashes at a random time before the
 * next one is due.
 */
import { ascending, quantile } from '@shared/stats/quantiles'
import { seededRandom } from '@shared/stats/random'
import { ElectionCluster, type ElectionScenario, heartbeatOf } from './election-cluster'

/** An election that takes longer than this virtual time is given up: a censored observation. */
export const ELECTION_LIMIT_MS = 600_000

export interface ElectionOptions extends ElectionScenario {
  trials: number
  /** No trial begins after this virtual time in total. Without it, all trials run. */
  totalMsMax?: number
  /** An integer. Equal options give equal elections. */
  seed: number
}

/**
 * The figures of `sim election`. Censored elections count with the limit, so with any of them the figures are lower
 * bounds.
 */
export interface ElectionResult {
  trials: number
  censored: number
  mean_ms: number
  p50_ms: number
  p90_ms: number
  p99_ms: number
  max_ms: number
  closed_form_ms: number | null
}

export interface ElectionTimes {
  /** One time for each trial, ascending: from the crash until a candidate has counted its majority. */
  sortedMs: Float64Array
  censored: number
}

/**
 * Runs all trials and returns their times.
 *
 * @param onTrial called with the number of finished trials
 * @throws RangeError if the options are invalid
 */
export function electionTimes(options: ElectionOptions, onTrial?: (done: number) => void): ElectionTimes {
  assertPossible(options)
  const timesMs: number[] = []
  let censored = 0
  let totalMs = 0
  for (let trial = 1; trial <= options.trials && totalMs < (options.totalMsMax ?? Infinity); trial++) {
    const timeMs = electOnce(options, trial)
    if (timeMs === null) censored++
    timesMs.push(timeMs ?? ELECTION_LIMIT_MS)
    totalMs += timesMs.at(-1)!
    onTrial?.(trial)
  }
  return { sortedMs: ascending(timesMs), censored }
}

export function electionResult(options: ElectionOptions, { sortedMs, censored }: ElectionTimes): ElectionResult {
  const at = (q: number) => microseconds(quantile(sortedMs, q) ?? 0)
  const closedForm = closedFormMs({ ...options, storeMs: 0 })
  return {
    trials: sortedMs.length,
    censored,
    mean_ms: microseconds(sortedMs.reduce((sum, timeMs) => sum + timeMs, 0) / sortedMs.length),
    p50_ms: at(0.5),
    p90_ms: at(0.9),
    p99_ms: at(0.99),
    max_ms: at(1),
    closed_form_ms: closedForm === null ? null : microseconds(closedForm),
  }
}

/**
 * Runs one trial. Timers, delays and the crash have their own random streams, so two settings that differ in one thing
 * share the rest.
 */
function electOnce(options: ElectionOptions, trial: number): number | null {
  const stream = (name: string) => seededRandom(options.seed, `election/${trial}/${name}`)
  const cluster = new ElectionCluster(options, { timers: stream('timers'), delays: stream('delays') })
  const [, maxMs] = options.timeoutMs
  cluster.electFirstLeader(maxMs)
  const intervalMs = heartbeatOf(options)
  const heartbeatMs = maxMs + intervalMs
  return cluster.replaceLeader(heartbeatMs, heartbeatMs + stream('crash')() * intervalMs, ELECTION_LIMIT_MS)
}

function assertPossible({ nodes, timeoutMs, broadcastMs, trials }: ElectionOptions): void {
  const [minMs, maxMs] = timeoutMs
  if (!Number.isInteger(nodes) || nodes < 3)
    throw new RangeError(`${nodes} nodes: at least 3 are needed, a majority has to survive`)
  const isRange = minMs > 0 && maxMs >= minMs && maxMs < ELECTION_LIMIT_MS
  if (!isRange) throw new RangeError(`timeouts ${minMs}..${maxMs}: not a range`)
  if (!(broadcastMs >= 0 && broadcastMs < ELECTION_LIMIT_MS))
    throw new RangeError(`broadcast ${broadcastMs}: not a time`)
  if (!Number.isInteger(trials) || trials < 1) throw new RangeError(`${trials} trials: at least 1 is needed`)
}

/** Rounds to microseconds. Smaller digits would be noise of the arithmetic. */
function microseconds(ms: number): number {
  return Math.round(ms * 1000) / 1000
}

/**
 * Largest one-way delay for which the closed form holds, as a share of the spread of timeouts. It assumes a fresh start
 * after each split vote.
 */
const LARGEST_SHARE = 0.2

interface ClosedFormInput {
  nodes: number
  /** Each election timeout is uniform in this range. */
  timeoutMs: readonly [number, number]
  /** Time for a request and its answer on the network. */
  broadcastMs: number
  /** Time to write a vote to the disk. */
  storeMs: number
}

/**
 * Returns the expected time without a leader, after chapter 9 of Ongaro's dissertation: (T + w/(s+1) + L) / (1 − P) + L
 * + W − T/4.
 *
 * Timeouts are in [T, T+w], L is the one-way delay, s the number of survivors, W the time to store a vote and P the
 * probability of a split vote. The first of s timers expires after T + w/(s+1) on average, and its requests need L.
 * Each split vote costs the same again. The votes need W and L to return. The crash comes T/4 after the heartbeat on
 * average. All logs are taken as equal.
 *
 * @returns milliseconds from the crash to the next leader; null where the formula does not apply (L > 0.2 w, or w = 0)
 */
export function closedFormMs({
  nodes,
  timeoutMs: [minMs, maxMs],
  broadcastMs,
  storeMs,
}: ClosedFormInput): number | null {
  const spreadMs = maxMs - minMs
  const oneWayMs = broadcastMs / 2
  if (spreadMs <= 0 || oneWayMs > LARGEST_SHARE * spreadMs) return null
  const survivors = nodes - 1
  const split = splitProbability(nodes, oneWayMs / spreadMs)
  return (minMs + spreadMs / (survivors + 1) + oneWayMs) / (1 - split) + oneWayMs + storeMs - minMs / 4
}

/**
 * Returns the probability of a split vote: so many survivors time out within one message delay of each other that none
 * gets a majority. This is Σ C(s,k) l^k (1−l)^(s−k) for k = c−1 … s, with c = s − ⌊n/2⌋ + 1.
 *
 * @param share l = one-way delay / spread of the timeouts, 0 to 1
 */
export function splitProbability(nodes: number, share: number): number {
  const survivors = nodes - 1
  const candidates = survivors - Math.floor(nodes / 2) + 1
  let sum = 0
  for (let k = candidates - 1; k <= survivors; k++)
    sum += choose(survivors, k) * share ** k * (1 - share) ** (survivors - k)
  return sum
}

function choose(n: number, k: number): number {
  let ways = 1
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i
  return ways
}
