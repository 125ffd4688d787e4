import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { emptySandbox, request } from './command-line'
import { misfits, readTraces } from './spans'
import { until } from '../../until'

const sandbox = emptySandbox()

const PLAN =
  'faultline: 1\ntitle: watched\ncluster: { nodes: 3 }\nslos: [{ name: quick, objective: 99%, good: { within: 300ms } }]\ntraces: {}\n'
const TRACE = '0af7651916cd43dd8448eb211c80319c'
const CLIENT = 'b7ad6b7169203331'

describe('an observed cluster', () => {
  it('traces a write through all nodes if its client samples it, and no other; Prometheus finds the nodes', async () => {
    const kept = join(sandbox.dir, 'kept')
    const { going, line } = await sandbox.up('--plan', sandbox.file('plan.yaml', PLAN), '--direct', '--keep', kept)
    const sampled = { traceparent: `00-${TRACE}-${CLIENT}-01` }
    const roles = await Promise.all(
      line.nodes.map(async (node) => ({ node, role: (await request('GET', `${node.http}/status`)).body.role })),
    )
    const leader = roles.find(({ role }) => role === 'leader')!.node
    const follower = roles.find(({ role }) => role === 'follower')!.node
    expect(
      (await request('PUT', `${leader.http}/kv/other`, 'v', { traceparent: `00-${'f'.repeat(32)}-${CLIENT}-00` }))
        .status,
    ).toBe(200)
    expect((await request('PUT', `${follower.http}/kv/k`, 'v', sampled)).status).toBe(421)
    expect((await request('PUT', `${leader.http}/kv/k`, 'v', sampled)).status).toBe(200)

    const file = join(kept, 'traces.jsonl')
    await until('the trace is written while the cluster lives', () => readable(file) && readTraces(file).length > 0)
    const [spans, ...others] = readTraces(file)
    expect(others).toEqual([])
    const requests = spans!.filter(({ parent }) => parent === CLIENT).toSorted((a, b) => Number(a.start - b.start)) // the file is sorted by node
    // a 421 makes `fetch` ask once more by itself (Fetch standard), and the trace shows it
    expect(requests.map(({ service, attributes }) => `${service} ${attributes['faultline.answer']}`)).toEqual([
      `${follower.id} not-leader`,
      `${follower.id} not-leader`,
      `${leader.id} done`,
    ])
    expect(misfits(spans!, leader.id)).toEqual([])
    expect(new Set(spans!.map(({ service }) => service))).toEqual(new Set(line.nodes.map(({ id }) => id)))
    const logs = readFileSync(join(kept, 'logs.jsonl'), 'utf8')
    expect(logs).toContain(`"traceId":"${TRACE}","spanId":"${requests[2]!.id}"`)
    expect(logs).toContain(`${leader.id} is elected leader`)

    const {
      scrape_configs: [scrape],
    } = parse(readFileSync(join(kept, 'prometheus.yml'), 'utf8')) as {
      scrape_configs: [{ static_configs: { targets: string[] }[] }]
    }
    expect(scrape.static_configs.map(({ targets }) => `http://${targets[0]}`)).toEqual(
      line.nodes.map(({ http }) => http),
    )
    const metrics = await (await fetch(`${follower.http}/metrics`)).text()
    expect(metrics).toContain('le="0.3"')
    expect(metrics).toContain('\nhttp_requests_redirected_total 2\n')

    going.child.kill('SIGTERM')
    expect((await going.ended).code).toBe(0)
  })
})

function readable(path: string): boolean {
  try {
    return readFileSync(path).length > 0
  } catch {
    return false
  }
}
