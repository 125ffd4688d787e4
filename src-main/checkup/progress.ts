/** Where each experiment of a check-up stands. All of it follows from the stored runs. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import type { CheckupSubject } from '@shared/checkup/checkup'
import { guardOf } from '@shared/run/studies/repeat'
import type { StudyRun, StudyRuns } from '@shared/run/studies/study'
import { descriptionFor, type Systems } from '@shared/descriptions/in-plan'
import type { Remedy } from '@shared/descriptions/sections/promises'
import { type FindingKind, isSevere } from '@shared/vocabulary/checkup'
import { promisesOf } from './base-plan'
import { resultOfSearch } from './call-by-call'
import { CHANCES, needOf } from './confirmation'
import { CONTROL } from './experiments/control'
import { type Basis, type Experiment, type EarlierResults, TIMEOUTS_ID } from './experiments/experiment'
import { isGroup } from './experiments/groups'
import { faultMsFor, shortestFaultMs } from './experiments/lengths'
import { isOneAtATime, isShortened } from './experiments/one-at-a-time'
import { resultOfTimeouts } from './facts/timeouts-run'
import { CONFIRMATIONS, countsOf, freshFirst, isClean, isConfirmed, isFresh, isRepeated, missedNodes } from './findings'
import { withFollowers } from './followers'
import { judgedFault } from './judged'
import { remediedBy, remediesAgainst, type Tried, triedFor } from './remedies'
import { type ExperimentRuns, isDoubtfulSinglePoint } from './rows'
import { selectExperiments } from './selection'
import { sequelOf } from './sequences'
import { type PlanWriter, type RowProgress, runsOf, type StoredVariant } from './variants'
import { blamedIn } from './weaknesses/parts'
import { isConfirmedElsewhere } from './weaknesses/weaknesses'

const say = message.checkups

/** A fault that was too short is tried again, this many times as long. */
const LONGER_FACTOR = 4
const FAULT_MS_MAX = 60_000
/** Without a cluster there is no election to wait for, and a longer fault would only repeat the finding. */
const REPLICA_FAULT_MS_MAX = 15_000
/** Requests also succeed again when a node is back, and those due this shortly before get their answer then. */
const RESTART_MS = 1_000

export interface Examined {
  subject: CheckupSubject
  /** the base of all plans (`basePlan`), with the values of `subject.set` */
  text: string
  plan: Plan
  /** as it was until the first run showed what a service speaks; absent = it has not changed */
  formerPlan?: Plan
  systems: Systems
  /** the kinds of fault that can't be injected on this computer, with the reason */
  refusals: Readonly<Record<string, Text>>
  /** every confirmed weakness fails the check-up, unless it is accepted */
  isStrict?: boolean
  /** the ids of the weaknesses that a recheck has to answer for, also those that it can't run */
  asked?: string[]
}

export interface RowsProgress {
  /** the first one has no fault */
  rows: RowProgress[]
  /** the plans that have to run to explain a finding that only a warm system has shown, by the id of its row */
  sequels: Map<string, StoredVariant>
  remedies: Tried[]
  basis: Basis
  /** the id of the experiment from which the length of faults on nodes follows; undefined = there is none */
  probe: string | undefined
  /** how long the system took to replace a dead node; null = that was not seen */
  reactionMs: number | null
  /** false = only single requests are sent, so the first row has no run */
  hasLoad: boolean
  /** the system has failed under load without a fault */
  isBroken: boolean
}

export interface Sources {
  examined: Examined
  /** the remedies of the description that can run on this computer */
  remedies: readonly Remedy[]
  writer: PlanWriter
  soFar: StudyRuns
}

export function progressOf(sources: Sources): RowsProgress {
  const { remedies, writer, soFar } = sources
  const { rows: all, ...rest } = settled(sources)
  const isBroken = rest.hasLoad && hasFailed(all[0]!)
  const rows = all.map((row, index) =>
    isBroken && index > 0 && !isOneAtATime(row.experiment) ? skipping(row, notTried(say.rows.afterControl)) : row,
  )
  const sequels = rows.map((row) => sequelOf(row, rows, soFar, writer))
  const added = sequels.flatMap(({ row, lateDamage }) => [row, lateDamage ?? []].flat())
  return {
    ...rest,
    isBroken,
    rows: added.filter((row, at) => added.findIndex(({ id }) => id === row.id) === at),
    sequels: new Map(sequels.flatMap(({ row, next }) => (next ? [[row.id, next]] : []))),
    // A remedy runs without earlier faults, so it says nothing about a finding that needs them.
    remedies: rows.flatMap((row) => triedFor(row, remedies, soFar, writer)),
  }
}

type Battery = Pick<RowsProgress, 'rows' | 'hasLoad' | 'basis' | 'probe' | 'reactionMs'>

/** Returns the rows, once the battery knows all experiments that are over without a usable run. */
function settled(sources: Sources): Battery {
  const { soFar } = sources
  const control = runsOf(CONTROL.id, soFar).find(isClean)?.report ?? null
  const runs = new Map<string, readonly Report[]>()
  for (const variant of new Set(soFar.runs.map((run) => run.variant))) {
    const usable = freshFirst(runsOf(variant, soFar).filter(isUsableRun))
    // Nothing follows from a finding before a fresh system has been tried, so the first report never changes later.
    // The followers of a group try that system for it.
    if (usable.some((run) => isFresh(run) || isGroup(variant) || countsOf([run]).every(isConfirmed)))
      runs.set(
        variant,
        usable.map(({ report }) => report),
      )
  }
  // The plan of this run depends on nothing that was seen, but its name depends on the budget.
  const measuring = rowsOf({ control, timeouts: null, runs }, sources).rows.find(({ id }) => id === TIMEOUTS_ID)
  const measured = measuring?.runs.find(isUsableRun)?.report
  runs.delete(TIMEOUTS_ID)
  if (measured) runs.set(TIMEOUTS_ID, [measured])
  // Each pass but the last adds an id, and the battery is finite.
  for (;;) {
    const battery = rowsOf({ control, timeouts: measured?.timeouts ?? null, runs }, sources)
    const isOpen = (id: string): boolean => battery.rows.some((row) => row.experiment.id === id && row.need !== null)
    const awaited = battery.rows.flatMap(({ experiment }) => [experiment.id, ...(experiment.after ?? [])])
    const over = awaited.filter((id) => !runs.has(id) && !isOpen(id))
    if (over.length === 0) return battery
    // A run whose findings others have confirmed counts, although its system was warm.
    const spared = battery.rows.flatMap((row) => (row.isKnown ? row.runs.filter(isUsableRun) : []))
    for (const id of over)
      runs.set(
        id,
        spared.flatMap(({ variant, report }) => (variant === id ? report : [])),
      )
  }
}

function rowsOf(seen: EarlierResults, sources: Sources): Battery {
  const { text, plan, formerPlan, systems, subject, isStrict } = sources.examined
  const description = descriptionFor(plan, systems)
  const promises = promisesOf(description)
  const shortest = {
    ...{ text, plan, description, isStrict, budgetMs: subject.budgetMs },
    ...{ control: seen.control, timeouts: seen.timeouts, faultMs: shortestFaultMs(promises) },
  }
  const remedied = remediedBy(sources.remedies, seen, shortest)
  const diagnosed: EarlierResults = { ...seen, blamedIn: (report, one) => blamedIn(report, one, shortest) }
  const { experiments, probe, hasLoad } = selectExperiments(plan, { ...subject, remedied }, diagnosed, formerPlan)
  const context = { ...sources, seen, probe }
  const probes = experiments.filter(({ id }) => id === probe).flatMap((one) => attemptsAt(one, shortest, context))
  const probed = probes.at(-1)?.runs.find(isUsableRun)
  const reactionMs = probed ? reactionIn(probed) : null
  const basis = { ...shortest, faultMs: faultMsFor(reactionMs ?? 0, promises) }
  const rows = experiments
    .flatMap((one) => {
      if (isOneAtATime(one)) return singleRun(one, basis, context)
      return one.id === probe ? probes : attemptsAt(one, basis, context)
    })
    .map((row, index) => (index === 0 && !hasLoad ? { ...row, need: null } : row))
  const needed = withFollowers(rows).map((row, _, all) => unlessKnown(row, all, sources))
  return { rows: needed, hasLoad, basis, probe, reactionMs }
}

/**
 * A run without a load confirms its findings by itself. One that was stopped, or that a smaller budget has shortened, is
 * repeated, and what it has found counts until then.
 */
function singleRun(experiment: Experiment, basis: Basis, context: Context): RowProgress {
  const { id, name, lengthMs } = experiment
  const variant = isShortened(experiment, basis) ? `${id} in ${formatDuration(lengthMs(basis))}` : id
  const isDraft = isWaiting(experiment, context)
  const { writer, soFar } = context
  const own = writer.variantOf(variant, experiment, basis, soFar, { isDraft })
  const ended = { ...soFar, runs: soFar.runs.filter(({ report }) => !wasInterrupted(report)) }
  const whole = [id, variant].flatMap((one) => runsOf(one, ended))
  const earlier = soFar.runs.flatMap(({ variant: one }) =>
    one === id || one.startsWith(`${id} in `) ? runsOf(one, soFar) : [],
  )
  const [runs, need] = whole.length > 0 ? [whole.slice(0, 1), null] : [earlier.slice(-1), 'first' as const]
  const row: RowProgress = { ...own, runs, id, name, experiment, basis, isDraft, need, skipped: null }
  return skipping(row, whySkipped(row, context))
}

const wasInterrupted = ({ end, stopped_by: by }: Report): boolean => end === 'CANCELED' && guardOf(by) === null

const isWaiting = ({ after = [] }: Experiment, { seen }: Context): boolean => after.some((id) => !seen.runs.has(id))

/**
 * One weakness shows in many experiments, and confirming it in each would take most of the time. A second run is still
 * made if the matrix or a later experiment rests on it.
 */
function unlessKnown(row: RowProgress, rows: readonly RowProgress[], sources: Sources): RowProgress {
  if (row.need === null || row.runs.length === 0) return row
  const { id, after } = row.experiment
  const isBuiltOn = after === undefined || rows.some(({ experiment }) => experiment.after?.includes(id))
  const isDispensable = row.need === 'follow-up' || (row.need === 'confirmation' && !isBuiltOn)
  const underLoad = rows.filter((one) => !isOneAtATime(one.experiment))
  const isKnown = (isDispensable && isConfirmedElsewhere(row, underLoad)) || repeatsSingleRequests(row, rows, sources)
  return isKnown ? { ...row, need: null, isKnown: true } : row
}

/**
 * Whether single requests have shown all that a load has, and as badly. The second run is still made if a person has
 * chosen the experiment, or if a remedy will be judged by it.
 */
function repeatsSingleRequests(row: RowProgress, rows: readonly RowProgress[], sources: Sources): boolean {
  const { examined, remedies, writer } = sources
  const { experiment, basis, runs } = row
  const counts = isOneAtATime(experiment) || experiment.entries.length === 0 ? [] : countsOf(runs)
  const isChosen = examined.subject.only.length > 0 || examined.subject.again !== undefined
  const hasRemedy = counts.some(({ finding }) => remediesAgainst(finding, experiment, remedies).length > 0)
  if (counts.length === 0 || basis.timeouts === null || isChosen || hasRemedy) return false
  const known = rows
    .filter((one) => isOneAtATime(one.experiment))
    .flatMap((one) => (one.id === TIMEOUTS_ID ? resultOfTimeouts : resultOfSearch)(one, writer.forPeople).weaknesses)
  return isConfirmedElsewhere(row, [], known)
}

type Context = Sources & { seen: EarlierResults; probe: string | undefined }

/**
 * Returns the experiment with a fault that is long enough, as far as its runs tell. Before it come the attempts that
 * were too short but had a severe finding, because a longer fault may not show it.
 */
function attemptsAt(experiment: Experiment, basis: Basis, context: Context, isRetry = false): RowProgress[] {
  const { writer, soFar, probe, remedies } = context
  const { id, name } = experiment
  const ms = experiment.lengthMs(basis)
  const isDraft = isWaiting(experiment, context)
  const own = writer.variantOf(isRetry ? `${id} for ${formatDuration(ms)}` : id, experiment, basis, soFar, { isDraft })
  const hasRemedy = (finding: FindingKind): boolean => remediesAgainst(finding, experiment, remedies).length > 0
  const need =
    needOf(own.runs, hasRemedy) ??
    (own.runs.length < CHANCES && isDoubtfulSinglePoint(experiment, own.runs, basis) ? 'confirmation' : null)
  const planned = unlessFutile({ ...own, id, name, experiment, basis, isDraft, need, skipped: null }, soFar)
  const row = skipping(planned, whySkipped(planned, context))
  const faultMs = basis.faultMs * LONGER_FACTOR
  const run = own.runs.find(isUsableRun)
  const isTooShort = run && (id === probe ? reactionIn(run) === null : missedNodes(run).length > 0)
  const mostMs = id === probe && !has(basis.plan, 'peers') ? REPLICA_FAULT_MS_MAX : FAULT_MS_MAX
  if (!isTooShort || faultMs > mostMs) return [row]
  const longer = attemptsAt(experiment, { ...basis, faultMs }, context, true)
  if (!countsOf(own.runs).some(({ finding }) => isSevere(finding))) return longer
  return [{ ...row, id: `${id}-${formatDuration(ms)}`, name: say.experiments.briefly(name, ms) }, ...longer]
}

/** Ends an experiment that has twice failed to put the system to its test, as with a load that this computer can't send. */
function unlessFutile(row: RowProgress, soFar: StudyRuns): RowProgress {
  const { experiment, variant, need, runs } = row
  const unmet = soFar.runs.filter((run) => run.variant === variant && experiment.whyUnmet?.(run.report))
  const isFutile = need !== null && unmet.length >= CONFIRMATIONS && countsOf(runs).length === 0
  return isFutile ? { ...row, runs: unmet.slice(-1), need: null } : row
}

function whySkipped(
  { experiment, basis, text }: RowProgress,
  { examined, writer }: Sources,
): ExperimentRuns['skipped'] {
  const { entries, links } = experiment
  const { plan, problems } = writer.parse(text)
  const refusal = entries.map(({ keys }) => examined.refusals[keys.fault]).find(Boolean)
  if (refusal) return notTried(refusal)
  if (!plan) return notTried(say.rows.impossible(problems.find(({ severity }) => severity === 'error')!.message))
  const unused = basis.control?.unused_links
  if (links === undefined || !unused || !links.every((link) => unused.includes(link))) return null
  return { state: 'not-exercised', why: links.length > 0 ? say.rows.unusedLinks(links) : say.rows.noLinks }
}

export const notTried = (why: Text): ExperimentRuns['skipped'] => ({ state: 'not-tried', why })

const skipping = (row: RowProgress, skipped: ExperimentRuns['skipped']): RowProgress =>
  skipped === null ? row : { ...row, skipped, need: null }

const isUsableRun = ({ report }: StudyRun): boolean => isUsable(report)

/** Returns how long the system took to serve again while the node was still dead; null = it didn't. */
function reactionIn({ report }: StudyRun): number | null {
  const { effective_ms, undone_ms, onset_ms, restored_ms, elected_ms } = judgedFault(report)!
  const reactedMs = Math.max(elected_ms ?? 0, onset_ms === null ? effective_ms! : (restored_ms ?? Infinity))
  return reactedMs < undone_ms! - RESTART_MS ? reactedMs - effective_ms! : null
}

/** Whether the system has failed without a fault. A single slow run is forgiven, a single lost write is not. */
function hasFailed({ runs, skipped, need }: RowProgress): boolean {
  if (skipped !== null || countsOf(runs).some(({ finding }) => isSevere(finding))) return true
  return need === null && (!runs.some(isClean) || countsOf(runs).some(isRepeated))
}
