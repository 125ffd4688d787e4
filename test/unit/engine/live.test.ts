import { beforeEach, describe, expect, it } from 'vitest'
import { liveFrame } from '@shared/run/live'
import { parsePlan } from '@shared/plan/parse'
import { phaseTimes } from '@shared/plan/time/phases'
import type { NodeSample } from '@shared/run/records/event'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { Role } from '@shared/vocabulary/runs'
import { freshNode, type NodeProcess } from '../../../src-main/cluster/node-process'
import type { ActiveFault } from '../../../src-main/faults/active-fault'
import { type LiveSource, LiveView } from '../../../src-main/run/live'
import { LoadWindow } from '../../../src-main/run/live-load'

const { plan } = parsePlan('faultline: 1\ntitle: live\ncluster: { nodes: 3 }\n', noDescriptions)
const MS = 1e6

let source: LiveSource
let view: LiveView
beforeEach(() => {
  source = {
    isLed: true,
    run: 'r',
    plan: plan!,
    system: 'faultline 0.1.0',
    phases: phaseTimes(plan!),
    phase: 'faults',
    step: '',
    faults: [],
    load: new LoadWindow(plan!),
    alerts: [],
    loadStartNs: 0,
    isDrill: false,
    nodes: ['n1', 'n2', 'n3'].map((id) => ({
      ...freshNode(id, { http: 1, peer: 2, client: 3 }, true),
      state: 'running' as const,
    })),
  }
  view = new LiveView(source)
})

const node = (id: string): NodeProcess => source.nodes.find((candidate) => candidate.id === id)!
const is = (id: string, role: Role, term: number, lastAckNs: number | null = null): void =>
  void Object.assign(node(id), { role, term, lastAckNs })
const sampled = (id: string, atNs: number, commit: number): void =>
  void (node(id).sample = { atNs, commit, links: [] as NodeSample['links'] } as NodeSample)
const stateOf = (id: string, nowNs: number): string =>
  view.frame(nowNs).nodes.find((candidate) => candidate.id === id)!.state

describe('a live frame', () => {
  it('of a system without a leader says so', () => {
    source.isLed = false
    for (const one of source.nodes) one.role = 'running'
    expect(view.frame(1_000 * MS)).toMatchObject({ isLed: false, leader: null, state: 'SERVING' })
  })

  it('matches its schema', () => {
    expect(liveFrame.safeParse(view.frame(0)).error).toBeUndefined()
  })

  it('never shows two current leaders: the one with the older term is stale', () => {
    is('n1', 'leader', 1, 100 * MS)
    is('n2', 'leader', 2, 100 * MS)
    const frame = view.frame(100 * MS)
    expect(frame.nodes.map(({ state }) => state)).toEqual(['stale-leader', 'leader', 'follower'])
    expect(frame.leader).toEqual({ node: 'n2', term: 2 })
  })

  it('has no leader when no quorum has acknowledged it within the shortest election timeout', () => {
    is('n1', 'leader', 1, 0)
    expect(view.frame(150 * MS)).toMatchObject({ state: 'SERVING', leader: { node: 'n1' } })
    expect(view.frame(151 * MS)).toMatchObject({ leader: null })
    expect(view.frame(551 * MS)).toMatchObject({ state: 'DEGRADED', reason: 'no leader for 0.4 s', leader: null })
  })

  it('uses the current timeouts of adaptive timers', () => {
    is('n1', 'leader', 1, 0)
    for (const id of ['n1', 'n2', 'n3']) node(id).timeoutMs = 400
    expect(view.frame(400 * MS)).toMatchObject({ leader: { node: 'n1' } })
    expect(view.frame(401 * MS)).toMatchObject({ leader: null })
    node('n3').timeoutMs = 100
    expect(view.frame(101 * MS)).toMatchObject({ leader: null })
  })

  it('is NOT SERVING without a quorum when too few processes run', () => {
    is('n1', 'leader', 1, 0)
    node('n2').state = 'down'
    expect(view.frame(0).state).toBe('SERVING')
    node('n3').state = 'paused'
    expect(view.frame(200 * MS)).toMatchObject({ state: 'NOT SERVING', reason: 'no quorum: 1 of 3 voters is running' })
    expect([stateOf('n2', 0), stateOf('n3', 0)]).toEqual(['down', 'paused'])
  })

  it('of a drill shows only what an operator can observe', () => {
    source.isDrill = true
    is('n1', 'leader', 1, 0)
    node('n3').state = 'paused'
    const secret = {
      spec: { id: 'secret', fault: 'partition', values: {} },
      state: 'active',
      drawn: { nodes: ['n3'], links: [{ from: 'n1', to: 'n2' }], clients: ['n1'], groups: [] },
    } as unknown as ActiveFault
    source.faults = [{ active: secret, fromMs: 0, toMs: 1_000 }]
    const frame = view.frame(0)
    expect(JSON.stringify(frame)).not.toMatch(/secret|partition|faults":\[\{|paused|"cut"/)
    expect(frame).toMatchObject({ phase: 'baseline', phases: [{ phase: 'baseline', fromMs: 0 }], reason: '' })
    expect(frame.nodes[2]!.state).toBe('down')
  })

  it('computes the lag from the commit index at the time of the report', () => {
    sampled('n1', 100 * MS, 50)
    sampled('n2', 110 * MS, 50)
    view.frame(120 * MS)
    sampled('n1', 300 * MS, 90) // n2 has not reported since
    const lags = view.frame(320 * MS).nodes.map(({ lag }) => lag)
    expect(lags).toEqual([0, 0, 0])
    sampled('n2', 310 * MS, 60)
    expect(view.frame(330 * MS).nodes[1]!.lag).toBe(30)
  })

  it('is NOT SERVING while all answers are late for the objective', () => {
    const slo = parsePlan(
      'faultline: 1\ntitle: live\ncluster: { nodes: 3 }\nslos: [{ name: served, objective: 99%, good: { outcome: ok, within: 500ms } }]\n',
      noDescriptions,
    ).plan!
    Object.assign(source, { plan: slo, load: new LoadWindow(slo) })
    is('n1', 'leader', 1, 0)
    const answered = (ms: number) =>
      ({ client: 'c1', outcome: 'ok', censored: false, checked: true, settled_ns: ms * MS, intended_ns: 0 }) as never
    source.load.add([answered(499)], { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 })
    expect(view.frame(0)).toMatchObject({ state: 'SERVING', load: { availability: 1 }, bins: [{ ok: 1, good: 1 }] })
    for (let i = 1; i <= 5; i++) {
      source.load.add([answered(800)], { inFlight: 0, overdue: 0, late: 0, oldestMs: null, waiting: 0 })
      is('n1', 'leader', 1, i * 200 * MS)
      view.frame(i * 200 * MS)
    }
    expect(view.frame(1_000 * MS)).toMatchObject({
      state: 'NOT SERVING',
      reason: 'n1 is the leader, but all requests have failed or been slow for 1.0 s',
      load: { ok: 4, availability: 0 },
    })
  })

  it('shows a starting node as starting, not as down', () => {
    node('n1').state = 'starting'
    node('n2').state = 'down'
    expect([stateOf('n1', 0), stateOf('n2', 0)]).toEqual(['starting', 'down'])
  })

  it('has no quorum when all nodes run but none reaches a majority', () => {
    is('n1', 'leader', 1, 0)
    const cut = (id: string, from: string, to: string, clients: string[] = []): LiveSource['faults'][number] => ({
      active: {
        spec: { id, fault: 'partition', values: { mode: 'stall', shape: 'around', path: 'peer' } },
        targets: [],
        state: 'active',
        effectiveNs: 1,
        goneNs: null,
        measured: null,
        sizeSoFar: () => null,
        drawn: { nodes: [], links: from === to ? [] : [{ from, to }], clients, groups: [] },
      } as unknown as ActiveFault,
      fromMs: 0,
      toMs: 1_000,
    })
    source.faults = [cut('a', 'n1', 'n2'), cut('b', 'n2', 'n3')]
    expect(view.frame(0).state).toBe('SERVING') // n1 and n3 still reach each other
    source.faults.push(cut('c', 'n3', 'n1'))
    expect(view.frame(200 * MS)).toMatchObject({
      state: 'NOT SERVING',
      reason: 'no quorum: no node reaches more than 0 of the 2 others',
    })
  })

  it('shows the place, the configured and the measured effect of each fault', () => {
    const size = { what: 'delay one way', asked: 100, seen: 101.3, spread: 0.8, n: 20, unit: 'ms' }
    const lease = (
      id: string,
      fault: string,
      values: object,
      drawn: object,
      more: object = {},
    ): LiveSource['faults'][number] => ({
      active: {
        spec: { id, fault, values },
        targets: [],
        state: 'active',
        drawn: { nodes: [], links: [], clients: [], groups: [], ...drawn },
        effectiveNs: 1,
        goneNs: null,
        measured: null,
        sizeSoFar: () => null,
        ...more,
      } as unknown as ActiveFault,
      fromMs: 0,
      toMs: 1_000,
    })
    const link = { from: 'n1', to: 'n2' }
    source.plan = {
      ...plan!,
      cluster: {
        ...plan!.cluster,
        nodes: plan!.cluster.nodes.map((one) => ({ ...one, zone: one.id === 'n3' ? 'far' : null })),
      },
    }
    source.faults = [
      lease(
        'slow',
        'latency',
        { latency: 100, jitter: 0, path: 'peer' },
        { nodes: ['n1'], links: [link] },
        { measured: 'round trip 201 ms', sizeSoFar: () => size },
      ),
      lease('gone', 'crash', { restart: null }, { nodes: ['n3'] }),
    ]
    const frame = view.frame(0)
    expect(liveFrame.safeParse(frame).error).toBeUndefined()
    expect(frame.faults).toMatchObject([
      {
        family: 'network',
        at: { nodes: [], links: [link] },
        configured: 'latency 100ms',
        label: '100ms',
        measured: 'round trip 201 ms',
        size,
      },
      { family: 'process', at: { nodes: ['n3'], links: [] }, configured: '', label: '', measured: null, size: null },
    ])
    expect(frame.links.find(({ from, to }) => from === 'n1' && to === 'n2')).toMatchObject({
      state: 'slow',
      delayMs: 100,
    })
    expect(frame.nodes.map(({ zone }) => zone)).toEqual([null, null, 'far'])
  })
})
