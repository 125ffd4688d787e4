import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { openFilesNeeded } from '../../../src-main/engine/doctor'

it('the estimated number of open files covers what Toxiproxy needed while all nodes were paused', () => {
  // measured in /proc during an outage of 6 s at 200 requests/s
  expect(openFilesNeeded(3, 200, 4_000)).toBeGreaterThanOrEqual(1_237)
  expect(openFilesNeeded(9, 200, 4_000)).toBeGreaterThanOrEqual(1_613)
})

it('the check uses the defaults of a plan', () => {
  const { plan } = parsePlan('faultline: 1\ntitle: T\n', noDescriptions)
  const { connectTimeoutMs, readTimeoutMs } = plan!.loads[0]!.client
  expect([plan!.cluster.nodes.length, plan!.loads[0]!.ratePerS, connectTimeoutMs + readTimeoutMs]).toEqual([
    5, 200, 4_000,
  ])
})
