/** One damaged or missing file, or a full disk, must not block a node for ever. Whole nodes in virtual time. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readForcedMembers, saveForcedMembers } from '../../../../src-main/raft/node/start-state'
import { SimulatedNodes } from '../../../../src-main/raft/sim/nodes'

/** Two nodes with a snapshot each, and n3, which needs one because the log no longer begins at entry 1. */
async function withSnapshots(valueBytes = 1_000): Promise<{ nodes: SimulatedNodes; leader: string }> {
  const nodes = new SimulatedNodes({ raft: { snapshot: { entries: null, keptEntries: 0 } } })
  nodes.start('n1', 'n2')
  const leader = await nodes.leader()
  for (let i = 0; i < 60; i++) await nodes.put(leader, `k${i}`, 'v'.repeat(valueBytes))
  for (const id of ['n1', 'n2']) await nodes.snapshot(id)
  return { nodes, leader }
}

const partOf = (nodes: SimulatedNodes, id: string) => nodes.disk(id).find('.snap')[0]!

it.each<[string, (nodes: SimulatedNodes, leader: string) => void]>([
  ['has a flipped byte', (nodes, leader) => void (partOf(nodes, leader).content[20_000]! ^= 1)],
  ['is missing', (nodes, leader) => nodes.disk(leader).lose(partOf(nodes, leader).path)],
  [
    'is on a bad sector',
    (nodes, leader) => {
      const { path } = partOf(nodes, leader)
      nodes.disk(leader).beforeEach = (operation, at) => {
        if (operation === 'read' && at === path) throw new Error('EIO: i/o error, read')
      }
    },
  ],
])("a new follower gets a snapshot although the leader's %s", async (_, damage) => {
  const { nodes, leader } = await withSnapshots()
  damage(nodes, leader)
  nodes.start('n3')
  await nodes.until(
    'n3 has everything',
    () => nodes.isServing('n3') && nodes.status('n3').applied === nodes.status(leader).last,
    10_000,
  )
  expect(nodes.failures).toEqual([])
  nodes.crash(leader) // the snapshot on its disk is whole again
  nodes.start(leader)
  await nodes.settled()
  expect(nodes.failures).toEqual([])
})

it("a new follower gets a snapshot although the leader's is damaged and so small that it fits into one message", async () => {
  const { nodes, leader } = await withSnapshots(10)
  const { content } = partOf(nodes, leader)
  content[content.length - 1]! ^= 1
  nodes.start('n3')
  await nodes.until(
    'n3 has everything',
    () => nodes.isServing('n3') && nodes.status('n3').applied === nodes.status(leader).last,
    10_000,
  )
})

it("an operator's snapshot replaces a damaged one although nothing was written since", async () => {
  const { nodes, leader } = await withSnapshots()
  expect(await nodes.snapshot(leader)).toMatchObject({ isNew: false })
  partOf(nodes, leader).content[20_000]! ^= 1
  expect(await nodes.snapshot(leader)).toMatchObject({ isNew: true, kind: 'full' })
  expect(await nodes.snapshot(leader)).toMatchObject({ isNew: false })
})

it.each(['manifest.json.new', 'snapshots'])(
  'a snapshot that fails at %s leaves no part on the disk, and the node can start again',
  async (name) => {
    const { nodes, leader } = await withSnapshots()
    await nodes.put(leader, 'k0', 'x'.repeat(50_000))
    const disk = nodes.disk(leader)
    const usedBytes = disk.find('.snap').reduce((sum, { content }) => sum + content.length, 0)
    let isFull = true
    disk.beforeEach = (operation, path) => {
      if (isFull && operation === (name === 'snapshots' ? 'sync' : 'write') && path.endsWith(name))
        throw new Error('ENOSPC: no space left on device')
    }
    await expect(nodes.snapshot(leader)).rejects.toThrow('ENOSPC')
    isFull = false
    expect(disk.find('.snap').reduce((sum, { content }) => sum + content.length, 0)).toBe(usedBytes)
    nodes.kill(leader)
    nodes.start(leader)
    await nodes.settled()
    expect(nodes.failures).toEqual([])
  },
)

it('a snapshot whose last sync fails keeps its parts, also when the next one fails', async () => {
  const { nodes, leader } = await withSnapshots()
  await nodes.put(leader, 'k0', 'newer')
  const disk = nodes.disk(leader)
  let isRenamed = false
  disk.beforeEach = (operation, path) => {
    if (operation === 'rename') isRenamed = true
    else if (operation === 'sync' && isRenamed && path.endsWith('snapshots')) throw new Error('EIO: i/o error, fsync')
  }
  await expect(nodes.snapshot(leader)).rejects.toThrow('EIO')
  disk.beforeEach = (operation, path) => {
    if (operation === 'write' && path.endsWith('.new')) throw new Error('ENOSPC: no space left on device')
  }
  await nodes.put(leader, 'k1', 'newest')
  await expect(nodes.snapshot(leader)).rejects.toThrow('ENOSPC')
  disk.beforeEach = () => undefined
  nodes.kill(leader)
  nodes.start(leader)
  await nodes.settled()
  expect(nodes.failures).toEqual([])
})

it('a damaged file with forced members is named, and forcing the members again replaces it', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'faultline-forced-'))
  try {
    await saveForcedMembers(dir, { id: 'first', voters: ['n1'] }, 4)
    await writeFile(join(dir, 'forced-members.json'), '{"id":"fir')
    await expect(readForcedMembers(dir)).rejects.toThrow(/forced-members.json is damaged. Force the members again/)
    expect(await saveForcedMembers(dir, { id: 'second', voters: ['n1', 'n2'] }, 5)).toEqual({
      id: 'second',
      term: 1_005,
      voters: ['n1', 'n2'],
    })
    expect(await readForcedMembers(dir)).toMatchObject({ id: 'second' })
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
})
