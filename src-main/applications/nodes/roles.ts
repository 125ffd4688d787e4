/** Follows each node of a described system while it runs: whether it is ready, which role it has, and what it uses. */
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import type { Message } from '@shared/languages/text'
import type { LinkSample, NodeSample } from '@shared/run/records/event'
import { patternFor, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Role } from '@shared/vocabulary/runs'
import type { NewLines } from '../../lab/janitor/new-lines'
import type { NodeReport } from '../../raft/node/protocol'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import type { Running } from '../../lab/processes/processes'
import { askNode } from './ask'
import { CountedTerms } from './counted-terms'
import { readinessOf } from './ready'

const STATUS_EVERY_MS = 50
const ANSWER_WITHIN_MS = 1_000

interface Status {
  role: Role
  term: number
}

/** A node from one start to its exit. It emits `change` when a fault has stopped or started one of its processes. */
export interface WatchedNode extends Running {
  readonly isEnding: boolean
  /** what it prints since this start; absent = the lab doesn't see that */
  readonly output?: NewLines
  /** Returns what it has not done yet, besides `ready`; null = nothing. It is asked when `ready` is met. */
  unmetCheck?(): Promise<Message | null>
  /** Returns what it uses; null = nothing new is known. Absent = the lab measures its processes */
  takeUsage?(): Usage | null
  /** gives it its accounts and its first data; absent = the lab doesn't start it */
  prepare?(onStep: (doing: Message) => void): Promise<void>
}

export type Usage = Pick<NodeSample, 'cpuMs' | 'rssBytes'>

/** What the system knows of each node. */
export interface Nodes {
  contextOf(node: string): PlaceholderContext
  usageOf(node: string): Usage
  linksOf(node: string): LinkSample[]
}

export class RoleWatch {
  /** by node: what it has not done yet while it starts */
  readonly unmet = new Map<string, Message>()
  private readonly statuses = new Map<string, Status>()
  private readonly terms = new CountedTerms()

  constructor(
    private readonly cluster: ClusterContext,
    private readonly nodes: Nodes,
  ) {}

  leads(node: string): boolean {
    return this.statuses.get(node)?.role === 'leader'
  }

  /** Reports readiness, changes of the role, and samples, until the process exits. */
  async follow(node: NodeProcess, child: WatchedNode, report: (report: NodeReport) => void): Promise<void> {
    const { clock, settings } = this.cluster
    const pid = child.pid ?? 0
    const boot = `${node.id}-${child.pid ?? node.lives.list.length}`
    const isLeaderless = this.nodes.contextOf(node.id).description.status === null
    child.once('exit', () => this.statuses.delete(node.id))
    const isOver = (): boolean => child.isEnding
    let state = 'starting' as 'starting' | 'checked' | 'ready'
    const checked = this.untilChecked(node.id, child).then(() => (state = 'checked'))
    // A restarted node can lead long before it passes `ready`: Valkey does, while its Sentinel looks for the replicas.
    if (node.lives.list.length === 0 || isLeaderless) await checked
    let last: (Status & { leader: string | null }) | null = null
    let sampledNs = -Infinity
    let polledNs = clock.nowNs()
    const publish = (status: Status | null, askedNs: number): void => {
      const isStarting = last === null && status?.role === 'running' && !isLeaderless
      if (!status || isStarting || isOver()) return
      const atNs = clock.nowNs()
      this.statuses.set(node.id, status)
      if (state === 'checked' && (status.role !== 'running' || isLeaderless)) {
        state = 'ready'
        report({ type: 'ready', atNs, boot, pid, tornBytes: 0 })
      }
      const now = { ...status, leader: isLeaderless ? null : this.leader() }
      const isChange = last?.role !== now.role || (now.role === 'leader' && last.term !== now.term)
      const polled = !isLeaderless && { poll: { sinceMs: (atNs - polledNs) / 1e6, isChange } }
      if (isChange || last?.term !== now.term || last.leader !== now.leader)
        report({ type: 'event', event: { atNs, kind: 'role', node: node.id, ...now, ...polled } })
      polledNs = askedNs
      last = now
      const isDue = isLeaderless || atNs - sampledNs >= settings.reportEveryMs * 1e6
      const usage = isDue ? this.usageOf(node.id, child) : null
      if (usage === null) return
      sampledNs = atNs
      report({ type: 'sample', sample: this.sampleOf(node, now, boot, atNs, usage) })
    }
    child.on('change', () => publish(this.statusUnderFault(node.id), clock.nowNs()))
    while (!isOver()) {
      const askedNs = clock.nowNs()
      const status = await this.statusOf(node)
      publish(this.statusUnderFault(node.id) ?? status, askedNs)
      await delay(isLeaderless ? settings.reportEveryMs : STATUS_EVERY_MS)
    }
  }

  /** Resolves when a node passes all checks of `ready` and is prepared, or has ended. */
  private async untilChecked(id: string, child: WatchedNode): Promise<void> {
    if (child.container) await once(child, 'start')
    const unmetReady = readinessOf(this.nodes.contextOf(id), id, child.output)
    const unmetCondition = async () => (await unmetReady()) ?? (await child.unmetCheck?.()) ?? null
    for (let unmet; !child.isEnding && (unmet = await unmetCondition()) !== null;) {
      this.unmet.set(id, unmet)
      await delay(STATUS_EVERY_MS)
    }
    await child.prepare?.((doing) => this.unmet.set(id, doing))
    this.unmet.delete(id)
  }

  /**
   * A node can't report its role while a fault holds the process that answers `status`. A leader keeps the role as long
   * as its clients' process runs and no other node leads: Valkey goes on without its Sentinel. Without that
   * process it has no role, whatever the others report: Patroni needs seconds to notice that PostgreSQL is dead.
   *
   * @returns null unless the node has lost its role in this way
   */
  private statusUnderFault(id: string): Status | null {
    const { status, client } = this.nodes.contextOf(id).description
    const known = this.statuses.get(id)
    const parts = [...this.cluster.runnerOf(id).parts.values()]
    const held = parts.flatMap(({ state, ports }) => (state === 'running' ? [] : ports))
    if (!status || !known) return null
    const isDead = parts.some(({ state, ports }) => state === 'down' && ports.includes(client.port))
    if (!isDead && !held.includes(status.ask.port)) return null
    const isReplaced =
      known.role === 'leader' &&
      [...this.statuses].some(([other, { role, term }]) => other !== id && role === 'leader' && term >= known.term)
    return isReplaced || held.includes(client.port) ? { role: 'running', term: known.term } : null
  }

  /**
   * Where no node leads, a node runs as long as its processes do: `ready` may check dependencies, so it is only asked at
   * the start.
   * @returns null without an answer. After one that matches no pattern, the node runs without a known role
   */
  private async statusOf({ id, state }: NodeProcess): Promise<Status | null> {
    const context = this.nodes.contextOf(id)
    const { status } = context.description
    if (status === null) return state === 'paused' ? null : { role: 'running', term: 0 }
    const matches = (pattern: string, text: string): boolean => patternFor(pattern, context, id).test(text)
    const { text, why } = await askNode(
      status.ask,
      context,
      id,
      {},
      (part) => matches(status.leader, part) || matches(status.follower, part),
      ANSWER_WITHIN_MS,
    )
    const role = matches(status.leader, text) ? 'leader' : matches(status.follower, text) ? 'follower' : 'running'
    if (text === '' || (role === 'running' && why !== null)) return null
    if (status.term === null) {
      const hasRival = [...this.statuses].some(([other, known]) => other !== id && known.role === 'leader')
      return { role, term: this.terms.of(id, role, hasRival) }
    }
    const known = this.statuses.get(id)?.term ?? 0 // some answers have no term, for example while a node starts
    return { role, term: Number(patternFor(status.term, context, id).exec(text)?.[1] ?? known) }
  }

  /** the node that leads in the newest term */
  private leader(): string | null {
    const leaders = [...this.statuses]
      .filter(([, { role }]) => role === 'leader')
      .toSorted(([, a], [, b]) => b.term - a.term)
    return leaders[0]?.[0] ?? null
  }

  /** The processes of a service that the lab didn't start are unknown, so there is nothing to sample. */
  private usageOf(id: string, child: WatchedNode): Usage | null {
    return child.pid === undefined ? (child.takeUsage?.() ?? null) : this.nodes.usageOf(id)
  }

  /** The system reports neither its log nor its disk, so the sample has only what is seen from outside. */
  private sampleOf(
    { id }: NodeProcess,
    status: Status & { leader: string | null },
    boot: string,
    atNs: number,
    { cpuMs, rssBytes }: Usage,
  ): NodeSample {
    const known = status.role === 'running' && status.term === 0 ? { role: status.role } : status
    return { atNs, node: id, boot, ...known, cpuMs, rssBytes, links: this.nodes.linksOf(id) }
  }
}
