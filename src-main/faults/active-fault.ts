/**
 * Takes one fault through its stages: apply, observe, measure, undo, and observe that it is gone.
 *
 * Its undo and its end are durable before it is applied, so it is undone even if everything else fails. Each stage is
 * recorded as an event, because a requested fault is not yet an effective one.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { PreparedFault } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import type { FaultSpec } from '@shared/plan/plan'
import { type Call, type DrawnTarget, isOnProxy } from '@shared/plan/schedule'
import type { FaultSize, RunEvent } from '@shared/run/records/event'
import type { FaultStage } from '@shared/vocabulary/runs'
import { platform } from '../lab/platform'
import { isDrop, parseToxicPath } from '../cluster/active-toxics'
import type { Cluster } from '../cluster/cluster'
import type { Toxic } from '../lab/processes/toxiproxy-api'
import { type CallPerformer, Declined } from './calls'
import type { ClientLoad } from './client-load'
import { type Exercise, exerciseOfNodes, LinkExercise } from './exercise'
import type { FaultObserver, FaultObservation } from './fault'
import { observerOf } from './index'
import { closesAddress, tappedWays, type TappedWay, throughTaps, untappedLinks } from './tapped'

export type FaultState = 'planned' | 'applying' | 'active' | 'undoing' | 'gone' | 'failed'

const CHECK_EVERY_MS = 5
/**
 * The time between two checks grows to this fraction of the time waited: every 10 ms after one second, every 100 ms
 * after ten.
 */
const CHECKS = 100
/** The size so far is only displayed, so it doesn't have to be more up to date than this. */
const SIZE_EVERY_NS = 1e9
/** A change is visible after this many reports of a node, even if the reports are rare. */
const REPORTS_TO_OBSERVE = 5
/** A fault is acknowledged before these calls, because it acts already while they take their time. */
const SLOW_METHODS: readonly Call['method'][] = ['AWAIT', 'DISCARD', 'DEPLOY']

export class ActiveFault {
  state: FaultState = 'planned'
  drawn: DrawnTarget | null = null
  effectiveNs: number | null = null
  goneNs: number | null = null
  /** the newest evidence of its effect or its end */
  measured: Message | null = null
  /** why it could not be applied or undone; null = no failure */
  failure: Text | null = null
  isUndone = false
  /** all calls that apply it have been made */
  isPerformed = false
  private size: FaultSize | null = null
  private sizedNs = -Infinity
  private undo: Call[] = []
  private applying: Promise<{ failure: Text | null }> = Promise.resolve({ failure: null })
  private undoing: Promise<boolean> | null = null
  private ending: Promise<boolean> | null = null
  private requestedNs = 0
  private untilNs = 0
  /** the cluster declined an operator's request: this is a result, not an error of the engine, and the run continues */
  private isDeclined = false
  private acknowledgedNs = 0
  private script: Promise<void> = Promise.resolve()
  /** the calls that stop a node and have not been made yet */
  private readonly stops = new Set<Call>()
  private observer: FaultObserver
  /** the links to services on which it acts */
  private ways: TappedWay[] = []
  /** null = it acts on something else too, which is always in use */
  private exercise: Exercise | null = null

  constructor(
    readonly spec: FaultSpec,
    private readonly cluster: Cluster,
    private readonly calls: CallPerformer,
    private readonly load: ClientLoad,
    /** the event is durable when this returns */
    private readonly record: (event: RunEvent) => void,
    /** called when a later call or a record fails, after `apply` has resolved */
    private readonly onFailure: (why: Text) => void,
  ) {
    this.observer = observerOf(faultOf(spec.fault).kind)
  }

  get targets(): string[] {
    if (!this.drawn) return [this.spec.target.text]
    const { nodes, links, clients, groups } = this.drawn
    if (groups.length > 0) return groups
    if (nodes.length > 0) return nodes
    return links.length > 0 ? links.map(({ from, to }) => `${from}->${to}`) : clients.map((id) => `client-${id}`)
  }

  /**
   * Applies the fault and starts to observe it. Resolves with null when the calls were acknowledged, else with the
   * reason.
   */
  async apply({ drawn, calls, undo }: PreparedFault, untilWallMs: number): Promise<Text | null> {
    this.drawn = drawn
    this.undo = undo
    this.untilNs = (untilWallMs - this.cluster.clock.startedWallMs) * 1e6
    this.state = 'applying'
    for (const call of calls) if (this.stopsNode(call)) this.stops.add(call)
    this.findWays(calls, drawn)
    this.cluster.lab.faultRecorded(this.spec.id, this.spec.fault, undo, untilWallMs)
    this.requestedNs = this.emit('requested', { calls, undo })
    const later = calls.findIndex(
      (call) => (call.after_ms ?? 0) > 0 || call.gap_ms !== undefined || SLOW_METHODS.includes(call.method),
    )
    const atOnce = later < 0 ? calls : calls.slice(0, later)
    const applying = this.performAtOnce(atOnce)
    this.applying = applying
    const { failure, actedNs } = await applying
    if (failure !== null) {
      this.state = 'failed'
      this.emit('failed', { detail: failure })
      await this.end()
      return this.isDeclined ? null : failure
    }
    if (this.undoing && actedNs === null) return null // the run was stopped in the meantime
    const drops = atOnce.flatMap(({ method, path, body }) =>
      method === 'POST' && isDrop(body as Toxic) ? parseToxicPath(path).proxy : [],
    )
    this.acknowledgedNs = this.emit(
      'acknowledged',
      {
        ...(drops.some((proxy) => this.letsConnect(proxy)) && { connectionsOpen: true }),
        ...(drops.some((proxy) => !this.cluster.relay.routeOf(proxy)) && { closesAtEnd: true }),
      },
      actedNs,
    )
    if (this.undoing) {
      this.observe('observed', this.acknowledgedNs) // a container engine may report the effect of a short fault this late
      return null
    }
    this.state = 'active'
    this.cluster.prober.start(
      this.spec.id,
      this.observer.probes?.({ cluster: this.cluster, values: this.spec.values, drawn }) ?? [],
    )
    this.script = this.perform(calls.slice(atOnce.length))
    void this.watch('observed', this.acknowledgedNs)
    return null
  }

  private stopsNode({ method, path }: Call): boolean {
    return method === 'STOP' || (method === 'DEPLOY' && !this.cluster.isIdleSpare(path))
  }

  private findWays(calls: readonly Call[], drawn: DrawnTarget): void {
    const { cluster, spec } = this
    this.ways = tappedWays(cluster, calls)
    if (this.ways.length === 0) {
      if (faultOf(spec.fault).touches(spec.values) === 'nodes')
        this.exercise = exerciseOfNodes(cluster, drawn.nodes, cluster.clock.nowNs())
      return
    }
    const hasToxics = calls.some(isOnProxy)
    if (hasToxics) this.observer = throughTaps(this.observer, this.ways)
    if (!hasToxics || untappedLinks({ cluster, drawn }).length === 0)
      this.exercise = new LinkExercise(cluster.relay, spec, this.ways, cluster.clock.nowNs())
  }

  /** Whether new connections can't be made to hang during a drop on this proxy. */
  private letsConnect(proxy: string): boolean {
    const way = this.ways.find(({ route }) => route.proxy === proxy)
    return way ? !platform.canHangConnections || !closesAddress(way, this.ways) : !(proxy in this.cluster.mesh.relayed)
  }

  /** Performs the first calls until the undo begins. Resolves with the error of the first that fails, or when they acted. */
  private async performAtOnce(calls: readonly Call[]): Promise<{ failure: Text | null; actedNs: number | null }> {
    try {
      for (const call of calls) if (!this.undoing) await this.make(call)
      return { failure: null, actedNs: await this.calls.effectOf(calls, this.requestedNs) }
    } catch (error) {
      this.isDeclined = error instanceof Declined
      return { failure: errorText(error), actedNs: null }
    }
  }

  /** Performs the later calls, each when the fault is old enough, until the undo begins. */
  private async perform(calls: readonly Call[]): Promise<void> {
    let doneNs = this.acknowledgedNs
    for (const call of calls) {
      const dueNs = Math.max(this.acknowledgedNs + (call.after_ms ?? 0) * 1e6, doneNs + (call.gap_ms ?? 0) * 1e6)
      const restMs = (): number => (dueNs - this.cluster.clock.nowNs()) / 1e6
      for (let ms = restMs(); !this.undoing && ms > 0; ms = restMs()) await delay(Math.min(CHECK_EVERY_MS, ms))
      if (this.undoing) return
      try {
        await this.make(call)
        doneNs = this.cluster.clock.nowNs()
      } catch (error) {
        if (error instanceof Declined) this.emit('failed', { detail: errorText(error) })
        else if (!this.undoing) this.onFailure(errorText(error))
        return
      }
    }
    this.isPerformed = true
  }

  private make(call: Call): Promise<void> {
    this.stops.delete(call)
    return this.calls.perform(call, () => this.undoing !== null)
  }

  /** Records that the time of the fault has come. */
  plan(why: Text): void {
    this.emit('planned', { detail: why })
  }

  /** Records that the fault can't be applied. Nothing was done. */
  refuse(why: Text): void {
    this.state = 'failed'
    this.emit('failed', { detail: why })
  }

  /** Undoes the fault. A second call waits for the first. Resolves with whether everything was undone. */
  release(): Promise<boolean> {
    this.undoing ??= this.undoAll()
    return this.undoing
  }

  /** Undoes the fault and waits until its effect is gone. Resolves with whether everything was undone. */
  end(): Promise<boolean> {
    this.ending ??= this.release().then(async (isUndone) => {
      if (isUndone && this.goneNs !== null && this.undo.length > 0) await this.watch('observed-gone', this.goneNs)
      this.cluster.prober.release(this.spec.id)
      return isUndone
    })
    return this.ending
  }

  /** Returns the configured and the measured size so far, at most a second old. */
  sizeSoFar(): FaultSize | null {
    const nowNs = this.cluster.clock.nowNs()
    if (this.state !== 'active' || nowNs - this.sizedNs < SIZE_EVERY_NS) return this.size
    this.sizedNs = nowNs
    this.readSize()
    return this.size
  }

  /** Whether its undo resumes suspended processes, or gives names back. */
  get endsFirst(): boolean {
    return this.undo.some(({ method, body }) => (method === 'SIGNAL' && body === 'SIGCONT') || method === 'NAMES')
  }

  private async undoAll(): Promise<boolean> {
    if (!this.drawn) return true
    this.measure()
    this.state = 'undoing'
    if (this.undo.length > 0) this.emit('undo-requested')
    const failedBefore = (await this.applying).failure !== null
    await this.script
    const beganNs = this.cluster.clock.nowNs()
    const failures: Text[] = []
    for (const call of this.undo) {
      try {
        await this.calls.undo(call)
      } catch (error) {
        failures.push(errorText(error))
      }
    }
    const actedNs = await this.calls.effectOf(this.undo, beganNs).catch((error: unknown) => {
      failures.push(errorText(error))
      return null
    })
    const kills = this.calls.kills.length > 0 ? { kills: this.calls.kills } : {}
    if (failures.length > 0) {
      this.state = 'failed'
      this.emit('failed', { detail: message.lab.fault.undoFailed(message.grammar.separate(failures)), ...kills })
      return false
    }
    const unexercised = failedBefore ? null : this.exercise?.whyNot(this.cluster.clock.nowNs())
    const facts = {
      ...(this.undo.length === 0 && { detail: message.lab.fault.permanent }),
      ...(unexercised && { unexercised }),
      ...kills,
      ...(this.stops.size > 0 && this.failure === null && { notStopped: Array.from(this.stops, ({ path }) => path) }),
    }
    const undoneNs = this.emit('undone', facts, actedNs)
    this.cluster.lab.faultUndone(this.spec.id)
    this.isUndone = true
    this.goneNs = undoneNs
    this.state = failedBefore ? 'failed' : 'gone'
    return true
  }

  /**
   * Waits for the effect (`observed`) or for its end (`observed-gone`), and records the evidence. Records nothing if
   * there is none within the observer's time; the effect can also appear later, as long as the fault lasts.
   */
  private async watch(stage: 'observed' | 'observed-gone', acknowledgedNs: number): Promise<void> {
    const withinMs = this.observer.withinMs(this.spec.values)
    const enoughMs = Math.max(withinMs, REPORTS_TO_OBSERVE * this.cluster.settings.reportEveryMs)
    const deadlineNs = Math.max(acknowledgedNs + enoughMs * 1e6, stage === 'observed' ? this.untilNs : 0)
    while (this.cluster.clock.nowNs() < deadlineNs) {
      if (stage === 'observed' && this.undoing) return
      if (this.observe(stage, acknowledgedNs)) return
      if (this.undoing && this.observer.outlastsRun && this.cluster.isRunOver()) return
      await delay(Math.max(CHECK_EVERY_MS, (this.cluster.clock.nowNs() - acknowledgedNs) / 1e6 / CHECKS))
    }
  }

  /** Looks once, and records the evidence. @returns whether there is any */
  private observe(stage: 'observed' | 'observed-gone', acknowledgedNs: number): boolean {
    const observation = this.observation(acknowledgedNs)
    const measured = stage === 'observed' ? this.observer.isThere(observation) : this.observer.isGone(observation)
    if (measured === null) return false
    if (stage === 'observed') this.effectiveNs = acknowledgedNs
    this.measured = measured
    this.emit(stage, { detail: measured, ...(stage === 'observed' && this.observer.facts?.(observation)) })
    return true
  }

  /** Records the size, just before the undo. */
  private measure(): void {
    if (this.state !== 'active') return
    this.readSize()
    if (this.size) this.emit('measured', { size: this.size })
  }

  private readSize(): void {
    this.size = this.observer.size?.(this.observation(this.acknowledgedNs)) ?? this.size // keeps the last size if the readings behind it have expired
  }

  private observation(acknowledgedNs: number): FaultObservation {
    const { cluster, load, spec, requestedNs, untilNs } = this
    const { prober } = cluster
    return {
      id: spec.id,
      cluster,
      load,
      values: spec.values,
      drawn: this.drawn!,
      requestedNs,
      acknowledgedNs,
      untilNs,
      readings: (fromNs) => prober.readings(spec.id, fromNs),
      waitingMs: (target) => prober.waitingMs(spec.id, target, acknowledgedNs),
      besideMs: (target, fromNs, toNs) =>
        cluster.links.toxics.delayBesideMs(
          spec.id,
          cluster.proxyOf(target),
          target.includes('->') ? 'upstream' : 'both',
          fromNs,
          toNs,
        ),
    }
  }

  /** @param actedNs when the stage was reached; null = now */
  private emit(
    stage: FaultStage,
    facts: Pick<
      RunEvent & { kind: 'fault' },
      | 'calls'
      | 'undo'
      | 'detail'
      | 'size'
      | 'droppedBytes'
      | 'wasFlushed'
      | 'connectionsOpen'
      | 'closesAtEnd'
      | 'unexercised'
      | 'kills'
      | 'notStopped'
    > = {},
    actedNs: number | null = null,
  ): number {
    const atNs = actedNs ?? this.cluster.clock.nowNs()
    if (stage === 'failed') this.failure ??= facts.detail ?? ''
    const process = this.spec.values['process']
    const event: RunEvent = {
      atNs,
      kind: 'fault',
      id: this.spec.id,
      fault: this.spec.fault,
      stage,
      targets: this.targets,
      ...(typeof process === 'string' && this.cluster.hasSeveralProcesses ? { process } : {}),
      ...(this.drawn && Object.keys(this.drawn.roles).length > 0 ? { roles: this.drawn.roles } : {}),
      ...facts,
    }
    try {
      this.record(event)
    } catch (error) {
      // Nothing is applied without a record, but everything is undone even if that can't be recorded.
      if (stage === 'requested') throw error
      this.onFailure(message.lab.fault.notRecorded(stage, errorText(error)))
    }
    return atNs
  }
}

/**
 * Ends several faults and resolves with whether each was undone. An error in one doesn't affect the others.
 *
 * Faults that suspend processes end first. A toxic on a link to a suspended receiver can't be removed once its buffers
 * are full (github.com/Shopify/toxiproxy/issues/558): Toxiproxy would hang. So do those that have taken names away,
 * or a container that starts could get the address of a name.
 */
export async function endTogether(faults: readonly ActiveFault[]): Promise<boolean[]> {
  await Promise.allSettled(faults.filter((fault) => fault.endsFirst).map((fault) => fault.release()))
  const ended = await Promise.allSettled(faults.map((fault) => fault.end()))
  return ended.map((one) => one.status === 'fulfilled' && one.value)
}

/** Ends a fault, but first undoes those of the other due faults that have to end first. The reasons are the same. */
export async function endAfter(fault: ActiveFault, due: readonly ActiveFault[]): Promise<boolean> {
  await Promise.all(due.filter((other) => other !== fault && other.endsFirst).map((other) => other.release()))
  return fault.end()
}
