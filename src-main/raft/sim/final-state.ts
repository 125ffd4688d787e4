/**
 * What must hold when a simulation is over: equal replicas, snapshots with their state, and bounds for memory and
 * files.
 */
import { crc32c } from '../node/crc32c'
import { type Manifest, totalBytes } from '../node/snapshots/manifest'
import { type Capture, StateMachine } from '../node/state/machine'
import { BLOCK_BYTES } from '../node/state/own-memory'
import { decodePart } from '../node/state/part'
import type { SimulatedCluster } from './cluster'
import { violated } from './failure'
import type { SimulatedDisk } from './files'
import type { SimulationPlan } from './plan'

/** What a connection holds back, beyond which a node sends nothing: 1 MiB and one message. */
const BACKLOG_BYTES_MAX = 2 * 1024 * 1024
/** The newest snapshot, one that is being sent, and one that is being written. */
const SNAPSHOTS_MAX = 3
/** Entries that arrive while a snapshot is written. */
const MEANWHILE_ENTRIES_MAX = 100

/** Replicas that have applied the same entries hold the same keys, values and sessions. */
export function checkReplicas({ members }: SimulatedCluster): void {
  const known = new Map<number, { id: string; state: string }>()
  for (const { id, parts } of members.filter((member) => member.isServing)) {
    const machine = parts.driver.state()
    const state = describe(machine)
    const other = known.get(machine.applied)
    if (other === undefined) known.set(machine.applied, { id, state })
    else if (other.state !== state)
      violated('replicas are equal', `${id} and ${other.id} at ${machine.applied}:\n${state}\n${other.state}`)
  }
}

/**
 * A node that started now would find the state that it has, or a newer one: in its snapshot, and in the log after it.
 */
export function checkSnapshots({ members, nodes, invariants }: SimulatedCluster): void {
  for (const { id, parts } of members.filter((member) => member.isServing)) {
    const { manifest } = parts.startState.store
    const chain = readSnapshot(nodes.disk(id), manifest)
    if (chain === null) continue
    const machine = parts.driver.state()
    const found = StateMachine.from(chain)
    if (found.applied > machine.applied) continue // it is installing the leader's snapshot
    for (const { entry } of invariants.committed.slice(found.applied, machine.applied)) found.apply(entry)
    const [expected, state] = [describe(machine), describe(found)]
    if (state !== expected)
      violated('a snapshot holds the state', `${id} at ${manifest?.index}:\n${state}\n${expected}`)
  }
}

/** Returns the parts of a snapshot, none if there is no snapshot; null if a fault has damaged one of them. */
export function readSnapshot(disk: SimulatedDisk, manifest: Manifest | null): Capture[] | null {
  const chain: Capture[] = []
  for (const { file, crc } of manifest?.parts ?? []) {
    const content = disk.find(`snapshots/${file}`)[0]?.content
    const capture = content === undefined || crc32c(content) !== crc ? null : decodePart(Buffer.from(content))
    if (capture === null || typeof capture === 'string') return null
    chain.push(capture)
  }
  return chain
}

/**
 * A state keeps only its own values in memory once a snapshot has read them, not the frames and files from which they
 * came. `checkReplicas` has just read every value.
 */
export function checkMemory({ members }: SimulatedCluster): void {
  for (const { id, parts } of members.filter((member) => member.isServing)) {
    const { keys, sessions } = parts.driver.state().capture('full')
    const answers = sessions.used.map(
      ({ client, answer }) => [client, answer.kind === 'done' ? answer.prior : null] as const,
    )
    for (const [name, value] of [...keys, ...answers]) {
      if (value === null || value.buffer.byteLength <= Math.max(BLOCK_BYTES, 2 * value.byteLength)) continue
      violated(
        'memory has a bound',
        `${id} keeps ${value.buffer.byteLength} bytes for the ${value.byteLength} of ${name}`,
      )
    }
  }
}

/** The log in memory, its files, the snapshots and the links stay within the bounds that the settings give. */
export function checkBounds(
  { members, nodes, invariants }: SimulatedCluster,
  { raft: { snapshot }, limits, slowDisksMs }: SimulationPlan,
): void {
  const { backlogBytesMax } = nodes.network
  if (backlogBytesMax > BACKLOG_BYTES_MAX)
    violated('memory has a bound', `a connection held back ${backlogBytesMax} bytes`)
  for (const { id, number, parts, hasKeptLog } of members.filter((member) => member.isServing)) {
    const { first, applied, role } = parts.driver.status()
    const entriesMax =
      snapshot.entries === null ? Infinity : snapshot.keptEntries + snapshot.entries + MEANWHILE_ENTRIES_MAX
    const mayKeepMore = role === 'leader' || hasKeptLog || slowDisksMs[number]! > 0 // for a follower that catches up; until a snapshot is written
    if (!mayKeepMore && applied - first > entriesMax)
      violated('the log has a bound', `${id} holds the entries from ${first} to ${applied}`)
    const { manifest } = parts.startState.store
    const bytesMax = limits.logBytes + 2 * Math.max(limits.logBytes, manifest === null ? 0 : totalBytes(manifest))
    const bytes = invariants.committed
      .slice(first - 1, applied)
      .reduce((sum, { entry }) => sum + entry.data.byteLength, 0)
    if (!mayKeepMore && bytes > bytesMax)
      violated('the log has a bound', `${id} holds ${bytes} bytes of entries, the limit is ${bytesMax}`)
    const files = nodes.disk(id).find('.snap').length
    if (files > SNAPSHOTS_MAX * snapshot.chainMax) violated('snapshots have a bound', `${id} holds ${files} parts`)
  }
}

/** Sessions are in the order of their use, which decides which one is dropped next. */
function describe(machine: StateMachine): string {
  const { keys, sessions } = machine.capture('full')
  const values = [...keys].map(([key, value]) => `${key}=${String(value)}`).toSorted()
  const used = sessions.used.map(
    ({ client, seq, answer }) =>
      `${client} ${seq} ${answer.kind === 'done' ? `${answer.index} ${String(answer.prior)}` : answer.kind}`,
  )
  return [...values, ...used, ...sessions.dropped].join('\n')
}
