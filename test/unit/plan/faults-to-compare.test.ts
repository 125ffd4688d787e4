/** The plan of a comparison that starts from the page of a system. */
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { withComparison } from '@shared/plan/editing/compare-edit'
import { parsePlan } from '@shared/plan/parse'
import { planToCompare, servicesReading, suggestedFaults } from '@shared/plan/templates/faults-to-compare'
import { type OfferedFault, offeredFaults } from '@shared/plan/templates/first-plan'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { REPOSITORY } from '../../records/records'

const systems = systemsFrom(REPOSITORY)
const FAILURES = join(REPOSITORY, 'test', 'services', 'failures', 'system.yaml')
const VALUES = join(REPOSITORY, 'test', 'services', 'timeouts', 'values.yaml')

function offer(reference: string, unused: string[] = []) {
  const found = systems(reference)!
  if (!('description' in found)) throw new Error(`${reference} has errors`)
  const planWith = (chosen: readonly OfferedFault[]) => planToCompare(found.description, reference, 'T', chosen)
  return { faults: offeredFaults(found.description, reference, unused, 200), planWith, description: found.description }
}

describe.each(['shop', FAILURES])('%s', (reference) => {
  const { faults, planWith } = offer(reference)

  it.each([
    ['all', faults],
    ['one', faults.slice(-1)],
    ['none', []],
  ])('has a valid plan with exactly the ticked faults: %s', (_, chosen) => {
    const { plan, problems } = parsePlan(planWith(chosen), systems)
    expect(problems.filter(({ severity }) => severity === 'error').map(({ message }) => String(message))).toEqual([])
    expect(plan!.timeline.map(({ id }) => id)).toEqual([...new Set(chosen.map(({ id }) => id))])
  })
})

it('suggests the links of the service whose variable varies, and tells two links to one service apart', () => {
  const { faults, description } = offer(FAILURES)
  expect(servicesReading('cluster.env.brittle.STOCK', description)).toEqual(['brittle'])
  expect(servicesReading('cluster.settings.payTimeout', offer('shop').description)).toEqual(['orders'])
  expect(suggestedFaults(faults, ['brittle'])).toEqual(['brittle-stock-slow', 'brittle-stock-hangs'])
  expect(offer(FAILURES, ['web->spare']).faults.map(({ callee }) => callee)).not.toContain('spare')
})

it('shows both costs of a timeout with the suggested faults, and holds users to the promised wait', () => {
  const { faults, planWith } = offer(VALUES)
  const own = faults.filter(({ callee }) => callee === 'plain')
  const chosen = own.filter(({ id }) => suggestedFaults(own, ['web']).includes(id))
  const vary = [['cluster.env.web.PLAIN_TIMEOUT_MS', ['50', '3000']]] as const
  const { plan, comparison } = parsePlan(withComparison(planWith(chosen), { vary, by: 'availability' }), systems)
  expect(missingSituations(comparison!.configurations)).toEqual([])
  expect(plan!.expect).toContainEqual(
    expect.objectContaining({ metric: 'response.max', fault: 'plain-hangs', value: 1_200 }),
  )
  expect(plan!.loads[0]!.client.readTimeoutMs).toBeGreaterThan(1_200)
})
