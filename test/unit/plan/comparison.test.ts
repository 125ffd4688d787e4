/** The section `compare`. Mistakes in it are in `bad/compare.yaml`. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const read = (text: string) => {
  const { comparison, problems } = parsePlan(
    `faultline: 1\ntitle: Timeouts\nexpect: [{ metric: elections, is: "<= 9" }]\n${text}`,
    noDescriptions,
  )
  expect(problems).toEqual([])
  return comparison
}

it('gives each varied value a configuration, with a heartbeat that fits the election timeout', () => {
  const comparison = read(`
cluster: { raft: { heartbeat: 50ms } }
timeline: [{ id: crash-5, at: 1s, for: 1s, fault: crash, target: n5 }]
phases: { recovery: 7s }
compare:
  vary: { cluster.raft.electionTimeout: [[50ms, 100ms], [150ms, 300ms], [5s, 10s]] }
  trials: 30
  difference: 5ms
`)
  expect(comparison).toMatchObject({ trials: 30, differenceMs: 5 })
  expect(
    comparison!.configurations.map(({ name, settings, plan }) => [name, settings, plan.cluster.raft.heartbeatMs]),
  ).toEqual([
    ['50–100 ms', { 'cluster.raft.electionTimeout': ['50ms', '100ms'], 'cluster.raft.heartbeat': '16ms' }, 16],
    ['150–300 ms', { 'cluster.raft.electionTimeout': ['150ms', '300ms'] }, 50],
    ['5000–10000 ms', { 'cluster.raft.electionTimeout': ['5s', '10s'] }, 50],
  ])
})

it('combines several paths to a grid', () => {
  const names = (text: string) => read(text)!.configurations.map(({ name }) => name)
  expect(names('compare: { vary: { cluster.nodes: [3, 5], cluster.raft.preVote: [true, false] } }')).toEqual([
    'nodes 3 · preVote true',
    'nodes 3 · preVote false',
    'nodes 5 · preVote true',
    'nodes 5 · preVote false',
  ])
  expect(names('compare: { vary: { cluster.system: [faultline, etcd] } }')).toEqual(['faultline', 'etcd'])
})

it('names equal configurations apart, and warns about them however they are written', () => {
  const warningsOf = (text: string) =>
    parsePlan(
      `faultline: 1\ntitle: T\nexpect: [{ metric: elections, is: "<= 9" }]\n${text}`,
      noDescriptions,
    ).problems.map(({ line, severity, message }) => `${line} ${severity}: ${message}`)
  const because = 'so any difference between them is chance'
  expect(warningsOf('compare: { vary: { cluster.raft.heartbeat: [20ms, 20ms] } }')).toEqual([
    `4 warning: "heartbeat 20ms (2)" has the same cluster settings as "heartbeat 20ms", ${because}`,
  ])
  expect(
    warningsOf(
      'compare:\n  vary:\n    - { cluster.raft.electionTimeout: [1s, 2s] }\n    - { cluster.raft.electionTimeout: [1000ms, 2000ms], cluster.raft.preVote: true }',
    ),
  ).toEqual([`7 warning: "1000–2000 ms · preVote true" has the same cluster settings as "1000–2000 ms", ${because}`])
  expect(warningsOf('variants: { a: { load.rate: 50/s }, b: { load.rate: 60/s } }')).toEqual([])
  expect(warningsOf('variants: { a: { load.rate: 50/s }, b: { load.rate: 60/s } }\ncompare: { trials: 9 }')).toEqual([
    `4 warning: "b" has the same cluster settings as "a", ${because}`,
  ])
  expect(warningsOf('variants: { a: {}, b: { cluster.nodes: 5 } }')).toEqual([
    `4 warning: "b" has the same values as "a", ${because}`,
  ])
})

it('takes a list of configurations as it is written', () => {
  const comparison = read(`
compare:
  vary:
    - { cluster.raft.electionTimeout: [50ms, 100ms], cluster.raft.heartbeat: 10ms }
    - { cluster.raft.electionTimeout: [1s, 2s], cluster.raft.heartbeat: 200ms }
    - { cluster.nodes: 3 }
`)
  expect(
    comparison!.configurations.map(({ name, plan }) => [
      name,
      plan.cluster.raft.heartbeatMs,
      plan.cluster.nodes.length,
    ]),
  ).toEqual([
    ['50–100 ms · heartbeat 10ms', 10, 5],
    ['1000–2000 ms · heartbeat 200ms', 200, 5],
    ['nodes 3', 50, 3],
  ])
})

it('takes the variants of a plan without `vary`', () => {
  const variants = 'variants: { bad: { cluster.raft.preVote: false }, good: {} }'
  expect(read(`${variants}\ncompare: { trials: 6 }`)).toMatchObject({
    trials: 6,
    configurations: [
      { name: 'bad', settings: { 'cluster.raft.preVote': false } },
      { name: 'good', settings: {} },
    ],
  })
  expect(read(variants)).toMatchObject({ trials: 10 })
  expect(read('variants: { good: {} }')).toBeUndefined()
})

it('is valid in the comparisons that ship, without expectations', () => {
  const shipped = (name: string) =>
    parsePlan(readFileSync(new URL(`../../../resources/comparisons/${name}`, import.meta.url), 'utf8'), noDescriptions)
  expect(shipped('timeouts.yaml')).toMatchObject({ problems: [], comparison: { trials: 30 } })
  const systems = shipped('etcd.yaml')
  expect(systems.problems).toEqual([])
  expect(systems.comparison!.configurations.map(({ plan }) => plan.cluster.raft)).toEqual(
    Array(2).fill(expect.objectContaining({ heartbeatMs: 50, electionTimeoutMs: [500, 1_000] })),
  )
  const [wide, narrow] = [shipped('raft-figure-16.yaml'), shipped('raft-figure-16-narrow.yaml')]
  expect([wide, narrow].map(({ comparison }) => comparison!.configurations.length)).toEqual([7, 3])
  // Two of the paper's settings are unsuitable on purpose.
  expect(
    [...wide.problems, ...narrow.problems].map(
      ({ severity, message }) => `${severity}: ${message.english.split(':')[0]}`,
    ),
  ).toEqual(['warning: variant 12-24', 'warning: variant 150-150'])
})
