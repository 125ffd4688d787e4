/** A closed loop of writes: each client sends its next write when the last one is answered. */

const KEYS = 1_000

/**
 * @typedef {object} Load
 * @property {number} port of the leader
 * @property {string[][]} keys for each client, the keys that it writes in turn
 * @property {string} value
 * @property {(isOk: boolean, sentMs: number) => boolean} answered gets each answer, and says whether the client goes on
 */

/**
 * @param {(load: Load) => Promise<unknown>} write resolves when all clients have ended
 * @param {{ port: number, clients: number, warmUpMs: number, measureMs: number, valueBytes: number }} settings
 * @returns {Promise<{ latenciesMs: Float64Array, failed: number, cpuShare: number }>} the latencies of the writes within
 *   the measured time, ascending; all failed writes; and what this process used of one core
 */
export async function closedLoop(write, { port, clients, warmUpMs, measureMs, valueBytes }) {
  const keys = Array.from({ length: clients }, (_, client) =>
    Array.from({ length: KEYS }, (_, i) => `k${(client * 37 + i * 7) % KEYS}`),
  )
  const fromMs = performance.now() + warmUpMs
  const untilMs = fromMs + measureMs
  const latenciesMs = []
  let failed = 0
  let before
  const answered = (isOk, sentMs) => {
    const nowMs = performance.now()
    if (nowMs >= fromMs) before ??= process.cpuUsage()
    if (!isOk) failed++
    else if (sentMs >= fromMs && nowMs <= untilMs) latenciesMs.push(nowMs - sentMs)
    return isOk && nowMs < untilMs
  }
  await write({ port, keys, value: 'x'.repeat(valueBytes), answered })
  const { user, system } = process.cpuUsage(before)
  return { latenciesMs: Float64Array.from(latenciesMs).sort(), failed, cpuShare: (user + system) / 1_000 / measureMs }
}
