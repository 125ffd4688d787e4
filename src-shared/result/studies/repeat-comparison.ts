/**
 * Compares two repeats: which plan values differ, and which figures differ by more than chance. A single run counts as
 * a repeat of one. Runs with the same seed are compared in pairs.
 */
import { configurationWords, repeatWords, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { planDifferences, type PlanDifference } from '../../plan/variants/difference'
import { isDisturbed } from '../../run/evidence'
import type { ReportModel, RunFigures } from '../../run/report'
import type { Repeat } from '../../run/studies/repeat'
import { typicalResponse } from '../../run/studies/repeat-entries'
import { pairedDifferenceOf, samplesOf } from '../../stats/pairs'
import { finite, median } from '../../stats/quantiles'
import { fewestValues, holm } from '../../stats/ranks'
import { noDescriptions } from '../../system/in-plan'
import { type Cell, type Document, note, section, table, warning } from '../document'
import { failuresText } from '../words/times'
import { pText } from './configurations'
import { type RepeatModel, trackOf } from './repeat'
import { repeatOf } from './repeat-summary'
import { comparedFact, differencesTable, whatDiffers } from './side-by-side'

const say = repeatWords.comparison
const { grammar, repeats, results } = message
const { duration, share } = message.numbers
const ALPHA = 0.05

/**
 * What `compare REPEAT REPEAT --json` prints. Ratios are 0…1, times in ms; null = there is no value, or it was not
 * reached.
 */
export interface RepeatComparison {
  repeats: [string, string]
  summary: Message
  differences: PlanDifference[]
  held: [number, number]
  of: [number, number]
  metrics: FigureComparison[]
}

interface FigureComparison {
  metric: keyof typeof figures
  /** medians */
  a: number | null
  b: number | null
  /** b − a, with its 95 % interval */
  difference: number | null
  low: number | null
  high: number | null
  /** of the runs in pairs and of all runs (`stats/pairs.ts`), adjusted for the number of figures (Holm) */
  p_adjusted: number
}

/** `value`: Infinity = not reached; null = not measured */
const figures = {
  availability: {
    name: results.outcome.availability,
    text: share,
    value: ({ availability }: RunFigures) => availability,
  },
  latency_p99_ms: { name: 'latency.p99', text: duration, value: ({ p99_ms }: RunFigures) => p99_ms },
  response_p99_ms: {
    name: results.outcome.p99,
    text: duration,
    value: ({ response }: RunFigures) => response?.p99_ms ?? null,
  },
  recovery_ms: {
    name: results.runs.recovery,
    text: duration,
    value: ({ recovery, recovery_ms: ms }: RunFigures) =>
      recovery === 'restored' ? ms : recovery === 'no impact' ? 0 : recovery === 'not restored' ? Infinity : null,
  },
} as const

/** Scripts also get the latency, in which a failed request counts at its time limit. People see the response time. */
const isShown = ({ metric }: Pick<FigureComparison, 'metric'>): boolean => metric !== 'latency_p99_ms'

/** @returns a repeat of one run */
export function repeatOfOne(model: ReportModel): RepeatModel {
  const { report, startedAt, planText } = model
  return {
    result: repeatOf(
      { repeat: report.run, title: report.plan.title, started: startedAt, end: report.end, seeds: [report.plan.seed] },
      [report],
    ),
    planText,
    tracks: [trackOf(model)],
  }
}

export function compareRepeats(a: RepeatModel, b: RepeatModel): RepeatComparison {
  const differences = planDifferences([a.planText, b.planText], noDescriptions)
  const measured = (Object.keys(figures) as (keyof typeof figures)[])
    .map((metric) => ({ metric, samples: samplesOf(valuesOf(b.result, metric), valuesOf(a.result, metric)) }))
    .filter(({ samples }) => samples.a.length > 0 && samples.b.length > 0)
  const found = measured.map(({ metric, samples }) => ({
    metric,
    a: finite(median(samples.b)),
    b: finite(median(samples.a)),
    ...pairedDifferenceOf(samples, measured.filter(isShown).length),
  }))
  // The two P99s are one question, so each is adjusted without the other.
  const adjustedOf = (one: (typeof found)[number]): number => {
    const family = found.filter((other) => (isShown(one) ? isShown(other) : other.metric !== 'response_p99_ms'))
    return holm(family.map(({ p }) => p))[family.indexOf(one)]!
  }
  const metrics = found.map(({ metric, a: first, b: second, value, low, high }, i): FigureComparison => ({
    metric,
    a: first,
    b: second,
    difference: finite(value),
    low: finite(low),
    high: finite(high),
    p_adjusted: adjustedOf(found[i]!),
  }))
  const changed = metrics
    .filter(isShown)
    .filter(({ p_adjusted: p }) => p < ALPHA)
    .map(({ metric, a: first, b: second }) =>
      repeats.comparison.changed(figures[metric].name, figureText(metric, first), figureText(metric, second)),
    )
  return {
    repeats: [a.result.repeat, b.result.repeat],
    summary: grammar.labelled(
      whatDiffers(differences, a.result.plan.seed !== b.result.plan.seed),
      changed.length === 0 ? repeats.comparison.unchanged : grammar.clauses(changed),
    ),
    differences,
    held: [a.result.held, b.result.held],
    of: [a.result.of, b.result.of],
    metrics,
  }
}

const countedRuns = ({ runs }: Repeat): Repeat['runs'] => runs.filter((run) => run.counts && !isDisturbed(run))

/** Returns a figure by seed. */
const valuesOf = (result: Repeat, metric: keyof typeof figures): Map<number, number> =>
  new Map(
    countedRuns(result).flatMap((run) => {
      const value = figures[metric].value(run.figures)
      return value === null ? [] : [[run.seed, value]]
    }),
  )

const figureText = (metric: keyof typeof figures, value: number | null): Message =>
  value === null ? repeats.notReached : figures[metric].text(value)

export function describeRepeatComparison(a: RepeatModel, b: RepeatModel): Document {
  const { summary, differences, metrics: all, held, of } = compareRepeats(a, b)
  const metrics = all.filter(isShown)
  const failures = [a, b].map(({ result }) =>
    failuresText(typicalResponse(countedRuns(result).map((run) => run.figures))),
  )
  const letters = ['A', 'B'] as const
  const { metric: name, difference, range, p } = say.columns
  const rows = metrics.map(({ metric, a: from, b: to, difference: by, low, high, p_adjusted }): Cell[] => {
    const shown = (value: number | null): string => translated(figureText(metric, value))
    return [
      translated(figures[metric].name),
      shown(from),
      shown(to),
      by === null ? null : shown(by),
      low === null || high === null ? null : configurationWords.between(shown(low), shown(high)),
      pText(p_adjusted),
    ]
  })
  const fewest = fewestValues(metrics.length)
  const comparison = section('comparison', words.comparison.title, [
    table(
      'metrics',
      [name, ...letters, difference, range, p],
      [
        [say.held, ...held.map((count, i) => repeatWords.heldIn(count, of[i]!)), null, null, null],
        ...rows,
        [words.times.failed, ...failures, null, null, null],
      ],
    ),
    differences.length > 0 && differencesTable(differences, letters),
    note(say.method),
    Math.min(...of) < fewest && warning(say.tooFew(fewest)),
  ])
  const facts = [a, b].map(({ result }, i) =>
    comparedFact(letters[i]!, translated(result.title), result.started, result.repeat),
  )
  return { title: translated(summary), facts, parts: [{ id: 'summary', question: null, sections: [comparison] }] }
}
