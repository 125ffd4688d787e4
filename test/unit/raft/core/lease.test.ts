/** Lease reads (dissertation §6.4.1) are served without a round, and only while no other node can have been elected. */
import { describe, expect, it } from 'vitest'
import { ofType, Solo } from './solo'

const lease = { driftPpm: 10_000 } // one percent, so the limit is 150 × 0.99 / 1.01 = 147.03 ms
const raft = { checkQuorum: true, preVote: true, lease }

/**
 * Returns n1, which leads term 1 of three nodes. It was elected at 300 ms, and a quorum acknowledged the round that
 * began then.
 */
function leading(more = {}): Solo {
  const n1 = new Solo({ raft: { checkQuorum: true, lease, ...more } })
  n1.win()
  n1.appendReply({ match: 1 })
  n1.settle()
  return n1
}

describe('a lease read', () => {
  it('is refused when the shortest timeout, less the clock drift, has passed since the acknowledged round was sent', () => {
    const n1 = leading()
    const { nowMs } = n1
    expect(n1.raft.readLease(1, nowMs + 147)).toEqual({ ok: true })
    expect(n1.raft.readLease(2, nowMs + 147.1)).toEqual({ ok: false, reason: 'no-lease' })
  })

  it('counts from when the round was sent, not from when it was acknowledged', () => {
    const n1 = leading()
    n1.pass(50)
    n1.settle()
    const { nowMs } = n1
    n1.nowMs += 90
    n1.appendReply({ match: 1, round: 2 })
    expect(n1.raft.readLease(1, nowMs + 148)).toEqual({ ok: false, reason: 'no-lease' })
  })

  it('is refused before an entry of the current term is committed, without the setting, without CheckQuorum, and by followers', () => {
    const fresh = new Solo({ raft: { checkQuorum: true, lease } })
    fresh.win()
    expect(fresh.raft.readLease(1, fresh.nowMs)).toEqual({ ok: false, reason: 'no-lease' })
    for (const more of [{ lease: null }, { checkQuorum: false }]) {
      const n1 = leading(more)
      expect(n1.raft.readLease(1, n1.nowMs)).toEqual({ ok: false, reason: 'no-lease' })
    }
    expect(new Solo({ raft }).raft.readLease(1, 0)).toMatchObject({ reason: 'not-leader' })
  })

  it('is refused for the rest of a term in which a node was told to campaign', () => {
    const n1 = leading()
    n1.raft.transfer('n2', n1.nowMs)
    n1.settle()
    expect(n1.raft.readLease(1, n1.nowMs)).toEqual({ ok: false, reason: 'no-lease' })
    n1.pass(140)
    n1.settle()
    n1.appendReply({ match: 1, round: 2 })
    n1.pass(10)
    expect(n1.raft.status().transferTo).toBe(null)
    expect(n1.raft.readLease(1, n1.nowMs)).toEqual({ ok: false, reason: 'no-lease' })
  })
})

describe('a voter on which a lease relies', () => {
  it('ignores candidates for the shortest timeout after its start, because it may have answered a leader before', () => {
    const n1 = new Solo({ raft })
    n1.pass(149)
    n1.vote({ term: 5 })
    n1.vote({ term: 5, pre: true })
    expect(ofType(n1.settle().sent, 'voteReply').filter(({ granted }) => granted)).toEqual([])
    n1.nowMs += 1
    n1.vote({ term: 5 })
    expect(ofType(n1.settle().sent, 'voteReply')).toMatchObject([{ granted: true }])
  })

  it('still ignores them after it adopted a higher term', () => {
    const n1 = new Solo({ raft })
    n1.pass(140)
    n1.append({ term: 1 })
    n1.voteReply({ pre: true, granted: false, term: 6 })
    expect(n1.raft.status()).toMatchObject({ term: 6, leader: null })
    n1.settle()
    n1.pass(100)
    n1.vote({ from: 'n3', term: 7 })
    expect(n1.settle().sent).toEqual([])
  })

  it('also refuses votes in its current term until the shortest timeout has passed', () => {
    const n1 = new Solo({ raft })
    n1.pass(140)
    n1.append({ term: 1 })
    n1.voteReply({ pre: true, granted: false, term: 6 })
    n1.settle()
    n1.vote({ from: 'n3', term: 6 })
    expect(ofType(n1.settle().sent, 'voteReply')).toMatchObject([{ granted: false, term: 6 }])
    n1.nowMs += 150
    n1.vote({ from: 'n3', term: 6 })
    expect(ofType(n1.settle().sent, 'voteReply')).toMatchObject([{ granted: true, term: 6 }])
  })
})
