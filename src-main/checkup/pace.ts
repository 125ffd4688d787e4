/**
 * How long the runs of a check-up take on this system and this computer. Each figure begins as a guess, which the stored
 * runs outweigh as they come.
 */
import type { Plan } from '@shared/plan/plan'
import { expectedDurationMs, expectedRunMs, planDurationMs, runsMs } from '@shared/plan/time/phases'
import { linkNames } from '@shared/plan/topology/services'
import type { StudyRun, StudyRuns } from '@shared/run/studies/study'
import { median } from '@shared/stats/quantiles'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { isOneAtATime } from './experiments/one-at-a-time'
import { isFresh } from './findings'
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
  /** Returns how long the phases after the warm-up last if the system recovers at once. */
  plannedMs: (plan: Plan) => number
}

/** The plan of a finding call by call waits for the idle system, for its footprint, and for the two attempts that show the finding. */
const SETTLES_OF_FINDING = 4
/** One request at a time: the long waits of a run that measures timeouts, its time for each link, and a search's for each call. */
const [LONG_WAITS, LINK_MS, CALL_MS] = [2, 2_000, 2_000]
/** Until a run has shown them, each request is taken to make this many calls. */
const USUAL_CALLS = 4
/** The guesses for a system that has not run yet. */
const USUAL = {
  warmAroundMs: 1_000,
  slackMs: 1_000,
  laterSlackMs: 3_000,
  warmShare: 0.8,
  moreRuns: 0.3,
}
/** A guess counts as much as this many experiments. The first ones are the likeliest, so they find more than the rest. */
const GUESS_WEIGHT = 8
/** A longer time between two runs is a pause of the check-up. */
const BETWEEN_MS_MAX = 60_000

/** @param base the plan that all experiments share */
export function paceOf(base: Plan, { rows, basis }: RowsProgress, { runs }: StudyRuns): TimeEstimate {
  const timed = timesOf(runs)
  const plannedMs = (plan: Plan): number => expectedMs(plan, basis.timeouts)
  const aroundOf = (isOfFresh: boolean, guessMs: number): number => {
    const own = timed.filter(({ run }) => isFresh(run) === isOfFresh && run.report.end === 'COMPLETED')
    return meanOf(
      own.map(({ run, tookMs }) => tookMs - measuredMs(run)),
      guessMs,
      own.length === 0 ? 1 : 0,
    )
  }
  const begun = rows.slice(1).filter((row) => row.plan !== null && row.runs.length > 0 && !isOneAtATime(row.experiment))
  const slacksMs = (from: number, to?: number): number[] =>
    begun.flatMap((row) => row.runs.slice(from, to).map((run) => measuredMs(run) - plannedMs(row.plan!)))
  return {
    plannedMs,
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

function expectedMs(plan: Plan, measured: Timeouts | null): number {
  const { callByCall: search, timeouts } = plan
  if (timeouts) {
    const links = timeouts.links ?? linkNames(plan.cluster)
    return Math.min(timeouts.budgetMs, LONG_WAITS * timeouts.longestMs + LINK_MS * links.length)
  }
  if (!search) return expectedDurationMs(plan) - plan.phases.warmupMs
  if (search.faults) return SETTLES_OF_FINDING * search.settleMs
  const callsOf = (request: string): number =>
    measured?.requests.find(({ name }) => name === request)?.calls.length ?? USUAL_CALLS
  const ms = search.requests.reduce((sum, request) => sum + search.settleMs + CALL_MS * callsOf(request), 0)
  return Math.min(search.budget.timeMs, ms)
}

/** Returns how long the phases after the warm-up last at most, in ms. */
export function longestMs(plan: Plan): number {
  const { callByCall: search, timeouts } = plan
  if (search) return search.faults ? expectedMs(plan, null) : search.budget.timeMs
  return timeouts?.budgetMs ?? planDurationMs(plan) - plan.phases.warmupMs
}

/** Returns how long they have lasted in a run, in ms. */
export function measuredMs({ report, timeline: { phases, toMs } }: StudyRun): number {
  return (
    (report.effects ?? report.timeouts)?.took_ms ??
    toMs - (phases.find(({ phase }) => phase === 'baseline')?.fromMs ?? toMs)
  )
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
