/** The weaknesses for which requests fail although other nodes could serve them. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { CauseKind } from '@shared/vocabulary/checkup'
import { type Experiment, type ExperimentKind, judgedKeys } from '../../experiments/experiment'
import { judgedFault } from '../../judged'
import { only } from '../broken'
import { type Case, type Detected, type Detector, onEachService } from '../cause'
import { affectedRequests } from '../evidence'
import { outcomesOf, plainly } from '../wording'
import { failuresWithoutDeath } from './exits'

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

/** Returns the name of a role in a cluster, such as `cache-leader`; null = the fault hits no leader. */
export const leaderOf = (experiment: Experiment): string | null =>
  experiment.demand.kind === 'failover' && judgedKeys(experiment)?.target.startsWith('leader')
    ? [experiment.service, 'leader'].filter(Boolean).join('-')
    : null

const BAD_REPLICAS: Partial<Record<ExperimentKind, 'down' | 'frozen' | 'slow'>> = {
  'replica-dies': 'down',
  'replica-frozen': 'frozen',
  'replica-slow': 'slow',
}

/** Makes a detector for a service of which one node is broken. `detect` returns what it has seen beside the failures. */
const inFailover = (
  kind: CauseKind,
  detect: (service: string, one: Case) => { place: string; title: Message; more?: Message[] } | null,
): Detector =>
  onEachService(kind, (service, one): Detected => {
    const symptoms = failuresWithoutDeath(one)
    const isMeant = only(one.broken.services) === service && one.experiment.demand.kind === 'failover'
    const found = isMeant && symptoms.length > 0 ? detect(service, one) : null
    if (found === null) return null
    const seen = [
      ...plainly(symptoms, one),
      ...outcomesOf(affectedRequests(symptoms, one.report)),
      ...(found.more ?? []),
    ]
    return { place: found.place, title: found.title, symptoms, seen, service: service || undefined }
  })

/** Requests suffer for as long as one of several replicas is bad. Each way of being bad needs its own detection. */
export const badReplicaUsed = inFailover('bad-replica-used', (service, one) => {
  const state = BAD_REPLICAS[one.experiment.kind]
  if (state === undefined || !beganInFault(one) || wasOvercome(one)) return null
  return { place: `${service}-${state}`, title: title.badReplica(service, state) }
})

/** Service returns while a leader or a replica is still away, but later than promised. */
export const slowFailover = inFailover('slow-failover', (service, one) => {
  const { experiment, report } = one
  const isReplica = experiment.kind in BAD_REPLICAS
  const place = isReplica ? service : leaderOf(experiment)
  if (place === null || !wasOvercome(one)) return null
  const { effective_ms: fromMs, elected_ms: electedMs = null, restored_ms: restoredMs } = judgedFault(report)!
  if (!isReplica && (electedMs === null || electedMs > restoredMs!)) return null
  const more = electedMs === null ? [] : [say.elected(electedMs - fromMs!)]
  return { place, title: title.slowFailover(service || null), more }
})

/** No other node becomes the leader while requests fail. Each shape of a fault needs its own detection. */
export const noFailover = inFailover('no-failover', (_, one) => {
  const { experiment, report } = one
  const { effective_ms: fromMs, undone_ms: toMs, elected_ms: electedMs } = judgedFault(report) ?? {}
  if (leaderOf(experiment) === null || electedMs === undefined || !beganInFault(one) || wasOvercome(one)) return null
  if (electedMs !== null && electedMs < toMs!) return null
  return { place: experiment.id, title: title.noFailover(experiment.name), more: [say.notElected(toMs! - fromMs!)] }
})
