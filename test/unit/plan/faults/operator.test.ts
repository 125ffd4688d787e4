/** The calls of operator faults, in the dry run and with the recorded roles inserted. */
import { describe, expect, it } from 'vitest'
import { expand, prepareFault, substitute } from '@shared/plan/expand'
import type { Plan } from '@shared/plan/plan'
import { validPlan } from '../valid-plan'

const planOf = (entry: string): Plan =>
  validPlan(`faultline: 1
title: T
cluster: { nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4 }, { id: n5, spare: true }] }
blastRadius: { nodes: 4, allowQuorumLoss: true }
timeline:
  - { id: op, at: 2s, for: 5s, ${entry} }
expect: [{ metric: lost_writes, is: "== 0" }]
`)

const add = (node: string, more: object = {}) => ({
  verb: 'members',
  add: node,
  learner: false,
  force: false,
  atOnce: false,
  ...more,
})
const remove = (node: string) => ({ verb: 'members', remove: node, force: false })

/** what an operator does with a node that lost its data: it leaves, and joins as a new one */
const replaced = (node: string) => [
  ['ADMIN', 'leader', remove(node)],
  ['AWAIT', node, 'outside'],
  ['START', node, { disk: 'empty' }],
  ['ADMIN', 'leader', add(node)],
  ['AWAIT', node, 'voter'],
]

describe('the calls of', () => {
  it.each<[string, unknown[][]]>([
    ['fault: transfer, target: leader', [['ADMIN', 'leader', { verb: 'transfer', to: null }]]],
    ['fault: transfer, to: n3, target: leader', [['ADMIN', 'leader', { verb: 'transfer', to: 'n3' }]]],
    ['fault: snapshot, target: n2', [['ADMIN', 'n2', { verb: 'snapshot' }]]],
    [
      'fault: add-node, target: n5',
      [
        ['START', 'n5', null],
        ['ADMIN', 'leader', add('n5')],
        ['AWAIT', 'n5', 'voter'],
      ],
    ],
    [
      'fault: add-node, learner: true, target: n5',
      [
        ['START', 'n5', null],
        ['ADMIN', 'leader', add('n5', { learner: true })],
        ['AWAIT', 'n5', 'learner'],
      ],
    ],
    [
      'fault: add-node, force: true, start: false, target: n5',
      [
        ['ADMIN', 'leader', add('n5', { force: true, atOnce: true })],
        ['AWAIT', 'n5', 'voter'],
      ],
    ],
    [
      'fault: remove-node, target: leader',
      [
        ['ADMIN', 'leader', remove('leader')],
        ['AWAIT', 'leader', 'outside'],
        ['STOP', 'leader', null],
      ],
    ],
    [
      'fault: replace-node, with: n5, target: n1',
      [
        ['START', 'n5', null],
        ['ADMIN', 'leader', add('n5')],
        ['AWAIT', 'n5', 'voter'],
        ['ADMIN', 'leader', remove('n1')],
        ['AWAIT', 'n1', 'outside'],
        ['STOP', 'n1', null],
      ],
    ],
    [
      'fault: timeouts, times: 3x, target: all',
      ['n1', 'n2', 'n3', 'n4'].flatMap((node) => [
        ['STOP', node, null],
        ['START', node, { timeouts: 3 }],
      ]),
    ],
    ['fault: crash, disk: empty, target: n2', [['SIGNAL', 'n2', 'SIGKILL'], ...replaced('n2')]],
    [
      'fault: restart, disk: empty, target: n1 or n3',
      [['STOP', 'n1', null], ['STOP', 'n3', null], ...replaced('n1'), ...replaced('n3')],
    ],
    [
      'fault: force-members, target: n4',
      [
        ['STOP', 'n4', null],
        ['START', 'n4', { id: 'op', voters: ['n4'] }],
      ],
    ],
  ])('%s', (entry, calls) => {
    const fault = expand(planOf(entry), 42).schedule[0]!
    expect(fault.calls.map(({ method, path, body }) => [method, path, body])).toEqual(calls)
    // operator actions are permanent; only nodes that were stopped are started again
    expect(fault.undo.every(({ method, body }) => method === 'START' && body === null)).toBe(true)
  })
})

it.each([
  'crash, disk: empty, target: leader',
  'restart, disk: empty, target: minority',
  'transfer, target: leader',
  'remove-node, target: leader',
  'remove-node, target: follower',
  'add-node, target: n5',
  'force-members, target: minority',
  'replace-node, with: n5, target: leader',
])('%s: the dry run makes the same calls as the run once the recorded roles are filled in', (entry) => {
  const plan = planOf(`fault: ${entry}`)
  const dry = expand(plan, 42).schedule[0]!
  for (const leader of ['n1', 'n2', 'n3']) {
    const ids = ['n1', 'n2', 'n3', 'n4']
    const { drawn, calls } = prepareFault(plan.timeline[0]!, plan, 42, {
      ids,
      leader,
      followers: ids.filter((id) => id !== leader),
    })
    expect(substitute(dry.calls, drawn.roles)).toEqual(calls)
  }
})
