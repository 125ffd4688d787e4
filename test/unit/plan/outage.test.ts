import { describe, expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import { drawTarget, symbolicView, targetStream } from '@shared/plan/targets/draw'
import { nodesOut, type DrawnFault } from '@shared/plan/targets/outage'
import { worstMoments } from '@shared/plan/validation/blast-radius'
import { seededRandom } from '@shared/stats/random'
import { validPlan } from './valid-plan'

const ALLOWED = 'blastRadius: { nodes: 5, allowQuorumLoss: true }\n'
const planOf = (entries: string[], head = ALLOWED): Plan =>
  validPlan(
    `faultline: 1\ntitle: T\n${head}timeline:\n${entries.map((entry, k) => `  - { id: f${k}, ${entry} }\n`).join('')}`,
  )
const ids = ['n1', 'n2', 'n3', 'n4', 'n5']

/** Returns the nodes that are out while all these faults are active. */
function out(...entries: string[]): string[] {
  const active = planOf(entries.map((entry) => `at: 1s, for: 1s, ${entry}`)).timeline.map((fault): DrawnFault => ({
    fault,
    drawn: drawTarget(
      fault,
      { ...symbolicView(ids), leader: 'n1', followers: ids.slice(1) },
      seededRandom(1, targetStream(fault.id)),
    ),
  }))
  return nodesOut(active, ids)
}
const cut = 'fault: partition, mode: stall, target: '

describe('the nodes that are out', () => {
  it.each<[string, string[], string[]]>([
    ['none without a fault', [], []],
    ['crashed and paused nodes', ['fault: crash, target: n2', 'fault: pause, target: n4'], ['n2', 'n4']],
    ['a disconnected node', [`${cut}n3`], ['n3']],
    ["a node that can't send", [`${cut}"leader->*"`], ['n1']],
    ["a node that can't receive", [`${cut}"*->n2"`], ['n2']],
    ['one end of a link that is cut in one direction', [`${cut}n4->n5`], ['n5']],
    ['the same end for the other direction', [`${cut}n5->n4`], ['n5']],
    ['one end of each cut link', [`${cut}n1->n2`, `${cut}n3<->n4`], ['n2', 'n4']],
    ['the common end of two cut links', [`${cut}n5->n2`, `${cut}n3<->n5`], ['n5']],
    ['a crashed node, but not the other end of its cut link', ['fault: crash, target: n1', `${cut}n1->n2`], ['n1']],
    ['a paused and a disconnected node', ['fault: pause, target: n1', `${cut}n2`], ['n1', 'n2']],
    ['none with latency', ['fault: latency, latency: 900ms, target: n1'], []],
    ['none if only clients are disconnected', ['fault: partition, mode: drop, path: client, target: all'], []],
    ['one node of a rolling restart', ['fault: rolling-restart, target: all'], ['n1']],
    [
      'one node of a rolling restart beside a crashed one',
      ['fault: crash, target: n1', 'fault: rolling-restart, target: minority'],
      ['n1', 'n2'],
    ],
    [
      'one node of a rolling restart beside a disconnected one',
      [`${cut}n1`, 'fault: rolling-restart, target: all'],
      ['n1', 'n2'],
    ],
    [
      'all nodes of a rolling restart that does not wait',
      ['fault: rolling-restart, wait: none, target: minority'],
      ['n1', 'n3'],
    ],
    ['all nodes if all crashed', ['fault: crash, target: all'], ids],
  ])('are %s', (_claim, faults, expected) => expect(out(...faults)).toEqual(expected))

  it('are two if a majority of five is disconnected from the rest', () => expect(out(`${cut}majority`)).toHaveLength(2))
})

describe('the largest number of nodes that are out', () => {
  const worst = (...entries: string[]): number[] => worstMoments(planOf(entries)).map((moment) => moment.out)

  it.each<[string, string[], number[]]>([
    [
      'leader and follower crash at once',
      ['at: 1s, for: 1s, fault: crash, target: leader', 'at: 1s, for: 1s, fault: crash, target: follower'],
      [2],
    ],
    [
      'the next leader crashes while the first is down',
      ['at: 1s, for: 5s, fault: crash, target: leader', 'at: 3s, for: 5s, fault: crash, target: leader'],
      [1, 2],
    ],
    [
      'two leaders crash one after the other',
      ['at: 1s, for: 2s, fault: crash, target: leader', 'at: 3s, for: 2s, fault: crash, target: leader'],
      [1, 1],
    ],
    ['a minority crashes', ['at: 1s, for: 1s, fault: crash, target: minority'], [2]],
    ['a majority crashes', ['at: 1s, for: 1s, fault: crash, target: majority'], [3]],
    ['a majority is disconnected from the others', [`at: 1s, for: 1s, ${cut}majority`], [2]],
    [
      'a node is down and a minority is disconnected',
      ['at: 1s, for: 5s, fault: crash, target: any', `at: 2s, for: 2s, ${cut}minority`],
      [1, 3],
    ],
    [
      'three nodes are disconnected',
      [`at: 1s, for: 1s, ${cut}leader`, `at: 1s, for: 1s, ${cut}follower`, `at: 1s, for: 1s, ${cut}any`],
      [3],
    ],
    [
      'six faults, which are too many to try all draws',
      Array.from({ length: 6 }, () => 'at: 1s, for: 1s, fault: pause, target: follower'),
      [5],
    ],
    [
      'a node is down and its link is cut',
      ['at: 1s, for: 1s, fault: crash, target: n1', `at: 1s, for: 1s, ${cut}n1->n2`],
      [1],
    ],
    ['links are slow', ['at: 1s, fault: latency, latency: 50ms, target: minority'], []],
  ])('when %s', (_claim, entries, expected) => expect(worst(...entries)).toEqual(expected))

  it('is reached by some seed and exceeded by none', () => {
    const plan = planOf(['at: 1s, for: 5s, fault: crash, target: any', `at: 2s, for: 2s, ${cut}minority`])
    const told = Math.max(...worstMoments(plan).map((moment) => moment.out))
    const seen = Array.from({ length: 200 }, (_, seed) => {
      const view = { ids, leader: ids[seed % 5]!, followers: ids.filter((_id, k) => k !== seed % 5) }
      const active = plan.timeline.map((fault) => ({
        fault,
        drawn: drawTarget(fault, view, seededRandom(seed, targetStream(fault.id))),
      }))
      return nodesOut(active, ids).length
    })
    expect(Math.max(...seen)).toBe(told)
  })
})

describe('with a target expression', () => {
  it.each([
    'followers',
    '2 of followers',
    '2 of all',
    'n1 or n3',
    'not leader',
    'leader and not n3',
    'leader or 2 of followers',
    '1 of (followers and zone(b))',
    '1 of (followers and zone(a)), 1 of (followers and zone(b))',
    'zone(a)',
    '1 of zone(a) or 1 of zone(b)',
    'all and not n2',
  ])('%s: the largest number is reached by some seed and exceeded by none', (target) => {
    const zones =
      'cluster: { nodes: [{ id: n1, zone: a }, { id: n2, zone: b }, { id: n3, zone: a }, { id: n4, zone: b }, { id: n5, zone: c }] }\n'
    const plan = planOf(
      [`at: 1s, for: 5s, fault: crash, target: "${target}"`, `at: 2s, for: 2s, ${cut}n1`],
      `${zones}blastRadius: { allowQuorumLoss: true }\n`,
    )
    const told = Math.max(...worstMoments(plan).map((moment) => moment.out))
    const seen = Array.from({ length: 300 }, (_, seed) => {
      const view = { ids, leader: ids[seed % 5]!, followers: ids.filter((_id, k) => k !== seed % 5) }
      const active = plan.timeline.map((fault) => ({
        fault,
        drawn: drawTarget(fault, view, seededRandom(seed, targetStream(fault.id))),
      }))
      return active.some(({ drawn }) => drawn.refusal) ? 0 : nodesOut(active, ids).length
    })
    expect(Math.max(...seen)).toBe(told)
  })
})

describe('a plan that allows quorum loss', () => {
  it('may take all nodes out', () => {
    expect(
      planOf(['at: 1s, for: 1s, fault: crash, target: all'], 'blastRadius: { allowQuorumLoss: true }\n').blastRadius,
    ).toEqual({ nodes: 5, allowQuorumLoss: true })
  })
})
