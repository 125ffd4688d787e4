import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cutLinks, type Shape, shapeConflict, shapes } from '@shared/plan/faults/shapes'
import { seededRandom } from '@shared/stats/random'

const idsOf = (count: number): string[] => Array.from({ length: count }, (_, index) => `n${index + 1}`)

/** The connections that are left, as `[from, to]` pairs. */
function heard(
  shape: Shape,
  size: number,
  seed: number,
  targets = 1,
): { ids: string[]; hears: (from: string, to: string) => boolean } {
  const ids = idsOf(size)
  const cut = cutLinks(shape, { nodes: ids.slice(0, targets), others: ids.slice(targets) }, seededRandom(seed, 'test'))
  const names = new Set(cut.map(({ from, to }) => `${from} ${to}`))
  expect(names.size, 'no link is cut twice').toBe(cut.length)
  return { ids, hears: (from, to) => from !== to && !names.has(`${from} ${to}`) }
}

const neighbours = ({ ids, hears }: ReturnType<typeof heard>, id: string): string[] =>
  ids.filter((other) => hears(id, other) && hears(other, id))

/** Groups of nodes that reach each other, directly or through others. */
function groups(world: ReturnType<typeof heard>, without: readonly string[] = []): string[][] {
  const left = new Set(world.ids.filter((id) => !without.includes(id)))
  const found: string[][] = []
  for (const start of left) {
    const group = [start]
    left.delete(start)
    for (const id of group) for (const next of neighbours(world, id)) if (left.delete(next)) group.push(next)
    found.push(group)
  }
  return found
}

const anySize = fc.integer({ min: 3, max: 9 })
const anySeed = fc.integer({ min: 0, max: 1_000_000 })
const forAll = (check: (size: number, seed: number) => void): void =>
  fc.assert(fc.property(anySize, anySeed, check), { numRuns: 200 })

describe('the shape of a partition', () => {
  it('around: isolates the target, and leaves the others connected', () =>
    forAll((size, seed) => {
      const world = heard('around', size, seed)
      expect(groups(world).map((group) => group.length)).toEqual([1, size - 1])
      for (const id of world.ids.slice(1)) expect(neighbours(world, id)).toHaveLength(size - 2)
    }))

  it('in: the target can only send; out: it can only receive', () =>
    forAll((size, seed) => {
      for (const other of idsOf(size).slice(1)) {
        const [inward, outward] = [heard('in', size, seed), heard('out', size, seed)]
        expect([inward.hears('n1', other), inward.hears(other, 'n1')]).toEqual([true, false])
        expect([outward.hears('n1', other), outward.hears(other, 'n1')]).toEqual([false, true])
      }
    }))

  it('halves: two connected groups, with the target in the smaller one', () =>
    forAll((size, seed) => {
      const world = heard('halves', size, seed)
      const [mine, theirs] = groups(world)
      expect([mine!.length, theirs!.length]).toEqual([Math.floor(size / 2), Math.ceil(size / 2)])
      expect(mine).toContain('n1')
      for (const id of world.ids)
        expect(neighbours(world, id)).toHaveLength((mine!.includes(id) ? mine! : theirs!).length - 1)
    }))

  it('bridge: only the target connects two groups', () =>
    forAll((size, seed) => {
      const world = heard('bridge', size, seed)
      expect(neighbours(world, 'n1')).toHaveLength(size - 1)
      expect(groups(world)).toHaveLength(1)
      const apart = groups(world, ['n1'])
        .map((group) => group.length)
        .sort((a, b) => a - b)
      expect(apart).toEqual([Math.floor((size - 1) / 2), Math.ceil((size - 1) / 2)])
    }))

  it('hub: all other nodes reach only the target', () =>
    forAll((size, seed) => {
      const world = heard('hub', size, seed)
      expect(neighbours(world, 'n1')).toHaveLength(size - 1)
      for (const id of world.ids.slice(1)) expect(neighbours(world, id)).toEqual(['n1'])
    }))

  it('chain: one row that begins with the target', () =>
    forAll((size, seed) => {
      const world = heard('chain', size, seed)
      expect(neighbours(world, 'n1')).toHaveLength(1)
      expect(world.ids.map((id) => neighbours(world, id).length).sort()).toEqual([
        1,
        1,
        ...Array.from({ length: size - 2 }, () => 2),
      ])
      expect(groups(world)).toHaveLength(1)
    }))

  it('ring: every node reaches a different majority', () =>
    fc.assert(
      fc.property(fc.integer({ min: 4, max: 9 }), anySeed, (size, seed) => {
        const world = heard('ring', size, seed)
        const reached = world.ids.map((id) => [id, ...neighbours(world, id)].sort().join())
        for (const mine of reached) expect(mine.split(',').length).toBeGreaterThan(size / 2)
        expect(new Set(reached).size).toBe(size)
        expect(reached.some((mine) => mine.split(',').length < size)).toBe(true)
      }),
    ))

  it('the positions of the other nodes depend on the seed', () => {
    const rows = (shape: Shape): number =>
      new Set(Array.from({ length: 20 }, (_, seed) => JSON.stringify(groups(heard(shape, 7, seed), ['n1'])))).size
    expect(rows('halves')).toBeGreaterThan(5)
    expect(rows('chain')).toBeGreaterThan(5)
  })

  it('is possible only with enough nodes and a suitable target', () => {
    for (const shape of Object.keys(shapes) as Shape[]) {
      for (let size = 4; size <= 9; size++) expect(shapeConflict(shape, 1, size)).toBeNull()
    }
    expect(shapeConflict('ring', 1, 3)).toContain('at least 4')
    expect(shapeConflict('hub', 2, 5)).toContain('one node')
    expect(shapeConflict('halves', 3, 5)).toContain('smaller half')
  })
})
