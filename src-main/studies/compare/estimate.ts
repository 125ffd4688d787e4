/** Estimates how long a comparison by trials takes. */
import { has } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import type { Plan, SystemName } from '@shared/plan/plan'
import type { TrialComparison } from '@shared/plan/variants/comparison'
import type { Comparison } from '@shared/run/studies/comparison'
import type { StudyRecord } from '@shared/run/studies/study'
import { median } from '@shared/stats/quantiles'
import { noDescriptions } from '@shared/descriptions/in-plan'

/** How long needless elections are counted, and for how many clusters at the same time. */
export const CALM_MS = 20_000
export const CALM_TOGETHER = 5

/** Measured on an idle computer with two cores: starting a node, and killing and restarting one in a trial. */
const START_NODE_MS = { faultline: 150, etcd: 235 }
const RESTART_MS = 400
/** Number of earlier comparisons that say how fast this computer is. */
const EARLIER_MAX = 3

/**
 * Returns the time in ms; null for a described system without earlier trials, because nobody knows how long it takes to
 * start. The plan gives the number of elections and their timeouts. Earlier comparisons of the same systems tell how
 * much longer they really took here, with slow starts and repeated blocks.
 *
 * @param stored newest first
 */
export function estimatedMs(comparison: TrialComparison, stored: readonly StudyRecord[]): number | null {
  const systems = systemsOf(comparison)
  const isDescribed = comparison.configurations.some(({ plan }) => has(plan, 'commands'))
  const plannedMs = isDescribed ? trialsOf : idealMs
  const paces = stored
    .filter(({ end, result }) => end === 'COMPLETED' && (result as Comparison | null)?.valid === true)
    .flatMap((one) => {
      const earlier = planned(one)
      return earlier && systemsOf(earlier) === systems ? [(1_000 * one.seconds) / plannedMs(earlier)] : []
    })
  const pace = median(paces.slice(0, EARLIER_MAX)) ?? (isDescribed ? null : 1)
  return pace === null ? null : plannedMs(comparison) * pace
}

/** Counts the trials, with those of the control. */
const trialsOf = ({ configurations, trials }: TrialComparison): number => trials * (configurations.length + 1)

export const calmMs = (configurations: number): number => Math.ceil(configurations / CALM_TOGETHER) * CALM_MS

const systemsOf = ({ configurations }: TrialComparison): string =>
  [...new Set(configurations.map(({ plan }) => plan.cluster.described?.reference ?? plan.cluster.system))]
    .toSorted()
    .join()

/** Stored plans never change, and reading one takes some milliseconds. */
const read = new Map<string, TrialComparison | null>()

function planned({ study, planText, seeds }: StudyRecord): TrialComparison | null {
  if (!read.has(study)) {
    const { comparison } = parsePlan(planText, noDescriptions)
    read.set(study, comparison?.kind === 'trials' ? comparison : null)
  }
  const known = read.get(study) ?? null
  return known && { ...known, trials: seeds.length }
}

/** For systems that Faultline knows. */
function idealMs({ configurations, trials }: TrialComparison): number {
  const clusters = [...configurations, configurations[0]!].map(({ plan }) => plan.cluster) // the last one is the control
  const startMs = clusters.reduce(
    (sum, { system, nodes }) => sum + START_NODE_MS[system as SystemName] * nodes.length,
    0,
  )
  return startMs + trials * clusters.reduce((sum, cluster) => sum + trialMs(cluster), 0) + calmMs(configurations.length)
}

/** A suspended cluster elects a leader when it resumes, and another one after the crash. */
function trialMs({
  nodes,
  raft: {
    heartbeatMs,
    electionTimeoutMs: [shortest, longest],
  },
}: Plan['cluster']): number {
  return RESTART_MS + heartbeatMs / 2 + 2 * (shortest + (longest - shortest) / nodes.length)
}
