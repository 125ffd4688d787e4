/**
 * Entry of a simulator thread. It takes ranges of seeds and answers each with its tally. An exception reaches the main
 * thread as `error`.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { judgeHistory } from './judge-history'
import { planOf, type PlanOptions } from './plan'
import { runSimulation } from './simulation'
import { addResult, emptyTally } from './tally'

export interface SeedRange {
  from: number
  /** Included. */
  to: number
}

if (parentPort === null) throw new Error('sim: this file runs as a worker thread only; call runSeeds')
const port = parentPort
const options = workerData as PlanOptions

port.on('message', async ({ from, to }: SeedRange) => {
  const tally = emptyTally()
  for (let seed = from; seed <= to; seed++) addResult(tally, await runSimulation(planOf(seed, options), judgeHistory))
  port.postMessage(tally)
})
