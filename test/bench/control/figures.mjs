/** The figures of the control, and whether two sets of them agree. They come from the history, not from the judge. */

/** A request that takes longer has waited for the outage to end. */
const SLOW_MS = 500

/** By figure: a difference that the load can't resolve. A request is due every 10 ms. */
export const RESOLUTION = { outageMs: 20, errors: 2, lost: 0 }

/**
 * Returns the figures of one run: outage and errors for each kill, and the lost writes of the whole run.
 *
 * The outage lasts from the kill to the last bad request that was due before the restart. Errors are the requests that
 * failed or timed out, until the next kill.
 *
 * @param report `report.json`
 * @param history the lines of `history.jsonl`
 */
export function figuresOf({ faults, lost_writes: lost }, history) {
  const requests = history
    .filter(({ op }) => op === 'put' || op === 'call')
    .map(({ outcome, intended_ns: dueNs, end_ns: endNs }) => ({
      dueMs: dueNs / 1e6,
      isError: outcome !== 'ok',
      isBad: outcome !== 'ok' || (endNs - dueNs) / 1e6 > SLOW_MS,
    }))
  // A request that is in progress at the kill was due a little earlier.
  const fromMs = (kill) => (kill ? kill.requested_ms - 100 : Infinity)
  const kills = faults.map((kill, at) => {
    const own = requests.filter(({ dueMs }) => dueMs >= fromMs(kill) && dueMs < fromMs(faults[at + 1]))
    const down = own.filter(({ dueMs }) => dueMs < kill.undone_ms)
    const lastBadMs = Math.max(kill.requested_ms, ...down.filter(({ isBad }) => isBad).map(({ dueMs }) => dueMs))
    return { outageMs: lastBadMs - kill.requested_ms, errors: own.filter(({ isError }) => isError).length }
  })
  return {
    outageMs: kills.map(({ outageMs }) => outageMs),
    errors: kills.map(({ errors }) => errors),
    lost: typeof lost === 'number' ? [lost] : [],
  }
}

export function spreadOf(values) {
  const sorted = values.toSorted((a, b) => a - b)
  const n = sorted.length
  return { median: (sorted[(n - 1) >> 1] + sorted[n >> 1]) / 2, low: sorted[0], high: sorted[n - 1] }
}

/** With fewer values, their range says too little about the next median. */
const VALUES_FOR_MEDIANS = 6

/**
 * Whether a figure is the same with and without the lab. The ranges have to overlap. Given enough values, the medians
 * also have to differ by no more than the values without the lab do among themselves.
 */
export function agree(withLab, without, resolution) {
  if (withLab.length === 0 || without.length === 0) return withLab.length === without.length
  const [lab, control] = [spreadOf(withLab), spreadOf(without)]
  const overlap = lab.low <= control.high + resolution && control.low <= lab.high + resolution
  const areNear = Math.abs(lab.median - control.median) <= control.high - control.low + resolution
  return overlap && (areNear || without.length < VALUES_FOR_MEDIANS)
}
