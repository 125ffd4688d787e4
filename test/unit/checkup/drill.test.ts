/** The drills that the weaknesses of drawn check-ups become. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan, SLOWEST_PACE } from '@shared/plan/templates/drill'
import type { RequestImpact } from '@shared/run/figures/impact'
import type { Weakness } from '@shared/checkup/weaknesses'
import { checkupPlanText } from '../../../src-main/checkup/checkups'
import { drillOfWeakness } from '../../../src-main/checkup/drill'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { checkedUp, type Drawn } from './drawn'
import { describeSystem, type DrawnCall, drawTimeouts, GOOD } from './drawn-facts'

const systems = systemsFrom('.')
const failing = (error: string, good = 0) => ({ good, error: { error, requests: 45 - good } })
const HANGS: Drawn = { requests: { browse: failing('timeout'), view: {} }, values: { 'response.p90 browse': 2_500 } }

/** Returns the drill of the worst weakness, or why there is none. @param fixed the runs with a remedy's settings */
async function drillOf(system: string, only: string, drawn: Drawn, more: Partial<Weakness> = {}, fixed: Drawn = drawn) {
  const { result, runs } = await checkedUp(
    system,
    (id, _round, { cluster }) =>
      id !== only ? undefined : cluster.described?.settings['gatewayTimeout'] === '1500ms' ? fixed : drawn,
    { only: [only] },
  )
  const reportOf = (id: string) => runs.find(({ report }) => report.run === id)?.report ?? null
  const basePlan = () => checkupPlanText(result.subject, '.')
  const drill = drillOfWeakness(
    { ...result.weaknesses![0]!, ...more },
    { checkup: result, reportOf, basePlan, systems },
  )
  if ('refusal' in drill) return { refusal: String(drill.refusal) }
  expect(drillPlan(drill.text, systems, 1, SLOWEST_PACE)).not.toBeNull()
  return parsePlan(drill.text, systems).plan!
}

it('lets the fault last, tells only the symptom, and has a restart for a crash', async () => {
  expect(await drillOf('shop', 'stock-down', HANGS)).toMatchObject({
    timeline: [{ fault: 'crash', forMs: null }],
    slos: [{ objective: 0.99, good: { withinMs: 500 } }],
    drill: {
      service: 'Shop',
      brief: expect.not.stringContaining('stock'),
      messages: [{ text: 'Customers wait too long for answers to their browse requests.' }],
      cause: expect.stringContaining('stock is down'),
      steps: [{ fault: 'restart', target: { text: 'same as stock-down' } }],
    },
  })
})

it('ends the fault as in the experiment if the recovery is missing, and restarts what is stuck', async () => {
  const requests = [
    { name: 'order', total: 45, availability: 0, response_ms: { p50: 3 }, ...failing('503 busy') },
  ] as RequestImpact[]
  const stuck: Drawn = {
    requests: { order: failing('503 busy') },
    values: { 'recovery.from_heal': 13_000 },
    more: { aftermath: [{ fault: 'payments-down', from_ms: 6_000, to_ms: 19_000, requests, links: [] }] },
  }
  expect(await drillOf('shop', 'payments-down', stuck)).toMatchObject({ drill: { steps: [] } })
  const blamed = { link: 'orders->payments', service: 'orders' }
  expect(await drillOf('shop', 'payments-down', stuck, blamed)).toMatchObject({
    timeline: [{ forMs: 3_000 }],
    drill: { steps: [{ fault: 'restart', target: { text: 'orders' } }] },
  })
})

it('has no steps for settings that prevent the finding but save no request', async () => {
  expect(await drillOf('shop', 'stock-silent', HANGS, {}, { requests: HANGS.requests! })).toMatchObject({
    drill: { steps: [], remedy: expect.stringContaining('gatewayTimeout') },
  })
})

it('deploys settings that were seen to save requests', async () => {
  expect(await drillOf('shop', 'stock-silent', HANGS, {}, { requests: { browse: {} } })).toMatchObject({
    drill: {
      steps: [{ fault: 'deploy', target: { text: 'gateway' }, values: { settings: { gatewayTimeout: '1500ms' } } }],
    },
  })
})

it.each([
  ['an inner timeout', 'shop', 'stock-down', HANGS, { kind: 'inner-timeout' }, /behaviour of the services/],
  ['a few bad requests', 'shop', 'stock-down', { ...HANGS, requests: { browse: failing('late', 44) } }, {}, /Too few/],
  ['a moment', 'shop', 'cache-restarts', { ...HANGS, values: { 'unavailability.longest': 9_000 } }, {}, /by itself/],
  ['a lost write', 'faultline', 'power-cut', { values: { lost_writes: 1 } }, {}, /check of the data/],
] as const)('refuses %s', async (_what, system, only, drawn, more, reason) => {
  expect(await drillOf(system, only, drawn, more)).toEqual({ refusal: expect.stringMatching(reason) })
})

describe('a weakness that only single requests have shown', () => {
  function drillOfCalls(...calls: DrawnCall[]) {
    const requests = { page: calls }
    return drillOf(describeSystem(requests), 'timeouts', { more: { timeouts: drawTimeouts(requests) } })
  }
  const link = 'web->pay'

  it('gets the fault of the matching experiment for the whole incident', async () => {
    expect(await drillOfCalls({ link, timeoutMs: null, user: GOOD })).toMatchObject({
      timeline: [{ id: 'pay-silent', forMs: null }],
      drill: { messages: [{ text: 'Customers wait too long for answers to their page requests.' }] },
    })
  })

  it('gets both faults for a fallback without a timeout', async () => {
    const fallbacks = [{ link: 'web->spare', call: 'GET /item' }]
    const spare = { link: 'web->spare', timeoutMs: null, fallback_of: { link, call: 'GET /item' } }
    expect(await drillOfCalls({ link, user: GOOD, after: { reset: { fallbacks } } }, spare)).toMatchObject({
      timeline: [
        { target: { text: link }, forMs: null },
        { target: { text: 'web->spare' }, forMs: null },
      ],
    })
  })

  it('gets a short fault and a restart for a crash', async () => {
    expect(await drillOfCalls({ link, after: { error: { exited: ['web'] } } })).toMatchObject({
      timeline: [{ id: 'pay-failing', forMs: expect.any(Number) }],
      drill: { steps: [{ fault: 'restart', target: { text: 'web' } }] },
    })
  })

  it('is refused with the command of that experiment if a cache hides its call', async () => {
    expect(await drillOfCalls({ link, timeoutMs: null, user: GOOD, is_cached: true })).toEqual({
      refusal: expect.stringMatching(/faultline checkup .*system.yaml --only pay-silent$/),
    })
  })
})
