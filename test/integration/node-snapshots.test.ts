import { readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type NodeProcesses, TOKEN } from './node/processes'
import { nodeSuite } from './node/suite'
import { until } from '../until'

const { prepared } = nodeSuite()

const statusOf = async (cluster: NodeProcesses, id: string) => (await cluster.request(id, 'GET', '/status')).body

async function write(
  cluster: NodeProcesses,
  leader: string,
  from: number,
  to: number,
  value: (i: number) => string,
): Promise<void> {
  const lanes = Array.from({ length: 8 }, async (_, lane) => {
    for (let i = from + lane; i <= to; i += 8) {
      const { status } = await cluster.request(leader, 'PUT', `/kv/k${i}`, value(i))
      if (status !== 200) throw new Error(`PUT k${i}: ${status}`)
    }
  })
  await Promise.all(lanes)
}

describe('a node with snapshots', () => {
  const snapshot = { entries: 50, keptEntries: 10, chainMax: 3 }

  it('cuts its log, and comes back from snapshot and log with every write and session', async () => {
    const cluster = await prepared(1, { snapshot })
    cluster.start()
    await cluster.leader()
    const session = (seq: number) => ({ 'faultline-client': 'c1', 'faultline-seq': String(seq) })
    const first = await cluster.request('n1', 'POST', '/kv/log/append', 'x', session(1))
    for (let round = 0; round < 4; round++) await write(cluster, 'n1', round * 60, round * 60 + 59, (i) => `value ${i}`)
    // A snapshot shows in the status before the log is cut behind it, and the next one may already be due.
    const isCut = async (): Promise<boolean> => {
      const { first: firstIndex, snapshot: at } = await statusOf(cluster, 'n1')
      return (at as number) > 150 && firstIndex === (at as number) - 9
    }
    await until('the log is cut', isCut)
    const before = await statusOf(cluster, 'n1')
    await cluster.killAll()
    cluster.start()
    await cluster.leader()
    const after = await statusOf(cluster, 'n1')
    expect(after.snapshot).toBeGreaterThanOrEqual(before.snapshot as number)
    expect(after.commit).toBeGreaterThanOrEqual(before.commit as number)
    expect(after.first).toBeLessThanOrEqual((after.snapshot as number) - 9) // the entries for slow followers are restored
    await until('the log keeps no more than these', isCut)
    for (const i of [0, 59, 60, 239])
      expect((await cluster.request('n1', 'GET', `/kv/k${i}`)).body.value).toBe(`value ${i}`)
    expect((await cluster.request('n1', 'POST', '/kv/log/append', 'x', session(1))).body).toEqual(first.body)
    expect((await cluster.request('n1', 'POST', '/kv/log/append', 'y', session(2))).body.prior).toBe('x')
  })

  it('still has every acknowledged write after a snapshot failed, the next one succeeded, and the node was killed', async () => {
    const cluster = await prepared(1, { snapshot: { entries: null, keptEntries: 0 } })
    cluster.start()
    await cluster.leader()
    const dir = join(cluster.config('n1').dir, 'snapshots')
    const snapshot = async () =>
      (await cluster.request('n1', 'POST', '/admin/snapshot', '', { authorization: `Bearer ${TOKEN}` })).status
    await write(cluster, 'n1', 1, 10, () => 'old')
    expect(await snapshot()).toBe(200)
    await write(cluster, 'n1', 7, 7, () => 'new')
    await rename(dir, `${dir}-gone`)
    expect(await snapshot()).toBe(500)
    await rename(`${dir}-gone`, dir)
    await write(cluster, 'n1', 8, 8, () => 'newer')
    expect(await snapshot()).toBe(200)
    await cluster.killAll()
    cluster.start()
    await cluster.leader()
    for (const [key, value] of [
      ['k7', 'new'],
      ['k8', 'newer'],
    ])
      expect((await cluster.request('n1', 'GET', `/kv/${key}`)).body.value).toBe(value)
  })

  it('with a damaged snapshot ends with 65 and names the file', async () => {
    const cluster = await prepared(1, { snapshot: { entries: 20 } })
    cluster.start()
    await cluster.leader()
    await write(cluster, 'n1', 1, 60, (i) => `value ${i}`)
    await until('a snapshot is there', async () => (await statusOf(cluster, 'n1')).snapshot !== 0)
    await cluster.killAll()
    const dir = join(cluster.config('n1').dir, 'snapshots')
    // damages all snapshots: an old one may still exist, and is never read
    for (const part of (await readdir(dir)).filter((name) => name.endsWith('.snap'))) {
      const bytes = await readFile(join(dir, part))
      bytes[bytes.length >> 1]! ^= 1
      await writeFile(join(dir, part), bytes)
    }
    cluster.start()
    expect((await cluster.node('n1').ended).code).toBe(65)
    expect(cluster.node('n1').reports.at(-1)).toMatchObject({
      type: 'fatal',
      message: expect.stringMatching(/\.snap: its checksum does not match/),
    })
  })
})
