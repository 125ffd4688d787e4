/**
 * Observers of operator actions. They read from the nodes' reports which node leads, which are members, and how far
 * snapshots go.
 */
import { message } from '@shared/languages/message'
import { addedReplicas, type operatorFaults, replicasAmong } from '@shared/plan/faults/operator'
import { raftWith } from '../cluster/node-process'
import type { FaultObserver, FaultObservation, ObserversOf } from './fault'

const { operator: say } = message.effects

/** A new node first catches up as a learner, and a membership change can take a minute. */
const MEMBERS_WITHIN_MS = 150_000

/** The longest `readyWithin` of a description. */
const REPLICAS_WITHIN_MS = 600_000

export const operatorObservers: ObserversOf<typeof operatorFaults> = {
  transfer: permanent(2_000, ({ cluster, drawn, requestedNs, acknowledgedNs }) => {
    const leader = cluster.leader()
    if (!leader || leader.id === drawn.nodes[0]) return null
    const tookMs = (acknowledgedNs - requestedNs) / 1e6
    const { electionTimeoutMs } = cluster.settings.raft
    return say.tookOver(leader.id, tookMs, electionTimeoutMs[0])
  }),

  snapshot: permanent(5_000, ({ cluster, drawn, requestedNs }) => {
    const taken = drawn.nodes.map((id) => ({ id, snapshot: cluster.node(id).snapshot }))
    if (!taken.every((node) => node.snapshot !== null && node.snapshot.atNs >= requestedNs)) return null
    return message.grammar.series(taken.map(({ id, snapshot }) => say.snapshot(id, snapshot!.index)))
  }),

  /** The request is acknowledged when the target has finished. */
  defragment: permanent(2_000, ({ drawn, requestedNs, acknowledgedNs }) =>
    say.defragmented(drawn.nodes, (acknowledgedNs - requestedNs) / 1e6),
  ),

  'add-node': permanent(MEMBERS_WITHIN_MS, ({ cluster: { members }, drawn: { nodes }, values: { learner } }) => {
    const among = learner ? members.learners : members.voters
    return nodes.every((id) => among.includes(id)) ? votersNow(members) : null
  }),

  'remove-node': permanent(MEMBERS_WITHIN_MS, ({ cluster: { members }, drawn: { nodes } }) =>
    nodes.some((id) => members.has(id)) ? null : votersNow(members),
  ),

  'replace-node': permanent(MEMBERS_WITHIN_MS, ({ cluster: { members }, drawn: { nodes }, values }) => {
    return members.voters.includes(values.with) && !members.has(nodes[0] ?? '') ? votersNow(members) : null
  }),

  timeouts: permanent(MEMBERS_WITHIN_MS, ({ cluster, drawn: { nodes }, values: { times } }) => {
    const areSet = nodes.every((id) => cluster.node(id).state === 'running' && cluster.node(id).timeouts === times)
    return areSet ? say.timeouts(nodes, raftWith(cluster.settings.raft, times).electionTimeoutMs) : null
  }),

  'force-members': permanent(30_000, ({ cluster, drawn: { nodes } }) => {
    const { members } = cluster
    const leader = cluster.leader()
    if (!leader || !nodes.includes(leader.id) || members.voters.length !== nodes.length) return null
    return nodes.every((id) => members.voters.includes(id)) ? say.voters(members.voters, leader.id) : null
  }),

  scale: {
    withinMs: () => REPLICAS_WITHIN_MS,
    isThere({ cluster, drawn, values: { to } }) {
      const added = addedReplicas(to, replicasAmong(cluster.settings.nodes, drawn.nodes)).map((id) => cluster.node(id))
      if (!added.every(({ state }) => state === 'running')) return null
      const slowestMs = Math.max(
        ...added
          .flatMap(({ lives }) => lives.list.slice(-1))
          .map(({ startedNs, readyNs }) => (readyNs! - startedNs) / 1e6),
      )
      return say.added(
        added.map(({ id }) => id),
        slowestMs,
      )
    },
    isGone({ cluster, drawn, values: { to } }) {
      const added = addedReplicas(to, replicasAmong(cluster.settings.nodes, drawn.nodes))
      return added.every((id) => cluster.node(id).state === 'down')
        ? message.effects.process.stopped(message.grammar.series(added))
        : null
    },
  },
}

/** Observes an action that is not undone, so that there is no end to wait for. */
function permanent<V>(withinMs: number, isThere: FaultObserver<V>['isThere']): FaultObserver<V> {
  return { withinMs: () => withinMs, isThere, isGone: () => say.permanent }
}

const votersNow = ({ voters }: FaultObservation['cluster']['members']) => say.voters(voters, null)
