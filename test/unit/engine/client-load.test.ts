/** Traffic faults in the readings of a load generator, which these tests write by hand. */
import { describe, expect, it } from 'vitest'
import type { FaultKind } from '@shared/plan/faults'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { observerOf } from '../../../src-main/faults'
import type { FaultObservation } from '../../../src-main/faults/fault'
import { ClientLoad } from '../../../src-main/faults/client-load'
import type { GroupReading } from '../../../src-main/load/protocol'

const { plan } = parsePlan(
  'faultline: 1\ntitle: T\nload: { name: web, rate: 20/s, keys: 10 }\nexpect: [{ metric: lost_writes, is: "== 0" }]\n',
  noDescriptions,
)

const START_NS = 5e9
const COUNTS = ['intended', 'toFirstKey', 'values', 'valueBytes', 'waited', 'pacedBytes', 'pacedMs'] as const

/** Records one reading every 200 ms since the load started, each with the increase since the previous one. */
class Load {
  readonly clientLoad = new ClientLoad(plan!.loads)
  private atNs = 0
  private reading: GroupReading = {
    name: 'web',
    inFlight: 0,
    waiting: 0,
    pool: null,
    retries: 0,
    inUseMax: 0,
    waited: 0,
    intended: 0,
    toFirstKey: 0,
    values: 0,
    valueBytes: 0,
    pacedBytes: 0,
    pacedMs: 0,
  }

  constructor() {
    this.clientLoad.record({ atNs: 0, groups: [this.reading] }, START_NS)
  }

  add(times: number, since: Partial<GroupReading>): this {
    for (let i = 0; i < times; i++) {
      const { reading } = this
      const counts = COUNTS.map((key) => [key, reading[key] + (since[key] ?? 0)])
      this.reading = { ...reading, ...since, ...(Object.fromEntries(counts) as Partial<GroupReading>) }
      this.atNs += 2e8
      this.clientLoad.record({ atNs: this.atNs, groups: [this.reading] }, START_NS)
    }
    return this
  }

  /** Returns what the observer reports for a fault of four seconds that was acknowledged at this moment. */
  observe(kind: FaultKind, values: Record<string, unknown>, acknowledgedMs = 0) {
    const acknowledgedNs = START_NS + acknowledgedMs * 1e6
    const drawn = { nodes: [], links: [], clients: [], groups: ['web'], roles: {} }
    const observation = {
      load: this.clientLoad,
      values,
      drawn,
      acknowledgedNs,
      untilNs: acknowledgedNs + 4e9,
    } as unknown as FaultObservation
    const { isThere, isGone, size } = observerOf(kind)
    return { there: isThere(observation), gone: isGone(observation), size: size?.(observation) ?? null }
  }
}

describe('a spike', () => {
  it('is observed only when the rate is too high to be random', () => {
    const values = { rate: 40 }
    expect(new Load().add(5, { intended: 8 }).observe('spike', values).there).toBeNull()
    expect(new Load().add(8, { intended: 8 }).observe('spike', values)).toMatchObject({
      there: 'web: 40.0 /s',
      gone: null,
    })
    expect(new Load().add(8, { intended: 4 }).observe('spike', values)).toMatchObject({
      there: null,
      gone: 'web: 20.0 /s',
    })
  })

  it('is measured only between readings that are entirely within it', () => {
    const load = new Load().add(5, { intended: 4 }).add(10, { intended: 8 })
    expect(load.observe('spike', { rate: 40 }, 900).size).toMatchObject({ asked: 40, seen: 40, spread: 0, n: 10 })
    expect(load.observe('spike', { rate: 40 }, 800).size!.seen).toBeLessThan(40)
  })

  it('with a factor is observed and measured by that factor', () => {
    expect(new Load().add(8, { intended: 8 }).observe('spike', { rate: { times: 2 } })).toMatchObject({
      there: 'web: 40.0 /s',
      size: { asked: 2, seen: 2, unit: 'x' },
    })
  })

  it('that another one replaces is weaker than configured', () => {
    const load = new Load().add(10, { intended: 40 }).add(10, { intended: 8 })
    expect(load.observe('spike', { rate: { times: 10 } }).size).toMatchObject({ asked: 10, seen: 6, isWeaker: true })
  })

  it('is gone when the load has ended', () => {
    const load = new Load()
    load.clientLoad.isOver = true
    expect(load.observe('spike', { rate: 40 }).gone).toBe('the load has ended')
  })
})

it('a ramp is observed on its way, and its size is extrapolated to its end', () => {
  const load = new Load()
  // from 20/s to 420/s in 4 s: in the middle of the k-th fifth of a second 20 + 10·(2k + 1)
  for (let k = 0; k < 20; k++) load.add(1, { intended: (20 + 10 * (2 * k + 1)) / 5 })
  expect(load.observe('ramp', { to: 420 }).there).toMatch(/^web: 20 → 37\d \/s$/)
  const { size } = load.observe('ramp', { to: 420 })
  expect(size).toMatchObject({ asked: 420, n: 10 })
  expect(size!.seen).toBeCloseTo(420, 6)
  expect(new Load().add(20, { intended: 4 }).observe('ramp', { to: 420 }).there).toBeNull()
})

it('a hot key is observed by its share of the requests, and is gone when ten keys share them equally', () => {
  expect(new Load().add(20, { intended: 20, toFirstKey: 16 }).observe('hot-key', { share: 0.8 })).toMatchObject({
    there: 'web: 80.0 %',
    gone: null,
    size: { asked: 80, seen: 80 },
  })
  expect(new Load().add(20, { intended: 20, toFirstKey: 2 }).observe('hot-key', { share: 0.8 })).toMatchObject({
    there: null,
    gone: 'web: 10.0 %',
  })
})

it('large values are observed with the first write', () => {
  expect(new Load().add(3, { intended: 4 }).observe('large-values', { size: 64_000 })).toMatchObject({
    there: null,
    gone: null,
    size: null,
  })
  expect(new Load().add(1, { values: 2, valueBytes: 128_000 }).observe('large-values', { size: 64_000 })).toMatchObject(
    { there: 'web: 64.0 KB', size: { asked: 64, seen: 64 } },
  )
})

it('a small connection pool is observed only when requests wait for a connection', () => {
  const idle = new Load().add(5, { pool: 2, inUseMax: 1 })
  expect(idle.observe('pool', { size: 2 })).toMatchObject({ there: null, gone: null, size: null })
  const pinned = new Load().add(5, { pool: 2, inUseMax: 2, waited: 3 })
  expect(pinned.observe('pool', { size: 2 })).toMatchObject({
    there: 'web: 3 requests waited for a pool of 2 connections',
    gone: null,
    size: { asked: 2, seen: 2 },
  })
  expect(pinned.add(1, { pool: null, inUseMax: 7 }).observe('pool', { size: 2 }, 1000).gone).toBe(
    'web: up to 7 connections to a node',
  )
})

it('changed retries are observed in the setting of the load generator, because a healthy service gets none', () => {
  const load = new Load().add(5, { intended: 4, retries: 3 })
  expect(load.observe('retries', { times: 3 })).toMatchObject({ there: 'web: at most 3 retries', gone: null })
  expect(load.add(1, { intended: 4, retries: 0 }).observe('retries', { times: 3 }, 1000)).toMatchObject({
    there: null,
    gone: 'web: at most 0 retries',
  })
})

it('slow clients are observed by their throughput, and are gone when a request is not delayed', () => {
  const slow = new Load().add(5, { intended: 4, pacedBytes: 100, pacedMs: 200 })
  expect(slow.observe('slow-clients', { rate: 500 })).toMatchObject({
    there: 'web: 500 B/s',
    gone: null,
    size: { asked: 500, seen: 500 },
  })
  expect(
    slow.add(1, { intended: 4, pacedBytes: 0, pacedMs: 0 }).observe('slow-clients', { rate: 500 }, 1000),
  ).toMatchObject({ there: null, gone: 'web: at full speed' })
})
