/** Whether the cluster serves its clients, why not, and how long a state is held. */
import { describe, expect, it } from 'vitest'
import {
  ElectionSeries,
  HeldServiceState,
  type ServiceReadings,
  type ServiceState,
  serviceStateOf,
  stateOfServices,
  stateWithoutLeader,
} from '../../../src-main/run/service-state'

const well: ServiceReadings = {
  voters: 5,
  running: 5,
  reachable: 5,
  leader: { node: 'n1', isCutFromClients: false },
  leaderlessMs: 0,
  elections: { count: 0, forMs: 0 },
  availability: 1,
  unservedMs: 0,
  objective: 0.99,
}
const stateOf = (change: Partial<ServiceReadings>): string =>
  Object.values(serviceStateOf({ ...well, ...change })).join(': ')

describe('the service state', () => {
  it('is SERVING without a reason while the objective is met', () => {
    expect(serviceStateOf(well)).toEqual({ state: 'SERVING', reason: '' })
    expect(stateOf({ availability: null, unservedMs: null })).toBe('SERVING: ')
    expect(stateOf({ leader: null, leaderlessMs: 200 })).toBe('SERVING: ') // one late heartbeat
  })

  it('is NOT SERVING if 97 % of the requests fail, and DEGRADED if half of them do', () => {
    const statesAt = (availability: number): string[] =>
      [serviceStateOf, stateWithoutLeader, stateOfServices].map(
        (decide) => decide({ ...well, down: [], leaderless: null, availability } as never).state,
      )
    expect(statesAt(0.03)).toEqual(Array(3).fill('NOT SERVING'))
    expect(statesAt(0.5)).toEqual(Array(3).fill('DEGRADED'))
  })

  it('is NOT SERVING at an availability of 0 %, whatever the cause', () => {
    const out = { availability: 0, unservedMs: 1_400 }
    expect(stateOf(out)).toBe('NOT SERVING: n1 is the leader, but all requests have failed or been slow for 1.4 s')
    expect(stateOf({ ...out, leader: { node: 'n1', isCutFromClients: true } })).toBe(
      'NOT SERVING: clients can’t reach the leader, n1',
    )
    expect(stateOf({ ...out, leader: null, leaderlessMs: 2_400 })).toBe('NOT SERVING: no leader for 2.4 s')
    expect(stateOf({ ...out, leader: null, running: 2, reachable: 2 })).toBe(
      'NOT SERVING: no quorum: 2 of 5 voters are running',
    )
    expect(stateOf({ ...out, leader: null, reachable: 2 })).toBe(
      'NOT SERVING: no quorum: no node reaches more than 1 of the 4 others',
    )
    expect(stateOf({ ...out, leader: null, elections: { count: 36, forMs: 11_200 } })).toBe(
      'NOT SERVING: unstable: 36 elections in 11 s',
    )
  })

  it('is NOT SERVING within half a second when the cause is known', () => {
    expect(stateOf({ availability: 1, unservedMs: 400, leader: null, reachable: 1 })).toMatch(/^NOT SERVING: no quorum/)
    expect(stateOf({ availability: 1, unservedMs: 500, leader: null, leaderlessMs: 500 })).toBe(
      'NOT SERVING: no leader for 0.5 s',
    )
    expect(stateOf({ unservedMs: 400, leader: { node: 'n1', isCutFromClients: true } })).toBe(
      'NOT SERVING: clients can’t reach the leader, n1',
    )
  })

  it('is DEGRADED while some requests succeed, and during a short election', () => {
    expect(stateOf({ availability: 0.584 })).toBe('DEGRADED: 42 % of requests failed or are slow')
    expect(stateOf({ unservedMs: 200, leader: null, leaderlessMs: 400 })).toBe('DEGRADED: no leader for 0.4 s')
    expect(stateOf({ unservedMs: 0, leader: null, leaderlessMs: 900, reachable: 1 })).toMatch(/^DEGRADED: no quorum/) // local reads still succeed
  })
})

describe('the held state', () => {
  const serving: ServiceState = { state: 'SERVING', reason: '' }
  const degraded: ServiceState = { state: 'DEGRADED', reason: 'no leader for 0.1 s' }

  it('gets worse at once and better after two seconds', () => {
    const held = new HeldServiceState()
    expect(held.update(0, serving)).toEqual({ ...serving, sinceMs: 0 })
    expect(held.update(200, degraded)).toEqual({ ...degraded, sinceMs: 200 })
    expect(held.update(400, serving)).toEqual({ state: 'DEGRADED', reason: 'recovering for 0.0 s', sinceMs: 200 })
    expect(held.update(2_000, serving)).toMatchObject({ state: 'DEGRADED', reason: 'recovering for 1.6 s' })
    expect(held.update(2_200, serving)).toEqual({ ...serving, sinceMs: 2_200 })
  })

  it('changes once, not thirty times, during eleven seconds of elections', () => {
    const held = new HeldServiceState()
    const elections = new ElectionSeries()
    const shown: string[] = []
    let reason = ''
    elections.update(0, 1)
    for (let nowMs = 200; nowMs <= 11_200; nowMs += 200) {
      const hasLeader = nowMs % 400 === 0
      const now = serviceStateOf({
        ...well,
        availability: 0.6,
        leader: hasLeader ? well.leader : null,
        leaderlessMs: hasLeader ? 0 : 200,
        elections: elections.update(nowMs, 1 + Math.round((nowMs / 11_200) * 36)),
      })
      const { state, reason: why } = held.update(nowMs, now)
      if (shown.at(-1) !== state) shown.push(state)
      reason = why
    }
    expect(shown).toEqual(['DEGRADED'])
    expect(reason).toBe('unstable: 36 elections in 11 s')
  })
})

it('without a leader, the state follows the requests, and the reason names nodes that are down', () => {
  const stateOf = (change: Partial<ServiceReadings>): string =>
    Object.values(stateWithoutLeader({ ...well, voters: 3, running: 3, ...change })).join(': ')
  expect(stateOf({ running: 2 })).toBe('SERVING: ')
  expect(stateOf({ running: 2, availability: 0.7 })).toBe('DEGRADED: 2 of 3 nodes are running')
  expect(stateOf({ availability: 0.75 })).toBe('DEGRADED: 25 % of requests failed or are slow')
  expect(stateOf({ running: 0, availability: null, unservedMs: null })).toBe('NOT SERVING: 0 of 3 nodes are running')
})

describe('a series of elections', () => {
  it('restarts after three seconds without an election', () => {
    const elections = new ElectionSeries()
    expect(elections.update(0, 4).count).toBe(0) // those before the load don't count
    expect(elections.update(1_000, 6)).toEqual({ count: 2, forMs: 0 })
    expect(elections.update(4_000, 6)).toEqual({ count: 2, forMs: 3_000 })
    expect(elections.update(4_200, 6).count).toBe(0)
    expect(elections.update(9_000, 7)).toEqual({ count: 1, forMs: 0 })
  })
})
