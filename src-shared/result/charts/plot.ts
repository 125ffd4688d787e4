/**
 * Charts of a comparison as pure data: axes and marks in a unit square, with the origin at the bottom left. Outputs
 * only scale and colour them.
 */
import { configurationWords as say, grammar } from '../../languages'
import type { Comparison, ElectionTrial } from '../../run/studies/comparison'
import { ascending, finite, quantile } from '../../stats/quantiles'
import { duration, PERCENT, share } from '../words/numbers'
import { logScale } from './chart'

/** [x, y], each 0…1 */
export type PlotPoint = readonly [number, number]

/** `series` is the index of its configuration, which determines the colour. */
export type Mark =
  | { kind: 'line'; series: number; points: readonly PlotPoint[]; isDashed?: true }
  | { kind: 'point'; series: number; at: PlotPoint; title: string }
  | { kind: 'box'; series: number; from: PlotPoint; to: PlotPoint }
  /** a cell of a heatmap; `strength` 0…1 determines its colour */
  | { kind: 'cell'; from: PlotPoint; to: PlotPoint; strength: number; text: string; note: string }
  /** without `side`, it points to the middle of the plot */
  | { kind: 'label'; at: PlotPoint; text: string; side?: 'left' | 'right' }

export interface PlotAxis {
  name: string
  ticks: readonly { at: number; label: string }[]
}

export interface Plot {
  id: string
  title: string
  /** how to read it */
  caption: string
  /** the content in a sentence, for readers who can't see it */
  summary: string
  x: PlotAxis
  y: PlotAxis
  /** above the parts of a plot that have a scale of their own */
  headings?: readonly { from: number; to: number; text: string }[]
  marks: readonly Mark[]
  /** names of the series, for the legend; empty if the axes name them */
  series: readonly string[]
}

/** Times in ms, ascending; trials without a result are missing, and `count` includes them. */
export interface Curve {
  name: string
  sorted: ArrayLike<number>
  count: number
  isDashed?: true
}

export function curvesOf({ configurations }: Comparison, trials: readonly ElectionTrial[]): Curve[] {
  return configurations.flatMap(({ name }, index) => {
    const own = trials.filter(({ configuration }) => configuration === index)
    return own.length === 0
      ? []
      : [{ name, sorted: ascending(own.flatMap(({ firstCommitMs }) => firstCommitMs ?? [])), count: own.length }]
  })
}

/**
 * Which share of the trials had recovered by which time. The curve of trials without a result ends below 100 %. Curves
 * with the same name have the same colour.
 */
export function recoveredPlot(curves: readonly Curve[]): Plot {
  const x = timeScale(curves)
  const names = [...new Set(curves.map(({ name }) => name))]
  return {
    ...named('recovered'),
    summary: medians(curves),
    x: x.axis,
    y: { name: say.plots.recovered.y, ticks: [0, 0.25, 0.5, 0.75, 1].map((at) => ({ at, label: percent(at) })) },
    marks: curves.flatMap((curve): Mark[] => {
      const series = names.indexOf(curve.name)
      const median = medianOf(curve)
      return [
        {
          kind: 'line',
          series,
          points: steps(curve, x.place, (done) => done),
          ...(curve.isDashed ? { isDashed: true } : {}),
        },
        ...(median === null || curve.isDashed
          ? []
          : [
              {
                kind: 'point',
                series,
                at: [x.place(median), 0.5],
                title: grammar.labelled(curve.name, duration(median)),
              } as const,
            ]),
      ]
    }),
    series: names,
  }
}

/** The slowest trials: the share that had not recovered yet, on a logarithmic axis. */
export function slowestPlot(curves: readonly Curve[]): Plot {
  const x = timeScale(curves)
  const decades = Math.max(1, Math.ceil(Math.log10(Math.max(...curves.map(({ count }) => count)))))
  const height = (left: number): number => Math.max(0, 1 + Math.log10(Math.max(left, 10 ** -decades)) / decades)
  return {
    ...named('slowest'),
    summary: medians(curves),
    x: x.axis,
    y: {
      name: say.plots.slowest.y,
      ticks: Array.from({ length: decades + 1 }, (_, i) => ({ at: 1 - i / decades, label: percent(10 ** -i) })),
    },
    marks: curves.map((curve, series): Mark => ({
      kind: 'line',
      series,
      points: steps(curve, x.place, (done) => height(1 - done)),
      ...(curve.isDashed ? { isDashed: true } : {}),
    })),
    series: curves.map(({ name }) => name),
  }
}

/** Every trial as a point, with a box from the first to the third quartile and a line at the median. */
export function trialsPlot(curves: readonly Curve[]): Plot {
  const x = timeScale(curves)
  const row = 1 / curves.length
  return {
    ...named('trials'),
    summary: medians(curves),
    x: x.axis,
    y: { name: '', ticks: curves.map(({ name }, i) => ({ at: 1 - (i + 0.5) * row, label: name })) },
    marks: curves.flatMap(({ sorted, count, name }, series): Mark[] => {
      const middle = 1 - (series + 0.5) * row
      const [q1, q3] = [0.25, 0.75].map((q) => quantile(sorted, Math.min(1, (q * count) / Math.max(1, sorted.length))))
      const q2 = medianOf({ sorted, count })
      if (q1 == null || q2 == null || q3 == null) return []
      return [
        { kind: 'box', series, from: [x.place(q1), middle - 0.3 * row], to: [x.place(q3), middle + 0.3 * row] },
        {
          kind: 'line',
          series,
          points: [
            [x.place(q2), middle - 0.3 * row],
            [x.place(q2), middle + 0.3 * row],
          ],
        },
        // Neighbours are drawn at different heights, so that equal times stay visible.
        ...Array.from(sorted, (ms, i): Mark => ({
          kind: 'point',
          series,
          at: [x.place(ms), middle + (((i * 7) % 11) / 10 - 0.5) * 0.4 * row],
          title: grammar.labelled(name, duration(ms)),
        })),
      ]
    }),
    series: [],
  }
}

/** Recovery after a crash against needless elections: configurations near the bottom left are better in both. */
export function priceOfSpeedPlot({ configurations }: Comparison): Plot | null {
  const points = configurations.flatMap(
    ({ name, first_commit_ms: { median }, needless_elections_per_min: needless }, series) =>
      median === null || needless === null ? [] : [{ name, median, needless, series }],
  )
  if (points.length < 2) return null
  const x = timeScale(points.map(({ name, median }) => ({ name, sorted: [median], count: 1 })))
  const top = Math.max(5, ...points.map(({ needless }) => needless * 1.1))
  const step = [1, 2, 5, 10, 20, 50, 100, 200].find((size) => top / size <= 5) ?? 500
  return {
    ...named('price'),
    summary: grammar.separate(
      points.map(({ name, median, needless }) =>
        grammar.labelled(name, `${duration(median)}, ${needless.toLocaleString('en')}`),
      ),
    ),
    x: x.axis,
    y: {
      name: say.plots.price.y,
      ticks: Array.from({ length: Math.floor(top / step) + 1 }, (_, i) => ({
        at: (i * step) / top,
        label: String(i * step),
      })),
    },
    marks: points.flatMap(({ name, median, needless, series }): Mark[] => {
      const at = [x.place(median), needless / top] as const
      return [
        { kind: 'point', series, at, title: name },
        { kind: 'label', at, text: name },
      ]
    }),
    series: [],
  }
}

/** A configuration in a heatmap. `medianMs` is null if half of the trials have no result. */
export interface GridCell {
  name: string
  settings: Record<string, unknown>
  trials: number
  medianMs: number | null
}

export const cellsOf = ({ configurations }: Comparison): GridCell[] =>
  configurations.map(({ name, settings, trials, first_commit_ms: { median } }) => ({
    name,
    settings,
    trials,
    medianMs: median,
  }))

/** The median time for the combinations of two varied values; null as for `gridPlot`. */
export const heatmapPlot = (cells: readonly GridCell[]): Plot | null =>
  gridPlot(
    cells.map(({ name, settings, trials, medianMs }) => ({
      name,
      settings,
      cost: trials === 0 ? null : (medianMs ?? Infinity),
      text: duration(medianMs),
      note: `n = ${trials}`,
    })),
  )

/** A cell of a heatmap. Its colour is the stronger the higher its cost is; null = not measured. */
interface Shaded extends Pick<GridCell, 'name' | 'settings'> {
  cost: number | null
  text: string
  note: string
}

/**
 * A heatmap of the combinations of two varied values. Combinations that were not compared stay empty. Returns null
 * unless exactly two values differ and most of their combinations exist.
 */
export function gridPlot(cells: readonly Shaded[], axisLabel = (path: string): string => path): Plot | null {
  const levelLabel = (value: unknown): string =>
    Array.isArray(value) ? value.join('–') : typeof value === 'object' ? JSON.stringify(value) : String(value)
  const levels = [...new Set(cells.flatMap(({ settings }) => Object.keys(settings)))]
    .map((path) => ({ path, values: [...new Set(cells.map(({ settings }) => levelLabel(settings[path])))] }))
    .filter(({ path, values }) => values.length > 1 && cells.every(({ settings }) => path in settings))
  const [rows, columns] = levels
  if (!rows || !columns || levels.length !== 2) return null
  const placeOf = ({ settings }: Shaded): [number, number] => [
    rows.values.indexOf(levelLabel(settings[rows.path])),
    columns.values.indexOf(levelLabel(settings[columns.path])),
  ]
  const places = new Set(cells.map((cell) => placeOf(cell).join()))
  if (places.size < cells.length || 2 * cells.length <= rows.values.length * columns.values.length) return null
  const costs = cells.flatMap(({ cost }) => finite(cost) ?? [])
  const [least, most] = [Math.min(...costs), Math.max(...costs)]
  const middle = (i: number, n: number): number => (i + 0.5) / n
  return {
    ...named('grid'),
    summary: grammar.separate(cells.map(({ name, text }) => grammar.labelled(name, text))),
    x: {
      name: axisLabel(columns.path),
      ticks: columns.values.map((label, i) => ({ at: middle(i, columns.values.length), label })),
    },
    y: {
      name: axisLabel(rows.path),
      ticks: rows.values.map((label, i) => ({ at: 1 - middle(i, rows.values.length), label })),
    },
    marks: cells.map((cell): Mark => {
      const { cost, text, note } = cell
      const [row, column] = placeOf(cell)
      const strength = cost === null || cost === least ? 0 : finite(cost) === null ? 1 : (cost - least) / (most - least)
      return {
        kind: 'cell',
        from: [column / columns.values.length, 1 - (row + 1) / rows.values.length],
        to: [(column + 1) / columns.values.length, 1 - row / rows.values.length],
        strength,
        text,
        note,
      }
    }),
    series: [],
  }
}

const named = (id: 'recovered' | 'slowest' | 'trials' | 'price' | 'grid'): Pick<Plot, 'id' | 'title' | 'caption'> => ({
  id,
  title: say.plots[id].title,
  caption: say.plots[id].caption,
})

const percent = (ratio: number): string =>
  ratio === 0 || ratio >= 0.01 ? `${Math.round(ratio * 100)}${PERCENT}` : share(ratio)

const medians = (curves: readonly Curve[]): string =>
  grammar.separate(
    curves.map(({ name, sorted, count }) => grammar.labelled(name, duration(medianOf({ sorted, count })))),
  )

/** Returns null if half of the trials have no result. */
function medianOf({ sorted, count }: Pick<Curve, 'sorted' | 'count'>): number | null {
  const [low, high] = [sorted[(count - 1) >> 1], sorted[count >> 1]]
  return low === undefined || high === undefined ? null : (low + high) / 2
}

/** A logarithmic axis of time that fits all curves. */
function timeScale(curves: readonly Curve[]): { axis: PlotAxis; place(ms: number): number } {
  const ends = curves.flatMap(({ sorted }) => (sorted.length === 0 ? [] : [sorted[0]!, sorted[sorted.length - 1]!]))
  const { min, max, ticks } = logScale(ends)
  const place = (ms: number): number => Math.log(Math.max(ms, min) / min) / Math.log(max / min)
  return { axis: { name: say.plots.time, ticks: ticks.map((ms) => ({ at: place(ms), label: duration(ms) })) }, place }
}

/** @param height of a share of finished trials */
function steps({ sorted, count }: Curve, place: (ms: number) => number, height: (done: number) => number): PlotPoint[] {
  const points: PlotPoint[] = [[0, height(0)]]
  for (let i = 0; i < sorted.length; i++)
    points.push([place(sorted[i]!), height(i / count)], [place(sorted[i]!), height((i + 1) / count)])
  return [...points, [1, height(sorted.length / count)]]
}
