/** The causes for which requests fail although other nodes could serve them. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { type Experiment, judgedKeys } from '../../experiments/experiment'
import { judgedFault } from '../../judged'
import { type Case, type WeaknessRule, failures } from '../cause'
import { affectedRequests } from '../evidence'
import { outcomesOf, plainly } from '../wording'

const { title, seen: say } = message.weaknesses

/** Requests that were due this shortly before the end of a fault get their answer when it has ended. */
const ENDING_MS = 1_000

/** Whether service was back while the fault was still in force. */
function wasOvercome({ report }: Case): boolean {
  const { restored_ms: restoredMs, undone_ms: undoneMs } = judgedFault(report)!
  return restoredMs !== null && undoneMs !== null && restoredMs < undoneMs - ENDING_MS
}

/** Whether requests began to fail during the fault, and not when the node returned. */
function beganInFault({ report }: Case): boolean {
  const { onset_ms: onsetMs, undone_ms: undoneMs } = judgedFault(report)!
  return onsetMs !== null && onsetMs < (undoneMs ?? Infinity) - ENDING_MS
}

/** Says what users noticed, and which errors they got. */
const seenByUsers = (one: Case): Message[] => [
  ...plainly(failures(one), one),
  ...outcomesOf(affectedRequests(failures(one), one.report)),
]

/** Returns the name of a role in a cluster, such as `cache-leader`; null = the fault hits no leader. */
export const leaderOf = (experiment: Experiment): string | null =>
  experiment.demand.kind === 'failover' && judgedKeys(experiment)?.target.startsWith('leader')
    ? [experiment.service, 'leader'].filter(Boolean).join('-')
    : null

const BAD_REPLICAS = { 'replica-dies': 'down', 'replica-frozen': 'frozen', 'replica-slow': 'slow' } as const

/** Requests suffer for as long as one of several replicas is bad. Each way of being bad needs its own detection. */
export const badReplicaUsed: WeaknessRule = {
  kind: 'bad-replica-used',
  explain(one) {
    const { kind, demand, service } = one.experiment
    const state = BAD_REPLICAS[kind as keyof typeof BAD_REPLICAS] as 'down' | 'frozen' | 'slow' | undefined
    if (state === undefined || demand.kind !== 'failover' || !beganInFault(one) || wasOvercome(one)) return []
    const place = `${service}-${state}`
    return [{ place, symptoms: failures(one), title: title.badReplica(service!, state), seen: seenByUsers(one) }]
  },
}

/** Service returns while a leader or a replica is still away, but later than promised. */
export const slowFailover: WeaknessRule = {
  kind: 'slow-failover',
  explain(one) {
    const { experiment, report } = one
    const isReplica = experiment.kind in BAD_REPLICAS
    const place = isReplica ? experiment.service : leaderOf(experiment)
    if (place === null || experiment.demand.kind !== 'failover' || !wasOvercome(one)) return []
    const { effective_ms: fromMs, elected_ms: electedMs = null, restored_ms: restoredMs } = judgedFault(report)!
    if (!isReplica && (electedMs === null || electedMs > restoredMs!)) return []
    const seen = [...seenByUsers(one), ...(electedMs === null ? [] : [say.elected(electedMs - fromMs!)])]
    const service = experiment.service || undefined
    return [{ place, symptoms: failures(one), title: title.slowFailover(service ?? null), seen, service }]
  },
}

/** No other node becomes the leader while requests fail. Each shape of a fault needs its own detection. */
export const noFailover: WeaknessRule = {
  kind: 'no-failover',
  explain(one) {
    const { experiment, report } = one
    const { effective_ms: fromMs, undone_ms: toMs, elected_ms: electedMs } = judgedFault(report) ?? {}
    if (leaderOf(experiment) === null || electedMs === undefined || !beganInFault(one) || wasOvercome(one)) return []
    if (electedMs !== null && electedMs < toMs!) return []
    const seen = [...seenByUsers(one), say.notElected(toMs! - fromMs!)]
    const service = experiment.service || undefined
    return [{ place: experiment.id, symptoms: failures(one), title: title.noFailover(experiment.name), seen, service }]
  },
}
