/**
 * Reads `cluster` (system, nodes, Raft settings, permanent network delays) and `blastRadius` (how many nodes faults may
 * take out).
 */
import { message } from '../../languages/message'
import { type RaftSettings, SNAPSHOT_DEFAULTS } from '../../raft'
import { descriptionFor, isFileReference, readPlanSettings, type Systems } from '../../descriptions/in-plan'
import { readPlanEnv } from './env'
import { SHIPPED_SYSTEMS, type ShippedSystem } from '../../descriptions/shipped'
import { has } from '../capabilities'
import { jitterConflict, LATENCY_MS_MAX } from '../faults/slow-link'
import { workloadOf } from '../../workload/workload'
import { type Plan, type SystemName, SYSTEMS } from '../plan'
import { choice, duration, flag, integer, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import { formatDuration } from '../../yaml/units'
import { largestMinority, votersOf } from '../targets/outage'
import { readRaft } from './raft'
import { type Outline, readNamedServices, readOutline, readUnnamedService } from './services'

const fields = {
  system: {
    ...choice<SystemName | ShippedSystem>({
      help: message.planFields.cluster.system,
      options: [...SYSTEMS, ...SHIPPED_SYSTEMS],
      synonyms: { raft: 'faultline', own: 'faultline', builtin: 'faultline', kubernetes: 'etcd', etcd3: 'etcd' },
    }),
    initial: 'faultline' as const,
  },
  flag: text({
    help: message.planFields.cluster.etcdFlag,
    maxLength: 500,
    pattern: /^--[a-z][a-z0-9-]*(=.*)?$/,
    like: message.planFields.cluster.etcdFlagLike,
  }),
  allowQuorumLoss: { ...flag({ help: message.planFields.cluster.allowQuorumLoss }), initial: false },
}

const networkFields = {
  latency: {
    ...duration({ help: message.planFields.cluster.latency, min: 0, max: LATENCY_MS_MAX }),
    initial: 0,
  },
  jitter: {
    ...duration({
      help: message.planFields.cluster.jitter,
      min: 0,
      max: LATENCY_MS_MAX,
    }),
    initial: 0,
  },
}

export const CLUSTER_KEYS = ['nodes', 'raft', 'network', 'system', 'settings', 'env', 'etcd']

/** Also returns the workload, because it follows from the system. */
export function readCluster(plan: PlanMap, systems: Systems): Pick<Plan, 'cluster' | 'workload'> {
  const cluster = plan.map('cluster', { known: CLUSTER_KEYS, ignored: /^outline$/ })
  const network = cluster.group('network', networkFields)
  const conflict = jitterConflict(network.latencyMs, network.jitterMs)
  if (conflict && !plan.source.isBroken('cluster.network'))
    plan.source.error('cluster.network.jitter', conflict.message, conflict.suggestion)
  const { system, described, etcd } = readSystem(cluster, systems)
  const raft = readRaft(cluster)
  const description = descriptionFor({ cluster: { described } }, systems)
  const outline: Outline = described ? readOutline(plan, description) : { services: [], requests: [] }
  const { nodes, services } =
    outline.services.length > 0
      ? readNamedServices(plan, cluster, outline, described!.settings)
      : readUnnamedService(plan, cluster, system, description)
  return {
    cluster: {
      system,
      described,
      etcd,
      nodes,
      services,
      raft: system === 'etcd' ? etcdRaft(raft, cluster) : raft,
      network,
    },
    workload: workloadOf(outline.requests, outline.checks),
  }
}

/**
 * Reads `blastRadius`. The default is the largest minority, or all voters with `allowQuorumLoss`. Nodes without
 * peers have no quorum to lose.
 */
export function readBlastRadius(plan: PlanMap, cluster: Plan['cluster']): Plan['blastRadius'] {
  const voters = votersOf(cluster.nodes).length
  const radius = plan.map('blastRadius', { known: ['nodes', 'allowQuorumLoss'] })
  const allowQuorumLoss = radius.readOr('allowQuorumLoss', fields.allowQuorumLoss) || !has({ cluster }, 'peers')
  const initial = allowQuorumLoss ? voters : largestMinority(voters)
  const max = plan.source.isBroken('cluster.nodes') ? Infinity : voters
  const field = { ...integer({ help: message.planFields.cluster.blastRadius, min: 0, max }), initial }
  return { nodes: radius.readOr('nodes', field), allowQuorumLoss }
}

/** Flags that the engine needs for itself. */
const RESERVED =
  /^--(name|data-dir|wal-dir|config-file|listen-.*|advertise-.*|initial-.*|peer-.*|client-.*|cert-file|key-file|heartbeat-interval|election-timeout|pre-vote)(=|$)/

function readSystem(cluster: PlanMap, systems: Systems): Pick<Plan['cluster'], 'system' | 'described' | 'etcd'> {
  const written = writtenText(cluster.node('system')) ?? ''
  const named = isFileReference(written) ? written : cluster.readOr('system', fields.system)
  const system = SYSTEMS.find((name) => name === named) ?? 'described'
  const settings = system === 'described' ? readPlanSettings(cluster, systems(named)) : {}
  if (cluster.has('settings') && system !== 'described')
    cluster.source.error(cluster.at('settings'), message.planSections.cluster.onlyDescribed, 'raft')
  const described = system === 'described' ? { reference: named, settings } : null
  const description = descriptionFor({ cluster: { described } }, systems)
  const hasServices = described !== null && description?.services.length !== 0
  const env = hasServices ? readPlanEnv(cluster, description) : {}
  if (cluster.has('env') && !hasServices) cluster.source.error(cluster.at('env'), message.planEnv.onlyServices)
  if (cluster.has('raft') && system === 'described')
    cluster.source.error(cluster.at('raft'), message.planSections.cluster.onlyBuiltIn, 'settings')
  const etcd = cluster.map('etcd', { known: ['flags'] })
  const flags = etcd.items('flags').flatMap(({ path, node }) => {
    const reading = fields.flag.read(node)
    if (!reading.ok) cluster.source.error(path, reading.message, reading.suggestion, node)
    else if (RESERVED.test(reading.value))
      cluster.source.error(
        path,
        message.planSections.cluster.ownFlag(reading.value.split('=')[0]!),
        insteadOf(reading.value),
        node,
      )
    return reading.ok ? [reading.value] : []
  })
  if (cluster.has('etcd') && system !== 'etcd')
    cluster.source.error(etcd.path, message.planSections.cluster.onlyEtcd, 'system: etcd')
  return {
    system,
    described: described && { ...described, ...(Object.keys(env).length > 0 && { env }) },
    etcd: { flags },
  }
}

function insteadOf(flag: string): string | null {
  if (flag.startsWith('--heartbeat-interval')) return 'cluster.raft.heartbeat'
  if (flag.startsWith('--election-timeout')) return 'cluster.raft.electionTimeout'
  return flag.startsWith('--pre-vote') ? 'cluster.raft.preVote' : null
}

/** etcd refuses to start with fewer heartbeats in an election timeout. */
const HEARTBEATS_MIN = 5
/** How long a member of etcd works on a request, in addition to two election timeouts. */
const REQUEST_MS = 5_000

/**
 * Returns the settings that etcd will really have. It draws each election timeout between the configured one and twice
 * that, in whole heartbeats, and its leaders always check their quorum.
 */
function etcdRaft(raft: RaftSettings, cluster: PlanMap): RaftSettings {
  const { source } = cluster
  if (source.isBroken('cluster.raft')) return raft
  const own = cluster.map('raft', { known: cluster.has('raft') ? RAFT_KEYS : [] })
  const shortestMs = raft.electionTimeoutMs[0]
  const heartbeatMs = Math.min(raft.heartbeatMs, Math.floor(shortestMs / HEARTBEATS_MIN))
  if (heartbeatMs < raft.heartbeatMs && own.has('heartbeat')) {
    source.warn(
      own.at('heartbeat'),
      message.planSections.etcd.heartbeats(HEARTBEATS_MIN, formatDuration(heartbeatMs)),
      formatDuration(heartbeatMs),
    )
  }
  const ticksMs = Math.floor(shortestMs / heartbeatMs) * heartbeatMs
  if (own.has('electionTimeout') && (raft.electionTimeoutMs[1] !== 2 * shortestMs || ticksMs !== shortestMs)) {
    const range = `[${formatDuration(ticksMs)}, ${formatDuration(2 * ticksMs)}]`
    source.warn(own.at('electionTimeout'), message.planSections.etcd.timeoutRange(range), range)
  }
  const requestTimeoutMs = REQUEST_MS + 2 * ticksMs
  if (own.has('requestTimeout'))
    source.warn(
      own.at('requestTimeout'),
      message.planSections.etcd.requestTimeout(formatDuration(requestTimeoutMs)),
      message.planSections.etcd.useReadTimeout,
    )
  if (!raft.checkQuorum) source.error(own.at('checkQuorum'), message.planSections.etcd.checkQuorum, 'true')
  if (raft.reads === 'lease') source.error(own.at('reads'), message.planSections.etcd.noLease, 'linearizable')
  if (raft.timers.kind !== 'fixed') source.error(own.at('timers'), message.planSections.etcd.fixedTimers, 'fixed')
  if (raft.snapshot.ageMs !== SNAPSHOT_DEFAULTS.ageMs)
    source.error(own.at('snapshot'), message.planSections.etcd.noSnapshotAge, 'entries')
  return { ...raft, heartbeatMs, electionTimeoutMs: [ticksMs, 2 * ticksMs], requestTimeoutMs }
}

const RAFT_KEYS = [
  'heartbeat',
  'electionTimeout',
  'preVote',
  'checkQuorum',
  'reads',
  'requestTimeout',
  'timers',
  'snapshot',
]
