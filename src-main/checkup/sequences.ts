/**
 * Examines a finding that a warm system has shown and a fresh one has not. Up to three more runs, all on fresh systems,
 * tell what causes it:
 *
 *   1. the earlier faults of that system and this one, as one plan. If that doesn't show it, it stays unconfirmed
 *   2. this fault alone once more. If that shows it, the finding only comes now and then
 *   3. the earlier faults, and then nothing. If users suffer all the same, the damage is theirs and gets its own row
 *
 * Otherwise the finding needs the earlier faults and this one.
 *
 * What a crash destroys grows with the data. So a store that didn't recover first crashes once more, after a longer load.
 */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { formatDuration } from '@shared/yaml/units'
import { isProof } from '@shared/run/evidence'
import type { StudyRun, StudyRuns } from '@shared/run/studies/study'
import { isSevere } from '@shared/vocabulary/checkup'
import { MARGIN_MS } from './base-plan'
import { type Need, needOf } from './confirmation'
import { CONTROL } from './experiments/control'
import { dataKept, requestScopes, shortOutages } from './experiments/expectations'
import type { Written } from './experiments/metrics'
import { type Experiment, judgedKeys, type TimedEntry } from './experiments/experiment'
import { wholeSeconds } from './experiments/lengths'
import { mayBeStore } from './experiments/stores'
import {
  CONFIRMATIONS,
  type Count,
  countsOf,
  isClean,
  isConfirmed,
  isOnlyWarm,
  missedFor,
  shows,
  wasNoticed,
} from './findings'
import { judgedFault } from './judged'
import { timelineOf } from './plans'
import type { PlanWriter, RowProgress, StoredVariant } from './variants'

const say = message.checkupAgenda

/** Each earlier fault makes the plan longer, and its finding harder to understand. */
const EARLIER_MAX = 2

/** An experiment that the warm system had been through. */
interface Earlier {
  row: RowProgress
  /** from its end to the next fault */
  pauseMs: number
}

/** What follows for a row from such a finding. */
export interface Sequel {
  row: RowProgress
  /** the row of the damage that the earlier faults do by themselves; absent = none was seen */
  lateDamage?: RowProgress
  /** the plan that has to run next, unless that is the row's own */
  next?: StoredVariant
}

/** @param rows all of the check-up */
export function sequelOf(row: RowProgress, rows: readonly RowProgress[], soFar: StudyRuns, writer: PlanWriter): Sequel {
  const [worst] = countsOf(row.runs)
  if (!worst || row.isKnown || !isOnlyWarm(worst) || worst.of < CONFIRMATIONS) return { row }
  if (worst.finding !== 'no-recovery' || !crashesStore(row)) return withEarlier(row, worst, rows, soFar, writer)
  const later = { ...row.experiment, entries: entriesFrom(AGE_MS, row) }
  const aged = writer.variantOf(`${row.variant} at ${formatDuration(AGE_MS)}`, later, row.basis, soFar)
  const [run] = aged.runs
  if (run === undefined) return { row: { ...row, need: null }, next: aged }
  if (!shows(run, worst.finding)) return withEarlier(row, worst, rows, soFar, writer)
  const sequence = { run, text: aged.text, caveat: say.needsLoad(AGE_MS) }
  return { row: { ...row, need: null, runs: [...row.runs, run], sequence } }
}

/** Damage that lasts as long as the load before it then outlasts the time for a recovery. */
const AGE_MS = 15_000

const crashesStore = ({ experiment, basis }: RowProgress): boolean =>
  judgedKeys(experiment)?.fault === 'crash' &&
  basis.plan.cluster.services.some((service) => service.name === experiment.service && mayBeStore(service))

function withEarlier(
  row: RowProgress,
  worst: Count,
  rows: readonly RowProgress[],
  soFar: StudyRuns,
  writer: PlanWriter,
): Sequel {
  const firstSeen = worst.seen[0]!
  const earlier = earlierOf(firstSeen, row, rows, soFar)
  // Services that were degraded once, and not on a fresh system, are not worth a third run. In a cluster, elections vary.
  const isMarginal = worst.finding === 'degraded' && !has(row.basis.plan, 'peers')
  if (earlier.length === 0) return { row: isMarginal ? { ...row, need: null } : row }
  const names = earlier.map((one) => one.row.experiment.id).join(', ')
  const { basis, experiment } = row
  const together = writer.variantOf(`${row.variant} after ${names}`, afterEarlier(earlier, row), basis, soFar)
  if (together.plan === null) return { row }
  const resting = { ...row, need: null }
  const telling = together.runs.find((run) => shows(run, worst.finding) !== null)
  if (!telling && together.runs.length < CONFIRMATIONS) return { row: resting, next: together }
  // A severe finding that is not confirmed leaves the check-up without an answer, so it still gets its third run.
  if (!telling || !shows(telling, worst.finding)) return { row: isSevere(worst.finding) ? row : resting }
  if (row.need !== null) return { row }

  const waiting = withoutLater(earlier, experiment.lengthMs(basis))
  const alone = writer.variantOf(`${names} without ${row.variant}`, waiting, basis, soFar)
  const need: Need | null = alone.plan && needOf(alone.runs)
  const counts = countsOf(alone.runs)
  const lateDamage = counts.length > 0 && {
    lateDamage: { ...resting, ...alone, id: waiting.id, name: waiting.name, experiment: waiting },
  }
  if (need !== null) return { row, next: alone, ...lateDamage }
  // Late damage can look like an outage of any kind, but it explains a proof, such as a lost write, only by the same one.
  const isProven = missedFor(telling, worst.finding).some(isProof)
  const rivals = counts.filter(({ finding }) => !isProven || finding === worst.finding)
  if (rivals.some(isConfirmed))
    return { row: { ...row, runs: row.runs.filter((run) => run !== firstSeen) }, ...lateDamage }
  const clears = (run: StudyRun): boolean => (isProven ? shows(run, worst.finding) === false : isClean(run))
  if (rivals.length > 0 || !alone.runs.some(clears)) return { row, ...lateDamage }
  const sequence = {
    run: telling,
    text: together.text,
    after: earlier.map((one) => one.row.id),
    caveat: say.needsEarlier(earlier.map((one) => one.row.name)),
  }
  return { row: { ...row, runs: [...row.runs, telling], sequence }, ...lateDamage }
}

/**
 * Returns the likeliest causes among the faults before a run on the same system, the oldest first: the last one, and
 * then those on the same service, those that users noticed, and the latest.
 */
function earlierOf(firstSeen: StudyRun, own: RowProgress, rows: readonly RowProgress[], soFar: StudyRuns): Earlier[] {
  const chain = runsBefore(firstSeen, soFar).flatMap((run) => {
    const fault = judgedFault(run.report)
    const row = rows.findLast(({ experiment }) => experiment.id === fault?.id)
    if (!row || row.experiment.id === own.experiment.id) return []
    const pauseMs = wholeSeconds(Math.max(0, run.timeline.toMs - (fault!.undone_ms ?? 0)) + MARGIN_MS)
    return {
      row,
      pauseMs,
      weight: 2 * Number(row.experiment.service === own.experiment.service) + Number(wasNoticed(run)),
    }
  })
  const distinct = chain.filter((one, at) => chain.findIndex(({ row }) => row === one.row) === at)
  const chosen = [...distinct.slice(0, 1), ...distinct.slice(1).toSorted((a, b) => b.weight - a.weight)]
  return distinct.filter((one) => chosen.indexOf(one) < EARLIER_MAX).toReversed()
}

/** Returns the runs that the system of a run had been through, the latest first. */
function runsBefore(run: StudyRun, { runs }: StudyRuns): StudyRun[] {
  const before: StudyRun[] = []
  for (const one of runs.slice(0, runs.indexOf(run)).toReversed())
    if (one.report.run === (before.at(-1) ?? run).report.continues) before.push(one)
  return before
}

/** Returns the entries of these experiments, one after the other, and when the pause after the last one ends. */
function inTurn(earlier: readonly Earlier[]): { entries: TimedEntry[]; endMs: number } {
  const entries: TimedEntry[] = []
  let endMs = 0
  for (const { row, pauseMs } of earlier) {
    entries.push(...entriesFrom(endMs, row))
    endMs = Math.max(...entries.map(({ atMs, forMs }) => atMs + forMs)) + pauseMs
  }
  return { entries, endMs }
}

const entriesFrom = (fromMs: number, { experiment, basis }: RowProgress): TimedEntry[] =>
  timelineOf(experiment, experiment.lengthMs(basis)).map((entry) => ({ ...entry, atMs: fromMs + entry.atMs }))

/** Returns the experiment of a row with the earlier faults before its own. */
function afterEarlier(earlier: readonly Earlier[], row: RowProgress): Experiment {
  const { entries, endMs } = inTurn(earlier)
  const all = [row, ...earlier.map((one) => one.row)].map(({ experiment }) => experiment)
  return {
    ...row.experiment,
    name: say.after(
      row.name,
      earlier.map((one) => one.row.name),
    ),
    entries: [...entries, ...entriesFrom(endMs, row)],
    // It decides about the blast radius, which has to allow each of the faults.
    demand: (all.find(({ demand }) => demand.kind !== 'failover') ?? row.experiment).demand,
  }
}

/** How long the system is watched beyond the time at which the later fault would have ended. */
const WATCH_MS = 3_000

/**
 * Returns the earlier faults as an experiment that demands steady service when the later fault would have come.
 *
 * @param laterMs the length of that fault
 */
function withoutLater(earlier: readonly Earlier[], laterMs: number): Experiment {
  const { entries, endMs } = inTurn(earlier)
  const last = earlier.at(-1)!.row
  const id = `${last.experiment.id}-later`
  const phase = 'recovery'
  return {
    ...CONTROL,
    id,
    name: say.later(earlier.map((one) => one.row.name)),
    service: last.experiment.service,
    entries: entries.map((entry) => (entry.id === last.experiment.id ? { ...entry, id } : entry)),
    lengthMs: () => last.experiment.lengthMs(last.basis),
    values: () => ({ 'phases.faults': formatDuration(endMs), 'phases.recovery': formatDuration(laterMs + WATCH_MS) }),
    expect: (trial) => [
      ...dataKept(trial),
      ...shortOutages(trial).map(({ fault: _, ...outage }) => ({ ...outage, phase })),
      ...requestScopes(trial).map((one): Written => ({ metric: 'availability', phase, ...one, is: '>= 95%' })),
    ],
  }
}
