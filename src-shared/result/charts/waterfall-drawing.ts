/** Draws waterfalls as HTML and as text. Both have the call, its bars and its timeout in one row. */
import { grammar, texts } from '../../languages'
import { type Markup, markup } from '../../markup'
import { duration } from '../words/numbers'
import { padded, shortened, widthOf } from '../words/width'
import { timeLabel, timeTicks } from './chart'
import type { Waterfall, WaterfallRow } from './waterfall'

const say = texts.timeoutReport.waterfall

/** Both are visible on light and dark grounds. */
const [WITHIN, BEYOND] = ['#3b82c4', '#e5483d']
/** in percent of the axis: the narrowest bar, and the narrowest gap between two attempts */
const [BAR_MIN, GAP_MIN] = [0.8, 0.6]
const TICKS_MAX = 5
const CALL_COLUMNS_MAX = 48

/**
 * Returns a table with the class `waterfalls`. Each row draws its own bars, so that texts keep their size in a narrow
 * window, and a long table continues on the next page. All texts are escaped.
 */
export const waterfallsHtml = (waterfalls: readonly Waterfall[]): Markup =>
  markup`<table class="waterfalls"><thead><tr><td></td><td></td><th>${say.columns.timeout}</th><th>${say.columns.user}</th></tr></thead>
${waterfalls.map(requestHtml)}</table>`

function requestHtml({ title, toMs, rows }: Waterfall): Markup {
  const ticks = timeTicks(0, toMs, TICKS_MAX, 1).map((ms) => ({ ms, x: (100 * ms) / toMs }))
  const labels = ticks.map(
    ({ ms, x }) =>
      markup`<text x="${percent(x)}" y="16" text-anchor="${x === 0 ? 'start' : x > 92 ? 'end' : 'middle'}">${timeLabel(ms)}</text>`,
  )
  const grid = ticks.map(
    ({ x }) => markup`<line x1="${percent(x)}" x2="${percent(x)}" y2="100%" stroke="currentColor" opacity="0.15"/>`,
  )
  const drawn = rows.map((row) => {
    const remarks = markup`<small class="${row.outlastsAtMs === null ? 'remark' : 'outlasts'}">${grammar.clauses(row.remarks)}</small>`
    return markup`<tr><td class="call"><div><span aria-hidden="true">${indentOf(row)}</span><span>${row.to} <code title="${row.call}">${fitted(row.call, CALL_COLUMNS_MAX)}</code></span></div></td><td class="bars"><svg aria-hidden="true">${grid}${barsSvg(row, toMs)}</svg></td><td><span>${row.timeout}</span> ${remarks}</td><td>${row.user}</td></tr>`
  })
  return markup`<tbody><tr><th scope="rowgroup">${title}</th><td class="bars"><svg aria-hidden="true">${labels}</svg></td><td></td><td></td></tr>
${drawn}</tbody>`
}

const indentOf = ({ depth }: WaterfallRow): string => (depth === 0 ? '' : `${'  '.repeat(depth - 1)}└ `)

/** Shortens a name. A path loses its start, because its end tells calls apart: `GRPC …Service/Charge`. */
function fitted(name: string, columns: number): string {
  const [, head, path] = /^(.*?\b[A-Z]+ )(\/[!-~]*)$/.exec(name) ?? []
  const kept = columns - widthOf(head ?? '') - 1
  const isPathCut = path !== undefined && widthOf(name) > columns && kept > 0
  return isPathCut ? `${head}…${path.slice(-kept)}` : shortened(name, columns)
}

const percent = (value: number): string => `${value.toFixed(2)}%`

function barsSvg({ bars, isOpen, outlastsAtMs }: WaterfallRow, axisMs: number): Markup[] {
  const at = (ms: number): number => Math.min(100, (100 * ms) / axisMs)
  const limit = outlastsAtMs === null ? Infinity : at(outlastsAtMs)
  const rect = (from: number, to: number, paint: Markup): Markup[] =>
    to > from ? [markup`<rect x="${percent(from)}" y="6" width="${percent(to - from)}" height="10" ${paint}/>`] : []
  const drawn = bars.flatMap(({ fromMs, toMs }, i) => {
    const next = bars[i + 1]
    const from = at(fromMs)
    const to = Math.max(from + BAR_MIN, Math.min(at(toMs), next ? at(next.fromMs) - GAP_MIN : 100))
    return [
      ...rect(from, Math.min(to, limit), markup`fill="${WITHIN}"`),
      ...rect(Math.max(from, limit), to, markup`fill="${BEYOND}" fill-opacity="0.15" stroke="${BEYOND}"`),
    ]
  })
  if (limit < Infinity)
    drawn.push(
      markup`<line x1="${percent(limit)}" x2="${percent(limit)}" y1="-6" y2="21" stroke="${BEYOND}" stroke-width="2"/>`,
    )
  if (isOpen)
    drawn.push(
      markup`<svg x="${percent(at(bars.at(-1)!.toMs))}" overflow="visible"><path d="M1 3l9 8l-9 8z" fill="${limit < Infinity ? BEYOND : WITHIN}"/></svg>`,
    )
  return drawn
}

const BAR_COLUMNS = { min: 22, max: 40 }
const NAME_COLUMNS = { min: 20, max: 44 }

/**
 * Returns the lines of the waterfalls, for a terminal or a code block.
 * @param width characters in a line
 * @param linesMax no further request is drawn that would exceed this, and the last line counts those
 */
export function waterfallLines(waterfalls: readonly Waterfall[], width = 120, linesMax = Infinity): string[] {
  let lines = 0
  const shown = waterfalls.filter(({ rows }, i) => (lines += rows.length + 1) <= linesMax || i === 0)
  const all = shown.flatMap(({ rows }) => rows)
  const nameOf = (row: WaterfallRow): string => `  ${indentOf(row)}${row.to} ${row.call}`.trimEnd()
  const noteOf = ({ timeout, remarks }: WaterfallRow): string => grammar.clauses([timeout, ...remarks])
  const widest = (names: readonly string[]): number => Math.max(...names.map(widthOf))
  const room = width - widest(all.map(noteOf)) - 4
  const names = [...all.map(nameOf), ...shown.map(({ title }) => title)]
  const nameColumns = Math.min(widest(names), within(NAME_COLUMNS, room - BAR_COLUMNS.min))
  const columns = within(BAR_COLUMNS, room - nameColumns)
  const line = (name: string, bars: string, note = ''): string =>
    `${padded(fitted(name, nameColumns), nameColumns)}  ${bars}  ${note}`.trimEnd()
  const axis = (toMs: number): string => {
    const end = duration(Number(toMs.toPrecision(2)))
    return `${padded('0', columns - widthOf(end))}${end}`
  }
  return [
    ...shown.flatMap(({ title, toMs, rows }) => [
      line(title, axis(toMs)),
      ...rows.map((row) => line(nameOf(row), barsText(row, toMs, columns), noteOf(row))),
    ]),
    say.legend,
    ...(shown.length < waterfalls.length ? [say.more(waterfalls.length - shown.length)] : []),
  ]
}

const within = ({ min, max }: typeof BAR_COLUMNS, value: number): number => Math.min(max, Math.max(min, value))

function barsText({ bars, isOpen, outlastsAtMs }: WaterfallRow, axisMs: number, columns: number): string {
  const at = (ms: number): number => Math.min(columns, Math.round((columns * ms) / axisMs))
  const limit = outlastsAtMs === null ? Infinity : Math.max(1, at(outlastsAtMs))
  const cells = Array.from({ length: columns }, () => ' ')
  let end = 0
  for (const [i, { fromMs, toMs }] of bars.entries()) {
    const from = Math.min(columns - 1, at(fromMs))
    if (i > 0) cells.fill('·', end, from)
    const touches = i > 0 && from <= end
    end = Math.max(from + 1, at(toMs))
    for (let cell = from; cell < end; cell++) cells[cell] = cell < limit ? '█' : '░'
    // Attempts without a pause between them must still be told apart.
    if (touches) cells[from] = from < limit ? '▐' : ':'
  }
  if (isOpen) cells[Math.min(end, columns - 1)] = '>'
  return cells.join('')
}
