/** Builds the live frame, which the window shows five times a second, from the current state of the run. */
import { LIVE_VERSION, type LiveFrame } from '@shared/run/live'
import type { Text } from '@shared/languages/text'
import { capabilitiesOf, has } from '@shared/plan/capabilities'
import { faultOf } from '@shared/plan/faults'
import { configuredText, shortText } from '@shared/plan/faults/configured'
import type { Plan } from '@shared/plan/plan'
import type { PhaseTimes } from '@shared/plan/time/phases'
import { baseDelay } from '@shared/plan/topology/base-network'
import { namedServices } from '@shared/services/names'
import { carriesData, dials, independentNodes, isSpare } from '@shared/plan/topology/services'
import { Elections } from '@shared/run/figures/elections'
import { linkName } from '@shared/vocabulary/links'
import { objectiveOf, timeLimitOf } from '@shared/run/figures/slo'
import { innerOf, type InnerSample, type RunEvent } from '@shared/run/records/event'
import type { Phase } from '@shared/vocabulary/runs'
import type { FaultInForce } from '@shared/run/in-force'
import { currentLeader, isStaleLeader, type NodeProcess } from '../cluster/node-process'
import type { ActiveFault } from '../faults/active-fault'
import type { LoadWindow } from './live-load'
import {
  ElectionSeries,
  HeldServiceState,
  type ServiceReadings,
  serviceStateOf,
  stateOfServices,
  stateWithoutLeader,
} from './service-state'

const LOG_LINES_A_FRAME = 20
const LOG_WAITING = 200
/** enough to find the commit index at the time of a paused node's last report */
const COMMITS_KEPT = 500

/** The current state of the run, which updates it. */
export interface LiveSource {
  run: string
  plan: Plan
  /** with its version; empty until it is located */
  system: string
  /** whether nodes of this system lead */
  isLed: boolean
  phases: PhaseTimes[]
  phase: Phase
  step: Text
  nodes: readonly NodeProcess[]
  faults: { active: ActiveFault; fromMs: number; toMs: number }[]
  load: LoadWindow
  /** the alerts that fire and the last resolved ones */
  alerts: LiveFrame['alerts']
  /** ns since the origin; null before load starts */
  loadStartNs: number | null
  /** a drill: the view shows only what an operator could observe, so neither faults nor phases */
  isDrill: boolean
  deployable?: LiveFrame['deployable']
  callByCall?: LiveFrame['callByCall']
  weaknesses?: LiveFrame['weaknesses']
  /** only in a run without a load, which has no timeline */
  faultsOnCalls?: () => FaultInForce[]
}

type State = LiveFrame['state']
type Condition = { state: State; reason: Text; sinceMs: number }

export class LiveView {
  private seq = 0
  private state: State = 'STARTING'
  private stateSinceMs = 0
  private readonly held = new HeldServiceState()
  private readonly elections = new Elections()
  private readonly series = new ElectionSeries()
  private leaderAtMs: number | null = null
  private log: LiveFrame['log'] = []
  /** newest known commit index over time, ascending; a node's lag compares its report with the index at that time */
  private readonly commits: { atNs: number; commit: number }[] = []

  constructor(private readonly recorded: LiveSource) {}

  private get source(): LiveSource {
    return this.recorded.isDrill ? asObserved(this.recorded) : this.recorded
  }

  addEvent(event: RunEvent): void {
    this.elections.add(event)
  }

  /** Adds a line to the log of the next frame. */
  note(atNs: number, source: Text, text: Text): void {
    this.log.push({ atMs: this.sinceLoadMs(atNs), source, text })
    if (this.log.length > LOG_WAITING) this.log.splice(0, this.log.length - LOG_WAITING)
  }

  frame(nowNs: number, ended: LiveFrame['ended'] = null): LiveFrame {
    const { source } = this
    const nowMs = this.sinceLoadMs(nowNs)
    const bins = source.loadStartNs === null ? [] : [source.load.turn(nowMs)]
    const load = source.load.now()
    const leader = leaderOf(source, nowNs)
    const { state, reason, sinceMs } = ended
      ? this.enter('ENDED', nowMs)
      : this.serviceState(leader, load.availability, nowMs)
    this.followCommits()
    const zones = new Map(source.plan.cluster.nodes.map(({ id, zone }) => [id, zone]))
    return {
      v: LIVE_VERSION,
      run: source.run,
      title: source.plan.title,
      system: source.system,
      seq: this.seq++,
      phase: source.phase,
      step: source.step,
      nowMs,
      totalMs: source.phases.at(-1)!.toMs,
      ...(source.plan.phases.untilRecovered && source.phase !== 'cleanup' && { mayEndEarly: true }),
      phases: source.phases.map(({ phase, fromMs, toMs }) => ({ phase, fromMs, toMs })),
      state,
      reason,
      stateForMs: Math.max(0, nowMs - sinceMs),
      capabilities: capabilitiesOf(source.plan),
      isLed: source.isLed,
      leader: leader ? { node: leader.id, term: leader.term } : null,
      nodes: source.nodes.map((node) => ({
        id: node.id,
        zone: zones.get(node.id) ?? null,
        state: stateShown(node, source),
        term: isMember(node.id, source) ? node.term : null,
        ...(has(source.plan, 'node-reports') ? this.logOf(innerOf(node.sample)) : { commit: null, lag: null }),
        pid: node.pid,
      })),
      services: servicesOf(source),
      ...(source.deployable && !source.isDrill && { deployable: source.deployable }),
      links: linksOf(source),
      ...source.load.services.now(),
      timeLimitMs: timeLimitOf(source.plan),
      load: {
        ok: load.ok,
        fail: load.fail,
        unknown: load.unknown,
        availability: load.availability,
        ...load.response,
        isP99AtLeast: load.isP99AtLeast,
        failedP50: load.failedP50,
        latencyOverMs: load.overMs,
        inFlight: load.inFlight,
        oldestMs: load.oldestMs,
      },
      total: { ...source.load.total },
      bins,
      faults: source.faults.map(({ active, fromMs, toMs }) => ({
        id: active.spec.id,
        fault: active.spec.fault,
        family: faultOf(active.spec.fault).family,
        targets: active.targets,
        at: placeOf(active, source.plan),
        configured: configuredText(active.spec.fault, active.spec.values),
        label: shortText(active.spec.fault, active.spec.values),
        measured: active.measured,
        size: active.sizeSoFar(),
        state: active.state,
        plannedFromMs: fromMs,
        plannedToMs: toMs,
        effectiveFromMs: active.effectiveNs === null ? null : this.sinceLoadMs(active.effectiveNs),
        effectiveToMs: active.goneNs === null ? null : this.sinceLoadMs(active.goneNs),
      })),
      alerts: source.alerts.map((alert) => ({ ...alert })),
      log: this.log.splice(0, LOG_LINES_A_FRAME),
      drill: null,
      ...(source.callByCall && { callByCall: source.callByCall }),
      ...(source.weaknesses && { weaknesses: source.weaknesses }),
      ended,
    }
  }

  faultsInForce(): FaultInForce[] {
    const { faults, faultsOnCalls, plan } = this.source
    if (faultsOnCalls) return faultsOnCalls()
    return acting(faults).map((one) => ({
      origin: 'timeline',
      id: one.spec.id,
      nodes: one.drawn.nodes,
      at: placeOf(one, plan),
    }))
  }

  private logOf(sample: InnerSample | null): { commit: number; lag: number } {
    return { commit: sample?.commit ?? 0, lag: sample ? Math.max(0, this.commitBy(sample.atNs) - sample.commit) : 0 }
  }

  private followCommits(): void {
    const samples = this.source.nodes.flatMap(({ sample }) => innerOf(sample) ?? []).toSorted((a, b) => a.atNs - b.atNs)
    for (const { atNs, commit } of samples) {
      const last = this.commits.at(-1)
      if (!last || (atNs > last.atNs && commit > last.commit)) this.commits.push({ atNs, commit })
    }
    if (this.commits.length > COMMITS_KEPT) this.commits.splice(0, this.commits.length - COMMITS_KEPT)
  }

  private commitBy(atNs: number): number {
    return this.commits.findLast((point) => point.atNs <= atNs)?.commit ?? 0
  }

  private serviceState(leader: NodeProcess | null, availability: number | null, nowMs: number): Condition {
    const { source } = this
    if (source.phase === 'cleanup') return this.enter('STOPPING', nowMs)
    if (source.loadStartNs === null || nowMs < 0) return this.enter('STARTING', nowMs)
    if (leader || this.leaderAtMs === null) this.leaderAtMs = nowMs
    const { servedMs } = source.load
    const unservedMs = servedMs === null ? null : nowMs - servedMs
    const users = { availability, objective: objectiveOf(source.plan), timeLimitMs: timeLimitOf(source.plan) }
    // A trainee is told what users see, and has to find the reason.
    if (source.isDrill) return this.held.update(nowMs, stateOfServices({ down: [], leaderless: null, ...users }))
    if (!has(source.plan, 'quorum'))
      return this.held.update(nowMs, stateOfServices({ ...troublesOf(source, nowMs - this.leaderAtMs), ...users }))
    if (!source.isLed) return this.held.update(nowMs, stateWithoutLeader({ ...quorumOf(source), ...users, unservedMs }))
    return this.held.update(
      nowMs,
      serviceStateOf({
        ...quorumOf(source),
        leader: leader && { node: leader.id, isCutFromClients: isCutFromClients(source, leader.id) },
        leaderlessMs: nowMs - this.leaderAtMs,
        elections: this.series.update(nowMs, this.elections.count),
        ...users,
        unservedMs,
      }),
    )
  }

  private enter(state: State, nowMs: number): Condition {
    if (state !== this.state) [this.state, this.stateSinceMs] = [state, nowMs]
    return { state, reason: '', sinceMs: this.stateSinceMs }
  }

  private sinceLoadMs(atNs: number): number {
    return this.source.loadStartNs === null ? -1 : Math.round((atNs - this.source.loadStartNs) / 1e4) / 100
  }
}

/** Leaves out everything that only the engine knows. */
function asObserved(source: LiveSource): LiveSource {
  const { phase, phases } = source
  const whole = { phase: 'baseline' as const, fromMs: 0, toMs: phases.at(-1)!.toMs }
  return {
    ...source,
    nodes: source.nodes.filter((node) => !isUnusedSpare(node, source)),
    faults: [],
    phases: [whole],
    phase: phase === 'preflight' || phase === 'cleanup' ? phase : whole.phase,
  }
}

/** A replica that nobody has added isn't down: it doesn't exist for an operator. */
function isUnusedSpare({ id, state }: NodeProcess, { plan, faults }: LiveSource): boolean {
  if (state !== 'down' || !isSpare(plan.cluster, id)) return false
  const isAdded = acting(faults).some(({ spec, drawn }) => faultOf(spec.fault).addsReplicas && drawn.nodes.includes(id))
  return !isAdded && independentNodes(plan.cluster).includes(id)
}

/** Returns the services with the nodes that the view shows. Before the cluster exists, those are the plan's. */
function servicesOf({ plan, nodes }: LiveSource): LiveFrame['services'] {
  const isShown = (id: string): boolean => nodes.length === 0 || nodes.some((node) => node.id === id)
  return namedServices(plan.cluster).map((service) => ({ ...service, nodes: service.nodes.filter(isShown) }))
}

/** Without acknowledgements of a quorum, the node counts that claims to lead. */
const leaderOf = ({ nodes, plan }: LiveSource, nowNs: number): NodeProcess | null =>
  has(plan, 'raft') ? effectiveLeader(nodes, plan, nowNs) : currentLeader(nodes)

/**
 * Returns the leader that a quorum has acknowledged within the shortest election timeout of any running voter, or null.
 */
function effectiveLeader(nodes: readonly NodeProcess[], plan: Plan, nowNs: number): NodeProcess | null {
  const timeoutsMs = nodes
    .filter(({ state, hasVote }) => state === 'running' && hasVote)
    .map(({ timeoutMs }) => timeoutMs ?? plan.cluster.raft.electionTimeoutMs[0])
  const limitNs = Math.min(...timeoutsMs) * 1e6
  let best: NodeProcess | null = null
  for (const node of nodes) {
    const acknowledged = node.lastAckNs !== null && nowNs - node.lastAckNs <= limitNs
    if (node.state === 'running' && node.role === 'leader' && acknowledged && (!best || node.term > best.term))
      best = node
  }
  return best
}

/** Counts the voters, the running voters, and the most that one of them reaches in both directions. */
function quorumOf({ nodes, faults }: LiveSource): Pick<ServiceReadings, 'voters' | 'running' | 'reachable'> {
  const voters = nodes.filter(({ hasVote }) => hasVote)
  const running = voters.filter(({ state }) => state === 'running').map(({ id }) => id)
  const cut = cutLinks(faults)
  const reaches = (from: string, to: string): boolean =>
    from === to || !(cut.has(linkName(from, to)) || cut.has(linkName(to, from)))
  const reachable = Math.max(0, ...running.map((from) => running.filter((to) => reaches(from, to)).length))
  return { voters: voters.length, running: running.length, reachable }
}

/** Returns what can be seen to be wrong with services, apart from their answers. */
function troublesOf({ nodes, plan: { cluster } }: LiveSource, leaderlessMs: number) {
  const down = nodes.filter(({ state, lives }) => state === 'down' && lives.list.length > 0).map(({ id }) => id)
  const led = cluster.services.find(({ isLed }) => isLed)
  return { down, leaderless: led ? { service: led.name, forMs: leaderlessMs } : null }
}

/** Whether a node can lead. */
const isMember = (node: string, { isLed, plan }: LiveSource): boolean =>
  isLed && !independentNodes(plan.cluster).includes(node)

/**
 * An operator can't see that a process is paused. The node of a cluster stops reporting, so it seems to be down. Of a
 * service, it is only known that its process exists.
 */
function stateShown(node: NodeProcess, source: LiveSource): LiveFrame['nodes'][number]['state'] {
  if (!source.isDrill || node.state !== 'paused') return nodeState(node, source.nodes)
  return independentNodes(source.plan.cluster).includes(node.id) ? 'running' : 'down'
}

function isCutFromClients({ faults }: LiveSource, node: string): boolean {
  return acting(faults).some((fault) => cutsLinks(fault) && fault.drawn.clients.includes(node))
}

type ActingFault = ActiveFault & { drawn: NonNullable<ActiveFault['drawn']> }

/** Returns the faults that are in effect now. */
function acting(faults: LiveSource['faults']): ActingFault[] {
  return faults
    .map(({ active }) => active)
    .filter(
      (fault): fault is ActingFault => (fault.state === 'active' || fault.state === 'undoing') && fault.drawn !== null,
    )
}

const cutLinks = (faults: LiveSource['faults']): ReadonlySet<string> =>
  new Set(
    acting(faults)
      .filter(cutsLinks)
      .flatMap(({ drawn }) => drawn.links.map(({ from, to }) => linkName(from, to))),
  )
const cutsLinks = ({ spec }: ActiveFault): boolean => faultOf(spec.fault).takesOut(spec.values) === 'links'

function nodeState(node: NodeProcess, nodes: readonly NodeProcess[]): LiveFrame['nodes'][number]['state'] {
  if (node.state !== 'running') return node.state
  if (isStaleLeader(node, nodes)) return 'stale-leader'
  return node.role
}

/** Returns where the live view shows the fault. A fault on a node's links is shown on the links only. */
function placeOf({ drawn, spec }: ActiveFault, { cluster }: Plan): LiveFrame['faults'][number]['at'] {
  if (!drawn) return { nodes: [], links: [], clients: [], groups: [] }
  const { nodes, clients, groups } = drawn
  const fault = faultOf(spec.fault)
  // Only calls can be refused or answered with errors, and a service as the target of errors is the one that is called.
  const isAnswering = fault.hook !== null
  const isOnCalls = isAnswering || spec.values['mode'] === 'refuse'
  const links = drawn.links
    .filter((link) => (isOnCalls ? dials(cluster, link.from, link.to) : carriesData(cluster, link)))
    .filter(({ to }) => !isAnswering || nodes.length === 0 || nodes.includes(to))
  return { nodes: fault.touches(spec.values) === 'nodes' ? nodes : [], links, clients, groups }
}

/** Returns every directed link with its configured state and delay, and the round trip that its sender measures. */
function linksOf({ nodes, faults, plan }: LiveSource): LiveFrame['links'] {
  const cut = cutLinks(faults)
  const slow = new Map<string, number>()
  const touched = new Set<string>()
  for (const fault of acting(faults).filter((one) => !cutsLinks(one))) {
    const delayMs = faultOf(fault.spec.fault).delayMs(fault.spec.values)
    for (const link of placeOf(fault, plan).links) {
      const name = linkName(link.from, link.to)
      if (delayMs > 0) slow.set(name, (slow.get(name) ?? 0) + delayMs)
      else touched.add(name)
    }
  }
  return nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from && carriesData(plan.cluster, { from: from.id, to: to.id }))
      .map((to) => {
        const name = linkName(from.id, to.id)
        const state = cut.has(name) ? 'cut' : touched.has(name) ? 'touched' : slow.has(name) ? 'slow' : 'ok'
        const rttMs = from.sample?.links.find((link) => link.peer === to.id)?.rttMs ?? null
        return {
          from: from.id,
          to: to.id,
          state,
          delayMs: baseDelay(plan, from.id, to.id).latencyMs + (slow.get(name) ?? 0),
          rttMs,
        }
      }),
  )
}
