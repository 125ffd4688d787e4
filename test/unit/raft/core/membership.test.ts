/** Membership changes (Raft §6, dissertation chapter 4), step by step on one core, then on whole clusters. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { BrokenInvariant } from '../../../../src-main/raft/core/invariant'
import { MembershipHistory } from '../../../../src-main/raft/core/membership/history'
import { quorumBallot, reachedByQuorum } from '../../../../src-main/raft/core/quorum'
import { decodeMembership, encodeMembership, type Entry, type Membership } from '../../../../src-main/raft/core/types'
import { membersOf, ofType, Solo } from './solo'

/** Returns n1, which leads term 1 of three nodes and has committed its no-op. */
function leading(options: ConstructorParameters<typeof Solo>[0] = {}): Solo {
  const n1 = new Solo(options)
  n1.win()
  n1.appendReply({ match: 1 })
  n1.appendReply({ from: 'n3', match: 1 })
  n1.settle()
  return n1
}

const membership = (n1: Solo): Membership => n1.raft.status().membership
const joint = (voters: string[], outgoing: string[]): Membership => ({ voters, outgoing, learners: [] })
const three = ['n1', 'n2', 'n3']
const four = [...three, 'n4']

describe('adding a voter', () => {
  it('does not consider a learner caught up if its round took longer than an election timeout', () => {
    const n1 = leading({ raft: { checkQuorum: false } })
    n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.pass(200)
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.appendReply({ from: 'n4', match: 2 }) // late
    expect(membership(n1).joining).toBe('n4')
    n1.pass(50)
    n1.settle()
    n1.appendReply({ from: 'n4', match: 2 }) // it has all entries of the new round
    expect(membership(n1)).toEqual({ ...joint(four, three), learnersBefore: [] })
  })

  it('is cancelled by the removal of the new voter, which is not refused before the learner step is committed either', () => {
    const n1 = leading()
    n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)
    expect(n1.raft.changeMembership({ remove: 'n4' }, {}, n1.nowMs)).toEqual({ ok: true, index: 3 })
    expect(membership(n1)).toEqual(membersOf(...three))
    expect(n1.settle().events).toContainEqual(expect.objectContaining({ kind: 'membership', stage: 'undone' }))
    n1.appendReply({ match: 3 })
    expect(n1.raft.changeMembership({ add: 'n5' }, {}, n1.nowMs)).toMatchObject({ ok: true })
  })

  it('is cancelled by that removal during the joint step, too', () => {
    const n1 = leading()
    n1.raft.changeMembership({ add: 'n4', atOnce: true }, {}, n1.nowMs)
    expect(membership(n1)).toEqual(joint(four, three))
    expect(n1.raft.changeMembership({ remove: 'n4' }, {}, n1.nowMs)).toMatchObject({ ok: true })
    expect(membership(n1)).toEqual(membersOf(...three))
  })

  it('of a node that was a learner before is cancelled by its removal, which removes the learner as well', () => {
    const n1 = leading()
    n1.raft.changeMembership({ add: 'n4', asLearner: true }, {}, n1.nowMs)
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)
    expect(n1.raft.changeMembership({ remove: 'n4' }, {}, n1.nowMs)).toMatchObject({ ok: true })
    expect(membership(n1)).toEqual(membersOf(...three))
  })

  it('as a learner is one step', () => {
    const n1 = leading()
    n1.raft.changeMembership({ add: 'n4', asLearner: true }, {}, n1.nowMs)
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.appendReply({ from: 'n4', match: 2 })
    expect(membership(n1)).toEqual({ ...membersOf(...three), learners: ['n4'] })
    expect(n1.raft.changeMembership({ add: 'n4', asLearner: true }, {}, n1.nowMs)).toMatchObject({
      reason: 'already-member',
    })
    expect(n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)).toMatchObject({ ok: true })
  })
})

describe('a voter that becomes a learner', () => {
  it('uses the joint step, keeps getting the log, and can become a voter again', () => {
    const n1 = leading()
    expect(n1.raft.changeMembership({ add: 'n3', asLearner: true }, {}, n1.nowMs)).toMatchObject({ ok: true })
    expect(membership(n1)).toMatchObject({ ...joint(['n1', 'n2'], three), learners: ['n3'] })
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.settle()
    n1.appendReply({ match: 3 })
    expect(membership(n1)).toEqual({ ...membersOf('n1', 'n2'), learners: ['n3'] })
    expect(Object.keys(n1.raft.status().progress)).toEqual(['n2', 'n3'])
    expect(n1.raft.changeMembership({ add: 'n3' }, {}, n1.nowMs)).toMatchObject({ ok: true })
  })

  it('is a voter again if the step is undone, and the last voter stays one', () => {
    const n1 = leading({ raft: { changeLimitMs: 1000 } })
    n1.raft.changeMembership({ add: 'n3', asLearner: true }, {}, n1.nowMs)
    n1.pass(1000)
    expect(membership(n1)).toEqual(membersOf(...three))
    const alone = new Solo({ voters: ['n1'] })
    alone.win()
    expect(alone.raft.changeMembership({ add: 'n1', asLearner: true }, {}, alone.nowMs)).toEqual({
      ok: false,
      reason: 'last-voter',
    })
  })
})

describe('removing', () => {
  it('returns to the old voters if the joint step is not committed within its time limit', () => {
    const n1 = leading({ raft: { changeLimitMs: 1000 } })
    n1.raft.changeMembership({ remove: 'n3' }, {}, n1.nowMs)
    n1.settle()
    n1.appendReply({ from: 'n3', match: 2 }) // a majority of the old voters, but not of the new ones
    n1.pass(1000)
    expect(n1.settle().events).toContainEqual(expect.objectContaining({ kind: 'membership', stage: 'undone' }))
    expect(membership(n1)).toEqual(membersOf(...three))
    n1.appendReply({ from: 'n3', match: 3 })
    expect(n1.raft.status().commit).toBe(3)
  })
})

describe('changes', () => {
  it('are accepted one at a time, and only after the leader has committed an entry of its term', () => {
    const n1 = new Solo()
    expect(n1.raft.changeMembership({ add: 'n4' }, {}, 0)).toMatchObject({ reason: 'not-leader' })
    n1.win()
    expect(n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)).toEqual({ ok: false, reason: 'not-ready' })
    n1.appendReply({ match: 1 })
    n1.appendReply({ from: 'n3', match: 1 })
    n1.raft.changeMembership({ add: 'n4' }, {}, n1.nowMs)
    expect(n1.raft.changeMembership({ remove: 'n3' }, {}, n1.nowMs)).toEqual({
      ok: false,
      reason: 'busy',
      inProgress: { kind: 'add', node: 'n4' },
    })
    expect(n1.raft.transfer('n2', n1.nowMs)).toEqual({ ok: false, reason: 'busy' })
  })

  it('that are refused name the change in progress', () => {
    const n1 = leading()
    const refusal = () => n1.raft.changeMembership({ add: 'n5' }, { force: true }, n1.nowMs)
    n1.raft.changeMembership({ remove: 'n3' }, {}, n1.nowMs)
    expect(refusal()).toMatchObject({ inProgress: { kind: 'remove', node: 'n3' } })
    n1.settle()
    n1.appendReply({ match: 2 })
    expect(refusal()).toMatchObject({ inProgress: { kind: 'commit' } })
    n1.settle()
    n1.appendReply({ match: 3 })
    n1.raft.transfer('n2', n1.nowMs)
    expect(refusal()).toMatchObject({ inProgress: { kind: 'transfer', node: 'n2' } })
  })
})

describe('a node that was removed', () => {
  const plain = { raft: { preVote: false, checkQuorum: false } }

  /** Returns n1, which leads term 1 and has committed the removal of n3 as entry 3. */
  function withoutN3(): Solo {
    const n1 = leading(plain)
    n1.raft.changeMembership({ remove: 'n3' }, {}, n1.nowMs)
    n1.settle()
    n1.appendReply({ match: 2 })
    n1.settle()
    n1.appendReply({ match: 3 })
    return n1
  }

  const removal = { type: 'members', to: 'n3', index: 3, entryTerm: 1, membership: membersOf('n1', 'n2') }

  it('is told when its removal is committed and whenever it campaigns, and its term deposes no leader', () => {
    const n1 = withoutN3()
    expect(n1.settle().sent).toContainEqual(expect.objectContaining(removal))
    for (const pre of [true, false]) {
      n1.vote({ from: 'n3', term: 9, pre, lastIndex: 2, lastTerm: 1 })
      expect(n1.settle().sent).toEqual([expect.objectContaining(removal)])
    }
    expect(n1.raft.status()).toMatchObject({ role: 'leader', term: 1 })
  })

  it('is not ignored if its log goes further, because it may have been added again', () => {
    const n1 = withoutN3()
    n1.vote({ from: 'n3', term: 9, lastIndex: 4, lastTerm: 1 })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 9 })
  })

  it('stops campaigning when it is told, whether or not its log has the entry, and reports the current members', () => {
    for (const lastIndex of [2, 3]) {
      const n1 = new Solo({ log: [1], ...plain })
      const config = (index: number, membership: Membership): Entry => ({
        index,
        term: 1,
        type: 'config',
        data: encodeMembership(membership),
      })
      const entries = [config(2, joint(['n2', 'n3'], three)), config(3, membersOf('n2', 'n3'))].slice(0, lastIndex - 1)
      n1.append({ term: 1, prevIndex: 1, prevTerm: 1, commit: 2, entries })
      n1.pass(150)
      n1.settle()
      expect(n1.raft.status()).toMatchObject({ role: 'candidate', term: 2 })
      n1.receive({
        type: 'members',
        from: 'n2',
        to: 'n1',
        term: 1,
        index: 3,
        entryTerm: 1,
        membership: membersOf('n2', 'n3'),
      })
      n1.pass(10_000)
      expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 2, membership: membersOf('n2', 'n3') })
    }
  })

  it('can be added again, and then uses the membership in its log', () => {
    const n1 = new Solo({ log: [1], ...plain })
    n1.receive({
      type: 'members',
      from: 'n2',
      to: 'n1',
      term: 1,
      index: 3,
      entryTerm: 1,
      membership: membersOf('n2', 'n3'),
    })
    const config = (index: number, membership: Membership): Entry => ({
      index,
      term: 1,
      type: 'config',
      data: encodeMembership(membership),
    })
    const entries = [joint(['n2', 'n3'], three), membersOf('n2', 'n3'), joint(three, ['n2', 'n3']), membersOf(...three)]
    n1.append({
      term: 1,
      prevIndex: 1,
      prevTerm: 1,
      commit: 5,
      entries: entries.map((members, i) => config(2 + i, members)),
    })
    expect(membership(n1)).toEqual(membersOf(...three))
    n1.settle()
    n1.pass(300)
    expect(n1.raft.status().role).toBe('candidate')
  })

  it('also gets entries from a new leader until that one has committed the removal', () => {
    const n1 = new Solo({ log: [1], ...plain })
    const data = encodeMembership(membersOf('n1', 'n2'))
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1, entries: [{ index: 2, term: 1, type: 'config', data }] })
    n1.settle()
    n1.win()
    expect(Object.keys(n1.raft.status().progress)).toEqual(['n2', 'n3'])
    n1.appendReply({ match: 3 })
    expect(n1.settle().sent).toContainEqual(expect.objectContaining({ type: 'members', to: 'n3', index: 3 }))
  })
})

describe('a node without a vote', () => {
  it('never campaigns, but follows and replies', () => {
    const n1 = new Solo({ voters: ['n2', 'n3'] })
    n1.pass(10_000)
    expect(n1.raft.status()).toMatchObject({ role: 'follower', term: 0 })
    n1.append({ term: 1, from: 'n9' })
    expect(ofType(n1.settle().sent, 'appendReply')).toMatchObject([{ to: 'n9', accepted: true }])
  })

  it('that was removed campaigns while it may be the only one with that entry, and leads until others have it', () => {
    const n1 = new Solo({ log: [1], voters: ['n1', 'n2'] })
    const config = (index: number, membership: Membership): Entry => ({
      index,
      term: 1,
      type: 'config',
      data: encodeMembership(membership),
    })
    const entries = [config(2, joint(['n2'], ['n1', 'n2'])), config(3, membersOf('n2'))]
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1, commit: 2, entries })
    n1.settle()
    n1.pass(150)
    n1.settle()
    n1.voteReply({ from: 'n2' })
    n1.settle()
    expect(n1.raft.status()).toMatchObject({ role: 'leader', commit: 2, membership: membersOf('n2') })
    n1.appendReply({ match: 4 })
    expect(n1.raft.status()).toMatchObject({ role: 'follower', commit: 4 })
    n1.settle()
    n1.pass(1000)
    expect(n1.raft.status().role).toBe('follower')
  })

  it('does not count in an election', () => {
    const n1 = new Solo({ raft: { learners: ['n4'] } })
    n1.pass(150)
    n1.settle()
    n1.voteReply({ from: 'n4' })
    expect(n1.raft.status().role).toBe('candidate')
    n1.voteReply({ from: 'n2' })
    expect(n1.raft.status().role).toBe('leader')
  })
})

describe('the parts', () => {
  const some = fc.uniqueArray(fc.constantFrom<string[]>('a', 'b', 'c', 'd', 'e'), { minLength: 1 })
  const isMajority = (set: string[], of: Set<string>): boolean => set.filter((id) => of.has(id)).length * 2 > set.length

  it('a joint election needs both majorities, and so does a value', () => {
    fc.assert(
      fc.property(some, some, some, some, (voters, outgoing, yes, no) => {
        const members = joint(voters, outgoing)
        const granted = new Set(yes)
        const refused = new Set(no.filter((id) => !granted.has(id)))
        const isWon = isMajority(voters, granted) && isMajority(outgoing, granted)
        expect(quorumBallot(members, granted, refused) === 'won').toBe(isWon)
        expect(reachedByQuorum(members, (id) => (granted.has(id) ? 1 : 0))).toBe(isWon ? 1 : 0)
        const everybodyElse = new Set(['a', 'b', 'c', 'd', 'e'].filter((id) => !refused.has(id)))
        const canWin = isMajority(voters, everybodyElse) && isMajority(outgoing, everybodyElse)
        expect(quorumBallot(members, granted, refused) === 'lost').toBe(!canWin)
      }),
    )
  })

  it('a membership can be encoded and decoded, and other data is rejected', () => {
    const all: Membership = {
      voters: three,
      outgoing: ['n1'],
      learners: ['n4', 'n5'],
      joining: 'n4',
      learnersBefore: ['n5'],
    }
    expect(decodeMembership(encodeMembership(all))).toEqual(all)
    expect(decodeMembership(encodeMembership(membersOf('n1')))).toEqual(membersOf('n1'))
    const wrong = [
      '',
      '{}',
      '[1]',
      '{"voters":[],"outgoing":[],"learners":[]}',
      '{"voters":["a","a"],"outgoing":[],"learners":[]}',
    ]
    for (const text of wrong) expect(() => decodeMembership(new TextEncoder().encode(text))).toThrow(BrokenInvariant)
  })

  it('a history has the membership at each index', () => {
    const history = new MembershipHistory(0, 0, membersOf('a'))
    history.append(3, 1, membersOf('b'))
    history.append(6, 1, membersOf('c'))
    expect([0, 2, 3, 5, 6, 9].map((index) => history.at(index).voters[0])).toEqual(['a', 'a', 'b', 'b', 'c', 'c'])
    expect([history.truncate(7), history.truncate(6), history.current.voters[0], history.index]).toEqual([
      false,
      true,
      'b',
      3,
    ])
    history.compact(4)
    expect(history.at(4).voters).toEqual(['b'])
    expect(() => history.at(2)).toThrow(BrokenInvariant)
  })
})
