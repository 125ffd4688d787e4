/** Repeats in the list of runs. */
import { ascending, median } from '../../stats/quantiles'
import { isDisturbed, verdictOfAll } from '../evidence'
import type { ResponseFigures } from '../figures/response'
import type { RunFigures, RunSummary } from '../run-summary'
import { countedOf, tallyOf } from './repeat'
import type { StudyRecord } from './study'

/**
 * Makes one entry of each repeat in a list of runs.
 *
 * @param runs newest first, like the result
 * @param isLive whether the engine of a repeat without an end is still running
 */
export function withRepeats(
  runs: readonly RunSummary[],
  repeats: readonly StudyRecord[],
  isLive: (repeat: string) => boolean,
): RunSummary[] {
  const owners = new Map(repeats.flatMap((repeat) => repeat.attempts.map(({ run }) => [run, repeat] as const)))
  const entries = [...Map.groupBy(runs, ({ run }) => owners.get(run))].flatMap(([repeat, own]) =>
    repeat ? [entryOf(repeat, own.toReversed(), isLive)] : own,
  )
  return entries.toSorted((a, b) => b.started.localeCompare(a.started))
}

function entryOf(repeat: StudyRecord, runs: RunSummary[], isLive: (repeat: string) => boolean): RunSummary {
  const { seeds, attempts, end, started, title, note, tags } = repeat
  const counted = seeds.flatMap((seed) => countedOf(seed, attempts) ?? [])
  const tally = tallyOf(counted, seeds.length)
  const typical = runs.filter(({ run }) => counted.some((one) => one.run === run))
  const differs = runs[0]!.differs?.filter(({ name }) => name !== 'seed') ?? []
  const deleted = runs.map(({ records_deleted }) => records_deleted)
  return {
    run: repeat.study,
    title,
    started,
    end: end ?? (isLive(repeat.study) ? 'RUNNING' : 'CANCELED'),
    verdict: counted.length === 0 ? null : verdictOfAll(tally),
    valid: counted.length === 0 ? null : counted.some((one) => !isDisturbed(one)),
    invalid: [],
    sha256: runs[0]!.sha256,
    note,
    tags,
    duration_ms: runs.reduce((sum, { duration_ms }) => sum + (duration_ms ?? 0), 0),
    figures: typicalFigures(typical.flatMap(({ figures }) => figures ?? [])),
    ...(deleted.every((iso) => iso !== undefined) && { records_deleted: deleted.toSorted().at(-1)! }),
    ...(differs.length > 0 && { differs }),
    repeat: { ...tally, runs },
    ...(runs[0]!.system !== undefined && { system: runs[0]!.system }),
  }
}

/** Returns the median of each figure. */
function typicalFigures(all: readonly RunFigures[]): RunFigures | null {
  if (all.length === 0) return null
  const valuesOf = (name: 'availability' | 'p99_ms'): number[] => all.flatMap((one) => one[name] ?? [])
  const lengthOf = ({ recovery, recovery_ms }: RunFigures): number =>
    recovery === 'not restored' ? (recovery_ms ?? Infinity) : (recovery_ms ?? 0)
  const measured = all
    .filter(({ recovery }) => recovery !== 'not measured' && recovery !== 'no faults')
    .toSorted((a, b) => (lengthOf(a) === lengthOf(b) ? 0 : lengthOf(a) - lengthOf(b)))
  const { recovery, recovery_ms } = measured[measured.length >> 1] ?? all[0]!
  return {
    availability: median(valuesOf('availability')),
    p99_ms: median(valuesOf('p99_ms')),
    response: typicalResponse(all),
    recovery,
    recovery_ms,
    faults: [...new Set(all.flatMap(({ faults }) => faults))],
    drill: null,
  }
}

/** Returns the middle value of each figure, or the higher of two: their mean could be a time that no request took. */
export function typicalResponse(all: readonly RunFigures[]): ResponseFigures {
  const middleOf = (name: keyof ResponseFigures): number | null => {
    const sorted = ascending(all.flatMap(({ response }) => response?.[name] ?? []))
    return sorted[sorted.length >> 1] ?? null
  }
  const share = middleOf('failed_share')
  return { p99_ms: middleOf('p99_ms'), failed_share: share, failed_p50_ms: share ? middleOf('failed_p50_ms') : null }
}
