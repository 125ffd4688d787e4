/** Real, unmodified etcd members: one process each, with a proxy on every directed link (see `links.ts`). */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { connect } from 'node:tls'
import { votersOf } from '@shared/plan/targets/outage'
import type { InnerSample } from '@shared/run/records/event'
import type { NodeReport } from '../../raft/node/protocol'
import { usageOf } from '../../lab/platform'
import type { NodePorts } from '../../cluster/mesh'
import { type NodeProcess, raftWith } from '../../cluster/node-process'
import { httpReadiness } from '../../cluster/readiness'
import { processRunner, type Runner } from '../../cluster/runner'
import type { ClusterContext, Operators, PeerLinks, PeerPing, System, SystemFactory } from '../../cluster/system'
import type { PingProtocol } from '../../lab/probes/round-trips'
import { connectTo } from '../../lab/processes/ports'
import { hasExited } from '../../lab/processes/processes'
import { LinkProcess } from '../../cluster/peer-links/link-process'
import { askGateway } from './gateway'
import type { EtcdMember } from './links'
import {
  statusEvents,
  longestFsyncMs,
  type MemberMetrics,
  type MemberStatus,
  readMetrics,
  statusIn,
} from './member-status'
import { EtcdMembership } from './membership'

/** Interval of the requests for a member's status while something can change. */
const STATUS_EVERY_MS = 20
const STATUS_WITHIN_MS = 1_000
/** A member's metrics are a long text, so they are read less often than its status. */
const METRICS_EVERY_MS = 1_000
/** An election timeout has at least five heartbeats, so that this is noticed before the next election. */
const HEARTBEATS_MISSING = 3
/** etcd does not start with a longer one. */
const ELECTION_TIMEOUT_MAX_MS = 50_000
/** how late the link process can report an answer */
const REPORT_MS = 20
const OPERATION_NS = 2e9

/**
 * @param path of the etcd binary
 * @param flags added to the command line of every member
 */
export const etcdSystem =
  (path: string, flags: readonly string[]): SystemFactory =>
  (cluster) =>
    new Etcd(cluster, path, flags)

/** What the system keeps of a running member. */
interface Running {
  report: (report: NodeReport) => void
  metrics: MemberMetrics | null
  /** since the metrics before */
  fsyncMsMax: number
  heartbeatLagMs: number
  /** the last answers of a quorum to this leader, ns since the origin */
  ackNs: number
}

class Etcd implements System<ChildProcess> {
  /** etcd's own peer listener, and the member's CONNECT server */
  readonly extraPorts = 2
  /** The leader tries to hand over to members that are leaving too. */
  readonly isSlowToShutDown = true
  readonly readiness = httpReadiness('/health')
  readonly clients = { node: null }
  readonly operators: Operators = {
    operate: (node, request) => {
      this.operatedNs = this.cluster.clock.nowNs()
      return this.membership.operate(node, request)
    },
  }
  readonly peerLinks: PeerLinks = {
    processes: () => this.links.processes(),
    set: async () => undefined, // every connection passes its proxy at all times
    ping: (from, to) => this.ping(from, to),
  }
  private readonly running = new Map<string, Running>()
  private readonly membership: EtcdMembership
  /** the leader of each term, as far as any member has reported it */
  private readonly leaders = new Map<number, string>()
  private readonly links: LinkProcess
  /** when a majority last acknowledged a leader, ns since the origin */
  private acknowledgedNs = 0
  /** an operator's request can change the leader at once */
  private operatedNs = -Infinity

  constructor(
    private readonly cluster: ClusterContext,
    private readonly path: string,
    private readonly flags: readonly string[],
  ) {
    this.membership = new EtcdMembership(cluster, (event) =>
      this.running.get(event.node)?.report({ type: 'event', event }),
    )
    this.links = new LinkProcess(cluster, 'links')
  }

  /** Starts the link process. Without proxies there is none, and the members dial each other directly. */
  async open(): Promise<void> {
    const { mesh, settings } = this.cluster
    if (settings.direct) return
    const founders = votersOf(settings.nodes)
    const members = mesh.nodes.map(({ id, peer, extra }): EtcdMember => ({
      id,
      peer,
      raft: extra[0]!,
      connect: extra[1]!,
      isFounder: founders.includes(id),
    }))
    await this.links.start(members, (report) => report.type === 'answers' && this.reportQuorums(report.answeredNs))
  }

  createRunner(node: NodeProcess): Runner<ChildProcess> {
    const { id } = node
    return processRunner(
      () => this.cluster.lab.launchProgram(this.path, this.flagsOf(node), id, id, { env: this.environmentOf(id) }),
      (child) => child.kill('SIGTERM'),
    )
  }

  watch(node: NodeProcess, child: ChildProcess, report: (report: NodeReport) => void): void {
    const { settings } = this.cluster
    const own: Running = { report, metrics: null, fsyncMsMax: 0, heartbeatLagMs: 0, ackNs: 0 }
    this.running.set(node.id, own)
    void this.follow(node, own, child)
    const reading = setInterval(async () => {
      const metrics = await readMetrics(node.http)
      if (metrics === null || hasExited(child)) return
      const isLate = metrics.lateHeartbeats > (own.metrics?.lateHeartbeats ?? 0)
      Object.assign(own, {
        metrics,
        fsyncMsMax: longestFsyncMs(own.metrics, metrics),
        heartbeatLagMs: isLate ? 2 * settings.raft.heartbeatMs : 0,
      })
    }, METRICS_EVERY_MS)
    child.once('exit', () => clearInterval(reading))
  }

  /** The nodes' own messages pass the link process, the proxy and the link process again. Both ways are encrypted. */
  private ping(from: NodeProcess, to: NodeProcess): PeerPing {
    const portsOf = ({ id }: NodeProcess): NodePorts => this.cluster.mesh.nodes.find((node) => node.id === id)!
    const [raft, tunnel] = [portsOf(to).extra[0]!, portsOf(from).extra[1]!]
    return { protocol: versionPing, direct: () => encryptedTo(raft), proxied: () => encryptedThrough(tunnel, to.peer) }
  }

  close(): Promise<string[]> {
    this.membership.close()
    return this.links.close()
  }

  /**
   * Asks a member for its status until it exits, and turns the changes into the reports that Faultline's own nodes
   * send.
   *
   * Each answer costs the member almost 1 ms of CPU time. So it is asked often only while no majority acknowledges a
   * leader, because the leader can't change otherwise. A change is reported in the middle between the last answer
   * without it and the first answer with it. So the time of an election is known to ±10 ms, plus half of the response
   * time.
   *
   * etcd reports the leader at once, but as its term that of the last applied entry. A new leader therefore appears
   * with the old term first, until its first entry is applied, and a campaign that nobody wins never shows in the term.
   */
  private async follow(node: NodeProcess, own: Running, child: ChildProcess): Promise<void> {
    const { clock, settings } = this.cluster
    const { id } = node
    const pid = child.pid!
    const boot = `${id}-${pid}`
    const isOver = (): boolean => hasExited(child)
    let last: { status: MemberStatus; atNs: number } | null = null
    /** when a new leader first appeared with the old term */
    let seenNs: number | null = null
    let sampledNs = -Infinity
    while (!isOver()) {
      const askedNs = clock.nowNs()
      const answer = await askGateway(node.http, '/v3/maintenance/status', {}, STATUS_WITHIN_MS)
      if (isOver()) return
      const atNs = clock.nowNs()
      if (answer.ok) {
        const memberId = (answer.body['header'] as { member_id: string }).member_id
        this.membership.learn(memberId, id)
        const status = statusIn(answer.body, memberId, last?.status ?? null, (other) =>
          this.membership.memberName(other),
        )
        if (last === null) own.report({ type: 'ready', atNs, boot, pid, tornBytes: 0 })
        const changedNs: number =
          seenNs ?? (last === null ? atNs : (Math.min(atNs, Math.max(last.atNs, this.acknowledgedNs)) + atNs) / 2)
        const isTermOld = status.leader !== null && (this.leaders.get(status.term) ?? status.leader) !== status.leader
        seenNs = isTermOld ? changedNs : null
        if (!isTermOld) {
          if (status.leader !== null) this.leaders.set(status.term, status.leader)
          for (const event of statusEvents(
            { id, preVote: settings.raft.preVote },
            last?.status ?? null,
            status,
            changedNs,
          ))
            own.report({ type: 'event', event })
        }
        last = { status: isTermOld && last !== null ? last.status : status, atNs }
        if (atNs - sampledNs >= settings.reportEveryMs * 1e6) {
          sampledNs = atNs
          own.report({
            type: 'sample',
            sample: this.sampleOf(
              node,
              own,
              { ...last.status, commit: status.commit, applied: status.applied },
              boot,
              atNs,
            ),
          })
        }
      }
      const isSettled = (): boolean =>
        answer.ok && seenNs === null && last?.status.leader != null && !this.isUnsettled()
      await delay(Math.max(1, STATUS_EVERY_MS - (clock.nowNs() - askedNs) / 1e6))
      while (isSettled() && !isOver() && clock.nowNs() < askedNs + settings.reportEveryMs * 1e6)
        await delay(STATUS_EVERY_MS)
    }
  }

  private flagsOf({ id, http, timeouts }: NodeProcess): string[] {
    const { lab, mesh, settings } = this.cluster
    const { direct } = settings
    const raft = raftWith(settings.raft, timeouts)
    const dir = join(lab.nodesDir, id)
    mkdirSync(dir, { recursive: true, mode: 0o700 })
    const { peer, extra } = mesh.nodes.find((one) => one.id === id)!
    const client = `http://127.0.0.1:${http}`
    return [
      `--name=${id}`,
      `--data-dir=${dir}`,
      '--logger=zap',
      '--log-level=warn',
      direct ? `--listen-peer-urls=http://127.0.0.1:${peer}` : `--listen-peer-urls=https://127.0.0.1:${extra[0]}`,
      ...(direct ? [] : ['--peer-auto-tls']),
      `--initial-advertise-peer-urls=${this.membership.urlOf(id)}`,
      `--listen-client-urls=${client}`,
      `--advertise-client-urls=${client}`,
      `--initial-cluster=${this.membership.initialCluster(id)}`,
      `--initial-cluster-state=${this.membership.isBootstrapped ? 'existing' : 'new'}`,
      `--initial-cluster-token=${lab.id}`,
      `--heartbeat-interval=${raft.heartbeatMs}`,
      `--election-timeout=${Math.min(ELECTION_TIMEOUT_MAX_MS, raft.electionTimeoutMs[0])}`,
      `--pre-vote=${raft.preVote}`,
      ...(raft.snapshot.entries === null ? [] : [`--snapshot-count=${raft.snapshot.entries}`]),
      ...this.flags,
    ]
  }

  /**
   * Go dials "localhost" and loopback addresses without a proxy, but it does not recognize the advertised name,
   * LOCALHOST.
   */
  private environmentOf(id: string): Record<string, string> {
    const { mesh, settings } = this.cluster
    if (settings.direct) return {}
    const proxy = `http://127.0.0.1:${mesh.nodes.find((one) => one.id === id)!.extra[1]}`
    return { HTTPS_PROXY: proxy, https_proxy: proxy, NO_PROXY: '127.0.0.1', no_proxy: '127.0.0.1' }
  }

  /** Late heartbeats of a leader take the place of a late event loop. etcd's clocks are the computer's. */
  private sampleOf(
    { id, pid }: NodeProcess,
    { metrics, fsyncMsMax, heartbeatLagMs }: Running,
    status: MemberStatus,
    boot: string,
    atNs: number,
  ): InnerSample {
    const { startedWallMs } = this.cluster.clock
    const { cpuMs, rssBytes } = (pid !== null && usageOf(pid)) || { cpuMs: 0, rssBytes: 0 }
    return {
      atNs,
      node: id,
      boot,
      ...status,
      last: status.commit,
      durable: status.commit,
      cpuMs,
      rssBytes,
      loopLagMsMax: heartbeatLagMs,
      fsyncs: metrics?.fsyncs ?? 0,
      fsyncMsMax,
      fsyncMsSum: metrics?.fsyncMsSum ?? 0,
      fsyncPendingMs: 0,
      wallMs: startedWallMs + atNs / 1e6,
      monotonicNs: atNs,
      timersNs: atNs,
      pending: metrics?.pendingProposals ?? 0,
      links: this.links.linksOf(id),
    }
  }

  /**
   * Whether the leader may be changing: heartbeats are missing, two members lead, or an operator has just made a
   * request. Unknown without the link process.
   */
  private isUnsettled(): boolean {
    const { clock, nodes, settings } = this.cluster
    if (settings.direct) return false
    const nowNs = clock.nowNs()
    const isMissing = nowNs - this.acknowledgedNs > (HEARTBEATS_MISSING * settings.raft.heartbeatMs + REPORT_MS) * 1e6
    const leaders = nodes.filter(({ role, state }) => role === 'leader' && state === 'running')
    return isMissing || leaders.length > 1 || nowNs - this.operatedNs < OPERATION_NS
  }

  /**
   * Reports for each leader when a quorum has last answered it. Answers of one heartbeat arrive together, so they make
   * one report.
   */
  private reportQuorums(answeredNs: number[][]): void {
    const { nodes, settings } = this.cluster
    const voters = nodes.filter((node) => node.hasVote)
    for (const { id, role, term, state } of nodes) {
      const own = this.running.get(id)
      if (role !== 'leader' || state !== 'running' || !own) continue
      const row = answeredNs[nodes.findIndex((node) => node.id === id)]!
      const others = voters
        .flatMap((voter) => (voter.id === id ? [] : [row[nodes.indexOf(voter)]!]))
        .toSorted((a, b) => b - a)
      const atNs = others[Math.floor(voters.length / 2) - 1] ?? this.cluster.clock.nowNs()
      if (atNs - own.ackNs < (settings.raft.heartbeatMs * 1e6) / 2) continue
      own.ackNs = atNs
      this.acknowledgedNs = Math.max(this.acknowledgedNs, atNs)
      own.report({ type: 'ack', ack: { node: id, term, sentNs: atNs, atNs } })
    }
  }
}

/** for a connection to a member's peer listener, which measures what the links add to a round trip */
const PING_WITHIN_MS = 1_000

/** The peer listener answers it without asking the cluster. */
const versionPing: PingProtocol = { request: 'GET /version HTTP/1.1\r\nhost: peer\r\n\r\n', listen: () => () => true }

const encryptedTo = async (port: number): Promise<Socket> => encrypted(await connectTo(port))

/** @param proxy port of the sender's CONNECT server, `port` the advertised port of the receiver */
async function encryptedThrough(proxy: number, port: number): Promise<Socket> {
  const socket = await connectTo(proxy)
  socket.write(`CONNECT LOCALHOST:${port} HTTP/1.1\r\nhost: LOCALHOST:${port}\r\n\r\n`)
  await once(socket, 'data', { signal: AbortSignal.timeout(PING_WITHIN_MS) })
  return encrypted(socket)
}

/** The members make their own certificates, so there is nothing to verify. */
async function encrypted(socket: Socket): Promise<Socket> {
  const secure = connect({ socket, rejectUnauthorized: false })
  await once(secure, 'secureConnect', { signal: AbortSignal.timeout(PING_WITHIN_MS) })
  return secure
}
