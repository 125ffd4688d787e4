// A described system gives less evidence than a Raft cluster, and its timeouts are not known.
import { describe, expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import { operatorView } from '../../../src-main/judge/operator-view'
import { goodOf } from '../../../src-main/judge/requests'
import { timedRun } from '../../../src-main/judge/timed-run'
import { plan, records } from '../judge/run'
import { causesOf, findingsOf, isOdd, type Odd, trip } from './watched'

const described = (odd: Odd): Odd => ({ ...odd, rest: { signals: ['probes'], timers: null } })
const isPair = (node: string, peer: string): boolean => [node, peer].sort().join() === 'n1,n2'

it('gives the diagnosis none of Raft’s timeouts and none of a node’s own measurements', () => {
  const other: Plan = plan({ cluster: { ...plan().cluster, system: 'described' } })
  expect(operatorView(timedRun(records(), other), other, goodOf(other))).toMatchObject({ signals: [], timers: null })
})

describe('links', () => {
  const silentFor = (silentMs: number): Odd => ({ link: (_, __, second) => (second % 2 === 1 ? { silentMs } : {}) })

  it('are not flapping if a few pings are late, although that would start an election in Raft', () => {
    expect(causesOf(silentFor(300))).toContain('flapping')
    expect(causesOf(described(silentFor(300)))).toEqual([])
  })

  it('are flapping if five pings are missed again and again', () => {
    expect(causesOf(described(silentFor(650)))).toEqual(['flapping'])
  })

  it('have latency only if every round trip is slow, because a busy machine delays some of them', () => {
    const withTrips = (readings: ReturnType<typeof trip>): Odd => ({
      link: (node, peer, second) => (isOdd(second) && isPair(node, peer) ? { readings } : {}),
    })
    expect(causesOf(described(withTrips(trip(20, 1, 90))))).toEqual([])
    expect(causesOf(described(withTrips(trip(80, 78, 90))))).toEqual(['latency'])
  })
})

it('a node that has never answered on the clients’ port has not crashed', () => {
  const refusing = (from: number): Odd => ({
    probe: (node, second) => (node === 'n3' && second >= from ? { answeredMs: null } : {}),
  })
  expect(causesOf(described(refusing(0)))).toEqual([])
  expect(causesOf(described(refusing(10)))).toEqual(['crash'])
})

it('without probes, requests that queue up are not called overload, because a node may be down', () => {
  const queued: Odd = { request: (second) => (isOdd(second) ? { lateMs: 6_000, isGood: false } : {}) }
  expect(causesOf(described(queued))).toEqual(['overload'])
  expect(causesOf({ ...queued, rest: { signals: [], timers: null } })).toEqual([])
})

describe('after a failover to n2', () => {
  const failover = (formerRole: string, request: ReturnType<NonNullable<Odd['request']>>): Odd =>
    described({
      report(node, second) {
        if (second < 10 || node === 'n3') return {}
        return node === 'n2' ? { role: 'leader', term: 2 } : { role: formerRole }
      },
      request: (second) => (second < 10 ? {} : request),
    })
  const REFUSED = { isGood: false, isError: true }

  it('clients are the cause if the former leader goes on acknowledging their writes', () => {
    expect(findingsOf(failover('leader', {}))).toMatchObject([
      { cause: 'stuck-clients', nodes: ['n1'], fromMs: 10_000, toMs: 20_000, evidence: [{ value: 20 }] },
    ])
  })

  it('clients are the cause if the former leader refuses their writes, and they ask no other node', () => {
    expect(causesOf(failover('follower', REFUSED))).toEqual(['stuck-clients'])
  })

  it('clients are no cause if they moved, or if the former leader passes their writes on', () => {
    expect(causesOf(failover('leader', { writtenTo: 'n2' }))).toEqual([])
    expect(causesOf(failover('follower', { writtenTo: 'n2', ...REFUSED }))).toEqual([])
    expect(causesOf(failover('follower', {}))).toEqual([])
  })
})
