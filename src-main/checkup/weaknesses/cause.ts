/** The interface of a detector, and what it is given: one run, with what its faults have broken and its symptoms. */
import type { Text } from '@shared/languages/text'
import { linkNames } from '@shared/plan/topology/services'
import type { RequestImpact } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { WeaknessKind } from '@shared/vocabulary/checkup'
import type { CheckedMetric } from '../experiments/metrics'
import type { Basis, Experiment } from '../experiments/experiment'
import type { Broken } from './broken'

/** A missed expectation. One about the nodes or links of several services is split into one for each `service`. */
export type Symptom = ExpectationResult & { service?: string | undefined }

export interface Case {
  experiment: Experiment
  basis: Basis
  report: Report
  broken: Broken
  /** never empty */
  symptoms: Symptom[]
}

export interface Explanation {
  kind: WeaknessKind
  /** the second half of the id. It may depend on names, but not on figures or on the order of runs */
  place: string
  /** the place that earlier versions gave it, if that was another one */
  formerPlace?: string
  /** the places that it has in other experiments */
  otherPlaces?: string[]
  /** the id that earlier versions gave it, if that was of another kind */
  otherId?: string
  /** the symptoms that the explanation covers; one without any is ignored */
  symptoms: Symptom[]
  /** further ones that follow from those, and so can't confirm it */
  following?: Symptom[]
  /** the requests that suffered from it; absent = all that its symptoms are about */
  victims?: RequestImpact[]
  title: Text
  /** what was seen, in whole sentences */
  seen: Text[]
  link?: string | undefined
  service?: string | undefined
  /** the links of which one has caused it; absent = `link`, or else any of the run's suspects */
  suspects?: string[]
  isExpected?: boolean
  /** among the explanations with one id and equally bad symptoms, the highest is quoted; absent = 0 */
  weight?: number
}

/** What a detector says about its link or service; null = the run doesn't show its weakness there. */
export type Detected = Omit<Explanation, 'kind'> | null

/** It gets all symptoms of the run, and never learns what other detectors say. */
export type Detector = (one: Case) => Explanation[]

const onEach =
  (placesOf: (one: Case) => string[]) =>
  (kind: WeaknessKind, detect: (place: string, one: Case) => Detected): Detector =>
  (one) =>
    placesOf(one).flatMap((place) => {
      const found = detect(place, one)
      return found && found.symptoms.length > 0 ? [{ ...found, kind }] : []
    })

export const onEachLink = onEach(({ basis }) => linkNames(basis.plan.cluster))

export const onEachService = onEach(({ basis }) => basis.plan.cluster.services.map(({ name }) => name))

export const withMetric = ({ symptoms }: Pick<Case, 'symptoms'>, ...metrics: CheckedMetric[]): Symptom[] =>
  symptoms.filter(({ metric }) => (metrics as string[]).includes(metric))

/** Returns the symptoms that say that requests failed or were late during the fault. */
export const failures = (one: Pick<Case, 'symptoms'>): Symptom[] =>
  withMetric(one, 'unavailability.longest', 'availability', 'availability.slices')

export const unrecovered = (one: Pick<Case, 'symptoms'>): Symptom[] => withMetric(one, 'recovery.from_heal')

export const hangs = (one: Pick<Case, 'symptoms'>): Symptom[] => withMetric(one, 'response.p90')
