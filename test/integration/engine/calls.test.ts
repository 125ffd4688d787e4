/** `faultline calls` on the ticket shop, whose bugs and remedies are known. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { until } from '../../until'
import { isInstalled, Sandbox } from './command-line'

const hasServers = isInstalled('initdb') && (isInstalled('valkey-server') || isInstalled('redis-server'))
const RUN_MS = 300_000

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

it.each([
  [['ticket-shop', '--only', 'ordr'], 'order'],
  [['ticket-shop', '--budget', 'soon'], 'soon'],
  [['ticket-shop', '--set', 'outbx=true'], 'outbox'],
  [['etcd'], 'services'],
])('refuses %j before it starts anything', async (words, hint) => {
  const { code, stderr } = await sandbox.call('calls', ...words)
  expect(stderr).toContain(hint)
  expect(code).toBe(2)
})

it.skipIf(!hasServers)(
  'finds the double charge, and writes a plan that fails with the bug and holds with its remedy',
  async () => {
    const dir = join(sandbox.data, 'calls')
    const going = sandbox.start([
      ...['calls', 'ticket-shop', '--only', 'order', '--budget', '4m', '--out', dir, '--format', 'md,junit'],
      ...['--set', 'transaction=true', '--set', 'outbox=true', '--set', 'acknowledge=true'],
      ...['--verbose', '--wait', '--trust'],
    ])
    // The whole search takes minutes. One that is stopped keeps its findings.
    await until('a finding', () => going.stdout().includes('Found: order is done twice if'), RUN_MS)
    going.child.kill('SIGINT')
    const { stdout } = await going.ended
    const plan = join(dir, 'order-done-twice.yaml')
    expect(stdout).toContain(`faultline run ${plan}`)
    const report = JSON.parse(readFileSync(join(dir, 'report.json'), 'utf8')) as Report
    expect(new Set(report.effects!.findings.map(({ kind }) => kind))).toEqual(new Set(['done-twice']))
    const again = await sandbox.run('run', plan, '--json')
    expect(again.code).toBe(99)
    expect((JSON.parse(again.stdout) as Report).effects!.findings).toHaveLength(1)
    expect(again.stderr).toContain('Finding: order is done twice if')
    expect(again.stderr).not.toContain('Repeat it:')
    const fixed = await sandbox.run('run', plan, '--set', 'cluster.settings.idempotencyKey=true', '--json')
    expect(fixed.code).toBe(0)
    const runs = [again, fixed].map((one) => (JSON.parse(one.stdout) as Report).run)
    const compared = (await sandbox.call('compare', ...runs)).stdout
    expect(compared).toContain('findings 1 → 0')
    expect(compared).not.toContain('Availability')
  },
  RUN_MS,
)
