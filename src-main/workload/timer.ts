/** A precise timer for the sender. A separate thread waits for the due time, see `timer-thread.ts`. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { NEVER, type TimerData } from './timer-state'

export interface Timer {
  /**
   * Calls back once, soon after this time on CLOCK_MONOTONIC. Each call replaces the previous time; null cancels it.
   */
  wakeAt(dueNs: bigint | null): void
}

/** Resolves when the thread is running. */
export async function createTimer(onDue: () => void): Promise<Timer> {
  const data: TimerData = {
    version: new Int32Array(new SharedArrayBuffer(4)),
    dueNs: new BigInt64Array(new SharedArrayBuffer(8)),
  }
  data.dueNs[0] = NEVER
  const worker = new Worker(new URL('./timer.js', import.meta.url), { workerData: data })
  await once(worker, 'online')
  worker.on('message', onDue)
  return {
    wakeAt(dueNs) {
      Atomics.store(data.dueNs, 0, dueNs ?? NEVER)
      Atomics.add(data.version, 0, 1)
      Atomics.notify(data.version, 0)
    },
  }
}

/** Measures how late the timer is, before the load starts. */
const SAMPLES = 50
const SAMPLE_GAP_NS = 2_000_000n

/**
 * @param onWake sets the function that the timer calls
 * @returns the delay of each trial, ms
 */
export async function measureTimerLagsMs(timer: Timer, onWake: (wake: () => void) => void): Promise<number[]> {
  const lagsMs: number[] = []
  for (let i = 0; i < SAMPLES; i++) {
    const dueNs = process.hrtime.bigint() + SAMPLE_GAP_NS
    await new Promise<void>((resolve) => {
      onWake(resolve)
      timer.wakeAt(dueNs)
    })
    lagsMs.push(Number(process.hrtime.bigint() - dueNs) / 1e6)
  }
  return lagsMs
}
