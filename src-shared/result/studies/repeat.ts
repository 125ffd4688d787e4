/**
 * Describes the result of a repeat as a document: how often its expectations were met, the spread of each expectation, and
 * every run.
 */
import { configurationWords, grammar, repeatWords as say, texts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { valueAt } from '../../yaml/edit'
import { metrics } from '../../plan/expectations/metrics'
import type { Metric } from '../../plan/plan'
import { blindSpotsInShort, toneWithBlindSpots } from '../../run/blind-spots'
import type { Verdict } from '../../run/report'
import type { Repeat, RepeatedExpectation, RepeatedRun } from '../../run/studies/repeat'
import type { MetricUnit } from '../../yaml/condition'
import { timeLabel, timeTicks } from '../charts/chart'
import type { Mark, PlotPoint, Plot } from '../charts/plot'
import {
  advice,
  type Block,
  type Cell,
  code,
  type Column,
  type Document,
  list,
  note,
  partsOf,
  section,
  table,
  type Table,
  type Tone,
  warning,
} from '../document'
import { deriveFacts } from '../facts/facts'
import type { FactSource } from '../facts/faults'
import { accountOf } from '../opening/account'
import { adviceFor, isAllClear } from '../opening/advice'
import { afterCaveats, newsOf } from '../opening/lines'
import { headlineOf, headlineSigns, headlineTones, expectationLabel, observedText } from '../outcome'
import { recoveryCell, type RunColumn, runColumns } from '../runs'
import { duration, PERCENT, type Quantity, share } from '../words/numbers'
import { failedPercentileText, failuresText } from '../words/times'

/** Everything that the document needs. */
export interface RepeatModel {
  result: Repeat
  planText: string
  tracks: readonly RepeatTrack[]
}

/** The part of a run that the opening tells and the chart shows. Times are in ms since load start. */
export interface RepeatTrack {
  run: string
  /** what happened, and what to do about it */
  account: Message
  advice: Message
  /** the account in one line, in several wordings */
  lines: Message[]
  toMs: number
  /** length of the window over which availability is measured */
  windowMs: number
  /** ratio of good requests, wherever it changes; null = no requests */
  availability: [number, number | null][]
  faults: [number, number][]
}

export function trackOf(model: FactSource): RepeatTrack {
  const { report, timeline } = model
  const { bins, faults, toMs, availabilityWindowMs } = timeline
  const all = bins.startMs.map((atMs, i): [number, number | null] => [atMs, bins.availability[i] ?? null])
  const runFacts = deriveFacts(model)
  return {
    run: report.run,
    account: accountOf(model, runFacts),
    advice: adviceFor(model, runFacts),
    lines: newsOf(report, runFacts),
    toMs,
    windowMs: availabilityWindowMs,
    availability: all.filter(([, value], i) => i === 0 || value !== all[i - 1]![1]),
    faults: faults.flatMap(({ effective }) => (effective === null ? [] : [effective])),
  }
}

export function describeRepeat({ result, planText, tracks }: RepeatModel): Document {
  const { title, started, repeat, runs, end, expectations } = result
  const { sections, questions } = say
  const chart = runsPlot(result, tracks)
  const example = exampleOf({ result, tracks })
  const { repeatHeld, repeatOpen } = texts.opening.advice
  return {
    title: translated(title),
    facts: [{ kind: 'time', iso: started }, [`${words.facts.repeat} `, code(repeat)]],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section(
            'answer',
            sections.answer,
            [
              verdict(result, example),
              end !== 'COMPLETED' &&
                warning(end === 'ERRORED' ? say.failed(result.problem && translated(result.problem)) : say.stopped),
              chart && { kind: 'plot', plot: chart },
              example && advice(example.advice ?? (result.verdict === 'HELD' ? repeatHeld : repeatOpen)),
              example && note(translated(result.summary)),
            ],
            { isBelow: true },
          ),
          section(
            'expectations',
            sections.expectations,
            [expectations.length > 0 && expectationTable(result), ...certainty(result).map(note)],
            { isBelow: true },
          ),
          section('runs', sections.runs, [runTable(runs, plansLoad(planText))], { isBelow: true }),
        ],
      ],
      ['sure', questions.sure, [section('method', sections.method, [list(say.method)])]],
      [
        'records',
        questions.records,
        [section('values', sections.values, [expectations.length > 0 && valueTable(result)])],
      ],
      ['repeat', questions.repeat, [section('plan', sections.plan, [code(planText)])]],
    ]),
  }
}

/** What one run tells. `advice` is null if nothing has to be done. */
export interface Example {
  account: string
  lines: Message[]
  advice: string | null
}

/** Returns the first run that needs attention, or else the first of all; null = none counts. @param wanted its verdict */
export function exampleOf({ result, tracks }: Omit<RepeatModel, 'planText'>, wanted?: Verdict): Example | null {
  // Those that did not hold come first.
  const runs = result.runs.filter(({ counts, verdict: own }) => counts && own === (wanted ?? own))
  const told = runs.flatMap(({ run, seed }) => tracks.filter((one) => one.run === run).map((one) => ({ ...one, seed })))
  // A run can hold although it has lost data.
  const example = told.find((one) => !isAllClear(one.advice)) ?? told[0]
  if (example === undefined) return null
  return {
    account: texts.opening.inRun(example.seed, translated(example.account)),
    lines: example.lines.map((line) => message.opening.line.inRun(example.seed, line)),
    advice: isAllClear(example.advice) ? null : translated(example.advice),
  }
}

function verdict(result: Repeat, example: Example | null): Block {
  const headline = headlineOf(result)
  const seeds = result.runs.map(({ seed }) => seed)
  const caveats = result.verdict === 'NOT_HELD' ? [] : blindSpotsInShort(result)
  return {
    kind: 'verdict',
    headline: headline === 'INVALID' ? say.invalidHeadline : say.headline(result),
    tone: toneWithBlindSpots(result, headlineTones[headline]),
    sign: headlineSigns[headline],
    sentence: example?.account ?? translated(result.summary),
    lines: afterCaveats(caveats, example?.lines ?? [result.summary]).map(translated),
    end: say.end(result.runs.length, say.seeds(Math.min(...seeds), Math.max(...seeds))),
  }
}

/** Says what the runs prove, and what so few of them can't. */
function certainty({ share: interval, held, not_held: notHeld, expectations }: Repeat): string[] {
  const few = expectations.some(({ median, low, censored }) => (median !== null || censored > 0) && low === null)
  return [
    ...(interval === null
      ? []
      : [
          notHeld === 0
            ? say.unseen(held, percent(Math.ceil, 1 - interval.low))
            : say.share(percent(Math.floor, interval.low), percent(Math.ceil, interval.high)),
        ]),
    ...(few ? [say.fewRuns] : []),
  ]
}

/** Rounds the end of an interval outwards, but never to 0 or 100 %. */
function percent(round: (value: number) => number, ratio: number): string {
  const steps = Math.min(ratio, 1 - ratio) < 0.01 ? 10 : 1
  return `${round(100 * steps * ratio) / steps}${PERCENT}`
}

function expectationTable({ expectations, faults }: Repeat): Table {
  const { expectation, expected, held, median, range, worst } = say.columns
  return table(
    'expectations',
    [expectation, expected, held, median, range, worst],
    expectations.map((one): Cell[] => {
      const tone: Tone = one.missed > 0 ? 'bad' : one.held === one.of ? 'good' : 'open'
      return [
        expectationLabel(one, faults),
        one.expected,
        { kind: 'tone', tone, text: say.metIn(one.held, one.missed, one.of) },
        valueText(one, one.median),
        rangeText(one),
        valueText(one, one.worst),
      ]
    }),
  )
}

/** Returns an expectation with its spread as a sentence. */
export function spreadText(one: RepeatedExpectation): string {
  const spread = [
    [say.columns.median, valueText(one, one.median)],
    [say.columns.range, rangeText(one)],
    [say.columns.worst, valueText(one, one.worst)],
  ].flatMap(([name, text]) => (text ? `${name!.toLowerCase()} ${text}` : []))
  return `${expectationLabel(one)}: ${say.expected(one.expected, one.held, one.missed, one.of)}${spread.map((text) => `, ${text}`).join('')}.`
}

/** Returns what to show instead of a latency that falls on a failed request; null for all other values. */
const failureText = (one: RepeatedExpectation, value: number | string | null): string | null =>
  typeof value === 'number' ? failedPercentileText(one, one.failures, value) : null

function valueText(one: RepeatedExpectation, value: number | string | null): string | null {
  const { metric, expected, censored } = one
  if (value !== null)
    return failureText(one, value) ?? observedText({ metric, expected, observed: value, held: null }, { faults: [] })
  return censored > 0 ? say.notReached : null
}

function rangeText(one: RepeatedExpectation): string | null {
  const { low, high } = one
  if (low === null) return null
  if (failureText(one, low) !== null) return null
  const isOpen = high === null || failureText(one, high) !== null
  const [from, to] = [valueText(one, low)!, isOpen ? null : valueText(one, high)!]
  return to === null ? say.from(from) : from === to ? from : configurationWords.between(from, to)
}

const plansLoad = (planText: string): boolean =>
  ['callByCall', 'timeouts'].every((key) => valueAt(planText, key) === null)

function runTable(runs: readonly RepeatedRun[], hasLoad: boolean): Table {
  const { verdict: outcome, run: runName, seed: seedName, reason: why } = say.runColumns
  const figureColumns = (['availability', 'p99', 'failed', 'recovery'] as const).map((id): Column => {
    const { name, quantity }: RunColumn = runColumns[id]
    return { name, ...(quantity && { quantity }) }
  })
  return table(
    'runs',
    [outcome, runName, seedName, ...(hasLoad ? figureColumns : []), why],
    runs.map((run): Cell[] => {
      const headline = headlineOf(run)
      const { run: id, seed, figures, counts } = run
      const reason =
        headline === 'HELD'
          ? null
          : counts
            ? translated(run.reason)
            : headline === 'CANCELED'
              ? say.stoppedRun
              : say.replaced
      return [
        { kind: 'tone', tone: headlineTones[headline], text: words.headlines[headline] },
        { kind: 'run', id },
        String(seed),
        ...(hasLoad
          ? [
              figures.availability,
              figures.response?.p99_ms ?? null,
              failuresText(figures.response),
              recoveryCell(figures),
            ]
          : []),
        reason,
      ]
    }),
  )
}

const quantityOf: Record<MetricUnit, Quantity | undefined> = {
  ratio: 'share',
  duration: 'duration',
  count: 'factor',
  factor: 'factor',
  rate: 'rate',
  word: undefined,
}

/** Every measured value as a number, for spreadsheets. */
function valueTable({ runs, expectations }: Repeat): Table {
  const columns = expectations.map((one): Column => {
    const quantity = quantityOf[metrics[one.metric as Metric].unit]
    return { name: expectationLabel(one), ...(quantity && { quantity }) }
  })
  return table(
    'values',
    [say.runColumns.run, say.runColumns.seed, ...columns],
    runs.map(({ run, seed, observed }): Cell[] => [
      { kind: 'run', id: run },
      String(seed),
      ...observed.map((value, i) => (expectations[i] && failureText(expectations[i], value)) ?? value),
    ]),
  )
}

/** More rows would be too low to read. Those that held come last. */
const ROWS_MAX = 20
/** colours of a plot's series */
const LOOK = { held: 2, other: 1, fault: 7 }

/** Draws the runs that count below each other. */
export function runsPlot({ runs }: Repeat, tracks: readonly RepeatTrack[]): Plot | null {
  const counted = runs.flatMap((run) => {
    const track = tracks.find((one) => one.run === run.run)
    return run.counts && track?.availability.some(([, value]) => value !== null)
      ? [{ ...run, track, name: say.chart.row(headlineSigns[headlineOf(run)], run.seed) }]
      : []
  })
  const drawn = counted.slice(0, ROWS_MAX)
  if (drawn.length === 0) return null
  const endMs = Math.max(...drawn.map(({ track }) => track.toMs))
  const row = 1 / drawn.length
  const lowest = ({ availability }: RepeatTrack): number =>
    Math.min(...availability.flatMap(([, value]) => value ?? []))
  return {
    id: 'runs',
    title: say.chart.title,
    caption: say.chart.caption(duration(drawn[0]!.track.windowMs), counted.length - drawn.length),
    summary: grammar.separate(drawn.map(({ name, track }) => say.chart.lowest(name, share(lowest(track))))),
    x: {
      name: say.chart.time,
      ticks: timeTicks(0, endMs, 600).map((ms) => ({ at: ms / endMs, label: timeLabel(ms) })),
    },
    y: { name: '', ticks: drawn.map(({ name }, i) => ({ at: 1 - (i + 0.5) * row, label: name })) },
    marks: drawn.flatMap(({ track, verdict: found, valid }, i): Mark[] => {
      const bottom = 1 - (i + 0.9) * row
      const heightOf = (value: number): number => bottom + 0.8 * row * value
      return [
        ...track.faults.map(([fromMs, toMs]): Mark => ({
          kind: 'box',
          series: LOOK.fault,
          from: [fromMs / endMs, bottom],
          to: [toMs / endMs, heightOf(1)],
        })),
        ...linesOf(track).map((line): Mark => ({
          kind: 'line',
          series: valid && found === 'HELD' ? LOOK.held : LOOK.other,
          points: line.map(([atMs, value]): PlotPoint => [atMs / endMs, heightOf(value)]),
        })),
      ]
    }),
    series: [],
  }
}

/** Returns the steps of a run's availability, with a gap where there were no requests. */
function linesOf({ availability, toMs }: RepeatTrack): [number, number][][] {
  const lines: [number, number][][] = []
  availability.forEach(([atMs, value], i) => {
    if (value === null) return
    const untilMs = availability[i + 1]?.[0] ?? toMs
    if (i === 0 || availability[i - 1]![1] === null) lines.push([])
    lines.at(-1)!.push([atMs, value], [untilMs, value])
  })
  return lines
}
