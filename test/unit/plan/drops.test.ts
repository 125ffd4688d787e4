/** Where `mode: drop` makes new connections hang, and what `plan check` says where it can't. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { pathsThatHang } from '@shared/plan/topology/drops'
import { noDescriptions } from '@shared/descriptions/in-plan'

const parsed = (system: string, fault: string) =>
  parsePlan(
    `faultline: 1
title: drops
cluster: { system: ${system}, nodes: 3 }
timeline:
  - { id: f, at: 1s, for: 4s, target: n1, ${fault} }
expect: [{ metric: availability, is: ">= 90%" }]
`,
    noDescriptions,
  )

it.each([
  ['faultline', 'fault: partition, mode: drop', ['peer']],
  ['faultline', 'fault: flapping, period: 1s', ['peer']],
  ['faultline', 'fault: partition, mode: drop, path: client', ['client']],
  ['etcd', 'fault: partition, mode: drop, path: client', ['client']],
  ['valkey-sentinel', 'fault: partition, mode: drop, path: client', ['client']],
  ['faultline', 'fault: partition, mode: stall', []],
  ['etcd', 'fault: partition, mode: stall', []],
])('on %s, "%s" makes connections hang on %j, without a warning', (system, fault, paths) => {
  const { plan, problems } = parsed(system, fault)
  expect(problems).toEqual([])
  expect(pathsThatHang(plan!)).toEqual(paths)
})

it.each(['etcd', 'valkey-sentinel'])('between members of %s, a warning says that connections still open', (system) => {
  const { plan, problems } = parsed(system, 'fault: partition, mode: drop')
  expect(pathsThatHang(plan!)).toEqual([])
  expect(problems).toMatchObject([
    { severity: 'warning', path: 'timeline[0].mode', message: expect.stringContaining('still open') },
  ])
})
