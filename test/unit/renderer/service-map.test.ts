/** The map of services: its layout for any call graph, and what it shows of faults. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Box, placeServices } from '@shared/result/maps/call-geometry'
import { crossings, inLayers, USERS } from '@shared/result/maps/call-layers'
import { type MapFault, type MapMoment, serviceMap } from '@shared/result/maps/service-map'
import type { CallGraph } from '@shared/services/service'

const SIZE = { width: 600, height: 200 }

const graphOf = (calls: Record<string, string[]>, replicas: Record<string, number> = {}): CallGraph => ({
  services: Object.entries(calls).map(([name, called]) => ({
    name,
    calls: called,
    nodes: name in replicas ? Array.from({ length: replicas[name]! }, (_, i) => `${name}${i + 1}`) : [name],
  })),
  entries: Object.keys(calls).slice(0, 1),
})

const shop = graphOf(
  { gateway: ['orders', 'stock'], orders: ['stock', 'payments'], stock: ['cache'], payments: [], cache: [] },
  { payments: 2 },
)

/** up to 30 services, with cycles, long names and replicas */
const graphs = fc.integer({ min: 1, max: 30 }).chain((count) => {
  const nameOf = (i: number): string => `${'service'.repeat(1 + (i % 4))}${i}_`
  const service = fc.tuple(fc.uniqueArray(fc.nat(count - 1), { maxLength: 3 }), fc.integer({ min: 2, max: 9 }))
  return fc
    .array(service, { minLength: count, maxLength: count })
    .map((all) =>
      graphOf(
        Object.fromEntries(all.map(([calls], i) => [nameOf(i), calls.filter((to) => to !== i).map(nameOf)])),
        Object.fromEntries(all.flatMap(([, replicas], i) => (i % 3 === 0 ? [[nameOf(i), replicas]] : []))),
      ),
    )
})

const contains = (box: Box, { x, y }: { x: number; y: number }): boolean =>
  x > box.x + 0.01 && x < box.x + box.width - 0.01 && y > box.y && y < box.y + box.height

describe('the layout', () => {
  it('puts each caller left of what it calls, without crossings in the shop', () => {
    const { users, boxes, links, width, height } = placeServices(shop, SIZE)
    const xOf = (name: string): number => [users, ...boxes].find((box) => box.name === name)!.x
    for (const { from, to } of links) expect(xOf(from)).toBeLessThan(xOf(to))
    expect(links).toHaveLength(6)
    expect(crossings(inLayers(shop).layers)).toBe(0)
    expect({ width, height }).toEqual(SIZE)
  })

  it('fits into every size that is at least its smallest one, so a drill never has to shrink it', () => {
    fc.assert(
      fc.property(graphs, fc.nat(300), (graph, morePx) => {
        const least = placeServices(graph, { width: 0, height: 0 })
        const size = { width: least.width + morePx, height: least.height }
        expect(placeServices(graph, size)).toMatchObject(size)
      }),
      { numRuns: 20 },
    )
  })

  it('untangles services that are described in an awkward order', () => {
    const crossed = graphOf({ web: ['a', 'b', 'c'], a: ['z'], b: ['y'], c: ['x'], x: [], y: [], z: [] })
    expect(crossings(inLayers(crossed).layers)).toBe(0)
  })

  it('puts a service that nothing calls beside those that it calls', () => {
    const graph = graphOf({ web: ['api'], api: ['orders'], orders: ['queue'], queue: [], consumer: ['queue'] })
    const { boxes } = placeServices(graph, SIZE)
    const xOf = (name: string): number => boxes.find((box) => box.name === name)!.x
    expect(xOf('consumer')).toBe(xOf('orders'))
  })

  it('draws the link that closes a cycle from right to left, apart from the other one', () => {
    const { links } = placeServices(graphOf({ web: ['jobs'], jobs: ['web'] }), SIZE)
    expect(links.map(({ from, isBackward }) => [from, isBackward])).toEqual([
      [USERS, false],
      ['web', false],
      ['jobs', true],
    ])
    expect(links[1]!.points[0]!.y).not.toBe(links[2]!.points[0]!.y)
  })

  it('has exactly the links that exist, keeps boxes apart and within the map, and no link runs through one', () => {
    fc.assert(
      fc.property(graphs, (graph) => {
        const { boxes, links, width, height } = placeServices(graph, SIZE)
        const expected = graph.services.flatMap(({ name, calls }) => calls.map((to) => `${name} ${to}`))
        expect(links.map(({ from, to }) => `${from} ${to}`).toSorted()).toEqual(
          [`${USERS} ${graph.entries[0]}`, ...expected].toSorted(),
        )
        const points = links.flatMap((link) => link.points)
        const wrong = boxes.filter(
          (box) =>
            !(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height) ||
            boxes.some(
              (other) => other !== box && other.x === box.x && other.y >= box.y && other.y < box.y + box.height,
            ) ||
            !box.replicas.every((replica) => contains(box, replica)) ||
            points.some((point) => contains(box, point)),
        )
        expect(wrong).toEqual([])
      }),
      { numRuns: 40 },
    )
  })
})

describe('the map', () => {
  const running = shop.services.flatMap(({ nodes }) => nodes.map((id) => ({ id, state: 'running' as const })))
  const shown = (moment: Partial<MapMoment>) =>
    serviceMap(shop, placeServices(shop, SIZE), { nodes: running, faults: [], flows: {}, ...moment })
  const fault = (links: string[], more: Partial<MapFault> = {}): MapFault => ({
    ...{ text: '', family: 'network', effect: 'slow', size: '3s', nodes: [], clients: [], ...more },
    links: links.map((link) => ({ from: link.split('->')[0]!, to: link.split('->')[1]! })),
  })
  const marks = (...faults: MapFault[]) =>
    shown({ faults }).links.flatMap(({ name, mark }) => (mark ? [`${name}: ${mark.text}`] : []))

  it('shows a fault on its link only, with its direction', () => {
    expect(marks()).toEqual([])
    expect(marks(fault(['orders->stock']))).toEqual(['orders->stock: → 3s'])
    expect(marks(fault(['stock->orders']))).toEqual(['orders->stock: ← 3s'])
    expect(marks(fault(['stock->cache']), fault(['stock->cache', 'cache->stock'], { effect: 'cut' }))).toEqual([
      'stock->cache: ↔ ✕+',
    ])
    expect(marks(fault([], { clients: ['gateway'] }))).toEqual([`${USERS}->gateway: 3s`])
  })

  it('points out a replica only if the others are not affected', () => {
    const hit = (...links: string[]) =>
      shown({ faults: [fault(links)] }).boxes.flatMap(({ replicas }) =>
        replicas.flatMap(({ id, faults }) => (faults.length > 0 ? [id] : [])),
      )
    expect(hit('orders->payments2')).toEqual(['payments2'])
    expect(hit('orders->payments1', 'orders->payments2')).toEqual([])
  })

  it('calls a service down only if all its replicas are, and marks a leader', () => {
    const payments = (...states: MapMoment['nodes'][number]['state'][]) => {
      const nodes = states.map((state, i) => ({ id: `payments${i + 1}`, state }))
      const { state, replicas } = shown({ nodes }).boxes.find(({ name }) => name === 'payments')!
      return [state, ...replicas.map(({ sign }) => sign)]
    }
    expect(payments('down', 'running')).toEqual(['running', '✕', '2'])
    expect(payments('down', 'down')).toEqual(['down', '✕', '✕'])
    expect(payments('follower', 'leader')).toEqual(['running', '1', 'L'])
  })
})
