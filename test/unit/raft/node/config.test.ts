import { describe, expect, it } from 'vitest'
import type { NodeConfig } from '../../../../src-main/raft/node/protocol'
import { parseNodeConfig } from '../../../../src-main/raft/node/config'

const good: NodeConfig = {
  id: 'n1',
  dir: '/data/n1',
  token: 'secret',
  originNs: '12345678901234567',
  httpPort: 20_001,
  peerPort: 20_002,
  peers: [{ id: 'n2', port: 20_004 }],
  voters: ['n1', 'n2'],
  learners: [],
  raft: {
    heartbeatMs: 50,
    electionTimeoutMs: [150, 300],
    preVote: true,
    checkQuorum: true,
    reads: 'linearizable',
    requestTimeoutMs: 2_000,
  },
}

describe('the configuration of a node', () => {
  it('is read as it was sent', () => expect(parseNodeConfig(JSON.stringify(good))).toEqual(good))

  it('is valid for a node that is not a member yet', () => {
    const waiting = {
      ...good,
      id: 'n3',
      peers: [...good.peers, { id: 'n1', port: 20_006 }, { id: 'n4', port: 20_008 }],
    }
    expect(parseNodeConfig(JSON.stringify(waiting))).toEqual(waiting)
  })

  it.each([
    ['missing', undefined, 'is not set'],
    ['not JSON', '{', 'is not valid JSON'],
    ['null', 'null', ' is invalid. Required: id is a non-empty string'],
    ['without an id', JSON.stringify({ ...good, id: '' }), 'id is a non-empty string'],
    ['with one port for HTTP and peers', JSON.stringify({ ...good, peerPort: good.httpPort }), 'two different ports'],
    ['without a voter', JSON.stringify({ ...good, voters: [] }), 'with at least one voter'],
    [
      'with a voter that is not a peer',
      JSON.stringify({ ...good, voters: ['n1', 'n2', 'n3'] }),
      'include all other voters and learners',
    ],
    [
      'with a learner that is not a peer',
      JSON.stringify({ ...good, learners: ['n4'] }),
      'include all other voters and learners',
    ],
    ['with a learner that votes', JSON.stringify({ ...good, learners: ['n2'] }), 'listed once'],
    ["without a peer's port", JSON.stringify({ ...good, peers: [{ id: 'n2' }] }), 'each with a port'],
    [
      'with snapshot chains that are too long',
      JSON.stringify({ ...good, raft: { ...good.raft, snapshot: { chainMax: 100 } } }),
      'chainMax from 1 to 64',
    ],
    [
      'with leases and no CheckQuorum',
      JSON.stringify({ ...good, raft: { ...good.raft, reads: 'lease', checkQuorum: false } }),
      'checkQuorum is true if reads is lease',
    ],
    ['with a numeric origin', JSON.stringify({ ...good, originNs: 12 }), 'originNs'],
    [
      'with a heartbeat as long as the timeout',
      JSON.stringify({ ...good, raft: { ...good.raft, heartbeatMs: 150 } }),
      'above heartbeatMs',
    ],
    ['with a limit of 0 ms', JSON.stringify({ ...good, limitsMs: [0] }), 'limitsMs'],
    ['without raft', JSON.stringify({ ...good, raft: undefined }), 'heartbeatMs'],
  ])('%s: is rejected with the reason', (_name, text, problem) => expect(parseNodeConfig(text)).toContain(problem))
})
