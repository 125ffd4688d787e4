/** Draws the timeline of a run with characters, for terminals and Markdown. */
import { words } from '@shared/languages'
import { type Chart, comparedLooks, rateAxis, timeLabel, timeTicks } from '@shared/result/charts/chart'
import { isOfLinks } from '@shared/result/charts/link-charts'
import type { Lane, Look, TimelineChart } from '@shared/result/charts/timeline'
import { terminalCells, padded, widthOf } from '@shared/result/words/width'
import type { NodeState } from '@shared/vocabulary/runs'

const NAME_WIDTH = 14
const NAME_WIDTH_MAX = 28
/** for the range of a chart, on the right */
const RANGE_WIDTH = 17
const PLANNED = '░'
const SIGNS: Record<Look, string> = {
  ...{ phase: ' ', fault: '▓', page: '!', ticket: '!', violation: '✗', led: '─', none: '×' },
  ...{
    leader: '█',
    follower: '─',
    running: '─',
    learner: '·',
    candidate: '?',
    paused: '=',
    down: '×',
    'stale-leader': '▒',
  },
}
const LEVELS = '▁▂▃▄▅▆▇█'

/** @param width number of characters in a line */
export function timelineText(
  { timeline: { fromMs, toMs }, others, lanes, charts }: TimelineChart,
  width = 100,
): string[] {
  const rows = charts.flatMap((chart) => (isOfLinks(chart) ? eachLink(chart) : eachRun(chart).flatMap(failuresApart)))
  const linkWidths = rows.filter(isOfLinks).map(({ title }) => Math.min(NAME_WIDTH_MAX, widthOf(title) + 1))
  // Names of compared runs are longer.
  const nameWidth = Math.max(NAME_WIDTH + (others === undefined ? 0 : 1), ...linkWidths)
  const line = (name: string, text: string): string =>
    `${padded(
      terminalCells(name)
        .slice(0, nameWidth - 1)
        .join(''),
      nameWidth,
    )}${text}`.trimEnd()
  const columns = width - nameWidth - RANGE_WIDTH
  const column = (ms: number): number =>
    Math.min(columns - 1, Math.max(0, Math.floor(((ms - fromMs) / (toMs - fromMs)) * columns)))
  const labels = timeTicks(fromMs, toMs, columns, 10).map((ms): Mark => ({ from: column(ms), text: timeLabel(ms) }))
  const states = new Set(
    lanes.filter(({ group }) => group === 'nodes').flatMap(({ spans }) => spans.map(({ look }) => look as NodeState)),
  )
  return [
    line('', written(columns, labels)),
    ...lanes.map((lane) => line(lane.title, drawn(lane, columns, column))),
    ...rows.map((chart) => line(chart.title, levels(chart, columns, column))),
    line('', [...states].map((state) => `${SIGNS[state]} ${words.timeline.states[state]}`).join('  ')),
  ]
}

/** Links have a line and a scale each. */
function eachLink(chart: Chart): Chart[] {
  return chart.series.map((one) => ({
    ...chart,
    title: one.name,
    axis: { ...rateAxis(one.points), label: chart.axis.label },
    series: [one],
  }))
}

/** Compared runs have a line each. */
function eachRun(chart: Chart): Chart[] {
  if (!chart.series.some(({ look }) => look === comparedLooks[0])) return [chart]
  return chart.series.map((one) => ({ ...chart, title: `${one.name} ${chart.title}`, series: [one] }))
}

/** Characters have no colour, so the response times of failed requests have a line of their own, if there are any. */
function failuresApart(chart: Chart): Chart[] {
  const failed = chart.series.filter(({ look }) => look === 'failed-p50')
  const others = { ...chart, series: chart.series.filter(({ look }) => !look.startsWith('failed')) }
  const hasFailures = failed.some(({ points }) => points.some(([, ms]) => !Number.isNaN(ms)))
  if (!hasFailures) return [others]
  return [
    { ...others, title: words.times.okLine },
    { ...chart, title: words.times.failedLine, series: failed },
  ]
}

interface Mark {
  from: number
  text: string
}

function written(columns: number, marks: readonly Mark[], cells = Array.from({ length: columns }, () => ' ')): string {
  for (const { from, text } of marks) {
    const shown = terminalCells(text)
    if (from + shown.length <= columns) cells.splice(from, shown.length, ...shown)
  }
  return cells.join('')
}

function drawn({ spans, outlines }: Lane, columns: number, column: (ms: number) => number): string {
  const cells = Array.from({ length: columns }, () => ' ')
  const fill = ({ fromMs, toMs }: { fromMs: number; toMs: number }, sign: string): void =>
    void cells.fill(sign, column(fromMs), Math.max(column(fromMs) + 1, column(toMs)))
  for (const outline of outlines) fill(outline, PLANNED)
  for (const span of spans) fill(span, SIGNS[span.look])
  const marks = spans.flatMap(({ fromMs, toMs, look, label, shortLabel }): Mark[] => {
    const room = column(toMs) - column(fromMs) - 3
    const text = [label, shortLabel ?? ''].find((one) => one !== '' && widthOf(one) <= room) ?? ''
    if (look === 'phase') return [{ from: column(fromMs), text: `|${text}` }]
    return text === '' ? [] : [{ from: column(fromMs) + 1, text: ` ${text} ` }]
  })
  return written(columns, marks, cells)
}

/**
 * Draws the last series, which is in front in a chart. Each character shows the worst value of its time: the lowest
 * one, the longest time, or the most calls.
 */
function levels(
  { id, axis: { kind, min, max, label }, series }: Chart,
  columns: number,
  column: (ms: number) => number,
): string {
  // Where the last series has no value, such as a P99 of few requests, the one before it counts.
  const points = series
    .at(-1)!
    .points.map(([ms], i): [number, number] => [
      ms,
      series.findLast((one) => !Number.isNaN(one.points[i]![1]))?.points[i]![1] ?? Number.NaN,
    ])
  const worst = kind === 'log' || isOfLinks({ id }) ? Math.max : Math.min
  const range = ` ${words.timeline.interval(label(min), label(max))}`
  const values = Array.from({ length: columns }, () => Number.NaN)
  points.slice(0, -1).forEach(([ms, value], i) => {
    for (let at = column(ms); at <= Math.max(column(ms), column(points[i + 1]![0]) - 1); at++) {
      if (!Number.isNaN(value)) values[at] = Number.isNaN(values[at]) ? value : worst(values[at]!, value)
    }
  })
  const position = (value: number): number =>
    kind === 'log' ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min)
  const cells = values.map((value) =>
    Number.isNaN(value) ? ' ' : LEVELS[Math.min(LEVELS.length - 1, Math.floor(position(value) * LEVELS.length))]!,
  )
  return `${cells.join('')}${range}`
}
