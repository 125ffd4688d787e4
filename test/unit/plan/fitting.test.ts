/** The planner's help with a system of services: another system, completion and the playground. */
import { describe, expect, it } from 'vitest'
import { completionsAt } from '@shared/plan/editing/assist'
import { withSystem } from '@shared/plan/editing/fitting'
import { parsePlan } from '@shared/plan/parse'
import { NEW_PLAN } from '@shared/plan/templates/new-plan'
import { playgroundPlan } from '@shared/plan/templates/playground'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'

const systems = systemsFrom('.')

const errorsOf = (text: string): string[] =>
  parsePlan(text, systems).problems.flatMap(({ severity, message }) => (severity === 'error' ? [String(message)] : []))

const SHOP = `faultline: 1
title: Shop
cluster: { system: shop }
load: { rate: 20/s, mix: { order: 1 } }
timeline:
  - { id: slow, at: 1s, for: 1s, fault: latency, latency: 1s, target: orders->payments }
`

describe('another system', () => {
  it('gives a cluster’s plan targets, a load and expectations that fit the shop, and keeps its comments', () => {
    const text = withSystem(NEW_PLAN, 'shop', systems)
    expect(errorsOf(text)).toEqual([])
    expect(parsePlan(text, systems).plan).toMatchObject({
      timeline: [{ fault: 'crash', target: { text: 'cache' } }],
      loads: [{ ratePerS: 60 }],
      expect: [{ metric: 'recovery' }],
    })
    expect(text).toContain('# the same seed repeats the same experiment')
  })

  it('removes a fault that services can’t have, with its expectation', () => {
    const text = NEW_PLAN.replace('fault: crash', 'fault: transfer').replace(
      'metric: recovery',
      'metric: recovery, fault: crash-1',
    )
    expect(parsePlan(withSystem(text, 'shop', systems), systems).plan).toMatchObject({
      timeline: [],
      expect: [{ metric: 'availability' }],
    })
  })

  it('leads back to a cluster', () => {
    expect(parsePlan(withSystem(SHOP, 'faultline', systems), systems).plan).toMatchObject({
      timeline: [{ target: { text: 'leader' } }],
    })
  })

  it('removes no fault if its description can’t be read', () => {
    expect(withSystem(SHOP, './missing.yaml', systems)).toContain('target: orders->payments')
  })
})

it('completion offers what the shop has, and nothing of a cluster', () => {
  const offered = (rest: string): string[] => {
    const [before, after] = (SHOP + rest).split('|') as [string, string]
    return completionsAt(before + after, before.length, systems)!.options.map(({ label }) => label)
  }
  const targets = offered('  - { fault: crash, target: | }')
  expect(targets).toEqual(expect.arrayContaining(['payments', 'orders->payments']))
  expect(targets).not.toContain('leader')
  expect(offered('  - { fault: | }')).toContain('http-error')
  expect(offered('  - { fault: | }')).not.toContain('transfer')
  expect(offered('expect: [{ metric: | }]')).not.toContain('elections')
  expect(offered('expect: [{ metric: calls, link: | }]')).not.toContain('stock->cache')
  expect(offered('expect: [{ metric: calls, link: | }]')).toContain('orders->stock')
  expect(offered('expect: [{ metric: availability, op: | }]')).toContain('browse')
})

it('a playground on services has a light load, and no word of a quorum', () => {
  const text = playgroundPlan({ nodes: 3, system: 'shop' }, systems)
  expect(parsePlan(text, systems).plan!.loads[0]!.ratePerS).toBe(60)
  expect(text).not.toMatch(/quorum/i)
})
