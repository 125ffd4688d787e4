/** Code that reads a plan on the way to a run knows the description of its system. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { withFault } from '@shared/plan/templates/playground'
import { readPlan } from '../../../src-main/cli/plan-file'
import { drillOfText } from '../../../src-main/drills/library'
import { systemPath, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { newFolder } from '../../folder'

/** Returns a folder with `peers.yaml`, a cluster in which no node leads. */
function folderWithPeers(): string {
  const folder = newFolder()
  const led = readFileSync(systemPath('http-service', ''), 'utf8')
  writeFileSync(join(folder, 'peers.yaml'), led.replace(/^status:.*\n/m, ''))
  return folder
}

const ON_PEERS = 'faultline: 1\ntitle: Peers\ncluster: { system: ./peers.yaml }\n'
const crashOf = (target: string): string =>
  `${ON_PEERS}timeline:\n  - { id: dies, at: 1s, for: 2s, fault: crash, target: ${target} }\n`

it('--set knows the named requests of a description', () => {
  const file = join(newFolder(), 'plan.yaml')
  writeFileSync(
    file,
    'faultline: 1\ntitle: Shop\ncluster: { system: shop }\nload: { rate: 20/s }\nexpect: [{ metric: availability, is: ">= 99%" }]\n',
  )
  expect(readPlan(file, ['load.mix.order=3']).plan.loads[0]!.mix).toMatchObject({ order: 3 })
  expect(() => readPlan(file, ['load.mix.ordre=3'])).toThrow('load.mix.ordre')
})

it('a drill is refused if it crashes the leader of a cluster without one', () => {
  const folder = folderWithPeers()
  expect(drillOfText(crashOf('n1'), folder).brief.nodes).toBe(3)
  expect(() => drillOfText(crashOf('leader'), folder)).toThrow('leader')
})

it('so is such a fault that a person injects by hand', () => {
  const systems = systemsFrom(folderWithPeers())
  const injected = (target: string) =>
    withFault(ON_PEERS, { fault: 'crash', target, values: {} }, 'manual-1', 6_000, 1_000, systems)
  expect(injected('n1')).toHaveProperty('entry')
  expect(injected('leader')).toHaveProperty('refused')
})
