import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { CHAIN_MAX_MOST, type SnapshotSettings } from '@shared/raft'
import { decodeManifest, encodeManifest, type Manifest } from '../../../../src-main/raft/node/snapshots/manifest'
import { realHost } from '../../../../src-main/raft/node/host'
import { CorruptSnapshot, writePart } from '../../../../src-main/raft/node/snapshots/part-files'
import { partialDir } from '../../../../src-main/raft/node/snapshots/partial'
import { Snapshotter } from '../../../../src-main/raft/node/snapshots/snapshotter'
import { SnapshotStore } from '../../../../src-main/raft/node/snapshots/store'
import { idOf } from '../../../../src-main/raft/node/snapshots/wire'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import { StateMachine } from '../../../../src-main/raft/node/state/machine'
import type { Membership } from '../../../../src-main/raft/core/types'
import { until } from '../../../until'

const membership: Membership = { voters: ['n1', 'n2', 'n3'], outgoing: [], learners: [] }
const settings: SnapshotSettings = { entries: null, ageMs: null, keptEntries: 2, chainMax: 4 }

let dir: string
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'faultline-snapshots-'))
})
afterEach(() => rm(dir, { recursive: true, force: true }))

async function world(changed: Partial<SnapshotSettings> = {}) {
  const { store, machine: found } = await SnapshotStore.open(dir)
  const machine = found ?? new StateMachine()
  const cuts: number[] = []
  const notes: string[] = []
  const failures: Error[] = []
  const clock = { nowMs: 0 }
  const snapshotter = new Snapshotter({
    store,
    settings: { ...settings, ...changed },
    machine: () => machine,
    meta: (index) => ({ index, term: machine.appliedTerm, membership }),
    nowMs: () => clock.nowMs,
    onMade: () => undefined,
    cut: async (index) => void cuts.push(index),
    onNote: (text) => notes.push(String(text)),
    onFailure: (error) => failures.push(error),
  })
  const put = (key: string, value = 'value'): void => {
    const data = encodeCommand({
      op: 'put',
      key,
      value: Buffer.from(value),
      expect: null,
      session: { client: `c${machine.applied}`, seq: 1 },
    })
    machine.apply({ index: machine.applied + 1, term: 3, type: 'command', data })
  }
  if (found === null) for (let i = 0; i < 10; i++) put(`k${i}`)
  return { store, machine, snapshotter, put, cuts, notes, failures, clock }
}

const parts = async () => (await readdir(join(dir, 'snapshots'))).filter((name) => name.endsWith('.snap'))

describe('snapshots', () => {
  it('are loaded at the start, full ones with their changes, and truncate the log', async () => {
    const { snapshotter, put, cuts } = await world()
    expect(await snapshotter.make()).toEqual({ index: 10, isNew: true, kind: 'full' })
    put('k3', 'newer')
    put('k11')
    expect(await snapshotter.make()).toEqual({ index: 12, isNew: true, kind: 'changes' })
    expect(await snapshotter.make()).toEqual({ index: 12, isNew: false, kind: null })
    expect(cuts).toEqual([10, 12])
    const { store, machine } = await SnapshotStore.open(dir)
    expect(store.manifest).toMatchObject({
      index: 12,
      term: 3,
      membership,
      parts: [
        { kind: 'full', index: 10 },
        { kind: 'changes', index: 12 },
      ],
    })
    expect(Buffer.from(machine!.get('k3')!).toString()).toBe('newer')
    expect(machine!.size.keys).toBe(11)
  })

  it('begin a new chain when the old one is long, and delete its files', async () => {
    const { snapshotter, put } = await world()
    const kinds: unknown[] = []
    for (let i = 0; i < 9; i++) {
      put('k0')
      kinds.push((await snapshotter.make()).kind)
    }
    expect(kinds).toEqual(['full', 'changes', 'changes', 'changes', 'full', 'changes', 'changes', 'changes', 'full'])
    expect((await parts()).length).toBe(1)
  })

  it('begin a new chain when most keys changed', async () => {
    const { snapshotter, put } = await world()
    await snapshotter.make()
    for (let i = 0; i < 6; i++) put(`k${i}`)
    expect((await snapshotter.make()).kind).toBe('full')
  })

  it('begin a new chain and log the reason if a part of the old one is damaged', async () => {
    const { snapshotter, put, notes } = await world()
    await snapshotter.make()
    const [part] = await parts()
    await damage(join(dir, 'snapshots', part!))
    put('k1')
    expect((await snapshotter.make()).kind).toBe('full')
    expect(notes).toEqual([expect.stringContaining('its checksum does not match')])
    expect((await SnapshotStore.open(dir)).machine!.size.keys).toBe(10)
  })

  it('contain every change even if saving the previous one failed', async () => {
    const { snapshotter, put } = await world()
    await snapshotter.make()
    put('k3', 'acknowledged')
    await rename(join(dir, 'snapshots'), join(dir, 'gone'))
    await expect(snapshotter.make()).rejects.toThrow('ENOENT')
    await rename(join(dir, 'gone'), join(dir, 'snapshots'))
    put('k4', 'later')
    await snapshotter.make()
    const { machine } = await SnapshotStore.open(dir)
    expect(['k3', 'k4'].map((key) => Buffer.from(machine!.get(key)!).toString())).toEqual(['acknowledged', 'later'])
  })

  it("hold the same expired sessions as on other nodes if the leader's snapshot arrived late", async () => {
    const { machine, snapshotter, store } = await world()
    const leader = StateMachine.from([machine.capture('full')])
    const writeUntil = (last: number): void => {
      while (machine.applied < last) {
        const index = machine.applied + 1
        const session = { client: `client ${index}`, seq: 1 }
        const data = encodeCommand({
          op: 'put',
          key: `k${index % 100}`,
          value: Buffer.from('v'),
          expect: null,
          session,
        })
        for (const one of [machine, leader]) one.apply({ index, term: 3, type: 'command', data })
      }
    }
    writeUntil(109_990)
    await snapshotter.make()
    writeUntil(110_010) // meanwhile the 100,000th session expires, and a new generation of expired sessions begins
    const parts = [
      {
        file: 'part-110010-00000000.snap',
        kind: 'full' as const,
        index: 110_010,
        ...(await writePart(realHost(), join(dir, 'received'), leader.capture('full'))),
      },
    ]
    const manifest = { index: 110_010, term: 3, membership, parts }
    const folder = partialDir(store.incomingDir, idOf(manifest))
    await mkdir(folder, { recursive: true })
    await rename(join(dir, 'received'), join(folder, parts[0]!.file))
    await store.install(manifest) // this node has applied all of it already, and keeps its own state
    writeUntil(110_020)
    await snapshotter.make()
    const { machine: restored } = await SnapshotStore.open(dir)
    expect(restored!.applied).toBe(110_020)
    expect(restored!.capture('full').sessions.dropped).toEqual(machine.capture('full').sessions.dropped)
  })

  it('leave no partial file if writing fails', async () => {
    const { machine } = await world()
    const capture = machine.capture('full')
    const failing = { ...capture, sessions: { ...capture.sessions, dropped: ['x'.repeat(256)] } } // its length doesn't fit into one byte
    const path = join(dir, 'part')
    await expect(writePart(realHost(), path, failing)).rejects.toThrow(RangeError)
    await expect(readFile(path)).rejects.toThrow('ENOENT')
  })

  it('stop the node at the start if one of their bytes is damaged', async () => {
    const { snapshotter, put } = await world()
    await snapshotter.make()
    put('k1')
    await snapshotter.make()
    for (const name of await readdir(join(dir, 'snapshots'))) {
      const path = join(dir, 'snapshots', name)
      const whole = await readFile(path)
      await damage(path)
      await expect(SnapshotStore.open(dir)).rejects.toThrow(CorruptSnapshot)
      await writeFile(path, whole.subarray(0, -1))
      if (name.endsWith('.snap')) await expect(SnapshotStore.open(dir)).rejects.toThrow(`${name}: it has`)
      await writeFile(path, whole)
    }
    await SnapshotStore.open(dir)
  })

  it('are made after enough entries, or when the last one is old and entries were applied since', async () => {
    for (const [setting, make] of [
      [{ entries: 12 }, ({ put }: World) => (put('a'), put('b'))],
      [{ ageMs: 1_000 }, ({ clock }: World) => (clock.nowMs = 1_000)],
    ] as const) {
      const here = await world(setting)
      here.snapshotter.check()
      expect(here.store.manifest).toBeNull()
      make(here)
      here.snapshotter.check()
      await until('a snapshot is made', () => here.cuts.length === 1)
      await here.snapshotter.stop()
      expect(here.failures).toEqual([])
      await rm(join(dir, 'snapshots'), { recursive: true })
    }
  })

  it('without a manifest are deleted: a crash left them', async () => {
    const { snapshotter } = await world()
    await snapshotter.make()
    await writeFile(join(dir, 'snapshots', 'part-99-00000000.snap'), 'half a part')
    await writeFile(join(dir, 'snapshots', 'manifest.json.new'), 'half a manifest')
    const { store } = await SnapshotStore.open(dir)
    expect(store.manifest!.index).toBe(10)
    expect((await parts()).length).toBe(1)
  })

  it('keep their files while these are read', async () => {
    const { store, snapshotter, put } = await world({ chainMax: 1 })
    await snapshotter.make()
    const pinned = store.pin()!
    put('k1')
    await snapshotter.make()
    expect((await parts()).length).toBe(2)
    store.unpin(pinned)
    put('k1')
    await snapshotter.make()
    expect((await parts()).length).toBe(1)
  })
})

describe('a received snapshot', () => {
  it('is installed if it matches its manifest, and not if it is damaged', async () => {
    const { snapshotter, store } = await world()
    await snapshotter.make()
    const manifest = store.manifest!
    const other = await mkdtemp(join(tmpdir(), 'faultline-snapshots-'))
    try {
      const { store: receiver } = await SnapshotStore.open(other)
      const arrives = async (as: Manifest): Promise<string> => {
        const incoming = join(partialDir(receiver.incomingDir, idOf(as)), manifest.parts[0]!.file)
        await cp(join(dir, 'snapshots', manifest.parts[0]!.file), incoming)
        return incoming
      }
      await damage(await arrives(manifest))
      await expect(receiver.install(manifest)).rejects.toThrow(CorruptSnapshot)
      expect(receiver.manifest).toBeNull()
      const wrong = { ...manifest, index: 11 }
      await arrives(wrong)
      await expect(receiver.install(wrong)).rejects.toThrow('its parts end at entry 10, but the manifest says 11')
      await arrives(manifest)
      expect((await receiver.install(manifest)).applied).toBe(10)
      const again = await SnapshotStore.open(other)
      expect(again.store.manifest).toEqual(manifest)
      expect(again.machine!.size.keys).toBe(10)
    } finally {
      await rm(other, { recursive: true, force: true })
    }
  })
})

describe('a manifest', () => {
  const manifest = {
    index: 5,
    term: 2,
    membership,
    parts: [{ file: 'part-5-0123abcd.snap', kind: 'full' as const, index: 5, bytes: 10, crc: 7 }],
  }
  it('is decoded as it was encoded', () => expect(decodeManifest(encodeManifest(manifest))).toEqual(manifest))

  it('may have one part more than the longest chain that a node begins to extend', () => {
    const part = manifest.parts[0]!
    const parts = Array.from({ length: CHAIN_MAX_MOST + 1 }, (_, i) => ({
      ...part,
      file: `part-${i}-00000000.snap`,
      kind: i === 0 ? ('full' as const) : ('changes' as const),
    }))
    expect(decodeManifest(encodeManifest({ ...manifest, parts }))).toEqual({ ...manifest, parts })
  })
  it('is rejected if any byte is changed', () => {
    const bytes = encodeManifest(manifest)
    for (let at = 0; at < bytes.length - 1; at++) {
      const damaged = Buffer.from(bytes)
      damaged[at] = damaged[at]! ^ 1
      expect(typeof decodeManifest(damaged)).toBe('string')
    }
  })
  it('is rejected if it names a file outside its folder, begins with changes, or has a negative size', () => {
    const [part] = manifest.parts
    for (const wrong of [
      { ...part!, file: '../../etc/passwd' },
      { ...part!, kind: 'changes' as const },
      { ...part!, bytes: -1 },
    ]) {
      expect(decodeManifest(encodeManifest({ ...manifest, parts: [wrong] }))).toBe('it lacks required fields')
    }
  })
})

type World = Awaited<ReturnType<typeof world>>

async function damage(path: string): Promise<void> {
  const bytes = await readFile(path)
  const at = Math.floor(bytes.length / 2)
  bytes[at] = bytes[at]! ^ 1
  await writeFile(path, bytes)
}
