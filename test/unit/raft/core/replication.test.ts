/** The rules of Raft §5.3 and §5.4.2 on a single core, and common mistakes in their implementation. */
import { describe, expect, it } from 'vitest'
import { BrokenInvariant } from '../../../../src-main/raft/core/invariant'
import { logOf, ofType, Solo } from './solo'

const value = (text: string): Uint8Array => new TextEncoder().encode(text)

describe('a follower', () => {
  it('checks the entry before the new ones, also in heartbeats', () => {
    const n1 = new Solo({ log: [1, 1] })
    n1.append({ term: 2, prevIndex: 3, prevTerm: 2, commit: 3 })
    n1.append({ term: 2, prevIndex: 2, prevTerm: 2, commit: 2 })
    expect(ofType(n1.settle().sent, 'appendReply').map(({ accepted }) => accepted)).toEqual([false, false])
    expect(n1.raft.status()).toMatchObject({ last: 2, commit: 0 })
  })

  it('truncates only at a conflict: a late append of known entries removes nothing', () => {
    const n1 = new Solo({ log: [1, 1, 1] })
    n1.append({ term: 1, prevIndex: 0, prevTerm: 0, entries: logOf([1, 1]) })
    expect(n1.raft.status().last).toBe(3)
    n1.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: logOf([2], 2) })
    const { events } = n1.settle()
    expect(n1.raft.status().last).toBe(2)
    expect(events).toContainEqual({ kind: 'truncated', fromIndex: 2, toIndex: 3, term: 2 })
  })

  it('commits no further than the last new entry, even if the leader has committed more', () => {
    const n1 = new Solo({ log: [1, 1, 1] }) // the third may differ from the leader's
    n1.append({ term: 2, prevIndex: 1, prevTerm: 1, commit: 9 })
    expect(n1.raft.status().commit).toBe(1)
    n1.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: logOf([1], 2), commit: 9 })
    expect(n1.raft.status().commit).toBe(2)
  })

  it('never lowers its commit index', () => {
    const n1 = new Solo({ log: [1, 1, 1] })
    n1.append({ term: 1, prevIndex: 3, prevTerm: 1, commit: 3 })
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1, commit: 1 })
    expect(n1.raft.status().commit).toBe(3)
  })

  it('throws instead of overwriting a committed entry', () => {
    const n1 = new Solo({ log: [1, 1] })
    n1.append({ term: 1, prevIndex: 2, prevTerm: 1, commit: 2 })
    expect(() => n1.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: logOf([2], 2) })).toThrow(BrokenInvariant)
  })

  it('throws instead of following two leaders of one term', () => {
    const n1 = new Solo()
    n1.append({ from: 'n2', term: 1 })
    expect(() => n1.append({ from: 'n3', term: 1 })).toThrow(/lead term 1/)
  })

  it('reports its last index + 1 if its log is too short, else the conflicting term and its first index', () => {
    const n1 = new Solo({ log: [1, 2, 2, 2] })
    n1.append({ term: 5, prevIndex: 9, prevTerm: 4 })
    n1.append({ term: 5, prevIndex: 4, prevTerm: 4 })
    expect(ofType(n1.settle().sent, 'appendReply')).toMatchObject([
      { accepted: false, match: 9, conflictIndex: 5, conflictTerm: 0 },
      { accepted: false, match: 4, conflictIndex: 2, conflictTerm: 2 },
    ])
  })

  it('confirms prevIndex + number of entries, not the end of its log', () => {
    const n1 = new Solo({ log: [1, 1, 1, 1] })
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1, entries: logOf([1], 2) })
    n1.append({ term: 1, prevIndex: 1, prevTerm: 1 })
    const matches = ofType(n1.settle().sent, 'appendReply').map(({ match }) => match)
    expect(matches.sort()).toEqual([1, 2])
  })
})

describe('a leader', () => {
  it('begins with a no-op, which it sends to all followers at once', () => {
    const n1 = new Solo({ log: [1, 1] })
    n1.pass(150)
    n1.settle()
    n1.voteReply({})
    const appends = ofType(n1.settle().sendNow, 'append')
    expect(appends.map(({ to }) => to)).toEqual(['n2', 'n3'])
    expect(appends[0]).toMatchObject({
      term: 2,
      prevIndex: 2,
      prevTerm: 1,
      entries: [{ index: 3, term: 2, type: 'noop' }],
    })
  })

  it('does not move nextIndex after a rejection that is late or from an older term', () => {
    const n1 = new Solo({ log: [1, 1, 1, 1], hardState: { term: 2, vote: null } })
    n1.win()
    n1.appendReply({ term: 2, accepted: false, match: 4, conflictIndex: 1 })
    expect(n1.raft.status().progress.n2).toMatchObject({ match: 0, next: 5 })
    n1.appendReply({ match: 5 })
    n1.settle()
    n1.appendReply({ accepted: false, match: 4, conflictIndex: 1 }) // overtaken by the acceptance
    n1.settle()
    expect(n1.raft.status().progress.n2).toMatchObject({ match: 5, next: 6 })
    for (const text of ['a', 'b']) {
      n1.raft.propose([value(text)], n1.nowMs)
      expect(ofType(n1.settle().sent, 'append').map(({ to }) => to)).toEqual(['n2']) // still without waiting for replies
    }
  })

  it('does not lower a match index after a late reply', () => {
    const n1 = new Solo({ log: [1, 1] })
    n1.win()
    n1.appendReply({ match: 3 })
    n1.appendReply({ match: 2 })
    expect(n1.raft.status().progress.n2!.match).toBe(3)
    expect(n1.raft.status().commit).toBe(3)
  })

  it('sends proposals of the same time in one message at once, and the next ones without waiting for the reply', () => {
    const n1 = new Solo()
    n1.win()
    n1.appendReply({ match: 1 })
    n1.appendReply({ from: 'n3', match: 1 })
    n1.settle()
    expect(n1.raft.propose([value('a')], n1.nowMs)).toEqual({ ok: true, index: 2, term: 1 })
    expect(n1.raft.propose([value('b'), value('c')], n1.nowMs)).toEqual({ ok: true, index: 3, term: 1 })
    const first = ofType(n1.take().sendNow, 'append')
    expect(first.map(({ to, entries }) => [to, entries.length])).toEqual([
      ['n2', 3],
      ['n3', 3],
    ])
    expect(first[0]!.entries).toBe(first[1]!.entries)
    n1.raft.propose([value('d')], n1.nowMs)
    expect(ofType(n1.take().sendNow, 'append')[0]).toMatchObject({ prevIndex: 4, entries: [{ index: 5 }] })
  })

  it('respects the limits of a message and of messages in flight', () => {
    const n1 = new Solo({ raft: { maxEntriesPerMessage: 3, maxBytesPerMessage: 100, maxInflight: 2 } })
    n1.win()
    n1.appendReply({ match: 1 })
    n1.settle()
    const sizes = [60, 60, ...Array.from({ length: 9 }, () => 1), 500]
    n1.raft.propose(
      sizes.map((bytes) => new Uint8Array(bytes)),
      n1.nowMs,
    )
    const toN2 = () => ofType(n1.settle().sent, 'append').filter(({ to }) => to === 'n2')
    const lengths = (): number[] => toN2().map(({ entries }) => entries.length)
    expect(lengths()).toEqual([1, 3])
    n1.appendReply({ match: 2 })
    expect(lengths()).toEqual([3])
    n1.appendReply({ match: 8 }) // both at once
    expect(lengths()).toEqual([3, 1])
    n1.appendReply({ match: 12 })
    expect(lengths()).toEqual([1]) // one entry above the limit is still sent, alone
  })

  it('limits the bytes in flight to a follower, which only the last append may exceed', () => {
    const n1 = new Solo({ raft: { maxEntriesPerMessage: 1, maxInflight: 100, maxInflightBytes: 250 } })
    n1.win()
    n1.appendReply({ match: 1 })
    n1.settle()
    n1.raft.propose(
      Array.from({ length: 9 }, () => new Uint8Array(100)),
      n1.nowMs,
    )
    const indexes = (): number[] =>
      ofType(n1.settle().sent, 'append').flatMap(({ to, entries }) =>
        to === 'n2' ? entries.map(({ index }) => index) : [],
      )
    expect(indexes()).toEqual([2, 3, 4])
    n1.appendReply({ match: 2 })
    expect(indexes()).toEqual([5])
    n1.appendReply({ match: 5 })
    expect(indexes()).toEqual([6, 7, 8])
    n1.appendReply({ accepted: false, match: 7, conflictIndex: 6 })
    n1.appendReply({ match: 6 })
    expect(indexes()).toEqual([7, 8, 9]) // appends from before the rejection no longer count as in flight
  })

  it('sends no entries to a follower that has not replied for an election timeout, and the rest when it replies', () => {
    const n1 = new Solo({ raft: { maxInflight: 100 } })
    n1.win()
    n1.appendReply({ match: 1 })
    n1.appendReply({ from: 'n3', match: 1 })
    n1.settle()
    const sentTo = (id: string): number[] =>
      ofType(n1.settle().sent, 'append').flatMap(({ to, entries }) =>
        to === id && entries.length > 0 ? [entries[0]!.index] : [],
      )
    const write = (): void => void n1.raft.propose([value('x')], n1.nowMs)
    for (let beat = 0; beat < 4; beat++) {
      write()
      expect(sentTo('n3')).toEqual([2 + beat]) // entries were not sent again after a shorter silence
      n1.appendReply({ match: 2 + beat })
      if (beat < 3) n1.pass(beat === 2 ? 49 : 50)
    }
    n1.pass(1)
    n1.appendReply({ match: 5 })
    expect(sentTo('n3'), 'what may still be on its way through a narrow link').toEqual([])
    for (let beat = 0; beat < 20; beat++) {
      write()
      expect(sentTo('n3')).toEqual([])
      n1.pass(50)
      n1.appendReply({ match: 6 + beat })
    }
    expect(n1.raft.status().progress.n3).toMatchObject({ mode: 'replicate', match: 1, next: 6 })
    expect(n1.raft.status().progress.n2).toMatchObject({ mode: 'replicate', match: 25 })
    n1.appendReply({ from: 'n3', match: 5 })
    expect(sentTo('n3')).toEqual([6])
    expect(n1.raft.status().progress.n3).toMatchObject({ mode: 'replicate', match: 5, next: 26 })
  })

  it('sends more bytes at a time while replies are fast, and fewer while heartbeats are late behind them', () => {
    const n1 = new Solo({ raft: { maxInflight: 1000 } })
    n1.win()
    n1.appendReply({ match: 1 })
    n1.settle()
    n1.raft.propose(
      Array.from({ length: 2000 }, () => new Uint8Array(1000)),
      n1.nowMs,
    )
    let [sent, confirmed, round] = [1, 1, 1]
    /** Sends what is allowed, and returns how many entries that was. */
    const send = (): number => {
      const before = sent
      for (const { to, entries, round: newest } of ofType(n1.settle().sent, 'append')) {
        if (to !== 'n2') continue
        sent = entries.at(-1)?.index ?? sent
        round = newest
      }
      return sent - before
    }
    const reply = (): void => {
      n1.appendReply({ match: confirmed, round }) // to the heartbeat
      confirmed = sent
      n1.appendReply({ match: confirmed, round })
    }
    const first = send()
    expect(first).toBeLessThan(200)
    for (const _round of [1, 2, 3]) {
      reply()
      n1.pass(50)
      send()
    }
    const inFlight = sent - confirmed
    expect(inFlight).toBeGreaterThan(2 * first)
    for (let beat = 0; beat < 5; beat++) {
      n1.nowMs += 100 // the heartbeat is late
      reply()
      n1.pass(50)
      send()
    }
    expect(sent - confirmed).toBeLessThan(inFlight / 2)
  })

  it('detects a lost reply with the next heartbeat', () => {
    const n1 = new Solo({ raft: { maxInflight: 1 } })
    n1.win()
    n1.appendReply({ match: 1 })
    n1.raft.propose([value('a')], n1.nowMs)
    n1.settle()
    n1.raft.propose([value('b')], n1.nowMs)
    expect(ofType(n1.settle().sent, 'append')).toEqual([]) // n2's window is full, n3 still probes
    n1.pass(50)
    n1.settle()
    n1.appendReply({ match: 2, round: 2 }) // the reply to the heartbeat
    expect(n1.raft.status().commit).toBe(2)
    expect(ofType(n1.settle().sent, 'append')).toMatchObject([{ to: 'n2', entries: [{ index: 3 }] }])
  })

  it('sends a silent follower heartbeats without entries', () => {
    const n1 = new Solo()
    n1.win()
    n1.raft.propose([value('a')], n1.nowMs)
    n1.settle()
    n1.pass(50)
    expect(ofType(n1.settle().sent, 'append').map(({ entries }) => entries.length)).toEqual([0, 0])
  })

  it('refuses proposals while too much is uncommitted, and accepts them again after a commit', () => {
    const many = new Solo()
    many.win()
    expect(
      many.raft.propose(
        Array.from({ length: 9_999 }, () => value('')),
        0,
      ),
    ).toMatchObject({ ok: true })
    expect(many.raft.propose([value('')], 0)).toEqual({ ok: false, reason: 'overloaded' })
    many.settle()
    many.appendReply({ match: 10_000 })
    expect(many.raft.propose([value('')], 0)).toMatchObject({ ok: true, index: 10_001 })

    const big = new Solo()
    big.win()
    const half = new Uint8Array(32 << 20)
    expect(big.raft.propose([half, half], 0)).toMatchObject({ ok: true })
    expect(big.raft.propose([value('x')], 0)).toEqual({ ok: false, reason: 'overloaded' })
    expect(big.raft.status().last).toBe(3)
    big.settle()
    big.appendReply({ match: 3 })
    expect(big.raft.propose([value('x')], 0)).toMatchObject({ ok: true })
  })

  it('reports when a quorum has acknowledged a newer round, with the time when that round was sent', () => {
    const n1 = new Solo({ voters: ['n1', 'n2', 'n3', 'n4', 'n5'] })
    n1.win()
    n1.pass(50)
    const sentMs = n1.nowMs
    n1.settle()
    n1.pass(20)
    n1.appendReply({ from: 'n2', round: 2 })
    expect(n1.settle().events).toEqual([])
    n1.appendReply({ from: 'n3', round: 2 })
    n1.appendReply({ from: 'n4', round: 1 })
    expect(n1.settle().events).toEqual([{ kind: 'quorumAck', term: 1, sentMs }])
  })

  it('without followers acknowledges its own heartbeats, and commits what is on its disk', () => {
    const n1 = new Solo({ voters: ['n1'], raft: { checkQuorum: true } })
    n1.win()
    n1.raft.propose([value('a')], n1.nowMs)
    expect(n1.settle().apply.at(-1)).toMatchObject({ index: 2, type: 'command' })
    n1.pass(50)
    expect(n1.settle().events).toEqual([{ kind: 'quorumAck', term: 1, sentMs: n1.nowMs }])
  })
})
