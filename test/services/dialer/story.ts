/** Runs the dialers in a lab, and checks what has to be the same for processes and for containers. */
import { join } from 'node:path'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { settingsMatching, trialValues } from '@shared/plan/timeout-settings'
import { expect, onTestFinished, vi } from 'vitest'
import { loadPlanDescription } from '../../../src-main/applications/loading/located'
import { type RunningTrial, withServices } from '../../../src-main/applications/trial/running'
import { Nodes } from '../../../src-main/call-by-call/attempts/nodes'
import type { Cluster } from '../../../src-main/cluster/cluster'
import { giveValues } from '../../../src-main/cluster/new-values'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { NO_EFFECTS } from '../../../src-main/tap/messages'
import { proxyName } from '../../../src-main/tap/relay/proxy-name'
import { newFolder } from '../../folder'

export async function withDialers(file: string, work: (trial: RunningTrial) => Promise<void>): Promise<void> {
  vi.stubEnv('FAULTLINE_DATA', newFolder())
  onTestFinished(() => void vi.unstubAllEnvs())
  const configured = loadPlanDescription({ reference: join(import.meta.dirname, file), settings: {} })
  const options = { ...configured, data: dataFolder(), onStep() {}, isAborted: () => false }
  await withServices(options, new Secrets(), async (trial) => {
    await trial.cluster.start()
    await trial.cluster.ready(() => false)
    await work(trial)
  })
}

export const ask = async (cluster: Cluster, node: string, path: string): Promise<unknown> =>
  (await fetch(`http://127.0.0.1:${cluster.node(node).http}${path}`, { headers: { connection: 'close' } })).json()

async function restart(cluster: Cluster, ids: readonly string[]): Promise<void> {
  const nodes = new Nodes(cluster, { reason: null, orAfter: (ms) => new Promise((done) => setTimeout(done, ms)) })
  for (const id of ids) nodes.kill(id)
  await nodes.bringBack()
}

/** Restarts web three times: with other values, with the same again, and with its own. */
export async function expectNewValues({ cluster, options, plan }: RunningTrial): Promise<void> {
  const values = () => ask(cluster, 'web', '/values').catch(() => null)
  const found = [1_500, 15_000].flatMap((ms) => settingsMatching(options.description, plan, 'web', ms))
  expect(giveValues(cluster, trialValues(found))).toEqual(['web'])
  expect(cluster.system.deployments!.isOutdated('web')).toBe(true)
  for (const changed of [['PAY_WAIT', 'STOCK_TIMEOUT_MS'], []]) {
    await restart(cluster, ['web'])
    await expect.poll(values).toEqual({ PAY_WAIT: '300', STOCK_TIMEOUT_MS: '1000' })
    expect(cluster.system.deployments!.launchOf('web')!.changed.toSorted()).toEqual(changed)
  }
  cluster.system.deployments!.set('web', 'new-values', null)
  await restart(cluster, ['web'])
  await expect.poll(values).toEqual({ PAY_WAIT: '1500', STOCK_TIMEOUT_MS: '15000' })
}

/** Drops the link of each caller in turn, while the other one connects. */
export async function expectConnecting({ cluster }: RunningTrial): Promise<void> {
  const connecting = (caller: string) => cluster.system.serviceLinks!.connecting(`${caller}->store`)
  for (const [dropped, other] of [
    ['web', 'jobs'],
    ['jobs', 'web'],
  ]) {
    expect(await connecting(dropped)).toEqual([])
    await cluster.relay.setEffects(proxyName(dropped, 'store'), { ...NO_EFFECTS, up: 'dropping' })
    expect(await connecting(dropped)).toEqual([])
    for (const caller of [dropped, other]) await ask(cluster, caller, '/dial')
    await expect.poll(() => connecting(dropped)).toHaveLength(1)
    const ids = await connecting(dropped)
    await expect.poll(() => ask(cluster, other, '/dialed')).toBe(true)
    expect(await Promise.all([connecting(dropped), connecting(other)])).toEqual([ids, []])
    expect(await ask(cluster, dropped, '/dialed')).toBe(false)
    await ask(cluster, dropped, '/hang-up')
    expect(await connecting(dropped)).toEqual([])
    await cluster.relay.setEffects(proxyName(dropped, 'store'), NO_EFFECTS)
  }
  expect(await connecting('nobody')).toBeNull()
}
