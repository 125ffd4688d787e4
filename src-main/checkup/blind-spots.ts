/** What the runs of a check-up could not judge, and which of that keeps a strict check-up from passing. */
import type { BlindSpot } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import type { StudyRun } from '@shared/run/studies/study'
import type { BlindSpotKind } from '@shared/vocabulary/runs'
import { promisesOf } from './base-plan'
import type { Basis } from './experiments/experiment'

const ABOUT_WRITES: readonly BlindSpotKind[] = ['failed-checks', 'undelivered-writes', 'unchecked-writes']

/** A system that doesn't promise to keep its writes may lose them. */
export function blindSpotsIn(runs: readonly StudyRun[], { description }: Pick<Basis, 'description'>): BlindSpot[] {
  const all = runs.flatMap(({ report }) => (isUsable(report) ? (report.blind_spots ?? []) : []))
  return promisesOf(description).keepsWrites ? all : all.filter(({ kind }) => !ABOUT_WRITES.includes(kind))
}

/** Whether the fault of an experiment has left a doubt of its own, which the others don't have. */
export const leavesUnverified = ({ kind }: BlindSpot): boolean =>
  kind === 'undelivered-writes' || kind === 'unjudged-content' || kind === 'inconclusive-search'
