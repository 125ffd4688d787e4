/**
 * Acknowledged writes that were lost. An operation that began after the acknowledgement proves the loss if
 *
 * - it is a write with the same log index or a lower one, since Raft never uses an index twice unless entries are lost;
 *   or
 * - it was answered at the same log index or a higher one, and the key still had its value from before the write.
 *
 * A stale read proves neither, because it is answered at a lower index.
 */
export function lostWrites(operations) {
  const answers = operations.filter(({ outcome, index }) => outcome === 'ok' && index !== undefined)
  const writes = answers.filter(({ op, swapped }) => op !== 'get' && swapped !== false)
  const lost = writesBeforeReusedIndex(writes)
  const answersOf = Map.groupBy(answers, ({ key }) => key)
  const leftBehind = new Map(
    writes.filter(({ op }) => op !== 'delete').map((write) => [valueAfter(write), write.index]),
  )
  for (const write of writes) {
    const isMissing = ({ start_ns, index, result, prior }) =>
      start_ns > write.end_ns && index >= write.index && leftBehind.get(result ?? prior) < write.index
    if (answersOf.get(write.key).some(isMissing)) lost.add(write)
  }
  return lost.size
}

function writesBeforeReusedIndex(writes) {
  const byEnd = writes.toSorted((a, b) => b.end_ns - a.end_ns)
  const byStart = writes.toSorted((a, b) => a.start_ns - b.start_ns)
  const lost = new Set()
  let leastLaterIndex = Infinity
  for (const write of byEnd) {
    while (byStart.length > 0 && byStart.at(-1).start_ns > write.end_ns)
      leastLaterIndex = Math.min(leastLaterIndex, byStart.pop().index)
    if (leastLaterIndex <= write.index) lost.add(write)
  }
  return lost
}

/** Values are unique in a run, so the value of a key identifies the last write. */
function valueAfter({ op, value, prior }) {
  return op === 'append' ? (prior ?? '') + value : value
}
