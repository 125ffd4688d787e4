/** The members of an etcd cluster: their names, and an operator's changes through etcd's own API. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { AdminBody } from '@shared/plan/faults/operator'
import { votersOf } from '@shared/plan/targets/outage'
import { innerOf, type RunEvent } from '@shared/run/records/event'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext, OperatorAnswer } from '../../cluster/system'
import { askGateway, type GatewayAnswer } from './gateway'

const LIST_EVERY_MS = 1_000
const ANSWER_WITHIN_MS = 3_000
/** A backup reads the whole database, and defragmenting writes a new one. */
const MAINTENANCE_WITHIN_MS = 60_000

type OperatorEvent = Extract<RunEvent, { kind: 'membership' | 'snapshot' }>

interface Listed {
  ID: string
  peerURLs: string[]
  isLearner?: boolean
}

export class EtcdMembership {
  /** etcd's id of a member → id of the node */
  private readonly names = new Map<string, string>()
  private voters: readonly string[]
  private learners: readonly string[] = []
  private readonly timer: NodeJS.Timeout

  constructor(
    private readonly cluster: ClusterContext,
    private readonly onEvent: (event: OperatorEvent) => void,
  ) {
    this.voters = votersOf(cluster.settings.nodes)
    this.timer = setInterval(() => void this.list(), LIST_EVERY_MS)
  }

  close(): void {
    clearInterval(this.timer)
  }

  memberName(memberId: string): string | null {
    return this.names.get(memberId) ?? null
  }

  learn(memberId: string, node: string): void {
    this.names.set(memberId, node)
  }

  /** Whether the cluster exists already, so that a new member has to join it. */
  get isBootstrapped(): boolean {
    return this.cluster.nodes.some(({ lives }) => lives.list.some(({ readyNs }) => readyNs !== null))
  }

  /** The peer URL of a node, the same for everyone who dials it. */
  urlOf(id: string): string {
    const { mesh, settings } = this.cluster
    const { peer } = mesh.nodes.find((node) => node.id === id)!
    return settings.direct ? `http://127.0.0.1:${peer}` : `https://LOCALHOST:${peer}`
  }

  /** @param joining the node that starts; it belongs to the list even if it was added a moment ago */
  initialCluster(joining: string): string {
    const ids = [...new Set([...this.voters, ...this.learners, joining])]
    return ids.map((id) => `${id}=${this.urlOf(id)}`).join(',')
  }

  /** Never rejects. */
  async operate(node: NodeProcess, request: AdminBody): Promise<OperatorAnswer> {
    if (request.verb === 'snapshot') return this.backUp(node)
    if (request.verb === 'defragment')
      return operatorAnswer(node, await askGateway(node.http, '/v3/maintenance/defragment', {}, MAINTENANCE_WITHIN_MS))
    const { path, body } = request.verb === 'transfer' ? this.transfer(node, request.to) : this.change(request)
    const answer = await askGateway(node.http, path, body, ANSWER_WITHIN_MS)
    await this.list()
    return operatorAnswer(node, answer)
  }

  private transfer(leader: NodeProcess, to: string | null): { path: string; body: object } {
    const others = this.cluster.nodes.filter(
      ({ id, hasVote, state }) => id !== leader.id && hasVote && state === 'running',
    )
    const target =
      to ??
      others.toSorted((a, b) => (innerOf(b.sample)?.commit ?? 0) - (innerOf(a.sample)?.commit ?? 0))[0]?.id ??
      leader.id
    return { path: '/v3/maintenance/transfer-leadership', body: { targetID: this.idOf(target) } }
  }

  private change(request: Extract<AdminBody, { verb: 'members' }>): { path: string; body: object } {
    if ('remove' in request) return { path: '/v3/cluster/member/remove', body: { ID: this.idOf(request.remove) } }
    if ('promote' in request) return { path: '/v3/cluster/member/promote', body: { ID: this.idOf(request.promote) } }
    // A member that was removed can't return with its old data.
    rmSync(join(this.cluster.lab.nodesDir, request.add), { recursive: true, force: true })
    return { path: '/v3/cluster/member/add', body: { peerURLs: [this.urlOf(request.add)], isLearner: request.learner } }
  }

  private idOf(node: string): string {
    return [...this.names].findLast(([, name]) => name === node)?.[0] ?? '0'
  }

  /** Reads a backup of the member's database, like `etcdctl snapshot save`, and discards it. */
  private async backUp(node: NodeProcess): Promise<OperatorAnswer> {
    try {
      const response = await fetch(`http://127.0.0.1:${node.http}/v3/maintenance/snapshot`, {
        method: 'POST',
        body: '{}',
        signal: AbortSignal.timeout(MAINTENANCE_WITHIN_MS),
      })
      for await (const _ of response.body ?? []) continue
      if (!response.ok)
        return { kind: 'declined', why: message.processes.operator.answeredStatus(node.id, response.status) }
      this.onEvent({
        atNs: this.cluster.clock.nowNs(),
        kind: 'snapshot',
        node: node.id,
        index: innerOf(node.sample)?.commit ?? 0,
        what: 'full',
      })
      return { kind: 'done' }
    } catch (error) {
      return { kind: 'busy', why: message.processes.operator.noAnswer(node.id, messageOf(error)) }
    }
  }

  /** Asks the leader for the members, or any running node without one, and reports a change for each node that runs. */
  private async list(): Promise<void> {
    const running = this.cluster.nodes.filter(({ state }) => state === 'running')
    const node = running.find(({ role }) => role === 'leader') ?? running[0]
    if (!node) return
    const answer = await askGateway(node.http, '/v3/cluster/member/list', {}, ANSWER_WITHIN_MS)
    if (!answer.ok) return
    const members = (answer.body['members'] as Listed[]).flatMap(({ ID, peerURLs, isLearner = false }) => {
      const id = this.cluster.nodes.find((one) => peerURLs.includes(this.urlOf(one.id)))?.id
      return id === undefined ? [] : [{ ID, id, isLearner }]
    })
    for (const { ID, id } of members) this.names.set(ID, id)
    const voters = members
      .filter(({ isLearner }) => !isLearner)
      .map(({ id }) => id)
      .toSorted()
    const learners = members
      .filter(({ isLearner }) => isLearner)
      .map(({ id }) => id)
      .toSorted()
    if (`${voters}` === `${this.voters.toSorted()}` && `${learners}` === `${this.learners}`) return
    Object.assign(this, { voters, learners })
    const known = this.cluster.nodes.filter(({ state }) => state !== 'down')
    const term = Math.max(...known.map((one) => one.term))
    const index = Math.max(...known.map(({ sample }) => innerOf(sample)?.commit ?? 0))
    const change = { atNs: this.cluster.clock.nowNs(), kind: 'membership', term, index, voters, learners } as const
    const stage = learners.length > 0 ? 'learner' : 'final'
    for (const { id } of known) this.onEvent({ ...change, node: id, stage, outgoing: [] })
  }
}

function operatorAnswer({ id, leader }: NodeProcess, answer: GatewayAnswer): OperatorAnswer {
  if (answer.ok) return { kind: 'done' }
  const why =
    answer.status === 0
      ? message.processes.operator.noAnswer(id, answer.why)
      : message.processes.operator.answered(id, answer.status, answer.why)
  if (/not leader/.test(String(answer.why))) return { kind: 'not-leader', why, leader }
  const isBusy =
    answer.status === 0 ||
    answer.status === 503 ||
    answer.status === 504 ||
    /in sync with leader|unhealthy cluster/.test(String(answer.why))
  return { kind: isBusy ? 'busy' : 'declined', why }
}
