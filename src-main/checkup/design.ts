/** The check-up as a study: which run comes next, and what all runs show. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { callGraphOf } from '@shared/result/maps/call-graph'
import { blindSpotsField } from '@shared/run/blind-spots'
import { withAccepted } from '@shared/checkup/accepted'
import type { Checkup } from '@shared/checkup/checkup'
import type { Agenda, Design, StudyHeader, StudyRuns } from '@shared/run/studies/study'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { Remedy } from '@shared/descriptions/sections/promises'
import { needsOf, promisesOf } from './base-plan'
import { batteryOf } from './battery'
import { blindSpotsIn } from './blind-spots'
import { resultOfSearch } from './call-by-call'
import { CONTROL } from './experiments/control'
import { expectedChecks } from './experiments/expectations'
import { type Experiment, missingIn } from './experiments/experiment'
import { isOneAtATime } from './experiments/one-at-a-time'
import { resultOfTimeouts } from './facts/timeouts-run'
import { withLimitsOfLogins } from './logins'
import { type Wanted, wantedBy } from './order'
import { type TimeEstimate, paceOf } from './pace'
import { type Examined, notTried, type RowsProgress, progressOf } from './progress'
import { remedyOf } from './remedies'
import { type ExperimentRuns, conclusionOf, rowOf } from './rows'
import { isExperiment, type CheckupSchedule, scheduleOf } from './schedule'
import { withProtocolsOf } from './seen-protocols'
import { PlanWriter, type RowProgress, runsOf } from './variants'
import { diagnosisOf } from './weaknesses/weaknesses'

export type { Examined }

interface State extends RowsProgress {
  wanted: Wanted[]
  pace: TimeEstimate
  schedule: CheckupSchedule
}

export class CheckupDesign implements Design<Checkup> {
  readonly kind = 'checkup'
  readonly keepsSystems = true
  readonly plans: readonly Plan[]
  private writer: PlanWriter
  /** Each step of the study asks several times about the same runs. */
  private latest: { runs: StudyRuns['runs']; state: State } | null = null

  /** @param remedies those of the description that can run on this computer */
  constructor(
    private examined: Examined,
    private readonly remedies: readonly Remedy[] = [],
  ) {
    this.plans = [examined.plan]
    this.writer = new PlanWriter(examined.systems)
  }

  /** Returns the experiments in the order in which they would run, their least time, and the time to expect, in ms. */
  preview(): { experiments: Experiment[]; durationMs: number; expectedMs: number } {
    const { rows, wanted, pace, schedule } = this.stateOf({ seeds: [], runs: [] })
    const untroubled = { ...pace, slackMs: 0, warmShare: 1, moreRuns: 0 }
    const { leftMs } = scheduleOf(wanted, untroubled, this.examined.subject.budgetMs)
    const turns = [...wanted.map(({ row }) => row), ...rows.map(({ id }) => id)]
    return {
      experiments: rows
        .toSorted((a, b) => turns.indexOf(a.id) - turns.indexOf(b.id))
        .map(({ experiment }) => experiment),
      durationMs: Math.min(leftMs, schedule.leftMs),
      expectedMs: schedule.leftMs,
    }
  }

  variant(name: string, soFar: StudyRuns): { plan: Plan; text: string } {
    const { plan, text } = this.stateOf(soFar).wanted.find(({ slot }) => slot.variant === name)!.of
    return { plan: plan!, text }
  }

  agenda(soFar: StudyRuns): Agenda {
    const done = [...new Set(soFar.runs.map(({ variant }) => variant))].flatMap((one) => runsOf(one, soFar)).length
    return { ...this.stateOf(soFar).schedule, done }
  }

  combine(soFar: StudyRuns, header: StudyHeader): Checkup {
    const { rows: progress, remedies, basis, reactionMs, hasLoad, isBroken, wanted, schedule } = this.stateOf(soFar)
    const { budgetMs } = this.examined.subject
    const isOver = schedule.next === null
    const isCutShort = isOver && budgetMs !== undefined && wanted.length > 0
    // An experiment that only lacks its last try has run, and stays unjudged.
    const lacksLastTry = (row: string): boolean => progress.some(({ id, need }) => id === row && need === 'last-try')
    const untried = wanted.filter(
      (one) =>
        (isExperiment(one) || one.of.runs.length === 0) &&
        one.purpose !== 'remedy' &&
        one.purpose !== 'follow-up' &&
        !lacksLastTry(one.row),
    )
    const leftOut = isCutShort ? untried.map(({ row }) => row) : []
    const attempts = progress.map((one): ExperimentRuns => ({
      ...one,
      ...(leftOut.includes(one.id) && { skipped: notTried(message.checkupAgenda.leftOut(budgetMs!)) }),
    }))
    const { forPeople } = this.writer
    const underLoad = attempts.filter(({ experiment }) => !isOneAtATime(experiment))
    const ofKind = (kind: Experiment['kind']) => attempts.filter(({ experiment }) => experiment.kind === kind)
    const [measured] = ofKind('timeouts').map((one) => resultOfTimeouts(one, forPeople))
    const results = [measured ?? [], ofKind('call-by-call').map((one) => resultOfSearch(one, forPeople))].flat()
    const searched = {
      rows: results.flatMap(({ rows }) => rows),
      weaknesses: results.flatMap(({ weaknesses }) => weaknesses),
      notExamined: results.flatMap(({ notExamined }) => notExamined),
      blindSpots: results.flatMap(({ blindSpots }) => blindSpots),
    }
    const [control, ...own] = underLoad.map((one) =>
      rowOf(one, forPeople, (finding) =>
        remedies
          .filter(({ row, count, runs }) => row === one.id && count.finding === finding && runs.length > 0)
          .map(remedyOf),
      ),
    )
    const rows = [...(hasLoad ? [control!] : []), ...searched.rows, ...own]
    const diagnosis = diagnosisOf(underLoad, rows, basis, searched.weaknesses)
    const judged = {
      ...withAccepted(rows, diagnosis.weaknesses ?? [], basis.description?.accepted ?? [], searched.blindSpots),
      ...(this.examined.isStrict && { strict: true as const }),
      ...blindSpotsField([...attempts.flatMap(({ runs }) => blindSpotsIn(runs, basis)), ...searched.blindSpots]),
    }
    const graph = callGraphOf(basis.plan)
    const unused = basis.control?.unused_links ?? []
    return {
      checkup: header.comparison,
      title: header.title,
      system: header.system,
      subject: this.examined.subject,
      started: header.started,
      end: header.end,
      seconds: header.seconds,
      ...conclusionOf(
        hasLoad ? judged : { ...judged, rows: [control!, ...judged.rows] },
        isBroken,
        isOver,
        isCutShort ? { budgetMs, leftOut } : null,
      ),
      ...(isCutShort && { left_out: rows.map(({ id }) => id).filter((id) => leftOut.includes(id)) }),
      promises: promisesIn(progress[0]!, basis),
      reaction_ms: reactionMs,
      fault_ms: basis.faultMs,
      warm_up: basis.control?.warm_up,
      ...(unused.length > 0 && { unused_links: unused }),
      ...(graph && { graph }),
      ...diagnosis,
      ...(measured?.matrix && { matrix: measured.matrix }),
      ...(measured?.needs && { likely_needs: measured.needs }),
      not_examined: [...searched.notExamined, ...diagnosis.not_examined!],
      ...judged,
    }
  }

  /** Whether the description says that a request needs the service which an experiment takes away. */
  private readonly mayFail = (request: string, id?: string): boolean => {
    const { plan, systems } = this.examined
    const missing = batteryOf(plan).flatMap((one) => (one.id === id && missingIn(one)) || [])
    return needsOf(request, descriptionFor(plan, systems)).some((service) => missing.includes(service))
  }

  private stateOf(soFar: StudyRuns): State {
    const { remedies, latest } = this
    const { runs } = soFar
    if (latest?.runs.length === runs.length && latest.runs.every((run, at) => run === runs[at])) return latest.state
    const examined = runs
      .filter(({ variant, report }) => report.timeouts || variant === CONTROL.id)
      .reduce((before, { report }) => withProtocolsOf(report, before), this.examined)
    const writer = examined === this.examined ? this.writer : new PlanWriter(examined.systems)
    ;[this.examined, this.writer] = [examined, writer]
    const judged = { ...soFar, runs: runs.map((run) => withLimitsOfLogins(run, this.mayFail)) }
    const progress = progressOf({ examined, remedies, writer, soFar: judged })
    const wanted = wantedBy(progress, judged)
    const pace = paceOf(examined.plan, progress, judged)
    const state = { ...progress, wanted, pace, schedule: scheduleOf(wanted, pace, examined.subject.budgetMs) }
    this.latest = { runs: [...runs], state }
    return state
  }
}

/** Returns what the system was held to. */
function promisesIn(control: RowProgress, basis: RowsProgress['basis']): Checkup['promises'] {
  const { withinMs, outageMs, waitsMs } = promisesOf(basis.description)
  const expects = (metric: string): boolean => control.plan?.expect.some((one) => one.metric === metric) ?? false
  const checks = expectedChecks(basis)
  return {
    keeps_writes: expects('lost_writes'),
    fresh_reads: expects('linearizable'),
    within_ms: basis.plan.slos[0]?.good.withinMs ?? withinMs,
    outage_ms: outageMs,
    ...(has(basis.plan, 'services') && { waits_ms: waitsMs }),
    ...(checks.length > 0 && { checks }),
  }
}
