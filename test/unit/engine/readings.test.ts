import { describe, expect, it } from 'vitest'
import { liveMetricNames } from '@shared/plan/expectations/metrics'
import { parsePlan } from '@shared/plan/parse'
import type { NodeSample } from '@shared/run/records/event'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { freshNode, type NodeProcess, remember } from '../../../src-main/cluster/node-process'
import { Leaders, type Moment, readings } from '../../../src-main/run/conditions'
import { LoadWindow } from '../../../src-main/run/live-load'

const { plan } = parsePlan(
  'faultline: 1\ntitle: T\nslos: [{ name: served, objective: 99%, good: { outcome: ok, within: 80ms } }]\n',
  noDescriptions,
)
const MS = 1e6
const NOW_NS = 10_000 * MS

function node(id: string, state: NodeProcess['state'], samples: Partial<NodeSample>[]): NodeProcess {
  const made: NodeProcess = { ...freshNode(id, { http: 1, peer: 2, client: 3 }, true), state }
  made.lives.started(0)
  for (const sample of samples)
    remember(made, { node: id, commit: 0, pending: 0, fsyncMsMax: 0, loopLagMsMax: 0, ...sample } as NodeSample)
  return made
}

/**
 * n1 is the leader; n2 reported 50 ms earlier and lags; n3 has been paused for 3 s; n4 is down; n5 was never started.
 */
function frame(): Moment {
  const load = new LoadWindow(plan!)
  const settled = { client: 'c1', intended_ns: 0, censored: false, checked: true }
  const ok = Array.from(
    { length: 100 },
    (_, index) => ({ ...settled, outcome: 'ok', settled_ns: (index + 1) * MS }) as never,
  )
  load.add([...ok, { ...settled, outcome: 'fail', settled_ns: 500 * MS } as never], {
    inFlight: 12,
    overdue: 10,
    late: 11,
    oldestMs: 2_000,
    waiting: 4,
  })
  load.turn(0)
  return {
    nowNs: NOW_NS,
    load: load.now(),
    nodes: [
      node('n1', 'running', [
        { atNs: NOW_NS - 1_200 * MS, commit: 30, fsyncMsMax: 90, loopLagMsMax: 80 },
        { atNs: NOW_NS - 210 * MS, commit: 40, fsyncMsMax: 7 },
        { atNs: NOW_NS - 10 * MS, commit: 60, pending: 5, fsyncMsMax: 3, loopLagMsMax: 4 },
      ]),
      node('n2', 'running', [{ atNs: NOW_NS - 60 * MS, commit: 38, pending: 7, loopLagMsMax: 21 }]),
      node('n3', 'paused', [{ atNs: NOW_NS - 3_000 * MS, commit: 10, pending: 99, fsyncMsMax: 400 }]),
      node('n4', 'down', [{ atNs: NOW_NS - 500 * MS, commit: 0 }]),
      freshNode('n5', { http: 1, peer: 2, client: 3 }, true),
    ],
    reportEveryMs: 200,
    electedNs: [1, 2],
    lastAckNs: NOW_NS - 340 * MS,
  }
}

const value = (metric: (typeof liveMetricNames)[number], change: Partial<Moment> = {}) =>
  readings[metric]({ ...frame(), ...change })

describe('the metrics for guards and `when`', () => {
  it.each([
    ['availability', 80 / 112], // good within 80 ms, of 101 requests and 11 that wait for longer
    ['latency.p50', 56],
    ['latency.p99', 2_000], // of 111 requests: the refused one counts 3 s, the overdue ones what they have waited
    ['rate', 101],
    ['in_flight', 12],
    ['overdue', 10],
    ['queue', 7], // of running nodes
    ['pool_queue', 4],
    ['commit_lag', 50], // the paused node against the newest index
    ['fsync', 7], // in the last second
    ['loop_lag', 21],
    ['leaderless', 340],
    ['elections', 2],
    ['nodes_down', 1], // without the node that was never started
  ] as const)('%s', (metric, expected) => {
    expect(value(metric)).toBeCloseTo(expected, 6)
  })

  it('are all tested above', () => {
    expect(Object.keys(readings).toSorted()).toEqual(liveMetricNames.toSorted())
  })

  it('compare a running node with the commit index at the time of its report', () => {
    const nodes = frame().nodes.slice(0, 2)
    expect(value('commit_lag', { nodes })).toBe(2)
  })

  it('have no value without a report', () => {
    const none = {
      nodes: [freshNode('n1', { http: 1, peer: 2, client: 3 }, true)],
      lastAckNs: null,
      load: new LoadWindow(plan!).now(),
    }
    for (const metric of [
      'availability',
      'latency.p50',
      'latency.p99',
      'queue',
      'commit_lag',
      'fsync',
      'loop_lag',
      'leaderless',
    ] as const) {
      expect(value(metric, none)).toBeNull()
    }
  })
})

describe('leaders', () => {
  it('count once per term, and the last acknowledgement stays when its node restarts', () => {
    const leaders = new Leaders()
    const role = (atNs: number, term: number, as: 'leader' | 'follower') =>
      leaders.addEvent({ kind: 'role', atNs, node: 'n1', role: as, term, leader: null })
    role(10, 1, 'leader')
    role(20, 1, 'leader')
    role(30, 2, 'follower')
    role(40, 2, 'leader')
    leaders.addAck({ node: 'n1', term: 2, sentNs: 1, atNs: 50 })
    leaders.addAck({ node: 'n2', term: 1, sentNs: 1, atNs: 45 })
    expect(leaders.electedSince(0)).toEqual([10, 40])
    expect(leaders.electedSince(11)).toEqual([40])
    expect(leaders.lastAckNs).toBe(50)
  })
})
