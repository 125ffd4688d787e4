/**
 * A cluster for trials. It loses its leader, elects a new one, and gets the old one back. Between its trials all its
 * processes are suspended, so that it can't disturb the trials of others. All that a comparison needs from the system
 * under test is in this file.
 */
import { cpus } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { asMessage, message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { addition, peerProxy } from '@shared/plan/faults/proxy-calls'
import type { Plan } from '@shared/plan/plan'
import { votersOf } from '@shared/plan/targets/outage'
import { baseToxics, longestRoundTripMs } from '@shared/plan/topology/base-network'
import type { RunEvent } from '@shared/run/records/event'
import type { ElectionTrial } from '@shared/run/studies/comparison'
import { NOISE } from '@shared/vocabulary/studies'
import type { ServiceApi } from '../../load/api'
import { etcdApi } from '../../load/etcd-api'
import { faultlineApi } from '../../load/faultline-api'
import type { Verdict } from '../../load/outcome'
import { Cluster } from '../../cluster/cluster'
import type { NodeProcess } from '../../cluster/node-process'
import type { SystemFactory } from '../../cluster/system'
import { Lab } from '../../lab/lab'
import { RunClock } from '../../lab/processes/clock'
import { ask } from '../../lab/processes/http'
import type { DataFolder } from '../../lab/processes/paths'
import { clusterStep, labStep, performSteps, type Step, undoSteps } from '../../run/steps'

const READY_WITHIN_MS = 30_000
const TRANSFER_WITHIN_MS = 1_000
/** Between trials, a cluster without a leader gets help after this multiple of its longest election timeout. */
const HELP_AFTER_TIMEOUTS = 5
/** Trials need no reports, and reports use CPU time. */
const REPORT_EVERY_MS = 5_000
const POLL_MS = 5
/** A write that a node has accepted and can't commit is tried again after this time. */
const ANSWER_WITHIN_MS = 1_000

/** The disks need writes to be slow. */
const WRITE_EVERY_MS = 50

type Times = Pick<ElectionTrial, 'leaderlessMs' | 'firstCommitMs'>
export type RoleEvent = Extract<RunEvent, { kind: 'role' }>

export class TrialCluster {
  /**
   * CPU time of all cores while the cluster had no leader in the last trial, in ms. `free`: unused, or used by
   * processes of low priority
   */
  cpuMs = { free: 0, all: 0 }
  private readonly lab: TrialLab
  private readonly clock = new RunClock()
  protected readonly cluster: Cluster
  private readonly steps: Step[]
  protected isAborted = false
  private failure: Text | null = null
  private problems: Text[] = []
  private onElected: ((term: number, atNs: number) => void) | null = null
  /** ends the wait for the next leader */
  private stopWaiting: (() => void) | null = null
  /** terms of elections since the last transfer of leadership */
  private readonly electedTerms = new Set<number>()
  private readonly api: ServiceApi
  private writes = 0
  /** the leader of the last trial */
  private killed = ''
  private recovery: Promise<void> = Promise.resolve()

  constructor(
    data: DataFolder,
    protected readonly plan: Plan,
    system: SystemFactory,
  ) {
    this.lab = new TrialLab(data)
    const { nodes, services, raft } = plan.cluster
    this.api = plan.cluster.system === 'etcd' ? etcdApi(raft.reads) : faultlineApi
    const settings = {
      system,
      nodes,
      services,
      raft,
      baseToxics: baseToxics({ ...plan, timeline: [], monkey: null }),
      groups: ['client'],
      direct: false,
      reportEveryMs: REPORT_EVERY_MS,
    }
    this.cluster = new Cluster(this.lab, this.clock, settings, {
      event: (event) => this.observe(event),
      broken: (what) => (this.failure = what),
    })
    const { cluster } = this
    this.steps = [
      labStep(this.lab),
      clusterStep(cluster),
      { do: () => this.ensureLeader() },
      { do: () => cluster.ready(() => this.isAborted) },
      { do: () => cluster.prober.stop() },
    ]
  }

  /** Resolves when the cluster has a leader and serves. */
  async start(): Promise<void> {
    await performSteps(this.steps, () => this.isAborted)
  }

  /**
   * Resolves when the killed node is back and has caught up, and all processes are suspended. Trials of others may be
   * prepared meanwhile.
   */
  recover(): Promise<void> {
    this.recovery = this.restartAndSettle().finally(() => this.suspend())
    this.recovery.catch(() => undefined) // the next `resume` or the caller reports it
    return this.recovery
  }

  suspend(): void {
    if (this.isAborted) return // the processes are about to end
    for (const { id, state } of this.cluster.nodes) if (state === 'running') this.cluster.signal(id, 'SIGSTOP')
  }

  /**
   * Resolves when the cluster is healthy again. The leader resumes first: its followers then find a heartbeat before
   * they can suspect it.
   * With CheckQuorum it steps down nevertheless, so there is an election.
   */
  async resume(): Promise<void> {
    await this.recovery
    const { raft, network } = this.plan.cluster
    const [leader] = this.cluster.nodes.filter(({ role }) => role === 'leader').toSorted((a, b) => b.term - a.term)
    if (leader?.state === 'paused' && !raft.checkQuorum) {
      this.cluster.signal(leader.id, 'SIGCONT')
      await delay(raft.heartbeatMs + network.latencyMs + network.jitterMs + POLL_MS)
    }
    for (const { id, state } of this.cluster.nodes) if (state === 'paused') this.cluster.signal(id, 'SIGCONT')
    await this.untilHealthy()
  }

  /** Lets every wait end soon. */
  abort(): void {
    this.isAborted = true
    this.stopWaiting?.()
  }

  /** Returns what happened since the last call that could distort a trial. */
  takeProblems(): Text[] {
    return this.problems.splice(0)
  }

  /**
   * Kills the leader at a random moment between two heartbeats, and waits for the next leader and for its first write.
   * `recover` has to follow.
   *
   * @param random uniform in [0, 1)
   */
  async crashLeader(limitMs: number, random: number): Promise<Times> {
    const leader = await this.steadyLeader(random)
    const elected = this.nextLeader(this.term, limitMs)
    const crashedNs = this.clock.nowNs()
    const deadlineMs = performance.now() + limitMs
    const before = cpuTimes()
    this.cluster.signal(leader.id, 'SIGKILL')
    const electedNs = await elected
    const after = cpuTimes()
    const value = electedNs === null ? null : await this.write(deadlineMs)
    const committedNs = this.clock.nowNs()
    const since = (atNs: number): number => Math.round((atNs - crashedNs) / 1e3) / 1e3
    const times = {
      leaderlessMs: electedNs === null ? null : since(electedNs),
      firstCommitMs: value === null ? null : since(committedNs),
    }
    this.cpuMs = { free: after.free - before.free, all: after.all - before.all }
    this.killed = leader.id
    return times
  }

  /**
   * Returns how many elections the cluster holds although no node fails: messages are late, and processes are stopped
   * for a moment. It is disturbed from now on, so this comes last.
   */
  async countElections(forMs: number, stallMs: number): Promise<number> {
    const { nodes, links } = this.cluster
    const { delayMs, roundMs } = NOISE
    const jitter = { type: 'latency', attributes: { latency: delayMs, jitter: delayMs } } as const
    const paths = nodes.flatMap(({ id: from }) =>
      nodes.filter(({ id }) => id !== from).map(({ id: to }) => peerProxy({ from, to })),
    )
    await Promise.all(paths.map((proxy) => links.perform(addition(proxy, 'noise', 'upstream', jitter).call)))
    let elections = 0
    for (let countedMs = 0; countedMs < forMs && !this.isAborted; countedMs += roundMs) {
      const endMs = performance.now() + roundMs
      await this.transferLeadership()
      const { term } = this
      this.electedTerms.clear()
      await this.writeFor(this.heardWithinMs)
      await this.stall(stallMs, (node) => node === this.cluster.leader())
      await this.writeFor((endMs - performance.now() - stallMs) / 2)
      await this.stall(stallMs, (node) => node.hasVote && node.role === 'follower')
      await this.writeFor(endMs - performance.now())
      elections += [...this.electedTerms].filter((elected) => elected > term).length
    }
    return elections
  }

  /** After this time, all followers have heard from a new leader. */
  private get heardWithinMs(): number {
    const { cluster, zones } = this.plan
    return (
      cluster.raft.heartbeatMs + longestRoundTripMs({ cluster, zones }, votersOf(cluster.nodes)) + 2 * NOISE.delayMs
    )
  }

  /** Stops the process of the first such node for a moment, as a slow disk or a busy host would do. */
  private async stall(stallMs: number, isMeant: (node: NodeProcess) => boolean): Promise<void> {
    const node = this.cluster.nodes.find((one) => one.state === 'running' && isMeant(one))
    if (!node) return
    this.cluster.signal(node.id, 'SIGSTOP')
    await this.writeFor(stallMs)
    if (!this.isAborted) this.cluster.signal(node.id, 'SIGCONT') // otherwise the process is about to end
  }

  private async writeFor(ms: number): Promise<void> {
    const endMs = performance.now() + ms
    while (performance.now() < endMs && !this.isAborted) {
      void this.writeOnce()
      await delay(Math.min(WRITE_EVERY_MS, Math.max(1, endMs - performance.now())))
    }
  }

  /** Ends all processes and removes all files. Returns what is left, if anything. */
  async stop(): Promise<Text[]> {
    this.isAborted = true
    await this.recovery.catch(() => undefined)
    const items = await undoSteps(this.steps)
    return items
      .filter(({ ok }) => !ok)
      .map(({ what, detail }) => (detail ? message.grammar.labelled(what, detail) : what))
  }

  private observe(event: RunEvent): void {
    if (event.kind === 'campaign' && !event.pre) this.electedTerms.add(event.term)
    if (event.kind === 'role' && event.role === 'leader') {
      const term = this.termOf(event)
      this.electedTerms.add(term) // etcd reports no campaign that came after a pre-vote
      this.onElected?.(term, event.atNs)
    }
    if (event.kind === 'instrument' || (event.kind === 'leak' && this.plan.cluster.network.latencyMs > 0))
      this.problems.push(event.what)
    if (event.kind === 'note' && event.level === 'error') this.problems.push(event.text)
  }

  /** the term of the current leader */
  protected get term(): number {
    return this.cluster.leader()?.term ?? 0
  }

  protected termOf(event: RoleEvent): number {
    return event.term
  }

  /**
   * Resolves with the time at which a node became leader in a later term, in ns since the origin; null after the limit.
   */
  private nextLeader(afterTerm: number, limitMs: number): Promise<number | null> {
    return new Promise((resolve) => {
      const settle = (atNs: number | null): void => {
        clearTimeout(timer)
        this.onElected = null
        this.stopWaiting = null
        resolve(atNs)
      }
      const timer = setTimeout(() => settle(null), limitMs)
      this.stopWaiting = () => settle(null)
      this.onElected = (term, atNs) => {
        if (term > afterTerm) settle(atNs)
      }
    })
  }

  /**
   * Returns the leader at a random moment between two heartbeats. All followers have just heard from it, because the
   * cluster is healthy.
   * Very short timeouts can replace a healthy leader meanwhile; then this starts again.
   */
  protected async steadyLeader(random: number): Promise<NodeProcess> {
    const deadlineMs = performance.now() + READY_WITHIN_MS
    for (;;) {
      const leader = this.cluster.leader()
      await delay(random * this.cluster.settings.raft.heartbeatMs)
      if (leader && this.cluster.leader() === leader) return leader
      if (this.isAborted || this.failure !== null || performance.now() > deadlineMs)
        throw new FaultlineError('instrument', asMessage(this.failure ?? message.configurations.errors.unsteadyLeader))
      await this.untilHealthy()
    }
  }

  /** Moves the leadership to another node. If the cluster declines, the leader stays. */
  protected async transferLeadership(): Promise<void> {
    const leader = this.cluster.leader()
    if (!leader) return
    const elected = this.nextLeader(leader.term, TRANSFER_WITHIN_MS)
    await this.cluster.system.operators!.operate(leader, { verb: 'transfer', to: null })
    await elected
  }

  /**
   * Writes to the newest leader until a write is committed. Returns its value, which is unique; null after the
   * deadline.
   */
  private async write(deadlineMs: number): Promise<string | null> {
    while (performance.now() < deadlineMs && !this.isAborted) {
      const value = await this.writeOnce()
      if (value !== null) return value
      await delay(1)
    }
    return null
  }

  protected async writeOnce(): Promise<string | null> {
    const leader = this.cluster.leader()
    if (!leader) return null
    const value = String(++this.writes)
    const { outcome } = await this.send(leader, 'put', value)
    return outcome === 'ok' ? value : null
  }

  /** Sends one request as a client would. A get reads the node's own value, however old. */
  private async send({ http }: NodeProcess, op: 'put' | 'get', value: string | null): Promise<Verdict> {
    const begunNs = this.clock.nowNs()
    const request = { op, key: 'trial', value, expect: null, client: `trial-${this.writes}`, seq: 1 }
    const { path, method, headers, body } = this.api.exchangeOf(request, op === 'get')
    const times = { begunNs, startNs: begunNs, endNs: begunNs }
    const { status, text } = await ask(http, path, ANSWER_WITHIN_MS, { method, headers, body })
    if (status > 0) return this.api.verdictOf(op, { kind: 'answer', status, body: text, ...times })
    return this.api.verdictOf(op, { kind: 'lost', isSent: true, isTimedOut: false, error: text, ...times }) // for example because the node is starting
  }

  private async restartAndSettle(): Promise<void> {
    const node = this.cluster.node(this.killed)
    await this.until(() => node.state === 'down', message.configurations.errors.survivedKill(node.id))
    this.lab.recordEnded()
    if (this.isAborted) return
    this.cluster.startNode(node.id)
    await this.untilHealthy()
  }

  /**
   * Waits until a write is committed and every node has applied it and follows the same leader, so that each can win
   * the next election.
   * The write proves that the leader has a quorum now.
   */
  private async untilHealthy(): Promise<void> {
    await this.ensureLeader()
    const value = await this.write(performance.now() + READY_WITHIN_MS)
    const spare = this.cluster.settings.nodes.filter((node) => node.spare).map(({ id }) => id)
    const members = this.cluster.nodes.filter(({ id }) => !spare.includes(id))
    const isHealthy = async (node: NodeProcess): Promise<boolean> =>
      node.leader !== null &&
      node.leader === this.cluster.leader()?.id &&
      (await this.send(node, 'get', null)).result === value
    await this.until(
      async () => value !== null && (await Promise.all(members.map(isHealthy))).every(Boolean),
      message.configurations.errors.notHealthy,
    )
  }

  /**
   * Waits for a leader. Almost equal election timeouts can split the votes for minutes. So if the cluster takes too
   * long, the other nodes are suspended until one node has requested votes in several terms. When they resume, they
   * find its newer term and vote for it.
   */
  protected async ensureLeader(): Promise<void> {
    const waitMs = HELP_AFTER_TIMEOUTS * this.cluster.settings.raft.electionTimeoutMs[1]
    const deadlineMs = performance.now() + READY_WITHIN_MS
    for (let attempt = 0; this.failure === null && performance.now() < deadlineMs; attempt++) {
      if (await this.holdsWithin(waitMs, () => this.cluster.leader() !== null)) return
      const running = this.cluster.nodes.filter(({ state }) => state === 'running')
      const others = running.filter((_, index) => index !== attempt % running.length)
      for (const { id } of others) this.cluster.signal(id, 'SIGSTOP')
      await delay(waitMs)
      for (const { id } of others) this.cluster.signal(id, 'SIGCONT')
    }
  }

  private async until(holds: () => boolean | Promise<boolean>, otherwise: Text): Promise<void> {
    if (!(await this.holdsWithin(READY_WITHIN_MS, holds)))
      throw new FaultlineError('instrument', asMessage(this.failure ?? otherwise))
  }

  /**
   * Waits for a condition. Returns false after the time limit, or if the cluster can't continue; true also if the wait
   * was aborted.
   */
  protected async holdsWithin(ms: number, holds: () => boolean | Promise<boolean>): Promise<boolean> {
    const deadlineMs = performance.now() + ms
    while (!this.isAborted && !(await holds())) {
      if (this.failure !== null || performance.now() > deadlineMs) return false
      await delay(POLL_MS)
    }
    return true
  }
}

/** Records the end of a process after the trial: the fsync would delay the votes of the other nodes. */
class TrialLab extends Lab {
  private readonly ended: number[] = []

  override processEnded(pid: number): void {
    this.ended.push(pid)
  }

  recordEnded(): void {
    for (const pid of this.ended.splice(0)) super.processEnded(pid)
  }
}

function cpuTimes(): { free: number; all: number } {
  const all = cpus().map(({ times }) => times)
  const sum = (of: (times: (typeof all)[number]) => number): number =>
    all.reduce((total, times) => total + of(times), 0)
  return {
    free: sum(({ idle, nice }) => idle + nice),
    all: sum(({ user, nice, sys, idle, irq }) => user + nice + sys + idle + irq),
  }
}
