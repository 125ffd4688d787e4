// What changes in a plan when its cluster runs etcd.
import { describe, expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { parsePlan } from '@shared/plan/parse'
import type { Call } from '@shared/plan/schedule'
import { baseToxics } from '@shared/plan/topology/base-network'
import { noDescriptions } from '@shared/descriptions/in-plan'

const planOf = (cluster: string, fault = '') => `faultline: 1
title: T
cluster: { system: etcd, nodes: 3${cluster} }
timeline: [${fault === '' ? '' : `{ id: f-1, at: 1s, for: 3s, ${fault} }`}]
expect: [{ metric: linearizable, is: "ok" }]
`
const problemsOf = (text: string) =>
  parsePlan(text, noDescriptions).problems.map(({ severity, path, message, suggestion }) => ({
    severity,
    path,
    message,
    suggestion,
  }))
const textOf = ({ method, path, body }: Call): string =>
  `${method} ${path}${body === null ? '' : ` ${(body as { name: string; stream: string }).name} ${(body as { stream: string }).stream}`}`

describe('the calls for a peer link', () => {
  const [cut] = expand(
    parsePlan(planOf('', 'fault: partition, mode: drop, target: "n1->n2"'), noDescriptions).plan!,
    1,
  ).schedule

  it('also act on the connection that the receiver opened, in the direction of the answers', () => {
    expect(cut!.calls.map(textOf)).toEqual([
      'POST /proxies/n1-n2/toxics f-1 upstream',
      'POST /proxies/n2-n1/toxics f-1-down downstream',
    ])
    expect(cut!.undo.map(textOf)).toEqual(['DELETE /proxies/n1-n2/toxics/f-1', 'DELETE /proxies/n2-n1/toxics/f-1-down'])
  })
  it('are the same for a standing delay, and client paths stay as they are', () => {
    const delayed = baseToxics(parsePlan(planOf(', network: { latency: 20ms }'), noDescriptions).plan!)
    expect(delayed).toHaveLength(12)
    const client = expand(
      parsePlan(planOf('', 'fault: partition, mode: drop, path: client, target: n1'), noDescriptions).plan!,
      1,
    ).schedule[0]!
    expect(client.calls.map(textOf)).toEqual([
      'POST /proxies/client-n1/toxics f-1-up upstream',
      'POST /proxies/client-n1/toxics f-1-down downstream',
    ])
  })
})

describe('a fault that etcd does not support', () => {
  it.each([
    ['fault: fsync-slow, delay: 50ms, target: leader', 'pause'],
    ['fault: clock-step, step: 1s, target: n1', null],
    ['fault: loss, share: 5%, target: n1', 'flapping'],
    ['fault: force-members, target: minority', 'replace-node'],
  ])('is an error with the nearest one that it supports: %s', (fault, suggestion) => {
    const text = planOf('', fault).replace('timeline', 'blastRadius: { nodes: 3, allowQuorumLoss: true }\ntimeline')
    expect(problemsOf(text)).toContainEqual(
      expect.objectContaining({ severity: 'error', path: 'timeline[0].fault', suggestion }),
    )
    expect(parsePlan(text.replace('system: etcd, ', ''), noDescriptions).plan).not.toBeNull()
  })
  it.each(catalogue().map(({ fault, example }) => [fault, example]))(
    'is not offered in a menu: %s',
    (fault, example) => {
      const text = `faultline: 1
title: T
blastRadius: { nodes: 5, allowQuorumLoss: true }
cluster: { system: etcd, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4 }, { id: n5 }, { id: n6, spare: true }] }
timeline: [${example}]
`
      const refusals = parsePlan(text, noDescriptions).problems.filter(({ message }) =>
        String(message).includes("acts inside Faultline's own nodes"),
      )
      expect(refusals).toHaveLength(faultOf(fault).needs.includes('failpoints') ? 1 : 0)
    },
  )
  it('can be a single direction that refuses connections', () => {
    const refused = problemsOf(planOf('', 'fault: partition, mode: refuse, target: "n1->n2"'))
    expect(refused).toEqual([
      expect.objectContaining({ severity: 'error', path: 'timeline[0].mode', suggestion: 'drop' }),
    ])
    expect(parsePlan(planOf('', 'fault: partition, mode: refuse, target: n1'), noDescriptions).plan).not.toBeNull()
  })
})

describe('the Raft settings', () => {
  it('are those that etcd will really have, and a difference is a warning', () => {
    const { plan, problems } = parsePlan(
      planOf(', raft: { heartbeat: 50ms, electionTimeout: [200ms, 300ms] }'),
      noDescriptions,
    )
    expect(plan!.cluster.raft).toMatchObject({ heartbeatMs: 40, electionTimeoutMs: [200, 400] })
    expect(problems.map(({ severity, path }) => [severity, path])).toEqual([
      ['warning', 'cluster.raft.heartbeat'],
      ['warning', 'cluster.raft.electionTimeout'],
    ])
    expect(parsePlan(planOf(''), noDescriptions).plan!.cluster.raft).toMatchObject({
      heartbeatMs: 30,
      electionTimeoutMs: [150, 300],
    })
  })
  it.each([
    ['checkQuorum: false', 'checkQuorum'],
    ['reads: lease', 'reads'],
    ['timers: { backoff: {} }', 'timers'],
  ])('%s is an error', (setting, key) => {
    expect(problemsOf(planOf(`, raft: { ${setting} }`))).toContainEqual(
      expect.objectContaining({ severity: 'error', path: `cluster.raft.${key}` }),
    )
  })
})

it('an operation of etcd is an error on another system', () => {
  const text = planOf('', 'fault: defragment, target: leader')
  expect(parsePlan(text, noDescriptions).plan).not.toBeNull()
  expect(problemsOf(text.replace('system: etcd, ', ''))).toEqual([
    expect.objectContaining({ severity: 'error', path: 'timeline[0].fault', suggestion: 'cluster.system: etcd' }),
  ])
})

it("etcd's flags are taken as written, except those that the engine sets", () => {
  expect(
    parsePlan(planOf(', etcd: { flags: ["--snapshot-count=1000"] }'), noDescriptions).plan!.cluster.etcd.flags,
  ).toEqual(['--snapshot-count=1000'])
  const flags = problemsOf(planOf(', etcd: { flags: ["--election-timeout=500", "quota"] }'))
  expect(flags.map(({ path, suggestion }) => [path, suggestion])).toEqual([
    ['cluster.etcd.flags[0]', 'cluster.raft.electionTimeout'],
    ['cluster.etcd.flags[1]', null],
  ])
  expect(
    problemsOf(planOf(', etcd: { flags: ["--snapshot-count=1000"] }').replace('system: etcd, ', '')),
  ).toContainEqual(expect.objectContaining({ severity: 'error', path: 'cluster.etcd' }))
})
