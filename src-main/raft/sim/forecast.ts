/** Predicts how long a cluster has no leader after a crash, from a few hundred crashes in virtual time. */
import { has } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { votersOf } from '@shared/plan/targets/outage'
import { baseDelay } from '@shared/plan/topology/base-network'
import { median, quantile } from '@shared/stats/quantiles'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { electionTimes } from './election'

/**
 * What a request for a vote and its answer take without any configured delay: two proxies, and an fsync on each side,
 * which the simulator does not have. With this value the medians of 50–100 and 150–300 ms agree with those measured on
 * a computer with two cores.
 */
const ROUND_TRIP_MS = 6

/**
 * Total time of all elections, in election timeouts. 300 usual elections need less than 1,000. If messages take longer
 * than the timeout, elections take long or never succeed, and simulating all of them would block the engine for
 * minutes.
 */
const TIMEOUTS_MAX = 5_000

/**
 * Returns the times in ms, ascending; fewer than `crashes` if elections take too long. Equal plans give equal times.
 * @throws RangeError for fewer than three voters
 */
export function forecastTimes(plan: Pick<Plan, 'cluster' | 'zones'>, crashes = 300): Float64Array {
  const { nodes, raft } = plan.cluster
  const voters = votersOf(nodes)
  const roundTrips = voters.flatMap((from) =>
    voters
      .filter((to) => to !== from)
      .map((to) => baseDelay(plan, from, to).latencyMs + baseDelay(plan, to, from).latencyMs),
  )
  const { heartbeatMs, electionTimeoutMs, preVote, checkQuorum } = raft
  const { sortedMs } = electionTimes({
    nodes: voters.length,
    timeoutMs: electionTimeoutMs,
    broadcastMs: (median(roundTrips) ?? 0) + ROUND_TRIP_MS,
    logs: 'equal',
    trials: crashes,
    totalMsMax: TIMEOUTS_MAX * electionTimeoutMs[1],
    seed: 1,
    raft: { heartbeatMs, preVote, checkQuorum },
  })
  return sortedMs
}

/**
 * Summarizes the times for a plan's text. Returns null for a plan with errors, with fewer than three voters, or on a
 * system that can't be simulated.
 */
export function forecastOf(text: string): { medianMs: number; p95Ms: number } | null {
  const { plan } = parsePlan(text, noDescriptions)
  if (plan === null || !has(plan, 'raft') || votersOf(plan.cluster.nodes).length < 3) return null
  const times = forecastTimes(plan)
  return { medianMs: quantile(times, 0.5)!, p95Ms: quantile(times, 0.95)! }
}
