import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { UpLine } from '../../../src-main/run/up'
import { Sandbox, isServed, kill, request, type RunningCommand } from './command-line'
import { NOTHING } from './mid-run'
import { until } from '../../until'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

async function leaderOf(line: UpLine, among = line.nodes): Promise<UpLine['nodes'][number]> {
  let leader: UpLine['nodes'][number] | undefined
  await until('one node leads', async () => {
    const roles = await Promise.all(
      among.map(async (node) => ({ node, status: (await request('GET', `${node.http}/status`)).body })),
    )
    leader = roles
      .filter(({ status }) => status.role === 'leader')
      .sort((a, b) => Number(b.status.term) - Number(a.status.term))[0]?.node
    return leader !== undefined
  })
  return leader!
}

describe('up', () => {
  let going: RunningCommand
  let line: UpLine
  beforeAll(async () => {
    ;({ going, line } = await sandbox.up('--nodes', '3'))
  })

  it('prints one line, and serves over the proxies', async () => {
    expect(line.nodes.map((node) => node.id)).toEqual(['n1', 'n2', 'n3'])
    expect(line.pid).toBe(going.pid)
    const leader = await leaderOf(line)
    expect(await request('PUT', `${leader.client}/kv/k`, 'v')).toMatchObject({ status: 200, body: { prior: null } })
    expect(await request('GET', `${leader.client}/kv/k`)).toMatchObject({ status: 200, body: { value: 'v' } })
    const proxies = (await request('GET', `${line.toxiproxy}/proxies`)).body
    expect(Object.keys(proxies).sort()).toEqual([
      'client-n1',
      'client-n2',
      'client-n3',
      'n1-n2',
      'n1-n3',
      'n2-n1',
      'n2-n3',
      'n3-n1',
      'n3-n2',
    ])
    expect(existsSync(join(line.data, 'n1'))).toBe(true)
  })

  it('keeps a killed node down until it is started again with its data', async () => {
    const leader = await leaderOf(line)
    await request('PUT', `${leader.client}/kv/k`, 'kept')
    kill(leader.pid, 'SIGKILL')
    const others = line.nodes.filter((node) => node !== leader)
    const next = await leaderOf(line, others)
    expect((await request('GET', `${next.client}/kv/k`)).body.value).toBe('kept')
    expect(await isServed(leader.http)).toBe(false)

    const start = `${line.admin}/nodes/${leader.id}/start`
    expect((await request('POST', start)).status).toBe(401)
    const headers = { authorization: `Bearer ${line.token}` }
    expect((await request('POST', `${line.admin}/nodes/n9/start`, undefined, headers)).status).toBe(404)
    expect((await request('POST', start, undefined, headers)).status).toBe(200)
    expect((await request('POST', start, undefined, headers)).status).toBe(409)
    await until(
      'it caught up',
      async () => (await request('GET', `${leader.http}/kv/k?consistency=local`)).body.value === 'kept',
    )
  })

  it('leaves nothing behind when it is ended', async () => {
    going.child.kill('SIGINT')
    going.child.kill('SIGINT') // a terminal's Ctrl-C arrives twice
    const ended = await going.ended
    expect(ended.code).toBe(0)
    expect(ended.stdout.trim().split('\n')).toHaveLength(1)
    expect(sandbox.leftovers()).toEqual(NOTHING)
    for (const url of [line.nodes[0]!.http, line.nodes[0]!.client, line.toxiproxy!, line.admin])
      expect(await isServed(url)).toBe(false)
  })

  it('rejects invalid arguments', async () => {
    for (const words of [['--nodes', '0'], ['--nodes', 'five'], ['--nodse', '3'], ['extra']]) {
      const ended = await sandbox.run('up', ...words)
      expect({ words, code: ended.code, stdout: ended.stdout }).toEqual({ words, code: 2, stdout: '' })
      expect(ended.stderr).not.toBe('')
    }
  })
})

describe('a cluster without Toxiproxy, whose data is kept', () => {
  it('has the data at its next start, and names the file and place of any damage', async () => {
    const kept = join(sandbox.dir, 'kept')
    const words = ['--nodes', '1', '--direct', '--keep', kept]
    const first = await sandbox.up(...words)
    const [node] = first.line.nodes
    expect(first.line.toxiproxy).toBeNull()
    expect(node!.client).toBe(node!.http)
    for (let i = 0; i < 20; i++)
      expect((await request('PUT', `${node!.http}/kv/k${i}`, `${i}${'v'.repeat(500)}`)).status).toBe(200)
    first.going.child.kill('SIGTERM')
    expect((await first.going.ended).code).toBe(0)
    const again = await sandbox.up(...words)
    expect((await request('GET', `${again.line.nodes[0]!.http}/kv/k7`)).body.value).toBe(`7${'v'.repeat(500)}`)
    again.going.child.kill('SIGTERM')
    await again.going.ended

    const [log] = readdirSync(join(kept, 'n1'), { recursive: true, withFileTypes: true }).filter(
      (entry) => entry.isFile() && /wal|log/.test(entry.name),
    )
    const file = join(log!.parentPath, log!.name)
    const bytes = readFileSync(file)
    bytes[Math.floor(bytes.length / 2)]! ^= 0xff
    writeFileSync(file, bytes)
    const damaged = await sandbox.run('up', ...words)
    expect(damaged).toMatchObject({ code: 3, stdout: '' })
    expect(damaged.stderr).toContain('n1')
    expect(damaged.stderr).toContain(file)
    expect(sandbox.leftovers()).toEqual(NOTHING)
  })
})
