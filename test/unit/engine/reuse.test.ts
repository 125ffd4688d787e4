/** When a run may use the system of the run before it, and what keeps the two runs apart. */
import { describe, expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import type { RunEvent } from '@shared/run/records/event'
import type { Report } from '@shared/run/report'
import { RunClock } from '../../../src-main/lab/processes/clock'
import { followingLoad, generatorConfig } from '../../../src-main/run/generator'
import { Recorder } from '../../../src-main/run/recorder'
import {
  canShareSystem,
  isFalseStart,
  isSameSystem,
  leavesSystemFit,
  repeatsNothing,
} from '../../../src-main/run/reuse'
import { SystemFacts } from '../../../src-main/run/system-facts'
import type { Store } from '../../../src-main/store/store'
import { NamedRequests, newDraws } from '../../../src-main/load/named/requests'
import { validPlan } from '../plan/valid-plan'
import { folderWith, workloadOf as namedWorkloadOf } from '../load/named-setup'

const CRASH = '{ id: a, at: 0s, for: 1s, fault: crash, target: n1 }'
const DROP = '{ id: b, at: 0s, for: 1s, fault: partition, target: n1, mode: drop }'

function planWith(parts: Record<string, string> = {}): Plan {
  const all = {
    cluster: '{ nodes: 3 }',
    load: '{ rate: 50/s }',
    phases: '{ warmup: until steady, baseline: 1s, faults: 2s, recovery: until recovered or 10s }',
    timeline: `[${CRASH}]`,
    ...parts,
  }
  const lines = Object.entries(all).map(([key, value]) => `${key}: ${value}`)
  return validPlan(['faultline: 1', 'title: Reuse', ...lines].join('\n'))
}

const loadOf = (plan: Plan) => generatorConfig(plan, 1, new RunClock(), () => [{ id: 'n1', port: 1 }])

describe('a plan gets the system of another one', () => {
  it.each([
    ['another rate', { load: '{ rate: 20/s, client: { readTimeout: 9s } }' }, true],
    ['another seed', { seed: '7' }, true],
    ['more nodes', { cluster: '{ nodes: 5 }' }, false],
    ['a slower network', { cluster: '{ nodes: 3, network: { latency: 5ms } }' }, false],
    ['another client group', { load: '[{ name: a, rate: 5/s }, { name: b, rate: 5/s }]' }, false],
    ['a fault that needs a relay', { timeline: `[${DROP}]` }, false],
  ])('with %s: %j → %s', (_, parts, expected) => expect(isSameSystem(planWith(), planWith(parts))).toBe(expected))

  it('even if that system has a relay which the plan does not need', () =>
    expect(isSameSystem(planWith({ timeline: `[${DROP}]` }), planWith())).toBe(true))

  it('only if it watches the system at both ends, and its faults leave nothing behind', () => {
    const others = [
      { phases: '{ warmup: 1s, baseline: 1s, faults: 2s, recovery: until recovered or 10s }' },
      { phases: '{ warmup: until steady, baseline: 1s, faults: 2s, recovery: 9s }' },
      { timeline: '[{ id: a, at: 0s, for: 1s, fault: disk-full, target: n1 }]' },
    ]
    expect([{}, ...others].map((parts) => canShareSystem(planWith(parts)))).toEqual([true, false, false, false])
  })

  it('only if its faults have new ids', () => {
    const first = planWith()
    expect(repeatsNothing([first], planWith({ timeline: `[${DROP}]` }))).toBe(true)
    expect(repeatsNothing([planWith({ timeline: `[${DROP}]` }), first], first)).toBe(false)
  })

  it.each([
    ['${uuid}', true],
    ['${counter}', true],
    ['${id}', true],
    ['${key}', false],
  ])('if a check counts the rows of %s: %s', (value, expected) => {
    const order = '{ http: POST /orders, json: { a: "${uuid}", b: "${counter}", c: "${key}" }, keep: id }'
    const asks = { kind: 'query', text: `select * from charges where ref = ${value}` }
    const checks = [{ name: 'once', kind: 'one-row', each: 'order', asks }]
    const described = { ...namedWorkloadOf(`requests: { order: ${order}, view: "GET /orders/\${id}" }`), checks }
    expect(repeatsNothing([], planWith(), described)).toBe(expected)
  })
})

describe('a system stays', () => {
  const fit = {
    ...{ end: 'COMPLETED', valid: true, warm_up: { end: 'steady' }, ended_early: { recovery_ms: 1, limit_ms: 9 } },
    ...{ lost_writes: 0, linearizable: { verdict: 'ok' }, expectations: [{ metric: 'availability', held: false }] },
  } as Report
  const implied = [{ name: 'order-stays', verdict: 'unknown', implied: true }]

  it.each<[string, object, boolean]>([
    ['after requests that failed only during the fault', {}, true],
    ['after a check that nobody expects was unknown', { checks: implied }, true],
    ['not after an expected one was unknown', { checks: implied, expectations: [{ check: 'order-stays' }] }, false],
    ['not after a declared one was unknown', { checks: [{ name: 'a', verdict: 'unknown' }] }, false],
    ['not after any one was violated', { checks: [{ ...implied[0], verdict: 'violated' }] }, false],
    ['not after a lost write', { lost_writes: 1 }, false],
    ['not after a stale read', { linearizable: { verdict: 'violated' } }, false],
    ['not without a recovery', { ended_early: undefined }, false],
    ['not after a bad baseline', { bad_baseline: true }, false],
    ['not after it has lost capacity', { continues: 'r1', warm_up: { end: 'steady', overload: {} } }, false],
    ['not after an invalid run', { valid: false }, false],
    ['not after a stopped run', { end: 'CANCELED' }, false],
  ])('%s', (_, more, expected) => expect(leavesSystemFit({ ...fit, ...more })).toBe(expected))

  it('and a run that finds it bad before its own faults does not count', () => {
    const runs = [
      { continues: 'r1' },
      { continues: 'r1', bad_baseline: true },
      { continues: 'r1', warm_up: { end: 'cut' } },
      { continues: 'r1', warm_up: { end: 'steady', overload: {} } },
      { continues: 'r1', warm_up: { end: 'cut' }, end: 'CANCELED' },
      { bad_baseline: true },
    ]
    expect(runs.map((more) => isFalseStart({ ...fit, ...more } as Report))).toEqual([
      false,
      true,
      true,
      true,
      false,
      false,
    ])
  })
})

describe('a later run on a system', () => {
  it('has keys and client ids of its own, within those of its groups', () => {
    const first = loadOf(planWith({ load: '[{ name: a, rate: 5/s }, { name: b, rate: 5/s, keyPrefix: x }]' }))
    expect(followingLoad(first, 3).groups).toMatchObject([
      { clientPrefix: 'a/r3', load: { keyPrefix: 'r3' } },
      { clientPrefix: 'b/r3', load: { keyPrefix: 'r3x' } },
    ])
  })

  it('goes on with the counters, UUIDs and rows of the run before, although its seed is the same', () => {
    const home = folderWith({ 'users.csv': 'name\nann\nbob\n' })
    const request = 'add: "POST /${counter}/${uuid}/${users.name}"'
    const workload = namedWorkloadOf(`lists: { users: users.csv }\nrequests: { ${request} }`, { home })
    const draws = newDraws(1)
    const [first, second] = [1, 2].map(() => {
      const values = new Map()
      new NamedRequests(workload, 1, undefined, draws).all[0]!.draw(values, 'k0')
      return [...values.values()]
    })
    expect(new Set([...first!, ...second!]).size).toBe(6)
  })

  it('learns the start and the role of each process that still runs, and each leak', () => {
    const events = [
      { kind: 'node-started', node: 'n1', pid: 1 },
      { kind: 'node-started', node: 'n2', pid: 2 },
      { kind: 'role', node: 'n1', role: 'leader' },
      { kind: 'role', node: 'n2', role: 'follower' },
      { kind: 'leak', what: 'beside' },
      { kind: 'node-exited', node: 'n1' },
      { kind: 'role', node: 'n2', role: 'leader' },
      { kind: 'fault', id: 'a' },
      { kind: 'node-started', node: 'n1', pid: 3 },
      { kind: 'node-ready', node: 'n1' },
    ]
    const facts = new SystemFacts()
    for (const [atNs, event] of events.entries()) facts.add({ atNs, ...event } as RunEvent)
    expect(facts.events().map(({ atNs }) => atNs)).toEqual([1, 4, 6, 8, 9])
  })

  it('stores its times since its own beginning, and those of requests and readings since its load', () => {
    const stored: Record<string, unknown> = {}
    const store = { append: (_run: string, kind: string, records: unknown[]) => (stored[kind] = [...records]) }
    const recorder = new Recorder(store as unknown as Store, 'r2', () => undefined, 100)
    const sample = { atNs: 150, monotonicNs: 150, timersNs: 160, links: [{ lastReceivedNs: null, readNs: 140 }] }
    recorder.add('nodeSamples', [sample as never])
    recorder.add('acks', [{ node: 'n1', term: 1, sentNs: 80, atNs: 90 }])
    recorder.add('readings', [{ atNs: 30 } as never])
    recorder.close()
    expect(stored).toEqual({
      nodeSamples: [{ atNs: 50, monotonicNs: 50, timersNs: 60, links: [{ lastReceivedNs: null, readNs: 40 }] }],
      acks: [{ node: 'n1', term: 1, sentNs: -20, atNs: -10 }],
      readings: [{ atNs: 30 }],
    })
    expect(sample.atNs).toBe(150) // the cluster keeps its samples
  })
})
