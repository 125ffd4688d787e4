/** The calls of traffic faults, in the dry run. */
import { describe, expect, it } from 'vitest'
import { expand, substitute } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import type { Call } from '@shared/plan/schedule'
import { loadChange } from '@shared/plan/load/load-change'
import { noDescriptions } from '@shared/descriptions/in-plan'

function read(entry: string) {
  return parsePlan(
    `faultline: 1
title: T
cluster: { nodes: 3 }
load: [{ name: web, rate: 50/s }, { name: batch, rate: 10/s }]
timeline: [{ id: f, at: 2s, for: 5s, ${entry} }]
expect: [{ metric: lost_writes, is: "== 0" }]
`,
    noDescriptions,
  )
}

function only(entry: string): { target: string; calls: Call[]; undo: Call[] } {
  const { plan, problems } = read(entry)
  if (!plan) throw new Error(JSON.stringify(problems))
  return expand(plan, 42).schedule[0]!
}

const told = (group: string, change: object | null): Call => ({
  method: 'LOAD',
  path: group,
  body: { id: 'f', change },
})

describe('the calls of', () => {
  it.each([
    ['spike, rate: 500/s', { kind: 'rate', ratePerS: 500 }],
    ['spike, rate: 3x', { kind: 'times', factor: 3 }],
    ['ramp, to: 1000/s', { kind: 'ramp', toPerS: 1000, overMs: 5000 }],
    ['hot-key, share: 80%', { kind: 'hot-key', share: 0.8 }],
    ['large-values, size: 64KB', { kind: 'value-size', sizeBytes: 64_000 }],
    ['pool, size: 2', { kind: 'pool', size: 2 }],
    ['slow-clients, rate: 2KB/s', { kind: 'pace', bytesPerS: 2000, stream: 'both' }],
    ['retries, times: 0', { kind: 'retries', times: 0 }],
  ])('%s', (entry, change) => {
    expect(loadChange.parse(change)).toEqual(change) // otherwise the load generator would refuse it
    expect(only(`fault: ${entry}, target: web`)).toMatchObject({
      target: 'web',
      calls: [told('web', change)],
      undo: [told('web', null)],
    })
  })

  it('act on all groups by default, and are undone in reverse order', () => {
    const { target, calls, undo } = only('fault: pool, size: 2')
    expect([target, calls.map(({ path }) => path), undo.map(({ path }) => path)]).toEqual([
      'all',
      ['web', 'batch'],
      ['batch', 'web'],
    ])
  })

  it('keep the names of groups when roles are inserted', () => {
    const { calls } = only('fault: pool, size: 2, target: web')
    expect(substitute(calls, { leader: 'n1' })).toEqual(calls)
  })
})

it('traffic faults do not count against the blast radius', () => {
  const entries = ['spike, rate: 500/s', 'pool, size: 1', 'hot-key, share: 80%'].map((fault) => read(`fault: ${fault}`))
  for (const { problems } of entries) expect(problems).toEqual([])
})
