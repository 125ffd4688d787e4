/** The metrics that a trainee sees of each node. */
import { expect, it } from 'vitest'
import type { LiveFrame } from '@shared/run/live'
import { nodesText } from '@shared/result/live/node-graphs'
import type { InnerSample, ProbeReading } from '@shared/run/records/event'
import { Dashboard } from '../../../src-main/drills/dashboard'

const nodesOf = (...ids: string[]) => ids.map((id) => ({ id, lag: null })) as LiveFrame['nodes']
const cluster = { capabilities: [], nodes: nodesOf('n1', 'n2'), services: [], calls: [] }
const link = (peer: string, rttMs: number, connected = true) => ({ peer, rttMs, connected })
const sample = (node: string, atMs: number, more: object = {}) =>
  ({
    ...{ node, atNs: atMs * 1e6, boot: 'a', commit: 1, cpuMs: 0, rssBytes: 5e7, links: [] },
    ...{ fsyncs: 0, fsyncMsSum: 0, fsyncPendingMs: 0, pending: 0, loopLagMsMax: 0, ...more },
  }) as unknown as InnerSample
const probe = (node: string, answeredMs: number | null, way = 'straight') => ({ node, answeredMs, way }) as ProbeReading

function begun(): Dashboard {
  const dashboard = new Dashboard()
  for (const node of ['n1', 'n2']) dashboard.sample(sample(node, 0))
  expect(dashboard.read({ ...cluster, nowMs: 0 })).toBeNull()
  return dashboard
}

it('computes rates and means from the counters of each node', () => {
  const dashboard = begun()
  const links = [link('n2', 3), link('n3', 400), link('n4', 900, false)]
  dashboard.sample(sample('n1', 2_000, { cpuMs: 500, fsyncs: 2, fsyncMsSum: 1_400, links }))
  dashboard.sample(sample('n2', 2_000, { fsyncPendingMs: 1_900 }))
  dashboard.operations([
    { node: 'n1', outcome: 'ok' },
    { node: 'n1', outcome: 'unknown' },
  ])
  expect(dashboard.read({ ...cluster, nowMs: 999 })).toBeNull()
  expect(dashboard.read({ ...cluster, nowMs: 2_000 })!.values).toEqual({
    requests: { n1: 1, n2: 0 },
    failed: { n1: 0.5, n2: 0 },
    fsync: { n1: 700, n2: 1_900 },
    'fastest-peer': { n1: 3 },
    'slowest-peer': { n1: 400 },
    'lost-peers': { n1: 1 },
    pending: { n1: 0, n2: 0 },
    cpu: { n1: 0.25, n2: 0 },
    memory: { n1: 5e7, n2: 5e7 },
  })
})

it('has no values of a node that is silent, and no rates across a restart', () => {
  const dashboard = begun()
  dashboard.sample(sample('n1', 1_000, { boot: 'b', cpuMs: 300 }))
  for (const reading of [probe('n1', 2), probe('n1', null, 'client'), probe('n2', null)]) dashboard.probe(reading)
  const reading = dashboard.read({ ...cluster, nowMs: 1_000 })!
  expect(reading.silent).toEqual(['n2'])
  expect([reading.values.cpu, reading.values.memory]).toEqual([undefined, { n1: 5e7 }])
  expect(nodesText(reading, cluster)).toMatch(/^Health check +2 ms +no answer$/m)
})

it('adds up the calls into a service', () => {
  const calls = [
    { link: 'web->db', perS: 10, failedPerS: 1, givenUpPerS: 2, medianMs: 5, bytesPerS: 0 },
    { link: 'jobs->db', perS: 4, failedPerS: 0, givenUpPerS: 0, medianMs: 80, bytesPerS: 0 },
  ]
  const services = ['web', 'db'].map((name) => ({ name, nodes: [name] })) as LiveFrame['services']
  expect(begun().read({ ...cluster, services, calls, nowMs: 1_000 })!.values).toEqual({
    calls: { db: 14 },
    'failed-calls': { db: 3 },
    'call-time': { db: 80 },
  })
})

it('shows each replica with its own calls', () => {
  const [well, frozen] = [
    { perS: 8, failedPerS: 0, givenUpPerS: 0, medianMs: 5 },
    { perS: 2, failedPerS: 0, givenUpPerS: 2, medianMs: 900 },
  ]
  const calls = [
    { link: 'web->db', ...frozen, perS: 10, medianMs: 5, bytesPerS: 9, replicas: { db1: well, db2: frozen } },
  ]
  const services = [{ name: 'db', nodes: ['db1', 'db2'] }] as LiveFrame['services']
  expect(begun().read({ ...cluster, services, calls, nowMs: 1_000 })!.values).toEqual({
    calls: { db1: 8, db2: 2 },
    'failed-calls': { db1: 0, db2: 2 },
    'call-time': { db1: 5, db2: 900 },
  })
})
