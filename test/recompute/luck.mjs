/**
 * A return more than 500 ms before the end of its fault counts only if luck doesn't explain it. Take the requests of the
 * fault's time whose kind had a bad one. "Early" are those from the first bad one to the last bad one before the return,
 * and "later" the rest after them.
 *
 * - It doesn't count if two or more later requests of a kind were bad, and at least half of that kind.
 * - With fewer than two bad early ones, it counts if at most one later one was bad, or at most 1 %.
 * - It counts if no bad early one stood alone, and at least two later ones were all good.
 * - Otherwise it counts if N · P(so many early ones are bad | later share) and N · P(so many later ones are good | early
 *   share) are both at most 0.01. A share is (bad + 1) / (all + 2).
 *
 * If it doesn't, service is restored with the answer to the first good request that was due after the fault.
 */
const badOf = (requests) => requests.filter(({ isGood }) => !isGood)

export function afterLuck(recovery, { requests }, { fromMs, toMs, undoneMs, observedToMs }) {
  const { restoredMs, recoveredMs, strays } = recovery
  const endMs = Math.min(undoneMs ?? Infinity, toMs)
  if (restoredMs === null || restoredMs >= endMs - 500) return recovery
  const between = (firstMs, lastMs) =>
    requests
      .filter(({ intendedMs }) => intendedMs >= firstMs && intendedMs < lastMs)
      .sort((a, b) => a.intendedMs - b.intendedMs)
  const during = between(fromMs, endMs)
  if (counts(restoredMs, during)) return recovery
  const back = endMs < toMs ? between(endMs, observedToMs).find(({ isGood }) => isGood) : undefined
  if (back === undefined) {
    const earliestMs = Math.max(restoredMs, badOf(during).at(-1).intendedMs)
    return {
      ...recovery,
      restoredMs: null,
      recoveredMs: null,
      strays: undefined,
      censoredAtMs: observedToMs,
      earliestMs,
    }
  }
  const left = badOf(between(back.intendedMs, Infinity)).filter(
    ({ intendedMs }) => intendedMs >= strays?.first_ms && intendedMs <= strays?.last_ms,
  )
  return {
    ...recovery,
    restoredMs: back.settledMs,
    recoveredMs: recoveredMs && Math.max(recoveredMs, back.settledMs),
    strays: left[0] && { requests: left.length, first_ms: left[0].intendedMs, last_ms: left.at(-1).intendedMs },
  }
}

function counts(backMs, during) {
  const kinds = [...new Set(badOf(during).map(({ op }) => op))]
  const own = during.filter(({ op }) => kinds.includes(op))
  const earlyBad = badOf(own).filter(({ intendedMs }) => intendedMs < backMs)
  const later = own.slice(own.indexOf(earlyBad.at(-1)) + 1)
  const laterBad = badOf(later).length
  for (const kind of kinds) {
    const all = later.filter(({ op }) => op === kind)
    if (badOf(all).length >= 2 && 2 * badOf(all).length >= all.length) return false
  }
  if (earlyBad.length < 2) return laterBad <= 1 || 100 * laterBad <= later.length
  const early = own.indexOf(earlyBad.at(-1)) - own.indexOf(earlyBad[0]) + 1
  const places = new Set(earlyBad.map((request) => own.indexOf(request)))
  const areRuns = [...places].every((at) => places.has(at - 1) || places.has(at + 1))
  if (areRuns && later.length >= 2 && laterBad === 0) return true
  const tails = [
    atLeast(earlyBad.length, early, (laterBad + 1) / (later.length + 2)),
    atLeast(later.length - laterBad, later.length, 1 - (earlyBad.length + 1) / (early + 2)),
  ]
  return tails.every((tail) => own.length * tail <= 0.01)
}

/** Builds the binomial distribution one trial at a time. */
function atLeast(k, n, p) {
  let shares = [1]
  for (let trial = 0; trial < n; trial++)
    shares = [...shares, 0].map((share, hits, all) => share * (1 - p) + (all[hits - 1] ?? 0) * p)
  return shares.slice(k).reduce((sum, share) => sum + share, 0)
}
