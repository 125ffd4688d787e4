/** With either implementation, nothing outlives a killed engine. On macOS, runs notice sleep and measure etcd. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { findEtcd } from '../../../src-main/setup/etcd.mjs'
import { asMacos, implementations } from '../../as-macos'
import { until } from '../../until'
import { emptySandbox } from '../engine/command-line'
import { expectGone, ledgerOf, type MidRun, waitForLog } from '../engine/mid-run'
import { CLUSTERS, planFor } from './plans'

const sandbox = emptySandbox()
const { ok: hasEtcd } = await findEtcd({ make: false })

/** Resolves while a node is paused. It can't end itself then. */
function midPause(cluster: string, env: Record<string, string>): Promise<MidRun> {
  const target = cluster === CLUSTERS['the shop'] ? 'payments' : 'n1'
  const plan = planFor(cluster, `{ id: it, at: 0s, for: 50s, fault: pause, target: ${target} }`, '', 60)
  const going = sandbox.start(['run', sandbox.file('plan.yaml', plan), '--json', '--verbose'], env)
  return waitForLog(sandbox, going, 'took effect')
}

describe.each(Object.entries(implementations()))('on %s, a killed engine leaves nothing', (name, env) => {
  it.each(Object.entries(CLUSTERS))('of %s', async (_system, cluster) => {
    const mid = await midPause(cluster, env)
    expect(ledgerOf(sandbox).text).toMatch(name === 'Linux' ? /"startTime":"\d+"/ : /"startTime":"\w{3} \w{3} \d/)
    mid.going.child.kill('SIGKILL')
    await expectGone(sandbox, mid)
  })
})

// The fake `sysctl` simulates the sleep, and it runs only on Linux.
it.runIf(process.platform === 'linux' && hasEtcd)('on macOS, a run measures etcd and notices sleep', async () => {
  const { tools, env } = asMacos()
  const { going } = await midPause('{ system: etcd, nodes: 3 }', env)
  going.child.kill('SIGSTOP')
  const sinceMs = performance.now()
  await until('it has slept long enough', () => performance.now() - sinceMs > 1_500)
  writeFileSync(join(tools, 'woke'), 'now')
  going.child.kill('SIGCONT')
  await until('it says so', () => going.stderr().includes('The computer was suspended'))
  going.child.kill('SIGINT')

  const { cpu } = JSON.parse((await going.ended).stdout) as Report
  const member = cpu.find(({ process }) => process === 'n2')!
  expect(member.cores_mean).toBeGreaterThan(0)
  expect(member.rss_bytes_max).toBeGreaterThan(1e6)
})
