/** Reads `cluster.raft`: the settings for elections, reads, timers and snapshots. */
import { isMap, isSeq } from 'yaml'
import type { Text } from '../../languages/text'
import { CHAIN_MAX_MOST, type RaftSettings, SNAPSHOT_DEFAULTS, type TimerSettings } from '../../raft'
import { choice, described, duration, flag, integer, orNever } from '../field'
import type { PlanMap } from '../map'
import { nearestWord } from '../nearest'
import { type ValueHelp, writtenText } from '../source'
import { formatDuration } from '../units'

const timeout = duration({ help: 'election timeout', min: 10, max: 600_000 })

const fields = {
  heartbeat: { ...duration({ help: 'interval between heartbeats', min: 1, max: 60_000 }), initial: 50 },
  preVote: { ...flag({ help: 'nodes ask for pre-votes before they campaign' }), initial: true },
  checkQuorum: { ...flag({ help: 'a leader without a quorum steps down' }), initial: true },
  reads: {
    ...choice({
      help: 'default consistency of reads',
      options: ['linearizable', 'lease', 'local'],
      synonyms: { strong: 'linearizable', stale: 'local', leader: 'lease' },
    }),
    initial: 'linearizable' as const,
  },
  requestTimeout: { ...duration({ help: 'how long a node works on a request', min: 10, max: 600_000 }), initial: 2000 },
}

const snapshotFields = {
  entries: orNever(
    integer({
      help: 'log entries between snapshots, or never',
      initial: SNAPSHOT_DEFAULTS.entries!,
      min: 1,
      max: 100_000_000,
    }),
  ),
  age: orNever(duration({ help: 'longest time between snapshots, or never', min: 100, max: 86_400_000, usual: 's' })),
  keep: {
    ...integer({ help: 'entries before the snapshot that stay in the log', min: 0, max: 100_000_000 }),
    initial: SNAPSHOT_DEFAULTS.keptEntries,
  },
  chainMax: {
    ...integer({ help: 'maximum parts of a snapshot chain, including the full one', min: 1, max: CHAIN_MAX_MOST }),
    initial: SNAPSHOT_DEFAULTS.chainMax,
  },
}

const ELECTION_TIMEOUT_MS: [number, number] = [150, 300]

const rangeHelp: ValueHelp = {
  kind: 'range',
  help: 'each node waits this long for a leader, drawn anew each time, e.g. electionTimeout: [150ms, 300ms]',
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
    source.error(path, `${described(node)} where a range [shortest, longest] was expected`, suggestion, node)
    return ELECTION_TIMEOUT_MS
  }
  const items = raft.items('electionTimeout')
  if (items.length !== 2) {
    source.error(path, `a range has two ends, [shortest, longest], not ${items.length}`, '[150ms, 300ms]', node)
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
      `the shortest (${formatDuration(least)}) is more than the longest (${formatDuration(most)})`,
      `[${formatDuration(most)}, ${formatDuration(least)}]`,
      node,
    )
  }
  return [least, most]
}

// `timers` is the word `fixed`, or a map with one strategy and its limits.

const bound = (help: Text, initial: number) => ({ ...duration({ help, min: 10, max: 600_000 }), initial })

const backoffFields = { maxProbe: bound('longest interval between heartbeats to a peer that does not respond', 1000) }
const adaptiveFields = {
  floor: bound('minimum of the shortest election timeout', 100),
  ceiling: bound('maximum of the longest election timeout', 1000),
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
    const message = `${described(node)} where fixed, ${written.backoff} or ${written.adaptive} was expected`
    raft.source.error(raft.at('timers'), message, kind === undefined ? null : written[kind], node)
    return fixed
  }
  const timers = raft.map('timers', { known: strategies })
  const [kind, ...others] = strategies.filter((strategy) => timers.has(strategy))
  if (kind === undefined || others.length > 0) {
    const message = kind === undefined ? 'no strategy is given' : 'only one strategy is possible'
    if (!raft.source.isBroken(timers.path))
      raft.source.error(timers.path, `${message}: ${strategies.join(' or ')}`, written[kind ?? 'backoff'], node)
    return fixed
  }
  return kind === 'backoff'
    ? { kind, ...timers.group(kind, backoffFields) }
    : { kind, ...timers.group(kind, adaptiveFields) }
}
