/** A variant is a plan of a check-up with the runs that count for it. */
import { applyEdits, removeValue, setValue } from '@shared/yaml/edit'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { isUsable } from '@shared/run/evidence'
import { roundsOf, type StudyRun, type StudyRuns } from '@shared/run/studies/study'
import type { Systems } from '@shared/descriptions/in-plan'
import type { Need } from './confirmation'
import type { Basis, Experiment } from './experiments/experiment'
import { countsOf, isClean, isFresh, missedNodes } from './findings'
import { planOf } from './plans'
import type { ExperimentRuns } from './rows'

export interface StoredVariant {
  /** the name under which its runs are stored */
  variant: string
  /** the text of the variant's plan, which is the same for a fresh system and a warm one */
  text: string
  /** null = the text has errors */
  plan: Plan | null
  runs: StudyRun[]
}

/** A row with its runs so far. */
export interface RowProgress extends StoredVariant, ExperimentRuns {
  /** why its plan has to run (again); null = it doesn't */
  need: Need | null
  /** true if the row's plan can still change, because it follows from runs that are yet to come */
  isDraft: boolean
}

/** Writes and parses each plan once. Each step of a check-up needs all of them, and that takes long. */
export class PlanWriter {
  private readonly written = new Map<string, string>()
  private readonly given = new Map<string, string>()
  private readonly parsed = new Map<string, ReturnType<typeof parsePlan>>()

  constructor(private readonly systems: Systems) {}

  /**
   * @param options.settings of the description, which replace those of the base
   * @param options.isDraft the experiment will change when the runs are there that it follows from
   */
  variantOf(
    variant: string,
    experiment: Experiment,
    basis: Basis,
    soFar: StudyRuns,
    { settings = {}, isDraft = false }: { settings?: Record<string, string>; isDraft?: boolean } = {},
  ): StoredVariant {
    const { entries, lengthMs } = experiment
    const key = JSON.stringify([
      variant,
      entries,
      lengthMs(basis),
      basis.faultMs,
      basis.control?.run,
      basis.timeouts?.took_ms,
      isDraft,
    ])
    return this.variantWith(variant, soFar, () => planOf(experiment, basis, settings), key)
  }

  /** @param key changes whenever `write` would return another text */
  variantWith(variant: string, soFar: StudyRuns, write: () => string, key = variant): StoredVariant {
    const text = this.written.get(key) ?? write()
    this.written.set(key, text)
    return { variant, text, plan: this.parse(text).plan, runs: runsOf(variant, soFar) }
  }

  /** Returns a plan as people get it. Only that of a stored run needs the outline of its description. */
  readonly forPeople = (text: string, seed: number): string => {
    const key = `${seed} ${text}`
    const given =
      this.given.get(key) ??
      applyEdits(text, [(now) => removeValue(now, 'cluster.outline'), (now) => setValue(now, 'seed', String(seed))])
    this.given.set(key, given)
    return given
  }

  parse(text: string): ReturnType<typeof parsePlan> {
    const parsed = this.parsed.get(text) ?? parsePlan(text, this.systems)
    this.parsed.set(text, parsed)
    return parsed
  }
}

/**
 * Returns the runs of a variant that count, up to the first round that lacks one. A warm run that tells nothing never
 * counts, because an earlier fault may be the reason.
 */
export function runsOf(variant: string, { seeds, runs }: StudyRuns): StudyRun[] {
  const own = runs.filter((run) => run.variant === variant && (isFresh(run) || tellsSomething(run)))
  const rounds = [...roundsOf(variant, { seeds, runs: own }), null]
  return rounds.slice(0, rounds.indexOf(null)) as StudyRun[]
}

const tellsSomething = (run: StudyRun): boolean =>
  isClean(run) || countsOf([run]).length > 0 || (isUsable(run.report) && missedNodes(run).length > 0)
