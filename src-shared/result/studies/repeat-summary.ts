/** Summarizes the reports of a repeat in one result. */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import { conditionOf } from '../../plan/expectations/condition'
import { joinBlindSpots, tellWithBlindSpots } from '../../run/blind-spots'
import { countedAnswer, countedVerdict, isDisturbed, isUsable, verdictOfAll } from '../../run/evidence'
import { failedShareOf } from '../../run/figures/response'
import type { ExpectationResult, Report } from '../../run/report'
import {
  attemptOf,
  countedOf,
  type Repeat,
  type RepeatedExpectation,
  type RepeatedRun,
  tallyOf,
} from '../../run/studies/repeat'
import type { StudyRecord } from '../../run/studies/study'
import { ascending, finite, median } from '../../stats/quantiles'
import { medianInterval, minus } from '../../stats/ranks'
import { firstNumber } from '../../stats/search'
import type { Condition } from '../../yaml/condition'
import { atPrecision } from '../facts/recovery'
import { expectationName, headlineOf, reasonOf, summaryOf } from '../outcome'
import { figuresOf } from '../runs'

const say = message.repeats

/** `failure`: why it ended as ERRORED */
type Header = { repeat: string; failure?: Text | undefined } & Pick<StudyRecord, 'title' | 'started' | 'end' | 'seeds'>

/** @param reports of all its runs, at least one, in the order in which they ran */
export function repeatOf({ repeat, title, started, end, seeds, failure }: Header, reports: readonly Report[]): Repeat {
  const attempts = reports.map(attemptOf)
  const ids = new Set(seeds.flatMap((seed) => countedOf(seed, attempts)?.run ?? []))
  const counted = reports.filter(({ run }) => ids.has(run))
  const tally = tallyOf(counted.map(attemptOf), seeds.length)
  const decided = tally.held + tally.not_held
  const expectations = expectationsOf(counted)
  const unusable = counted.find((report) => !isUsable(report))
  const verdict = verdictOfAll(tally)
  const faults = faultsOf(reports)
  const misses = expectations
    .filter(({ missed }) => missed > 0)
    .map((one) => say.missed(expectationName(one, faults), one.missed))
  const blindSpots = joinBlindSpots(counted.filter(isUsable))
  const { sha256 } = reports[0]!.plan
  return {
    repeat,
    title,
    summary: tellWithBlindSpots(blindSpots, [say.summary(tally, misses)], verdict === 'HELD'),
    ...blindSpots,
    started,
    end: end ?? 'CANCELED',
    verdict,
    valid: counted.length === 0 || counted.some((report) => !isDisturbed(report)),
    usable: counted.filter(isUsable).length,
    problem: failure ?? (unusable ? summaryOf(unusable) : null),
    plan: { title, sha256, seed: seeds[0]! },
    ...tally,
    share: decided === 0 ? null : shareInterval(tally.held, decided),
    runs: reports
      .toSorted((a, b) => placeOf(a, ids) - placeOf(b, ids))
      .map((report) => runOf(report, ids.has(report.run))),
    faults,
    expectations,
  }
}

/** The leader is another node in each run, so the targets of one run don't describe the others. */
const faultsOf = (reports: readonly Report[]): Repeat['faults'] =>
  reports[0]!.faults.map(({ id, fault, targets }) => {
    const isSame = reports.every(({ faults }) => `${faults.find((one) => one.id === id)?.targets}` === `${targets}`)
    return { id, fault, targets: isSame ? targets : [] }
  })

function runOf(report: Report, counts: boolean): RepeatedRun {
  const { run, end, stopped_by, verdict, valid, plan, expectations } = report
  return {
    run,
    end,
    stopped_by,
    verdict,
    valid,
    seed: plan.seed,
    counts,
    usable: isUsable(report),
    summary: report.summary ?? summaryOf(report),
    reason: reasonOf(report),
    figures: figuresOf({ report }),
    observed: expectations.map(({ observed }) => observed),
  }
}

const ORDER = ['NOT HELD', 'INCONCLUSIVE', 'INVALID', 'HELD']

function placeOf(report: Report, counted: ReadonlySet<string>): number {
  if (!counted.has(report.run)) return ORDER.length
  return ORDER.indexOf(countedVerdict(attemptOf(report)) === 'NOT_HELD' ? 'NOT HELD' : headlineOf(report))
}

/** Summarizes each expectation over runs of the same plan. */
export function expectationsOf(reports: readonly Report[]): RepeatedExpectation[] {
  return (reports[0]?.expectations ?? []).map(
    (
      {
        observed: _o,
        held: _h,
        unanswered: _u,
        failed: _f,
        failed_share: _s,
        on_failure: _n,
        at_least: _l,
        early_ms: _e,
        ...expectation
      },
      i,
    ) => {
      const results = reports.flatMap((report) => {
        const result = report.expectations[i]!
        const held = countedAnswer(report, result)
        return held === null && !isUsable(report) ? [] : [{ ...result, held, report }]
      })
      const numbers = results.flatMap(numberOf)
      const interval = medianInterval(numbers)
      const usable = results
        .filter(({ report }) => isUsable(report))
        .flatMap((result) => numberOf(result).map((value) => ({ value, seed: result.report.plan.seed })))
        .toSorted((a, b) => minus(a.value, b.value))
      return {
        ...expectation,
        held: results.filter(({ held }) => held === true).length,
        missed: results.filter(({ held }) => held === false).length,
        of: reports.length,
        median: finite(median(numbers)),
        low: finite(interval?.low ?? null),
        high: finite(interval?.high ?? null),
        worst:
          numbers.length > 0
            ? worstOf(numbers, expectation)
            : (results.toSorted((a, b) => rankOf(a) - rankOf(b))[0]?.observed ?? null),
        censored: numbers.filter((value) => value === Infinity).length,
        values: usable.map(({ value }) => finite(value)),
        seeds: usable.map(({ seed }) => seed),
        ...failedPercentileOf(results),
      }
    },
  )
}

/** Returns the value of an expectation in one run, or none. Infinity = it was not reached. */
function numberOf({ observed, held, metric, report }: ExpectationResult & { report: Report }): number[] {
  if (observed === null) return held === null ? [] : [Infinity] // only a lower bound, which was enough to decide
  if (typeof observed === 'string') return []
  return [metric.startsWith('recovery') ? atPrecision(observed, report) : observed]
}

function failedPercentileOf(
  results: readonly (ExpectationResult & { report: Report })[],
): Pick<RepeatedExpectation, 'failures'> {
  const failed = results.filter(({ on_failure }) => on_failure)
  if (failed.length === 0) return {}
  const leastMs = Math.min(...failed.map(({ observed }) => Number(observed)))
  const below = results.map(({ observed }) => Number(observed)).filter((ms) => ms < leastMs)
  const shares = failed.map(({ failed_share: share, report }) => share ?? failedShareOf(report.requests!)!)
  return {
    failures: { above_ms: Math.max(0, ...below), least_share: Math.min(...shares), most_share: Math.max(...shares) },
  }
}

/** Sorts words: missed, without a decision, met. */
const rankOf = ({ held }: Pick<ExpectationResult, 'held'>): number => [false, null, true].indexOf(held)

/** Returns the value that is farthest on the wrong side. */
function worstOf(
  numbers: readonly number[],
  { metric, expected }: Pick<ExpectationResult, 'metric' | 'expected'>,
): number | null {
  const sorted = ascending(numbers)
  const condition = conditionOf({ metric, expected })
  switch (condition?.relation) {
    case '>':
    case '>=':
      return finite(sorted[0]!)
    case '<':
    case '<=':
      return finite(sorted.at(-1)!)
    case '==':
    case '!=': {
      const sign = condition.relation === '==' ? -1 : 1
      return finite(numbers.toSorted((a, b) => sign * (distance(a, condition) - distance(b, condition)))[0]!)
    }
    case undefined:
      return null
  }
}

const distance = (value: number, { value: wanted }: Condition): number =>
  Math.min(Number.MAX_VALUE, Math.abs(value - Number(wanted)))

const ALPHA = 0.05

/**
 * Returns the exact 95 % confidence interval of a share (Clopper & Pearson 1934). The true share lies in it at least
 * that often, also with few trials.
 *
 * @param of number of trials, at least 1
 */
export function shareInterval(count: number, of: number): { low: number; high: number } {
  return {
    low: count === 0 ? 0 : shareFrom((share) => 1 - atMost(count - 1, of, share) >= ALPHA / 2),
    high: count === of ? 1 : shareFrom((share) => atMost(count, of, share) <= ALPHA / 2),
  }
}

/** Returns P(at most `count` of `of` trials succeed). */
function atMost(count: number, of: number, share: number): number {
  let term = (1 - share) ** of // P(exactly k succeed)
  let sum = term
  for (let k = 1; k <= count; k++) {
    term *= ((of - k + 1) / k) * (share / (1 - share))
    sum += term
  }
  return sum
}

const shareFrom = (hasProperty: (share: number) => boolean): number => Number(firstNumber(0, 1, hasProperty).toFixed(6))
