/** Finds out who closes the idle connections of a link. */
import type { Round } from '@shared/run/records/round'
import type { IdleConnections } from '@shared/timeouts/timeouts'

/** A connection that is closed sooner after its last call was not meant to be used again. */
export const KEPT_FROM_MS = 400

/**
 * Returns null if nothing was seen. A server's close counts even if the caller closes other connections first, because
 * one race is enough.
 *
 * @param isPolled the link has calls in the background
 * @param longestMs a later close is seen only by chance, so it doesn't count
 */
export function measureIdle(rounds: readonly Round[], link: string, isPolled: boolean, longestMs: number): IdleConnections | null {
  // A process that exits closes its connections at any age.
  const seen = rounds.flatMap(({ idle, exits }) => (exits.length > 0 ? [] : idle.filter((one) => one.link === link))).map((one) => (one.idleMs > longestMs ? { link, idleMs: longestMs } : one))
  const timesOf = (by: 'caller' | 'server' | undefined): number[] =>
    seen.flatMap(({ closedBy, idleMs }) => (closedBy === by && idleMs >= KEPT_FROM_MS ? Math.round(idleMs) : []))
  // A pool that is full closes its surplus early, so the longest time is the limit.
  for (const side of ['server', 'caller'] as const)
    if (timesOf(side).length > 0) return { closed_by: side, after_ms: Math.max(...timesOf(side)) }
  const openMs = Math.max(0, ...timesOf(undefined))
  const isKept = seen.some(({ closedBy }) => closedBy === undefined)
  if (openMs === 0 && seen.some(({ closedBy }) => closedBy !== undefined))
    return { closed_by: 'not-kept', after_ms: null }
  if (isKept && isPolled) return { closed_by: 'never-idle', after_ms: null }
  return openMs > 0 ? { closed_by: 'neither', after_ms: openMs } : null
}
