/** ReadIndex (dissertation §6.4): only a leader that was still the leader after the read began may serve it. */
import { describe, expect, it } from 'vitest'
import { ofType, Solo } from './solo'

/** Returns n1, which leads term 1 of three nodes and has committed its no-op. Rounds 1 to `round` are over. */
function leading(options: ConstructorParameters<typeof Solo>[0] = {}): Solo {
  const n1 = new Solo(options)
  n1.win()
  n1.appendReply({ match: 1, round: 1 })
  n1.settle()
  return n1
}

describe('a linearizable read', () => {
  it('shares its round with reads of the same time; later ones wait for the next round', () => {
    const n1 = leading()
    n1.raft.readIndex(1, n1.nowMs)
    n1.raft.readIndex(2, n1.nowMs)
    n1.settle()
    n1.raft.readIndex(3, n1.nowMs)
    expect(ofType(n1.settle().sent, 'append')).toEqual([])
    n1.appendReply({ match: 1, round: 2 })
    const { reads, sent } = n1.settle()
    expect(reads.map(({ read }) => read)).toEqual([1, 2])
    expect(ofType(sent, 'append')[0]).toMatchObject({ round: 3 })
    n1.appendReply({ match: 1, round: 3 })
    expect(n1.settle().reads).toEqual([{ read: 3, index: 1 }])
  })

  it('is confirmed by the next heartbeat if its round is lost', () => {
    const n1 = leading()
    n1.raft.readIndex(1, n1.nowMs)
    n1.settle()
    n1.raft.readIndex(2, n1.nowMs)
    n1.settle()
    n1.pass(50)
    n1.settle()
    n1.appendReply({ match: 1, round: 3 })
    expect(n1.settle().reads.map(({ read }) => read)).toEqual([1, 2])
  })

  it('fails once when its leader steps down', () => {
    const n1 = leading()
    n1.raft.readIndex(1, n1.nowMs)
    n1.settle()
    n1.raft.readIndex(2, n1.nowMs)
    n1.vote({ from: 'n3', term: 2, lastTerm: 1, lastIndex: 1 })
    expect(n1.settle().failedReads).toEqual([1, 2])
    n1.appendReply({ term: 1, match: 1, round: 2 })
    expect(n1.settle()).toMatchObject({ reads: [], failedReads: [] })
  })

  it('of a single node is served at once', () => {
    const n1 = new Solo({ voters: ['n1'] })
    n1.win()
    n1.raft.readIndex(1, n1.nowMs)
    expect(n1.settle().reads).toEqual([{ read: 1, index: 1 }])
  })

  it('is not served by a reply to an append of an earlier term, even if the reply has the current term', () => {
    const n1 = leading()
    n1.raft.readIndex(1, n1.nowMs)
    n1.settle()
    n1.appendReply({ accepted: false, match: 1, round: 0 }) // n2, which was ahead then, refused n1's append of the previous term
    expect(n1.settle().reads).toEqual([])
    expect(n1.raft.status().progress.n2).toMatchObject({ match: 1, next: 2 })
  })

  it('needs a new round after a pause, even without CheckQuorum, because replies that waited meanwhile prove nothing', () => {
    const n1 = leading()
    n1.pass(50)
    n1.settle()
    n1.nowMs += 10_000 // there may be another leader
    n1.raft.readIndex(1, n1.nowMs)
    n1.appendReply({ match: 1, round: 2 })
    n1.appendReply({ from: 'n3', match: 1, round: 2 })
    expect(n1.settle().reads).toEqual([])
  })
})
