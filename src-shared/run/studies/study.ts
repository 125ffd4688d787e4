/**
 * A study measures several variants of a plan in rounds, and combines the results. Repeats, gates, baselines,
 * comparisons, searches and check-ups are studies. They differ in which variants they want next, and in how they combine them.
 */
import type { Text } from '../../languages/text'
import type { Plan } from '../../plan/plan'
import { seededRandom, shuffled } from '../../stats/random'
import type { StudyKind } from '../../vocabulary/studies'
import type { ReportModel, RunEnd } from '../report'
import type { RunLabels } from '../run-summary'
import { type CountableRun, attemptOf, countedOf } from './repeat'

export interface StudyRecord extends RunLabels {
  study: string
  kind: StudyKind
  title: string
  planText: string
  /** what else its measurements have in common, such as versions; empty in comparisons of earlier versions */
  conditions: Record<string, string | number>
  /** one for each round */
  seeds: number[]
  /** ISO 8601 */
  started: string
  /** time spent on measuring so far */
  seconds: number
  /** null = it is in progress, or was cut off */
  end: RunEnd | null
  /** as it was when the study last ended; null = it never did */
  result: unknown
  /** its runs, in the order in which they ran */
  attempts: (CountableRun & { variant: string })[]
}

/** What the lists of the window say about a study that is unfinished. A finished one has neither field. */
export interface Continuable {
  can_continue?: boolean | undefined
  /** why it can't */
  refusal?: Text | undefined
}

/** One measurement of one variant. Rounds count from 0, and all variants of a round have the same seed. */
export interface Slot {
  variant: string
  round: number
  /** It may run on the system of the run before it, if that is still fit. Absent = it gets a fresh system */
  isWarm?: boolean
}

/** Where a study stands. It follows from the measurements so far, so a study that continues needs no other state. */
export interface Agenda {
  /** null = it is complete */
  next: Slot | null
  /** measurements that count */
  done: number
  /** an estimate if results decide what follows */
  left: number
  /** an estimate of their time; absent = each takes as long as the others */
  leftMs?: number
}

/** The state of a study in progress, sent after every measurement. */
export interface StudyProgress extends Pick<Agenda, 'done'> {
  study: string
  kind: StudyKind
  step: 'starting' | 'measuring' | 'calm' | 'stopping' | 'cleanup' | 'ended'
  /** measurements in all. `done` waits while disturbed ones are repeated */
  of: number
  /** null = not known yet; 0 = it takes longer than expected */
  leftMs: number | null
  /** from when `leftMs` counts, on the wall clock */
  atWallMs: number
  /** what a person should know, such as that a measurement is repeated; may be empty */
  note: Text
}

/** different: one is better. equivalent: any difference is too small to matter. unclear: more measurements are needed. */
export type StudyAnswer = 'different' | 'equivalent' | 'unclear'

/** The fields with which the result of every comparison begins. */
export interface StudyHeader {
  comparison: string
  title: string
  started: string
  end: RunEnd
  /** why it ended early, or why its result can't be used */
  invalid: Text[]
  seconds: number
  seed: number
  /** with its version; several are listed as in a sentence */
  system: string
}

/**
 * Orders slots by round, and at random within a round. So whatever changes on the computer affects all variants.
 *
 * @param stream draws another order
 */
export function interleaved(slots: readonly Slot[], seed: number, stream = ''): Slot[] {
  return [...Map.groupBy(slots, ({ round }) => round)]
    .toSorted(([a], [b]) => a - b)
    .flatMap(([round, own]) => shuffled(own, seededRandom(seed, `study/${round}/${own.length}/${stream}`)))
}

/** A judged run of a study. */
export interface StudyRun extends Pick<ReportModel, 'report' | 'timeline'> {
  variant: string
}

/** The runs of a study so far. */
export interface StudyRuns {
  seeds: readonly number[]
  /** in the order in which they ran, with those that don't count */
  runs: readonly StudyRun[]
}

/** A study of ordinary runs. Its methods are pure, so it can be tested with drawn results. */
export interface Design<Result> {
  kind: StudyKind
  /** those that it begins with: their programs have to stay the same while it runs */
  plans: readonly Plan[]
  /** A run that fails twice ends it, because the others would probably fail too. */
  endsOnFailure?: true
  /** Some of its slots are warm, so each run leaves its system running if that is fit for another one. */
  keepsSystems?: true
  variant(name: string, soFar: StudyRuns): { plan: Plan; text: string }
  agenda(soFar: StudyRuns): Agenda
  combine(soFar: StudyRuns, header: StudyHeader): Result
}

/** Returns the run that counts in each round of a variant; null = the round lacks one. */
export function roundsOf(variant: string, { seeds, runs }: StudyRuns): (StudyRun | null)[] {
  const own = runs.filter((run) => run.variant === variant)
  const attempts = own.map(({ report }) => attemptOf(report))
  return seeds.map((seed) => own[attempts.indexOf(countedOf(seed, attempts)!)] ?? null)
}

/** Returns the slots of a variant whose rounds lack a measurement. */
export const lackingSlots = (variant: string, rounds: readonly unknown[]): Slot[] =>
  rounds.flatMap((found, round) => (found ? [] : [{ variant, round }]))
