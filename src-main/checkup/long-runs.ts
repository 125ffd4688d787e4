/** Keeps a dependency silent for half a minute if users hung until its short fault ended, to see how their wait ends. */
import { message } from '@shared/languages/message'
import { formatDuration } from '@shared/yaml/units'
import type { StudyRuns } from '@shared/run/studies/study'
import { type FindingKind, isSevere } from '@shared/vocabulary/checkup'
import { needOf } from './confirmation'
import { CONFIRMATIONS, countsOf, hasEndlessWaits, shows } from './findings'
import type { PlanWriter, RowProgress, StoredVariant } from './variants'

/** Outlasts 30 s, the commonest default timeout. */
export const LONG_FAULT_MS = 35_000

export interface LongRun extends StoredVariant {
  /** the long run's own row, if it has a severe finding that the short fault has not */
  row?: RowProgress
}

/** Only a dependency that stays silent shows how long its callers are willing to wait. */
export const mayGetLongRun = ({ experiment }: RowProgress): boolean => experiment.kind === 'silent'

/** Returns the long runs by the id of the row with the short fault. One for each link is enough. */
export function longRunsOf(rows: readonly RowProgress[], soFar: StudyRuns, writer: PlanWriter): Map<string, LongRun> {
  const hanging = rows.filter((row) => mayGetLongRun(row) && row.runs.filter(hasEndlessWaits).length >= CONFIRMATIONS)
  const byPlace = Map.groupBy(hanging, ({ experiment }) => experiment.link ?? experiment.service)
  return new Map([...byPlace.values()].map(([row]) => [row!.id, longRunOf(row!, soFar, writer)]))
}

function longRunOf(short: RowProgress, soFar: StudyRuns, writer: PlanWriter): LongRun {
  const experiment = { ...short.experiment, lengthMs: () => LONG_FAULT_MS }
  const isNew = (finding: FindingKind): boolean => isSevere(finding) && !short.runs.some((run) => shows(run, finding))
  // A system may take twice the length of a fault to recover. Nobody waits for that if it has failed to recover before.
  const basis = isNew('no-recovery') ? { ...short.basis, faultMs: LONG_FAULT_MS } : short.basis
  const length = formatDuration(LONG_FAULT_MS)
  const long = writer.variantOf(`${experiment.id} for ${length}`, experiment, basis, soFar)
  if (!countsOf(long.runs).some(({ finding }) => isNew(finding))) return long
  const name = message.checkupAgenda.atLength(short.name, LONG_FAULT_MS)
  return {
    ...long,
    row: { ...short, ...long, id: `${short.id}-${length}`, name, experiment, basis, need: needOf(long.runs) },
  }
}
