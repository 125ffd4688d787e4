/** Makes the study that a plan's `compare` asks for. For the window, it starts them and lists the stored ones. */
import { homedir } from 'node:os'
import type { ComparisonForecast, ComparisonSummary } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { parsePlan, type PlanComparison } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { estimateRunsMs } from '@shared/plan/time/phases'
import { limitsOf } from '@shared/plan/variants/comparison'
import { expectedMs } from '@shared/plan/variants/run-comparison'
import type { ComparisonOutcome, ComparisonProgress, ComparisonResult } from '@shared/run/studies/comparison'
import type { ReportModel } from '@shared/run/report'
import type { StudyRecord } from '@shared/run/studies/study'
import type { StudyKind } from '@shared/vocabulary/studies'
import { valueAt } from '@shared/yaml/edit'
import { SPARE_ROUNDS, searchDesign } from './analysis/breaking-point'
import { figureDesign } from './analysis/figures'
import { forecastTimes } from '../../raft/sim/forecast'
import type { Store } from '../../store/store'
import { systemsFrom } from '../../applications/loading/read-system'
import { portable } from '../../plans/plan-files'
import type { DataFolder } from '../../lab/processes/paths'
import { seedsFor } from '../conditions'
import type { Continuing } from '../continuing'
import { CurrentStudy } from '../current'
import { RunStudy, type RunStudyRequest } from '../run-study'
import type { Study } from '../study'
import { withTrustOfEnds } from '../../applications/loading/located'
import { estimatedMs } from './estimate'
import { measureFirst, planFirstMeasurement } from './first-measurement'
import { type PreparedValues, prepareValues, valuesStudy, type ValuesWanted } from './timeout-values'
import { TrialStudy } from './trial-study'

const { errors } = message.configurations

const KINDS: StudyKind[] = ['trials', 'figures', 'search']

export interface ComparisonRequest extends Omit<RunStudyRequest<ComparisonResult>, 'title' | 'seeds'> {
  plan: Plan
  comparison: PlanComparison
}

/** @throws FaultlineError if too many seeds can't be used */
export function comparisonStudy({ plan, comparison, ...rest }: ComparisonRequest): Study<ComparisonResult> {
  const { kind, trials, configurations } = comparison
  const plans = configurations.map((one) => one.plan)
  // Trials inject none of the plan's faults, so every seed suits them.
  const seeds =
    kind === 'trials'
      ? Array.from({ length: trials }, (_, round) => plan.seed + round)
      : seedsFor(plans, plan.seed, trials + (kind === 'search' ? SPARE_ROUNDS : 0)).seeds
  const request = { ...rest, title: plan.title, seeds }
  if (kind === 'trials') return new TrialStudy(comparison, request) as Study<ComparisonResult>
  return new RunStudy<ComparisonResult>(
    kind === 'figures' ? figureDesign(comparison) : searchDesign(withTrustOfEnds(comparison, rest.data)),
    request,
  )
}

/**
 * Returns a stored comparison; null if there is none with this id.
 * @throws FaultlineError for one without a result
 */
export function storedComparison(store: Store, id: string): ComparisonOutcome | null {
  const record = store.studies.load(id)
  if (!record || !KINDS.includes(record.kind)) return null
  if (record.result === null) throw new FaultlineError('not-found', errors.cutOff(id), errors.continue)
  return comparisonOutcome(store, record.result as ComparisonResult)
}

export const comparisonOutcome = (store: Store, result: ComparisonResult): ComparisonOutcome => ({
  result,
  trials: store.trials.load(result.comparison).trials,
})

/** @param earlier the stored comparisons by trials, newest first. @returns null if the time is not known */
export const estimateComparisonMs = (comparison: PlanComparison, earlier: readonly StudyRecord[]): number | null =>
  comparison.kind === 'trials' ? estimatedMs(comparison, earlier) : expectedMs(comparison)

/** @param runs undefined = its comparison is measured. @returns null if the time is not known, or the plan has errors */
export function estimatePlanMs(text: string, runs: number | undefined, store: Store): number | null {
  const { plan, comparison } = parsePlan(text, systemsFrom(homedir()))
  if (runs !== undefined) return plan ? estimateRunsMs(plan, runs) : null
  return comparison ? estimateComparisonMs(comparison, store.studies.list('trials')) : null
}

type AnyComparison = Pick<Study<object>, 'id' | 'kind' | 'begin' | 'execute' | 'stop' | 'expectContinuable'>

/** Forecasts that are kept, so that moving a slider only simulates the configuration that it changes. */
const FORECASTS_MAX = 100

export class Comparisons {
  /** by cluster and zones, oldest first */
  private readonly forecasts = new Map<string, number[]>()

  constructor(
    private readonly store: Store,
    private readonly data: DataFolder,
    private readonly onProgress: (progress: ComparisonProgress) => void,
    private readonly current = new CurrentStudy(),
  ) {}

  /** Only trials can be simulated. @throws FaultlineError for a plan with errors, as the other methods */
  forecast(text: string): ComparisonForecast {
    const { comparison, warnings } = read(text)
    const configurations = comparison.configurations.map(({ name, settings, plan }) => ({
      name,
      settings,
      timesMs: !has(plan, 'raft') || comparison.kind !== 'trials' ? [] : this.forecastOf(plan),
    }))
    if (comparison.kind !== 'trials') return { configurations, durationMs: expectedMs(comparison), warnings }
    const limits = limitsOf(comparison.configurations.length, comparison.trials)
    return {
      configurations,
      durationMs: estimatedMs(comparison, this.store.studies.list('trials')),
      warnings: [...warnings, ...(limits === null || warnings.length > 0 ? [] : [limits])],
    }
  }

  private forecastOf(plan: Plan): number[] {
    const key = JSON.stringify([plan.cluster, plan.zones])
    const timesMs = this.forecasts.get(key) ?? Array.from(forecastTimes(plan))
    this.forecasts.set(key, timesMs)
    if (this.forecasts.size > FORECASTS_MAX) this.forecasts.delete(this.forecasts.keys().next().value!)
    return timesMs
  }

  /** Resolves with the id as soon as measuring has begun. The same comparison that was stopped continues. */
  start(written: string): Promise<string> {
    const planText = portable(written, homedir())
    return this.begin(this.study({ ...read(planText), planText }))
  }

  /** Compares values for a timeout that a stored run has measured, as `start` does. It first measures what that run lacks. */
  startValues(model: ReportModel, planText: string, wanted: ValuesWanted): Promise<string> {
    const { store, data } = this
    const first = planFirstMeasurement(model, planText, wanted.link)
    return this.current.begin('figures', async (signal) =>
      this.valuesStudy(
        first
          ? prepareValues(await measureFirst(first.planText, { store, data, signal }), first.planText, wanted)
          : prepareValues(model.report, planText, wanted),
      ),
    )
  }

  continue(id: string): Promise<string> {
    return this.begin(this.continuedStudy(id))
  }

  /** newest first */
  async list(continuing: Continuing): Promise<ComparisonSummary[]> {
    const entries = this.store.studies.list(...KINDS).map((record): ComparisonSummary => {
      const { study, title, started, end } = record
      const result = record.result as ComparisonResult | null
      const sentence = result && ('find' in result ? result.sentence : result.recommendation.sentence)
      return { comparison: study, title, started, end, trials: trialsOf(record), sentence }
    })
    for (const entry of entries.filter(({ end }) => end !== 'COMPLETED')) {
      const id = entry.comparison
      Object.assign(entry, await continuing.ask(id, entry, async () => this.continuedStudy(id)))
    }
    return entries
  }

  result(id: string): ComparisonOutcome {
    const outcome = storedComparison(this.store, id)
    if (!outcome) throw new FaultlineError('not-found', errors.notFound(id))
    return outcome
  }

  private begin(study: AnyComparison): Promise<string> {
    return this.current.begin(study.kind, () => study)
  }

  private continuedStudy(id: string): AnyComparison {
    const record = this.store.studies.load(id)
    if (!record) throw new FaultlineError('not-found', errors.notFound(id))
    const result = record.result as ComparisonResult | null
    if (result && 'link' in result) return this.valuesStudy({ question: result, planText: record.planText }, id)
    // Only its result has the question of a comparison of values.
    if (valueAt(record.planText, 'timeouts.slow') !== null)
      throw new FaultlineError(
        'usage',
        message.timeoutValues.errors.notContinued,
        message.timeoutValues.errors.startAgain,
      )
    const { plan, comparison } = read(record.planText)
    return this.study({
      plan,
      planText: record.planText,
      comparison: { ...comparison, trials: trialsOf(record) },
      continued: id,
    })
  }

  private valuesStudy(prepared: PreparedValues, continued?: string): AnyComparison {
    const { store, data } = this
    return valuesStudy(prepared, {
      store,
      data,
      ...(continued !== undefined && { continued }),
      onProgress: (progress, result) => this.onProgress({ ...progress, kind: 'figures', result, trials: [] }),
    })
  }

  private study(request: Omit<ComparisonRequest, 'store' | 'data'>): AnyComparison {
    const { store, data } = this
    return comparisonStudy({
      ...request,
      store,
      data,
      onProgress: (progress, result) =>
        this.onProgress({ ...progress, kind: request.comparison.kind, ...comparisonOutcome(store, result) }),
    })
  }
}

const trialsOf = ({ kind, seeds }: StudyRecord): number => seeds.length - (kind === 'search' ? SPARE_ROUNDS : 0)

function read(text: string): { plan: Plan; comparison: PlanComparison; warnings: Text[] } {
  const { plan, comparison, problems } = parsePlan(text, systemsFrom(homedir()))
  const error = problems.find(({ severity }) => severity === 'error')
  if (!plan) {
    const remedy = error?.suggestion ? errors.didYouMean(error.suggestion) : null
    throw new FaultlineError('usage', errors.inSettings(error!.message), remedy)
  }
  if (!comparison) throw new FaultlineError('usage', errors.nothingToCompare, errors.addSection)
  return { plan, comparison, warnings: problems.map((problem) => problem.message) }
}
