/** Reads what is known about a system from its check-ups, and from its runs that have sent one request at a time. */
import { isDeepStrictEqual } from 'node:util'
import { type Checkup, hasNoLoad } from '@shared/checkup/checkup'
import { trackWeaknesses } from '@shared/checkup/history/list'
import {
  askedQuestions,
  measuredLinks,
  type Overview,
  type SystemToday,
  valuesKey,
} from '@shared/checkup/overview/overview'
import { namesItsFaults } from '@shared/plan/templates/finding-plan'
import { isUsable } from '@shared/run/evidence'
import type { RunSummary } from '@shared/run/run-summary'
import type { ComparisonResult } from '@shared/run/studies/comparison'
import { readYaml } from '@shared/yaml/yaml'
import type { Store } from '../store/store'
import { acceptedBy, checkupsOf, identityOf } from './history'

/** Bounds the results that are read for each choice of values. Older ones have long been superseded. */
const RUNS_MAX = 50

interface WrittenCluster {
  system?: string
  settings?: object
  env?: object
}

/** by run. Its plan never changes, so it is parsed only once */
const clustersOfRuns = new Map<string, WrittenCluster>()

/**
 * Returns one for each choice of values, the one with the newest check-up first. The default values always have one.
 * @param system a name, or the whole path of a file
 */
export function overviewsOf(store: Store, system: string): Overview[] {
  const accepted = acceptedBy(system)
  const groups = Map.groupBy(checkupsOf(store, system), ({ subject }) => valuesKey(subject.set))
  const defaults = valuesKey([])
  if (!groups.has(defaults)) groups.set(defaults, [])
  const runs = store.listRuns(() => false)
  const own = identityOf(system)
  return [...groups].map(([key, checkups]) => {
    const parts = new Set(checkups.flatMap(({ rows }) => rows.filter(hasNoLoad).flatMap((row) => row.runs)))
    const measurements = runs
      .filter((one) => parts.has(one.run) || (key === defaults && isSingleRunOf(own, one, store)))
      .slice(0, RUNS_MAX)
      .flatMap(({ run, started }) => {
        const model = store.loadModel(run)
        return model && isUsable(model.report) ? { ...model.report, started, planText: model.planText } : []
      })
    const searches = measurements.filter(({ effects, planText }) => effects && !namesItsFaults(planText))
    const [search] = searches
    const findings = search && !parts.has(search.run) ? search.effects!.findings.length : 0
    return {
      system,
      set: checkups[0]?.subject.set ?? [],
      weaknesses: trackWeaknesses(checkups, accepted).map(({ known }) => known),
      links: measuredLinks(measurements),
      questions: askedQuestions(searches),
      search: findings > 0 ? { run: search!.run, findings } : null,
      lastWhole: checkups.find(({ subject }) => !subject.again)?.checkup ?? null,
      last: checkups[0]?.checkup ?? null,
    }
  })
}

/** Returns what is known today about the system of a stored check-up, with the same values. */
export function readToday(store: Store, { checkup, subject }: Checkup): SystemToday {
  const { weaknesses, links } = overviewsOf(store, subject.system).find(
    ({ set }) => valuesKey(set) === valuesKey(subject.set),
  )!
  const configurationIn = (planText: string) => {
    const { system = '', settings, env } = clusterIn(planText)
    return [identityOf(system), settings, env]
  }
  const own = configurationIn(store.studies.load(checkup)!.planText)
  const compared = store.studies.list('figures').flatMap(({ end, planText, ...record }) => {
    const result = record.result as ComparisonResult | null
    const isAnswer = end === 'COMPLETED' && result !== null && 'link' in result && result.valid
    return isAnswer && isDeepStrictEqual(configurationIn(planText), own) ? result : []
  })
  // Advice from before the last measurement of a timeout may have been followed since.
  const current = compared.filter(
    ({ link, started }) => !links.some((one) => one.link === link && one.timeoutMeasured > started),
  )
  const comparisons = [...Map.groupBy(current, ({ link }) => link).values()].map(([newest]) => newest!)
  return { weaknesses, links, comparisons }
}

/** Whether a run had no load, belongs to no study, and has changed no setting or variable of the system. */
function isSingleRunOf(identity: string, { run, part_of: study, figures }: RunSummary, store: Store): boolean {
  if (study !== undefined || figures?.availability !== null) return false
  const cluster = clustersOfRuns.get(run) ?? clusterIn(store.loadHeader(run).header.planText)
  clustersOfRuns.set(run, cluster)
  return !cluster.settings && !cluster.env && identityOf(cluster.system ?? '') === identity
}

const clusterIn = (planText: string): WrittenCluster =>
  (readYaml(planText)?.toJS() as { cluster?: WrittenCluster } | null | undefined)?.cluster ?? {}
