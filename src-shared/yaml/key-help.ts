/** Says what each key of a plan is for. Single values have their help where they are read; the others have it here. */
import { message } from '../languages/message'
import type { Text } from '../languages/text'
import type { Source } from './source'

const { sections } = message.planFields
const help = message.keyHelp.plan

/** by path, without the indexes of lists */
const OTHER_KEYS: Record<string, Text> = {
  faultline: sections.faultline,
  cluster: sections.cluster,
  'cluster.nodes': sections.nodes,
  'cluster.raft': sections.raft,
  'cluster.raft.electionTimeout': sections.electionTimeout,
  'cluster.raft.timers': help.timers,
  'cluster.raft.timers.backoff': help.backoff,
  'cluster.raft.timers.adaptive': help.adaptive,
  'cluster.raft.snapshot': help.snapshot,
  'cluster.network': sections.network,
  'cluster.system': message.planFields.cluster.system,
  'cluster.settings': help.settings,
  'cluster.env': message.planEnv.section,
  'cluster.etcd': help.etcd,
  'cluster.etcd.flags': help.flags,
  zones: sections.zones,
  'zones.links': help.links,
  blastRadius: sections.blastRadius,
  load: sections.load,
  'load.mix': help.mix,
  'load.client': sections.client,
  'load.client.retry': help.retry,
  'load.client.breaker': help.breaker,
  'load.client.bulkhead': help.bulkhead,
  'load.client.rateLimit': help.rateLimit,
  'load.client.hedge': help.hedge,
  phases: sections.phases,
  timeline: sections.timeline,
  'timeline.fault': help.fault,
  monkey: sections.monkey,
  'monkey.faults': help.monkeyFaults,
  'monkey.faults.fault': help.fault,
  callByCall: message.attempts.help.section,
  'callByCall.requests': message.attempts.help.requests,
  'callByCall.faults': message.attempts.help.faults,
  'callByCall.also': message.attempts.help.also,
  'callByCall.budget': message.attempts.help.budget,
  timeouts: message.timeouts.help.section,
  'timeouts.requests': message.timeouts.help.requests,
  'callByCall.late': message.attempts.help.late,
  'timeouts.links': message.timeouts.help.links,
  'timeouts.latency': message.timeoutValues.help.latency,
  slos: sections.slos,
  'slos.good': help.good,
  'slos.alerts': help.sloAlerts,
  alerts: sections.alerts,
  expect: sections.expect,
  guards: sections.guards,
  observe: sections.observe,
  traces: sections.traces,
  variants: sections.variants,
  compare: help.compare,
  'compare.vary': help.vary,
  'compare.by': help.by,
  'compare.against': help.against,
  'compare.between': help.between,
  drill: help.drill,
  'drill.messages': help.messages,
  'drill.changes': help.changes,
  'drill.changes.was': help.was,
  'drill.scale': help.scale,
  'drill.answers': help.answers,
  'drill.hints': help.hints,
  'drill.steps': help.steps,
  'drill.steps.fault': help.fault,
}

/** Returns null for a key that the format doesn't have, or whose name the user has chosen. */
export const helpOfKey = (path: string, source: Source): Text | null =>
  source.values.get(path)?.help ?? among(OTHER_KEYS, withoutIndexes(path))

export const withoutIndexes = (path: string): string => path.replace(/\[\d+\]/g, '')

export const among = (all: Readonly<Record<string, Text>>, key: string): Text | null =>
  Object.hasOwn(all, key) ? all[key]! : null
