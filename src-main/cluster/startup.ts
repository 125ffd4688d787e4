/** The first start of a cluster: starts each node and runs each step when all that it waits for is ready. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { logTail } from '../lab/processes/logs'
import { currentLeader, type NodeProcess } from './node-process'
import { missingCondition } from './readiness'
import type { Restarts } from './restarts'
import type { ClusterContext, OneTimeStep, System } from './system'

const say = message.lab.cluster

const CHECK_EVERY_MS = 20
/** A node that exits this often, while nothing else is left to become ready, will not start. */
const EXITS_MAX = 5

/** A step that has begun, and what has become of it. */
export type StepState = { is: 'running' } | { is: 'done'; tookMs: number } | { is: 'failed'; error: unknown }

interface StartingCluster extends ClusterContext {
  readonly system: System
  readonly restarts: Restarts
  /** Whether a node can lead or follow. */
  readonly hasRole: (node: string) => boolean
  startNode(node: string): void
}

export class Startup {
  private readonly states = new Map<string, StepState>()
  /** the last time at which a step was running */
  private inStepNs = 0

  /** @param nodes those that run from the beginning, without the spare ones */
  constructor(
    private readonly cluster: StartingCluster,
    private readonly nodes: readonly NodeProcess[],
    private readonly onStep: (name: string, state: StepState) => void,
  ) {}

  /**
   * Starts the nodes and steps that have never run, and have nothing left to wait for.
   * @param hasStarted decides for nodes in place of their readiness
   * @returns whether there were any
   */
  startDue(hasStarted?: (node: string) => boolean): boolean {
    const { startOrder } = this.cluster.system
    const isReady = (name: string): boolean =>
      hasStarted && this.nodes.some(({ id }) => id === name) ? hasStarted(name) : this.isReady(name)
    const isDue = (name: string): boolean => (startOrder?.before(name) ?? []).every(isReady)
    const nodes = this.nodes.filter(({ id, lives }) => lives.list.length === 0 && isDue(id))
    const steps = this.steps.filter(({ name }) => !this.states.has(name) && isDue(name))
    for (const { id } of nodes) this.cluster.startNode(id)
    for (const step of steps) void this.run(step)
    return nodes.length + steps.length > 0
  }

  /**
   * Starts the rest. Resolves when every step has ended, every node is healthy, all know the same leader, and each client
   * path responds.
   *
   * @throws FaultlineError `missing` with the condition that was not met in time, or as soon as a step has failed, or a
   *   node has exited that no restart policy brings up
   */
  async finish(isAborted: () => boolean): Promise<void> {
    try {
      await this.untilReady(isAborted)
    } catch (error) {
      const hindrance = this.cluster.system.readiness.hindrance?.()
      if (!hindrance || !(error instanceof FaultlineError)) throw error
      throw new FaultlineError(error.code, message.grammar.lines([error.text, hindrance]), error.remedy)
    }
  }

  private async untilReady(isAborted: () => boolean): Promise<void> {
    const { readiness } = this.cluster.system
    let deadlineMs = Date.now() + readiness.withinMs
    while (!isAborted()) {
      // A step has a time limit of its own.
      const isInStep = [...this.states.values()].some(({ is }) => is === 'running')
      if (this.startDue() || isInStep) deadlineMs = Date.now() + readiness.withinMs
      const missing = await missingCondition(this.nodes, readiness, this.cluster.hasRole)
      if (isInStep) this.inStepNs = this.cluster.clock.nowNs()
      this.throwFailure(Date.now() > deadlineMs)
      if (missing === null && this.steps.every(({ name }) => this.isReady(name))) return
      if (missing !== null && Date.now() > deadlineMs) throw new FaultlineError('missing', say.notReady(missing))
      await delay(CHECK_EVERY_MS)
    }
  }

  private get steps(): readonly OneTimeStep[] {
    return this.cluster.system.startOrder?.steps ?? []
  }

  /** Whether those that wait for a node or a step can start. Nobody waits for a spare node. */
  private isReady(name: string): boolean {
    if (this.steps.some((step) => step.name === name)) return this.states.get(name)?.is === 'done'
    const node = this.nodes.find(({ id }) => id === name)
    return !node || (node.state === 'running' && (!this.cluster.hasRole(name) || currentLeader(this.nodes) !== null))
  }

  private async run(step: OneTimeStep): Promise<void> {
    const change = (state: StepState): void => {
      this.states.set(step.name, state)
      this.onStep(step.name, state)
    }
    const beganMs = performance.now()
    try {
      change({ is: 'running' })
      await step.run()
      change({ is: 'done', tookMs: performance.now() - beganMs })
    } catch (error) {
      change({ is: 'failed', error })
    }
  }

  /** @throws the reason why waiting is in vain. A node that has exited comes first, since it may be why a step failed */
  private throwFailure(isLate: boolean): void {
    const { lab, restarts } = this.cluster
    const [failure] = this.nodes.flatMap(({ id }) => this.cluster.runnerOf(id).startFailure() ?? [])
    if (failure) throw failure
    const isStuck = isLate || !this.mayProgress()
    const down = this.nodes.find((node) => hasExited(node) && (isStuck || !restarts.isPlanned(node.id)))
    if (down) {
      const exited = say.exitedAtStart(down.id, logTail(lab.logFile(down.id)))
      const { startRemedy } = this.cluster.runnerOf(down.id) // a run records only the text of an error
      throw new FaultlineError('missing', startRemedy ? message.grammar.lines([exited, startRemedy]) : exited)
    }
    for (const state of this.states.values()) if (state.is === 'failed') throw state.error
  }

  /** Whether a node is starting, or has attempts left since the last step ran or another node first became ready. */
  private mayProgress(): boolean {
    const readyNs = this.nodes.map(({ lives }) => lives.list.find((life) => life.readyNs !== null)?.readyNs ?? 0)
    const progressNs = Math.max(this.inStepNs, ...readyNs)
    return this.nodes.some(
      (node) => node.state === 'starting' || (hasExited(node) && node.lives.endsSince(progressNs).length < EXITS_MAX),
    )
  }
}

const hasExited = ({ state, lives }: NodeProcess): boolean => state === 'down' && lives.list.length > 0
