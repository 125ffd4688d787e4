/**
 * Puts the runs that a check-up still wants in order:
 *
 *   1. no fault. If the system fails there, nothing else runs
 *   2. whatever settles a finding, so that findings show as they come
 *   3. the crash of a node, with longer faults until the system has reacted within one
 *   4. every other experiment, the likeliest first
 *   5. a last try for experiments that could not be judged
 *   6. the remedies that the description names
 *   7. a silent dependency for half a minute, if users hung until its fault ended
 *
 * Only the first run of an experiment may be warm.
 */
import type { Slot, StudyRuns } from '@shared/run/studies/study'
import { isOpen } from './call-by-call'
import { experimentRank } from './experiments/experiment'
import { mayGetLongRun } from './long-runs'
import type { RowsProgress } from './progress'
import { isUndecided } from './remedies'
import type { RowProgress, StoredVariant } from './variants'

/** In the order of the list above. */
const PURPOSES = ['control', 'confirmation', 'follow-up', 'probe', 'first', 'last-try', 'remedy', 'long'] as const
export type Purpose = (typeof PURPOSES)[number]

export interface Wanted {
  slot: Slot
  of: StoredVariant
  purpose: Purpose
  /** the id of the row that it is for */
  row: string
  /** true if the run's plan follows from runs that are yet to come */
  isWaiting: boolean
  /** true while an earlier experiment can still make this one unnecessary */
  isDraft: boolean
  /** a long run may follow from it */
  mayHang: boolean
}

export function wantedBy({ rows, sequels, replays, long, remedies, probe }: RowsProgress, soFar: StudyRuns): Wanted[] {
  const ran = new Set(soFar.runs.filter(({ report }) => report.end !== 'CANCELED').map(({ variant }) => variant))
  const wanted = (of: StoredVariant, purpose: Purpose, row: string): Wanted => {
    const isWarm = (purpose === 'first' || purpose === 'probe') && !ran.has(of.variant)
    return {
      slot: { variant: of.variant, round: of.runs.length, ...(isWarm && { isWarm }) },
      of,
      purpose,
      row,
      isWaiting: false,
      isDraft: false,
      mayHang: false,
    }
  }
  const purposeOf = ({ experiment, need }: RowProgress, index: number): Purpose | null =>
    need !== null && index === 0 ? 'control' : experiment.id === probe && isUnjudged(need) ? 'probe' : need
  const purposes = new Map(rows.map((row, index) => [row, purposeOf(row, index)]))
  const isProbing = [...purposes.values()].includes('probe')
  const all = [
    ...likeliestFirst(rows).flatMap((row) => {
      const purpose = purposes.get(row)!
      if (purpose === null) return []
      const { isDraft } = row
      return {
        ...wanted(row, purpose, row.id),
        isDraft,
        mayHang: mayGetLongRun(row),
        isWaiting: purpose === 'first' && (isDraft || isProbing),
      }
    }),
    ...[...sequels].map(([row, of]) => wanted(of, 'follow-up', row)),
    // One search can have many findings, and only the first may take the check-up beyond its budget.
    ...replays
      .filter(isOpen)
      .map((one) =>
        wanted(one, one === replays[0] && one.runs.length === 0 ? 'confirmation' : 'follow-up', one.variant),
      ),
    ...remedies.filter(isUndecided).map((tried) => wanted(tried, 'remedy', tried.row)),
    ...[...long].filter(([, { runs }]) => runs.length === 0).map(([row, of]) => wanted(of, 'long', row)),
  ]
  return all.toSorted((a, b) => PURPOSES.indexOf(a.purpose) - PURPOSES.indexOf(b.purpose))
}

const isUnjudged = (need: RowProgress['need']): boolean => need === 'first' || need === 'last-try'

/** Within a rank, the services take turns. So none gets its second experiment before the others have had their first. */
function likeliestFirst(rows: readonly RowProgress[]): RowProgress[] {
  const alike = Map.groupBy(rows, ({ experiment }) => `${experimentRank(experiment)} ${experiment.service}`)
  const turns = new Map([...alike.values()].flatMap((own) => own.map((row, turn) => [row, turn] as const)))
  return rows.toSorted(
    (a, b) => experimentRank(a.experiment) - experimentRank(b.experiment) || turns.get(a)! - turns.get(b)!,
  )
}
