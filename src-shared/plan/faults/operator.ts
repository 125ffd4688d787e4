/**
 * Actions of an operator: leadership transfers, snapshots and changes of the membership. They stay in effect when the
 * fault ends.
 */
import type { Text } from '../../languages/text'
import { factor, flag, integer, optional, text } from '../field'
import { nearestNode } from '../nearest'
import type { PlanNode } from '../plan'
import { placeOf } from '../roles'
import type { AwaitedState, Call } from '../schedule'
import { type Conflict, faultsWith, type Scene } from './fault'
import { restartInTurn, startEmpty, startNode, startWithTimeouts, stopNode } from './node-calls'

const PERMANENT = 'Not undone when the fault ends; its duration is a time limit'

/**
 * Time for each node to restart while election timeouts change. A cluster that needs longer ones may have no leader to
 * catch up with.
 */
const RESTART_MS = 2_000

const forceParameter = flag({ help: 'proceed even if no majority of the voters responds afterwards', initial: false })

/** A cluster has at most nine nodes. */
const REPLICAS_MAX = 9

/** Returns the replicas that run while the system is scaled to `to`, but not before. */
export const addedReplicas = (to: number, nodes: readonly PlanNode[]): string[] =>
  nodes
    .filter(({ support }) => !support)
    .slice(0, to)
    .flatMap(({ id, spare }) => (spare ? [id] : []))

const define = faultsWith({ family: 'operator', isRemedy: true })

export const operatorFaults = {
  transfer: define({
    help: 'transfers the leadership; targets other than the leader forward the request',
    everyday: ['another leader', 'planned failover'],
    caution: `The cluster can decline, e.g. if the new leader is down or lags for an election timeout. ${PERMANENT}`,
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
      to: optional(
        nodeOrFollower(
          'the new leader, as n3 or follower#1; default: the voter with the longest log, then the first by id',
        ),
      ),
    },
    misfit: ({ to }, nodes) => (to === null || placeOf(to) >= 0 ? null : unknownNode('to', to, nodes)),
    calls: ({ drawn, values: { to } }) => ({
      calls: drawn.nodes
        .slice(0, 1)
        .map((node) => admin(node, { verb: 'transfer', to: to === null ? null : (drawn.roles[to] ?? to) })),
      undo: [],
    }),
  }),

  snapshot: define({
    help: 'makes the target take a snapshot and truncate its log, unless nothing was applied since the last one',
    everyday: ['back up', 'shorten the log'],
    caution: PERMANENT,
    alsoCalled: ['compact', 'compaction', 'snapshot-now'],
    calls: ({ drawn }) => ({ calls: drawn.nodes.map((node) => admin(node, { verb: 'snapshot' })), undo: [] }),
  }),

  defragment: define({
    help: 'defragments the database of the target; it answers no client meanwhile',
    everyday: ['compact the database'],
    caution: `Only with system: etcd. ${PERMANENT}`,
    onlyOn: 'etcd',
    alsoCalled: ['defrag', 'vacuum'],
    calls: ({ drawn }) => ({ calls: drawn.nodes.map((node) => admin(node, { verb: 'defragment' })), undo: [] }),
  }),

  'add-node': define({
    help: 'starts a spare or removed node and adds it to the cluster; promotes a learner to voter',
    everyday: ['new node', 'more nodes'],
    caution: `Membership changes happen one at a time, for up to a minute each. ${PERMANENT}`,
    alsoCalled: ['add', 'join', 'members', 'scale-up', 'add-member', 'add-voter'],
    parameters: {
      learner: flag({ help: 'add it without a vote; a voter of Faultline loses its vote', initial: false }),
      force: flag({ help: 'add it as a voter at once, even if it lags or does not respond', initial: false }),
      start: flag({ help: 'start its process first', initial: true }),
    },
    conflict: ({ learner, force }) =>
      learner && force
        ? {
            parameter: 'force',
            message: 'force adds a voter, and learner: true excludes that',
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
    calls(scene) {
      const { learner, force, start } = scene.values
      return {
        calls: scene.drawn.nodes.flatMap((node) => addition(scene, node, { learner, force, atOnce: force }, start)),
        undo: [],
      }
    },
  }),

  'remove-node': define({
    help: 'removes the target from the cluster, even if it is down, and stops its process',
    everyday: ['fewer nodes', 'retire a node'],
    caution: `The last voter can't be removed. ${PERMANENT}`,
    alsoCalled: ['remove', 'leave', 'scale-down', 'remove-member', 'decommission', 'evict', 'drain'],
    parameters: { force: forceParameter },
    membersChange: (_values, nodes) => ({ kind: 'change', joins: [], withVote: true, leaves: nodes, named: 'target' }),
    calls(scene) {
      const { force } = scene.values
      const calls = scene.drawn.nodes.flatMap((node) => [
        adminOfLeader(scene, { verb: 'members', remove: node, force }),
        awaitState(node, 'outside'),
        stopNode(node),
      ])
      return { calls, undo: [] }
    },
  }),

  'replace-node': define({
    help: 'starts a spare node, adds it as a voter, then removes the target and stops it',
    everyday: ['exchange a node'],
    caution: `The new node first receives the log or a snapshot. ${PERMANENT}`,
    alsoCalled: ['replace', 'swap', 'replace-member'],
    parameters: { with: nodeId('the new node, e.g. with: n6'), force: forceParameter },
    misfit: (values, nodes) => unknownNode('with', values.with, nodes),
    membersChange: (values, nodes) => ({
      kind: 'change',
      joins: [values.with],
      withVote: true,
      leaves: nodes.slice(0, 1),
      named: 'with',
    }),
    calls(scene) {
      const { with: added, force } = scene.values
      const removed = scene.drawn.nodes[0]
      if (removed === undefined) return { calls: [], undo: [] }
      return {
        calls: [
          ...addition(scene, added, { learner: false, force, atOnce: false }, true),
          adminOfLeader(scene, { verb: 'members', remove: removed, force }),
          awaitState(removed, 'outside'),
          stopNode(removed),
        ],
        undo: [],
      }
    },
  }),

  timeouts: define({
    help: 'restarts the target nodes one after another with a longer election timeout',
    everyday: ['patient elections'],
    caution: `It does not wait for them to catch up. ${PERMANENT}`,
    alsoCalled: ['timeout', 'longer-timeouts', 'election-timeout', 'raise-timeouts', 'set-timeouts'],
    parameters: {
      times: factor({ help: 'multiple of the planned election timeout, e.g. 3x; 1x restores it', min: 1, max: 10 }),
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
    help: 'restarts the target nodes as the only voters',
    everyday: ['disaster recovery', 'lost quorum'],
    caution:
      'Unsafe: acknowledged writes that they lack are lost, and counted in the result. Other nodes that return form a second cluster. The new membership stays when the fault ends',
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
    help: 'starts more replicas of a described system until the fault ends',
    everyday: ['autoscaling', 'more servers'],
    caution: 'A load balancer sends them requests once its health checks succeed',
    onlyOn: 'described',
    alsoCalled: ['scale-out', 'scaling', 'autoscale', 'autoscaling', 'hpa', 'replicas', 'add-replicas'],
    parameters: {
      to: integer({ help: 'number of replicas, e.g. to: 6', min: 2, max: REPLICAS_MAX }),
    },
    targets: 'none',
    misfit({ to }, nodes) {
      const replicas = nodes.filter(({ support }) => !support)
      const running = replicas.filter(({ spare }) => !spare).length
      if (to <= running)
        return {
          parameter: 'to',
          message: `the cluster starts with ${running} replicas already`,
          suggestion: running < REPLICAS_MAX ? String(running + 1) : null,
        }
      return to > replicas.length
        ? {
            parameter: 'to',
            message: `the cluster has room for ${replicas.length} replicas, because it has at most nine nodes`,
            suggestion: String(replicas.length),
          }
        : null
    },
    calls({ values: { to }, nodes }) {
      const added = addedReplicas(to, nodes)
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
const adminOfLeader = ({ drawn }: Pick<Scene, 'drawn'>, body: AdminBody): Call =>
  admin(drawn.roles.leader ?? 'leader', body)

/**
 * Adds a node to the cluster. A member of etcd can start only after it was added. To get a vote it is promoted, which
 * etcd declines until it has caught up.
 */
function addition(
  scene: Pick<Scene, 'drawn' | 'system'>,
  node: string,
  how: { learner: boolean; force: boolean; atOnce: boolean },
  isStarted: boolean,
  start = startNode,
): Call[] {
  const { learner, atOnce } = how
  const starts = isStarted ? [start(node)] : []
  const isThere = awaitState(node, learner ? 'learner' : 'voter')
  if (scene.system === 'faultline')
    return [...starts, adminOfLeader(scene, { verb: 'members', add: node, ...how }), isThere]
  const joins = adminOfLeader(scene, { verb: 'members', add: node, ...how, learner: !atOnce })
  const promotes = learner || atOnce ? [] : [adminOfLeader(scene, { verb: 'members', promote: node })]
  return [joins, ...starts, ...promotes, isThere]
}

/**
 * Replaces nodes that lost their data, one after another. A voter must not simply return without it: it would have
 * forgotten its vote and the entries that it has acknowledged, and the cluster could lose them. So it leaves, and joins
 * as a new node, which first catches up. A described system has no operations for that: its node just starts.
 */
export function replaceInTurn(scene: Pick<Scene, 'drawn' | 'system'>): Call[] {
  if (scene.system === 'described') return scene.drawn.nodes.map(startEmpty)
  const how = { learner: false, force: false, atOnce: false }
  return scene.drawn.nodes.flatMap((node) => [
    adminOfLeader(scene, { verb: 'members', remove: node, force: false }),
    awaitState(node, 'outside'),
    ...addition(scene, node, how, true, startEmpty),
  ])
}

const awaitState = (node: string, state: AwaitedState): Call => ({ method: 'AWAIT', path: node, body: state })

/** A parameter that names a node by its id, not by a role. */
function nodeId(help: Text) {
  return text({ help, maxLength: 100, pattern: /^[A-Za-z][A-Za-z0-9_]{0,15}$/, like: 'the id of a node' })
}

/** As `nodeId`, or `follower#2`. */
function nodeOrFollower(help: Text) {
  return text({
    help,
    maxLength: 100,
    pattern: /^([A-Za-z][A-Za-z0-9_]{0,15}|follower#[1-9]\d?)$/,
    like: 'the id of a node, or follower#1',
  })
}

function unknownNode(parameter: string, id: string, nodes: readonly PlanNode[]): Conflict | null {
  const ids = nodes.map((node) => node.id)
  return ids.includes(id)
    ? null
    : { parameter, message: `there is no node "${id}" (${ids.join(', ')})`, suggestion: nearestNode(id, ids) }
}
