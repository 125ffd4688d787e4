/**
 * Compares two repeats: which plan values differ, and which figures differ by more than chance. A single run counts as
 * a repeat of one. Runs with the same seed are compared in pairs.
 */
import { configurationWords, repeatWords, texts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { planDifferences, type PlanDifference } from '../../plan/variants/difference'
import { isDisturbed, isMost } from '../../run/evidence'
import type { ReportModel } from '../../run/report'
import type { RunFigures } from '../../run/run-summary'
import type { Repeat } from '../../run/studies/repeat'
import { typicalResponse } from '../../run/studies/repeat-entries'
import { pairedDifferenceOf, samplesOf } from '../../stats/pairs'
import { finite, median } from '../../stats/quantiles'
import { differenceOf, fewestValues, holm } from '../../stats/ranks'
import { noDescriptions } from '../../descriptions/in-plan'
import { letterOf } from '../charts/shared-timeline'
import { valuesPlot } from '../charts/study-plots'
import { type Cell, type Document, note, partsOf, section, table } from '../document'
import { figureName } from '../words/figure-names'
import { failuresText } from '../words/times'
import { brokenInAll, comparedFact, differencesTable, labelsOf, whatDiffers } from './compared-plans'
import { pText } from './configurations'
import { type StudyHeadline, drawn, firstPage, setOption } from './first-page'
import { type RepeatModel, trackOf } from './repeat'
import { repeatOf } from './repeat-summary'
import { isFit, isSetting, isWorse } from './winner-rules'

const say = repeatWords.comparison
const { grammar, repeats, results } = message
const { duration, share } = message.numbers
const answers = texts.comparisonAnswers
const ALPHA = 0.05
/** The share of runs that held is tested beside the figures, so it needs stronger evidence. */
const HELD_ALPHA = 0.01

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

/** `planned`: its metric in plans. `value`: Infinity = not reached; null = not measured */
const figures = {
  availability: {
    planned: 'availability',
    name: results.outcome.availability,
    text: share,
    value: ({ availability }: RunFigures) => availability,
  },
  latency_p99_ms: {
    planned: 'latency.p99',
    name: 'latency.p99',
    text: duration,
    value: ({ p99_ms }: RunFigures) => p99_ms,
  },
  response_p99_ms: {
    planned: 'response.p99',
    name: results.outcome.p99,
    text: duration,
    value: ({ response }: RunFigures) => response?.p99_ms ?? null,
  },
  recovery_ms: {
    planned: 'recovery',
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

/** A figure of two repeats. Its `difference` is infinite if one of them did not reach a value. */
type TestedFigure = FigureComparison & { difference: number }

function testedFigures(a: Repeat, b: Repeat): TestedFigure[] {
  const measured = (Object.keys(figures) as (keyof typeof figures)[])
    .map((metric) => ({ metric, samples: samplesOf(valuesOf(b, metric), valuesOf(a, metric)) }))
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
  return found.map(({ metric, a: first, b: second, value, low, high }, i) => ({
    metric,
    a: first,
    b: second,
    difference: value,
    low: finite(low),
    high: finite(high),
    p_adjusted: adjustedOf(found[i]!),
  }))
}

export function compareRepeats(a: RepeatModel, b: RepeatModel): RepeatComparison {
  const differences = planDifferences([a.planText, b.planText], noDescriptions)
  const metrics = testedFigures(a.result, b.result).map((one) => ({ ...one, difference: finite(one.difference) }))
  const changed = metrics
    .filter(isShown)
    .filter(({ p_adjusted: p }) => p < ALPHA)
    .map(({ metric, a: first, b: second }) =>
      repeats.comparison.changed(figures[metric].name, figureText(metric, first), figureText(metric, second)),
    )
  return {
    repeats: [a.result.repeat, b.result.repeat],
    summary: grammar.labelled(
      whatDiffers(differences, [a.planText, b.planText], a.result.plan.seed !== b.result.plan.seed),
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
  const compared = compareRepeats(a, b)
  const { summary, differences, metrics: all, held, of } = compared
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
  ])
  const facts = [a, b].map(({ result }, i) =>
    comparedFact(letters[i]!, translated(result.title), result.started, result.repeat),
  )
  const clearest = metrics.toSorted((one, other) => one.p_adjusted - other.p_adjusted)[0]?.metric
  const plot =
    clearest &&
    valuesPlot(
      figureName({ metric: figures[clearest].planned }),
      figures[clearest].planned,
      [a, b].map(({ result }, i) => ({ name: letters[i]!, values: [...valuesOf(result, clearest).values()] })),
    )
  const first = firstPage(answerOf(compared, [a, b]), { warnings: [], picture: drawn(plot ?? null) })
  return {
    title: translated(summary),
    facts,
    parts: partsOf([
      ['summary', null, [first]],
      ['sure', configurationWords.questions.sure, [comparison]],
    ]),
  }
}

/** A repeat wins if it is fit, ahead beyond chance in something, behind in nothing, and held at least as often. */
function answerOf({ differences, metrics, held, of }: RepeatComparison, both: readonly RepeatModel[]): StudyHeadline {
  const { headlines, stored } = answers
  const plans = both.map(({ planText }) => planText)
  const labels = labelsOf(differences, plans)
  const results = both.map(({ result }) => result)
  const changed = changedFigures(results)
  const leaders = leadersOf(results)
  const [first = 0] = leaders
  const second = 1 - first
  const tally = stored.held(labels[first]!, held[first]!, of[first]!, labels[second]!, held[second]!, of[second]!)
  const story = [...brokenInAll(plans, noDescriptions), ...changed.flatMap(noticedIn)]
  const open = (sentence: string, step: string): StudyHeadline => ({
    tone: 'open',
    headline: headlines.unclear,
    sentences: [tally, sentence],
    story,
    next: [step],
  })
  const fewest = fewestValues(metrics.filter(isShown).length)
  if (leaders.size === 0 && changed.length > 0) return open(stored.tooSmall, stored.noReason)
  if (leaders.size === 0)
    return Math.min(...of) < fewest
      ? open(say.tooFew(fewest), stored.repeatEach(fewest + 1))
      : open(stored.chance, stored.noReason)
  if (leaders.size > 1) return open(stored.mixed, stored.weigh)
  const leader = results[first]!
  // A run whose fault never acted has good figures, so the lead must remain without such runs.
  const usable = { ...leader, runs: leader.runs.filter((run) => run.usable) }
  if (!isMost(leader.usable, leader.planned) || !leadersOf(results.with(first, usable)).has(first))
    return open(stored.fewUsable(labels[first]!, leader.usable, leader.planned), stored.makeUsable)
  if (!isFit({ ...leader, trials: leader.planned })) return open(stored.unfit(labels[first]!), stored.makeFit)
  if (held[first]! / of[first]! < held[second]! / of[second]!) return open(stored.mixed, stored.weigh)
  const won = (caveat: string, step: string): StudyHeadline => ({
    tone: 'good',
    headline: headlines.winner(labels[first]!, 2),
    sentences: [tally, caveat],
    story,
    next: [step],
  })
  if (differences.length === 0) return won(stored.samePlan, stored.findCause)
  if (!differences.every(({ path }) => isSetting(path))) return open(stored.otherTest, stored.sameTest)
  const options = differences.flatMap(({ path, values, initial }) => {
    const value = values[first] ?? initial
    return value === null ? [] : setOption(path, value)
  })
  return won(answers.onlyThese, stored.prefer(labels[first]!, options.join(' ')))
}

/** Returns the figures in which two repeats differ beyond chance. */
const changedFigures = ([a, b]: readonly Repeat[]): TestedFigure[] =>
  testedFigures(a!, b!).filter((one) => isShown(one) && one.p_adjusted < ALPHA)

/** Returns the indexes of the repeats that are ahead in something. */
const leadersOf = (both: readonly Repeat[]): Set<number> =>
  new Set([...changedFigures(both).flatMap(leaderIn), ...leaderInHeld(both)])

/** Returns the index of the repeat that the tested difference favors; none if it is too small to matter. */
function leaderIn({ metric, difference }: TestedFigure): number[] {
  const { planned } = figures[metric]
  return isWorse(planned, difference) ? [0] : isWorse(planned, -difference) ? [1] : []
}

/** Gives the medians of a figure. If they don't show its leader, it adds that the pairs do. */
function noticedIn(figure: TestedFigure): string[] {
  const { metric, a, b, difference } = figure
  const name = figureName({ metric: figures[metric].planned })
  const [ofA, ofB] = [a, b].map((value) => translated(figureText(metric, value)))
  const isInMedians = Math.sign((b ?? Infinity) - (a ?? Infinity)) === Math.sign(difference)
  const paired = isInMedians ? [] : leaderIn(figure).map((leader) => answers.stored.paired(name, letterOf(leader)))
  return [answers.noticed(name, ofA!, 'A', ofB!, 'B'), ...paired]
}

/** Returns the index of the repeat that held more often beyond chance, if any. Only runs with a verdict count. */
function leaderInHeld(both: readonly Repeat[]): number[] {
  const [a = [], b = []] = both.map((result) => [
    ...Array<number>(result.held).fill(1),
    ...Array<number>(result.not_held).fill(0),
  ])
  if (a.length === 0 || b.length === 0) return []
  const { p, effect } = differenceOf(a, b)
  return p < HELD_ALPHA ? [effect > 0.5 ? 0 : 1] : []
}
