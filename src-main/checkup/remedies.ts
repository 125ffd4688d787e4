/** Tries the remedies that a description names, for findings that two runs have shown. */
import { isAmong, type TriedRemedy } from '@shared/checkup/checkup'
import { endsOf } from '@shared/vocabulary/links'
import type { StudyRuns } from '@shared/run/studies/study'
import type { Remedy } from '@shared/descriptions/sections/promises'
import { type FindingKind, FINDINGS } from '@shared/vocabulary/checkup'
import { type Basis, type EarlierResults, type Experiment, isPlain, TIMEOUTS_ID } from './experiments/experiment'
import { resultOfFacts } from './facts/result'
import { CONFIRMATIONS, type Count, countsOf, isRepeated, shows } from './findings'
import type { PlanWriter, RowProgress, StoredVariant } from './variants'

/** An experiment with the settings of a remedy. */
export interface Tried extends StoredVariant {
  /** the id of its row */
  row: string
  count: Count
  settings: Record<string, string>
}

/** Returns the remedies that are meant for this finding of an experiment. */
export const remediesAgainst = (finding: FindingKind, { id }: Experiment, all: readonly Remedy[]): Remedy[] =>
  all.filter((one) => one.prevents === finding && isAmong(id, one.in))

/** Returns whether a remedy is meant for an experiment on whose links single requests have shown a weakness. */
export function remediedBy(
  all: readonly Remedy[],
  { runs }: EarlierResults,
  basis: Basis,
): (one: Experiment) => boolean {
  const [report] = runs.get(TIMEOUTS_ID) ?? []
  const weaknesses = report && basis.timeouts && all.length > 0 ? resultOfFacts(report, basis).weaknesses : []
  const isWeak = ({ service }: Experiment): boolean =>
    weaknesses.some(({ link, ...one }) => (link ? endsOf(link)[1] : one.service) === service)
  // Without `in`, a remedy is meant for any experiment. The plainest ones are enough to try it.
  return (one) =>
    isWeak(one) && all.some((remedy) => (remedy.in.length > 0 ? isAmong(one.id, remedy.in) : isPlain(one)))
}

/** Returns the remedies for the findings of a row, up to the first that works for each. */
export function triedFor(row: RowProgress, all: readonly Remedy[], soFar: StudyRuns, writer: PlanWriter): Tried[] {
  const { experiment, basis, runs, skipped, need } = row
  if (skipped !== null || need !== null) return []
  return countsOf(runs)
    .filter(isRepeated)
    .flatMap((count) => {
      const tried = remediesAgainst(count.finding, experiment, all)
        .map(({ settings }): Tried => {
          const written = Object.entries(settings).map((one) => one.join('='))
          const name = `${row.variant} with ${written.join(' ')}`
          return { ...writer.variantOf(name, experiment, basis, soFar, { settings }), row: row.id, count, settings }
        })
        .filter((one) => changesSettings(one, basis))
      const last = tried.findIndex((one) => isUndecided(one) || preventsIn(one))
      return last < 0 ? tried : tried.slice(0, last + 1)
    })
}

const changesSettings = ({ plan }: StoredVariant, basis: Basis): boolean =>
  plan !== null && JSON.stringify(plan.cluster.described) !== JSON.stringify(basis.plan.cluster.described)

/** A remedy works if its finding is gone in as many runs as confirmed it, and no worse one has come instead. */
function preventsIn({ runs, count }: Tried): boolean | null {
  const worse = FINDINGS.slice(0, FINDINGS.indexOf(count.finding))
  const absent = worse.filter((finding) => !count.seen.some((run) => shows(run, finding)))
  const answers = runs.map((run) => absent.some((finding) => shows(run, finding)) || shows(run, count.finding))
  if (answers.includes(true)) return false
  return answers.filter((answer) => answer === false).length >= CONFIRMATIONS ? true : null
}

export const isUndecided = (tried: Tried): boolean => preventsIn(tried) === null && tried.runs.length < CONFIRMATIONS

export const remedyOf = (tried: Tried): TriedRemedy => ({
  settings: tried.settings,
  prevents: preventsIn(tried),
  leaves: countsOf(tried.runs).find(({ finding }) => finding !== tried.count.finding)?.finding ?? null,
  runs: tried.runs.map(({ report }) => report.run),
})
