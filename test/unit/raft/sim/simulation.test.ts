/** Whole clusters in virtual time hold every invariant, reach the required coverage and are repeatable. */
import { describe, expect, it } from 'vitest'
import { COVERAGE_EVENTS, type CoverageEvent } from '../../../../src-main/raft/sim/coverage'
import { judgeHistory } from '../../../../src-main/raft/sim/judge-history'
import { planOf, type SimulationPlan } from '../../../../src-main/raft/sim/plan'
import { runSimulation, type SimulationResult } from '../../../../src-main/raft/sim/simulation'

const SEEDS = 25

function simulate(
  seed: number,
  faults: 'all' | 'none' = 'all',
  nodes: number | null = null,
): Promise<SimulationResult> {
  return runSimulation(planOf(seed, { faults, nodes }), judgeHistory)
}

/** Events that every simulation with faults must cover. */
const REQUIRED: readonly CoverageEvent[] = [
  '60 s of virtual time',
  '200 client operations',
  'crash that lost unsynced data',
  'two network faults',
  'leader elected',
  'write acknowledged',
  'read served',
]

describe('simulations with faults', () => {
  it('also draw what only some plans use', () => {
    const plans = Array.from({ length: 200 }, (_, seed) => planOf(seed, { faults: 'all', nodes: null }))
    const share = (has: (plan: SimulationPlan) => boolean): number => plans.filter(has).length / plans.length
    expect(share(({ slowDisksMs, raft }) => Math.max(...slowDisksMs) > raft.electionTimeoutMs[0])).toBeGreaterThan(0.01)
    expect(share(({ priorities }) => new Set(priorities).size > 1)).toBeGreaterThan(0.1)
    expect(share(({ learners }) => learners > 0)).toBeGreaterThan(0.05)
    expect(share(({ distancesMs }) => Math.max(...distancesMs) > 50)).toBeGreaterThan(0.02)
    expect(share(({ faultSchedule }) => faultSchedule.some(({ kind }) => kind === 'force-members'))).toBeGreaterThan(
      0.02,
    )
  })

  it(`hold every invariant, converge, and reach the required coverage, seeds 1 to ${SEEDS}`, async () => {
    const met = new Set<CoverageEvent>()
    for (let seed = 1; seed <= SEEDS; seed++) {
      const result = await simulate(seed)
      expect(result.failure, `seed ${seed}`).toBeNull()
      for (const event of REQUIRED) expect(result.covered, `seed ${seed}`).toContain(event)
      for (const event of result.covered) met.add(event)
    }
    const faults: CoverageEvent[] = [
      'crash between snapshot and log cut',
      'torn write cut',
      'disk full',
      'node paused',
      'one-way partition',
      'path clogged',
      'link narrow',
      'leader crashed while it added a node',
      'message replayed',
    ]
    const answers: CoverageEvent[] = [
      'snapshot installed',
      'membership change finished',
      'timeout adapted',
      'repeat answered from the session',
    ]
    for (const event of [...faults, ...answers]) expect(met).toContain(event)
  })

  it('continue until the required coverage is reached: clients without answers during the faults finish after the heal', async () => {
    const slow = planOf(6, { faults: 'all', nodes: null })
    const clients = slow.clients.slice(0, 1).map((client) => ({ ...client, thinkMs: 900, burst: 0 }))
    const result = await runSimulation({ ...slow, clients }, judgeHistory)
    expect(result.failure).toBeNull()
    expect(result.operations).toBeGreaterThanOrEqual(200)
    expect(result.virtualMs).toBeGreaterThan(60_000)
  })

  it('give the same history for the same seed, to the last bit', async () => {
    const [first, again, other] = [await simulate(3), await simulate(3), await simulate(4)]
    expect(again).toEqual(first)
    expect(other.digest).not.toEqual(first.digest)
  })

  it('use the given number of voters', async () => {
    expect(planOf(1, { faults: 'all', nodes: 5 }).voters).toBe(5)
    expect((await simulate(1, 'all', 5)).failure).toBeNull()
  })

  it('report a history that is not linearizable as a safety failure', async () => {
    const { failure } = await runSimulation(planOf(2, { faults: 'none', nodes: 3 }), () => ({
      verdict: 'violated',
      key: 'k1',
    }))
    expect(failure).toMatchObject({ kind: 'safety', invariant: 'linearizable' })
  })
})

describe('simulations without faults', () => {
  it('elect one leader, lose nothing and have no fault', async () => {
    const result = await simulate(1, 'none')
    expect(result.failure).toBeNull()
    expect(result.covered).toContain('200 client operations')
    for (const event of ['crash', 'partition', 'message lost', 'write of unknown fate'] as const)
      expect(result.covered).not.toContain(event)
  })
})

it('coverage lists each event once', () => {
  expect(new Set(COVERAGE_EVENTS).size).toBe(COVERAGE_EVENTS.length)
})
