/**
 * Observers of operator actions. They read from the nodes' reports which node leads, which are members, and how far
 * snapshots go.
 */
import { addedReplicas, type operatorFaults } from '@shared/plan/faults/operator'
import { raftWith } from '../cluster/node-process'
import type { FaultObserver, Observation, ObserversOf } from './fault'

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
    return `${leader.id} took over within ${tookMs.toFixed(0)} ms (election timeout ${electionTimeoutMs[0]} ms)`
  }),

  snapshot: permanent(5_000, ({ cluster, drawn, requestedNs }) => {
    const taken = drawn.nodes.map((id) => ({ id, snapshot: cluster.node(id).snapshot }))
    if (!taken.every((node) => node.snapshot !== null && node.snapshot.atNs >= requestedNs)) return null
    return taken.map((node) => `${node.id}: up to entry ${node.snapshot!.index}`).join(', ')
  }),

  /** The request is acknowledged when the target has finished. */
  defragment: permanent(
    2_000,
    ({ drawn, requestedNs, acknowledgedNs }) =>
      `${drawn.nodes.join(', ')} defragmented the database within ${((acknowledgedNs - requestedNs) / 1e6).toFixed(0)} ms`,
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
    return areSet
      ? `${nodes.join(', ')}: election timeout of ${raftWith(cluster.settings.raft, times).electionTimeoutMs.join('–')} ms`
      : null
  }),

  'force-members': permanent(30_000, ({ cluster, drawn: { nodes } }) => {
    const { members } = cluster
    const leader = cluster.leader()
    if (!leader || !nodes.includes(leader.id) || members.voters.length !== nodes.length) return null
    return nodes.every((id) => members.voters.includes(id)) ? `${votersNow(members)}; ${leader.id} leads` : null
  }),

  scale: {
    withinMs: () => REPLICAS_WITHIN_MS,
    isThere({ cluster, values: { to } }) {
      const added = addedReplicas(to, cluster.settings.nodes).map((id) => cluster.node(id))
      if (!added.every(({ state }) => state === 'running')) return null
      const slowestMs = Math.max(
        ...added
          .flatMap(({ lives }) => lives.list.slice(-1))
          .map(({ startedNs, readyNs }) => (readyNs! - startedNs) / 1e6),
      )
      return `${added.map(({ id }) => id).join(', ')} ready, the last one ${slowestMs.toFixed(0)} ms after its start`
    },
    isGone({ cluster, values: { to } }) {
      const added = addedReplicas(to, cluster.settings.nodes)
      return added.every((id) => cluster.node(id).state === 'down') ? `${added.join(', ')} stopped` : null
    },
  },
}

/** Observes an action that is not undone, so that there is no end to wait for. */
function permanent<V>(withinMs: number, isThere: FaultObserver<V>['isThere']): FaultObserver<V> {
  return { withinMs: () => withinMs, isThere, isGone: () => 'stays in effect' }
}

const votersNow = ({ voters }: Observation['cluster']['members']): string => `voters: ${voters.join(', ')}`
