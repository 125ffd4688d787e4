/**
 * Positions on the cluster map. They depend only on the order of the nodes and the size of the map, so nothing moves
 * during a run.
 */
import type { LiveFrame } from '../../run/live'

/** Larger clusters have too many links to draw. `NodeTable` shows them as a matrix. */
export const MAP_NODES_MAX = 5

/** The nodes lie on an ellipse with at most this radius. */
const RADIUS_PX_MAX = 230
/** Ratio of width to height. A low map is wider than high, so that the marks on links don't overlap. */
const ASPECT_MAX = 1.3
const NODE_PX = { min: 17, max: 26 }
/** Radius of a node as a share of the height of the map. */
const NODE_SHARE = 1 / 11
/** Space round the outer nodes for the leader's crown and the badges. */
const MARGIN_PX = 20
/** Offset of a link from the line between its nodes, since each direction has its own link. */
const OFFSET_PX = 5
const ARROW_PX = 5
/** Position of the mark as a share of the visible link, from the sender. With this value, no marks overlap. */
const MARK_SHARE = 0.22
/** Half of the gap in the line round the mark. */
const GAP_PX = 8

export interface Point {
  x: number
  y: number
}

export interface NodePlace extends Point {
  /** centre of the badge for faults: on the outer side of the node, where there are no links */
  badge: Point
}

export interface Size {
  width: number
  height: number
}

export interface MapPlaces {
  /** radius of each node */
  nodePx: number
  nodes: ReadonlyMap<string, NodePlace>
}

/** Returns the positions by node id: the first node at the top, the others clockwise. */
export function placeNodes(ids: readonly string[], size: Size): MapPlaces {
  const nodePx = Math.round(Math.max(NODE_PX.min, Math.min(NODE_PX.max, size.height * NODE_SHARE)))
  const edgePx = nodePx + MARGIN_PX
  const angles = ids.map((_, i) => (i / ids.length) * 2 * Math.PI - Math.PI / 2)
  const belowShare = Math.max(0, ...angles.map(Math.sin)) // extent below the centre relative to above: 0.81 for a pentagon
  const maxRadiusPx = Math.max(0, Math.min(RADIUS_PX_MAX, size.width / 2 - edgePx))
  const radiusPx = Math.max(0, Math.min(maxRadiusPx, (size.height - 2 * edgePx) / (1 + belowShare)))
  const sparePx = size.height - 2 * edgePx - radiusPx * (1 + belowShare)
  const centre = { x: size.width / 2, y: edgePx + radiusPx + Math.max(0, sparePx) / 2 }
  const ring = { x: Math.min(maxRadiusPx, radiusPx * ASPECT_MAX), y: radiusPx }
  const nodes = ids.map((id, i) => {
    const at = { x: centre.x + ring.x * Math.cos(angles[i]!), y: centre.y + ring.y * Math.sin(angles[i]!) }
    const outward = i === 0 ? -Math.PI / 4 : angles[i]! // the space above is for the leader's crown
    const badgePx = nodePx + 9
    return [
      id,
      { ...at, badge: { x: at.x + badgePx * Math.cos(outward), y: at.y + badgePx * Math.sin(outward) } },
    ] as const
  })
  return { nodePx, nodes: new Map(nodes) }
}

export interface ZoneOutline {
  name: string
  title: string
  path: string
}

/** Returns a path through the nodes of each zone. */
export function zoneOutlines(nodes: LiveFrame['nodes'], places: MapPlaces['nodes']): ZoneOutline[] {
  const names = [...new Set(nodes.flatMap(({ zone }) => (zone === null ? [] : [zone])))]
  return names.map((name) => {
    const members = nodes.filter(({ zone }) => zone === name)
    const points = members.flatMap(({ id }) => places.get(id) ?? [])
    const [first, ...rest] = points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)
    const path = `M${first}${rest.map((point) => `L${point}`).join('')}${rest.length === 0 ? 'l0.01 0' : 'z'}`
    return { name, title: `${name}: ${members.map(({ id }) => id).join(', ')}`, path }
  })
}

export interface LinkPlace {
  key: string
  /** one line, or two with a gap for the mark */
  lines: [Point, Point][]
  arrow: string
  /** centre of the mark */
  mark: Point
}

export function placeLink(
  link: Pick<LiveFrame['links'][number], 'from' | 'to' | 'state'>,
  { nodePx, nodes }: MapPlaces,
): LinkPlace | null {
  const [from, to] = [nodes.get(link.from), nodes.get(link.to)]
  if (!from || !to) return null
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
  const at = (px: number, offsetPx = OFFSET_PX): Point => ({
    x: from.x + along.x * px - along.y * offsetPx,
    y: from.y + along.y * px + along.x * offsetPx,
  })
  const [startPx, endPx, markPx] = [nodePx + 3, length - nodePx - 4, nodePx + MARK_SHARE * (length - 2 * nodePx)]
  const tip = at(endPx + 2)
  const [left, right] = [at(endPx - ARROW_PX, OFFSET_PX - 3), at(endPx - ARROW_PX, OFFSET_PX + 3)]
  return {
    key: `${link.from}-${link.to}`,
    lines:
      link.state === 'ok'
        ? [[at(startPx), at(endPx)]]
        : [
            [at(startPx), at(markPx - GAP_PX)],
            [at(markPx + GAP_PX), at(endPx)],
          ],
    arrow: [tip, left, right].map((point) => `${point.x.toFixed(1)},${point.y.toFixed(1)}`).join(' '),
    mark: at(markPx),
  }
}

/** Returns the mark on a link: ✕ = cut, a number = delay in ms, ≈ = another fault; empty = no fault. */
export function linkMark({ state, delayMs }: Pick<LiveFrame['links'][number], 'state' | 'delayMs'>): string {
  if (state === 'slow') return delayMs < 1000 ? String(Math.round(delayMs)) : `${Number((delayMs / 1000).toFixed(1))}s`
  return { ok: '', cut: '✕', touched: '≈' }[state]
}
