/**
 * Systems that ship, run from their descriptions. This needs the machine alone: beside clusters that start, requests
 * fail in the baseline, and the run is inconclusive.
 */
import { readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { TrialStep } from '@shared/descriptions/trial'
import { unpackDebianPackage } from '../../../src-main/setup/debian.mjs'
import { cacheFolder } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { emptySandbox, isInstalled } from './command-line'

const sandbox = emptySandbox()

const PLAN = `
faultline: 1
title: crash and slow links of a described system
cluster: { system: ./ours.yaml, nodes: 3, settings: { timeout: 500ms } }
load: { rate: 20/s, keys: 10 }
phases: { warmup: 1s, baseline: 2s, faults: 5s, recovery: 7s }
timeline:
  - { id: slow-1, at: 0s, for: 2s, fault: latency, latency: 60ms, target: leader }
  - { id: crash-1, at: 3s, for: 2s, fault: crash, target: leader }
expect:
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
`

/** The client program of the service. It works on all its requests at once. */
const CLIENT = `
import { createInterface } from 'node:readline'
createInterface({ input: process.stdin }).on('line', async (line) => {
  const { id, op, key, value, address, withinMs } = JSON.parse(line)
  const answer = await fetch('http://' + address + '/kv/' + key, { method: op === 'write' ? 'PUT' : 'GET', body: value, signal: AbortSignal.timeout(withinMs) })
    .then(async (response) => (response.ok ? { outcome: 'ok', value: await response.text() } : response.status === 404 ? { outcome: 'ok', value: null } : { outcome: 'fail' }))
    .catch((error) => ({ outcome: 'unknown', error: String(error) }))
  console.log(JSON.stringify({ id, ...answer }))
})
`

it('is asked about, used by a client program, crashes, slows down by what was configured, is invalid because its nodes also use UDP, and leaves nothing behind', async () => {
  const shipped = join(process.cwd(), 'resources', 'systems')
  const description = readFileSync(join(shipped, 'http-service.yaml'), 'utf8').replace('${home}', shipped)
  sandbox.file('client.mjs', CLIENT)
  sandbox.file(
    'gossip.mjs',
    "import { createSocket } from 'node:dgram'\ncreateSocket('udp4').bind(Number(process.argv[2]), '127.0.0.1')\n",
  )
  sandbox.file(
    'ours.yaml',
    description
      .replace('ports: [http]', 'ports: [http, gossip]')
      .replace('\nready:', '  gossip: node ${home}/gossip.mjs ${gossip.port}\n\nready:')
      .replace(/^client:.*/ms, 'client: { program: "node ${home}/client.mjs", copies: 1, atOnce: 100 }'),
  )
  const plan = sandbox.file('plan.yaml', PLAN)
  const refused = await sandbox.run('run', plan)
  expect(refused).toMatchObject({ code: 2 })
  expect(refused.stderr).toContain('--trust')

  const { stdout } = await sandbox.run('run', plan, '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  expect(report).toMatchObject({ end: 'COMPLETED', verdict: 'HELD', lost_writes: 0, linearizable: { verdict: 'ok' } })
  expect(report).not.toHaveProperty('leaderless_ms')
  expect(report.invalid).toContainEqual(
    expect.stringMatching(/^Nodes listen for UDP: n1 \(node, process \d+\) on port \d+, n2 .*, n3 .*Switch it off/),
  )
  const [slow, crash] = report.faults
  expect(slow!.size!.isWeaker).toBeUndefined()
  expect(slow!.size!.seen).toBeGreaterThan(50)
  expect(crash!.elected_ms).toBeGreaterThan(crash!.effective_ms!)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  // What the programs wrote is kept.
  expect(readFileSync(join(sandbox.data, 'runs', report.run, 'logs', 'toxiproxy.log'), 'utf8')).not.toBe('')
})

/** PATH with nats-server, which is unpacked from Debian's package where it isn't installed; null = it can't be. */
async function pathWithNats(): Promise<string | null> {
  const unpacked = join(cacheFolder(), 'nats-debian')
  const path = [process.env['PATH'], '/usr/sbin', join(unpacked, 'usr', 'sbin')].join(delimiter)
  if (findOnPath('nats-server', path)) return path
  const { problem } = await unpackDebianPackage({ name: 'nats-server', size: '4 MB', to: unpacked, log: console.log })
  return problem === null ? path : null
}
const natsPath = process.platform === 'linux' ? await pathWithNats() : null

it.skipIf(natsPath === null)(
  'NATS JetStream answers as described, its servers use only their public ports, and nothing stays behind (needs nats-server)',
  async () => {
    const { stdout, stderr } = await sandbox.start(['system', 'try', 'nats-jetstream', '--json'], { PATH: natsPath! })
      .ended
    const { ok, steps } = JSON.parse(stdout) as { ok: boolean; steps: TrialStep[] }
    expect({ ok, failed: steps.filter((step) => !step.ok || step.step === 'links'), stderr }).toMatchObject({
      ok: true,
      failed: [],
    })
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  },
)

it.skipIf(!isInstalled('patroni'))('PostgreSQL takes writes through its client program (needs patroni)', async () => {
  const { code, stdout } = await sandbox.run('system', 'try', 'postgresql-patroni')
  expect(code, stdout).toBe(0)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})
