/** Positions on a map of services whose links run through plates with a text, so that no text covers another link. */
import type { CallGraph } from '../../services/service'
import { widthOf } from '../words/width'
import { ARROW_PX, type Box, type CallPlaces, placeServices } from './call-geometry'
import type { Point, Size } from './ring-geometry'

/** as high as a box, so that a plate lies level with the service that it leads to */
const PLATE_ROW_PX = 30

export interface PlatedLink {
  /** such as `api->db` */
  name: string
  path: string
  /** corners of the arrowhead */
  arrow: string
  /** the centre of its plate, or a free spot if it has none */
  centre: Point
}

export interface PlatedPlaces extends Omit<CallPlaces, 'links'> {
  links: PlatedLink[]
}

/** Returns the width of a plate's text of 11 px, with room for the widest of the usual fonts. */
export const plateTextPx = (text: string): number => 12 + 6.3 * widthOf(text)

/** @param widths of the plates, by the name of their link */
export function placeWithPlates(graph: CallGraph, size: Size, widths: ReadonlyMap<string, number>): PlatedPlaces {
  const sizes = new Map([...widths].map(([link, width]) => [link, { width, height: PLATE_ROW_PX }]))
  const { boxes, links: pieces, ...rest } = placeServices(withPlates(graph, widths), size, widths.size === 0, sizes)
  const plateOf = (name: string): Box | undefined => boxes.find((box) => box.name === name && widths.has(name))
  const links = pieces.flatMap(({ from, to, path, arrow, label }): PlatedLink[] => {
    if (plateOf(to)) return []
    const plate = plateOf(from)
    if (!plate) return [{ name: `${from}->${to}`, path, arrow, centre: label }]
    const y = plate.y + plate.height / 2
    const before = pieces.find((piece) => piece.to === from)!.path
    const across = `M${plate.x - ARROW_PX} ${y}h${plate.width + ARROW_PX}`
    return [{ name: from, path: `${before}${across}${path}`, arrow, centre: { x: plate.x + plate.width / 2, y } }]
  })
  return { ...rest, boxes: boxes.filter(({ name }) => !widths.has(name)), links }
}

/** Puts each plate into the graph as a box that its link runs through. */
function withPlates({ services, entries }: CallGraph, plated: ReadonlyMap<string, unknown>): CallGraph {
  const all = services.flatMap(({ name, nodes, calls }) => {
    const steps = calls.map((to) => ({ name: `${name}->${to}`, nodes: [], calls: [to] }))
    const next = steps.map((step) => (plated.has(step.name) ? step.name : step.calls[0]!))
    return [{ name, nodes, calls: next }, ...steps.filter((step) => plated.has(step.name))]
  })
  return { services: all, entries }
}
