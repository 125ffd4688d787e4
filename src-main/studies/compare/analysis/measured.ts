/** Summarizes the runs of one variant, for comparisons by a figure and for searches. Only usable runs give figures. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { configuredText } from '@shared/plan/faults/configured'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { formatRate } from '@shared/yaml/units'
import { faultDurationMs } from '@shared/plan/time/phases'
import type { Configuration } from '@shared/plan/variants/comparison'
import { reasonOf } from '@shared/result/outcome'
import { expectationsOf } from '@shared/result/studies/repeat-summary'
import { joinBlindSpots, type WithBlindSpots } from '@shared/run/blind-spots'
import { countedVerdict, isDisturbed, isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import { attemptOf, guardOf } from '@shared/run/studies/repeat'
import type { MeasuredVariant, MedianSeries, Spread } from '@shared/run/studies/run-comparison'
import { roundsOf, type StudyRun, type StudyRuns } from '@shared/run/studies/study'
import { ascending, finite, largest } from '@shared/stats/quantiles'

const say = message.studies.conditions

/** Returns the runs of a variant that count. */
export const countedIn = (variant: string, soFar: StudyRuns): StudyRun[] =>
  roundsOf(variant, soFar).filter((run) => run !== null)

export const blindSpotsOfStudy = ({ runs }: StudyRuns): WithBlindSpots =>
  joinBlindSpots(runs.map(({ report }) => report).filter(isUsable))

/** Returns whether a run held; null = it shows neither. A guard is a limit of the plan too, as in a gate. */
export function hasHeld(report: Report): boolean | null {
  if (guardOf(report.stopped_by) !== null && !isDisturbed(report)) return false
  const verdict = countedVerdict(attemptOf(report))
  return verdict === 'INCONCLUSIVE' ? null : verdict === 'HELD'
}

/** Returns a measure of a run: Infinity = not reached, as a recovery; null = the run is not usable, or has no value. */
export function measureOfRun(report: Report, index: number): number | null {
  const measure = report.measures?.[index]
  if (!measure || !isUsable(report)) return null
  return typeof measure.observed === 'number' ? measure.observed : measure.held === null ? null : Infinity
}

export function measuredOf({ name, settings }: Configuration, soFar: StudyRuns): MeasuredVariant {
  const counted = countedIn(name, soFar).map(({ report }) => report)
  return {
    name,
    settings,
    trials: counted.length,
    usable: counted.filter(isUsable).length,
    held: counted.filter((report) => hasHeld(report) === true).length,
    not_held: counted.filter((report) => hasHeld(report) === false).length,
    expectations: expectationsOf(counted),
    runs: soFar.runs.flatMap(({ variant, report }, index) => {
      if (variant !== name) return []
      const { run, end, verdict, valid, plan } = report
      const counts = counted.includes(report)
      const value = counts ? finite(measureOfRun(report, 0)) : null
      return [{ run, end, verdict, valid, seed: plan.seed, order: index + 1, counts, value, reason: reasonOf(report) }]
    }),
  }
}

/** Returns each measure over the usable runs; none if there is no such run. */
export function spreadsOf(runs: readonly StudyRun[]): Spread[] {
  const reports = runs.flatMap(({ report }) =>
    isUsable(report) && report.measures ? [{ ...report, expectations: report.measures }] : [],
  )
  return expectationsOf(reports).map(({ expected: _e, held: _h, missed: _m, of: _o, worst: _w, ...spread }) => spread)
}

/** More can't be told apart in a picture. */
const POINTS_MAX = 150

/** Takes the middle value at each moment, or the worse of two: their mean could be a time that no request took. */
export function seriesOf(runs: readonly StudyRun[]): MedianSeries | null {
  const timelines = runs.filter(({ report }) => isUsable(report)).map(({ timeline }) => timeline)
  if (!timelines[0]) return null
  const { widthMs } = timelines[0].bins
  const toMs = Math.max(...timelines.map((timeline) => timeline.toMs))
  const stepMs = widthMs * Math.ceil(toMs / widthMs / POINTS_MAX)
  /** @param badness of a bin: larger is worse */
  const middles = (
    badness: (bins: StudyRun['timeline']['bins'], index: number) => number | null,
  ): (number | null)[] => {
    const steps = timelines.map(({ bins }) => ({
      bins,
      indexes: Map.groupBy(bins.startMs.keys(), (index) => Math.floor(bins.startMs[index]! / stepMs)),
    }))
    return Array.from({ length: Math.ceil(toMs / stepMs) }, (_, step) => {
      const worst = steps.map(({ bins, indexes }) => largest((indexes.get(step) ?? []).map((i) => badness(bins, i))))
      const sorted = ascending(worst.filter((value) => value !== null))
      return sorted[sorted.length >> 1] ?? null
    })
  }
  return {
    step_ms: stepMs,
    availability: middles(({ availability }, i) => (availability[i] == null ? null : -availability[i])).map(
      (value) => value && -value,
    ),
    slowest_ms: middles(({ max, failedMax }, i) => largest([max[i] ?? null, failedMax?.[i] ?? null])),
    faults: timelines[0].faults.flatMap(({ id, planned }) =>
      planned ? [{ id, from_ms: planned[0], to_ms: planned[1] }] : [],
    ),
  }
}

/** Says under which conditions a plan measures: system, load and faults. */
export function describeConditions(plan: Plan, system: string): Message {
  const { cluster, timeline, monkey } = plan
  const faults = timeline.map((entry) =>
    say.fault(
      entry.fault,
      entry.target.text,
      message.numbers.duration(faultDurationMs(entry, plan)),
      configuredText(entry.fault, entry.values),
    ),
  )
  const delay = cluster.network.latencyMs > 0 ? message.numbers.duration(cluster.network.latencyMs) : null
  return say.all(system, cluster.nodes.length, formatRate(totalRatePerS(plan)), delay, [
    ...faults,
    ...(monkey ? [say.monkey] : []),
  ])
}
