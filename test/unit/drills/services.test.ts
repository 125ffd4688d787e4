/** Drills on services: what is offered, what is seen, and how a place is scored. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { liveFrame } from '@shared/run/live'
import { capabilitiesOf } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { drillActions } from '@shared/plan/templates/drill-actions'
import { withFault } from '@shared/plan/templates/playground'
import { phaseTimes } from '@shared/plan/time/phases'
import { servicesText } from '@shared/result/live/services'
import { hintsFor } from '@shared/result/words/drill-words'
import { causesFor, drillViewsFor } from '@shared/run/drills/drill'
import type { LinkCall } from '@shared/run/records/calls'
import type { OperationRecord } from '@shared/run/records/operation'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { placeShare, placesOf } from '../../../src-main/judge/drill/places'
import { moveOf } from '../../../src-main/cli/verbs/drill'
import { freshNode } from '../../../src-main/cluster/node-process'
import { drillOfText } from '../../../src-main/drills/library'
import { type LiveSource, LiveView } from '../../../src-main/run/live'
import { LoadWindow } from '../../../src-main/run/live-load'

const { brief, text } = drillOfText(`faultline: 1
title: Slow payments
cluster: { system: shop, settings: { payReplicas: 2 } }
load: { rate: 20/s }
timeline: [{ id: slow, at: 0s, fault: latency, latency: 2s, target: orders->payments }]
slos: [{ name: availability, objective: 99%, good: { within: 500ms } }]
`)
const prepared = drillPlan(text, noDescriptions, 1)!
const { plan } = prepared
const capabilities = capabilitiesOf(plan)

it('a trainee is offered nothing of a cluster', () => {
  expect(brief).toMatchObject({ service: 'Web service', services: 5, nodes: 6 })
  expect(brief.actions).toEqual([
    'restart',
    'isolate',
    'shed-load',
    'stop-retries',
    'rollback',
    'set',
    'switch-off',
    'scale',
  ])
  expect(drillViewsFor(capabilities)).toEqual(['graphs', 'nodes', 'calls', 'changes', 'status', 'node-log', 'handbook'])
  expect(causesFor(capabilities)).not.toContain('membership')
  expect(hintsFor(plan).join()).not.toMatch(/leader|election|quorum|cluster/)
})

it.each(plan.cluster.nodes.map(({ id }) => id))('%s can be isolated', (node) => {
  const faults = drillActions.isolate.faults(node, plan)
  expect(faults.length).toBeGreaterThan(0)
  faults.reduce((now, fault, i) => {
    const added = withFault(now, fault, `action-${i}`, 5_000, 'end', noDescriptions)
    if ('refused' in added) throw new Error(String(added.refused))
    return added.text
  }, prepared.text)
})

describe('the place of a fault', () => {
  it.each([
    [['payments2'], [], ['payments2']],
    [['payments1', 'payments2'], [], ['payments']],
    [[], ['orders->payments1', 'orders->payments2'], ['orders->payments']],
    [[], ['orders->payments2'], ['orders->payments2']],
    [[], ['gateway->stock', 'orders->stock', 'stock->cache'], ['stock']],
    [[], ['client->gateway'], ['gateway']],
  ])('of nodes %j and links %j is %j', (nodes, links, places) => {
    expect(placesOf({ nodes, links }, plan)).toEqual(places)
  })

  it.each([
    ['payments2', 'payments2', 1],
    ['payments', 'payments2', 0.5],
    ['payments1', 'payments2', 0],
    ['payments', 'orders->payments', 1],
    ['orders', 'orders->payments', 0],
    ['stock', 'orders->stock', 0.5],
    ['gateway->stock', 'orders->stock', 0],
  ])('%s for %s earns %d', (said, actual, share) => {
    expect(placeShare([said], [actual], plan)).toBe(share)
  })

  it.each([
    [['n1'], 0.5],
    [['n1', 'n2'], 1],
    [['n1', 'n1'], 0.5],
    [['n3'], 0],
  ])('in a cluster, %j for n1 and n2 earns %d', (said, share) => {
    expect(placeShare(said, ['n1', 'n2'], parsePlan('faultline: 1\ntitle: T', noDescriptions).plan!)).toBe(share)
  })
})

describe('in the terminal', () => {
  const context = { capabilities, services: plan.cluster.services }

  it('the calls can be read, and a link can be suspected', () => {
    expect(moveOf('calls', context)).toEqual({ kind: 'look', at: 'calls', node: null })
    expect(moveOf('suspect latency orders->payments', context)).toMatchObject({
      hypothesis: { causes: [{ cause: 'latency', nodes: ['orders->payments'] }] },
    })
  })

  it.each([
    ['transfer orders', /"transfer" is not a command/],
    ['restart payments', /needs one of these nodes: .*payments1, payments2/],
    ['suspect latency gateway->cache', /is not a service, node or link/],
    ['suspect membership', /is not a cause/],
  ])('"%s" is explained', (line, message) => {
    expect(() => moveOf(line, context)).toThrow(message)
  })
})

describe('a live frame', () => {
  function started(isDrill = false) {
    const ports = { http: 1, peer: 2, client: 3 }
    const source: LiveSource = {
      ...{ run: 'r', plan, system: 'Shop', isLed: false, phases: phaseTimes(plan), phase: 'faults', step: '' },
      ...{ faults: [], load: new LoadWindow(plan), alerts: [], loadStartNs: 0, isDrill },
      nodes: plan.cluster.nodes.map(({ id }) => ({ ...freshNode(id, ports, true), state: 'running', role: 'running' })),
    }
    const view = new LiveView(source)
    view.frame(0)
    return { source, view }
  }
  const backlog = { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 }
  const operation = (op: string, tookMs: number, more: Partial<OperationRecord> = {}) =>
    ({
      ...{ client: 'client', op, outcome: 'ok', checked: true, attempts: 1, intended_ns: 0, start_ns: 0 },
      ...{ end_ns: tookMs * 1e6, settled_ns: tookMs * 1e6, ...more },
    }) as OperationRecord
  const call = (more: Partial<LinkCall>): LinkCall => ({
    protocol: 'http',
    ...{ link: 'orders->payments', atNs: 0, tookMs: 20, ending: 'answered', request: 'POST /charges', status: 201 },
    ...more,
  })

  it('has each request and each link, and says nothing of what was not seen', () => {
    const { source, view } = started()
    const failed = operation('order', 5, { outcome: 'fail', error: 'HTTP 503' })
    source.load.add([operation('order', 20), failed, operation('browse', 900)], backlog)
    source.load.services.addLinks(
      [call({}), call({ status: 404 }), call({ ending: 'injected', status: 503 }), call({ ending: 'given-up' })],
      [{ link: 'stock->cache', atNs: 0, connections: 1, sentBytes: 30, receivedBytes: 70 }],
    )
    const frame = view.frame(2e9)
    expect(liveFrame.safeParse(frame).error).toBeUndefined()
    expect(frame.requests).toMatchObject([
      { name: 'order', perS: 1, availability: 0.5, error: 'HTTP 503' },
      { name: 'view', perS: 0, availability: null, error: null },
      { name: 'browse', availability: 0, error: 'late' },
    ])
    const link = (name: string) => frame.calls.find((one) => one.link === name)
    expect(link('orders->payments')).toMatchObject({ perS: 2, failedPerS: 0.5, givenUpPerS: 0.5, medianMs: 20 })
    expect(link('stock->cache')).toMatchObject({ perS: null, bytesPerS: 50, medianMs: null })
    expect(servicesText(frame)).toMatch(/orders→payments +2\/s +0.5\/s +0.5\/s +20/)
    expect(servicesText(frame)).toMatch(/browse .* over 500 ms/)
    expect(frame.links.filter(({ from }) => from === 'cache')).toMatchObject([{ to: 'stock' }])
    expect(view.frame(4e9).calls.find((one) => one.link === 'orders->payments')).toMatchObject({ perS: 0 })
  })

  it('serves without an optional service, and names it when requests fail', () => {
    const { source, view } = started()
    const cache = source.nodes.at(-1)!
    cache.lives.started(0)
    cache.state = 'down'
    source.load.add([operation('browse', 20)], backlog)
    expect(view.frame(1e9).state).toBe('SERVING')
    source.load.add([operation('browse', 900)], backlog)
    expect(String(view.frame(2e9).reason)).toBe('50 % of requests failed or took over 500 ms; not running: cache')
  })

  it('of a drill says what users see, and not what is down', () => {
    const { source, view } = started(true)
    const cache = source.nodes.at(-1)!
    cache.lives.started(0)
    cache.state = 'down'
    source.load.add([operation('browse', 20), operation('browse', 900)], backlog)
    expect(String(view.frame(1e9).reason)).toBe('50 % of requests failed or took over 500 ms')
  })

  it('of a drill doesn’t tell that a replica is paused', () => {
    const { source, view } = started(true)
    source.nodes[3]!.state = 'paused'
    expect(new Set(view.frame(1e9).nodes.map(({ state }) => state))).toEqual(new Set(['running']))
  })
})

it('the drills that ship on the shop can be prepared without its description at hand', () => {
  for (const name of ['17-tea-shop', '18-checkout']) {
    const drill = drillOfText(readFileSync(`resources/drills/${name}.yaml`, 'utf8'))
    expect(drillPlan(drill.text, noDescriptions, 1)!.plan.drill!.steps, name).toHaveLength(1)
  }
})
