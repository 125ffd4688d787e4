import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { freshNode, raftWith } from '../../../src-main/cluster/node-process'
import type { ClusterContext } from '../../../src-main/cluster/system'
import { nodeConfig, nodeRaft } from '../../../src-main/systems/faultline/system'

const raftOf = (cluster: string, id: string) =>
  nodeRaft(parsePlan(`faultline: 1\ntitle: T\ncluster: ${cluster}`, noDescriptions).plan!.cluster, id)

describe('the Raft settings of a node', () => {
  it('have no priorities if all voters have the same one, whatever the learners have', () => {
    expect(raftOf('{ nodes: 3 }', 'n1')).not.toHaveProperty('priority')
    expect(raftOf('{ nodes: 3 }', 'n1')).not.toHaveProperty('peerPriorities')
    expect(
      raftOf('{ nodes: [{ id: a, priority: 5 }, { id: b, priority: 5 }, { id: c, learner: true }] }', 'a'),
    ).not.toHaveProperty('peerPriorities')
  })

  it('have the priorities of all voters if they differ', () => {
    const nodes = '{ nodes: [{ id: a, priority: 5 }, { id: b }, { id: c, learner: true }] }'
    expect(raftOf(nodes, 'a')).toMatchObject({ priority: 5, peerPriorities: { b: 100 } })
    expect(raftOf(nodes, 'b')).toMatchObject({ priority: 100, peerPriorities: { a: 5 } })
    expect(raftOf(nodes, 'c')).not.toHaveProperty('priority')
  })

  it('reach the process with the election timeout that an operator has set', () => {
    const { nodes, raft } = parsePlan(
      'faultline: 1\ntitle: T\ncluster: { raft: { electionTimeout: [200ms, 300ms] } }',
      noDescriptions,
    ).plan!.cluster
    const node = { ...freshNode('n1', { http: 1, peer: 2, client: 3 }, true), timeouts: 3 }
    const settings = { nodes, raft, reportEveryMs: 200 }
    const cluster = {
      lab: { nodesDir: '', token: '' },
      clock: { originNs: '0' },
      mesh: { nodes: [] },
      nodes: [],
      settings,
    } as unknown as ClusterContext
    expect(nodeConfig(node, cluster).raft.electionTimeoutMs).toEqual([600, 900])
  })

  it('have a multiple of the election timeout, also of an adaptive one, and the planned heartbeat', () => {
    const { raft } = parsePlan(
      'faultline: 1\ntitle: T\ncluster: { raft: { electionTimeout: [200ms, 300ms], timers: { adaptive: { floor: 100ms, ceiling: 2s } } } }',
      noDescriptions,
    ).plan!.cluster
    expect(raftWith(raft, 3)).toMatchObject({
      heartbeatMs: raft.heartbeatMs,
      electionTimeoutMs: [600, 900],
      timers: { floorMs: 300, ceilingMs: 6_000 },
    })
    expect(raftWith(raft, 1)).toEqual(raft)
  })

  it('have the timers, reads and snapshots of the plan', () => {
    const raft = '{ raft: { reads: lease, timers: { backoff: {} }, snapshot: { entries: never, age: 1m, keep: 7 } } }'
    expect(raftOf(raft, 'n1')).toMatchObject({
      reads: 'lease',
      timers: { kind: 'backoff', maxProbeMs: 1000 },
      snapshot: { entries: null, ageMs: 60_000, keptEntries: 7 },
    })
  })
})
