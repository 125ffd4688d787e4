/** Plans whose faults name one process of a node. */
import { expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { inRoot } from '../../../src-main/setup/places.mjs'

function check(system: string, ...faults: string[]) {
  const path = system === 'etcd' ? system : inRoot('resources', 'systems', `${system}.yaml`)
  const timeline = faults.map((fault, index) => `{ id: f${index}, at: 1s, for: 2s, ${fault} }`).join(', ')
  const text = `faultline: 1\ntitle: t\ncluster: { system: ${path} }\ntimeline: [${timeline}]\nexpect: [{ metric: availability, is: ">= 5%" }]`
  const { plan, problems } = parsePlan(text, systemsFrom('.'))
  return { plan, errors: problems.filter(({ severity }) => severity === 'error') }
}

it.each(['crash', 'pause', 'restart', 'crash-loop, period: 1s, up: 500ms'])('%s names it in every call', (fault) => {
  const callsWith = (more: string) => {
    const [scheduled] = expand(check('postgresql-patroni', `fault: ${fault}, target: n2${more}`).plan!, 1).schedule
    return [...scheduled!.calls, ...scheduled!.undo]
  }
  expect(callsWith(', process: etcd')).toEqual(callsWith('').map((call) => ({ ...call, process: 'etcd' })))
  expect(callsWith('').some((call) => 'process' in call)).toBe(false)
})

it.each([
  ['postgresql-patroni', 'target: leader, process: postgress', 'only etcd, patroni, postgres', 'postgres'],
  ['postgresql-patroni', 'target: leader, process: etcd, disk: empty', 'share its folder', null],
  ['nats-jetstream', 'target: leader, process: stream', "can be n2, n3, where stream doesn't run", null],
  ['etcd', 'target: leader, process: etcd', 'only one process', null],
])('on %s, refuses %s', (system, fault, message, suggestion) => {
  expect(check(system, `fault: crash, ${fault}`).errors).toMatchObject([
    { path: 'timeline[0].process', message: expect.stringContaining(message), suggestion },
  ])
})

it('allows faults at the same time on two processes of a node, but not on one', () => {
  const errorsWith = (other: string) =>
    check('postgresql-patroni', 'fault: crash, target: n1, process: etcd', `fault: pause, target: n1${other}`).errors
  expect([', process: postgres', ', process: etcd', ''].map((other) => errorsWith(other).length)).toEqual([0, 1, 1])
})
