/** Runs seeds on several threads. Each thread takes the next few seeds when it is done with the last ones. */
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import type { PlanOptions } from './plan'
import { addTally, emptyTally, type SeedTally } from './tally'
import type { SeedRange } from './worker'

export interface RunSeedsOptions extends PlanOptions, SeedRange {
  /** Default: the number of cores. */
  threads?: number
  /** The built worker. By default it is next to the built file that calls this. */
  entry?: URL
  onProgress?: (tally: SeedTally) => void
  /** No thread takes further seeds once this is aborted. */
  signal?: AbortSignal
}

/** A simulation leaves much garbage behind. Collecting it less often makes all of them a tenth faster. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 }
/** Seeds that a thread takes at a time: few enough for steady progress, and enough to make messages cheap. */
const SEEDS_PER_TURN = 8

/**
 * Runs a range of seeds and returns their tally, or that of the seeds that had begun when `signal` was aborted.
 *
 * @throws (rejects) if a thread fails. This is an error of the simulator, not of a simulated cluster
 */
export async function runSeeds(options: RunSeedsOptions): Promise<SeedTally> {
  const { from, to, faults, nodes, onProgress, signal, entry = builtEntry() } = options
  const turns = Math.ceil((to - from + 1) / SEEDS_PER_TURN)
  const threads = Math.max(1, Math.min(options.threads ?? availableParallelism(), turns))
  const total = emptyTally()
  let next = from
  const take = (): SeedRange | null => {
    if (next > to || signal?.aborted) return null
    const range = { from: next, to: Math.min(to, next + SEEDS_PER_TURN - 1) }
    next = range.to + 1
    return range
  }
  const workers = Array.from(
    { length: threads },
    () => new Worker(entry, { resourceLimits, workerData: { faults, nodes } satisfies PlanOptions }),
  )
  try {
    await Promise.all(
      workers.map((worker) => feed(worker, take, (tally) => (addTally(total, tally), onProgress?.(total)))),
    )
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()))
  }
  return total
}

function feed(worker: Worker, take: () => SeedRange | null, done: (tally: SeedTally) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    const go = (): void => {
      const range = take()
      if (range === null) resolve()
      else worker.postMessage(range)
    }
    worker.on('message', (tally: SeedTally) => {
      done(tally)
      go()
    })
    worker.once('error', reject)
    worker.once('exit', (code) => reject(new Error(`sim: a thread ended with code ${code} before it answered`)))
    go()
  })
}

/**
 * Built files are in out/main, and shared chunks one folder below. The bundler must not treat this as an asset of its
 * own.
 */
function builtEntry(): URL {
  const here = import.meta.url
  const file = here.includes('/chunks/') ? '../sim.js' : './sim.js'
  return new URL(file, here)
}
