/** Draws the timeline of a run as one SVG: lanes of states above charts, with a common time axis. */
import { words } from '@shared/languages'
import { markup, type Markup } from '@shared/markup'
import { type Chart, timeLabel, timeTicks, type Series, type ValueAxis } from '@shared/result/charts/chart'
import { isOfLinks } from '@shared/result/charts/link-charts'
import type { Lane, LaneOutline, LaneSpan, TimelineChart } from '@shared/result/charts/timeline'
import { faultFamilies, type FaultFamily, type NodeState } from '@shared/vocabulary/runs'

const WIDTH = 1040
const LEFT = 108
const RIGHT = 1026
/** Position of the time axis as shares of the width, for what is laid over the drawing. */
export const TIME_AXIS = { from: LEFT / WIDTH, to: RIGHT / WIDTH }
const LANE = 20
const CHART_GAP = 16
const CHART_HEIGHTS: Record<Chart['id'], number> = {
  requests: 110,
  availability: 60,
  latency: 156,
  failed: 110,
  'in-flight': 60,
  calls: 70,
  bytes: 70,
}
/** average width of a character at 11 px */
const CHAR = 6.2

type X = (ms: number) => number

/**
 * @param moments times in ms that the text links to. Each one has a line, which is visible only after its link was
 *   followed.
 * @param faultAnchor returns the id of a fault's details; null = faults are no links
 * @param otherHeights of the charts, where they differ from those of a report
 */
export function timelineSvg(
  { timeline: { fromMs, toMs }, others, lanes, charts, summary }: TimelineChart,
  moments: Iterable<number>,
  faultAnchor: ((fault: string) => string) | null,
  otherHeights: Partial<typeof CHART_HEIGHTS> = {},
): Markup {
  const heights = { ...CHART_HEIGHTS, ...otherHeights }
  const x: X = (ms) => LEFT + ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * (RIGHT - LEFT)
  const chartsTop = 4 + lanes.length * LANE + 10
  const tops = charts.map((_, i) =>
    charts.slice(0, i).reduce((top, { id }) => top + heights[id] + CHART_GAP, chartsTop),
  )
  const bottom = tops.at(-1)! + heights[charts.at(-1)!.id] + 8
  const vertical = (ms: number): Markup => markup`x1="${at(x(ms))}" x2="${at(x(ms))}" y1="4" y2="${bottom}"`
  const bands = lanes.filter(({ group }) => group === 'faults').flatMap(({ spans }) => spans)
  return markup`<svg class="timeline" viewBox="0 0 ${WIDTH} ${bottom + 24}" role="img" aria-label="${summary}">
<defs>${faultFamilies.map((family) => hatch(family, ...HATCHES[family]))}${hatch('paused', 5, 2, 0)}${hatch('stale', 6, 2, 45)}</defs>
${timeTicks(fromMs, toMs, RIGHT - LEFT).map((ms) => markup`<line class="grid" ${vertical(ms)}/><text class="time" x="${at(x(ms))}" y="${bottom + 16}">${timeLabel(ms)}</text>`)}
${bands.map((span) => markup`<rect class="band ${span.family ?? ''}" ${box(x, span, chartsTop, bottom - chartsTop)}/>`)}
${lanes.map((lane, i) => drawLane(lane, 4 + i * LANE, x, others === undefined ? faultAnchor : null))}
${charts.map((chart, i) => drawChart(chart, tops[i]!, heights[chart.id], x))}
${[...moments].map((ms) => markup`<line class="moment" id="${momentAnchor(ms)}" ${vertical(ms)}/>`)}
</svg>`
}

export const momentAnchor = (ms: number): string => `at-${Math.round(ms)}`

/** Names the colours of the states and of the charts that have several series, each once. */
export function legend({ lanes, charts }: TimelineChart): Markup[] {
  const states = new Set(
    lanes.filter(({ group }) => group === 'nodes').flatMap(({ spans }) => spans.map((span) => span.look as NodeState)),
  )
  const series = new Map(
    charts
      .flatMap((chart) => (chart.series.length > 1 || isOfLinks(chart) ? chart.series : []))
      .map((one) => [one.look, one]),
  )
  const key = (look: string, name: string): Markup => markup`<span class="key"><i class="${look}"></i>${name}</span>`
  return [
    ...[...states].map((state) => key(state, words.timeline.states[state])),
    ...[...series.values()].map(({ kind, look, name }) => key(`${kind} ${look}`, name)),
  ]
}

/** Period, width and angle of the hatching, so that families of faults are distinguishable without colour. */
const HATCHES: Record<FaultFamily, [number, number, number]> = {
  process: [6, 3, 45],
  network: [6, 3, -45],
  storage: [6, 3, 90],
  clock: [4, 2, 0],
  resource: [9, 3, 45],
  traffic: [9, 3, -45],
  operator: [9, 3, 90],
}

const hatch = (name: string, size: number, ink: number, degrees: number): Markup =>
  markup`<pattern id="hatch-${name}" width="${size}" height="${size}" patternUnits="userSpaceOnUse" patternTransform="rotate(${degrees})"><rect class="ground" width="${size}" height="${size}"/><rect class="ink" width="${ink}" height="${size}"/></pattern>`

/** States differ in thickness, outline and hatching as well as in colour. */
const THICKNESS: Partial<Record<LaneSpan['look'], number>> = {
  led: 2,
  follower: 6,
  running: 6,
  learner: 6,
  paused: 10,
  down: 10,
}
const thicknessOf = ({ look }: LaneSpan): number => THICKNESS[look] ?? 14

/** @param faultAnchor null = the document has no details of faults, as in a comparison of runs */
function drawLane(
  { title, group, spans, outlines }: Lane,
  top: number,
  x: X,
  faultAnchor: ((fault: string) => string) | null,
): Markup {
  const linked = (key: string, drawn: Markup): Markup =>
    group === 'faults' && faultAnchor !== null ? markup`<a href="#${faultAnchor(key)}">${drawn}</a>` : drawn
  const outline = (one: LaneOutline): Markup =>
    linked(
      one.key,
      markup`<rect class="planned ${one.family}" ${box(x, one, top + 2, 16)}><title>${one.title}</title></rect>`,
    )
  const bar = (span: LaneSpan): Markup => {
    const height = thicknessOf(span)
    const y = span.look === 'led' ? top + 15 : top + 10 - height / 2
    return linked(
      span.key,
      markup`<rect class="${span.look} ${span.family ?? ''}" ${box(x, span, y, height)}><title>${span.title}</title></rect>${label(span, spans, top, x)}`,
    )
  }
  return markup`<text class="name" x="${LEFT - 8}" y="${top + 14}">${title}</text>${outlines.map(outline)}${spans.map(bar)}`
}

/**
 * Writes the label into the bar, on a plate if the bar is hatched. A fault or an alert whose bar is too short has it on
 * the right, if there is room before the next bar.
 */
function label(span: LaneSpan, all: readonly LaneSpan[], top: number, x: X): Markup | null {
  const [from, to] = [x(span.fromMs), x(span.toMs)]
  const texts = [span.label, span.shortLabel ?? ''].filter((text) => text !== '')
  const inside = texts.find((text) => text.length * CHAR + 8 <= to - from)
  const y = top + (span.look === 'led' ? 12 : 14)
  if (inside !== undefined) {
    const plate =
      span.look === 'fault'
        ? markup`<rect class="plate" x="${at(from + 3)}" y="${top + 4}" width="${at(inside.length * CHAR + 4)}" height="12"/>`
        : null
    return markup`${plate}<text class="in ${span.look}" x="${at(from + 5)}" y="${y}">${inside}</text>`
  }
  if (!['fault', 'page', 'ticket', 'violation'].includes(span.look)) return null
  const room = Math.min(RIGHT, ...all.map(({ fromMs }) => x(fromMs)).filter((start) => start > from)) - to
  const beside = texts.find((text) => text.length * CHAR + 12 <= room)
  return beside === undefined ? null : markup`<text class="beside" x="${at(to + 6)}" y="${y}">${beside}</text>`
}

const box = (x: X, { fromMs, toMs }: { fromMs: number; toMs: number }, y: number, height: number): Markup =>
  markup`x="${at(x(fromMs))}" y="${at(y)}" width="${at(Math.max(1.5, x(toMs) - x(fromMs)))}" height="${at(height)}"`

function drawChart({ title, caption, axis, series }: Chart, top: number, height: number, x: X): Markup {
  const y = scaleOf(axis, top, height)
  const ticks = axis.ticks.map(
    (tick) =>
      markup`<line class="grid" x1="${LEFT}" x2="${RIGHT}" y1="${at(y(tick))}" y2="${at(y(tick))}"/><text class="tick" x="${LEFT - 6}" y="${at(y(tick) + 3.5)}">${axis.label(tick)}</text>`,
  )
  return markup`<text class="chart" x="0" y="${top + 10}">${title}</text><text class="unit" x="0" y="${top + 24}">${caption}</text>
${ticks}
${series.map((one) => markup`<path class="${one.kind} ${one.look}" d="${pathOf(one, x, y)}"/>`)}`
}

/** Values outside the axis are drawn at its edge. */
function scaleOf({ kind, min, max }: ValueAxis, top: number, height: number): (value: number) => number {
  const position =
    kind === 'linear'
      ? (value: number) => (value - min) / (max - min)
      : (value: number) => Math.log(value / min) / Math.log(max / min)
  return (value) => top + height * (1 - Math.min(1, Math.max(0, position(value))))
}

/** A value applies until the next point, so the path consists of steps. NaN is a gap. */
function pathOf({ kind, points }: Series, x: X, y: (value: number) => number): string {
  const foot = at(y(0))
  let path = ''
  let isDrawing = false
  points.forEach(([ms, value], i) => {
    const [left, height] = [at(x(ms)), at(y(value))]
    if (Number.isNaN(value)) {
      if (isDrawing) path += kind === 'area' ? `H${left}V${foot}Z` : `H${left}`
      isDrawing = false
    } else if (isDrawing) path += `H${left}V${height}`
    else if (i < points.length - 1) {
      path += kind === 'area' ? `M${left} ${foot}V${height}` : `M${left} ${height}`
      isDrawing = true
    }
  })
  return isDrawing && kind === 'area' ? `${path}V${foot}Z` : path
}

const at = (coordinate: number): string => String(Math.round(coordinate * 10) / 10)
