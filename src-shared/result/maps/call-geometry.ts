/**
 * Positions on the map of services. They depend only on the call graph and the size of the map, so nothing moves during
 * a run. Boxes stand in columns. Links bend only between columns and have lanes of their own in them, so no link runs
 * through a box.
 */
import type { CallGraph } from '../../services/service'
import { inLayers, type MapRoute, type LayerSlot, USERS } from './call-layers'
import type { Point, Size } from './ring-geometry'

export const REPLICA_PX = 8
export const ARROW_PX = 7
/** Below this scale the names can't be read, so a map scrolls instead. */
export const SCALE_MIN = 0.7

const ONE_LINE_LETTERS_MAX = 16
const LINE_PX = 12
const LETTER_PX = 7
const PADDING_PX = 8
const NAME_ROW_PX = 30
const REPLICA_STEP_PX = 20
const REPLICAS_A_ROW = 5
const USERS_SIZE = { width: 38, height: 40 }
const LANE_PX = 12
/** Space round the map, for badges and for labels above the highest link. */
const MARGIN = { x: 10, y: 14 }
/** The narrowest gap between columns has room for the mark of a fault. */
const COLUMN_GAP_PX = { min: 56, max: 140 }
const BARE_GAP_PX = { min: 24, max: 80 }
/** Many links in a narrow gap would run too steeply to be told apart. */
const GAP_PER_LINK_PX = 5
const ROW_GAP_PX = { min: 16, max: 48 }
const PORT_STEP_PX = 9
const LABEL_SIZE = { width: 48, height: 24 }
const ALIGNMENTS = 12

/** `x` and `y` are its upper left corner. */
export interface Box extends Point, Size {
  name: string
  /** the name in one or two lines, each with the middle of its baseline */
  lines: (Point & { text: string })[]
  /** centre of the label */
  labelAt: Point
  /** empty for a single replica, for which the box stands */
  replicas: (Point & { id: string })[]
}

export interface CallPlace extends Pick<MapRoute, 'from' | 'to' | 'isBackward'> {
  path: string
  /** corners of the arrowhead at the called service */
  arrow: string
  /** the point of the path that has its label and the mark of a fault */
  label: Point
  /** some points of the path, from left to right */
  points: Point[]
}

/** It is larger than the size that was asked for if the graph doesn't fit. */
export interface CallPlaces extends Size {
  users: Box
  boxes: Box[]
  links: CallPlace[]
}

/**
 * @param hasLabels false = links get no labels or marks, so the columns can be closer
 * @param sizes of the boxes whose size doesn't follow from their name
 */
export function placeServices(
  graph: CallGraph,
  size: Size,
  hasLabels = true,
  sizes?: ReadonlyMap<string, Size>,
): CallPlaces {
  const { layers, routes } = inLayers(graph)
  const nodesOf = (name: string): readonly string[] => graph.services.find((one) => one.name === name)?.nodes ?? []
  const sizeOf = ({ name }: LayerSlot): Size =>
    name === null
      ? { width: 0, height: LANE_PX }
      : name === USERS
        ? USERS_SIZE
        : (sizes?.get(name) ?? boxSize(name, nodesOf(name).length))
  const widths = layers.map((layer) => Math.max(...layer.map((slot) => sizeOf(slot).width)))
  const freePx = size.width - 2 * MARGIN.x - sum(widths)
  const range = hasLabels ? COLUMN_GAP_PX : BARE_GAP_PX
  const neededPx = layers
    .slice(0, -1)
    .map((layer) => Math.min(COLUMN_GAP_PX.max, sum(layer.map(({ right }) => right.length)) * GAP_PER_LINK_PX))
  const widened = (leastPx: number): number[] => neededPx.map((px) => Math.max(leastPx, px))
  let gapPx = within(range, freePx / neededPx.length)
  // The gaps with many links take their width from the others.
  while (gapPx > range.min && sum(widened(gapPx)) > freePx + 0.5) gapPx = Math.max(range.min, gapPx - 1)
  const gapsPx = widened(gapPx)
  const usedPx = sum(widths) + sum(gapsPx)
  const width = Math.max(size.width, Math.floor(usedPx + 2 * MARGIN.x))
  const columns = widths.map((columnPx, i) => {
    const left = (width - usedPx) / 2 + sum(widths.slice(0, i)) + sum(gapsPx.slice(0, i))
    return { left, right: left + columnPx }
  })
  const { height, middles } = placeRows(layers, (slot) => sizeOf(slot).height, size.height)
  const [users, ...boxes] = layers.flat().flatMap((slot) => {
    if (slot.name === null) return []
    const own = { width: widths[slot.layer]!, height: sizeOf(slot).height }
    const corner = { x: columns[slot.layer]!.left, y: middles.get(slot)! - own.height / 2 }
    return boxAt(slot.name, nodesOf(slot.name), { ...corner, ...own })
  })

  /** Spreads the links of a box along its side, in the order of their other ends. */
  const portOf = (route: MapRoute, end: 0 | -1): number => {
    const slot = route.slots.at(end)!
    const next = ({ slots }: MapRoute): number => middles.get(slots.at(end === 0 ? 1 : -2)!)!
    const all = routes.filter(({ slots }) => slots.at(end) === slot).toSorted((a, b) => next(a) - next(b))
    const stepPx = Math.min(PORT_STEP_PX, (sizeOf(slot).height - 4) / all.length)
    return middles.get(slot)! + (all.indexOf(route) - (all.length - 1) / 2) * stepPx
  }
  const corners = routes.map((route) =>
    route.slots.flatMap((slot, i): Point[] => {
      const { left, right } = columns[slot.layer]!
      if (i === 0) return [{ x: right, y: portOf(route, 0) }]
      if (slot.name !== null) return [{ x: left, y: portOf(route, -1) }]
      return [left, right].map((x) => ({ x, y: middles.get(slot)! }))
    }),
  )
  return {
    width,
    height,
    users: users!,
    boxes,
    links: withLabels(routes.map((route, i) => lineOf(route, corners[i]!))),
  }
}

function boxSize(name: string, replicas: number): Size {
  const rows = replicas > 1 ? Math.ceil(replicas / REPLICAS_A_ROW) : 0
  const letters = Math.max(...linesOf(name).map(({ length }) => length))
  const contentPx = Math.max(letters * LETTER_PX, Math.min(replicas, REPLICAS_A_ROW) * REPLICA_STEP_PX)
  return { width: contentPx + 2 * PADDING_PX, height: NAME_ROW_PX + rows * REPLICA_STEP_PX }
}

/** Breaks a long name into two lines, at the start of a word if one is near its middle. */
function linesOf(name: string): string[] {
  if (name.length <= ONE_LINE_LETTERS_MAX) return [name]
  const middle = Math.ceil(name.length / 2)
  const starts = Array.from(name.matchAll(/(?<=[-_.])|(?<=[a-z])(?=[A-Z])/g), ({ index }) => index)
  const near = starts.filter((index) => Math.abs(index - middle) <= name.length / 4)
  const at = near.toSorted((a, b) => Math.abs(a - middle) - Math.abs(b - middle))[0] ?? middle
  return [name.slice(0, at), name.slice(at)]
}

function boxAt(name: string, nodes: readonly string[], frame: Point & Size): Box {
  const middle = frame.x + frame.width / 2
  const replicas = (nodes.length > 1 ? nodes : []).map((id, i) => {
    const row = Math.floor(i / REPLICAS_A_ROW)
    const inRow = Math.min(REPLICAS_A_ROW, nodes.length - row * REPLICAS_A_ROW)
    const x = middle + ((i % REPLICAS_A_ROW) - (inRow - 1) / 2) * REPLICA_STEP_PX
    return { id, x, y: frame.y + NAME_ROW_PX + 5 + row * REPLICA_STEP_PX }
  })
  const labelAt = { x: middle, y: frame.y + NAME_ROW_PX / 2 }
  const lines = linesOf(name).map((text, i, { length }) => ({
    text,
    x: middle,
    y: labelAt.y + 4 + (i - (length - 1) / 2) * LINE_PX,
  }))
  return { ...frame, name, lines, labelAt, replicas }
}

/** Returns the middle of each slot, with the widest gap between rows that fits. */
function placeRows(layers: readonly LayerSlot[][], heightOf: (slot: LayerSlot) => number, availablePx: number) {
  for (let gapPx = ROW_GAP_PX.max; ; gapPx -= 8) {
    const middles = aligned(layers, heightOf, gapPx)
    const edges = [...middles].flatMap(([slot, y]) => [y - heightOf(slot) / 2, y + heightOf(slot) / 2])
    const [top, bottom] = [Math.min(...edges), Math.max(...edges)]
    const height = Math.max(availablePx, Math.ceil(bottom - top + 2 * MARGIN.y))
    if (height > availablePx && gapPx > ROW_GAP_PX.min) continue
    return { height, middles: new Map([...middles].map(([slot, y]) => [slot, y + (height - top - bottom) / 2])) }
  }
}

/** Moves each slot towards the mean of its neighbours, as far as the order and the gaps of its layer allow. */
function aligned(
  layers: readonly LayerSlot[][],
  heightOf: (slot: LayerSlot) => number,
  gapPx: number,
): Map<LayerSlot, number> {
  const middles = new Map(layers.flat().map((slot) => [slot, 0]))
  for (let round = 0; round < ALIGNMENTS; round++)
    for (const layer of round % 2 === 0 ? layers : layers.toReversed()) {
      const offsets = layer.map((slot, i) => sum(layer.slice(0, i).map(heightOf)) + i * gapPx + heightOf(slot) / 2)
      const wanted = layer.map(({ left, right }, i) => {
        const near = [...left, ...right].map((other) => middles.get(other)!)
        return (near.length === 0 ? 0 : sum(near) / near.length) - offsets[i]!
      })
      ascendingFit(wanted).forEach((y, i) => middles.set(layer[i]!, y + offsets[i]!))
    }
  return middles
}

/** Returns the nearest values that never descend: neighbours in the wrong order get their mean. */
function ascendingFit(values: readonly number[]): number[] {
  const pools: number[][] = []
  const mean = (pool: readonly number[]): number => sum(pool) / pool.length
  for (const value of values) {
    const pool = [value]
    while (pools.length > 0 && mean(pools.at(-1)!) > mean(pool)) pool.push(...pools.pop()!)
    pools.push(pool)
  }
  return pools.flatMap((pool) => pool.map(() => mean(pool)))
}

type Line = Omit<CallPlace, 'label'> & { spots: Point[] }

/** @param corners where it enters and leaves each column, from left to right */
function lineOf({ from, to, isBackward }: MapRoute, corners: readonly Point[]): Line {
  const tip = corners.at(isBackward ? 0 : -1)!
  const base = { x: tip.x + (isBackward ? ARROW_PX : -ARROW_PX), y: tip.y }
  const through = corners.map((corner) => (corner === tip ? base : corner))
  const pieces = through.slice(1).map((end, i) => [through[i]!, end] as const)
  const text = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`
  const curves = pieces.map(([a, b]) => {
    const x = (a.x + b.x) / 2
    return `C${text({ x, y: a.y })} ${text({ x, y: b.y })} ${text(b)}`
  })
  const offCentre = pieces
    .filter(([a, b]) => b.x - a.x >= 1.5 * LABEL_SIZE.width)
    .flatMap((piece) => [pointOn(piece, 0.28), pointOn(piece, 0.72)])
  const lanes = pieces.filter((_, i) => i % 2 === 1)
  return {
    ...{ from, to, isBackward },
    path: `M${text(through[0]!)}${curves.join('')}`,
    arrow: [tip, { ...base, y: base.y - 4 }, { ...base, y: base.y + 4 }].map(text).join(' '),
    points: pieces.flatMap((piece) => [0, 0.25, 0.5, 0.75, 1].map((share) => pointOn(piece, share))),
    spots: [...[...lanes, ...pieces].map((piece) => pointOn(piece, 0.5)), ...offCentre],
  }
}

/** Returns a point of a curve that is horizontal at both ends. */
function pointOn([a, b]: readonly [Point, Point], t: number): Point {
  const across = 1.5 * t * (1 - t) + t ** 3
  return { x: a.x + (b.x - a.x) * across, y: a.y + (b.y - a.y) * t * t * (3 - 2 * t) }
}

/** Gives each label the spot of its link that has the fewest other labels and links nearby. Short links choose first. */
function withLabels(lines: readonly Line[]): CallPlace[] {
  const labels = new Map<Line, Point>()
  const countNear = (spot: Point, points: readonly Point[], share: number): number =>
    points.filter(
      ({ x, y }) => Math.abs(x - spot.x) < share * LABEL_SIZE.width && Math.abs(y - spot.y) < share * LABEL_SIZE.height,
    ).length
  for (const line of lines.toSorted((a, b) => a.spots.length - b.spots.length)) {
    const others = lines.flatMap((other) => (other === line ? [] : other.points))
    const costs = line.spots.map((spot) => 10 * countNear(spot, [...labels.values()], 1) + countNear(spot, others, 0.5))
    labels.set(line, line.spots[costs.indexOf(Math.min(...costs))]!)
  }
  return lines.map((line) => {
    const { spots: _, ...place } = line
    return { ...place, label: labels.get(line)! }
  })
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)
const within = ({ min, max }: { min: number; max: number }, value: number): number =>
  Math.min(max, Math.max(min, value))
