/** How the requests ended that the load generator let wait beyond their read timeout. */
import type { RealEnd } from '@shared/run/figures/impact'
import { roundToUs } from './intervals'
import type { TimedEvent } from './timed-run'

/** Returns each way in which the requests of one name ended under one fault, with the longest wait first. */
export function realEndsOf(events: readonly TimedEvent[], fault: string | null, name: string): RealEnd[] {
  const faultEndMs =
    events.find((event) => event.kind === 'fault' && event.id === fault && event.stage === 'undo-requested')?.atMs ??
    Infinity
  const ends = events.flatMap((event): Omit<RealEnd, 'requests'>[] => {
    if (event.kind !== 'long-wait' || event.fault !== fault || event.op !== name) return []
    const { atMs, tookMs, ending, error } = event
    // The end of the fault can bring an answer before the generator learns of it.
    if (atMs >= faultEndMs) return [{ ending: 'waiting', ms: roundToUs(tookMs - (atMs - faultEndMs)) }]
    return [{ ending, ms: roundToUs(tookMs), ...(error !== undefined && { error }) }]
  })
  const longestFirst = ends.toSorted((a, b) => b.ms - a.ms)
  const alike = Map.groupBy(longestFirst, ({ ending, error }) => `${ending} ${error}`)
  return [...alike.values()].map((same) => ({ ...same[0]!, requests: same.length }))
}
