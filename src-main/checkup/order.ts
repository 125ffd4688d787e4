/**
 * Puts the runs that a check-up still wants in order:
 *
 *   1. one request at a time: the timeouts, and then call by call
 *   2. a load without a fault. If the system fails there, nothing else runs
 *   3. whatever settles a finding, so that findings show as they come
 *   4. the crash of a node, with longer faults until the system has reacted within one
 *   5. every other experiment, the likeliest first
 *   6. a last try for experiments that could not be judged
 *   7. the remedies that the description names
 *
 * Only the first run of an experiment under load may be warm.
 */
import type { Slot, StudyRuns } from '@shared/run/studies/study'
import { experimentRank } from './experiments/experiment'
import { isOneAtATime } from './experiments/one-at-a-time'
import type { RowsProgress } from './progress'
import { isUndecided } from './remedies'
import type { RowProgress, StoredVariant } from './variants'

/** In the order of the list above. */
const PURPOSES = ['facts', 'control', 'confirmation', 'follow-up', 'probe', 'first', 'last-try', 'remedy'] as const
type Purpose = (typeof PURPOSES)[number]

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
}

export function wantedBy({ rows, sequels, remedies, probe }: RowsProgress, soFar: StudyRuns): Wanted[] {
  const ran = new Set(soFar.runs.filter(({ report }) => report.end !== 'CANCELED').map(({ variant }) => variant))
  const wanted = (of: StoredVariant, purpose: Purpose, row: string): Wanted => {
    const isWarm = (purpose === 'first' || purpose === 'probe') && !ran.has(of.variant)
    return {
      slot: { variant: of.variant, round: purpose === 'facts' ? 0 : of.runs.length, ...(isWarm && { isWarm }) },
      of,
      purpose,
      row,
      isWaiting: false,
      isDraft: false,
    }
  }
  const purposeOf = ({ experiment, need }: RowProgress, index: number): Purpose | null => {
    if (need === null) return null
    if (index === 0) return 'control'
    return isOneAtATime(experiment) ? 'facts' : experiment.id === probe && isUnjudged(need) ? 'probe' : need
  }
  const purposes = new Map(rows.map((row, index) => [row, purposeOf(row, index)]))
  const isDue = (purpose: Purpose): boolean => [...purposes.values()].includes(purpose)
  const all = [
    ...likeliestFirst(rows).flatMap((row) => {
      const purpose = purposes.get(row)!
      if (purpose === null) return []
      const { isDraft } = row
      return {
        ...wanted(row, purpose, row.id),
        isDraft,
        isWaiting:
          (purpose === 'first' && (isDraft || isDue('probe'))) ||
          (isDue('control') && purpose !== 'control' && purpose !== 'facts'),
      }
    }),
    ...[...sequels].map(([row, of]) => wanted(of, 'follow-up', row)),
    ...remedies.filter(isUndecided).map((tried) => wanted(tried, 'remedy', tried.row)),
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
