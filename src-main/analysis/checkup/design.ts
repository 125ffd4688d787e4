/**
 * The check-up as a study. Its runs come in this order:
 *
 *   1. no fault. If the system fails there, nothing else runs
 *   2. the crash of a node, repeated with longer faults until the system has reacted within one
 *   3. every other experiment that a request can meet, once; a rolling restart is repeated with more time until it has reached every node
 *   4. those with a finding again, until two have shown it or it has had three runs
 *   5. a silent dependency for half a minute, if users hung until its fault ended
 *   6. the remedies that the description names for findings that two runs have shown
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/plan/reading/units'
import { isUsable } from '@shared/run/evidence'
import {
  type Checkup,
  type CheckupSubject,
  FINDINGS,
  isSelected,
  isSevere,
  type TriedRemedy,
} from '@shared/run/studies/checkup'
import {
  type Agenda,
  type Design,
  roundsOf,
  type Slot,
  type StudyHeader,
  type StudyRun,
  type StudyRuns,
} from '@shared/run/studies/study'
import { descriptionFor, type Systems } from '@shared/system/in-plan'
import type { Remedy } from '@shared/system/sections/promises'
import { promisesOf } from './base-plan'
import { batteryOf, CONTROL, type Experiment, probeOf } from './battery'
import {
  CONFIRMATIONS,
  type Count,
  countsOf,
  hasEndlessWaits,
  isClean,
  isRepeated,
  missedNodes,
  needsAnother,
  shows,
} from './findings'
import { type Basis, expectedChecks, faultMsFor, lengthOf, planOf, shortestFaultMs } from './plans'
import { type Attempt, conclusionOf, likelyNeeds, rowOf } from './rows'

const say = message.checkups

/** A fault that was too short is tried again, this many times as long. */
const LONGER_FACTOR = 4
const FAULT_MS_MAX = 60_000
/** Outlasts 30 s, the commonest default timeout. */
const LONG_FAULT_MS = 35_000

export interface Examined {
  subject: CheckupSubject
  /** the base of all plans (`basePlan`), with the values of `subject.set` */
  text: string
  plan: Plan
  systems: Systems
  /** the kinds of fault that can't be injected on this computer, with the reason */
  refusals: Readonly<Record<string, Text>>
}

/** A plan with the runs that count for it so far. */
interface VariantRuns {
  variant: string
  text: string
  runs: StudyRun[]
}

/** A row with its runs so far. */
type RowProgress = VariantRuns & Attempt

interface Tried extends VariantRuns {
  of: RowProgress
  count: Count
  settings: Record<string, string>
}

export class CheckupDesign implements Design<Checkup> {
  readonly kind = 'checkup'
  readonly plans: readonly Plan[]
  readonly experiments: readonly Experiment[]
  private readonly probe: Experiment | undefined
  private readonly basis: Omit<Basis, 'faultMs' | 'control'>
  /** Each step needs all plans, and writing and parsing them takes long. */
  private readonly written = new Map<string, string>()
  private readonly parsed = new Map<string, ReturnType<typeof parsePlan>>()

  /** @param remedies those of the description that can run on this computer */
  constructor(
    private readonly examined: Examined,
    private readonly remedies: readonly Remedy[] = [],
  ) {
    const { text, plan, systems, subject } = examined
    const battery = batteryOf(plan)
    const chosen = battery.filter(({ id }) => isAmong(id, subject.only))
    const needsLength = chosen.some(({ demand }) => demand.kind !== 'steady' && demand.kind !== 'dependency')
    this.plans = [plan]
    this.basis = { text, plan, description: descriptionFor(plan, systems) }
    this.probe = needsLength ? probeOf(battery) : undefined
    this.experiments = battery.filter((one) => one === CONTROL || one === this.probe || chosen.includes(one))
  }

  variant(name: string, soFar: StudyRuns): { plan: Plan; text: string } {
    const { progress, long, remedies } = this.stateOf(soFar)
    const { text } = [...progress, ...long.values(), ...remedies].find(({ variant }) => variant === name)!
    return { plan: this.parse(text).plan!, text }
  }

  agenda(soFar: StudyRuns): Agenda {
    const { progress, long, remedies } = this.stateOf(soFar)
    const open = progress.filter(({ skipped, runs }) => skipped === null && needsAnother(runs))
    // The lengths of the other faults follow from the probe's first usable run.
    const turnOf = ({ experiment, runs }: RowProgress): number =>
      experiment === CONTROL ? -2 : experiment === this.probe && !runs.some(hasLength) ? -1 : runs.length
    const inOrder = open.toSorted((a, b) => turnOf(a) - turnOf(b))
    const waiting = [...long.values()].filter(({ runs }) => runs.length === 0)
    const slots = [...inOrder, ...waiting, ...remedies.filter(isUndecided)].map(({ variant, runs }): Slot => ({
      variant,
      round: runs.length,
    }))
    const done = [...new Set(soFar.runs.map(({ variant }) => variant))].flatMap((one) => runsOf(one, soFar)).length
    return { next: slots[0] ?? null, done, left: slots.length }
  }

  combine(soFar: StudyRuns, header: StudyHeader): Checkup {
    const { progress, long, remedies, basis, reactionMs } = this.stateOf(soFar)
    const rows = progress.map((one) =>
      rowOf({ ...one, longRun: long.get(one)?.runs.find(hasLength) }, (finding) =>
        remedies
          .filter(({ of, count, runs }) => of === one && count.finding === finding && runs.length > 0)
          .map(remedyOf),
      ),
    )
    const needs = likelyNeeds(progress)
    const unused = basis.control?.unused_links ?? []
    const { withinMs, outageMs, waitsMs } = promisesOf(basis.description)
    const checked = progress[0]!.text
    const checks = expectedChecks(basis)
    return {
      checkup: header.comparison,
      title: header.title,
      system: header.system,
      subject: this.examined.subject,
      started: header.started,
      end: header.end,
      seconds: header.seconds,
      ...conclusionOf(rows, isBroken(progress[0]!), this.agenda(soFar).next === null),
      promises: {
        keeps_writes: this.expects(checked, 'lost_writes'),
        fresh_reads: this.expects(checked, 'linearizable'),
        within_ms: basis.plan.slos[0]?.good.withinMs ?? withinMs,
        outage_ms: outageMs,
        ...(has(basis.plan, 'services') && { waits_ms: waitsMs }),
        ...(checks.length > 0 && { checks }),
      },
      reaction_ms: reactionMs,
      fault_ms: basis.faultMs,
      warm_up: basis.control?.warm_up,
      ...(unused.length > 0 && { unused_links: unused }),
      ...(Object.keys(needs).length > 0 && { likely_needs: needs }),
      rows,
    }
  }

  private expects(text: string, metric: string): boolean {
    return this.parse(text).plan?.expect.some((one) => one.metric === metric) ?? false
  }

  private stateOf(soFar: StudyRuns) {
    const promises = promisesOf(this.basis.description)
    const control = runsOf(CONTROL.id, soFar).find(isClean)?.report ?? null
    const shortest = { ...this.basis, control, faultMs: shortestFaultMs(promises) }
    const probes = this.probe ? this.progressOf(this.probe, shortest, soFar) : []
    const probed = probes.at(-1)?.runs.find(hasLength)
    const reactionMs = probed ? reactionIn(probed) : null
    const basis = { ...shortest, faultMs: faultMsFor(reactionMs ?? 0, promises) }
    const all = this.experiments.flatMap((one) => (one === this.probe ? probes : this.progressOf(one, basis, soFar)))
    const progress = isBroken(all[0]!)
      ? all.map((one, index) => (index === 0 ? one : { ...one, skipped: notTried(say.rows.afterControl) }))
      : all
    const long = new Map(progress.filter(needsLongRun).map((one) => [one, this.longRunOf(one, soFar)]))
    return { progress, long, remedies: progress.flatMap((one) => this.remediesFor(one, soFar)), basis, reactionMs }
  }

  /**
   * Returns the experiment with a fault that is long enough, as far as its runs tell. Before it come the attempts that
   * were too short but had a severe finding, because a longer fault may not show it.
   */
  private progressOf(experiment: Experiment, basis: Basis, soFar: StudyRuns, isRetry = false): RowProgress[] {
    const ms = lengthOf(experiment, basis)
    const variant = isRetry ? `${experiment.id} for ${formatDuration(ms)}` : experiment.id
    const text = this.planTextOf(experiment, basis)
    const runs = runsOf(variant, soFar)
    const { id, name } = experiment
    const row = {
      id,
      name,
      experiment,
      basis,
      variant,
      text,
      runs,
      skipped: this.whySkipped(experiment, basis, text),
    }
    const faultMs = basis.faultMs * LONGER_FACTOR
    const run = runs.find(hasLength)
    const isTooShort = run && (experiment === this.probe ? reactionIn(run) === null : missedNodes(run).length > 0)
    if (!isTooShort || faultMs > FAULT_MS_MAX) return [row]
    const longer = this.progressOf(experiment, { ...basis, faultMs }, soFar, true)
    if (!countsOf(runs).some(({ finding }) => isSevere(finding))) return longer
    return [{ ...row, id: `${id}-${formatDuration(ms)}`, name: say.experiments.briefly(name, ms) }, ...longer]
  }

  private longRunOf({ experiment, basis }: RowProgress, soFar: StudyRuns): VariantRuns {
    const variant = `${experiment.id} for ${formatDuration(LONG_FAULT_MS)}`
    return {
      variant,
      text: this.planTextOf({ ...experiment, lengthMs: LONG_FAULT_MS }, basis),
      runs: runsOf(variant, soFar),
    }
  }

  private whySkipped({ entry, links }: Experiment, { control }: Basis, text: string): Attempt['skipped'] {
    const { plan, problems } = this.parse(text)
    const refusal = entry && this.examined.refusals[entry.fault]
    if (refusal) return notTried(refusal)
    if (!plan) return notTried(say.rows.impossible(problems.find(({ severity }) => severity === 'error')!.message))
    if (links === undefined || !control?.unused_links) return null
    if (!links.every((link) => control.unused_links!.includes(link))) return null
    return { state: 'not-exercised', why: links.length > 0 ? say.rows.unusedLinks(links) : say.rows.noLinks }
  }

  /** Returns the remedies for the confirmed findings of an experiment, up to the first that works for each. */
  private remediesFor(row: RowProgress, soFar: StudyRuns): Tried[] {
    const { experiment, basis, runs, skipped } = row
    if (skipped !== null || needsAnother(runs)) return []
    return countsOf(runs)
      .filter(isRepeated)
      .flatMap((count) => {
        const all = this.remedies
          .filter((one) => one.prevents === count.finding)
          .filter((one) => isAmong(experiment.id, one.in))
          .map(({ settings }): Tried => {
            const variant = `${row.variant} with ${Object.entries(settings)
              .map((one) => one.join('='))
              .join(' ')}`
            const text = this.planTextOf(experiment, basis, settings)
            return { of: row, count, settings, variant, text, runs: runsOf(variant, soFar) }
          })
          .filter(({ text }) => this.changesSettings(text))
        const last = all.findIndex((one) => isUndecided(one) || preventsIn(one))
        return last < 0 ? all : all.slice(0, last + 1)
      })
  }

  private changesSettings(text: string): boolean {
    const { plan } = this.parse(text)
    return plan !== null && JSON.stringify(plan.cluster.described) !== JSON.stringify(this.basis.plan.cluster.described)
  }

  private planTextOf(experiment: Experiment, basis: Basis, settings: Record<string, string> = {}): string {
    const key = JSON.stringify([experiment.id, experiment.lengthMs, basis.faultMs, basis.control?.run, settings])
    const text = this.written.get(key) ?? planOf(experiment, basis, settings)
    this.written.set(key, text)
    return text
  }

  private parse(text: string): ReturnType<typeof parsePlan> {
    const parsed = this.parsed.get(text) ?? parsePlan(text, this.examined.systems)
    this.parsed.set(text, parsed)
    return parsed
  }
}

const notTried = (why: Text): Attempt['skipped'] => ({ state: 'not-tried', why })

/** No patterns select every experiment. */
const isAmong = (id: string, patterns: readonly string[]): boolean =>
  patterns.length === 0 || patterns.some((pattern) => isSelected(id, pattern))

/** Returns the runs of a variant that count, up to the first round that lacks one. */
function runsOf(variant: string, soFar: StudyRuns): StudyRun[] {
  const rounds = [...roundsOf(variant, soFar), null]
  return rounds.slice(0, rounds.indexOf(null)) as StudyRun[]
}

/** Only a dependency that stays silent shows how long its callers are willing to wait. */
const needsLongRun = ({ experiment: { entry, demand }, runs }: RowProgress): boolean =>
  demand.kind === 'dependency' && entry!['mode'] === 'drop' && runs.filter(hasEndlessWaits).length >= CONFIRMATIONS

const hasLength = ({ report }: StudyRun): boolean => isUsable(report)

/** Returns how long the system took to serve again while the node was still dead; null = it didn't. */
function reactionIn({ report }: StudyRun): number | null {
  const { effective_ms, undone_ms, onset_ms, restored_ms, elected_ms } = report.faults[0]!
  const reactedMs = Math.max(elected_ms ?? 0, onset_ms === null ? effective_ms! : (restored_ms ?? Infinity))
  // Requests also succeed again when the node is back, and those due just before that get their answer then.
  return reactedMs < undone_ms! - RESTART_MS ? reactedMs - effective_ms! : null
}

const RESTART_MS = 1_000

/** Whether the system has failed without a fault. A single slow run is forgiven, a single lost write is not. */
function isBroken({ runs, skipped }: RowProgress): boolean {
  if (skipped !== null || countsOf(runs).some(({ finding }) => isSevere(finding))) return true
  return !needsAnother(runs) && (!runs.some(isClean) || countsOf(runs).some(isRepeated))
}

/** A remedy works if its finding is gone in as many runs as confirmed it, and no worse one has come instead. */
function preventsIn({ runs, count }: Tried): boolean | null {
  const worse = FINDINGS.slice(0, FINDINGS.indexOf(count.finding))
  const absent = worse.filter((finding) => !count.seen.some((run) => shows(run, finding)))
  const answers = runs.map((run) => absent.some((finding) => shows(run, finding)) || shows(run, count.finding))
  if (answers.includes(true)) return false
  return answers.filter((answer) => answer === false).length >= CONFIRMATIONS ? true : null
}

const isUndecided = (tried: Tried): boolean => preventsIn(tried) === null && tried.runs.length < CONFIRMATIONS

const remedyOf = (tried: Tried): TriedRemedy => ({
  settings: tried.settings,
  prevents: preventsIn(tried),
  leaves: countsOf(tried.runs).find(({ finding }) => finding !== tried.count.finding)?.finding ?? null,
  runs: tried.runs.map(({ report }) => report.run),
})
