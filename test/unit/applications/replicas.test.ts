/** Plans on replicas behind a load balancer: what a target means there, and how replicas are added. */
import { expect, it } from 'vitest'
import { expand, prepareFault } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { mistakesIn } from '../plan/mistakes'

const planWith = (entry: string, more = ''): string => `faultline: 1
title: replicas
cluster: { system: ./ours.yaml, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: lb, support: true }] }
load: { mix: { put: 100 } }
timeline:
  - { id: f, at: 1s, for: 4s, ${entry} }
expect: [{ metric: availability, is: ">= 90%" }]
${more}`

function planOf(entry: string, more?: string): Plan {
  const { plan, problems } = parsePlan(planWith(entry, more), noDescriptions)
  expect(mistakesIn(problems)).toEqual([])
  return plan!
}

const errorOf = (entry: string): string | undefined =>
  parsePlan(planWith(entry), noDescriptions).problems.find(({ severity }) => severity === 'error')?.message

it('no general target hits the load balancer, whatever the seed', () => {
  const plan = planOf('fault: crash, target: any')
  const view = { ids: ['n1', 'n2', 'n3'], leader: 'n1', followers: ['n2', 'n3'], support: ['lb'] }
  const hit = Array.from({ length: 40 }, (_, seed) => prepareFault(plan.timeline[0]!, plan, seed, view).drawn.nodes)
  expect([...new Set(hit.flat())].toSorted()).toEqual(['n1', 'n2', 'n3'])
  expect(
    expand(planOf('fault: crash, target: all', 'blastRadius: { nodes: 3, allowQuorumLoss: true }'), 1).schedule[0]!
      .target,
  ).not.toContain('lb')
  expect(expand(planOf('fault: crash, target: lb'), 1).schedule[0]!.target).toBe('lb')
})

it('a replica that is cut off is cut off from the load balancer too', () => {
  const { calls } = expand(planOf('fault: partition, mode: drop, target: n2'), 1).schedule[0]!
  expect(calls.map(({ path }) => path.split('/')[2])).toContain('lb-n2')
})

it('counts the load balancer in the blast radius', () => {
  const both = 'fault: crash, target: lb }\n  - { id: g, at: 2s, for: 1s, fault: crash, target: n1'
  expect(errorOf(both)).toBe(
    'f, g together take out up to 2 of 4 nodes at once; blastRadius allows 1, and most nodes are down',
  )
})

it('starts the replicas that are missing, and stops them in reverse order', () => {
  const plan = planOf('fault: scale, to: 5')
  expect(plan.cluster.nodes.map(({ id, spare }) => `${id}${spare ? ' spare' : ''}`)).toEqual([
    'n1',
    'n2',
    'n3',
    'n4 spare',
    'n5 spare',
    'lb',
  ])
  const { calls, undo } = expand(plan, 1).schedule[0]!
  expect(calls.map(({ method, path }) => `${method} ${path}`)).toEqual(['START n4', 'START n5'])
  expect(undo.map(({ method, path }) => `${method} ${path}`)).toEqual(['STOP n5', 'STOP n4'])
})

it.each([
  ['fault: scale, to: 3', 'the cluster starts with 3 replicas already'],
  ['fault: scale, to: 9', 'the cluster can have at most 8 replicas'],
])('explains why %s is impossible', (entry, message) => {
  expect(errorOf(entry)).toBe(message)
})

it("names the fault that adds nodes to Faultline's own cluster", () => {
  const { problems } = parsePlan(
    planWith('fault: scale, to: 6').replace(/cluster: .*/, 'cluster: { nodes: 3 }'),
    noDescriptions,
  )
  expect(problems[0]).toMatchObject({
    message: 'scale is for a system that a file describes, and the cluster runs another one',
    suggestion: 'add-node',
  })
})
