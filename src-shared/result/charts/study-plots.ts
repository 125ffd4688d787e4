/** The pictures of comparisons by a figure and of searches for a breaking point. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Metric, metrics } from '../../plan/expectations/metrics'
import { shortPath } from '../../plan/variants/comparison'
import { isMoreBetter } from '../../plan/variants/run-comparison'
import { isWide } from '../../plan/variants/scale'
import type {
  BreakingPoint,
  ComparedConfiguration,
  FigureResult,
  MedianSeries,
  Spread,
  TriedValue,
} from '../../run/studies/run-comparison'
import { expectationLabel } from '../outcome'
import { PERCENT } from '../words/numbers'
import { medianBounds, figureText, medianText, spreadText } from '../words/spread'
import { logScale, timeLabel, timeTicks } from './chart'
import { gridPlot, type Mark, type PlotPoint, type Plot, type PlotAxis } from './plot'

const say = texts.studies.plots

/** colours of a plot's series */
const LOOK = { holds: 2, breaks: 1, other: 7 }

interface Axis extends PlotAxis {
  place(value: number): number
}

/** Times have a logarithmic axis. Others cover their values with round steps, and ratios end at 100 %. */
function axisOf(name: string, metric: string, values: readonly number[]): Axis {
  const { unit } = metrics[metric as Metric]
  const labelOf = (tick: number): string =>
    unit === 'ratio' ? `${Number((100 * tick).toPrecision(6))}${PERCENT}` : translated(figureText({ metric }, tick))
  const axis = (ticks: readonly number[], place: Axis['place']): Axis => ({
    name,
    place,
    ticks: ticks.map((tick) => ({ at: place(tick), label: labelOf(tick) })),
  })
  if (unit === 'duration' && values.every((value) => value > 0)) {
    const { min, max, ticks } = logScale(values)
    return axis(ticks, (value) => Math.log(value / min) / Math.log(max / min))
  }
  const [least, most] =
    unit === 'ratio' ? [Math.min(0.99, ...values), 1] : [Math.min(0, ...values), Math.max(1, ...values)]
  const power = 10 ** Math.floor(Math.log10((most - least) / 5))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => (most - least) / size <= 5.01)!
  const [first, last] = [Math.floor(least / step + 1e-9), Math.ceil(most / step - 1e-9)]
  const ticks = Array.from({ length: last - first + 1 }, (_, i) => Number(((first + i) * step).toPrecision(12)))
  return axis(ticks, (value) => (value / step - first) / (last - first))
}

/** Returns the median and the ends of its range that are measured values. */
function drawable(spread: Spread | null): { median: number; ends: number[] } | null {
  const isMeasured = (value: number | null): value is number =>
    value !== null && value <= (spread?.failures?.above_ms ?? Infinity)
  if (!spread || !isMeasured(spread.median)) return null
  return { median: spread.median, ends: [spread.median, ...[...(medianBounds(spread) ?? [])].filter(isMeasured)] }
}

const rangeLine = (series: number, places: readonly PlotPoint[]): Mark => ({ kind: 'line', series, points: places })

/** The figure against its price, with a point for each configuration. */
export function tradeOffPlot({ configurations, faults = [] }: FigureResult): Plot | null {
  const points = configurations.flatMap((one, series) => {
    const [x, y] = [drawable(one.against), drawable(one.figure)]
    return x && y ? [{ ...one, x, y, series }] : []
  })
  if (points.length < 2) return null
  const [figure, against] = [points[0]!.figure!, points[0]!.against!]
  const x = axisOf(
    expectationLabel(against, faults),
    against.metric,
    points.flatMap((one) => one.x.ends),
  )
  const y = axisOf(
    expectationLabel(figure, faults),
    figure.metric,
    points.flatMap((one) => one.y.ends),
  )
  const titleOf = (one: Omit<ComparedConfiguration, 'series'>): string =>
    grammar.labelled(one.name, grammar.series([one.figure!, one.against!].map((own) => translated(spreadText(own)))))
  return {
    id: 'trade-off',
    title: say.tradeOff.title,
    caption: say.tradeOff.caption(isMoreBetter(figure.metric), isMoreBetter(against.metric)),
    summary: grammar.separate(points.map(titleOf)),
    x,
    y,
    marks: points.flatMap((one): Mark[] => {
      const at = [x.place(one.x.median), y.place(one.y.median)] as const
      return [
        rangeLine(
          one.series,
          one.x.ends.map((end) => [x.place(end), at[1]]),
        ),
        rangeLine(
          one.series,
          one.y.ends.map((end) => [at[0], y.place(end)]),
        ),
        { kind: 'point', series: one.series, at, title: titleOf(one) },
      ]
    }),
    series: configurations.map(({ name }) => name),
  }
}

/** The value of a figure in every run, with a row for each configuration. */
export function valuesPlot(
  figure: string,
  metric: string,
  rows: readonly { name: string; values: readonly (number | null)[] }[],
): Plot | null {
  const points = rows.flatMap(({ name, values }, series) =>
    values.flatMap((value) => (value !== null && Number.isFinite(value) ? [{ name, series, value }] : [])),
  )
  if (points.length === 0) return null
  const x = axisOf(
    '',
    metric,
    points.map(({ value }) => value),
  )
  const placeOf = (row: number): number => 1 - (row + 0.5) / rows.length
  const textOf = (value: number): string => translated(figureText({ metric }, value))
  const summaryOf = (name: string): string =>
    grammar.labelled(name, grammar.series(points.filter((one) => one.name === name).map(({ value }) => textOf(value))))
  return {
    id: 'values',
    title: texts.comparisonAnswers.values.title(figure),
    caption: texts.comparisonAnswers.values.caption,
    summary: grammar.separate([...new Set(points.map(({ name }) => name))].map(summaryOf)),
    x,
    y: { name: '', ticks: rows.map(({ name }, row) => ({ at: placeOf(row), label: name })) },
    marks: points.map(({ name, series, value }): Mark => ({
      kind: 'point',
      series,
      at: [x.place(value), placeOf(series)],
      title: grammar.labelled(name, textOf(value)),
    })),
    series: [],
  }
}

/** The figure for the combinations of two varied values. */
export function figureGrid({ configurations, by, faults = [] }: FigureResult): Plot | null {
  const figure = configurations.find((one) => one.figure)?.figure
  const cells = configurations.map(({ name, settings, trials, held, expectations, figure: own }) => ({
    name,
    settings,
    cost: !own || medianText(own) === null ? null : (isMoreBetter(by) ? -1 : 1) * (own.median ?? Infinity),
    text: translated((own && medianText(own)) ?? '–'),
    note: expectations.length > 0 ? say.grid.held(held, trials) : `n = ${trials}`,
  }))
  const plot = figure && gridPlot(cells, shortPath)
  return plot ? { ...plot, title: say.grid.title(expectationLabel(figure, faults)), caption: say.grid.caption } : null
}

/** All configurations on one time axis. */
export function seriesPlot({ configurations }: FigureResult, which: 'availability' | 'slowest_ms'): Plot | null {
  const drawn = configurations.flatMap(({ name, series }, index) => (series ? [{ name, series, index }] : []))
  const isDrawn = (value: number | null): value is number => value !== null && (which === 'availability' || value > 0)
  const values = drawn.flatMap(({ series }) => series[which].filter(isDrawn))
  if (values.length === 0) return null
  const metric = which === 'availability' ? 'availability' : 'response.max'
  const endMs = Math.max(...drawn.map(({ series }) => series.step_ms * series[which].length))
  const y = axisOf('', metric, which === 'availability' ? [0] : values)
  const worstOf = (series: MedianSeries): number =>
    (which === 'availability' ? Math.min : Math.max)(...series[which].filter(isDrawn))
  const linesOf = (series: MedianSeries): PlotPoint[][] =>
    series[which].reduce<PlotPoint[][]>((lines, value, i, all) => {
      if (!isDrawn(value)) return lines
      if (!isDrawn(all[i - 1] ?? null)) lines.push([])
      lines.at(-1)!.push(...[i, i + 1].map((step): PlotPoint => [(step * series.step_ms) / endMs, y.place(value)]))
      return lines
    }, [])
  return {
    id: which,
    ...say[which],
    summary: grammar.separate(
      drawn.map(({ name, series }) => grammar.labelled(name, translated(figureText({ metric }, worstOf(series))))),
    ),
    x: {
      name: texts.repeats.chart.time,
      ticks: timeTicks(0, endMs, 600).map((ms) => ({ at: ms / endMs, label: timeLabel(ms) })),
    },
    y,
    marks: [
      ...drawn[0]!.series.faults.flatMap(({ id, from_ms: fromMs, to_ms: toMs }): Mark[] => [
        { kind: 'box', series: LOOK.other, from: [fromMs / endMs, 0], to: [Math.min(1, toMs / endMs), 1] },
        { kind: 'label', at: [fromMs / endMs, 0], text: id, side: 'right' },
      ]),
      ...drawn.flatMap(({ series, index }) =>
        linesOf(series).map((points): Mark => ({ kind: 'line', series: index, points })),
      ),
    ],
    series: configurations.map(({ name }) => name),
  }
}

/** Labels closer than this share of the axis would overlap. */
const LABEL_GAP = 0.06

/** Figures over the value that was searched, with the range in which the expectations stop holding. */
export function curvePlot(result: BreakingPoint, which: 'availability' | 'response'): Plot | null {
  const tried = result.configurations
  const keys = which === 'availability' ? (['availability'] as const) : (['response_p50', 'response_p99'] as const)
  const curves = keys
    .map((key) =>
      tried.flatMap((one) => {
        const found = drawable(one[key])
        return found ? [{ ...found, one, spread: one[key]! }] : []
      }),
    )
    .filter((curve) => curve.length > 1)
  if (curves.length === 0) return null
  const first = curves[0]![0]!.spread
  const y = axisOf(
    which === 'availability' ? expectationLabel(first) : '',
    first.metric,
    curves.flat().flatMap(({ ends }) => ends),
  )
  const [least, most] = [tried[0]!.value, tried.at(-1)!.value]
  const place = ({ value }: TriedValue): number =>
    isWide(least, most) ? Math.log(value / least) / Math.log(most / least) : (value - least) / (most - least)
  const bounds = tried.filter(({ name }) => name === result.holds_up_to || name === result.breaks_from)
  const labelled = [tried[0]!, tried.at(-1)!, ...bounds, ...tried].reduce<TriedValue[]>(
    (all, one) => (all.every((other) => Math.abs(place(one) - place(other)) >= LABEL_GAP) ? [...all, one] : all),
    [],
  )
  const titleOf = ({ one, spread }: { one: TriedValue; spread: Spread }): string =>
    grammar.labelled(one.name, translated(spreadText(spread)))
  /** Two curves need the colours for themselves. */
  const lookOf = ({ outcome }: TriedValue, series: number): number =>
    which === 'response' ? series : (LOOK[outcome as keyof typeof LOOK] ?? LOOK.other)
  return {
    id: `${which}-curve`,
    ...say[`${which}Curve`],
    summary: grammar.separate(curves.at(-1)!.map(titleOf)),
    x: { name: result.find, ticks: labelled.map((one) => ({ at: place(one), label: one.name })) },
    y,
    marks: [
      ...(bounds.length === 2
        ? [{ kind: 'box', series: LOOK.other, from: [place(bounds[0]!), 0], to: [place(bounds[1]!), 1] } as const]
        : []),
      ...curves.flatMap((curve, series): Mark[] => {
        const placeOf = ({ one, median }: (typeof curve)[number]): PlotPoint => [place(one), y.place(median)]
        return [
          { kind: 'line', series, points: curve.map(placeOf) },
          ...curve.flatMap((point): Mark[] => [
            rangeLine(
              series,
              point.ends.map((end) => [place(point.one), y.place(end)]),
            ),
            {
              kind: 'point',
              series: lookOf(point.one, series),
              at: placeOf(point),
              title: titleOf(point),
            },
          ]),
        ]
      }),
    ],
    series: which === 'response' ? curves.map((curve) => expectationLabel(curve[0]!.spread)) : [],
  }
}
