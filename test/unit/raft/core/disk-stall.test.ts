/** A leader with a stalled disk must not keep its leadership (hashicorp/raft#503, etcd#13527). */
import { describe, expect, it } from 'vitest'
import { logOf, Solo } from './solo'

/** Returns n1, which leads three voters and a learner and has one outstanding write. */
function waiting(): Solo {
  const n1 = new Solo({ raft: { learners: ['n4'] } })
  n1.win()
  n1.appendReply({ match: 1 })
  n1.settle()
  n1.raft.propose([new Uint8Array(1)], n1.nowMs)
  n1.take()
  return n1
}

/** Lets time pass; then these followers have stored entry 2. */
function passWhileStored(n1: Solo, ms: number, ...followers: string[]): void {
  n1.nowMs += ms
  for (const from of followers) n1.appendReply({ from, match: 2 })
  n1.raft.tick(n1.nowMs)
}

describe('a leader with a stalled disk', () => {
  it('does not campaign until its disk responds', () => {
    const n1 = waiting()
    for (let i = 0; i < 3; i++) passWhileStored(n1, 100, 'n2', 'n3')
    n1.pass(1)
    n1.pass(5000)
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 1 })
    n1.persist()
    expect(n1.raft.status().isDiskStalled).toBe(false)
    n1.pass(5000)
    expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 2 })
  })

  it('keeps leading while its disk makes progress, or has nothing to write', () => {
    const n1 = waiting()
    for (let i = 0; i < 10; i++) {
      n1.pass(200)
      n1.raft.propose([new Uint8Array(1)], n1.nowMs)
      n1.persist()
      n1.take()
    }
    n1.persist()
    n1.pass(10_000)
    expect(n1.raft.status().role).toBe('leader')
  })
})

describe('a leader with a slow disk keeps leading', () => {
  it.each([
    ['only one voter and a learner respond', ['n2', 'n4']],
    ['no other node responds', []],
  ])('while %s, because no other node could commit without it', (_what, followers) => {
    const n1 = waiting()
    for (let i = 0; i < 10; i++) passWhileStored(n1, 100, ...followers)
    expect(n1.raft.status()).toMatchObject({ role: 'leader', term: 1 })
  })

  it('while the others are hardly faster, and steps down when they have been faster for half an election timeout', () => {
    const n1 = waiting()
    for (let i = 0; i < 10; i++) {
      n1.nowMs += 100
      for (const from of ['n2', 'n3']) n1.appendReply({ from, match: 1 })
    }
    passWhileStored(n1, 0, 'n2', 'n3')
    passWhileStored(n1, 149, 'n2', 'n3')
    expect(n1.raft.status().role).toBe('leader')
    passWhileStored(n1, 1, 'n2', 'n3')
    expect(n1.raft.status()).toMatchObject({ role: 'follower', isDiskStalled: true })
  })
})

it('an old slow write does not delay the next campaign', () => {
  const n1 = new Solo()
  n1.append({ term: 1, entries: logOf([1]) })
  n1.take()
  n1.nowMs += 280
  n1.persist()
  n1.settle()
  n1.append({ prevIndex: 1, prevTerm: 1 })
  n1.settle()
  expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 150)
  n1.pass(150)
  expect(n1.raft.status().role).toBe('candidate')
})

describe('a cluster of one', () => {
  it('leads at once, also after a restart', () => {
    for (const log of [[], [1, 1]]) {
      const n1 = new Solo({ voters: ['n1'], log, raft: { preVote: true, checkQuorum: true } })
      expect(n1.raft.nextTickMs()).toBe(0)
      n1.pass(0)
      n1.settle()
      expect(n1.raft.status().role).toBe('leader')
    }
  })

  it('leads and commits although each write takes longer than the longest election timeout', () => {
    const n1 = new Solo({ voters: ['n1'], raft: { preVote: true, checkQuorum: true } })
    for (let write = 0; write < 8; write++) {
      n1.take()
      for (let ms = 0; ms < 400; ms += 10) n1.pass(10)
      n1.persist()
      if (write > 0) expect(n1.raft.propose([new Uint8Array(1)], n1.nowMs)).toMatchObject({ ok: true, term: 1 })
    }
    expect(n1.raft.status()).toMatchObject({ role: 'leader', term: 1, commit: 7 })
  })
})
