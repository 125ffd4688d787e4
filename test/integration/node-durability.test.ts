import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { encodeCommand } from '../../src-main/raft/node/state/command'
import { encodeBatch, encodeFileHeader } from '../../src-main/raft/node/storage/record'
import type { Entry } from '../../src-main/raft/core/types'
import { type NodeProcesses, TOKEN } from './node/processes'
import { nodeSuite } from './node/suite'
import { until } from '../until'

const { prepared, started } = nodeSuite()

describe('a log', () => {
  const logPath = (cluster: NodeProcesses) => join(cluster.config('n1').dir, 'wal-00000001.log')

  it('is replayed behind a /healthz that says 503, and a face that answers nothing else', async () => {
    const cluster = await prepared(1)
    await mkdir(cluster.config('n1').dir)
    await writeFile(logPath(cluster), longLog(300_000))
    cluster.start()
    const seen: number[] = []
    await until('the node is healthy', async () => {
      const [health, get, put] = await Promise.all([
        cluster.request('n1', 'GET', '/healthz').catch(() => null),
        cluster.request('n1', 'GET', '/kv/a?consistency=local').catch(() => null),
        cluster.request('n1', 'PUT', '/kv/a', 'x').catch(() => null),
      ])
      if (health?.status === 503) expect([get?.status, put?.status]).not.toContain(200)
      if (health !== null && health.status !== seen.at(-1)) seen.push(health.status)
      return health?.status === 200
    })
    expect(seen).toEqual([503, 200])
    await cluster.leader()
    expect((await cluster.request('n1', 'GET', '/status')).body.commit).toBeGreaterThan(300_000)
  })

  it("that can't be written ends the node with 74 at once, and what was acknowledged is there afterwards", async () => {
    const cluster = await prepared(1)
    cluster.start(['n1'], 64)
    await cluster.leader()
    let acknowledged = 0
    await until('a write meets the end of the disk', async () => {
      const answer = await cluster.request('n1', 'POST', '/kv/a/append', 'x'.repeat(1_000)).catch(() => null)
      if (answer?.status === 200) acknowledged++
      return answer === null
    })
    expect(await cluster.node('n1').ended).toEqual({ code: 74, signal: null })
    const message: unknown = expect.stringMatching(/wal-00000001.log: write of batch \d+ at offset \d+ failed: .*EFBIG/)
    expect(cluster.node('n1').reports.at(-1)).toMatchObject({ type: 'fatal', message })
    cluster.start()
    await cluster.leader()
    expect(acknowledged).toBeGreaterThan(10)
    const { length } = (await cluster.request('n1', 'GET', '/kv/a')).body.value as string
    expect(length).toBeGreaterThanOrEqual(acknowledged * 1_000)
  })

  it('damaged in the middle ends the node with 65, naming file and offset', async () => {
    const cluster = await started(1)
    await cluster.leader()
    for (let i = 0; i < 5; i++) await cluster.request('n1', 'PUT', '/kv/a', `value ${i}`)
    await cluster.killAll()
    const bytes = await readFile(logPath(cluster))
    const at = bytes.indexOf('value 1')
    bytes[at] = bytes[at]! ^ 1
    await writeFile(logPath(cluster), bytes)
    cluster.start()
    expect((await cluster.node('n1').ended).code).toBe(65)
    const message: unknown = expect.stringMatching(/wal-00000001.log: a damaged record.* at offset \d+/)
    expect(cluster.node('n1').reports.at(-1)).toMatchObject({ type: 'fatal', message })
  })

  it('with a torn tail is cut, which is reported, and the node goes on', async () => {
    const cluster = await started(1)
    await cluster.leader()
    await cluster.request('n1', 'PUT', '/kv/a', 'kept')
    await cluster.killAll()
    await writeFile(logPath(cluster), Buffer.alloc(77, 'torn'), { flag: 'a' })
    cluster.start()
    await cluster.leader()
    expect((await cluster.request('n1', 'GET', '/kv/a')).body.value).toBe('kept')
    expect(cluster.node('n1').reports).toContainEqual({
      type: 'event',
      event: expect.objectContaining({
        kind: 'note',
        level: 'warning',
        text: expect.stringMatching(/\d+ bytes that were never synced/),
      }),
    })
  })
})

/** Returns a log of `entries` puts, in batches of a thousand. */
function longLog(entries: number): Buffer {
  const data = encodeCommand({ op: 'put', key: 'k', value: Buffer.from('some value'), expect: null, session: null })
  const parts = [encodeFileHeader({ segment: 1, salt: 1, previousBatches: 0, previousIndex: 0, previousTerm: 0 })]
  for (let first = 1, batch = 1; first <= entries; first += 1_000, batch++) {
    const some = Array.from({ length: 1_000 }, (_, i): Entry => ({ index: first + i, term: 1, type: 'command', data }))
    parts.push(encodeBatch({ term: 1, vote: 'n1' }, some, batch, 1)!)
  }
  return Buffer.concat(parts)
}

it('a voter that lost its data stops and says what to do; removed and added again, it has all data', async () => {
  const cluster = await started(3)
  const leader = await cluster.leader()
  const id = cluster.ids.find((other) => other !== leader)!
  const change = (body: object) =>
    cluster.request(leader, 'POST', '/admin/members', JSON.stringify(body), { authorization: `Bearer ${TOKEN}` })
  const statusOf = async (node: string) => (await cluster.request(node, 'GET', '/status')).body
  expect((await cluster.request(leader, 'PUT', '/kv/a', 'kept')).status).toBe(200)
  await until(
    `${id} has it`,
    async () => (await cluster.request(id, 'GET', '/kv/a?consistency=local')).body.value === 'kept',
  )
  cluster.kill(id, 'SIGKILL')
  await cluster.node(id).ended
  await rm(cluster.config(id).dir, { recursive: true })

  cluster.start([id])
  expect((await cluster.node(id).ended).code).toBe(65)
  const message: unknown = expect.stringMatching(
    /log ends at entry 0, but it had confirmed entries up to \d+.*Remove n\d from the cluster/,
  )
  expect(cluster.node(id).reports.at(-1)).toMatchObject({ type: 'fatal', message })

  await until(`${id} is removed`, async () => (await change({ remove: id })).status === 200)
  await until('that is committed', async () => ((await statusOf(leader)).voters as string[]).length === 2)
  cluster.start([id])
  await cluster.serves(id)
  await until(`${id} may be added`, async () => (await change({ add: id })).status === 200)
  await until(`${id} votes again`, async () => ((await statusOf(leader)).voters as string[]).length === 3)
  await until(
    `${id} has everything`,
    async () => (await cluster.request(id, 'GET', '/kv/a?consistency=local')).body.value === 'kept',
  )
})
