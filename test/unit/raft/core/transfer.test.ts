/** Leadership transfer (dissertation §3.10) and priorities. */
import { describe, expect, it } from 'vitest'
import { preferredLeader, timeoutFactor, yieldPause } from '../../../../src-main/raft/core/priority'
import { Solo } from './solo'

/** Returns n1, which leads term 1 of three nodes. n2 has its no-op; n3 has replied but lacks it. */
function leading(options: ConstructorParameters<typeof Solo>[0] = {}): Solo {
  const n1 = new Solo(options)
  n1.win()
  n1.appendReply({ match: 1 })
  n1.appendReply({ from: 'n3', accepted: false, match: 0 })
  n1.settle()
  return n1
}

describe('a transfer', () => {
  it.each([
    ['n3', 'given-up', 'was not told to campaign'],
    ['n2', 'unknown', 'was told to, and still may'],
  ])('ends after an election timeout, and the leader accepts proposals again: %s, %s, because it %s', (to, stage) => {
    const n1 = leading()
    n1.raft.transfer(to, n1.nowMs)
    n1.pass(149)
    expect(n1.raft.propose([new Uint8Array(1)], n1.nowMs)).toMatchObject({ reason: 'transferring' })
    n1.pass(1)
    expect(n1.settle().events).toContainEqual({ kind: 'transfer', term: 1, to, stage })
    expect(n1.raft.propose([new Uint8Array(1)], n1.nowMs)).toMatchObject({ ok: true })
  })

  it('is done when the target leads, and given up when another node does', () => {
    for (const [from, stage] of [
      ['n2', 'done'],
      ['n3', 'given-up'],
    ]) {
      const n1 = leading()
      n1.raft.transfer('n2', n1.nowMs)
      n1.append({ from: from!, term: 2, prevIndex: 1, prevTerm: 1 })
      expect(n1.settle().events).toContainEqual({ kind: 'transfer', term: 2, to: 'n2', stage })
    }
  })
})

describe('a node told to campaign', () => {
  const both = { raft: { preVote: true, checkQuorum: true } }

  it('ignores the message unless it comes from the leader of its term', () => {
    const n1 = new Solo(both)
    n1.append({ term: 3 })
    n1.settle()
    n1.receive({ type: 'timeoutNow', from: 'n3', to: 'n1', term: 3 })
    n1.receive({ type: 'timeoutNow', from: 'n2', to: 'n1', term: 2 })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 3 })
  })
})

describe('priority', () => {
  it('pauses twice as long after each further attempt to yield that follows at once', () => {
    expect([
      yieldPause(0, 50),
      yieldPause(10, 10),
      yieldPause(20, 21),
      yieldPause(1000, 1000),
      yieldPause(80, 161),
    ]).toEqual([10, 20, 40, 1000, 10])
  })

  it('lengthens timeouts up to twice', () => {
    expect([timeoutFactor(), timeoutFactor(100), timeoutFactor(50), timeoutFactor(0)]).toEqual([1, 1, 1.5, 2])
    expect(new Solo({ raft: { priority: 0 } }).raft.nextTickMs()).toBe(300)
  })

  it('yields to the ready node with the highest priority above its own, and never without known priorities', () => {
    const peerPriorities = { n2: 20, n3: 60 }
    expect(preferredLeader({ priority: 10, peerPriorities }, ['n2', 'n3'])).toBe('n3')
    expect(preferredLeader({ priority: 10, peerPriorities }, ['n2'])).toBe('n2')
    expect(preferredLeader({ priority: 60, peerPriorities }, ['n2', 'n3'])).toBe(null)
    expect(preferredLeader({ priority: 60, peerPriorities }, ['n4'])).toBe('n4')
    expect(preferredLeader({ priority: 0 }, ['n2', 'n3'])).toBe(null)
  })
})
