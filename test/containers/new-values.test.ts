/** What the measurement of timeouts needs of containers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Report } from '@shared/run/report'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findEngine } from '../../src-main/lab/containers/engine'
import { Sandbox } from '../integration/engine/command-line'
import { ask, expectConnecting, expectNewValues, withDialers } from '../services/dialer/story'
import { namesWith } from './things'

vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../out/main', `${entry}.js`),
}))

const engine = await findEngine()

it('a container is replaced for other values, keeps its volumes and links, and leaves nothing behind', async () => {
  const before = await namesWith(engine)
  await withDialers('containers.yaml', async (trial) => {
    const { cluster } = trial
    await expectNewValues(trial)
    expect(await ask(cluster, 'web', '/files')).toEqual({ '/named': 4, '/anonymous': 4, '/tmp': 1, hasConfig: true })
    // The sockets of an engine in a virtual machine can't be seen, and with Podman all callers share one address.
    const isVisible = (await cluster.system.serviceLinks!.connecting('web->store')) !== null
    if (process.getuid!() === 0) expect(isVisible).toBe(true) // root has the private engine
    if (isVisible && engine.name === 'Docker') await expectConnecting(trial)
  })
  expect(await namesWith(engine)).toEqual(before)
})

it('the fault deploy gives a container another setting and another variable of its compose file, and rolls them back', async () => {
  const sandbox = new Sandbox()
  onTestFinished(() => sandbox.close())
  const plan = `faultline: 1
title: t
cluster: { system: ${JSON.stringify(join(import.meta.dirname, '../services/dialer/containers.yaml'))} }
load: { rate: 10/s }
phases: { warmup: 1s, baseline: 1s, faults: 4s, recovery: 8s, hold: 1s }
timeline: [{ id: d, at: 0s, for: 3s, fault: deploy, target: web, settings: { stockTimeout: 2s, PAY_WAIT: 7 } }]
`
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
  expect(stdout, stderr).toContain('"COMPLETED"')
  const { run } = JSON.parse(stdout) as Report
  const startsOf = (service: string): string[] =>
    readFileSync(join(sandbox.data, 'runs', run, 'logs', `${service}.log`), 'utf8')
      .trim()
      .split('\n')
  expect(startsOf('web')).toEqual(['15000 1500', '2000 7', '15000 1500'])
  expect(startsOf('jobs')).toEqual(['undefined undefined']) // the control was neither changed nor restarted
})
