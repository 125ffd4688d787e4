/**
 * Draws a plot as SVG, for the window and for HTML files. Text and axes take the colour of their surroundings; the
 * other colours are visible on light and dark grounds.
 */
import { widthOf, wrapped } from '../words/width'
import type { Mark, PlotPoint, Plot } from './plot'

const WIDTH = 720
const CHARACTER = 6.4
const LINE = 18
const TOP = 8
const BOTTOM = 40
const HEADING_LINE = 15
/** for a bar and its label */
const BAR_ROW = 42

const COLOURS = ['#3b82c4', '#d9731a', '#2e9e6b', '#c75b9b', '#8e6fd0', '#a98b12', '#1f9baf', '#808890']
const colourOf = (series: number): string => COLOURS[series % COLOURS.length]!
/** After all colours are used, lines are dashed. */
const dashOf = (series: number): string => (series < COLOURS.length ? '' : ' stroke-dasharray="6 3"')

/** Returns a complete `svg` element. All texts are escaped. */
export function plotSvg(plot: Plot): string {
  const { x, y, marks, series, summary, title } = plot
  const rows = marks.some(({ kind }) => kind === 'cell') || plot.series.length === 0 ? y.ticks.length : 0
  const inner = plot.headings ? rows * BAR_ROW : Math.max(180, Math.min(640, rows * 34))
  const left = Math.max(...y.ticks.map(({ label }) => widthOf(label)), 4) * CHARACTER + 28
  const legend = legendRows(series, WIDTH - left)
  const headings = (plot.headings ?? []).map(({ from, to, text: words }) => ({
    from,
    lines: wrapped(words, ((to - from) * (WIDTH - left - 12)) / CHARACTER),
  }))
  const headingsHeight = HEADING_LINE * Math.max(0, ...headings.map(({ lines }) => lines.length))
  const top = TOP + legend.length * LINE + (y.name === '' ? 0 : LINE) + headingsHeight
  const height = top + inner + (x.ticks.length === 0 ? TOP : BOTTOM)
  const at = ([px, py]: PlotPoint): [number, number] => [left + px * (WIDTH - left - 12), top + (1 - py) * inner]
  const text = (px: number, py: number, anchor: string, words: string, more = ''): string =>
    `<text x="${round(px)}" y="${round(py)}" text-anchor="${anchor}"${more}>${escaped(words)}</text>`
  const parts = [
    `<svg xmlns="http://www.w3.org/2000/svg" overflow="visible" viewBox="0 0 ${WIDTH} ${round(height)}" role="img" aria-label="${escaped(`${title}. ${summary}`)}" font-family="inherit" font-size="12" fill="currentColor">`,
    ...legend.flatMap((entries, row) =>
      entries.map(
        ({ name, index, offset }) =>
          `<rect x="${round(left + offset)}" y="${TOP + row * LINE}" width="10" height="10" fill="${colourOf(index)}"/>${text(left + offset + 15, TOP + row * LINE + 9.5, 'start', name)}`,
      ),
    ),
    ...(y.name === '' ? [] : [text(left, top - 8, 'start', y.name, ' opacity="0.7"')]),
    ...headings.flatMap(({ from, lines }) =>
      lines.map((line, row) =>
        text(at([from, 0])[0], top - 4 - (lines.length - 1 - row) * HEADING_LINE, 'start', line, ' opacity="0.8"'),
      ),
    ),
    ...x.ticks.map(({ at: place, label }) => {
      const [px, py] = at([place, 0])
      return `<path d="M${round(px)} ${round(top)}V${round(py)}" stroke="currentColor" opacity="0.12"/>${place < 1 ? text(px, py + 16, 'middle', label) : text(WIDTH, py + 16, 'end', label)}`
    }),
    ...y.ticks.map(({ at: place, label }) => {
      const [px, py] = at([0, place])
      return `<path d="M${round(px)} ${round(py)}H${WIDTH - 12}" stroke="currentColor" opacity="0.12"/>${text(px - 8, py + 4, 'end', label)}`
    }),
    text(WIDTH - 12, height - 6, 'end', x.name, ' opacity="0.7"'),
    ...marks.map((mark) => drawn(mark, at, text)),
    '</svg>',
  ]
  return parts.join('\n')
}

function drawn(
  mark: Mark,
  at: (place: PlotPoint) => [number, number],
  text: (x: number, y: number, anchor: string, words: string, more?: string) => string,
): string {
  switch (mark.kind) {
    case 'line':
      return `<path d="M${mark.points.map((point) => at(point).map(round).join(' ')).join('L')}" fill="none" stroke="${colourOf(mark.series)}" stroke-width="2"${mark.isDashed ? ' stroke-dasharray="2 3"' : dashOf(mark.series)}/>`
    case 'point': {
      const [x, y] = at(mark.at)
      return `<circle cx="${round(x)}" cy="${round(y)}" r="3.5" fill="${colourOf(mark.series)}" fill-opacity="0.7"><title>${escaped(mark.title)}</title></circle>`
    }
    case 'box':
    case 'cell': {
      const [left, bottom] = at(mark.from)
      const [right, top] = at(mark.to)
      const place = `x="${round(left)}" y="${round(top)}" width="${round(right - left)}" height="${round(bottom - top)}"`
      if (mark.kind === 'box')
        return `<rect ${place} fill="${colourOf(mark.series)}" fill-opacity="0.15" stroke="${colourOf(mark.series)}"/>`
      const middle = (left + right) / 2
      const centre = (top + bottom) / 2
      return `<rect ${place} fill="${COLOURS[0]}" fill-opacity="${round(0.08 + 0.5 * mark.strength)}"/>${text(middle, centre, 'middle', mark.text)}${text(middle, centre + 13, 'middle', mark.note, ' opacity="0.7" font-size="10"')}`
    }
    case 'label': {
      const [x, y] = at(mark.at)
      const isRight = mark.side ? mark.side === 'left' : x > WIDTH / 2
      return text(x + (isRight ? -8 : 8), y - 6, isRight ? 'end' : 'start', mark.text)
    }
  }
}

/** Distributes the names of the series over as many lines as they need. */
function legendRows(names: readonly string[], width: number): { name: string; index: number; offset: number }[][] {
  const rows: { name: string; index: number; offset: number }[][] = []
  let offset = Infinity
  for (const [index, name] of names.entries()) {
    const needed = 15 + widthOf(name) * CHARACTER + 16
    if (offset + needed > width) {
      rows.push([])
      offset = 0
    }
    rows.at(-1)!.push({ name, index, offset })
    offset += needed
  }
  return rows
}

const round = (value: number): number => Math.round(value * 10) / 10
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)
