/** PreVote and CheckQuorum (dissertation §9.6, §6.2) keep a healthy leader and replace an unreachable one. */
import { describe, expect, it } from 'vitest'
import { ofType, Solo } from './solo'

const fiveVoters = ['n1', 'n2', 'n3', 'n4', 'n5']

describe('PreVote', () => {
  const preVote = { raft: { preVote: true } }

  it('requests votes for the next term without entering it, and writes nothing', () => {
    const n1 = new Solo(preVote)
    n1.pass(150)
    const ready = n1.take()
    expect(ready.persist).toBe(null)
    expect(ofType(ready.sendNow, 'vote')).toMatchObject([
      { pre: true, term: 1 },
      { pre: true, term: 1 },
    ])
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 0, vote: null })
  })

  it('starts the real election if a majority would vote', () => {
    const n1 = new Solo(preVote)
    n1.pass(150)
    n1.voteReply({ pre: true, term: 1 })
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 1, vote: 'n1' })
    n1.voteReply({ pre: true, from: 'n3', term: 1 }) // a late PreVote does not count as a vote
    n1.settle()
    expect(n1.raft.status().role).toBe('candidate')
    n1.voteReply({ from: 'n3', term: 1 })
    expect(n1.raft.status().role).toBe('leader')
  })

  it('is granted once the leader has been silent for the shortest timeout, and promises nothing', () => {
    const n1 = new Solo({ ...preVote, log: [1], raft: { preVote: true, random: () => 0.9 } })
    n1.append({ from: 'n3', term: 1 })
    n1.settle()
    n1.pass(150)
    n1.vote({ pre: true, term: 2, lastTerm: 1, lastIndex: 1 })
    n1.vote({ pre: true, from: 'n3', term: 2, lastTerm: 1, lastIndex: 1 })
    const ready = n1.take()
    expect(ready.persist).toBe(null)
    expect(ofType(ready.sendNow, 'voteReply')).toMatchObject([
      { granted: true, term: 2 },
      { granted: true, term: 2 },
    ])
    expect(n1.raft.status()).toMatchObject({ term: 1, vote: null })
  })

  it("is refused if the candidate's log is outdated", () => {
    const n1 = new Solo({ ...preVote, log: [1, 2] })
    n1.vote({ pre: true, term: 9, lastTerm: 1, lastIndex: 9 })
    expect(ofType(n1.settle().sent, 'voteReply')).toMatchObject([{ granted: false, term: 2 }])
  })

  it('is refused with the newer term in an old one, so that an outdated candidate catches up', () => {
    const n1 = new Solo({ ...preVote, hardState: { term: 2, vote: null } })
    n1.pass(150)
    n1.voteReply({ pre: true, granted: false, term: 6 })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 6, vote: null })
    n1.vote({ pre: true, term: 3 })
    expect(ofType(n1.settle().sent, 'voteReply')).toMatchObject([{ granted: false, term: 6 }])
  })

  it('does not count a grant of an earlier round', () => {
    const n1 = new Solo(preVote)
    n1.pass(150) // requests votes for term 1
    n1.voteReply({ pre: true, granted: false, term: 1 })
    n1.pass(150) // requests votes for term 2
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 1 })
    n1.voteReply({ pre: true, from: 'n3', term: 1 })
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 1, vote: null })
    n1.voteReply({ pre: true, from: 'n3', term: 2 })
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 2, vote: 'n1' })
  })

  it('ends when its candidate votes for another node', () => {
    const n1 = new Solo({ ...preVote, hardState: { term: 1, vote: null } })
    n1.pass(150)
    n1.vote({ from: 'n2', term: 1 })
    n1.voteReply({ pre: true, from: 'n3', term: 2 })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 1, vote: 'n2' })
  })

  it('gives up when a majority refuses, and tries again later', () => {
    const n1 = new Solo({ ...preVote })
    n1.pass(150)
    n1.voteReply({ pre: true, granted: false, term: 0 })
    n1.voteReply({ pre: true, granted: false, term: 0, from: 'n3' })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 0 })
    n1.pass(150)
    expect(n1.raft.status().role).toBe('candidate')
  })
})

describe('CheckQuorum', () => {
  it('ends a leadership without replies from a quorum for an election timeout, and reports it', () => {
    const n1 = new Solo({ voters: fiveVoters, raft: { checkQuorum: true } })
    n1.win()
    for (let i = 0; i < 5; i++) {
      n1.pass(50)
      n1.appendReply({ from: 'n2' }) // one of four is not a quorum
      n1.settle()
    }
    n1.pass(49)
    expect(n1.raft.status().role).toBe('leader')
    expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 1)
    n1.pass(1)
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 1, leader: null })
    const events = n1.settle().events
    expect(events).toContainEqual({ kind: 'quorumLost', term: 1 })
    expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 150)
  })

  it('ends a leadership after a pause before any request is served', () => {
    for (const act of ['propose', 'readIndex', 'receive'] as const) {
      const n1 = new Solo({ raft: { checkQuorum: true } })
      n1.win()
      n1.nowMs += 10_000
      const refused = { ok: false, reason: 'not-leader', leader: null }
      if (act === 'propose') expect(n1.raft.propose([new Uint8Array(1)], n1.nowMs)).toMatchObject(refused)
      if (act === 'readIndex') expect(n1.raft.readIndex(1, n1.nowMs)).toMatchObject(refused)
      if (act === 'receive') n1.appendReply({ match: 1 })
      expect(n1.raft.status()).toMatchObject({ role: 'follower', commit: 0 })
    }
  })
})
