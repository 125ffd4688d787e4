/** The interface of a cause, and what it is given: one run with the symptoms that no other cause has explained. */
import type { Text } from '@shared/languages/text'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { WeaknessKind } from '@shared/vocabulary/checkup'
import type { CheckedMetric } from '../experiments/metrics'
import type { Basis, Experiment } from '../experiments/experiment'
import type { CheckupObservations } from './reliance'

export interface Case {
  experiment: Experiment
  basis: Basis
  report: Report
  /** the report of the same fault for half a minute; absent = it has not run */
  longReport?: Report | undefined
  /** the expectations that this run has missed, and that are still unexplained; never empty */
  symptoms: ExpectationResult[]
  /** how each request fared in all experiments */
  observed: CheckupObservations
}

export interface Explanation {
  /** the second half of the id. It may depend on names, but not on figures or on the order of runs */
  place: string
  /** the place that earlier versions gave it, if that was another one */
  formerPlace?: string
  /** the symptoms that the explanation covers; one without any is ignored */
  symptoms: ExpectationResult[]
  /** further ones that follow from those, and so can't confirm it */
  following?: ExpectationResult[]
  title: Text
  /** what was seen, in whole sentences */
  seen: Text[]
  link?: string | undefined
  service?: string | undefined
  /** among the explanations with one id and equally bad symptoms, the highest is quoted; absent = 0 */
  weight?: number
}

export interface WeaknessRule {
  kind: WeaknessKind
  /** Returns nothing unless the run has the evidence. */
  explain(one: Case): Explanation[]
}

export const withMetric = ({ symptoms }: Pick<Case, 'symptoms'>, ...metrics: CheckedMetric[]): ExpectationResult[] =>
  symptoms.filter(({ metric }) => (metrics as string[]).includes(metric))

/** Returns the symptoms that say that requests failed or were late during the fault. */
export const failures = (one: Case): ExpectationResult[] =>
  withMetric(one, 'unavailability.longest', 'availability', 'availability.slices')

export const unrecovered = (one: Case): ExpectationResult[] => withMetric(one, 'recovery.from_heal')

export const hangs = (one: Pick<Case, 'symptoms'>): ExpectationResult[] => withMetric(one, 'response.p90')
