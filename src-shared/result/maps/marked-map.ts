/**
 * Draws services and their links as SVG, with the numbers of weaknesses where they lie. Lines and text take the colour of
 * their surroundings, and the marks are visible on light and dark grounds.
 */
import { markup, type Markup } from '../../markup'
import type { CallGraph } from '../../services/service'
import { widthOf } from '../words/width'
import { type Box, type CallPlace, placeServices } from './call-geometry'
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

type Ends = Pick<CallPlace, 'from' | 'to'>
type Label = NonNullable<MarkedMap['labels']>[number]

const SIZE = { width: 720, height: 130 }
const [SEVERE, OTHER] = ['#d92d20', '#b86e00']
const NUMBERS_MAX = 3
const DIGIT_PX = 6

/** Returns a complete `svg` element. All texts are escaped. */
export function markedMapSvg({ graph, marks, labels = [], users, caption }: MarkedMap): string {
  const bare = { ...graph, services: graph.services.map((one) => ({ ...one, nodes: [] })) }
  const on = (place: string): MarkedMap['marks'] => marks.filter((mark) => mark.place === place)
  const onLink = ({ from, to }: Ends): MarkedMap['marks'] => on(`${from}->${to}`)
  const labelOf = ({ from, to }: Ends): Label | undefined => labels.find(({ link }) => link === `${from}->${to}`)
  const labelPx = (link: Ends): number => (labelOf(link) ? textPx(labelOf(link)!.text) + numbersPx(onLink(link)) : 0)
  const { width, height, boxes, links, users: entry } = placeServices(bare, SIZE, true, labelPx)
  return markup`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" role="img" aria-label="${caption}" font-size="12" text-anchor="middle" fill="currentColor">
${links.map((link) => drawLink(link, colourOf(onLink(link)), labelOf(link)?.isFaint))}
<g transform="translate(${entry.labelAt.x} ${entry.labelAt.y})"><path d="${USERS_ICON}" opacity="0.6"/><text y="24">${users}</text></g>
${boxes.map((box) => drawBox(box, colourOf(on(box.name))))}
${links.flatMap((link) => drawLabel(labelOf(link), onLink(link), link.label))}
${boxes.flatMap(({ name, x, y, width: boxPx }) => drawNumbers(on(name), { x: x + boxPx / 2, y: y - 2 }))}
</svg>`.text
}

const colourOf = (marks: MarkedMap['marks']): string | null =>
  marks.length === 0 ? null : marks.some(({ isSevere }) => isSevere) ? SEVERE : OTHER

const drawLink = ({ path, arrow }: CallPlace, colour: string | null, isDashed = false): Markup =>
  markup`<g color="${colour ?? 'inherit'}" opacity="${colour ? 1 : 0.45}"><path d="${path}" fill="none" stroke="currentColor" stroke-width="${colour ? 2.5 : 1.2}"${isDashed ? markup` stroke-dasharray="4 3"` : null}/><polygon points="${arrow}" fill="currentColor"/></g>`

const drawBox = ({ name, label, labelAt, x, y, width, height }: Box, colour: string | null): Markup =>
  markup`<g><title>${name}</title><rect x="${x}" y="${y}" width="${width}" height="${height}" rx="6" fill-opacity="0.05" stroke="${colour ?? 'currentColor'}" stroke-opacity="${colour ? 1 : 0.45}" stroke-width="${colour ? 2 : 1}"/><text x="${labelAt.x}" y="${labelAt.y + 4}">${label}</text></g>`

const textPx = (text: string): number => 10 + DIGIT_PX * widthOf(text)

function numbersText(marks: MarkedMap['marks']): string {
  const numbers = marks.slice(0, NUMBERS_MAX).map(({ number }) => number)
  return `${numbers.join(', ')}${marks.length > NUMBERS_MAX ? ' …' : ''}`
}

const numbersPx = (marks: MarkedMap['marks']): number => (marks.length === 0 ? 0 : textPx(numbersText(marks)))

/** Draws the numbers of a link, and its text on a plate beside them. */
function drawLabel(label: Label | undefined, marks: MarkedMap['marks'], { x, y }: Point): Markup[] {
  if (!label) return drawNumbers(marks, { x, y })
  const [ownPx, marksPx, colour] = [textPx(label.text), numbersPx(marks), colourOf(marks)]
  const widthPx = ownPx + marksPx
  return [
    markup`<g transform="translate(${x} ${y})"><title>${label.link}</title><rect x="${-widthPx / 2}" y="-8" width="${widthPx}" height="16" rx="8" fill="var(--ground)" stroke="${colour ?? 'currentColor'}" stroke-opacity="${colour ? 1 : 0.3}"/><text x="${marksPx / 2}" y="4" font-size="11" opacity="${label.isFaint ? 0.7 : 1}">${label.text}</text></g>`,
    ...drawNumbers(marks, { x: x - ownPx / 2, y }),
  ]
}

function drawNumbers(marks: MarkedMap['marks'], { x, y }: Point): Markup[] {
  if (marks.length === 0) return []
  const [text, widthPx] = [numbersText(marks), numbersPx(marks)]
  return [
    markup`<g transform="translate(${x} ${y})"><rect x="${-widthPx / 2}" y="-8" width="${widthPx}" height="16" rx="8" fill="${colourOf(marks)}"/><text y="4" font-weight="700" fill="#fff" class="on-mark">${text}</text></g>`,
  ]
}
