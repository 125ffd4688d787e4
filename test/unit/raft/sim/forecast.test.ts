/** The forecast follows the settings of a plan. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { median } from '@shared/stats/quantiles'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { forecastTimes } from '../../../../src-main/raft/sim/forecast'

const medianWith = (cluster: string): number =>
  median(forecastTimes(parsePlan(`faultline: 1\ntitle: T\ncluster: ${cluster}\n`, noDescriptions).plan!))!

it('longer timeouts and longer delays take longer, and equal plans agree', () => {
  const usual = medianWith('{ nodes: 5 }')
  expect(usual).toBeGreaterThan(150 - 50) // the shortest timeout minus a heartbeat interval
  expect(usual).toBeLessThan(300)
  expect(medianWith('{ nodes: 5 }')).toBe(usual)
  expect(medianWith('{ raft: { electionTimeout: [500ms, 1s] } }')).toBeGreaterThan(450)
  // PreVote and the vote take a round trip each, and a heartbeat arrives later as well.
  expect(medianWith('{ network: { latency: 10ms } }') - usual).toBeGreaterThan(40)
  expect(medianWith('{ network: { latency: 10ms }, raft: { preVote: false } }') - usual).toBeLessThan(40)
})

it('ends early if messages take longer than the election timeout', () => {
  const { plan } = parsePlan(
    'faultline: 1\ntitle: T\ncluster: { network: { latency: 500ms }, raft: { heartbeat: 20ms, electionTimeout: [50ms, 100ms] } }\n',
    noDescriptions,
  )
  expect(forecastTimes(plan!).length).toBeLessThan(150) // of 300 crashes
})
