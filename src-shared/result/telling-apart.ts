/** Finds what tells runs with the same title apart, so that repeated runs of a plan don't look alike in a list. */
import { PLAYGROUND_TITLE } from '../plan/templates/playground'
import { type PlanDifference, planDifferences, shortNames } from '../plan/variants/difference'
import type { RunSummary } from '../run/run-summary'
import { noDescriptions } from '../descriptions/in-plan'

/** Older plans with the same title are not compared, and a list has room for a few short values. */
const PLANS_MAX = 8
const VALUES_MAX = 3
const CHARACTERS_MAX = 40

/** The differences that were found last for each title, with the hashes of the compared plans. */
export type Found = Map<string, { plans: string; shown: Named[] }>

type Named = PlanDifference & { name: string }

/**
 * Adds the plan values and the seed in which runs with the same title differ.
 *
 * @param runs newest first
 * @param planText returns the plan of a run
 */
export function toldApart(runs: readonly RunSummary[], planText: (run: string) => string, found: Found): RunSummary[] {
  const titles = Map.groupBy(runs.filter(mayTell), ({ title }) => title)
  titles.delete(PLAYGROUND_TITLE) // each has a plan of its own, and the list names its faults
  const differsOf = new Map(
    [...titles].filter(([, own]) => own.length > 1).map(([title, own]) => [title, differencesIn(own, planText, found)]),
  )
  return runs.map((run) => {
    const differs = mayTell(run) ? (differsOf.get(run.title)?.(run) ?? []) : []
    return differs.length === 0 ? run : { ...run, differs }
  })
}

/** The values of a drill would tell what fails. A run in progress can be one. */
const mayTell = ({ end, figures }: RunSummary): boolean => end !== 'RUNNING' && !figures?.drill

function differencesIn(
  runs: readonly RunSummary[],
  planText: (run: string) => string,
  found: Found,
): (run: RunSummary) => NonNullable<RunSummary['differs']> {
  const { title } = runs[0]!
  const newestOf = new Map(runs.toReversed().map(({ sha256, run }) => [sha256, run]))
  const hashes = [...new Set(runs.map(({ sha256 }) => sha256))].slice(0, PLANS_MAX)
  const plans = hashes.join()
  const known = found.get(title)
  const textOf = (hash: string): string => planText(newestOf.get(hash)!)
  const shown = known?.plans === plans ? known.shown : hashes.length < 2 ? [] : shownOf(hashes.map(textOf))
  found.set(title, { plans, shown })
  const hasSeeds = new Set(runs.map(({ seed }) => seed)).size > 1
  return ({ sha256, seed }) => {
    const plan = hashes.indexOf(sha256)
    const values = plan < 0 ? [] : shown.map(({ name, values, initial }) => ({ name, value: values[plan] ?? initial }))
    return [...(hasSeeds ? [{ name: 'seed', value: String(seed) }] : []), ...values] // the seed is short, and long texts are cut off
  }
}

/** Leaves out long values, and those whose only name is their position in a list. */
function shownOf(texts: readonly string[]): Named[] {
  const short = planDifferences(texts, noDescriptions).filter(({ values }) =>
    values.every((value) => (value ?? '').length <= CHARACTERS_MAX),
  )
  const names = shortNames(
    short.map(({ path }) => path),
    texts,
  )
  return short
    .map((difference, i) => ({ ...difference, name: names[i]! }))
    .filter(({ name }) => !name.includes('['))
    .slice(0, VALUES_MAX)
}
