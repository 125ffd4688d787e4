/** Built together with a mutated core. It runs seeds with the settings of `sim --faults all` until one fails. */
import type { SimulationFailure } from '../../src-main/raft/sim/failure'
import { judgeHistory } from '../../src-main/raft/sim/judge-history'
import { planOf } from '../../src-main/raft/sim/plan'
import { runSimulation } from '../../src-main/raft/sim/simulation'

export interface Found {
  /** The seed that failed, or the last one. */
  seed: number
  failure: SimulationFailure | null
}

export async function hunt(firstSeed: number, lastSeed: number): Promise<Found> {
  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    const { failure } = await runSimulation(planOf(seed, { faults: 'all', nodes: null }), judgeHistory)
    if (failure !== null) return { seed, failure }
  }
  return { seed: lastSeed, failure: null }
}
