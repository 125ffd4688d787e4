/** Draws a sequence diagram as HTML and as text. Both have the time, the lanes, and the name of each call beside them. */
import { texts } from '../../languages'
import { type Markup, markup } from '../../markup'
import { duration } from '../words/numbers'
import { padded, shortened, widthOf } from '../words/width'
import type { Arrow, Sequence, SequenceRow } from './sequence'

const LANE_COLUMNS_MAX = 16
/** The name of a call gets this many characters, however many lanes there are. */
const NAME_COLUMNS_MIN = 40
/** in HTML, where a longer name continues in the next line */
const NAME_COLUMNS_MAX = 100
/** in px: the average width of a character in the name of a lane, and the height of the first line of a row */
const CHARACTER = 7
const LINE = 22

/** The lists of a statement, in the order in which they are left out: its columns and values, and its assignments. */
const LISTS = [
  [/^SELECT .*?,.*? FROM /is, 'SELECT … FROM '],
  [/\([^()]*,[^()]*,[^()]*\)/g, '(…)'],
  [/ SET .*?,.*?(?= WHERE |$)/is, ' SET …'],
] as const

/** Shortens the name of a call. A statement keeps its table and its condition as long as possible. */
function fitted(name: string, columns: number): string {
  const short = LISTS.reduce((text, [list, rest]) => (widthOf(text) > columns ? text.replace(list, rest) : text), name)
  return shortened(short, columns)
}

const timeOf = ({ atMs }: SequenceRow): string => (atMs === null ? '' : duration(Math.round(atMs)))

/**
 * Returns a table with the class `sequence`. Each row draws its part of the lanes, so that texts keep their size in a
 * narrow window, and a long diagram continues on the next page. All texts are escaped.
 */
export function sequenceHtml({ title, lanes, rows }: Sequence): Markup {
  const names = lanes.map((name) => shortened(name, LANE_COLUMNS_MAX))
  const widths = names.map((name) => Math.max(5, widthOf(name)) * CHARACTER + 14)
  const sumOf = (count: number): number => widths.slice(0, count).reduce((sum, one) => sum + one, 0)
  const places = widths.map((own, i) => sumOf(i) + own / 2)
  const width = sumOf(widths.length)
  const heads = names.map(
    (name, i) =>
      markup`<rect x="${sumOf(i) + 2}" width="${widths[i]! - 4}" height="${LINE}" rx="4" opacity="0.1"/><text x="${places[i]!}" y="15" text-anchor="middle">${name}</text>`,
  )
  const lines = places.map((x) => markup`<line x1="${x}" x2="${x}" y2="100%" stroke="currentColor" opacity="0.25"/>`)
  const drawn = rows.map((row) => {
    const { look = 'plain', name, remark, arrow } = row
    const link = arrow && markup`role="img" aria-label="${lanes[arrow.from]!} → ${lanes[arrow.to]!}"`
    return markup`<tr class="${look}"><td class="at">${timeOf(row)}</td><td class="lanes"><svg ${link ?? markup`aria-hidden="true"`}>${look === 'heading' ? null : lines}${arrow && arrowSvg(arrow, places)}</svg></td><td>${nameHtml(name)}${remark}</td></tr>`
  })
  const { at, call } = texts.callReport.sequence.columns
  return markup`<table class="sequence"><caption>${title}</caption>
<thead><tr><th class="at">${at}</th><th><svg width="${width}" height="${LINE}" role="img" aria-label="${lanes.join(', ')}">${heads}</svg></th><th>${call}</th></tr></thead>
<tbody>${drawn}</tbody></table>`
}

function nameHtml(name: string): Markup | null {
  if (name === '') return null
  const short = fitted(name, NAME_COLUMNS_MAX)
  return short === name ? markup`<code>${name}</code> ` : markup`<code title="${name}">${short}</code> `
}

function arrowSvg(arrow: Arrow, places: readonly number[]): Markup {
  const [from, to, y] = [places[arrow.from]!, places[arrow.to]!, LINE / 2]
  const direction = Math.sign(to - from)
  const tip = arrow.end === 'lost' ? to - direction * 20 : to
  const head =
    arrow.end === 'arrived'
      ? markup`<path d="M${tip} ${y}l${-direction * 8} -4v8z"/>`
      : markup`<path d="M${tip - 5} ${y - 5}l10 10m0 -10l-10 10" stroke="currentColor" stroke-width="2"/>`
  return markup`<path d="M${from} ${y}H${tip}" stroke="currentColor" stroke-width="1.2" stroke-dasharray="${arrow.isAnswer ? '4 3' : 'none'}"/>${head}`
}

/** Returns the lines of the diagram, for a terminal or a code block. @param width characters in a line */
export function sequenceLines({ title, lanes, rows }: Sequence, width = 120): string[] {
  const names = lanes.map((name) => shortened(name, LANE_COLUMNS_MAX))
  const starts = [0]
  for (const name of names) starts.push(starts.at(-1)! + Math.max(5, widthOf(name) + 1))
  const timeWidth = Math.max(...rows.map((row) => widthOf(timeOf(row))))
  const places = starts.slice(0, -1)
  const room = width - timeWidth - places.at(-1)! - 5
  const head = names.map((name, i) => padded(name, starts[i + 1]! - starts[i]!)).join('')
  const lines = rows.map((row) => {
    const { name, remark } = row
    const time = timeOf(row)
    const short = fitted(name, Math.max(NAME_COLUMNS_MIN, room - (remark === '' ? 0 : widthOf(remark) + 1)))
    return `${padded('', timeWidth - widthOf(time))}${time}  ${lanesText(row, places)}  ${`${short} ${remark}`.trim()}`
  })
  return [title, `${padded('', timeWidth)}  ${head}`.trimEnd(), ...lines]
}

function lanesText({ arrow, look }: SequenceRow, places: readonly number[]): string {
  const cells = Array.from({ length: places.at(-1)! + 1 }, (_, i): string =>
    look === 'heading' ? '═' : places.includes(i) ? '│' : ' ',
  )
  if (!arrow) return cells.join('')
  const [from, to] = [places[arrow.from]!, places[arrow.to]!]
  const direction = Math.sign(to - from)
  const tip = to - direction * { arrived: 1, lost: 2, killed: 0 }[arrow.end]
  for (let i = from; i !== tip; i += direction) cells[i] = arrow.isAnswer ? '╌' : '─'
  cells[from] = direction > 0 ? '├' : '┤'
  cells[tip] = arrow.end === 'arrived' ? (direction > 0 ? '>' : '<') : '✕'
  return cells.join('')
}
