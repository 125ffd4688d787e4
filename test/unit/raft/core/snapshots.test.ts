/**
 * Log compaction (Raft §7): followers that need compacted entries get a snapshot, and the entries it covers count as
 * present.
 */
import { describe, expect, it } from 'vitest'
import { BrokenInvariant } from '../../../../src-main/raft/core/invariant'
import { createRaft } from '../../../../src-main/raft/core/raft'
import { HELD_BYTES_MAX, HELD_SILENCE_MS } from '../../../../src-main/raft/core/snapshots'
import { encodeMembership } from '../../../../src-main/raft/core/types'
import { logOf, membersOf, ofType, snapshotAt, Solo } from './solo'

/** Returns n1, which leads term 2 with entries 1 to 4 committed and applied. */
function leading(): Solo {
  const n1 = new Solo({ log: [1, 1, 1] })
  n1.win()
  n1.appendReply({ match: 4 })
  n1.settle()
  n1.raft.applied(4)
  return n1
}

describe('a compacted log', () => {
  it('begins after that index, continues as before, and provides the metadata of a snapshot there', () => {
    const n1 = leading()
    expect(n1.raft.snapshotMeta(3)).toEqual(snapshotAt(3, 1))
    n1.raft.compact(3)
    expect(n1.raft.status()).toMatchObject({ first: 4, last: 4, commit: 4 })
    expect(n1.raft.snapshotMeta(2)).toBe(null)
    n1.raft.propose([new Uint8Array(1)], n1.nowMs)
    expect(ofType(n1.settle().sent, 'append')[0]).toMatchObject({ prevIndex: 4, prevTerm: 2 })
  })

  it("can't be compacted beyond what is applied", () => {
    const n1 = leading()
    n1.raft.propose([new Uint8Array(1)], n1.nowMs)
    expect(() => n1.raft.compact(5)).toThrow(BrokenInvariant)
  })

  it('starts in the term of a snapshot that is ahead of the hard state, makes it durable, and keeps its vote within a term', () => {
    const ahead = new Solo({ snapshot: snapshotAt(3, 2), hardState: { term: 1, vote: 'n2' } })
    expect(ahead.raft.status()).toMatchObject({ term: 2, vote: null, last: 3 })
    expect(ahead.raft.takeReady().persist?.hardState).toEqual({ term: 2, vote: null })
    const known = new Solo({ snapshot: snapshotAt(3, 2), hardState: { term: 2, vote: 'n2' } })
    expect(known.raft.status()).toMatchObject({ term: 2, vote: 'n2' })
  })

  it('accepts an append that begins before it, and compares only the entries that it still has', () => {
    const n1 = new Solo({ snapshot: snapshotAt(3, 1) })
    n1.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: [...logOf([1, 1], 2), ...logOf([2], 4)] })
    expect(ofType(n1.settle().sent, 'appendReply')).toMatchObject([{ accepted: true, match: 4 }])
    n1.append({ term: 2, prevIndex: 0, entries: logOf([1]) }) // late
    expect(ofType(n1.settle().sent, 'appendReply')).toMatchObject([{ accepted: true, match: 3 }])
    expect(n1.raft.status().last).toBe(4)
  })

  it('stops the node if its leader has another entry where a snapshot covers a committed one', () => {
    const n1 = new Solo({ snapshot: snapshotAt(3, 1) })
    expect(() => n1.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: logOf([2, 2], 2) })).toThrow(BrokenInvariant)
  })
})

describe('a follower that needs compacted entries', () => {
  /** n3 has refused entry 3, and has no earlier entry either. */
  function withLaggingFollower(): { n1: Solo; requested: ReturnType<Solo['settle']>['snapshots'] } {
    const n1 = leading()
    n1.raft.compact(3)
    n1.appendReply({ from: 'n3', accepted: false, match: 3, conflictIndex: 1 })
    return { n1, requested: n1.settle().snapshots }
  }

  it('gets a snapshot, which is requested once, and meanwhile heartbeats, which it may reject', () => {
    const { n1, requested } = withLaggingFollower()
    expect(requested).toEqual([{ to: 'n3', index: 3 }])
    for (let i = 0; i < 3; i++) {
      n1.pass(50)
      const { sent, snapshots } = n1.settle()
      expect(snapshots).toEqual([])
      expect(ofType(sent, 'append').filter(({ to }) => to === 'n3')).toMatchObject([
        { prevIndex: 3, prevTerm: 1, entries: [] },
      ])
      n1.appendReply({ from: 'n3', accepted: false, match: 3, conflictIndex: 1 })
      n1.appendReply({ from: 'n2', match: 4 })
    }
    expect(n1.raft.status().progress.n3).toMatchObject({ mode: 'snapshot', match: 0 })
  })

  it('gets another snapshot with the next heartbeat after a transfer failed', () => {
    const { n1 } = withLaggingFollower()
    n1.raft.snapshotFailed('n3')
    expect(n1.settle().snapshots).toEqual([])
    n1.pass(50)
    expect(n1.settle().snapshots).toEqual([{ to: 'n3', index: 3 }])
  })

  it('gets another snapshot if it returns without the one that it had installed', () => {
    const { n1 } = withLaggingFollower()
    n1.raft.snapshotInstalled('n3')
    const requestedAfterRefusal = (round: number) => {
      n1.appendReply({ from: 'n3', accepted: false, match: 3, conflictIndex: 1, round })
      n1.appendReply({ from: 'n2', match: 4 })
      n1.pass(50)
      return n1.settle().snapshots
    }
    expect(requestedAfterRefusal(1), 'a late reply').toEqual([])
    expect(requestedAfterRefusal(2)).toEqual([{ to: 'n3', index: 3 }])
  })

  /** Adds entries that n2 stores, too, and compacts the log up to the last one. */
  function goOn(n1: Solo, ...sizesBytes: number[]): void {
    n1.raft.propose(
      sizesBytes.map((bytes) => new Uint8Array(bytes)),
      n1.nowMs,
    )
    n1.settle()
    const { last } = n1.raft.status()
    n1.appendReply({ from: 'n2', match: last })
    n1.settle()
    n1.raft.applied(last)
    n1.raft.compact(last)
  }

  it('gets nothing while it is silent, and the newest snapshot once it replies', () => {
    const n1 = leading()
    n1.appendReply({ from: 'n3', match: 1 })
    n1.settle()
    n1.pass(150)
    n1.raft.compact(3)
    n1.pass(50)
    expect(n1.settle().snapshots).toEqual([])
    n1.raft.compact(4)
    n1.appendReply({ from: 'n3', accepted: false, match: 4, conflictIndex: 2 })
    n1.pass(50)
    expect(n1.settle().snapshots).toEqual([{ to: 'n3', index: 4 }])
  })

  it('delays compaction until it has caught up, so that it needs no second snapshot', () => {
    const { n1 } = withLaggingFollower()
    goOn(n1, 1, 1)
    expect(n1.raft.status().first, 'while the snapshot is on its way').toBe(4)
    n1.appendReply({ from: 'n3', match: 3 })
    goOn(n1, 1)
    expect(n1.raft.status().first, 'while it reads the log').toBe(4)
    n1.appendReply({ from: 'n3', match: 7 })
    expect(n1.settle().snapshots).toEqual([])
    goOn(n1, 1)
    expect(n1.raft.status().first, 'up to what it has').toBe(8)
    n1.appendReply({ from: 'n3', match: 8 })
    n1.raft.compact(8)
    goOn(n1, 1)
    expect(n1.raft.status().first, 'once it had everything').toBe(10)
  })

  it('gets none from a new leader before it replies, and then needs only one', () => {
    const n1 = new Solo({ log: [1, 1, 1] })
    n1.win()
    n1.appendReply({ match: 4 })
    n1.settle()
    n1.raft.applied(4)
    n1.raft.compact(4)
    n1.raft.propose([new Uint8Array(1)], n1.nowMs)
    expect(n1.settle().snapshots).toEqual([]) // n3 has not replied in this term
    n1.appendReply({ from: 'n3', accepted: false, match: 4, conflictIndex: 1 })
    expect(n1.settle().snapshots).toEqual([{ to: 'n3', index: 4 }])
    n1.appendReply({ match: 5 })
    n1.settle()
    n1.raft.applied(5)
    n1.raft.compact(5)
    expect(n1.raft.status().first).toBe(5)
  })

  it('does not delay compaction after it died', () => {
    const { n1 } = withLaggingFollower()
    n1.pass(HELD_SILENCE_MS + 1)
    goOn(n1, 1)
    expect(n1.raft.status().first).toBe(6)
  })

  it('delays compaction only up to a limit, and then gets another snapshot', () => {
    const { n1 } = withLaggingFollower()
    goOn(n1, HELD_BYTES_MAX)
    expect(n1.raft.status().first).toBe(6)
    n1.appendReply({ from: 'n3', match: 3 })
    expect(n1.settle().snapshots).toEqual([{ to: 'n3', index: 5 }])
  })

  it('is first tried at the start of the log if only a hint points before it', () => {
    const n1 = leading()
    n1.raft.propose([new Uint8Array(1)], n1.nowMs)
    n1.settle()
    n1.raft.compact(3)
    n1.appendReply({ from: 'n3', match: 4 })
    n1.settle()
    n1.appendReply({ from: 'n3', accepted: false, match: 5, conflictIndex: 1, conflictTerm: 0 })
    const { sent, snapshots } = n1.settle()
    expect(snapshots).toEqual([])
    expect(ofType(sent, 'append').at(-1)).toMatchObject({ to: 'n3', prevIndex: 4 })
  })
})

describe('a received snapshot', () => {
  it('with another history replaces the log, and is confirmed to the leader only when it is durable', () => {
    const n1 = new Solo({ log: [1, 1] })
    n1.append({ term: 3, prevIndex: 9, prevTerm: 3, round: 7 })
    n1.settle()
    expect(n1.raft.restore(snapshotAt(8, 3, membersOf('n1', 'n2', 'n3', 'n4')), n1.nowMs)).toBe(true)
    const ready = n1.take()
    expect(ready.persist).toMatchObject({ restored: { index: 8, term: 3 }, entries: [] })
    expect(ready.apply).toEqual([])
    expect(ofType(ready.sendAfterPersist, 'appendReply')).toMatchObject([
      { to: 'n2', accepted: true, match: 8, round: 7 },
    ])
    expect(n1.raft.status()).toMatchObject({
      first: 9,
      last: 8,
      commit: 8,
      applied: 8,
      membership: { voters: ['n1', 'n2', 'n3', 'n4'] },
    })
  })

  it('keeps the entries after it if the log reaches it', () => {
    const n1 = new Solo({ log: [1, 1, 1] })
    n1.append({ term: 1, prevIndex: 3, prevTerm: 1 })
    n1.settle()
    expect(n1.raft.restore(snapshotAt(2, 1), n1.nowMs)).toBe(true)
    expect(n1.take().persist).toBe(null)
    expect(n1.raft.status()).toMatchObject({ first: 3, last: 3, durable: 3, commit: 2 })
  })

  it('changes nothing if this node has committed more', () => {
    const n1 = new Solo({ log: [1, 1, 1] })
    n1.append({ term: 1, prevIndex: 3, prevTerm: 1, commit: 3 })
    n1.settle()
    expect(n1.raft.restore(snapshotAt(2, 1), n1.nowMs)).toBe(false)
    expect(n1.raft.status()).toMatchObject({ first: 1, last: 3, commit: 3 })
  })

  it('invalidates outstanding writes of the log that it replaced', () => {
    const n1 = new Solo({ log: [1] })
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1, entries: logOf([1, 1], 2) })
    const old = n1.take().persist!
    n1.append({ term: 3, prevIndex: 9, prevTerm: 3 })
    n1.raft.restore(snapshotAt(2, 2), n1.nowMs)
    n1.append({ term: 3, prevIndex: 2, prevTerm: 2, entries: logOf([3], 3) })
    n1.raft.persisted(old.seq, 0)
    expect(n1.raft.status()).toMatchObject({ durable: 2, last: 3 })
  })
})

describe('a disk after a crash between the writes of snapshot and log', () => {
  const meta = snapshotAt(3, 2)
  it.each([
    ['has another term at the snapshot', logOf([1, 1, 1, 1]), 3],
    ['does not reach it', logOf([1, 1]), 3],
    ['begins after it', logOf([2], 4), 4],
  ])('whose log %s', (_, entries, last) => {
    const n1 = new Solo()
    const raft = createRaft({ ...n1.config }, { hardState: { term: 2, vote: null }, snapshot: meta, entries }, 0)
    expect(raft.status()).toMatchObject({ first: 4, last, commit: 3 })
    expect(raft.takeReady().persist?.restored ?? null).toEqual(last === 3 ? meta : null)
  })

  it.each([
    ['from the first entry on', logOf([1, 1, 2, 2]), 1, 0],
    ['except the first one, which provides the term before the next', logOf([1, 2, 2], 2), 3, 1],
    ['of which there may be none', logOf([2, 2], 3), 4, 2],
  ])('keeps older entries of the log for followers that lag, %s', (_, entries, first, prevTerm) => {
    const n1 = new Solo()
    const raft = createRaft({ ...n1.config }, { hardState: { term: 2, vote: null }, snapshot: meta, entries }, 0)
    expect(raft.status()).toMatchObject({ first, last: 4, durable: 4, commit: 3, applied: 3 })
    expect(raft.takeReady()).toMatchObject({ persist: null, apply: [] })
    expect([raft.snapshotMeta(2), raft.snapshotMeta(3)]).toEqual([null, meta])
    raft.tick(1_000)
    raft.persisted(raft.takeReady().persist!.seq, 1_000)
    const vote = { type: 'voteReply', from: 'n2', to: 'n1', term: 3, pre: false, granted: true } as const
    raft.receive(vote, 1_000)
    raft.persisted(raft.takeReady().persist!.seq, 1_000)
    const behind = {
      type: 'appendReply',
      from: 'n2',
      to: 'n1',
      term: 3,
      round: 1,
      accepted: false,
      match: 4,
      conflictIndex: 1,
      conflictTerm: 0,
    } as const
    raft.receive(behind, 1_000)
    const { sendNow, snapshots } = raft.takeReady()
    expect(snapshots).toEqual([])
    expect(ofType(sendNow, 'append')).toMatchObject([{ to: 'n2', prevIndex: first - 1, prevTerm }])
  })

  it('provides the membership of log and snapshot', () => {
    const n1 = new Solo()
    const data = encodeMembership(membersOf('n1', 'n2'))
    const raft = createRaft(
      { ...n1.config },
      { hardState: { term: 2, vote: null }, snapshot: meta, entries: [{ index: 4, term: 2, type: 'config', data }] },
      0,
    )
    expect(raft.status()).toMatchObject({ membership: membersOf('n1', 'n2'), membershipIndex: 4 })
  })
})
