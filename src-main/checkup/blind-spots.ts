/** What the runs of a check-up could not judge, and which of that keeps a strict check-up from passing. */
import { message } from '@shared/languages/message'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import { endsOf } from '@shared/vocabulary/links'
import type { Timeouts } from '@shared/timeouts/timeouts'
import type { StudyRun } from '@shared/run/studies/study'
import type { BlindSpotKind } from '@shared/vocabulary/runs'
import { promisesOf } from './base-plan'
import type { Basis } from './experiments/experiment'

const ABOUT_WRITES: readonly BlindSpotKind[] = ['failed-checks', 'undelivered-writes', 'unchecked-writes']

/** A system that doesn't promise to keep its writes may lose them. */
export function blindSpotsIn(
  runs: readonly StudyRun[],
  { description, timeouts }: Pick<Basis, 'description' | 'timeouts'>,
): BlindSpot[] {
  const all = runs.flatMap(({ report }) => (isUsable(report) ? (report.blind_spots ?? []) : []))
  if (!promisesOf(description).keepsWrites) return all.filter(({ kind }) => !ABOUT_WRITES.includes(kind))
  return timeouts ? all.flatMap((spot) => withoutBystanders(spot, timeouts)) : all
}

/** A load often can't tell which requests use a link. Single requests can. */
function withoutBystanders(spot: BlindSpot, { requests }: Timeouts): BlindSpot[] {
  if (spot.kind !== 'undelivered-writes') return [spot]
  const mayUse = (request: string): boolean =>
    requests.find(({ name }) => name === request)?.calls.some(({ link }) => link === spot.link) ?? true
  const names = spot.names.filter(mayUse)
  // A link that no request was seen to use may carry the work of any, as that of an outbox does.
  if (names.length === spot.names.length || !requests.some(({ name }) => mayUse(name))) return [spot]
  return names.length === 0
    ? []
    : [{ ...spot, names, sentence: message.blindSpots.undelivered(names, ...endsOf(spot.link!)) }]
}

/** Whether the fault of an experiment has left a doubt of its own, which the others don't have. */
export const leavesUnverified = ({ kind }: BlindSpot): boolean =>
  kind === 'undelivered-writes' || kind === 'unjudged-content' || kind === 'inconclusive-search'
