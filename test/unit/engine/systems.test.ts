/** Plans are checked against capabilities, and the engine then relies on the protocols that go with them. */
import { expect, it, onTestFinished } from 'vitest'
import { has } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { Secrets } from '@shared/descriptions/texts/secrets'
import type { ClusterContext } from '../../../src-main/cluster/system'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { loadPlanDescription } from '../../../src-main/applications/loading/located'
import { describedSystem } from '../../../src-main/applications/system'
import { etcdSystem } from '../../../src-main/systems/etcd/system'
import { faultlineSystem } from '../../../src-main/systems/faultline/system'

const PROTOCOLS = {
  operators: 'operators',
  failpoints: 'failpoints',
  commands: 'commands',
  serviceLinks: 'services',
} as const

function factoryOf({ system, described }) {
  if (!described) return system === 'etcd' ? etcdSystem('etcd', []) : faultlineSystem
  const configured = loadPlanDescription(described)
  return describedSystem(configured, Secrets.of(configured.description, {}))
}

it.each(['faultline', 'etcd', ...SHIPPED_SYSTEMS])('%s has a protocol exactly if it has its capability', (name) => {
  const text = `faultline: 1\ntitle: T\ncluster: { system: ${name} }\n`
  const parse = (more: string) => parsePlan(text + more, systemsFrom('.')).plan
  const plan = parse('') ?? parse('load: { mix: { put: 100 } }\n')!
  const context = { lab: { token: 't', nodesDir: '.' }, settings: plan.cluster } as unknown as ClusterContext
  const system = factoryOf(plan.cluster)(context)
  onTestFinished(async () => void (await system.close()))
  for (const [protocol, capability] of Object.entries(PROTOCOLS))
    expect(system[protocol] !== undefined, protocol).toBe(has(plan, capability))
})
