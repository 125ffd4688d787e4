/**
 * The timer thread: sleeps until the given time and then wakes the sender. `setTimeout` is inaccurate by milliseconds,
 * and a busy loop would occupy a core that the nodes need.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { NEVER, type TimerData } from './timer-state'

const { version, dueNs } = workerData as TimerData

for (;;) {
  const seen = Atomics.load(version, 0)
  const due = Atomics.load(dueNs, 0)
  const leftMs = due === NEVER ? Infinity : Number(due - process.hrtime.bigint()) / 1e6
  if (leftMs > 0) Atomics.wait(version, 0, seen, leftMs)
  else if (Atomics.compareExchange(dueNs, 0, due, NEVER) === due) parentPort?.postMessage(null)
}
