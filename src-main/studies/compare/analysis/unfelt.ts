/**
 * Finds situations that a comparison of timeouts planned, but that no request met. A frozen follower, for example, says
 * nothing about the timeout of clients that talk to the leader.
 */
import { MONKEY } from '@shared/plan/time/unfold'
import type { Configuration } from '@shared/plan/variants/comparison'
import { judgedCauses, timeoutsOf } from '@shared/plan/variants/timeout-costs'
import type { FigureResult, MedianSeries } from '@shared/run/studies/run-comparison'

/** A request has met a fault if it waited longer than before, by this share of the shortest timeout. */
const LONGER_BY = 0.1

/** @param series of each configuration that has one */
export function unfeltSituations(
  configurations: readonly Configuration[],
  series: readonly MedianSeries[],
): FigureResult['unfelt'] {
  const timeouts = timeoutsOf(configurations)
  if (!timeouts) return []
  return judgedCauses(configurations[0]!.plan, timeouts).flatMap(([situation, faults]) => {
    const felt = series.flatMap((one) => feltIn(one, faults, LONGER_BY * timeouts.shortestMs))
    return felt.length > 0 && !felt.includes(true) ? [{ situation, faults }] : []
  })
}

/** Returns for each fault of these entries whether more requests failed, or some waited longer, than before any fault. */
function feltIn(series: MedianSeries, entries: readonly string[], longerByMs: number): boolean[] {
  const within = (fromMs: number, toMs: number) => {
    const of = (values: readonly (number | null)[]): number[] =>
      values.slice(Math.floor(fromMs / series.step_ms), Math.floor(toMs / series.step_ms)).filter((one) => one !== null)
    return { availability: Math.min(1, ...of(series.availability)), slowestMs: Math.max(0, ...of(series.slowest_ms)) }
  }
  const firstMs = Math.min(...series.faults.map(({ from_ms: fromMs }) => fromMs))
  const before = within(firstMs / 2, firstMs) // the first half has the warm-up
  return series.faults
    .filter(({ id }) => entries.includes(entryOf(id)))
    .map(({ from_ms: fromMs, to_ms: toMs }) => {
      const during = within(fromMs, toMs + series.step_ms)
      return during.availability < before.availability || during.slowestMs > before.slowestMs + longerByMs
    })
}

/** Returns `crash-1` for `crash-1.2`, and `monkey` for `monkey-3`. */
const entryOf = (id: string): string => (new RegExp(`^${MONKEY}-\\d+$`).test(id) ? MONKEY : id.split('.')[0]!)
