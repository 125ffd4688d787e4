import { describe, expect, it } from 'vitest'
import type { ReadAnswer, WriteAnswer } from '../../../../src-main/raft/node/answers'
import { PENDING_READS_MAX, PendingReads } from '../../../../src-main/raft/node/pending-reads'
import { PENDING_WRITES_MAX, PendingWrites } from '../../../../src-main/raft/node/pending-writes'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../../src-main/raft/node/state/machine'
import { createRaft } from '../../../../src-main/raft/core/raft'
import type { Entry, Raft } from '../../../../src-main/raft/core/types'

const put = (value: string) =>
  encodeCommand({ op: 'put', key: 'k', value: Buffer.from(value), expect: null, session: null })

describe('pending writes', () => {
  it('are proposed as one batch and answered in its order', () => {
    const { raft, committed } = leaderAlone()
    const { writes, answers, add } = pending()
    add('a', 'b', 'c')
    writes.propose(raft, 1_000)
    const machine = new StateMachine()
    const entries = committed(1_000)
    expect(entries.map(({ index }) => index)).toEqual([1, 2, 3, 4]) // the no-op of the new leader first
    for (const entry of entries) writes.applied(entry, machine.apply(entry))
    expect(answers).toMatchObject([{ index: 2 }, { index: 3 }, { index: 4 }])
    expect(writes.size).toBe(0)
  })

  it('beyond the limit are rejected without being appended', () => {
    const { answers, add } = pending()
    add(...Array.from({ length: PENDING_WRITES_MAX + 1 }, () => 'x'))
    expect(answers).toEqual([{ kind: 'overloaded' }])
  })

  it('are rejected as overloaded if the core has too many uncommitted entries', () => {
    const { raft } = leaderAlone()
    const { writes, answers, add } = pending()
    for (let i = 0; i < 2; i++) {
      add(...Array.from({ length: 6_000 }, () => 'x'))
      writes.propose(raft, 1_000)
      for (const settled of answers) expect(settled).toEqual({ kind: 'overloaded' })
    }
    expect(answers).toHaveLength(6_000) // of the second 6,000, the queue rejects 2,000 and the core 4,000
  })

  it('become unknown at their own deadlines', () => {
    const { raft } = leaderAlone()
    const { writes, answers, add, clock } = pending()
    add('a')
    writes.propose(raft, 1_000)
    clock.nowMs = 1_500
    add('b')
    writes.propose(raft, 1_600)
    expect(writes.nextDeadlineMs()).toBe(3_000)
    writes.expire(2_999)
    expect(answers).toEqual([])
    writes.expire(3_000)
    expect(answers).toMatchObject([{ kind: 'unknown' }])
    expect(writes.nextDeadlineMs()).toBe(3_500)
  })

  it('that were not appended before their deadline are unavailable, not unknown', () => {
    const { writes, answers, add, clock } = pending()
    add('a')
    clock.nowMs = 1_700
    add('b')
    expect(writes.nextDeadlineMs()).toBe(3_000)
    writes.expire(2_999)
    expect(answers).toEqual([])
    writes.expire(3_000)
    expect(answers).toMatchObject([{ kind: 'unavailable' }])
    expect([writes.size, writes.nextDeadlineMs()]).toEqual([1, 3_700])
    writes.expire(3_700)
    expect(answers).toMatchObject([{ kind: 'unavailable' }, { kind: 'unavailable' }])
    expect(writes.size).toBe(0)
    expect(writes.nextDeadlineMs()).toBe(Infinity)
  })

  it('become unknown when the leader steps down, and are never ok because of an entry of another term', () => {
    const { raft } = leaderAlone()
    const { writes, answers, add } = pending()
    add('a', 'b')
    writes.propose(raft, 1_000)
    writes.applied(
      { index: 2, term: 9, type: 'command', data: put('other') },
      { kind: 'done', index: 2, term: 9, prior: null, swapped: null },
    )
    expect(answers).toMatchObject([{ kind: 'unknown' }])
    writes.steppedDown(null)
    expect(answers).toMatchObject([{ kind: 'unknown' }, { kind: 'unknown' }])
  })

  it('become unknown from the index that newer writes replace, and the newer ones are answered', () => {
    const { writes, answers, add } = pending()
    const proposeAt = (index: number, term: number) =>
      writes.propose({ propose: () => ({ ok: true, index, term }) }, 1_000)
    const apply = (index: number, term: number) =>
      writes.applied(
        { index, term, type: 'command', data: put('x') },
        { kind: 'done', index, term, prior: null, swapped: null },
      )
    add('a', 'b', 'c')
    proposeAt(2, 1)
    add('d', 'e')
    proposeAt(3, 3)
    expect(answers).toMatchObject([{ kind: 'unknown' }, { kind: 'unknown' }])
    expect(writes.size).toBe(3)
    for (const [index, term] of [
      [2, 1],
      [3, 3],
      [4, 3],
    ] as const)
      apply(index, term)
    expect(answers.slice(2)).toMatchObject([{ index: 2 }, { index: 3 }, { index: 4 }])
    expect(writes.size).toBe(0)
  })

  it('have the whole time limit each, however long they waited to be proposed together', () => {
    const { raft } = leaderAlone()
    const { writes, answers, add, clock } = pending()
    add('early')
    clock.nowMs = 2_900
    add('late')
    writes.propose(raft, 2_900)
    expect(writes.nextDeadlineMs()).toBe(3_000)
    writes.expire(3_000)
    expect(answers).toMatchObject([{ kind: 'unknown' }])
    expect(writes.nextDeadlineMs()).toBe(4_900)
    writes.expire(4_900)
    expect(answers).toMatchObject([{ kind: 'unknown' }, { kind: 'unknown' }])
    expect(writes.nextDeadlineMs()).toBe(Infinity)
  })

  it('at a shutdown are unknown if they were appended, and unavailable if not', () => {
    const { raft } = leaderAlone()
    const { writes, answers, add } = pending()
    add('a')
    writes.propose(raft, 1_000)
    add('b')
    writes.stop()
    expect(answers).toMatchObject([{ kind: 'unavailable' }, { kind: 'unknown' }])
  })
})

describe('pending reads', () => {
  it('are answered when the state machine reaches their index', () => {
    const { raft, committed } = leaderAlone()
    const reads = new PendingReads(2_000)
    const machine = new StateMachine()
    const answers: ReadAnswer[] = []
    reads.add('k', (answer) => answers.push(answer))
    reads.requestIndexes(raft, 1_000)
    const entries = committed(1_000, (ready) => reads.confirm(ready.reads))
    reads.answerConfirmed(machine)
    expect(answers).toEqual([])
    for (const entry of entries) machine.apply(entry)
    reads.answerConfirmed(machine)
    expect(answers).toEqual([{ kind: 'read', value: null, index: 1 }])
    expect(reads.size).toBe(0)
  })

  it('without a confirmation become unavailable, and a late confirmation has no effect', () => {
    const { raft } = leaderAlone()
    const reads = new PendingReads(2_000)
    const answers: ReadAnswer[] = []
    reads.add('k', (answer) => answers.push(answer))
    reads.requestIndexes(raft, 1_000)
    reads.expire(3_000)
    expect(answers).toMatchObject([{ kind: 'unavailable' }])
    reads.confirm([{ read: 1, index: 0 }])
    reads.answerConfirmed(new StateMachine())
    expect(answers).toHaveLength(1)
  })

  it('beyond the limit are rejected', () => {
    const reads = new PendingReads(2_000)
    const answers: ReadAnswer[] = []
    for (let i = 0; i <= PENDING_READS_MAX; i++) reads.add('k', (answer) => answers.push(answer))
    expect(answers).toEqual([{ kind: 'overloaded' }])
  })
})

function pending() {
  const writes = new PendingWrites(2_000)
  const answers: WriteAnswer[] = []
  const clock = { nowMs: 1_000 }
  const add = (...values: string[]) =>
    values.forEach((value) => writes.add(put(value), (answer) => answers.push(answer), clock.nowMs))
  return { writes, answers, add, clock }
}

/** The leader of a cluster with one voter, on the real core. Its entries become durable when `committed` is called. */
function leaderAlone() {
  const raft: Raft = createRaft(
    {
      id: 'n1',
      voters: ['n1'],
      heartbeatMs: 50,
      electionTimeoutMs: [150, 300],
      preVote: true,
      checkQuorum: true,
      random: () => 0.5,
      maxEntriesPerMessage: 100,
      maxBytesPerMessage: 1_000_000,
      maxInflight: 10,
    },
    { hardState: { term: 0, vote: null }, entries: [] },
    0,
  )
  raft.tick(900)
  for (let i = 0; i < 5 && raft.status().role !== 'leader'; i++) {
    const { persist } = raft.takeReady()
    if (persist !== null) raft.persisted(persist.seq, 900)
  }
  const committed = (nowMs: number, look: (ready: ReturnType<Raft['takeReady']>) => void = () => {}): Entry[] => {
    const applied: Entry[] = []
    while (raft.hasReady()) {
      const ready = raft.takeReady()
      look(ready)
      if (ready.persist !== null) raft.persisted(ready.persist.seq, nowMs)
      applied.push(...ready.apply)
    }
    return applied
  }
  return { raft, committed }
}
