/** The shapes of partitions: which links are cut, and so which nodes can still reach each other. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { shuffled } from '../../stats/random'

export interface Link {
  from: string
  to: string
}

/** Returns the links from some nodes to others. With `both`, each is followed by the one in the other direction. */
export const linksBetween = (froms: readonly string[], tos: readonly string[], both = false): Link[] =>
  froms.flatMap((from) =>
    tos.filter((to) => to !== from).flatMap((to) => [{ from, to }, ...(both ? [{ from: to, to: from }] : [])]),
  )

export interface ShapeParts {
  /** the target */
  nodes: readonly string[]
  /** all other members */
  others: readonly string[]
}

/** Which connections each shape leaves. */
export const shapes = {
  around: message.faultHelp.shapes.around,
  in: message.faultHelp.shapes.in,
  out: message.faultHelp.shapes.out,
  halves: message.faultHelp.shapes.halves,
  bridge: message.faultHelp.shapes.bridge,
  hub: message.faultHelp.shapes.hub,
  chain: message.faultHelp.shapes.chain,
  ring: message.faultHelp.shapes.ring,
} as const
export type Shape = keyof typeof shapes

/** With fewer nodes there is nothing to cut, or the result is another shape. */
const NODES_MIN: Record<Shape, number> = { around: 2, in: 2, out: 2, halves: 2, bridge: 3, hub: 3, chain: 3, ring: 4 }

/** Returns the reason why a shape is not possible with these numbers of nodes, or null. */
export function shapeConflict(shape: Shape, targetNodes: number, nodes: number): Message | null {
  const isAround = shape === 'around' || shape === 'in' || shape === 'out'
  if (nodes < NODES_MIN[shape]) return message.faultHelp.shapes.tooFewNodes(shape, NODES_MIN[shape], nodes)
  if (shape === 'halves' && targetNodes > nodes / 2) return message.faultHelp.shapes.targetTooLarge(targetNodes, nodes)
  if (!isAround && shape !== 'halves' && targetNodes !== 1)
    return message.faultHelp.shapes.needsOneNode(shape, targetNodes)
  return null
}

/** Returns the directed links to cut. The positions of the other nodes are random. */
export function cutLinks(shape: Shape, { nodes, others }: ShapeParts, random: () => number): Link[] {
  const inward = linksBetween(others, nodes)
  switch (shape) {
    case 'around':
      return linksBetween(nodes, others, true)
    case 'in':
      return inward
    case 'out':
      return inward.map(({ from, to }) => ({ from: to, to: from }))
    default: {
      const row = [...nodes, ...shuffled(others, random)]
      const isReachable = reaches[shape](row.length)
      return row.flatMap((from, a) => row.flatMap((to, b) => (a === b || isReachable(a, b) ? [] : [{ from, to }])))
    }
  }
}

/** Whether two nodes still reach each other, by their positions in a row. The target has position 0. */
const reaches: Record<Exclude<Shape, 'around' | 'in' | 'out'>, (size: number) => (a: number, b: number) => boolean> = {
  halves: (size) => (a, b) => a < Math.floor(size / 2) === b < Math.floor(size / 2),
  bridge: (size) => (a, b) => a === 0 || b === 0 || a <= Math.floor(size / 2) === b <= Math.floor(size / 2),
  hub: () => (a, b) => a === 0 || b === 0,
  chain: () => (a, b) => Math.abs(a - b) === 1,
  ring: (size) => (a, b) => Math.min(Math.abs(a - b), size - Math.abs(a - b)) <= Math.ceil(Math.floor(size / 2) / 2),
}
