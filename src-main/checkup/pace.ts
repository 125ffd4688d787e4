/**
 * How long the runs of a check-up take on this system and this computer. Each figure begins as a guess, which the stored
 * runs outweigh as they come.
 */
import type { Plan } from '@shared/plan/plan'
import { expectedDurationMs, expectedRunMs, runsMs } from '@shared/plan/time/phases'
import type { StudyRun, StudyRuns } from '@shared/run/studies/study'
import { median } from '@shared/stats/quantiles'
import { isFresh } from './findings'
import { mayGetLongRun } from './long-runs'
import type { RowsProgress } from './progress'

export interface TimeEstimate {
  /** the time that the stored runs have taken */
  spentMs: number
  /** what a run takes beside its measured phases: the end of the run before it, and its own start and warm-up */
  aroundMs: { fresh: number; warm: number }
  /** how much longer the measured phases take than with a system that recovers at once */
  slackMs: number
  /** the slack of the runs that follow a finding, which often wait in vain for a recovery */
  laterSlackMs: number
  /** the ratio of first runs that get a warm system, 0…1 */
  warmShare: number
  /** the further runs that an experiment needs on average, mostly to confirm its finding */
  moreRuns: number
  /** the ratio of silent dependencies that make users hang, so that a long run follows, 0…1 */
  longShare: number
  /** the ratio of the experiments that follow from earlier runs, and that those runs leave worth trying, 0…1 */
  keptShare: number
}

/** The plan of a finding call by call waits for the idle system, for its footprint, and for the two attempts that show the finding. */
const SETTLES_OF_FINDING = 4
/** The guesses for a system that has not run yet. */
const USUAL = {
  warmAroundMs: 1_000,
  slackMs: 1_000,
  laterSlackMs: 3_000,
  warmShare: 0.8,
  moreRuns: 0.3,
  longShare: 0.25,
  keptShare: 0.6,
}
/** A guess counts as much as this many experiments. The first ones are the likeliest, so they find more than the rest. */
const GUESS_WEIGHT = 8
/** A longer time between two runs is a pause of the check-up. */
const BETWEEN_MS_MAX = 60_000

/** @param base the plan that all experiments share */
export function paceOf(base: Plan, { rows, gone, long }: RowsProgress, { runs }: StudyRuns): TimeEstimate {
  const timed = timesOf(runs)
  const aroundOf = (isOfFresh: boolean, guessMs: number): number => {
    const own = timed.filter(({ run }) => isFresh(run) === isOfFresh && run.report.end === 'COMPLETED')
    return meanOf(
      own.map(({ run, tookMs }) => tookMs - measuredMs(run)),
      guessMs,
      own.length === 0 ? 1 : 0,
    )
  }
  const begun = rows.slice(1).filter((row) => row.plan !== null && row.runs.length > 0)
  const slacksMs = (from: number, to?: number): number[] =>
    begun.flatMap((row) => row.runs.slice(from, to).map((run) => measuredMs(run) - plannedMs(row.plan!)))
  const kept = rows.filter(({ experiment, isDraft }) => experiment.after?.length && !isDraft)
  const silent = begun.filter((row) => mayGetLongRun(row) && row.need === null)
  return {
    longShare: meanOf(
      silent.map(({ id }) => Number(long.has(id))),
      USUAL.longShare,
    ),
    keptShare: meanOf([...kept.map(() => 1), ...gone.map(() => 0)], USUAL.keptShare),
    spentMs: timed.reduce((sum, { tookMs }) => sum + tookMs, 0),
    aroundMs: {
      fresh: aroundOf(true, runsMs(expectedRunMs(base), 1) - plannedMs(base)),
      warm: aroundOf(false, USUAL.warmAroundMs),
    },
    slackMs: meanOf(slacksMs(0, 1), USUAL.slackMs),
    laterSlackMs: meanOf(slacksMs(1), USUAL.laterSlackMs, GUESS_WEIGHT * USUAL.moreRuns),
    warmShare: meanOf(
      begun.map((row) => Number(!isFresh(row.runs[0]!))),
      USUAL.warmShare,
    ),
    moreRuns: meanOf(
      begun.map((row) => row.runs.length - 1 + Number(row.need !== null)),
      USUAL.moreRuns,
    ),
  }
}

/** Returns how long the phases after the warm-up last if the system recovers at once, in ms. */
export function plannedMs(plan: Plan): number {
  const { callByCall: search } = plan
  if (!search) return expectedDurationMs(plan) - plan.phases.warmupMs
  return search.faults ? SETTLES_OF_FINDING * search.settleMs : search.budget.timeMs
}

/** Returns how long they have lasted in a run, in ms. */
export function measuredMs({ report, timeline: { phases, toMs } }: StudyRun): number {
  return report.effects?.took_ms ?? toMs - (phases.find(({ phase }) => phase === 'baseline')?.fromMs ?? toMs)
}

/** Returns the time of each run, from the end of the load before it to the end of its own. */
function timesOf(runs: readonly StudyRun[]): { run: StudyRun; tookMs: number }[] {
  const spans = runs.flatMap((run) => {
    const { started, load_start: loadStart } = run.report
    return started
      ? { run, fromMs: Date.parse(started), toMs: Date.parse(loadStart ?? started) + run.timeline.toMs }
      : []
  })
  const gaps = spans.map(({ run, fromMs }, at) => {
    const before = spans[at - 1]
    const ms = before && before.run.report.end !== 'CANCELED' ? fromMs - before.toMs : -1
    return { isFresh: isFresh(run), ms: ms >= 0 && ms <= BETWEEN_MS_MAX ? ms : null }
  })
  // The median keeps a short pause out of the sum. Before a fresh run, the last system is also stopped.
  const usualMs = (ofFresh: boolean): number | null =>
    median(gaps.flatMap((gap) => (gap.isFresh === ofFresh ? (gap.ms ?? []) : [])))
  const [freshMs, warmMs] = [usualMs(true), usualMs(false)]
  const betweenMs = (run: StudyRun): number => (isFresh(run) ? freshMs : null) ?? warmMs ?? USUAL.warmAroundMs
  return spans.map(({ run, fromMs, toMs }) => ({ run, tookMs: toMs - fromMs + betweenMs(run) }))
}

const meanOf = (values: readonly number[], guess: number, weight = GUESS_WEIGHT): number =>
  values.reduce((sum, value) => sum + value, guess * weight) / (values.length + weight)
