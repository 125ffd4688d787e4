/** Faultline's own Raft nodes (`src-main/raft/node`): one Node.js process each, which reports over its IPC channel. */
import type { ChildProcess } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Text, unpacked } from '@shared/languages/text'
import type { AdminBody } from '@shared/plan/faults/operator'
import type { PlanNode } from '@shared/plan/plan'
import { learnersOf, votersOf } from '@shared/plan/targets/outage'
import type { RaftSettings } from '@shared/raft'
import type { Failpoint } from '@shared/plan/faults/failpoint'
import { jsonOf } from '@shared/text'
import { NODE_CONFIG_ENV, NODE_V8_FLAGS, type NodeConfig, type NodeReport } from '../../raft/node/protocol'
import { dialPort } from '../../cluster/mesh'
import { type NodeProcess, raftWith } from '../../cluster/node-process'
import { httpReadiness } from '../../cluster/readiness'
import { processRunner } from '../../cluster/runner'
import type { ClusterContext, Failpoints, OperatorAnswer, SystemFactory } from '../../cluster/system'
import { ask } from '../../lab/processes/http'
import { order, tell } from '../../lab/processes/processes'

export const faultlineSystem: SystemFactory = (cluster) => ({
  extraPorts: 0,
  isSlowToShutDown: false,
  readiness: httpReadiness('/healthz'),
  clients: { node: null },
  open: async () => undefined,
  createRunner: (node) =>
    processRunner(
      () => launch(node, cluster),
      (child) => tell(child, { type: 'stop' }),
    ),
  watch: (_, child, report) => child.on('message', (received) => report(unpacked(received as NodeReport))),
  close: async () => [],
  operators: { operate: (node, request) => operate(node, request, cluster.lab.token) },
  failpoints: new FailpointOrders(
    () => cluster.clock.nowNs(),
    (text) => cluster.note('info', text),
  ),
})

function launch(node: NodeProcess, cluster: ClusterContext): ChildProcess {
  const config = nodeConfig(node, cluster)
  mkdirSync(config.dir, { recursive: true })
  return cluster.lab.launch('node', node.id, { [NODE_CONFIG_ENV]: config }, NODE_V8_FLAGS)
}

const ANSWER_WITHIN_MS = 3_000

/** Sends the request to the node's admin API. */
async function operate(node: NodeProcess, request: AdminBody, token: string): Promise<OperatorAnswer> {
  const body = JSON.stringify(await orderOf(node, request))
  const {
    status,
    text,
    why: silence = '',
  } = await ask(node.http, `/admin/${request.verb}`, ANSWER_WITHIN_MS, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}` },
    body,
  })
  if (status === 0) return { kind: 'busy', why: message.processes.operator.noAnswer(node.id, silence) }
  if (status === 200) return { kind: 'done' }
  const answer = unpacked(jsonOf(text) ?? {}) as { error?: string; text?: Text; leader?: string | null }
  const { error = '', leader = null } = answer
  const why = message.processes.operator.answered(node.id, status, answer.text ?? error)
  if (status === 421) return { kind: 'not-leader', why, leader }
  const isBusy = status === 503 || (status === 409 && /in progress/.test(error))
  return { kind: isBusy ? 'busy' : 'declined', why }
}

/** Adds the new leader to a transfer if the plan doesn't name one: the voter with most of the leader's log. */
async function orderOf(node: NodeProcess, { verb, ...order }: AdminBody): Promise<object> {
  if (verb !== 'transfer' || ('to' in order && order.to !== null)) return order
  const status = (jsonOf((await ask(node.http, '/status', ANSWER_WITHIN_MS)).text) ?? {}) as {
    voters?: string[]
    peers?: Record<string, { match: number | null }>
  }
  const matchOf = (id: string): number => status.peers?.[id]?.match ?? -1
  const others = (status.voters ?? [])
    .filter((id) => id !== node.id)
    .toSorted((a, b) => matchOf(b) - matchOf(a) || (a < b ? -1 : 1))
  return { to: others[0] ?? node.id }
}

/** Sets and clears failpoints in node processes. */
class FailpointOrders implements Failpoints {
  /** @param onUnconfirmed called if a node that was suspended doesn't confirm the order later */
  constructor(
    private readonly nowNs: () => number,
    private readonly onUnconfirmed: (why: Text) => void,
  ) {}

  /**
   * Sets the failpoint of a fault, or clears it with null. A node that is down gets it at its next start. A suspended
   * node gets it when it resumes, and this does not wait for that.
   * @throws FaultlineError `instrument` if the node doesn't confirm it
   */
  async set(node: NodeProcess, fault: string, failpoint: Failpoint | null): Promise<void> {
    if (failpoint) {
      node.failpoints.set(fault, failpoint)
      node.failpointTimes.push({ fault, failpoint, setNs: this.nowNs(), endedNs: Infinity })
    }
    try {
      await this.setInProcess(node, fault, failpoint)
    } finally {
      // Not earlier: until it is confirmed, the failpoint can still end the process, and that exit is expected.
      if (!failpoint) this.ended(node, fault)
    }
  }

  private ended(node: NodeProcess, fault: string): void {
    node.failpoints.delete(fault)
    for (const time of node.failpointTimes)
      if (time.fault === fault) time.endedNs = Math.min(time.endedNs, this.nowNs())
  }

  private async setInProcess(node: NodeProcess, fault: string, failpoint: Failpoint | null): Promise<void> {
    const { child, state } = node
    if (!child || state === 'down') return
    const done = order(
      child,
      { type: 'failpoint', id: fault, failpoint },
      message.grammar.labelled(
        node.id,
        failpoint ? message.processes.operator.setFailpoint(failpoint.kind) : message.processes.operator.clearFailpoint,
      ),
    )
    if (state === 'paused') return void done.catch((error: unknown) => this.onUnconfirmed(errorText(error)))
    try {
      await done
    } catch (error) {
      if (node.child === child) throw error
      return this.setInProcess(node, fault, failpoint) // the process was replaced meanwhile, and the new one may have started without this change
    }
  }
}

/** Builds the configuration that a node's process gets at its start. */
export function nodeConfig(
  { id, http, peer: peerPort, failpoints, forced, timeouts, isNew }: NodeProcess,
  { lab, clock, mesh, settings, nodes }: ClusterContext,
): NodeConfig {
  // Former members outside the forced membership can come back as the old cluster: the node must not talk to them.
  const excluded = forced
    ? nodes.filter((node) => !forced.voters.includes(node.id) && node.lives.list.length > 0).map((node) => node.id)
    : []
  // A node without data must not count itself among the first voters: it would vote without knowing how it voted
  // before.
  const founders = settings.nodes.filter((node) => !isNew || node.id !== id)
  const peers = mesh.nodes.filter((peer) => peer.id !== id && !excluded.includes(peer.id))
  return {
    id,
    dir: join(lab.nodesDir, id),
    token: lab.token,
    originNs: clock.originNs,
    httpPort: http,
    peerPort,
    peers: peers.map((peer) => ({ id: peer.id, port: dialPort(mesh, id, peer) })),
    ...(forced
      ? { voters: forced.voters, learners: [], forced }
      : { voters: votersOf(founders), learners: learnersOf(founders) }),
    raft: nodeRaft({ ...settings, raft: raftWith(settings.raft, timeouts) }, id),
    sampleEveryMs: settings.reportEveryMs,
    ...(failpoints.size > 0 ? { failpoints: Object.fromEntries(failpoints) } : {}),
    ...(settings.limitsMs ? { limitsMs: settings.limitsMs } : {}),
    ...(settings.traces ? { traces: true } : {}),
  }
}

/** Returns the plan's Raft settings for one node. */
export function nodeRaft(
  { raft, nodes }: { raft: RaftSettings; nodes: readonly PlanNode[] },
  id: string,
): NodeConfig['raft'] {
  return { ...raft, ...prioritiesOf(nodes, id) }
}

/** Returns nothing if all voters have the same priority. Without priorities, a leader never looks for a better one. */
function prioritiesOf(nodes: readonly PlanNode[], id: string): Pick<NodeConfig['raft'], 'priority' | 'peerPriorities'> {
  const voters = nodes.filter((node) => !node.learner)
  const own = voters.find((node) => node.id === id)
  if (own === undefined || voters.every((node) => node.priority === own.priority)) return {}
  const peerPriorities = Object.fromEntries(
    voters.filter((node) => node !== own).map((node) => [node.id, node.priority]),
  )
  return { priority: own.priority, peerPriorities }
}
