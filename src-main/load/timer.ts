/** A precise timer for the sender. A separate thread waits for the due time, see `timer-thread.ts`. */
import { once } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { CHANGES, DUE, NEVER, SLEEPS_UNTIL, THEN, type TimerData, WAKES } from './timer-state'

export interface Timer {
  /**
   * Calls back once, soon after this time on CLOCK_MONOTONIC. Each call replaces the previous time; null cancels it.
   * @param thenNs the time of the following call, if it is known. It only saves processor time
   */
  wakeAt(dueNs: bigint | null, thenNs?: bigint | null): void
}

/** `Atomics.waitAsync` is newer than the types that we build with. It costs less than a message from the thread. */
const { waitAsync } = Atomics as unknown as {
  waitAsync(array: Int32Array, index: number, value: number): { value: Promise<unknown> | string }
}

/** Resolves when the thread is running. */
export async function createTimer(onDue: () => void): Promise<Timer> {
  const signals = new Int32Array(new SharedArrayBuffer(2 * 4))
  const times = new BigInt64Array(new SharedArrayBuffer(3 * 8)).fill(NEVER)
  const workerData: TimerData = { signals, times }
  await once(new Worker(new URL('./timer.js', import.meta.url), { workerData }), 'online')
  void callBack(signals, onDue)
  return {
    wakeAt(dueNs, thenNs) {
      Atomics.store(times, THEN, thenNs ?? NEVER)
      Atomics.store(times, DUE, dueNs ?? NEVER)
      Atomics.add(signals, CHANGES, 1) // a thread that is about to sleep now looks again
      if (dueNs !== null && dueNs < Atomics.load(times, SLEEPS_UNTIL)) Atomics.notify(signals, CHANGES)
    },
  }
}

async function callBack(signals: Int32Array, onDue: () => void): Promise<never> {
  for (let seen = 0; ; onDue()) {
    const { value } = waitAsync(signals, WAKES, seen)
    // If the next time has come already, answers are read first. Otherwise a high rate would leave no time for them.
    await (typeof value === 'string' ? nextTurn() : value)
    seen = Atomics.load(signals, WAKES)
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
