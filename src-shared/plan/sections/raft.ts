/** Reads `cluster.raft`: the settings for elections, reads, timers and snapshots. */
import { isMap, isSeq } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { CHAIN_MAX_MOST, type RaftSettings, SNAPSHOT_DEFAULTS, type TimerSettings } from '../../raft'
import { choice, describeValue, duration, flag, integer, orNever } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { type ValueHelp, writtenText } from '../../yaml/source'
import { formatDuration } from '../../yaml/units'

const timeout = duration({ help: message.planFields.raft.electionTimeout, min: 10, max: 600_000 })

const fields = {
  heartbeat: { ...duration({ help: message.planFields.raft.heartbeat, min: 1, max: 60_000 }), initial: 50 },
  preVote: { ...flag({ help: message.planFields.raft.preVote }), initial: true },
  checkQuorum: { ...flag({ help: message.planFields.raft.checkQuorum }), initial: true },
  reads: {
    ...choice({
      help: message.planFields.raft.reads,
      options: ['linearizable', 'lease', 'local'],
      synonyms: { strong: 'linearizable', stale: 'local', leader: 'lease' },
    }),
    initial: 'linearizable' as const,
  },
  requestTimeout: {
    ...duration({ help: message.planFields.raft.requestTimeout, min: 10, max: 600_000 }),
    initial: 2000,
  },
}

const snapshotFields = {
  entries: orNever(
    integer({
      help: message.planFields.snapshots.entries,
      initial: SNAPSHOT_DEFAULTS.entries!,
      min: 1,
      max: 100_000_000,
    }),
  ),
  age: orNever(duration({ help: message.planFields.snapshots.age, min: 100, max: 86_400_000, usual: 's' })),
  keep: {
    ...integer({ help: message.planFields.snapshots.keep, min: 0, max: 100_000_000 }),
    initial: SNAPSHOT_DEFAULTS.keptEntries,
  },
  chainMax: {
    ...integer({ help: message.planFields.snapshots.chainMax, min: 1, max: CHAIN_MAX_MOST }),
    initial: SNAPSHOT_DEFAULTS.chainMax,
  },
}

const ELECTION_TIMEOUT_MS: [number, number] = [150, 300]

const rangeHelp: ValueHelp = {
  kind: 'range',
  help: message.planFields.raft.electionRange,
  initial: ELECTION_TIMEOUT_MS,
  format: (range: [number, number]) => `[${range.map((ms) => formatDuration(ms)).join(', ')}]`,
}

export function readRaft(cluster: PlanMap): RaftSettings {
  const raft = cluster.map('raft', {
    known: ['heartbeat', 'electionTimeout', 'preVote', 'checkQuorum', 'reads', 'requestTimeout', 'timers', 'snapshot'],
  })
  const { keep: keptEntries, ...snapshot } = raft.group('snapshot', snapshotFields)
  return {
    ...raft.values(fields),
    electionTimeoutMs: readElectionTimeout(raft),
    timers: readTimers(raft),
    snapshot: { ...snapshot, keptEntries },
  }
}

function readElectionTimeout(raft: PlanMap): [number, number] {
  const { source } = raft
  const path = raft.at('electionTimeout')
  source.values.set(path, rangeHelp)
  if (!raft.has('electionTimeout')) return ELECTION_TIMEOUT_MS
  const node = raft.node('electionTimeout')
  if (!isSeq(node)) {
    const single = timeout.read(node)
    const suggestion = single.ok
      ? `[${formatDuration(single.value)}, ${formatDuration(2 * single.value)}]`
      : '[150ms, 300ms]'
    source.error(path, message.planSections.raft.notRange(describeValue(node)), suggestion, node)
    return ELECTION_TIMEOUT_MS
  }
  const items = raft.items('electionTimeout')
  if (items.length !== 2) {
    source.error(path, message.planSections.raft.rangeEnds(items.length), '[150ms, 300ms]', node)
    return ELECTION_TIMEOUT_MS
  }
  const [least, most] = items.map((item) => {
    const reading = timeout.read(item.node)
    if (reading.ok) return reading.value
    source.error(item.path, reading.message, reading.suggestion, item.node)
    return null
  })
  if (least == null || most == null) return ELECTION_TIMEOUT_MS
  if (least > most) {
    source.error(
      path,
      message.planSections.raft.reversed(formatDuration(least), formatDuration(most)),
      `[${formatDuration(most)}, ${formatDuration(least)}]`,
      node,
    )
  }
  return [least, most]
}

// `timers` is the word `fixed`, or a map with one strategy and its limits.

const bound = (help: Message, initial: number) => ({ ...duration({ help, min: 10, max: 600_000 }), initial })

const backoffFields = { maxProbe: bound(message.planFields.raft.maxProbe, 1000) }
const adaptiveFields = {
  floor: bound(message.planFields.raft.floor, 100),
  ceiling: bound(message.planFields.raft.ceiling, 1000),
}

/** Examples for error messages, with the default limits. */
const written: Record<TimerSettings['kind'], string> = {
  fixed: 'fixed',
  backoff: '{ backoff: { maxProbe: 1s } }',
  adaptive: '{ adaptive: { floor: 100ms, ceiling: 1s } }',
}
const strategies = ['backoff', 'adaptive'] as const

export function readTimers(raft: PlanMap): TimerSettings {
  const fixed = { kind: 'fixed' } as const
  const node = raft.node('timers')
  if (!raft.has('timers') || writtenText(node) === 'fixed') return fixed
  if (!isMap(node)) {
    const kinds = Object.keys(written) as (keyof typeof written)[]
    const word = writtenText(node)?.toLowerCase() ?? ''
    const kind = kinds.find((known) => known === word || known === nearestWord(word, kinds))
    const why = message.planSections.raft.notStrategy(describeValue(node), written.backoff, written.adaptive)
    raft.source.error(raft.at('timers'), why, kind === undefined ? null : written[kind], node)
    return fixed
  }
  const timers = raft.map('timers', { known: strategies })
  const [kind, ...others] = strategies.filter((strategy) => timers.has(strategy))
  if (kind === undefined || others.length > 0) {
    const { noStrategy, oneStrategy } = message.planSections.raft
    const why = message.grammar.labelled(kind === undefined ? noStrategy : oneStrategy, message.grammar.or(strategies))
    if (!raft.source.isBroken(timers.path)) raft.source.error(timers.path, why, written[kind ?? 'backoff'], node)
    return fixed
  }
  return kind === 'backoff'
    ? { kind, ...timers.group(kind, backoffFields) }
    : { kind, ...timers.group(kind, adaptiveFields) }
}
