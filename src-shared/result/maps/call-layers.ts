/**
 * Arranges a call graph in layers, from the users to the dependencies, with few crossings (Sugiyama, Tagawa and Toda,
 * "Methods for Visual Understanding of Hierarchical System Structures", 1981).
 */
import type { CallGraph } from '../../services/service'

/** No service can have this name. */
export const USERS = '(users)'

/** A place in a layer: a service, the users, or the lane of a link that passes the layer. */
export interface LayerSlot {
  /** null = a lane */
  name: string | null
  layer: number
  /** its neighbours in the layer before, and in the next one */
  left: LayerSlot[]
  right: LayerSlot[]
}

export interface MapRoute {
  from: string
  to: string
  /** one in each layer that it touches, from left to right */
  slots: LayerSlot[]
  /** the caller is at the right, because the link closes a cycle */
  isBackward: boolean
}

export interface Layers {
  /** each from top to bottom */
  layers: LayerSlot[][]
  routes: MapRoute[]
}

const SWEEPS = 8

export function inLayers({ services, entries }: CallGraph): Layers {
  const names = [USERS, ...services.map(({ name }) => name)]
  const links = withoutCycles([{ name: USERS, calls: entries }, ...services])
  const depths = new Map<string, number>([[USERS, 0]])
  const depthOf = (name: string): number => {
    if (!depths.has(name))
      depths.set(name, 1 + Math.max(0, ...links.flatMap(({ ends }) => (ends[1] === name ? depthOf(ends[0]) : []))))
    return depths.get(name)!
  }
  // A service that nothing calls, such as a consumer, moves up to those that it calls. Its links would cross the map.
  const lastFirst = services.toSorted((a, b) => depthOf(b.name) - depthOf(a.name))
  const reached = new Set([USERS])
  for (const name of reached) for (const { ends } of links) if (ends[0] === name) reached.add(ends[1])
  for (const { name } of lastFirst) {
    const called = links.flatMap(({ ends }) => (ends[0] === name ? depthOf(ends[1]) : []))
    if (called.length > 0 && !reached.has(name)) depths.set(name, Math.min(...called) - 1)
  }
  const layers: LayerSlot[][] = []
  const slotIn = (layer: number, name: string | null): LayerSlot => {
    const slot = { name, layer, left: [], right: [] }
    ;(layers[layer] ??= []).push(slot)
    return slot
  }
  const named = new Map(names.map((name) => [name, slotIn(depthOf(name), name)]))
  const routes = links.map(({ ends, ...link }): MapRoute => {
    const [first, last] = [named.get(ends[0])!, named.get(ends[1])!]
    const lanes = Array.from({ length: last.layer - first.layer - 1 }, (_, i) => slotIn(first.layer + 1 + i, null))
    const slots = [first, ...lanes, last]
    slots.slice(1).forEach((slot, i) => {
      slot.left.push(slots[i]!)
      slots[i]!.right.push(slot)
    })
    return { ...link, slots }
  })
  return { layers: untangled(layers), routes }
}

/** Returns all links with their left and right ends. A search from the users finds those that close a cycle. */
function withoutCycles(callers: readonly { name: string; calls: readonly string[] }[]) {
  const links: (Omit<MapRoute, 'slots'> & { ends: [string, string] })[] = []
  const seen = new Set<string>()
  const visit = (from: string, path: readonly string[]): void => {
    if (seen.has(from)) return
    seen.add(from)
    for (const to of callers.find(({ name }) => name === from)!.calls) {
      if (to === from || !callers.some(({ name }) => name === to)) continue
      const isBackward = path.includes(to)
      links.push({ from, to, isBackward, ends: isBackward ? [to, from] : [from, to] })
      visit(to, [...path, from])
    }
  }
  for (const { name } of callers) visit(name, [])
  return links
}

/** Sorts each layer by the mean position of its neighbours, back and forth, and returns the best order found. */
function untangled(first: LayerSlot[][]): LayerSlot[][] {
  let [best, layers] = [first, first]
  for (let sweep = 0; sweep < SWEEPS && crossings(best) > 0; sweep++) {
    layers = layers.map((layer) => [...layer])
    const side = sweep % 2 === 0 ? 'left' : 'right'
    for (const layer of side === 'left' ? layers : layers.toReversed()) {
      const means = new Map(
        layer.map((slot, own) => {
          const places = slot[side].map((other) => layers[other.layer]!.indexOf(other))
          return [slot, places.length === 0 ? own : places.reduce((sum, place) => sum + place) / places.length]
        }),
      )
      layer.sort((a, b) => means.get(a)! - means.get(b)!)
    }
    swapNeighbours(layers)
    if (crossings(layers) < crossings(best)) best = layers
  }
  return best
}

function swapNeighbours(layers: LayerSlot[][]): void {
  for (const layer of layers)
    for (let i = 1; i < layer.length; i++) {
      const [upper, lower] = [layer[i - 1]!, layer[i]!]
      const cost = (a: LayerSlot, b: LayerSlot): number =>
        crossed(a, b, 'left', layers) + crossed(a, b, 'right', layers)
      if (cost(lower, upper) < cost(upper, lower)) layer.splice(i - 1, 2, lower, upper)
    }
}

/** Returns how often links cross between the layers. */
export const crossings = (layers: readonly LayerSlot[][]): number =>
  layers
    .flatMap((layer) => layer.flatMap((upper, i) => layer.slice(i + 1).map((lower) => [upper, lower] as const)))
    .reduce((sum, [upper, lower]) => sum + crossed(upper, lower, 'right', layers), 0)

function crossed(upper: LayerSlot, lower: LayerSlot, side: 'left' | 'right', layers: readonly LayerSlot[][]): number {
  const placeOf = (slot: LayerSlot): number => layers[slot.layer]!.indexOf(slot)
  return upper[side].reduce((sum, a) => sum + lower[side].filter((b) => placeOf(a) > placeOf(b)).length, 0)
}
