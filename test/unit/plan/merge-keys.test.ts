/** Anchors, aliases and merge keys (`<<`), as in CI and Compose files. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const HEAD = 'faultline: 1\ntitle: Merge keys\ncluster: { nodes: 3 }\nexpect: [{ metric: lost_writes, is: "== 0" }]\n'

describe('merge keys', () => {
  it('add the keys of an earlier entry, except those that the entry has itself', () => {
    const { plan, problems } = parsePlan(
      `${HEAD}timeline:
  - &crash { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }
  - { <<: *crash, id: crash-2, at: 6s }
`,
      noDescriptions,
    )
    expect(problems).toEqual([])
    expect(plan?.timeline.map(({ id, atMs, forMs, fault }) => ({ id, atMs, forMs, fault }))).toEqual([
      { id: 'crash-1', atMs: 1_000, forMs: 2_000, fault: 'crash' },
      { id: 'crash-2', atMs: 6_000, forMs: 2_000, fault: 'crash' },
    ])
  })

  it('accept several maps, of which the first wins, and maps with merge keys', () => {
    const { plan, problems } = parsePlan(
      `${HEAD}x-common:
  - &short { for: 1s, target: follower }
  - &slow { fault: latency, latency: 20ms, for: 9s, target: leader }
  - &slower { <<: *slow, latency: 40ms }
timeline:
  - { <<: [*short, *slower], id: a, at: 1s }
`,
      noDescriptions,
    )
    expect(problems).toEqual([])
    expect(plan?.timeline[0]).toMatchObject({
      fault: 'latency',
      forMs: 1_000,
      target: { text: 'follower' },
      values: { latency: 40 },
    })
  })

  it('report a wrong value once, at the anchor, and a duplicate id at the entry', () => {
    const { problems } = parsePlan(
      `${HEAD}timeline:
  - &crash { id: crash-1, at: 1s, for: 2, fault: crash, target: leader }
  - { <<: *crash, id: crash-2, at: 6s }
`,
      noDescriptions,
    )
    expect(problems.map(({ line, column, path }) => ({ line, column, path }))).toEqual([
      { line: 6, column: 40, path: 'timeline[0].for' },
    ])
    const twice = parsePlan(
      `${HEAD}timeline:
  - &crash { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }
  - { <<: *crash, at: 6s }
`,
      noDescriptions,
    )
    expect(twice.problems).toMatchObject([
      { line: 7, path: 'timeline[1].id', message: '"crash-1" is used twice (also timeline[0])' },
    ])
  })

  it('that are circular or grow exponentially are read in limited time', () => {
    const doubling = Array.from({ length: 30 }, (_, i) => `  - &a${i + 1} { <<: [*a${i}, *a${i}] }`).join('\n')
    const bomb = `${HEAD}x-bomb:\n  - &a0 { seed: 7 }\n${doubling}\n<<: *a30\n`
    expect(parsePlan(bomb, noDescriptions).plan?.seed).toBe(7)
    expect(parsePlan(`${HEAD}x-a: &a { <<: *a, seed: 5 }\n<<: *a\n`, noDescriptions).plan?.seed).toBe(5)
  })
})

it('a byte order mark is ignored, also in columns', () => {
  expect(parsePlan(`\uFEFF${HEAD}`, noDescriptions).problems).toEqual([])
  expect(parsePlan('\uFEFFfautline: 1\n', noDescriptions).problems[0]).toMatchObject({ line: 1, column: 1 })
})
