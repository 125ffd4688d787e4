import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { seededRandom } from '@shared/stats/random'
import type { WriteAnswer } from '../../../../src-main/raft/node/answers'
import { monotonicClock } from '../../../../src-main/raft/node/clocks'
import { Driver } from '../../../../src-main/raft/node/driver'
import { Failpoints } from '../../../../src-main/raft/node/failpoints'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../../src-main/raft/node/state/machine'
import { openWal } from '../../../../src-main/raft/node/storage/wal'
import { createRaft } from '../../../../src-main/raft/core/raft'
import type { Message } from '../../../../src-main/raft/core/types'
import { TEST_SEED } from '../../../seed'
import { until } from '../../../until'

const put = (value: string) =>
  encodeCommand({ op: 'put', key: 'k', value: Buffer.from(value), expect: null, session: null })
const cleanUps: (() => Promise<void>)[] = []

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp()
})

describe('a leader that waits for its disk or its quorum', () => {
  it('sends the writes that arrive meanwhile in one append', async () => {
    const { driver, sent, failpoints } = await leader()
    const answers: WriteAnswer[] = []
    const write = (value: string) => driver.write(put(value), (answer) => answers.push(answer))
    const before = sent.length
    failpoints.set('hang', { kind: 'disk-hang' })
    write('first')
    await until('the first write is on its way', () => appendsWithEntries(sent, before).length === 1)
    for (let i = 0; i < 20; i++) {
      write(`later ${i}`)
      await new Promise((resolve) => setImmediate(resolve)) // each in its own turn of the event loop
    }
    failpoints.set('hang', null)
    await until('all are answered', () => answers.length === 21)
    expect(appendsWithEntries(sent, before)).toEqual([1, 20])
    expect(answers.every(({ kind }) => kind === 'done')).toBe(true)
  })

  it('collects writes until the quorum has the previous batch', async () => {
    const { driver, sent, voter, clock } = await leader()
    let answered = 0
    const write = (value: string) => driver.write(put(value), () => answered++)
    const before = sent.length
    voter.isAway = true
    clock.freeze() // otherwise a slow disk could use up the time for collecting
    write('first')
    await until(
      "the first write is on the leader's disk",
      () => appendsWithEntries(sent, before).length === 1 && driver.status().durable === driver.status().last,
    )
    for (let i = 0; i < 20; i++) {
      write(`later ${i}`)
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect(appendsWithEntries(sent, before)).toEqual([1])
    voter.isAway = false
    await until('all are answered', () => answered === 21)
    expect(appendsWithEntries(sent, before)).toEqual([1, 20])
  })

  it('does not wait for a distant quorum: several batches are on their way at once', async () => {
    const { driver, sent, voter } = await leader()
    let answered = 0
    const before = sent.length
    voter.isAway = true
    for (const value of ['first', 'second', 'third']) {
      const appends = appendsWithEntries(sent, before).length
      driver.write(put(value), () => answered++)
      await until(`${value} is on its way`, () => appendsWithEntries(sent, before).length > appends)
    }
    expect(answered).toBe(0)
    voter.isAway = false
    await until('all are answered', () => answered === 3)
  })

  it('rejects the collected writes when it steps down, because none of them was appended', async () => {
    const { driver, failpoints } = await leader()
    failpoints.set('hang', { kind: 'disk-hang' })
    const answers: WriteAnswer[] = []
    driver.write(put('appended'), (answer) => answers.push(answer))
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)))
    driver.write(put('gathered'), (answer) => answers.push(answer))
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)))
    driver.receive({
      type: 'append',
      from: 'n2',
      to: 'n1',
      term: 9,
      prevIndex: 0,
      prevTerm: 0,
      entries: [],
      commit: 0,
      round: 1,
    } as Message)
    await until('both are answered', () => answers.length === 2)
    expect(answers.map(({ kind }) => kind).sort()).toEqual(['not-leader', 'unknown'])
    failpoints.set('hang', null)
  })
})

/** Returns the number of entries in each append to n2, without heartbeats. */
function appendsWithEntries(sent: Message[], from: number): number[] {
  return sent
    .slice(from)
    .flatMap((message) =>
      message.type === 'append' && message.to === 'n2' && message.entries.length > 0 ? [message.entries.length] : [],
    )
}

/**
 * A leader with a real core and a real log. The other voter is simulated: it accepts everything, but not while it is
 * away.
 */
async function leader() {
  const dir = await mkdtemp(join(tmpdir(), 'faultline-driver-'))
  const failpoints = new Failpoints()
  const { wal, durable } = await openWal(dir, { failpoints })
  const running = monotonicClock(process.hrtime.bigint())
  let frozenMs: number | null = null
  const clock = {
    nowNs: running.nowNs,
    nowMs: () => frozenMs ?? running.nowMs(),
    realMs: running.realMs,
    freeze: () => void (frozenMs = running.nowMs()),
  }
  const voter = { isAway: false }
  const raft = createRaft(
    {
      id: 'n1',
      voters: ['n1', 'n2'],
      heartbeatMs: 50,
      electionTimeoutMs: [400, 420],
      preVote: false,
      checkQuorum: false,
      random: seededRandom(TEST_SEED, 'election timer'),
      maxEntriesPerMessage: 1_000,
      maxBytesPerMessage: 1_000_000,
      maxInflight: 16,
    },
    durable,
    clock.nowMs(),
  )
  const sent: Message[] = []
  const driver = new Driver({
    raft,
    wal,
    clock,
    machine: new StateMachine(),
    requestTimeoutMs: 5_000,
    send(message) {
      sent.push(message)
      const back = { from: 'n2', to: 'n1', term: message.term }
      const reply: Message | null =
        message.type === 'vote'
          ? { ...back, type: 'voteReply', pre: message.pre, granted: true }
          : message.type === 'append'
            ? {
                ...back,
                type: 'appendReply',
                round: message.round,
                accepted: true,
                match: message.prevIndex + message.entries.length,
                conflictIndex: 0,
                conflictTerm: 0,
              }
            : null
      const answer = (): unknown => (voter.isAway ? setTimeout(answer, 1) : driver.receive(reply!))
      if (reply !== null) setImmediate(answer)
    },
    onEvent: () => undefined,
    onSnapshotWanted: () => undefined,
    onSync: () => undefined,
    onDiskFailure: (error) => {
      throw error
    },
    onBug: (error) => {
      throw error
    },
  })
  cleanUps.push(async () => {
    driver.stop()
    await wal.close()
    await rm(dir, { recursive: true, force: true })
  })
  driver.start()
  await until(
    'n1 leads and its no-op is committed',
    () => driver.status().role === 'leader' && driver.status().commit >= 1,
  )
  await until('its disk is idle', () => driver.status().durable === driver.status().last)
  return { driver, sent, voter, clock, failpoints }
}
