/** Explains the findings of the experiments under load, and joins them with what single requests have shown. */
import type { Checkup, CheckupRow } from '@shared/checkup/checkup'
import type { Weakness } from '@shared/checkup/weaknesses'
import { findingRank } from '@shared/vocabulary/checkup'
import type { Basis } from '../experiments/experiment'
import type { ExperimentRuns } from '../rows'
import { byCause, byRank, merged, ofKnown } from './merge'
import { notExamined } from './not-examined'
import { partsOf, singlePoints } from './parts'

/**
 * @param attempts the experiments under load
 * @param known the weaknesses that single requests have shown. The result has them too, merged with those of the attempts
 */
export function diagnosisOf(
  attempts: readonly ExperimentRuns[],
  rows: readonly CheckupRow[],
  basis: Basis,
  known: readonly Weakness[],
): Pick<Checkup, 'weaknesses' | 'not_examined'> {
  const parts = rows.flatMap((row) => {
    const attempt = attempts.find(({ id }) => id === row.id)
    if (attempt === undefined) return []
    return row.state === 'single-point' ? singlePoints(row, attempt) : partsOf(attempt, known)
  })
  const causes = byCause([...known.map(ofKnown), ...parts])
  const weaknesses = Array.from(causes.keys(), (id) => merged(id, causes))
  return {
    weaknesses: weaknesses.sort((a, b) => byRank(a, b) || Number(a.id > b.id) - Number(a.id < b.id)),
    not_examined: notExamined(rows, attempts, basis),
  }
}

/**
 * Whether each weakness that an attempt shows has been confirmed elsewhere, with a symptom that is at least as bad.
 *
 * @param all the attempts that count
 * @param known the weaknesses of single requests that count
 */
export function isConfirmedElsewhere(
  attempt: ExperimentRuns,
  all: readonly ExperimentRuns[],
  known: readonly Weakness[] = [],
): boolean {
  const own = partsOf(attempt, [])
  if (own.length === 0) return false
  const others = [...known.map(ofKnown), ...all.flatMap((other) => (other === attempt ? [] : partsOf(other, [])))]
  const causes = [...byCause([...others, ...own]).values()]
  return own.every((part) =>
    causes
      .flatMap((parts) => (parts.includes(part) ? parts.filter((one) => others.includes(one)) : []))
      .some(
        ({ weakness }) => weakness.confirmed && findingRank(weakness.finding) <= findingRank(part.weakness.finding),
      ),
  )
}
