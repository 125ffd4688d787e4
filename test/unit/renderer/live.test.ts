/** The Live screen: its history, the fault in its strip, and the cluster map. */
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { describe, expect, it } from 'vitest'
import type { LiveFrame } from '@shared/run/live'
import { linkMark, MAP_NODES_MAX, placeLink, placeNodes, zoneOutlines } from '@shared/result/maps/ring-geometry'
import {
  currentOrNextFault,
  faultsAt,
  faultsOnLinks,
  faultTitle,
  measuredText,
  targetText,
} from '../../../src-renderer/screens/live/faults'
import { LiveHistory } from '../../../src-renderer/stores/liveHistory'

const frame = (change: Partial<LiveFrame>): LiveFrame => ({
  v: 6,
  run: 'a',
  title: '',
  system: '',
  seq: 0,
  phase: 'faults',
  step: '',
  nowMs: 0,
  totalMs: 60_000,
  phases: [],
  state: 'SERVING',
  reason: '',
  stateForMs: 0,
  isLed: true,
  capabilities: [...USUAL_CAPABILITIES],
  leader: { node: 'n1', term: 1 },
  nodes: [],
  links: [],
  load: {
    ok: 0,
    fail: 0,
    unknown: 0,
    availability: null,
    p50: null,
    p99: null,
    max: null,
    latencyOverMs: 1_000,
    inFlight: 0,
    oldestMs: null,
  },
  total: { ok: 0, fail: 0, unknown: 0 },
  bins: [],
  faults: [],
  alerts: [],
  log: [],
  drill: null,
  ended: null,
  ...change,
})
const fault = (id: string, state: LiveFrame['faults'][number]['state'], plannedFromMs: number) => ({
  id,
  fault: 'crash',
  family: 'process' as const,
  at: { nodes: [], links: [], clients: [], groups: [] },
  configured: '',
  label: '',
  measured: null,
  size: null,
  targets: ['n1'],
  state,
  plannedFromMs,
  plannedToMs: plannedFromMs + 1,
  effectiveFromMs: null,
  effectiveToMs: null,
})

describe('the history of a live run', () => {
  it('records leadership as time ranges without gaps, also without a leader', () => {
    const history = new LiveHistory()
    history.add(frame({ nowMs: 0 }), 0)
    history.add(frame({ nowMs: 200 }), 1)
    history.add(frame({ nowMs: 400, leader: null }), 2)
    history.add(frame({ nowMs: 600, leader: { node: 'n2', term: 2 } }), 3)
    expect(history.leadership.map(({ fromMs, toMs, state }) => [fromMs, toMs, state])).toEqual([
      [0, 400, 'led'],
      [400, 600, 'none'],
      [600, 600, 'led'],
    ])
  })
  it('is cleared when another run begins', () => {
    const history = new LiveHistory()
    history.add(
      frame({
        bins: [{ atMs: 0, ok: 1, good: 1, fail: 0, unknown: 0, p50: 1, p99: 1, max: 1, inFlight: 0, overdue: 0 }],
        log: [{ atMs: 0, source: 's', text: 't' }],
      }),
      0,
    )
    history.add(frame({ run: 'b' }), 1)
    expect([history.bins.length, history.log.length]).toEqual([0, 0])
  })
  it('leaves out lines that nodes repeat', () => {
    const history = new LiveHistory()
    const line = (text: string, atMs: number) => ({ atMs, source: 'n1', text })
    history.add(frame({ log: [line('crash-1 is active', 0), line('n1 campaigns', 1)] }), 0)
    for (let i = 2; i < 90; i++) history.add(frame({ log: [line('n1 campaigns', i), line('n2 campaigns', i)] }), i)
    expect(history.log.map(({ text }) => text)).toEqual(['crash-1 is active', 'n1 campaigns', 'n2 campaigns'])
  })
  it('measures each preflight step until the next one', () => {
    const history = new LiveHistory()
    history.add(frame({ phase: 'preflight', step: 'one' }), 1_000)
    history.add(frame({ phase: 'preflight', step: 'two' }), 1_400)
    history.add(frame({ phase: 'warmup' }), 2_000)
    expect(history.steps.map(({ text, tookMs }) => [text, tookMs])).toEqual([
      ['one', 400],
      ['two', 600],
    ])
  })
})

describe('the fault in the strip', () => {
  const named = (change: Partial<LiveFrame>) => currentOrNextFault(frame({ nowMs: 1_000, ...change }))

  it('is the active one, or else the next one', () => {
    const planned = [fault('late', 'planned', 9_000), fault('soon', 'planned', 5_000), fault('past', 'gone', 0)]
    expect(named({ faults: planned })).toMatchObject({ id: 'soon', inMs: 4_000, isActive: false })
    expect(named({ faults: [...planned, fault('now', 'active', 500)] })).toMatchObject({ id: 'now', isActive: true })
    expect(named({ faults: [{ ...fault('now', 'active', 500), effectiveFromMs: 600 }] })).toMatchObject({ forMs: 400 })
    expect(named({ faults: [fault('past', 'gone', 0)] })).toBeNull()
  })
  it('is none during cleanup and after the run, even if faults were still planned', () => {
    const faults = [fault('never', 'planned', 5_000)]
    expect(named({ faults, phase: 'cleanup' })).toBeNull()
    expect(
      named({
        faults,
        ended: {
          end: 'CANCELED',
          stopped_by: 'person',
          verdict: 'INCONCLUSIVE',
          valid: true,
          reason: 'The run did not go on to its end.',
          cleanup: { done: 7, of: 7 },
        },
      }),
    ).toBeNull()
  })
})

describe('the cluster map', () => {
  /** Sizes of the map in the smallest window, and on a large screen. */
  const SIZES = [
    { width: 326, height: 180 },
    { width: 374, height: 172 },
    { width: 640, height: 560 },
  ]
  const idsOf = (n: number): string[] => Array.from({ length: n }, (_, i) => `n${i + 1}`)
  type Box = { name: string; x: number; y: number; halfWidth: number; halfHeight: number }
  const overlap = (a: Box, b: Box): boolean =>
    Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight

  it('shows nodes, crowns, badges and the delays on all links without overlaps', () => {
    for (const size of SIZES) {
      for (let n = 1; n <= MAP_NODES_MAX; n++) {
        const ids = idsOf(n)
        const places = placeNodes(ids, size)
        const links = ids.flatMap((from) =>
          ids.filter((to) => to !== from).map((to) => ({ from, to, state: 'cut' as const, delayMs: 0, rttMs: null })),
        )
        const boxes: Box[] = links.map((link) => ({
          name: `${link.from}-${link.to}`,
          ...placeLink(link, places)!.mark,
          halfWidth: 9.5,
          halfHeight: 4,
        })) // three digits
        for (const [id, { x, y, badge }] of places.nodes) {
          const side = places.nodePx * 0.7 // the square inside the circle
          boxes.push(
            { name: id, x, y, halfWidth: side, halfHeight: side },
            { name: `badge of ${id}`, ...badge, halfWidth: 8, halfHeight: 8 },
          )
          expect(y - places.nodePx - 18, `crown of ${id}`).toBeGreaterThanOrEqual(0)
        }
        const where = `${n} nodes, ${size.width}×${size.height}`
        for (const [i, box] of boxes.entries()) {
          const isInside =
            box.x >= box.halfWidth &&
            box.y >= box.halfHeight &&
            box.x + box.halfWidth <= size.width &&
            box.y + box.halfHeight <= size.height
          expect(isInside, `${where}: ${box.name} is inside`).toBe(true)
          const others = boxes.slice(i + 1).filter((other) => !other.name.endsWith(box.name) && overlap(box, other))
          expect(
            others.map(({ name }) => name),
            `${where}: what ${box.name} overlaps`,
          ).toEqual([])
        }
      }
    }
  })

  it('outlines each zone round its own nodes', () => {
    const ids = ['n1', 'n2', 'n3', 'n4']
    const nodes = ids.map((id, i) => ({
      id,
      zone: i < 2 ? 'a' : i === 2 ? 'b' : null,
      state: 'follower' as const,
      term: 1,
      commit: 0,
      lag: 0,
      pid: 1,
    }))
    const zones = zoneOutlines(nodes, placeNodes(ids, SIZES[0]!).nodes)
    expect(zones.map(({ title }) => title)).toEqual(['a: n1, n2', 'b: n3'])
    expect(zones.every(({ path }) => !/NaN/.test(path))).toBe(true)
  })
})

describe('active faults', () => {
  const acting = (change: Partial<LiveFrame['faults'][number]>) => ({ ...fault('f', 'active', 0), ...change })
  const size = { what: 'fsync', asked: 100, seen: 101.3, spread: 0.8, n: 9, unit: 'ms' }
  const at = (change: object) => ({ nodes: [], links: [], clients: [], groups: [], ...change })

  it('belong to the nodes that they act on, also through client links, until they end', () => {
    const faults = [
      acting({ id: 'a', at: at({ nodes: ['n1'] }) }),
      acting({ id: 'b', at: at({ clients: ['n1'] }) }),
      acting({ state: 'gone', at: at({ nodes: ['n1'] }) }),
    ]
    expect(faultsAt(faults, 'n1').map(({ id }) => id)).toEqual(['a', 'b'])
    expect(faultsAt(faults, 'n2')).toEqual([])
  })

  it('show the measured size as a number or a text', () => {
    const slow = acting({ fault: 'fsync-slow', label: '100ms', at: at({ nodes: ['n1'] }), size })
    expect(faultTitle(slow)).toBe('f: fsync-slow 100ms on n1, measured: 101 ms')
    expect(measuredText(acting({ measured: '8 links silent', size: { ...size, unit: '' } }))).toBe('8 links silent')
  })

  it('mark each link that they act on', () => {
    const link = { from: 'n1', to: 'n2' }
    expect([
      ...faultsOnLinks([
        acting({ fault: 'loss', label: '10%', at: at({ links: [link] }) }),
        acting({ fault: 'latency', at: at({ links: [link] }) }),
      ]),
    ]).toEqual([['n1-n2', 'loss 10%, latency']])
    expect((['ok', 'cut', 'slow', 'touched'] as const).map((state) => linkMark({ state, delayMs: 80 }))).toEqual([
      '',
      '✕',
      '80',
      '≈',
    ])
    expect(linkMark({ state: 'slow', delayMs: 1_500 })).toBe('1.5s')
  })

  it('names a link once if a fault is on both of its directions', () => {
    const on = (...ends: [string, string][]): string => {
      const one = fault('f', 'active', 0)
      return targetText({ ...one, at: { ...one.at, links: ends.map(([from, to]) => ({ from, to })) } })
    }
    expect(on(['n1', 'n2'], ['n2', 'n1'])).toBe('n1↔n2')
    expect(on(['n1', 'n2'], ['n1', 'n3'])).toBe('n1→n2, n1→n3')
  })
})
