/** The check-up as a study: which run comes next, and what all runs show. */
import type { Plan } from '@shared/plan/plan'
import type { EffectFinding } from '@shared/call-by-call/effects'
import type { Checkup, CheckupProgress } from '@shared/checkup/checkup'
import type { Agenda, Design, StudyHeader, StudyRuns } from '@shared/run/studies/study'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { Remedy } from '@shared/descriptions/sections/promises'
import type { Timeouts } from '@shared/timeouts/timeouts'
import type { FaultInForce } from '@shared/run/in-force'
import { needsOf } from './base-plan'
import { batteryOf } from './battery'
import { earlyFindings } from './call-by-call'
import { CONTROL } from './experiments/control'
import { type Experiment, missingIn } from './experiments/experiment'
import { earlyWeaknesses } from './facts/result'
import { withLimitsOfLogins } from './logins'
import { wantedBy } from './order'
import { type TimeEstimate, paceOf } from './pace'
import { type Examined, progressOf } from './progress'
import { type CheckupState, resultOf } from './result'
import { scheduleOf } from './schedule'
import { withProtocolsOf } from './seen-protocols'
import { describeTrying } from './trying'
import { PlanWriter, runsOf } from './variants'

export type { Examined }

type State = CheckupState & { pace: TimeEstimate }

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
    const { rows, hasLoad, wanted, pace, schedule } = this.stateOf({ seeds: [], runs: [] })
    const untroubled = { ...pace, slackMs: 0, warmShare: 1, moreRuns: 0 }
    const { leftMs } = scheduleOf(wanted, untroubled, this.examined.subject.budgetMs)
    const turns = [...wanted.map(({ row }) => row), ...rows.map(({ id }) => id)]
    return {
      experiments: rows
        .slice(hasLoad ? 0 : 1)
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
    const state = this.stateOf(soFar)
    return resultOf(state, this.examined, header, this.writer.forPeople)
  }

  /** Returns what is certain while the run `timeouts` goes on. */
  readonly weaknessesIn = (soFar: Timeouts) => earlyWeaknesses(soFar, this.latest!.state.basis)

  /** Returns what is certain while the search call by call goes on. */
  weaknessesAmong(findings: readonly EffectFinding[]): NonNullable<CheckupProgress['early']> {
    return earlyFindings(findings, this.latest!.state.basis)
  }

  /** Describes the faults of the run in progress. A run may begin with the faults of other experiments. */
  describeTrying(faults: readonly FaultInForce[]): CheckupProgress['trying'] {
    const { rows, wanted, schedule, basis } = this.latest!.state
    return describeTrying(faults, basis.plan.cluster, (entries) => {
      const own = wanted.find(({ slot }) => slot.variant === schedule.next?.variant)?.row
      const having = rows.filter(({ experiment }) => experiment.entries.some(({ id }) => entries.includes(id)))
      const row = having.find(({ id }) => id === own) ?? having[0] ?? rows.find(({ id }) => id === own)
      return row?.experiment.name ?? entries[0]!
    })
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
