/** Computes the result of a comparison from its trials. The trial is the unit of all statistics. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { votersOf } from '@shared/plan/targets/outage'
import { averageRoundTripMs } from '@shared/plan/topology/base-network'
import { type TrialComparison, sameConfiguration } from '@shared/plan/variants/comparison'
import { answerOf } from '@shared/result/studies/election-choice'
import { settingsToPaste } from '@shared/result/studies/settings-to-paste'
import type {
  Calm,
  Comparison,
  ConfigurationResult,
  PairResult,
  ElectionTrial,
  TrialTimes,
} from '@shared/run/studies/comparison'
import type { StudyAnswer } from '@shared/run/studies/study'
import { ascending, median, quantile } from '@shared/stats/quantiles'
import { differenceOf, equivalenceP, fewestValues, holm, medianInterval, valuesNeeded } from '@shared/stats/ranks'

export interface ComparisonRecords {
  trials: readonly ElectionTrial[]
  calm: readonly Calm[]
}

type Header = Pick<
  Comparison,
  | 'comparison'
  | 'title'
  | 'started'
  | 'end'
  | 'invalid'
  | 'warnings'
  | 'seconds'
  | 'seed'
  | 'system'
  | 'limit_ms'
  | 'fsync_p99_ms'
>

const say = message.configurations

const ALPHA = 0.05
/**
 * With a larger p-value before its adjustment, no effect is visible. The number of trials that would confirm one is
 * then arbitrary.
 */
const VISIBLE = 0.1
/** With fewer trials, their spread is unknown, and so is the number of trials that would decide. */
const SPREAD_MIN = 3
/** With fewer trials in each half, the test finds nothing. */
const HALF_MIN = 5

export function comparisonOf(header: Header, plan: TrialComparison, { trials, calm }: ComparisonRecords): Comparison {
  const { configurations: planned, differenceMs, stallMs } = plan
  const timesOf = (index: number): number[] =>
    trials.filter(({ configuration }) => configuration === index).map(({ firstCommitMs }) => firstCommitMs ?? Infinity)
  const samples = planned.map(({ name }, i) => ({ name, times: timesOf(i) })).filter(({ times }) => times.length > 0)
  const configurations = planned.map(({ name, settings, plan: { cluster, zones } }, i): ConfigurationResult => {
    const own = trials.filter(({ configuration }) => configuration === i)
    const noise = calm.find(({ configuration }) => configuration === i)
    return {
      name,
      settings,
      ...(has({ cluster }, 'raft') ? { election_timeout_ms: cluster.raft.electionTimeoutMs } : {}),
      round_trip_ms: averageRoundTripMs({ cluster, zones }, votersOf(cluster.nodes)),
      same_as: sameConfiguration(planned, i)?.name ?? null,
      trials: own.length,
      censored: own.filter(({ leaderlessMs, firstCommitMs }) => leaderlessMs === null || firstCommitMs === null).length,
      leaderless_ms: timesOfTrials(own.map(({ leaderlessMs }) => leaderlessMs)),
      first_commit_ms: timesOfTrials(own.map(({ firstCommitMs }) => firstCommitMs)),
      needless_elections_per_min: noise ? rounded((noise.elections * 60) / noise.seconds, 2) : null,
    }
  })
  const pairs = pairsOf(samples, differenceMs)
  const control = timesOf(planned.length)
  const controlPair =
    control.length === 0 || samples[0] === undefined
      ? []
      : pairsOf([samples[0], { name: `${samples[0].name} (control)`, times: control }], differenceMs)
  const answer =
    header.invalid.length > 0
      ? { name: null, provisional: false, sentence: say.invalid }
      : answerOf(configurations, pairs, differenceMs, stallMs)
  const winner = planned.find((configuration) => configuration.name === answer.name)
  return {
    ...header,
    valid: header.invalid.length === 0,
    warnings: [...header.warnings, ...(hasDrifted(planned.map((_, i) => timesOf(i))) ? [say.drift] : [])],
    difference_ms: differenceMs,
    stall_ms: stallMs,
    configurations,
    pairs,
    control: controlPair[0] ?? null,
    recommendation: {
      ...answer,
      settings: winner && has(winner.plan, 'raft') ? settingsToPaste(winner.plan.cluster.raft) : [],
    },
  }
}

/** Compares every two samples, in the order given. */
function pairsOf(samples: readonly { name: string; times: number[] }[], differenceMs: number): PairResult[] {
  const pairs = samples.flatMap((a, i) =>
    samples.slice(i + 1).map((b) => ({ a, b, ...differenceOf(a.times, b.times) })),
  )
  const adjusted = holm(pairs.map(({ p }) => p))
  const equivalence = holm(pairs.map(({ a, b }) => equivalenceP(a.times, b.times, differenceMs)))
  return pairs.map(({ a, b, value, low, high, p, effect }, i) => {
    const answer: StudyAnswer = equivalence[i]! < ALPHA ? 'equivalent' : adjusted[i]! < ALPHA ? 'different' : 'unclear'
    return {
      a: a.name,
      b: b.name,
      difference_ms: finite(value),
      low: finite(low),
      high: finite(high),
      p_adjusted: adjusted[i]!,
      effect: rounded(effect, 3),
      answer,
      trials_needed:
        answer === 'unclear' && p < VISIBLE
          ? trialsNeeded(
              a.times,
              b.times,
              Math.max(differenceMs, Number.isFinite(value) ? Math.abs(value) : 0),
              pairs.length,
            )
          : null,
    }
  })
}

function trialsNeeded(a: readonly number[], b: readonly number[], marginMs: number, tests: number): number | null {
  const needed = Math.min(a.length, b.length) < SPREAD_MIN ? null : valuesNeeded(a, b, marginMs, tests)
  return needed && Math.max(needed, fewestValues(tests))
}

/**
 * Whether the later trials of every configuration differ from the earlier ones in the same direction, and at least one
 * clearly. Chance does this in one of 20 comparisons at most.
 */
function hasDrifted(samples: readonly (readonly number[])[]): boolean {
  const halves = samples
    .filter((times) => times.length >= 2 * HALF_MIN)
    .map((times) => differenceOf(times.slice(0, times.length >> 1), times.slice(times.length >> 1)))
  const isOneSided = halves.every(({ value }) => value > 0) || halves.every(({ value }) => value < 0)
  return halves.length > 1 && isOneSided && halves.some(({ p }) => p < ALPHA)
}

function timesOfTrials(times: readonly (number | null)[]): TrialTimes {
  const all = times.map((ms) => ms ?? Infinity)
  const sorted = ascending(all)
  const interval = medianInterval(all)
  const at = (q: number): number | null => finite(quantile(sorted, q))
  return {
    median: finite(median(all)),
    low: finite(interval?.low ?? null),
    high: finite(interval?.high ?? null),
    p90: at(0.9),
    max: at(1),
  }
}

/** The median of two trials that never ended is as unknown as the time of one. */
const finite = (ms: number | null): number | null => (ms === null || !Number.isFinite(ms) ? null : rounded(ms, 3))
const rounded = (value: number, decimals: number): number => Number(value.toFixed(decimals))
