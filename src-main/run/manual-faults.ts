/** The faults that a person injects into a run, and the text of the plan that has them all. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { findFault } from '@shared/plan/faults'
import type { Plan, PlanPhase } from '@shared/plan/plan'
import { byRole, endedAt, type ManualFault, withFault } from '@shared/plan/templates/playground'
import { phaseTimes } from '@shared/plan/time/phases'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { Experiment } from './experiment'
import type { LiveSource } from './live'
import type { TimelineFault } from './timeline'

const say = message.lab.fault

export interface ControlledRun {
  plan: Plan
  planText: string
  /** a person ends the run; it then counts as complete */
  isOpenEnded?: boolean
  /** the live view and the log show only what an operator could observe */
  isDrill?: boolean
}

export class ManualFaults {
  /** finds the description as it was when the run began */
  systems = noDescriptions
  /** by id */
  private readonly injected = new Map<string, { fault: ManualFault; planned: TimelineFault }>()

  constructor(
    private readonly run: ControlledRun,
    private readonly source: LiveSource,
  ) {}

  /** See `Run.inject`. @param experiment null = the run has not begun */
  async inject(experiment: Experiment | null, fault: ManualFault, prefix: string, from?: PlanPhase): Promise<string> {
    const { plan, isOpenEnded, isDrill } = this.run
    const firstAllowed = plan.phases.steadyWithinMs === undefined ? 'warmup' : 'baseline'
    const earliest = from ?? (isOpenEnded && !isDrill ? 'faults' : firstAllowed)
    const earliestMs = phaseTimes(plan).find(({ phase }) => phase === earliest)!.fromMs
    const hasLoad = has(plan, 'load') && experiment && experiment.nowMs >= 0 && (await experiment.untilPhase(earliest))
    if (!hasLoad) throw new FaultlineError('busy', say.needsLoad)
    const nowMs = this.inPlan(experiment.nowMs)
    let number = 1
    while (this.source.faults.some(({ active }) => active.spec.id === `${prefix}${fault.fault}-${number}`)) number++
    const id = `${prefix}${fault.fault}-${number}`
    this.expectRunning(fault)
    const { refusal } = experiment.cluster.disks
    if (findFault(fault.fault)?.discardsUnsynced && refusal) throw new FaultlineError('missing', refusal)
    const added = withFault(this.planText(nowMs), fault, id, Math.max(earliestMs, nowMs), this.openEnd, this.systems) // a timer can end a moment early
    if ('refused' in added)
      throw new FaultlineError('usage', message.grammar.labelled(`${fault.fault} ${fault.target}`, added.refused))
    this.injected.set(id, { fault, planned: experiment.inject(added.entry)! })
    return id
  }

  /** @param nowMs since load start */
  async end(id: string, nowMs: number): Promise<void> {
    const found = this.injected.get(id)
    if (!found) throw new FaultlineError('not-found', say.notManual(id))
    found.planned.toMs = Math.min(found.planned.toMs, nowMs)
    await found.planned.active.end()
  }

  /** Returns the text of the plan that the run has followed until now; null = the one that it was given. */
  followedText(nowMs: number): string | null {
    const { isOpenEnded, isDrill } = this.run
    if (this.injected.size === 0 && !isOpenEnded) return null
    const endMs = Math.max(0, this.inPlan(nowMs))
    const followed = this.planText(endMs, !isDrill) // a trainee's actions are not repeated
    return isOpenEnded ? endedAt(followed, endMs, this.systems) : followed
  }

  /**
   * The end of a fault that was injected by hand, as in a plan: with its phase, or with the run in a drill, whose
   * trainee knows no phases.
   */
  private get openEnd(): 'end' | null {
    return this.run.isDrill ? 'end' : null
  }

  /**
   * Of a stopped node, only links can have faults, and an operator can start or remove it. Other calls would fail,
   * which ends the run.
   */
  private expectRunning({ fault, target, values }: ManualFault): void {
    const { family, revives } = findFault(fault) ?? {}
    if (family === undefined || family === 'network' || family === 'operator' || revives) return
    const stopped = this.source.nodes.find(
      ({ id, state }) => state === 'down' && (id === target || id === values['to']),
    )
    if (stopped) throw new FaultlineError('usage', say.nodeDown(stopped.id), say.endItsFault)
  }

  /** Converts a time since load start to the times of the plan's text, in which the system is steady at once. */
  private inPlan(ms: number): number {
    return ms - (this.source.plan.phases.warmupMs - this.run.plan.phases.warmupMs)
  }

  /**
   * Returns the plan's text with all faults that were injected by hand, at their actual times.
   *
   * @param isForRepeating the targets are roles where possible, instead of the nodes that were hit
   */
  private planText(nowMs: number, isForRepeating = false): string {
    return [...this.injected].reduce(
      (
        text,
        [
          id,
          {
            fault,
            planned: { fromMs, toMs, roles },
          },
        ],
      ) => {
        const add = (one: ManualFault): string | null => {
          const added = withFault(
            text,
            one,
            id,
            this.inPlan(fromMs),
            this.inPlan(toMs) <= nowMs ? toMs - fromMs : this.openEnd,
            this.systems,
          )
          return 'refused' in added ? null : added.text
        }
        return (isForRepeating && roles ? add(byRole(fault, roles)) : null) ?? add(fault) ?? text
      },
      this.run.planText,
    )
  }
}
