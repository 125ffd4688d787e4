/** The faults on single calls that the map of services offers in the playground. */
import { expect, it } from 'vitest'
import type { LiveFrame } from '@shared/run/live'
import { faultOf } from '@shared/plan/faults'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { playgroundPlan, withFault } from '@shared/plan/templates/playground'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { serviceActions } from '../../../src-renderer/screens/live/serviceActions'

const systems = systemsFrom('.')
const text = playgroundPlan({ nodes: 3, system: 'ticket-shop' }, systems)
const frame = { services: parsePlan(text, systems).plan!.cluster.services } as unknown as LiveFrame
const ON_STATEMENTS = ['database-error', 'database-error', 'lost-answer']

it.each([
  ['payments', ['http-error', 'http-error', 'http-error', 'lost-answer']],
  ['db', ON_STATEMENTS],
  ['queue', ON_STATEMENTS],
])('the link to %s offers %j, which a playground accepts and a drill keeps', (to, faults) => {
  const actions = serviceActions(frame, { from: 'orders', to }).filter(({ fault }) => faultOf(fault).hook)
  const inDrills = actions.map((action) => {
    const added = withFault(text, action, 'manual-1', 5_000, 2_000, systems)
    return 'refused' in added ? String(added.refused) : drillPlan(added.text, systems, 1)?.plan.timeline[0]?.fault
  })
  expect(inDrills).toEqual(faults)
})
