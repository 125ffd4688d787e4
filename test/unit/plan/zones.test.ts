import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { baseToxics, baseDelay } from '@shared/plan/topology/base-network'
import { noDescriptions } from '@shared/descriptions/in-plan'

const NODES =
  'cluster: { nodes: [{ id: n1, zone: paris }, { id: n2, zone: paris }, { id: n3, zone: rome }, { id: n4, zone: oslo, learner: true }, { id: n5 }] }\n'
const parse = (zones: string, rest = '') =>
  parsePlan(
    `faultline: 1\ntitle: T\nexpect: [{ metric: lost_writes, is: "== 0" }]\n${NODES}${zones}${rest}`,
    noDescriptions,
  )

function planOf(zones: string): Plan {
  const { plan, problems } = parse(zones)
  expect(problems).toEqual([])
  return plan!
}

describe('zones', () => {
  it('add their delays, in one or both directions, to the delay of the whole network', () => {
    const plan = planOf(
      'zones: { links: { "paris<->rome": { latency: 10ms, jitter: 2ms }, "rome->oslo": { latency: 40ms }, "paris<->paris": { latency: 1ms } } }\n',
    )
    const between = { ...plan, cluster: { ...plan.cluster, network: { latencyMs: 3, jitterMs: 1 } } }
    expect(baseDelay(between, 'n1', 'n3')).toEqual({ latencyMs: 13, jitterMs: 3 })
    expect(baseDelay(between, 'n3', 'n1')).toEqual({ latencyMs: 13, jitterMs: 3 })
    expect(baseDelay(between, 'n3', 'n4')).toEqual({ latencyMs: 43, jitterMs: 1 })
    expect(baseDelay(between, 'n4', 'n3')).toEqual({ latencyMs: 3, jitterMs: 1 })
    expect(baseDelay(between, 'n1', 'n2')).toEqual({ latencyMs: 4, jitterMs: 1 })
    expect(baseDelay(between, 'n5', 'n1')).toEqual({ latencyMs: 3, jitterMs: 1 })
  })

  it('add one toxic to each link with a delay, and none to other links', () => {
    const calls = baseToxics(planOf('zones: { links: { "paris->rome": { latency: 10ms } } }\n'))
    expect(calls.map(({ path, body }) => [path, body])).toEqual([
      [
        '/proxies/n1-n3/toxics',
        expect.objectContaining({ name: 'base', stream: 'upstream', attributes: { latency: 10, jitter: 0 } }),
      ],
      ['/proxies/n2-n3/toxics', expect.objectContaining({ name: 'base' })],
    ])
  })

  it('have a warning if the delay between voters exceeds an election timeout, but not for a learner', () => {
    const warned = (pair: string): boolean =>
      parse(`zones: { links: { "${pair}": { latency: 100ms } } }\n`).problems.some(({ message }) =>
        message.english.includes('elections without a fault'),
      )
    expect(warned('paris<->rome')).toBe(true)
    expect(warned('paris<->oslo')).toBe(false)
  })
})
