/** Draws a sequence diagram as SVG and as text. Both have the time, the lanes, and the name of each call beside them. */
import { type Markup, markup } from '../../markup'
import { duration } from '../words/numbers'
import { columnsOf, padded, widthOf } from '../words/width'
import type { Arrow, Sequence, SequenceRow } from './sequence'

const WIDTH = 1040
const TIME_WIDTH = 64
const ROW = 22
const HEAD = 30
/** average width of a character at 12 px */
const CHARACTER = 7
const NAME_COLUMNS_MAX = 16
/** The name of a call gets this many characters, however many lanes there are. */
const TEXT_COLUMNS_MIN = 40

const timeOf = ({ atMs }: SequenceRow): string => (atMs === null ? '' : duration(Math.round(atMs)))

/** Shortens a text in its middle: the end of a row says what became of the call. */
function shortened(text: string, columns: number): string {
  const all = columnsOf(text)
  if (all.length <= columns) return text
  const tail = Math.floor(columns * 0.4)
  return [...all.slice(0, columns - tail - 2), '…', ...all.slice(-tail)].join('')
}

/** Returns a complete `svg` element, which has the colour of its surroundings. All texts are escaped. */
export function sequenceSvg(sequence: Sequence): Markup {
  const { title, rows } = sequence
  const names = sequence.lanes.map((name) => shortened(name, NAME_COLUMNS_MAX))
  const lane = Math.max(8, ...names.map(widthOf)) * CHARACTER + 20
  const x = (index: number): number => TIME_WIDTH + (index + 0.5) * lane
  const left = x(names.length - 1) + 24
  const width = Math.max(WIDTH, left + TEXT_COLUMNS_MIN * CHARACTER)
  const height = HEAD + rows.length * ROW
  const lanes = names.map(
    (name, i) =>
      markup`<rect x="${x(i) - lane / 2 + 4}" y="1" width="${lane - 8}" height="22" rx="4" opacity="0.08"/><text x="${x(i)}" y="16" text-anchor="middle" font-weight="600">${name}</text><path d="M${x(i)} 23V${height}" stroke="currentColor" opacity="0.25"/>`,
  )
  const drawn = rows.map((row, i) => {
    const { look, text, arrow } = row
    const y = HEAD + (i + 0.5) * ROW
    const isMarked = look === 'broken' || look === 'heading'
    return markup`<g class="${look ?? 'plain'}" opacity="${look === 'folded' ? 0.7 : 1}"><title>${text}</title>
${isMarked ? markup`<rect x="0" y="${y - ROW / 2}" width="${width}" height="${ROW}" rx="4" opacity="0.1"/>` : null}
<text x="${TIME_WIDTH - 4}" y="${y + 4}" text-anchor="end" opacity="${isMarked ? 1 : 0.7}">${timeOf(row)}</text>
${arrow && arrowSvg(arrow, x(arrow.from), x(arrow.to), y)}
<text x="${left}" y="${y + 4}" font-weight="${isMarked ? 600 : 400}">${shortened(text, Math.floor((width - left) / CHARACTER))}</text></g>`
  })
  return markup`<svg xmlns="http://www.w3.org/2000/svg" class="sequence" viewBox="0 0 ${width} ${height}" role="img" aria-label="${[title, ...rows.map((row) => inWords(row, sequence))].join('\n')}" font-size="12" fill="currentColor">${lanes}${drawn}</svg>`
}

const inWords = ({ arrow, text }: SequenceRow, { lanes }: Sequence): string =>
  arrow ? `${lanes[arrow.from]} → ${lanes[arrow.to]}: ${text}` : text

function arrowSvg({ isAnswer, end }: Arrow, from: number, to: number, y: number): Markup {
  const direction = Math.sign(to - from)
  const tip = end === 'lost' ? to - direction * 28 : to
  const head =
    end === 'arrived'
      ? markup`<path d="M${tip} ${y}l${-direction * 8} -4v8z"/>`
      : markup`<path d="M${tip - 5} ${y - 5}l10 10m0 -10l-10 10" stroke="currentColor" stroke-width="2"/>`
  return markup`<path d="M${from} ${y}H${tip}" stroke="currentColor" stroke-width="1.2" stroke-dasharray="${isAnswer ? '4 3' : 'none'}"/>${head}`
}

/** Returns the lines of the diagram, for a terminal or a code block. @param width characters in a line */
export function sequenceLines({ title, lanes, rows }: Sequence, width = 120): string[] {
  const names = lanes.map((name) => shortened(name, NAME_COLUMNS_MAX))
  const starts = [0]
  for (const name of names) starts.push(starts.at(-1)! + Math.max(5, widthOf(name) + 1))
  const timeWidth = Math.max(...rows.map((row) => widthOf(timeOf(row))))
  const places = starts.slice(0, -1)
  const room = Math.max(TEXT_COLUMNS_MIN, width - timeWidth - places.at(-1)! - 5)
  const head = names.map((name, i) => padded(name, starts[i + 1]! - starts[i]!)).join('')
  const lines = rows.map((row) => {
    const time = timeOf(row)
    return `${padded('', timeWidth - widthOf(time))}${time}  ${lanesText(row, places)}  ${shortened(row.text, room)}`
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
