/**
 * The timer thread: sleeps until the given time and then wakes the sender. `setTimeout` is inaccurate by milliseconds,
 * and a busy loop would occupy a core that the nodes need.
 *
 * Switching between threads is a large part of what a request costs. So the thread goes back to sleep until the time
 * that the sender has announced, and the sender has to wake it only for an earlier one.
 */
import { workerData } from 'node:worker_threads'
import { CHANGES, DUE, NEVER, SLEEPS_UNTIL, THEN, type TimerData, WAKES } from './timer-state'

const { signals, times } = workerData as TimerData

for (;;) {
  const seen = Atomics.load(signals, CHANGES)
  const nowNs = process.hrtime.bigint()
  let untilNs = Atomics.load(times, DUE)
  if (untilNs <= nowNs) {
    if (Atomics.compareExchange(times, DUE, untilNs, NEVER) !== untilNs) continue
    Atomics.add(signals, WAKES, 1)
    Atomics.notify(signals, WAKES)
    continue
  }
  if (untilNs === NEVER) {
    const thenNs = Atomics.load(times, THEN)
    if (thenNs > nowNs) untilNs = thenNs
  }
  Atomics.store(times, SLEEPS_UNTIL, untilNs)
  Atomics.wait(signals, CHANGES, seen, untilNs === NEVER ? Infinity : Number(untilNs - nowNs) / 1e6)
}
