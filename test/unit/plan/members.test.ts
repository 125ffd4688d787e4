/** The members of the cluster when a fault begins, after earlier faults changed them. */
import { describe, expect, it } from 'vitest'
import { expand, inOrder } from '@shared/plan/expand'
import type { Plan } from '@shared/plan/plan'
import { validPlan } from './valid-plan'

function planOf(...faults: string[]): Plan {
  const timeline = faults.map((fault, index) => `  - { id: f${index}, at: ${index}s, for: 500ms, ${fault} }`).join('\n')
  const plan = validPlan(`faultline: 1
title: T
cluster: { nodes: [{ id: a }, { id: b }, { id: c }, { id: d, learner: true }, { id: e, spare: true }, { id: f, spare: true }] }
blastRadius: { nodes: 3, allowQuorumLoss: true }
timeline:
${timeline}
expect: [{ metric: lost_writes, is: "== 0" }]
`)
  return plan
}

/** Returns the voters and, after a bar, the learners when the last fault begins. */
function met(...faults: string[]): string {
  const plan = planOf(...faults, 'fault: crash, target: leader')
  const { voters, learners } = inOrder(plan, 42).at(-1)!.members
  return `${voters.join('')}|${learners.join('')}`
}

describe('the members when a fault begins', () => {
  it.each<[string, string[]]>([
    ['abc|d', []],
    ['abce|d', ['fault: add-node, target: e']],
    ['abc|de', ['fault: add-node, learner: true, target: e']],
    ['abcd|', ['fault: add-node, target: d']],
    ['ac|d', ['fault: remove-node, target: b']],
    ['abc|', ['fault: remove-node, target: d']],
    ['ace|d', ['fault: replace-node, with: e, target: b']],
    [
      'bce|d',
      ['fault: remove-node, target: b', 'fault: add-node, target: b', 'fault: replace-node, with: e, target: a'],
    ],
    ['d|', ['fault: force-members, target: d']],
  ])('are %s after %j', (members, faults) => expect(met(...faults)).toBe(members))

  it('are a guess if a node was removed by its role, but their number is right', () => {
    const plan = planOf(
      'fault: remove-node, target: leader',
      'fault: add-node, target: a',
      'fault: crash, target: follower',
    )
    expect(inOrder(plan, 42)[1]!.members).toMatchObject({ isGuess: true, voters: ['a', 'b'] })
  })

  it('are the nodes that the fault can target', () => {
    const hit = (target: string): string[] =>
      expand(
        planOf('fault: replace-node, with: e, target: b', `fault: crash, target: ${target}`),
        42,
      ).schedule[1]!.calls.map(({ path }) => path)
    expect(hit('all')).toEqual(['a', 'c', 'd', 'e'])
    expect(hit('"e"')).toEqual(['e'])
    const links = expand(
      planOf('fault: replace-node, with: e, target: b', 'fault: partition, mode: drop, target: a'),
      42,
    ).schedule[1]!.calls.map(({ path }) => path)
    expect(links.map((path) => path.split('/')[2]).toSorted()).toEqual(['a-c', 'a-d', 'a-e', 'c-a', 'd-a', 'e-a'])
  })
})

it('a target is refused if too few members are left', () => {
  const plan = planOf(
    'fault: remove-node, target: b',
    'fault: remove-node, target: c',
    'fault: crash, target: follower',
  )
  expect(inOrder(plan, 42)[2]!.drawn).toMatchObject({
    nodes: [],
    refusal: '"follower": the cluster has too few members left',
  })
})
