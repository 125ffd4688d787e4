/** Performs the calls of a schedule: on Toxiproxy, node processes, burners and the load generator. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { TapBody } from '@shared/plan/faults/call-hook'
import type { DeployBody, SettingsBody } from '@shared/plan/faults/deploy'
import type { NamesBody } from '@shared/plan/faults/names'
import { type StopBody, stopWithin } from '@shared/plan/faults/node-calls'
import type { AdminBody } from '@shared/plan/faults/operator'
import { type AwaitedState, type Call, isOnProxy } from '@shared/plan/schedule'
import { serviceOf } from '@shared/plan/topology/services'
import type { Kill } from '@shared/run/figures/interventions'
import { innerOf } from '@shared/run/records/event'
import type { Failpoint } from '@shared/plan/faults/failpoint'
import type { LoadChange } from '@shared/plan/load/load-change'
import type { Cluster } from '../cluster/cluster'
import type { StartChange } from '../cluster/node-process'
import type { NodePart } from '../cluster/runner'
import type { LoadOrders } from './client-load'

const CHECK_EVERY_MS = 5
/** A killed process needs a moment to exit. */
const EXIT_WITHIN_MS = 2_000

export class CallPerformer {
  /** the graceful stops that have ended with SIGKILL */
  readonly kills: (Kill & { node: string })[] = []

  constructor(
    private readonly cluster: Cluster,
    private readonly load: LoadOrders,
  ) {}

  /**
   * Resolves when the call was acknowledged. Calls to Toxiproxy are also read back.
   *
   * @param isCanceled becomes true when the fault ends, so that an `AWAIT` or `ADMIN` call stops waiting
   */
  async perform(call: Call, isCanceled: () => boolean = () => false): Promise<void> {
    if (
      call.process !== undefined &&
      this.cluster.hasSeveralProcesses &&
      this.cluster.node(call.path).state !== 'down'
    ) {
      const part = this.cluster.runnerOf(call.path).parts.get(call.process)
      return call.method === 'STOP' ? part && this.stop(call, part) : actOnPart(part, call)
    }
    switch (call.method) {
      case 'GET':
      case 'POST':
      case 'PATCH':
      case 'DELETE':
        return this.cluster.links.perform(call)
      case 'SIGNAL':
        if (call.body === 'SIGKILL') await this.cluster.runnerOf(call.path).beforeCrash()
        return this.cluster.signal(call.path, call.body as 'SIGKILL' | 'SIGSTOP' | 'SIGCONT')
      case 'START':
        return this.start(call.path, call.body as StartChange | null)
      case 'NODE': {
        const { id, harm } = call.body as { id: string; harm: Failpoint | null }
        return this.cluster.system.failpoints!.set(this.cluster.node(call.path), id, harm)
      }
      case 'STOP':
        return this.stop(call)
      case 'SETTINGS': {
        const { id, settings } = call.body as SettingsBody
        return this.cluster.system.deployments!.set(call.path, id, settings && { settings })
      }
      case 'DEPLOY': {
        const { id, graceMs = null } = call.body as DeployBody
        return id === null ? this.rollBack(call.path, graceMs) : this.deploy(call.path, id, graceMs, isCanceled)
      }
      case 'AWAIT':
        return awaitNode(this.cluster, call.path, call.body as AwaitedState, isCanceled)
      case 'ADMIN':
        return sendAdminRequest(this.cluster, call.path, call.body as AdminBody, isCanceled)
      case 'BURN':
        return this.burn(call.path, call.body as { id: string; share: number; cores: number })
      case 'DISCARD':
        return this.discard(call.path)
      case 'NAMES': {
        const { id, isResolvable } = call.body as NamesBody
        const { name } = serviceOf(this.cluster.settings, call.path)!
        return this.cluster.system.names![isResolvable ? 'giveBack' : 'take'](name, id)
      }
      case 'TAP': {
        const body = call.body as TapBody
        if (!('silence' in body)) return this.cluster.relay.setHook(call.path, body.id, body.hook ?? null)
        return body.silence ? this.cluster.relay.makeDead(call.path, body.id) : undefined
      }
      case 'LOAD': {
        const { id, change } = call.body as { id: string; change: LoadChange | null }
        return this.load.change(call.path, id, change)
      }
    }
  }

  /** The same for an undo call, which is harmless if there is nothing to undo. */
  undo(call: Call): Promise<void> {
    return isOnProxy(call) ? this.cluster.links.undo(call) : this.perform(call)
  }

  /**
   * Waits for calls that were performed, but act only later, as those on containers do.
   * @returns when the last of them acted; null = there is no such call, or none has changed anything since `sinceNs`
   * @throws FaultlineError `instrument` if one was refused
   */
  async effectOf(calls: readonly Call[], sinceNs: number): Promise<number | null> {
    const onNodes = calls.filter(({ method }) => method === 'SIGNAL' || method === 'START' || method === 'STOP')
    const timesNs = await Promise.all(
      onNodes.map(async ({ path }) => this.cluster.runnerOf(path).lastEffect?.(sinceNs)),
    )
    const lastNs = Math.max(...timesNs.map((atNs) => atNs ?? -Infinity))
    return lastNs >= sinceNs ? lastNs : null
  }

  /** @param part the process to stop; absent = the whole node */
  private async stop({ path: node, body }: Call, part?: NodePart, isRestart = false): Promise<void> {
    const grace = this.cluster.graceOf(node, (body as StopBody)?.graceMs)
    const kill = await (part ? part.stop(grace) : this.cluster.stopNode(node, grace, isRestart))
    if (kill) this.kills.push({ node, ...kill })
  }

  /** A node that never gets ready holds up the rollout, until the fault ends or another one revives the node. */
  private async deploy(id: string, fault: string, graceMs: number | null, isCanceled: () => boolean): Promise<void> {
    const { cluster } = this
    if (cluster.isIdleSpare(id)) return
    if (!cluster.system.deployments!.launchOf(id)?.faults.includes(fault)) await this.stopOnce(id, graceMs)
    await this.startUnlessRemoved(id)
    await awaitNode(cluster, id, 'ready', () => isCanceled() || cluster.isIdleSpare(id))
  }

  /** At the end of the run, a node that serves keeps its settings: the system is then stopped, and never reused. */
  private async rollBack(id: string, graceMs: number | null): Promise<void> {
    const { cluster } = this
    const node = cluster.node(id)
    if (cluster.isIdleSpare(id) || !cluster.system.deployments!.isOutdated(id)) return
    if (cluster.isRunOver() && node.state === 'running') return
    await this.stopOnce(id, graceMs)
    await this.startUnlessRemoved(id)
    const deadlineNs = cluster.clock.nowNs() + cluster.system.readiness.withinMs * 1e6
    const isInVain = (): boolean => node.state === 'down' || cluster.isRunOver() || cluster.clock.nowNs() > deadlineNs
    await awaitNode(cluster, id, 'ready', isInVain)
  }

  /** The end of `scale` may remove a spare replica while a deployment restarts it. */
  private async startUnlessRemoved(id: string): Promise<void> {
    await this.untilExited(id, () => this.cluster.isEnding(id))
    if (!this.cluster.isIdleSpare(id)) await this.start(id, null)
  }

  /** Leaves a node alone that another fault is stopping, since many programs take a second SIGTERM as an order to abort. */
  private async stopOnce(id: string, graceMs: number | null): Promise<void> {
    if (!this.cluster.isEnding(id)) await this.stop(stopWithin(id, graceMs), undefined, true)
  }

  private burn(node: string, { id, share, cores }: { id: string; share: number; cores: number }): Promise<void> {
    const { burners } = this.cluster
    return share === 0 ? burners.end(id, node) : burners.start(id, node, { share, cores })
  }

  /** Does nothing if the node is running already, e.g. because a call restarted it before the undo. */
  private async start(id: string, change: StartChange | null): Promise<void> {
    await this.untilExited(id, () => this.cluster.isEnding(id))
    await this.cluster.disks.untilIdle(id)
    const isDown = this.cluster.node(id).state === 'down'
    if (change && (isDown || !('disk' in change))) this.cluster.configure(id, change) // the disk of a running node is never emptied
    if (isDown) this.cluster.startNode(id)
  }

  /** @throws Declined if another fault has started the node in the meantime */
  private async discard(id: string): Promise<void> {
    const { cluster } = this
    if (cluster.disks.refusal) throw new Declined(cluster.disks.refusal)
    const isDown = (): boolean => cluster.node(id).state === 'down'
    await this.untilExited(id, () => cluster.isEnding(id) || (isDown() && cluster.runnerOf(id).hasProcesses()))
    if (!isDown()) throw new Declined(message.powerCut.running(id))
    await cluster.disks.cut(id)
  }

  private async untilExited(id: string, isThere: () => boolean): Promise<void> {
    const { clock, gracePeriods } = this.cluster
    const { endsWithinMs, killedWithinMs } = this.cluster.runnerOf(id)
    const withinNs = (endsWithinMs ?? killedWithinMs ?? EXIT_WITHIN_MS) * 1e6
    let sinceNs = clock.nowNs()
    while (isThere()) {
      if (gracePeriods.isAnyRunning) sinceNs = clock.nowNs() // another fault may be stopping it gracefully
      if (clock.nowNs() > sinceNs + withinNs) throw new FaultlineError('instrument', message.lab.cluster.notExited(id))
      await delay(CHECK_EVERY_MS)
    }
  }
}

/** @throws Declined if there is no such process to kill or to suspend */
async function actOnPart(part: NodePart | undefined, { method, path, body, process }: Call): Promise<void> {
  if (method === 'START') return part?.start()
  const isSent = await part?.signal(body as 'SIGKILL' | 'SIGSTOP' | 'SIGCONT')
  if (!isSent && body !== 'SIGCONT') throw new Declined(message.lab.fault.noProcess(process!, path))
}

const AWAIT_CHECK_EVERY_MS = 10

/**
 * Waits until a node has a state that the next call needs. There is no deadline, because the end of the fault cancels
 * it.
 */
export async function awaitNode(
  cluster: Cluster,
  id: string,
  state: AwaitedState,
  isCanceled: () => boolean,
): Promise<void> {
  const holds = conditionFor(cluster, id, state)
  while (!isCanceled() && !holds()) await delay(AWAIT_CHECK_EVERY_MS)
}

function conditionFor(cluster: Cluster, id: string, state: AwaitedState): () => boolean {
  const node = cluster.node(id)
  switch (state) {
    case 'ready':
      return () => node.state === 'running'
    case 'caught-up': {
      let target: number | null = null
      return () => {
        const { sample } = node
        if (!cluster.hasRole(id)) return node.state === 'running' // it has no log to catch up with
        if (node.state !== 'running' || !sample || !sample.leader) return false
        target ??= Math.max(...cluster.nodes.map((other) => innerOf(other.sample)?.commit ?? 0))
        return (innerOf(sample)?.applied ?? 0) >= target
      }
    }
    case 'voter':
      return () => cluster.members.outgoing.length === 0 && cluster.members.voters.includes(id)
    case 'learner':
      return () => cluster.members.learners.includes(id)
    case 'outside':
      return () => !cluster.members.has(id)
  }
}

// Sends an operator's request to a node. Requests for the leader follow the leadership, and are repeated while the
// cluster is busy. If the cluster declines a request, that is its answer, not an error of the engine.
/** By then elections and membership changes have finished, unless the cluster has another problem. */
const RETRY_FOR_MS = 10_000
const RETRY_AFTER_MS = 50

/** The cluster understood the request and declined it. */
export class Declined extends FaultlineError {
  constructor(why: Text) {
    super('busy', message.grammar.verbatim(why))
  }
}

/**
 * @param path a node's id, or `leader`
 * @param isCanceled becomes true when the fault ends
 * @throws Declined with the cluster's reason
 */
async function sendAdminRequest(
  cluster: Cluster,
  path: string,
  body: AdminBody,
  isCanceled: () => boolean,
): Promise<void> {
  const { verb } = body
  const toLeader = verb === 'transfer' || verb === 'members'
  const deadlineNs = cluster.clock.nowNs() + RETRY_FOR_MS * 1e6
  let ask = path === 'leader' ? null : path
  for (let last: Text = message.lab.cluster.noLeader; ; await delay(RETRY_AFTER_MS)) {
    if (isCanceled()) return
    const node = ask === null ? cluster.leader() : cluster.node(ask)
    ask = null
    const answer = node && (await cluster.system.operators!.operate(node, body))
    if (answer?.kind === 'done') return
    if (answer) last = answer.why
    if (answer?.kind === 'declined') throw new Declined(last)
    if (answer?.kind === 'not-leader') ask = answer.leader
    if (!toLeader) ask = path
    if (cluster.clock.nowNs() > deadlineNs)
      throw new Declined(message.lab.fault.keptDeclining(verb, last, RETRY_FOR_MS))
  }
}
