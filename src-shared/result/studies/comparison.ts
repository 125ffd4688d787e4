/** Describes the result of any comparison as a document. That of leader crashes is in `configurations.ts`. */
import { configurationWords, texts, words } from '../../languages'
import type { Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import type { ComparisonOutcome } from '../../run/studies/comparison'
import type { RepeatedExpectation } from '../../run/studies/repeat'
import type { BreakingPoint, FigureResult, Measured, Spread } from '../../run/studies/run-comparison'
import type { Plot } from '../charts/plot'
import { curvePlot, figureGrid, seriesPlot, tradeOffPlot } from '../charts/study-plots'
import {
  type Block,
  type Cell,
  code,
  type Document,
  type Inline,
  list,
  note,
  partsOf,
  section,
  type Section,
  table,
  type Table,
  type Tone,
  verdictBlock,
  warning,
} from '../document'
import { headlineOf, headlineTones, expectationLabel } from '../outcome'
import { duration } from '../words/numbers'
import { figureText, medianText, rangeText } from '../words/spread'
import { describeConfigurations, pText, settingsTable } from './configurations'

const say = texts.studies.document
const { headlines, questions, sections } = configurationWords

export function describeComparison({ result, trials }: ComparisonOutcome): Document {
  if ('find' in result) return describeSearch(result)
  return 'by' in result ? describeFigures(result) : describeConfigurations(result, trials)
}

function describeFigures(result: FigureResult): Document {
  const { valid, recommendation, configurations, warnings, missing } = result
  const { name, provisional, sentence, conditions } = recommendation
  const [tone, headline]: [Tone, string] = !valid
    ? ['invalid', headlines.invalid]
    : name === null
      ? ['open', provisional ? headlines.provisional : headlines.open]
      : ['good', texts.grammar.labelled(headlines.winner, name)]
  const early = configurations.filter((one) => one.stopped_early).map((one) => one.name)
  return documentOf(
    result,
    { tone, headline, sentence: translated(sentence) },
    [...warnings, ...(missing.length > 0 ? [say.addMissing] : [])],
    [
      resultTable(configurationWords.columns.configuration, configurations, ({ figure, against }) => [figure, against]),
      note(say.ranges),
      early.length > 0 && note(say.stoppedEarly(early)),
      note(translated(conditions)),
      ...[
        figureGrid(result),
        tradeOffPlot(result),
        seriesPlot(result, 'availability'),
        seriesPlot(result, 'slowest_ms'),
      ].map(drawn),
    ],
    [section('pairs', say.pairs, pairBlocks(result))],
    say.figureMethod,
  )
}

function describeSearch(result: BreakingPoint): Document {
  const { valid, answer, end, holds_up_to: holds, breaks_from: breaks, configurations } = result
  const looks: Record<BreakingPoint['answer'], [Tone, string]> = {
    found: ['good', say.headlines.found(holds ?? '', breaks ?? '')],
    'not monotonic': ['open', say.headlines.notMonotonic],
    holds: ['good', say.headlines.holds],
    breaks: ['bad', say.headlines.breaks],
    open: ['open', end === 'COMPLETED' ? say.headlines.open : headlines.provisional],
  }
  const [tone, headline] = valid ? looks[answer] : (['invalid', headlines.invalid] as const)
  return documentOf(
    result,
    { tone, headline, sentence: translated(result.sentence) },
    [],
    [
      resultTable(result.find, configurations, (one) => [one.availability, one.response_p50, one.response_p99]),
      note(say.ranges),
      note(translated(result.conditions)),
      drawn(curvePlot(result, 'availability')),
      drawn(curvePlot(result, 'response')),
    ],
    [],
    say.searchMethod,
  )
}

const drawn = (plot: Plot | null): Block | null => plot && { kind: 'plot', plot }

function documentOf(
  result: FigureResult | BreakingPoint,
  { tone, headline, sentence }: { tone: Tone; headline: string; sentence: string },
  warnings: readonly Text[],
  blocks: Parameters<typeof section>[2],
  evidence: readonly Section[],
  method: readonly string[],
): Document {
  const { title, started, comparison, seed, system, seconds, invalid } = result
  const configurations: readonly Measured[] = result.configurations
  const runs = configurations.reduce((sum, { trials }) => sum + trials, 0)
  return {
    title: translated(title),
    facts: [
      { kind: 'time', iso: started },
      [`${words.facts.comparison} `, code(comparison)],
      [`${words.facts.seed} `, code(String(seed))],
      system,
    ],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section('answer', sections.answer, [
            verdictBlock(tone, headline, sentence, say.end(runs, duration(seconds * 1_000))),
            ...[...invalid, ...warnings].map((text) => warning(translated(text))),
          ]),
          section('results', say.results, blocks, { isBelow: true }),
        ],
      ],
      ['sure', questions.sure, [...evidence, section('runs', texts.repeats.sections.runs, [runTable(configurations)])]],
      [
        'how',
        questions.how,
        [
          section('method', sections.method, [list(method)]),
          section('configurations', sections.repeat, ['by' in result && settingsTable(result)]),
        ],
      ],
    ]),
  }
}

/** A row for each configuration; a column for each expectation, and for each figure that no expectation has. */
function resultTable<M extends Measured>(
  heading: string,
  all: readonly M[],
  figuresOf: (one: M) => (Spread | null)[],
): Table {
  const titleOf = (one: RepeatedExpectation): string => `${expectationLabel(one)} ${one.expected}`
  const expectations = all.flatMap((one) => one.expectations)
  const limited = [...new Set(expectations.map(titleOf))]
  const figures = [
    ...new Set(all.flatMap((one) => figuresOf(one).flatMap((own) => (own ? expectationLabel(own) : [])))),
  ].filter((name) => !expectations.some((one) => expectationLabel(one) === name))
  return table(
    'configurations',
    [heading, limited.length > 0 ? say.held : say.runs, ...figures, ...limited],
    all.map((one): Cell[] => [
      one.name,
      limited.length > 0 ? tally(one.held, one.not_held, one.trials) : one.trials,
      ...figures.map((name) => spreadCell(figuresOf(one).find((own) => own && expectationLabel(own) === name))),
      ...limited.map((title) => expectationCell(one.expectations.find((own) => titleOf(own) === title))),
    ]),
  )
}

const toneOf = (held: number, missed: number, of: number): Tone =>
  missed > 0 ? 'bad' : held === of && of > 0 ? 'good' : 'open'

const tally = (held: number, missed: number, of: number): Inline | null =>
  of === 0 ? null : { kind: 'tone', tone: toneOf(held, missed, of), text: texts.repeats.metIn(held, missed, of) }

function spreadCell(spread: Spread | null | undefined): Inline[] | null {
  const [median, range] = spread ? [medianText(spread), rangeText(spread)] : [null, null]
  if (median === null) return null
  return [translated(median), ...(range ? [' ', { kind: 'note', text: `(${translated(range)})` } as const] : [])]
}

/** Begins with a sign, and with the number of runs that met it if some did and some did not. */
function expectationCell(one: RepeatedExpectation | undefined): Cell {
  if (!one) return null
  const { held, missed, of, worst } = one
  const text = held === of ? '✓' : missed === of ? '✕' : held + missed === 0 ? '?' : `${held}/${of}`
  const value = typeof worst === 'string' ? [worst] : spreadCell(one)
  return [{ kind: 'tone', tone: toneOf(held, missed, of), text }, ...(value ? [' ', ...value] : [])]
}

function pairBlocks({ pairs, by, difference }: FigureResult): Block[] {
  if (pairs.length === 0) return []
  const { a, b, difference: differenceName, range, answer } = configurationWords.pairColumns
  const signed = (value: number): string =>
    `${value < 0 ? '−' : value > 0 ? '+' : ''}${translated(figureText({ metric: by }, Math.abs(value)))}`
  const rows = pairs.map((pair): Cell[] => [
    pair.a,
    pair.b,
    pair.difference === null ? null : signed(pair.difference),
    pair.low === null || pair.high === null ? null : configurationWords.between(signed(pair.low), signed(pair.high)),
    pText(pair.p_adjusted),
    configurationWords.answers[pair.answer],
  ])
  return [
    table('pairs', [a, b, differenceName, range, say.p, answer], rows),
    note(say.pairNote(by, translated(figureText({ metric: by }, difference)))),
  ]
}

function runTable(all: readonly Measured[]): Table | null {
  const { verdict, run, seed, reason } = texts.repeats.runColumns
  const runs = all.flatMap(({ name, runs: own }) => own.map((one) => ({ ...one, name })))
  if (runs.length === 0) return null
  return table(
    'runs',
    [configurationWords.columns.configuration, verdict, run, seed, reason],
    runs
      .toSorted((a, b) => a.order - b.order)
      .map((one): Cell[] => {
        const isStopped = !one.counts && one.end === 'CANCELED'
        const headline = isStopped ? 'CANCELED' : headlineOf(one)
        return [
          one.name,
          { kind: 'tone', tone: headlineTones[headline], text: words.headlines[headline] },
          { kind: 'run', id: one.run },
          String(one.seed),
          isStopped ? texts.repeats.stoppedRun : headline === 'HELD' ? null : translated(one.reason),
        ]
      }),
  )
}
