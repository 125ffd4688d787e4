/**
 * Decides when a phase `recovery: until recovered` ends. Three things have to be true together:
 *
 *   settled   all faults are over, and every node runs, has caught up and follows the same leader. If the plan asks
 *             when workers or feeds resume, they have
 *   calm      it has stayed so for `calmMsOf`, with the same processes and the same leader
 *   steady    the requests prove a recovery (`SteadyService`), and no alert or guard is about to act
 *
 * It also ends when a process has exited that nothing will start again, if the plan expects that none does.
 *
 * All times are in ms since load start.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { phaseTimes, planDurationMs } from '@shared/plan/time/phases'
import { calmMsOf, earliestEndMs } from '@shared/plan/time/until-recovered'
import { innerOf } from '@shared/run/records/event'
import { isMet } from '@shared/yaml/condition'
import { requestReader } from '../judge/requests'
import { type Steadiness, SteadyService } from '../judge/steady'
import { PRIORITY_MAX } from '../raft/core/priority'
import type { Cluster } from '../cluster/cluster'
import type { NodeProcess } from '../cluster/node-process'
import type { RunConditions } from './conditions'
import type { Batch } from './generator'
import type { Journal } from './journal'
import type { LiveSource } from './live'

const say = message.recovering.waitsFor

const CHECK_EVERY_MS = 50
/** Long enough to show which requests fail without a process that has died. */
const WATCH_DEAD_MS = 2_000

/** What is known about the system at one moment. */
export interface SystemState {
  nowMs: number
  /** when the last fault took effect; 0 = none did; null = a fault is active or still to come */
  lastFaultMs: number | null
  /** the nodes that should run */
  nodes: readonly RecoveringNode[]
  /** the links of workers and feeds that are not in use again; absent = none */
  idleLinks?: readonly string[]
  isAlerting: boolean
  /** the condition of a guard holds, though not for long enough yet */
  isGuarded: boolean
}

export interface RecoveringNode extends Pick<NodeProcess, 'id' | 'role' | 'leader' | 'term' | 'hasVote'> {
  /** all its processes run and are ready */
  isRunning: boolean
  /** its process has ended, and no restart policy will start it again; absent = false */
  staysDown?: boolean
  starts: number
  /** the node's newest report; null = there is none */
  log: { atMs: number; commit: number; applied: number } | null
}

export class RecoveryWatch {
  readonly service: SteadyService
  private readonly read: ReturnType<typeof requestReader>
  /** since when the system has been settled with these processes and leaders, and what was committed then */
  private settled: { shape: string; sinceMs: number; commit: number; caughtUpMs: number | null } | null = null
  /** since when a node has stayed down although all faults are over; null = none does */
  private deadSinceMs: number | null = null
  /** The requests are evaluated once for each batch. */
  private steadiness: Steadiness | null = null

  /** @param settledBefore how many requests of the warm-up were reported before this watch began */
  constructor(
    private readonly plan: Plan,
    private readonly settledBefore = 0,
  ) {
    this.service = new SteadyService(plan)
    this.read = requestReader(plan)
  }

  add({ operations, atNs, oldestMs, groups }: Pick<Batch, 'operations' | 'atNs' | 'oldestMs' | 'groups'>): void {
    const settled = groups.reduce((sum, { intended, inFlight }) => sum + intended - inFlight, -this.settledBefore)
    this.service.add(operations.map(this.read), { atMs: atNs / 1e6, settled, oldestMs })
    this.steadiness = null
  }

  /** Returns what the phase still waits for; null = it can end. Call it often, since it notices changes. */
  awaited(state: SystemState): Message | null {
    const unsettled = this.unsettled(state)
    if (unsettled !== null) {
      this.settled = null
      this.steadiness = null
      return unsettled
    }
    const behind = this.behind(state)
    if (behind.length > 0) return say.catchUp(behind)
    const calmSinceMs = (this.settled!.caughtUpMs ??= state.nowMs)
    this.steadiness ??= this.service.state(state.lastFaultMs!)
    if (this.steadiness === 'failing') return say.service
    if (this.steadiness === 'slow') return say.speed
    if (state.idleLinks?.length) return message.lifeCycle.waitsForWorkers([...state.idleLinks])
    if (state.isAlerting) return say.alerts
    if (state.isGuarded) return say.guards
    const isCalm = this.service.knownMs >= calmSinceMs + calmMsOf(this.plan)
    return this.steadiness === 'steady' && isCalm && state.nowMs >= earliestEndMs(this.plan) ? null : say.hold
  }

  /** Returns the nodes whose death has decided the run, so that waiting is pointless. Call it as often as `awaited`. */
  lost({ nowMs, lastFaultMs, nodes }: SystemState): string[] {
    const dead = lastFaultMs === null ? [] : nodes.filter(({ staysDown }) => staysDown).map(({ id }) => id)
    this.deadSinceMs = dead.length === 0 ? null : (this.deadSinceMs ?? nowMs)
    return nowMs - (this.deadSinceMs ?? nowMs) >= WATCH_DEAD_MS && failsByDeath(this.plan) ? dead : []
  }

  private unsettled({ lastFaultMs, nodes }: SystemState): Message | null {
    if (lastFaultMs === null) return say.faults
    const away = nodes.filter(({ isRunning }) => !isRunning).map(({ id }) => id)
    if (away.length > 0) return say.nodes(away)
    return ledGroups(this.plan, nodes).every((group) => hasOneLeader(group, this.plan)) ? null : say.leader
  }

  /** Returns the nodes that haven't yet reported that they applied what was committed when the system settled. */
  private behind({ nowMs, nodes, lastFaultMs }: SystemState): string[] {
    const lives = nodes.map(({ id, starts, role, term }) => [id, starts, role === 'leader' && term])
    const shape = JSON.stringify([lastFaultMs, lives])
    if (this.settled?.shape !== shape) {
      const commit = Math.max(0, ...nodes.map(({ log }) => log?.commit ?? 0))
      this.settled = { shape, sinceMs: nowMs, commit, caughtUpMs: null }
    }
    const { sinceMs, commit, caughtUpMs } = this.settled
    if (caughtUpMs !== null || !has(this.plan, 'node-reports')) return []
    return nodes.filter(({ log }) => !log || log.atMs < sinceMs || log.applied < commit).map(({ id }) => id)
  }
}

/** Whether a plan expects that no process stays down after its last fault. */
function failsByDeath({ expect, timeline }: Plan): boolean {
  const lastMs = Math.max(...timeline.map(({ atMs }) => atMs))
  const isLast = (fault: string | null): boolean => timeline.some(({ id, atMs }) => id === fault && atMs === lastMs)
  return expect.some((one) => one.metric === 'exits.final' && isLast(one.fault) && !isMet(one, 1))
}

/** Returns the sets of nodes of which one should lead. */
function ledGroups(plan: Plan, nodes: readonly RecoveringNode[]): (readonly RecoveringNode[])[] {
  const led = plan.cluster.services.filter(({ isLed }) => isLed)
  return led.map((service) => nodes.filter(({ id }) => service.nodes.includes(id)))
}

/**
 * An old primary that has come back claims to lead until it is demoted, and loses its writes then. A Raft leader yields
 * to a voter of higher priority.
 */
function hasOneLeader(nodes: readonly RecoveringNode[], plan: Plan): boolean {
  const [leader, rival] = nodes.filter(({ role }) => role === 'leader')
  if (!leader || rival) return false
  if (!has(plan, 'raft')) return true
  const priorityOf = ({ id }: RecoveringNode): number =>
    plan.cluster.nodes.find((node) => node.id === id)?.priority ?? PRIORITY_MAX
  return nodes.every((node) => node.leader === leader.id && !(node.hasVote && priorityOf(node) > priorityOf(leader)))
}

export interface WatchedRun {
  cluster: Cluster
  source: LiveSource
  conditions: RunConditions
  journal: Journal
}

/** Resolves when the system has recovered or can't, at the limit of the phase, or when the run is halted. */
export async function untilRecovered(watch: RecoveryWatch, run: WatchedRun): Promise<void> {
  const { conditions, journal, source } = run
  const limitMs = planDurationMs(source.plan)
  await conditions.pause(phaseTimes(source.plan).find(({ phase }) => phase === 'faults')!.fromMs - conditions.nowMs())
  let awaited: Message | null = say.faults
  while (!conditions.isHalted()) {
    const state = stateOf(run)
    if (state.nowMs >= limitMs) return journal.note('info', message.recovering.limitReached(awaited ?? say.hold))
    awaited = watch.awaited(state)
    const lost = watch.lost(state)
    if (source.phase === 'recovery') {
      if (lost.length > 0) return journal.note('info', message.recovering.givenUp(lost))
      if (awaited === null) return endPhase(state.nowMs, watch.service.neededMs, run)
      source.step = awaited // only for the live view: it can change several times a second
    }
    await conditions.pause(Math.min(CHECK_EVERY_MS, limitMs - state.nowMs))
  }
}

/** The judge takes the time of this event for the end of the phase. */
function endPhase(atMs: number, steadyMs: number, { journal, source }: WatchedRun): void {
  journal.event({ atNs: source.loadStartNs! + Math.floor(atMs) * 1e6, kind: 'recovered', steadyMs })
  source.phases = source.phases.map((times) => ({ ...times, toMs: Math.min(times.toMs, Math.floor(atMs)) }))
}

function idleLinksOf({ faults, load, loadStartNs }: LiveSource): string[] {
  const firstMs = loadStartNs! / 1e6 + Math.min(...faults.map(({ fromMs }) => fromMs))
  const endMs = Math.max(...faults.map(({ active }) => (active.goneNs ?? 0) / 1e6))
  return [load.services.workers, load.services.feeds]
    .flatMap((links) => links.resumed(firstMs, endMs))
    .flatMap(({ link, atMs }) => (atMs === null ? link : []))
}

function stateOf({ cluster, source, conditions }: WatchedRun): SystemState {
  const { plan, faults, alerts, loadStartNs } = source
  const sinceLoadMs = (atNs: number): number => (atNs - loadStartNs!) / 1e6
  const areOver = faults.every(({ active }) => active.state === 'gone' || active.state === 'failed')
  const effectsMs = faults.flatMap(({ active }) => (active.effectiveNs === null ? [] : sinceLoadMs(active.effectiveNs)))
  // Spare nodes that never ran are not missed, nor are members that an operator has removed.
  const expected = cluster.nodes.filter(
    ({ id, lives }) => lives.list.length > 0 && (!has(plan, 'operators') || cluster.members.has(id)),
  )
  return {
    nowMs: conditions.nowMs(),
    lastFaultMs: areOver ? Math.max(0, ...effectsMs) : null,
    nodes: expected.map(({ id, role, leader, term, hasVote, state, lives, sample }) => {
      const parts = [...cluster.runnerOf(id).parts.values()]
      const areAllRunning = state === 'running' && parts.every((part) => part.state === 'running')
      const isRunning = areAllRunning && !cluster.relay.closedPorts.has(id)
      const inner = innerOf(sample)
      const log = inner && { atMs: sinceLoadMs(inner.atNs), commit: inner.commit, applied: inner.applied }
      const staysDown = state === 'down' && !cluster.restarts.isPlanned(id)
      return { id, role, leader, term, hasVote, isRunning, staysDown, starts: lives.list.length, log }
    }),
    idleLinks: areOver ? idleLinksOf(source) : [],
    isAlerting: alerts.some(({ resolvedMs }) => resolvedMs === null),
    isGuarded: plan.guards.some((guard) => {
      const value = conditions.read(guard.metric)
      return value !== null && isMet(guard, value)
    }),
  }
}
