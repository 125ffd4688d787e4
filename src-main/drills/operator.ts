/** Performs a trainee's actions through the engine's faults, so that they are recorded and undone like them. */
import { faultOf } from '@shared/plan/faults'
import type { LiveFrame } from '@shared/run/live'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { ACTION_ID, drillActions, isAction, subjectsOf } from '@shared/plan/templates/drill-actions'
import { type Controls, controlsOf } from '@shared/plan/templates/drill-controls'
import type { DrillEntry } from '@shared/run/drills/drill'
import type { Description } from '@shared/descriptions/description'
import { isUnderWay, type LiveDrill } from '@shared/run/drills/live'
import type { DrillAction } from '@shared/vocabulary/drills'
import type { Run } from '../run/run'

type Shown = LiveDrill['actions'][number]

export class Operator {
  /** `faults`: their ids. The id of an action is that of its first fault */
  private readonly actions: (Shown & { faults: string[] })[] = []
  /** the actions, with their subjects, that wait until the run can take their faults */
  private readonly beginning = new Set<string>()
  private known: { begun: string; controls: Controls } | null = null

  constructor(
    private readonly run: Run,
    private readonly plan: Plan,
    private readonly description: Description | null,
    private readonly record: (entry: DrillEntry) => void,
  ) {}

  /** It is read for each frame, but changes only when a fault begins or ends. */
  get controls(): Controls {
    const faults = this.run.faults
      .flatMap(({ active: { spec, drawn, state, isUndone }, fromMs: atMs }) =>
        drawn && state !== 'failed' ? { spec, nodes: drawn.nodes, atMs, isUndone, isOwn: isAction(spec.id) } : [],
      )
      .toSorted((a, b) => a.atMs - b.atMs)
    const begun = faults.map(({ spec, isUndone }) => `${spec.id} ${isUndone}`).join()
    if (this.known?.begun !== begun) this.known = { begun, controls: controlsOf(this.plan, this.description, faults) }
    return this.known.controls
  }

  /**
   * A refusal by the system is an outcome, not an error.
   * @throws FaultlineError if the action has no such subject, or is already running or in effect
   */
  async act(
    action: DrillAction,
    subject: string,
    { nodes, nowMs: atMs }: Pick<LiveFrame, 'nodes' | 'nowMs'>,
  ): Promise<void> {
    const { run, plan, controls } = this
    this.expectSubject(
      action,
      subject,
      nodes.map(({ id }) => id),
    )
    const node =
      action === 'rollback' ? `${subject} (${controls.changes.find(({ id }) => id === subject)!.place})` : subject
    const named = `${action} ${subject}`.trim()
    if (this.beginning.has(named) || isUnderWay(this.actions, action, subject))
      throw new FaultlineError('busy', message.debriefs.errors.underWay(named))
    this.beginning.add(named)
    const faults: string[] = []
    try {
      for (const fault of drillActions[action].faults(subject, plan, controls))
        faults.push(await run.inject(fault, ACTION_ID))
      const id = faults[0]!
      this.actions.push({ id, action, subject, node, atMs, state: 'running', reason: '', faults })
      this.record({ what: 'action', id, action, node, refused: null })
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      for (const fault of faults) await run.endFault(fault)
      const id = `${ACTION_ID}refused-${this.actions.length + 1}`
      this.actions.push({ id, action, subject, node, atMs, state: 'failed', reason: error.text, faults: [] })
      this.record({ what: 'action', id, action, node, refused: error.text })
    } finally {
      this.beginning.delete(named)
    }
  }

  /** @throws FaultlineError if no such action is in effect */
  async end(id: string): Promise<void> {
    const found = this.actions.find((one) => one.id === id && drillActions[one.action].lasts)
    if (found?.state !== 'on' && found?.state !== 'running')
      throw new FaultlineError('usage', message.debriefs.errors.notInEffect(id))
    found.state = 'done'
    this.record({ what: 'action-ended', id })
    for (const fault of found.faults) await this.run.endFault(fault)
  }

  /** Returns the actions with their state now. One is running until the nodes that it starts are serving. */
  follow(nodes: LiveFrame['nodes']): Shown[] {
    const isStarting = (id: string): boolean => nodes.some((node) => node.id === id && node.state === 'starting')
    for (const action of this.actions) {
      const faults = this.run.faults.flatMap(({ active }) => (action.faults.includes(active.spec.id) ? active : []))
      const reason = faults.find(({ failure }) => failure !== null)?.failure
      if (reason) Object.assign(action, { state: 'failed', reason })
      if (action.state !== 'running') continue
      const isBusy = faults.some(
        ({ state, isPerformed, drawn }) => state !== 'gone' && (!isPerformed || drawn!.nodes.some(isStarting)),
      )
      if (isBusy) continue
      action.state = drillActions[action.action].lasts ? 'on' : 'done'
      for (const { spec } of faults) if (faultOf(spec.fault).isMomentary) void this.run.endFault(spec.id)
    }
    return this.actions.map(({ faults: _, ...shown }) => shown)
  }

  private expectSubject(action: DrillAction, subject: string, nodes: readonly string[]): void {
    const { plan, controls } = this
    const subjects = subjectsOf(action, nodes, controls)
    const { on, faults } = drillActions[action]
    const fits =
      subjects === null
        ? subject === ''
        : on === 'node'
          ? subjects.includes(subject) || (action === 'transfer' && subject === '')
          : faults(subject, plan, controls).length > 0
    if (fits) return
    const { errors } = message.debriefs
    const choices = (subjects ?? []).map((name) => (on === 'setting' ? `${name}=…` : name))
    throw new FaultlineError(
      'usage',
      subjects === null ? errors.takesNothing(action) : errors.takesOneOf(action, choices),
    )
  }
}
