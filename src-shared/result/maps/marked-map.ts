/**
 * Draws services and their links as SVG, with the numbers of weaknesses where they lie. Lines and text take the colour of
 * their surroundings, and the marks are visible on light and dark grounds.
 */
import { markup, type Markup } from '../../markup'
import type { CallGraph } from '../../services/service'
import type { Box } from './call-geometry'
import { placeWithPlates, plateTextPx } from './plated-geometry'
import type { Point } from './ring-geometry'
import { USERS_ICON } from './service-map'

export interface MarkedMap {
  graph: CallGraph
  /** `place` is a link such as `api->db`, or a service */
  marks: readonly { place: string; number: number; isSevere: boolean }[]
  /** what is written on links. A faint one is about something that is not known */
  labels?: readonly { link: string; text: string; isFaint?: boolean }[]
  /** the name of the users */
  users: string
  /** how to read it */
  caption: string
}

type Marks = MarkedMap['marks']
type Label = NonNullable<MarkedMap['labels']>[number]

const SIZE = { width: 720, height: 130 }
/** A larger map is not shrunk to the width of the text. It gets a fixed scale, and scrolls. */
const FITTING = { width: 1_000, height: 500 }
const LARGE_SCALE = 0.85
const [SEVERE, OTHER] = ['#d92d20', '#b86e00']
const NUMBERS_MAX = 3
const DIGIT_PX = 6

/** Returns a complete `svg` element. All texts are escaped. */
export function markedMapSvg({ graph, marks, labels = [], users, caption }: MarkedMap): string {
  const on = (place: string): Marks => marks.filter((mark) => mark.place === place)
  const labelOf = (name: string): Label | undefined => labels.find(({ link }) => link === name)
  const widths = new Map(labels.map(({ link, text }) => [link, plateTextPx(text) + numbersPx(on(link))]))
  const bare = { ...graph, services: graph.services.map((one) => ({ ...one, nodes: [] })) }
  const { width, height, boxes: services, links, users: entry } = placeWithPlates(bare, SIZE, widths)
  const isLarge = width > FITTING.width || height > FITTING.height
  const scaled = (px: number): number => Math.round(px * LARGE_SCALE)
  const fixed = isLarge ? markup` class="large" width="${scaled(width)}" height="${scaled(height)}"` : null
  return markup`<svg xmlns="http://www.w3.org/2000/svg"${fixed} viewBox="0 0 ${width} ${height}" role="img" aria-label="${caption}" font-size="12" text-anchor="middle" fill="currentColor">
${links.map(({ name, path, arrow }) => drawLine(path, arrow, colourOf(on(name)), labelOf(name)?.isFaint))}
<g transform="translate(${entry.labelAt.x} ${entry.labelAt.y})"><path d="${USERS_ICON}" opacity="0.6"/><text y="24">${users}</text></g>
${services.map((box) => drawBox(box, colourOf(on(box.name))))}
${links.flatMap(({ name, centre }) => (widths.has(name) ? drawLabel(labelOf(name)!, on(name), centre) : drawNumbers(on(name), centre)))}
${services.flatMap(({ name, x, y, width: boxPx }) => drawNumbers(on(name), { x: x + boxPx / 2, y: y - 2 }))}
</svg>`.text
}

const colourOf = (marks: Marks): string | null =>
  marks.length === 0 ? null : marks.some(({ isSevere }) => isSevere) ? SEVERE : OTHER

const drawLine = (path: string, arrow: string, colour: string | null, isDashed = false): Markup =>
  markup`<g color="${colour ?? 'inherit'}" opacity="${colour ? 1 : 0.45}"><path d="${path}" fill="none" stroke="currentColor" stroke-width="${colour ? 2.5 : 1.2}"${isDashed ? markup` stroke-dasharray="4 3"` : null}/><polygon points="${arrow}" fill="currentColor"/></g>`

const drawBox = ({ name, lines, x, y, width, height }: Box, colour: string | null): Markup =>
  markup`<g><title>${name}</title><rect x="${x}" y="${y}" width="${width}" height="${height}" rx="6" fill-opacity="0.05" stroke="${colour ?? 'currentColor'}" stroke-opacity="${colour ? 1 : 0.45}" stroke-width="${colour ? 2 : 1}"/>${lines.map((line) => markup`<text x="${line.x}" y="${line.y}">${line.text}</text>`)}</g>`

function numbersText(marks: Marks): string {
  const numbers = marks.slice(0, NUMBERS_MAX).map(({ number }) => number)
  return `${numbers.join(', ')}${marks.length > NUMBERS_MAX ? ' …' : ''}`
}

const numbersPx = (marks: Marks): number => (marks.length === 0 ? 0 : 10 + DIGIT_PX * numbersText(marks).length)

/** Draws the numbers of a link, and its text on a plate beside them. */
function drawLabel({ link, text, isFaint }: Label, marks: Marks, { x, y }: Point): Markup[] {
  const [ownPx, marksPx, colour] = [plateTextPx(text), numbersPx(marks), colourOf(marks)]
  const widthPx = ownPx + marksPx
  return [
    markup`<g transform="translate(${x} ${y})"><title>${link}</title><rect x="${-widthPx / 2}" y="-8" width="${widthPx}" height="16" rx="8" fill="var(--ground)" stroke="${colour ?? 'currentColor'}" stroke-opacity="${colour ? 1 : 0.3}"/><text x="${marksPx / 2}" y="4" font-size="11" opacity="${isFaint ? 0.7 : 1}">${text}</text></g>`,
    ...drawNumbers(marks, { x: x - ownPx / 2, y }),
  ]
}

function drawNumbers(marks: Marks, { x, y }: Point): Markup[] {
  if (marks.length === 0) return []
  const [text, widthPx] = [numbersText(marks), numbersPx(marks)]
  return [
    markup`<g transform="translate(${x} ${y})"><rect x="${-widthPx / 2}" y="-8" width="${widthPx}" height="16" rx="8" fill="${colourOf(marks)}"/><text y="4" font-weight="700" fill="#fff" class="on-mark">${text}</text></g>`,
  ]
}
