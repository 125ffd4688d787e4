/** Memory and files of a node have a bound in bytes, not only in entries. */
import { expect, it } from 'vitest'
import { HeldMessages } from '../../../../src-main/raft/node/driver'
import { decodeMessage, encodeMessage } from '../../../../src-main/raft/node/peers/message'
import { PendingWrites, QUEUED_BYTES_MAX } from '../../../../src-main/raft/node/pending-writes'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../../src-main/raft/node/state/machine'
import { BLOCK_BYTES } from '../../../../src-main/raft/node/state/own-memory'
import { decodePart, encodePart } from '../../../../src-main/raft/node/state/part'
import { ANSWER_BYTES_MAX } from '../../../../src-main/raft/node/state/sessions'
import type { Entry, Message } from '../../../../src-main/raft/core/types'
import { SimulatedNodes } from '../../../../src-main/raft/sim/nodes'

const MIB = 1024 * 1024
const commandOf = (key: string, value: Buffer, client: string | null = null): Buffer =>
  encodeCommand({ op: 'put', key, value, expect: null, session: client === null ? null : { client, seq: 1 } })

it('the log stays short although one key is overwritten with large values', async () => {
  const nodes = new SimulatedNodes({ ids: ['n1'] })
  nodes.start()
  const leader = await nodes.leader()
  const value = Buffer.alloc(MIB / 4, 'x')
  for (let i = 0; i < 100; i++) {
    expect(await nodes.put(leader, 'k', value)).toMatchObject({ kind: 'done' })
    await nodes.pass(5)
  }
  await nodes.settled()
  const logBytes = (): number => (nodes.status('n1').last - nodes.status('n1').first + 1) * value.length
  expect(logBytes()).toBeLessThan(18 * MIB)
  nodes.crash('n1')
  nodes.start()
  await nodes.settled()
  expect(logBytes(), 'after a restart').toBeLessThan(18 * MIB)
})

it('a small value does not keep the frame in memory with which it arrived, nor the snapshot from which it was read', () => {
  const machine = new StateMachine()
  const put = (index: number, key: string, bytes: number): Entry => ({
    index,
    term: 1,
    type: 'command',
    data: commandOf(key, Buffer.alloc(bytes, 'x')),
  })
  const entries = [put(1, 'small', 100), put(2, 'large', 60_000)]
  const frame = encodeMessage(
    { type: 'append', from: 'n1', to: 'n2', term: 1, prevIndex: 0, prevTerm: 0, commit: 0, round: 1, entries },
    0,
  )
  const message = decodeMessage(frame, 0, 'n1', 'n2')
  if (message?.type !== 'append') throw new Error('not an append')
  for (const entry of message.entries) machine.apply(entry)
  machine.apply({
    index: 3,
    term: 1,
    type: 'command',
    data: encodeCommand({ op: 'append', key: 'small', value: Buffer.from('x'), expect: null, session: null }),
  })
  const part = decodePart(Buffer.concat([...encodePart(machine.capture('full'))]))
  if (typeof part === 'string') throw new Error(part)
  for (const state of [machine, StateMachine.from([part])]) {
    expect(state.get('small')!.byteLength).toBe(101)
    expect(state.get('small')!.buffer.byteLength).toBeLessThanOrEqual(BLOCK_BYTES)
  }
})

it('stored answers have a bound in bytes: the least recently used sessions are dropped, equally on each node', () => {
  const machine = new StateMachine()
  const value = Buffer.alloc(MIB, 'x')
  const write = (index: number, client: string) =>
    machine.apply({ index, term: 1, type: 'command', data: commandOf('k', value, client) })
  const clients = ANSWER_BYTES_MAX / MIB + 20
  for (let i = 1; i <= clients; i++) write(i, `c${i}`)
  const { sessions } = machine.capture('full')
  expect(sessions.used.length).toBe(ANSWER_BYTES_MAX / MIB)
  expect(write(clients + 1, 'c1')).toEqual({ kind: 'session-expired' })
  expect(write(clients + 2, `c${clients}`)).toMatchObject({ kind: 'done', index: clients })
})

it('messages that wait for a disk that hangs have a bound', () => {
  const held = new HeldMessages()
  const message = (term: number): Message => ({
    type: 'voteReply',
    from: 'n1',
    to: 'n2',
    term,
    pre: false,
    granted: true,
  })
  for (let term = 1; term <= 5_000; term++) held.hold(1, [message(term)])
  const sent: number[] = []
  held.release(1, 0, ({ term }) => void sent.push(term))
  expect([sent.length, sent.at(-1)]).toEqual([1_000, 5_000])
})

it('writes that wait for the disk have a bound in bytes', () => {
  const writes = new PendingWrites(1_000)
  const answers: string[] = []
  for (let i = 0; i < 100; i++) writes.add(Buffer.alloc(MIB), ({ kind }) => void answers.push(kind), 0)
  expect(writes.size).toBe(QUEUED_BYTES_MAX / MIB)
  expect(new Set(answers)).toEqual(new Set(['overloaded']))
})
