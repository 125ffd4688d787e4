/** The comparisons of the window's engine: one at a time, with their progress, and those that are stored. */
import type { ComparisonForecast, ComparisonSummary } from '@shared/api/contract'
import { homedir } from 'node:os'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { limitsOf, type PlanComparison } from '@shared/plan/comparison'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { Comparison, ComparisonProgress, Trial } from '@shared/run/comparison'
import { forecastTimes } from '../../sim/forecast'
import type { Store } from '../../store/store'
import type { DataFolder } from '../processes/paths'
import { portable, systemsFrom } from '../plans'
import { ComparisonRun } from './comparison-run'
import { estimatedMs } from './estimate'

/** Forecasts that are kept, so that moving a slider only simulates the configuration that it changes. */
const FORECASTS_MAX = 100

export class Comparisons {
  /** by cluster and zones, oldest first */
  private readonly forecasts = new Map<string, number[]>()
  private current: { run: ComparisonRun; ended: Promise<unknown> } | null = null

  constructor(
    private readonly store: Store,
    private readonly data: DataFolder,
    private readonly onProgress: (progress: ComparisonProgress) => void,
  ) {}

  /** @throws FaultlineError for a plan with errors, as the other methods */
  forecast(text: string): ComparisonForecast {
    const { comparison, warnings } = read(text)
    const configurations = comparison.configurations.map(({ name, settings, plan }) => ({
      name,
      settings,
      timesMs: plan.cluster.described ? [] : this.forecastOf(plan),
    }))
    const limits = limitsOf(comparison.configurations.length, comparison.trials)
    return {
      configurations,
      durationMs: estimatedMs(comparison, this.store.comparisons.list()),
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

  /** Resolves with the id as soon as measuring has begun. */
  start(written: string, trials: number): Promise<string> {
    const text = portable(written, homedir())
    const { plan, comparison } = read(text)
    return this.begin(
      new ComparisonRun({
        plan,
        planText: text,
        seed: plan.seed,
        comparison: { ...comparison, trials },
        store: this.store,
        data: this.data,
        onProgress: this.onProgress,
      }),
    )
  }

  continue(id: string): Promise<string> {
    const { planText, seed, trials } = this.load(id)
    const { plan, comparison } = read(planText)
    return this.begin(
      new ComparisonRun({
        plan,
        planText,
        seed,
        comparison: { ...comparison, trials },
        continued: id,
        store: this.store,
        data: this.data,
        onProgress: this.onProgress,
      }),
    )
  }

  get isMeasuring(): boolean {
    return this.current !== null
  }

  /** Resolves when everything is cleaned up. Does nothing if no comparison is in progress. */
  async stop(by: string): Promise<void> {
    this.current?.run.stop(by)
    await this.current?.ended
  }

  /** newest first */
  list(): ComparisonSummary[] {
    return this.store.comparisons.list().map(({ comparison, title, startedWallMs, end, trials, result }) => ({
      comparison,
      title,
      started: new Date(startedWallMs).toISOString(),
      end,
      trials,
      sentence: result?.recommendation.sentence ?? null,
    }))
  }

  result(id: string): ComparisonOutcome {
    return outcomeOf(this.load(id))
  }

  private async begin(run: ComparisonRun): Promise<string> {
    if (this.current)
      throw new FaultlineError(
        'busy',
        message.configurations.errors.inProgress,
        message.configurations.errors.waitOrStop,
      )
    await run.begin()
    const ended = run
      .execute()
      .catch((error: unknown) => process.stderr.write(`comparison ${run.id}: ${messageOf(error)}\n`))
      .finally(() => (this.current = null))
    this.current = { run, ended }
    return run.id
  }

  private load(id: string) {
    const stored = this.store.comparisons.load(id)
    if (!stored) throw new FaultlineError('not-found', message.configurations.errors.notFound(id))
    return stored
  }
}

export interface ComparisonOutcome {
  result: Comparison
  /** those that count */
  trials: Trial[]
}

type Loaded = NonNullable<ReturnType<Store['comparisons']['load']>>

/** @throws FaultlineError for a comparison without a result */
export function outcomeOf({ comparison, result, records }: Loaded): ComparisonOutcome {
  if (result === null)
    throw new FaultlineError(
      'not-found',
      message.configurations.errors.cutOff(comparison),
      message.configurations.errors.continue,
    )
  return { result, trials: records.trials }
}

function read(text: string): { plan: Plan; comparison: PlanComparison; warnings: Text[] } {
  const { plan, comparison, problems } = parsePlan(text, Infinity, systemsFrom(homedir()))
  const error = problems.find(({ severity }) => severity === 'error')
  if (!plan)
    throw new FaultlineError(
      'usage',
      message.configurations.errors.inSettings(error!.message),
      error?.suggestion ? message.configurations.errors.didYouMean(error.suggestion) : null,
    )
  if (!comparison)
    throw new FaultlineError(
      'usage',
      message.configurations.errors.nothingToCompare,
      message.configurations.errors.addSection,
    )
  return { plan, comparison, warnings: problems.map((problem) => problem.message) }
}
