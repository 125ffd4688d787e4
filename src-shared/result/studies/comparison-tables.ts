/** The tables of comparisons by a figure, and of searches for a breaking point. */
import { configurationWords, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import type { PlannedFault } from '../../plan/faults/planned'
import type { RepeatedExpectation } from '../../run/studies/repeat'
import type { FigureResult, MeasuredVariant, Spread } from '../../run/studies/run-comparison'
import { type Block, type Cell, type Inline, note, table, type Table, type Tone } from '../document'
import { plainLimit } from '../opening/expectations'
import { expectationLabel, headlineOf, headlineTones } from '../outcome'
import { figureName } from '../words/figure-names'
import { figureText, medianText, rangeText } from '../words/spread'
import { pText } from './configurations'

const say = texts.studies.document
const answers = texts.comparisonAnswers

/** More don't fit beside each other on paper. */
const GLANCE_FIGURES_MAX = 4

/**
 * The table of the first page. It has the first figure, the expectations that were not always met,
 * and the other figures if their medians differ.
 */
export function glanceBlocks<M extends MeasuredVariant>(
  heading: string,
  all: readonly M[],
  figuresOf: (one: M) => (Spread | null)[],
  faults: readonly PlannedFault[] = [],
): Block[] {
  const columnOf = (figure: Spread): { id: string; name: string; cells: Cell[]; wasMissed: boolean } => {
    const isSame = (one: Spread | null): boolean => one !== null && expectationLabel(one) === expectationLabel(figure)
    const expected = all.map((one) => one.expectations.find(isSame))
    const limits = new Set(expected.flatMap((one) => (one ? translated(plainLimit(one)) : [])))
    return {
      id: expectationLabel(figure),
      name: answers.column(figureName(figure, faults), limits.size === 1 ? [...limits][0]! : null),
      cells: all.map((one, i) => expectationCell(expected[i], medianCell) ?? medianCell(figuresOf(one).find(isSame))),
      wasMissed: expected.some((one) => one && one.missed > 0),
    }
  }
  const [deciding, ...others] = all.map(figuresOf).find(([first]) => first) ?? []
  const expectations = all.flatMap((one) => one.expectations)
  const columns = [
    ...(deciding ? [columnOf(deciding)] : []),
    ...expectations.map(columnOf).filter(({ wasMissed }) => wasMissed),
    ...others
      .flatMap((one) => (one ? columnOf(one) : []))
      .filter(({ cells }) => new Set(cells.map((cell) => JSON.stringify(cell))).size > 1),
  ]
  const shown = [...new Map(columns.map((one) => [one.id, one])).values()].slice(0, GLANCE_FIGURES_MAX)
  const hasExpectations = expectations.length > 0
  const rows = all.map((one, i): Cell[] => [
    one.name,
    hasExpectations ? tally(one.held, one.not_held, one.trials) : one.trials,
    ...shown.map(({ cells }) => cells[i]!),
  ])
  const names = [heading, hasExpectations ? say.held : say.runs, ...shown.map(({ name }) => name)]
  return [
    { ...table('glance', names, rows, answers.sections.glance), isWide: true },
    note(answers.medians(hasExpectations)),
  ]
}

function medianCell(spread: Spread | null | undefined): Inline[] | null {
  const median = spread ? medianText(spread) : null
  return median === null ? null : [translated(median)]
}

/** A row for each configuration; a column for each expectation, and for each figure that no expectation has. */
export function resultTable<M extends MeasuredVariant>(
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
function expectationCell(one: RepeatedExpectation | undefined, valueOf = spreadCell): Cell {
  if (!one) return null
  const { held, missed, of, worst } = one
  const text = held === of ? '✓' : missed === of ? '✕' : held + missed === 0 ? '?' : `${held}/${of}`
  const value = typeof worst === 'string' ? [worst] : valueOf(one)
  return [{ kind: 'tone', tone: toneOf(held, missed, of), text }, ...(value ? [' ', ...value] : [])]
}

export function pairBlocks({ pairs, by, difference }: FigureResult): Block[] {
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

export function runTable(all: readonly MeasuredVariant[]): Table | null {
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
