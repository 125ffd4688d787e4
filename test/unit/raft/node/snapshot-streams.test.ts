import { createHash } from 'node:crypto'
import { cp, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { partialDir } from '../../../../src-main/raft/node/snapshots/partial'
import { SnapshotStore } from '../../../../src-main/raft/node/snapshots/store'
import { SnapshotStreams } from '../../../../src-main/raft/node/snapshots/streams'
import { encodeSnapshotFrame, idOf, type SnapshotFrame } from '../../../../src-main/raft/node/snapshots/wire'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../../src-main/raft/node/state/machine'
import { until } from '../../../until'

const TERM = 3

let dir: string
const open: { stop(): unknown }[] = []
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'faultline-streams-'))
})
afterEach(async () => {
  vi.useRealTimers()
  for (const item of open.splice(0)) await item.stop()
  await rm(dir, { recursive: true, force: true })
})

/** Returns whether a link delivers the frame. */
type Pass = (frame: SnapshotFrame, from: string) => boolean

/** A leader with a snapshot in two parts, and followers, linked in memory. */
async function cluster(followers: string[], pass: Pass = () => true, keys = 100) {
  const nodes = new Map<string, SnapshotStreams>()
  const notes: string[] = []
  const installed = new Map<string, StateMachine>()
  const done: string[] = []
  const givenUp: string[] = []
  const known = new Map<string, number>()
  const frames: { from: string; to: string; frame: SnapshotFrame }[] = []
  /** Starts or restarts a node. Only its folder survives a restart. */
  const add = async (id: string): Promise<SnapshotStore> => {
    await nodes.get(id)?.stop()
    const { store } = await SnapshotStore.open(join(dir, id))
    const streams = new SnapshotStreams({
      store,
      nowMs: () => performance.now(),
      term: () => TERM,
      known: () => known.get(id) ?? 0,
      send: (to, frame) => {
        frames.push({ from: id, to, frame })
        const bytes = encodeSnapshotFrame(frame, 0)
        if (pass(frame, id)) setImmediate(() => nodes.get(to)!.handleFrame(id, bytes, 0))
      },
      onInstalled: (_manifest, machine) => installed.set(id, machine),
      onDone: (to) => done.push(to),
      repair: async () => undefined,
      onGivenUp: (to) => {
        givenUp.push(to)
        streams.start(to, 1) // like the core, with its next heartbeat
      },
      onNote: (text) => notes.push(String(text)),
      onFailure: (error) => notes.push(`failed: ${error.message}`),
    })
    nodes.set(id, streams)
    open.push(streams)
    return store
  }
  const store = await add('leader')
  for (const id of followers) await add(id)
  const machine = new StateMachine()
  const membership = { voters: ['leader', ...followers], outgoing: [], learners: [] }
  const write = (key: string): void => {
    const data = encodeCommand({ op: 'put', key, value: Buffer.alloc(2_000, key), expect: null, session: null })
    machine.apply({ index: machine.applied + 1, term: 2, type: 'command', data })
  }
  for (let i = 0; i < keys; i++) write(`k${i}`)
  await store.save(machine.capture('full'), { index: machine.applied, term: 2, membership })
  write('newest')
  await store.save(machine.capture('changes'), { index: machine.applied, term: 2, membership })
  return { add, store, leader: nodes.get('leader')!, machine, write, installed, notes, done, givenUp, frames, known }
}

const chunksTo = (frames: { to: string; frame: SnapshotFrame }[], id: string) =>
  frames.flatMap(({ to, frame }) => (to === id && frame.type === 'chunk' ? [frame] : []))

describe('a snapshot transfer', () => {
  it('sends each byte once, in small chunks', async () => {
    const { leader, installed, frames, machine, store } = await cluster(['n2'])
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }) // on a busy machine, the leader would repeat what it sent to a slow receiver
    leader.start('n2', 1)
    leader.start('n2', 1) // a second request during the transfer has no effect
    while (leader.sending().length > 0) await new Promise((resolve) => setImmediate(resolve))
    expect(digest(installed.get('n2')!)).toBe(digest(machine))
    const chunks = chunksTo(frames, 'n2')
    expect(chunks.reduce((sum, { data }) => sum + data.length, 0)).toBe(
      store.manifest!.parts.reduce((sum, { bytes }) => sum + bytes, 0),
    )
    expect(Math.max(...chunks.map(({ data }) => data.length))).toBeLessThanOrEqual(16 * 1024)
  })

  it('is followed by a newer snapshot if the log was truncated further in the meantime', async () => {
    const { leader, installed, machine, store, write, done } = await cluster(['n2'])
    leader.start('n2', 1)
    const { term, membership } = store.manifest!
    write('meanwhile')
    await store.save(machine.capture('changes'), { index: machine.applied, term, membership })
    leader.start('n2', machine.applied) // the core asks again while the first snapshot is still being sent
    await until('n2 has the newer snapshot', () => installed.get('n2')?.applied === machine.applied)
    await until('the transfer ends', () => leader.sending().length === 0)
    expect(digest(installed.get('n2')!)).toBe(digest(machine))
    expect(done, 'only the last transfer ends the wait').toEqual(['n2'])
  })

  it('installs a snapshot that was complete before its receiver restarted', async () => {
    const { add, leader, installed, store } = await cluster(['n2'])
    const folder = partialDir((await add('n2')).incomingDir, idOf(store.manifest!))
    for (const { file } of store.manifest!.parts) await cp(join(store.dir, file), join(folder, file))
    leader.start('n2', 1)
    await until('the transfer ends', () => leader.sending().length === 0)
    expect(installed.has('n2')).toBe(true)
  })

  it('restarts if the partial file is damaged, and deletes other partial files', async () => {
    const { add, leader, installed, notes, store, machine } = await cluster(['n2'])
    const { incomingDir } = await add('n2')
    const folder = partialDir(incomingDir, idOf(store.manifest!))
    await mkdir(join(incomingDir, '999-00000000'), { recursive: true })
    await mkdir(folder)
    await writeFile(join(folder, store.manifest!.parts[0]!.file), Buffer.alloc(20_000))
    leader.start('n2', 1)
    await until('n2 has the snapshot', () => installed.has('n2'))
    expect(digest(installed.get('n2')!)).toBe(digest(machine))
    expect(notes.filter((text) => text.includes('its checksum does not match')).length).toBe(1)
    await until('partial files are deleted', async () => (await readdir(incomingDir)).length === 0)
  })

  it('leaves no partial file of an older snapshot after a restart', async () => {
    const { add, leader, installed, store } = await cluster(['n2'])
    leader.start('n2', 1)
    await until('the transfer ends', () => leader.sending().length === 0 && installed.has('n2'))
    const { incomingDir } = store
    for (const name of ['5-0000abcd', `${store.manifest!.index}-0000abcd`, 'whatever', '999-0000abcd'])
      await mkdir(join(incomingDir, name), { recursive: true })
    await add('leader')
    expect(await readdir(incomingDir)).toEqual(['999-0000abcd'])
  })

  it('to one follower does not wait for another one', async () => {
    let isN3Silent = true
    const { leader, installed } = await cluster(
      ['n2', 'n3'],
      ({ type }, from) => !(isN3Silent && from === 'n3' && type === 'ack'),
    )
    leader.start('n3', 1)
    leader.start('n2', 1)
    await until('n2 has the snapshot', () => installed.has('n2'))
    expect(leader.sending()).toContain('n3')
    isN3Silent = false
    await until('n3 has the snapshot', () => installed.has('n3'))
  })

  it('never has more than its window of unacknowledged chunks', async () => {
    const { leader, frames } = await cluster(['n2'], ({ type }) => type !== 'ack' || acks++ < 3, 2_000)
    let acks = 0
    leader.start('n2', 1)
    await until('three acknowledgements are sent', () => acks >= 3)
    const before = chunksTo(frames, 'n2').length
    await until('the leader offers it again', () => frames.filter(({ frame }) => frame.type === 'offer').length > 1)
    expect(chunksTo(frames, 'n2').length - before).toBeLessThanOrEqual(64)
  })

  it('sends nothing to a follower that has all entries', async () => {
    const { leader, known, frames, installed, machine } = await cluster(['n2'])
    known.set('n2', machine.applied)
    leader.start('n2', 1)
    await until('the transfer ends', () => leader.sending().length === 0)
    expect(chunksTo(frames, 'n2')).toEqual([])
    expect(installed.size).toBe(0)
  })

  it('ends when the leader steps down', async () => {
    const { leader, frames } = await cluster(['n2'], ({ type }) => type !== 'ack')
    leader.start('n2', 1)
    await until('the transfer begins', () => frames.length > 0)
    leader.stopSending()
    expect(leader.sending()).toEqual([])
  })
})

function digest(machine: StateMachine): string {
  const hash = createHash('sha256')
  for (const [key, value] of machine.capture('full').keys) hash.update(key).update(value ?? 'gone')
  return hash.digest('hex')
}
