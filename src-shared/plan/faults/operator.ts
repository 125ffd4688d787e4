/**
 * Actions of an operator: leadership transfers, snapshots and changes of the membership. They stay in effect when the
 * fault ends.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { PlanNode } from '../plan'
import { factor, flag, integer, optional, text } from '../../yaml/field'
import { nearestNode } from '../../yaml/nearest'
import type { AwaitedState, Call } from '../schedule'
import { followerNumber } from '../targets/roles'
import { type Conflict, faultsWith, type FaultContext } from './fault'
import { restartInTurn, startEmpty, startNode, startWithTimeouts, stopNode } from './node-calls'

/**
 * Time for each node to restart while election timeouts change. A cluster that needs longer ones may have no leader to
 * catch up with.
 */
const RESTART_MS = 2_000

const forceParameter = flag({ help: message.faultHelp.force, initial: false })

/** A cluster has at most nine nodes. */
const REPLICAS_MAX = 9

/** Returns the replicas that run while the system is scaled to `to`, but not before. */
export const addedReplicas = (to: number, nodes: readonly PlanNode[]): string[] =>
  nodes
    .filter(({ support }) => !support)
    .slice(0, to)
    .flatMap(({ id, spare }) => (spare ? [id] : []))

/** Returns the nodes that `scale` counts: the replicas of its service, or all nodes if it names none. */
export const replicasAmong = (nodes: readonly PlanNode[], ofService: readonly string[]): readonly PlanNode[] =>
  ofService.length === 0
    ? nodes
    : nodes.flatMap((node) => (ofService.includes(node.id) ? { ...node, support: false } : []))

const define = faultsWith({ family: 'operator', isRemedy: true, needs: ['operators'] })

export const operatorFaults = {
  transfer: define({
    help: message.faultHelp.transfer.help,
    everyday: message.faultHelp.transfer.everyday,
    caution: message.faultHelp.transfer.caution,
    alsoCalled: [
      'transfer-leadership',
      'move-leader',
      'leadership',
      'step-down',
      'stepdown',
      'failover',
      'switchover',
      'failover-db-cluster',
    ],
    parameters: {
      to: optional(nodeOrFollower(message.faultHelp.transfer.to)),
    },
    misfit: ({ to }, nodes) => (to === null || followerNumber(to) >= 0 ? null : unknownNode('to', to, nodes)),
    calls: ({ drawn, values: { to } }) => ({
      calls: drawn.nodes
        .slice(0, 1)
        .map((node) => admin(node, { verb: 'transfer', to: to === null ? null : (drawn.roles[to] ?? to) })),
      undo: [],
    }),
  }),

  snapshot: define({
    help: message.faultHelp.snapshot.help,
    everyday: message.faultHelp.snapshot.everyday,
    caution: message.faultHelp.permanent,
    alsoCalled: ['compact', 'compaction', 'snapshot-now'],
    calls: ({ drawn }) => ({ calls: drawn.nodes.map((node) => admin(node, { verb: 'snapshot' })), undo: [] }),
  }),

  defragment: define({
    help: message.faultHelp.defragment.help,
    everyday: message.faultHelp.defragment.everyday,
    caution: message.faultHelp.defragment.caution,
    needs: ['maintenance'],
    alsoCalled: ['defrag', 'vacuum'],
    calls: ({ drawn }) => ({ calls: drawn.nodes.map((node) => admin(node, { verb: 'defragment' })), undo: [] }),
  }),

  'add-node': define({
    help: message.faultHelp.addNode.help,
    everyday: message.faultHelp.addNode.everyday,
    caution: message.faultHelp.addNode.caution,
    alsoCalled: ['add', 'join', 'members', 'scale-up', 'add-member', 'add-voter'],
    parameters: {
      learner: flag({ help: message.faultHelp.addNode.learner, initial: false }),
      force: flag({ help: message.faultHelp.addNode.force, initial: false }),
      start: flag({ help: message.faultHelp.addNode.start, initial: true }),
    },
    // Adding a voter by force before it runs is the only membership change that can cost the majority.
    causeWith: ({ force }) => (force === 'true' ? 'membership' : null),
    conflict: ({ learner, force }) =>
      learner && force
        ? {
            parameter: 'force',
            message: message.faultHelp.addNode.forcedLearner,
            suggestion: 'force: false',
          }
        : null,
    membersChange: ({ learner }, nodes) => ({
      kind: 'change',
      joins: nodes,
      withVote: !learner,
      leaves: [],
      named: 'target',
    }),
    calls(context) {
      const { learner, force, start } = context.values
      return {
        calls: context.drawn.nodes.flatMap((node) => addition(context, node, { learner, force, atOnce: force }, start)),
        undo: [],
      }
    },
  }),

  'remove-node': define({
    help: message.faultHelp.removeNode.help,
    everyday: message.faultHelp.removeNode.everyday,
    caution: message.faultHelp.removeNode.caution,
    alsoCalled: ['remove', 'leave', 'scale-down', 'remove-member', 'decommission', 'evict', 'drain'],
    parameters: { force: forceParameter },
    membersChange: (_values, nodes) => ({ kind: 'change', joins: [], withVote: true, leaves: nodes, named: 'target' }),
    calls(context) {
      const { force } = context.values
      const calls = context.drawn.nodes.flatMap((node) => [
        adminOfLeader(context, { verb: 'members', remove: node, force }),
        awaitState(node, 'outside'),
        stopNode(node),
      ])
      return { calls, undo: [] }
    },
  }),

  'replace-node': define({
    help: message.faultHelp.replaceNode.help,
    everyday: message.faultHelp.replaceNode.everyday,
    caution: message.faultHelp.replaceNode.caution,
    alsoCalled: ['replace', 'swap', 'replace-member'],
    parameters: { with: nodeId(message.faultHelp.replaceNode.with), force: forceParameter },
    misfit: (values, nodes) => unknownNode('with', values.with, nodes),
    membersChange: (values, nodes) => ({
      kind: 'change',
      joins: [values.with],
      withVote: true,
      leaves: nodes.slice(0, 1),
      named: 'with',
    }),
    calls(context) {
      const { with: added, force } = context.values
      const removed = context.drawn.nodes[0]
      if (removed === undefined) return { calls: [], undo: [] }
      return {
        calls: [
          ...addition(context, added, { learner: false, force, atOnce: false }, true),
          adminOfLeader(context, { verb: 'members', remove: removed, force }),
          awaitState(removed, 'outside'),
          stopNode(removed),
        ],
        undo: [],
      }
    },
  }),

  timeouts: define({
    help: message.faultHelp.timeouts.help,
    everyday: message.faultHelp.timeouts.everyday,
    needs: ['raft'],
    caution: message.faultHelp.timeouts.caution,
    alsoCalled: ['timeout', 'longer-timeouts', 'election-timeout', 'raise-timeouts', 'set-timeouts'],
    parameters: {
      times: factor({ help: message.faultHelp.timeouts.times, min: 1, max: 10 }),
    },
    takesOut: () => 'nodes',
    outAtOnce: () => 1,
    revives: true,
    calls: ({ drawn: { nodes }, values: { times } }) => ({
      // It can't wait until a node has caught up: that is impossible without a leader.
      calls: restartInTurn(nodes, {
        downMs: 0,
        pauseMs: RESTART_MS,
        wait: null,
        start: (node) => startWithTimeouts(node, times),
      }),
      undo: nodes.toReversed().map(startNode),
    }),
  }),

  'force-members': define({
    help: message.faultHelp.forceMembers.help,
    everyday: message.faultHelp.forceMembers.everyday,
    needs: ['failpoints'],
    caution: message.faultHelp.forceMembers.caution,
    alsoCalled: ['force-new-cluster', 'recover-cluster', 'unsafe-recovery', 'peers.json', 'force-quorum', 'promote'],
    takesOut: () => 'nodes',
    membersChange: (_values, voters) => ({ kind: 'forced', voters }),
    calls({ id, drawn: { nodes } }) {
      const starts = nodes.map((node): Call => ({ ...startNode(node), body: { id, voters: [...nodes] } }))
      return { calls: [...nodes.map(stopNode), ...starts], undo: nodes.toReversed().map(startNode) }
    },
  }),
  /** As an autoscaler does. The replicas have ports and links from the start, so a load balancer can know them. */
  scale: define({
    help: message.faultHelp.scale.help,
    everyday: message.faultHelp.scale.everyday,
    caution: message.faultHelp.scale.caution,
    needs: ['commands'],
    alsoCalled: ['scale-out', 'scaling', 'autoscale', 'autoscaling', 'hpa', 'replicas', 'add-replicas'],
    parameters: {
      to: integer({ help: message.faultHelp.scale.to, min: 2, max: REPLICAS_MAX }),
    },
    targets: 'none',
    wholeServices({ capabilities, services }) {
      const among = services.filter(({ control, hasPeers }) => control === 'signals' && !hasPeers)
      return capabilities.includes('services') ? { among, help: message.services.plan.scaled } : null
    },
    misfit({ to }, nodes) {
      const replicas = nodes.filter(({ support }) => !support)
      const running = replicas.filter(({ spare }) => !spare).length
      if (to <= running)
        return {
          parameter: 'to',
          message: message.faultHelp.scale.runAlready(running),
          suggestion: running < REPLICAS_MAX ? String(running + 1) : null,
        }
      return to > replicas.length
        ? {
            parameter: 'to',
            message: message.faultHelp.scale.noRoom(replicas.length),
            suggestion: String(replicas.length),
          }
        : null
    },
    addsReplicas: true,
    calls({ values: { to }, nodes, drawn }) {
      const added = addedReplicas(to, replicasAmong(nodes, drawn.nodes))
      return { calls: added.map(startNode), undo: added.toReversed().map(stopNode) }
    },
  }),
}

/** The body of an `ADMIN` call. */
export type AdminBody =
  | { verb: 'transfer'; to: string | null }
  | { verb: 'snapshot' }
  | { verb: 'defragment' }
  | { verb: 'members'; add: string; learner: boolean; force: boolean; atOnce: boolean }
  | { verb: 'members'; remove: string; force: boolean }
  /** etcd only: turns a learner into a voter. Faultline's own nodes do that by themselves */
  | { verb: 'members'; promote: string }

const admin = (node: string, body: AdminBody): Call => ({ method: 'ADMIN', path: node, body })

/** Addresses the node that led when the target was drawn. The engine follows the leadership if it has moved since. */
const adminOfLeader = ({ drawn }: Pick<FaultContext, 'drawn'>, body: AdminBody): Call =>
  admin(drawn.roles.leader ?? 'leader', body)

/**
 * Adds a node to the cluster. A member of etcd can start only after it was added. To get a vote it is promoted, which
 * etcd declines until it has caught up.
 */
function addition(
  context: Pick<FaultContext, 'drawn' | 'capabilities'>,
  node: string,
  how: { learner: boolean; force: boolean; atOnce: boolean },
  isStarted: boolean,
  start = startNode,
): Call[] {
  const { learner, atOnce } = how
  const starts = isStarted ? [start(node)] : []
  const isThere = awaitState(node, learner ? 'learner' : 'voter')
  if (context.capabilities.includes('self-promotion'))
    return [...starts, adminOfLeader(context, { verb: 'members', add: node, ...how }), isThere]
  const joins = adminOfLeader(context, { verb: 'members', add: node, ...how, learner: !atOnce })
  const promotes = learner || atOnce ? [] : [adminOfLeader(context, { verb: 'members', promote: node })]
  return [joins, ...starts, ...promotes, isThere]
}

/**
 * Replaces nodes that lost their data, one after another. A voter must not simply return without it: it would have
 * forgotten its vote and the entries that it has acknowledged, and the cluster could lose them. So it leaves, and joins
 * as a new node, which first catches up. A described system has no operations for that: its node just starts.
 */
export function replaceInTurn(context: Pick<FaultContext, 'drawn' | 'capabilities'>): Call[] {
  if (!context.capabilities.includes('operators')) return context.drawn.nodes.map(startEmpty)
  const how = { learner: false, force: false, atOnce: false }
  return context.drawn.nodes.flatMap((node) => [
    adminOfLeader(context, { verb: 'members', remove: node, force: false }),
    awaitState(node, 'outside'),
    ...addition(context, node, how, true, startEmpty),
  ])
}

const awaitState = (node: string, state: AwaitedState): Call => ({ method: 'AWAIT', path: node, body: state })

/** A parameter that names a node by its id, not by a role. */
function nodeId(help: Message) {
  return text({ help, maxLength: 100, pattern: /^[A-Za-z][A-Za-z0-9_]{0,15}$/, like: message.faultHelp.nodeId })
}

/** As `nodeId`, or `follower#2`. */
function nodeOrFollower(help: Message) {
  return text({
    help,
    maxLength: 100,
    pattern: /^([A-Za-z][A-Za-z0-9_]{0,15}|follower#[1-9]\d?)$/,
    like: message.faultHelp.nodeOrFollower,
  })
}

function unknownNode(parameter: string, id: string, nodes: readonly PlanNode[]): Conflict | null {
  const ids = nodes.map((node) => node.id)
  return ids.includes(id)
    ? null
    : { parameter, message: message.planValues.target.unknownNode(id, ids), suggestion: nearestNode(id, ids) }
}
