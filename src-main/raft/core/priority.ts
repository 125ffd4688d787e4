/**
 * Leadership priorities from 0 to 100 (default 100), for example to keep a distant replica from leading.
 *
 * - A node of low priority campaigns later. Its election timeouts are longer by the share that it lacks, and twice as
 *   long at 0. With timeouts from [T, 2T], a node of priority 0 lets all others campaign first.
 * - A leader of low priority yields. After an election timeout it transfers leadership to the voter with the highest
 *   priority above its own that is active, up to date and as fast as the others: a leader with a slow disk would soon
 *   step down. It waits ten times as long before the next attempt, even if the attempt deposed it: a target that
 *   reaches
 *   no majority raises the term and then can't win. Each further attempt that follows at once doubles this time.
 */
import type { NodeId, RaftConfig } from './types'

export const PRIORITY_MAX = 100
/** Election timeouts between two attempts to yield, so that a node that can't lead is not tried all the time. */
const YIELD_PAUSE_TIMEOUTS = 10
const YIELD_PAUSE_TIMEOUTS_MAX = 1000

/**
 * Returns how many election timeouts to wait after an attempt to yield.
 *
 * @param before the wait after the previous attempt; 0 = there was none
 * @param since how many election timeouts ago that attempt was. After a long time it says nothing about this one
 */
export function yieldPause(before: number, since: number): number {
  return since > 2 * before ? YIELD_PAUSE_TIMEOUTS : Math.min(YIELD_PAUSE_TIMEOUTS_MAX, 2 * before)
}

/** Returns the factor by which election timeouts are longer: 1 to 2. */
export function timeoutFactor(priority = PRIORITY_MAX): number {
  return 1 + (PRIORITY_MAX - priority) / PRIORITY_MAX
}

/**
 * Returns the node to which a leader should yield: the one with the highest priority above its own, the first among
 * equals; null = keep leading.
 */
export function preferredLeader(
  { priority = PRIORITY_MAX, peerPriorities }: Pick<RaftConfig, 'priority' | 'peerPriorities'>,
  ready: readonly NodeId[],
): NodeId | null {
  if (!peerPriorities) return null
  let best: { id: NodeId | null; priority: number } = { id: null, priority }
  for (const id of ready) {
    const other = peerPriorities[id] ?? PRIORITY_MAX
    if (other > best.priority) best = { id, priority: other }
  }
  return best.id
}
