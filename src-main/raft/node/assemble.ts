/**
 * Creates the parts of a node and connects them: core, driver, peer links, snapshots and sampler. It knows neither HTTP
 * nor the process.
 */
import type { Message } from '@shared/languages/text'
import { SNAPSHOT_DEFAULTS } from '@shared/raft'
import type { NodeSample } from '@shared/run/records/event'
import { createRaft } from '../core/raft'
import type { CoreEvent, Raft } from '../core/types'
import type { Clocks } from './clocks'
import { Driver } from './driver'
import type { Failpoints } from './failpoints'
import { type NodeHost, realHost } from './host'
import { HEADROOM_BYTES } from './peers/outgoing'
import { Transport } from './peers/transport'
import type { NodeConfig } from './protocol'
import { Sampler } from './sampler'
import { say } from './say'
import { Snapshotter } from './snapshots/snapshotter'
import { SnapshotStreams } from './snapshots/streams'
import { encodeSnapshotFrame } from './snapshots/wire'
import { keptEntriesOf, type StartState } from './start-state'
import type { Wal } from './storage/wal'

/** Limits of one append: large enough for a busy turn's batch, small enough not to delay a heartbeat behind it. */
const ENTRIES_PER_MESSAGE_MAX = 4_096
const BYTES_PER_MESSAGE_MAX = 1024 * 1024
/** With batches of that size, this many keep a follower busy that is 200 ms away. */
const INFLIGHT_MAX = 64
/** Bounds the memory per follower on both sides: a follower may answer heartbeats while its disk accepts nothing. */
const INFLIGHT_BYTES_MAX = 16 * 1024 * 1024
/**
 * The largest error of a laptop's monotonic clock, with a margin: crystals stay within 100 ppm, and slewing adds 500.
 */
const LEASE_DRIFT_PPM = 1_000

export interface NodeParts {
  raft: Raft
  wal: Wal
  driver: Driver
  transport: Transport
  sampler: Sampler
  snapshotter: Snapshotter
  streams: SnapshotStreams
  startState: StartState
}

export interface NodeListeners {
  onEvent: (event: CoreEvent) => void
  onSample: (sample: NodeSample) => void
  onSync: (durationMs: number) => void
  /** a snapshot is durable: made here, or installed from the leader */
  onSnapshot: (index: number, what: 'full' | 'changes' | 'installed') => void
  onNote: (level: 'info' | 'warning', text: Message) => void
  onDiskFailure: (error: Error) => void
  onBug: (error: unknown) => void
}

/** @param host the same one that `readStartState` got */
export function assemble(
  config: NodeConfig,
  failpoints: Failpoints,
  boot: string,
  clocks: Clocks,
  startState: StartState,
  listeners: NodeListeners,
  host: NodeHost = realHost(),
): NodeParts {
  const { id, token, peers } = config
  const { store, wal } = startState
  const { monotonic, timers } = clocks
  const raft = createRaft(raftConfig(config, host), startState.durable, timers.nowMs())
  const transport: Transport = new Transport({
    id,
    boot,
    token,
    peers,
    clock: monotonic,
    failpoints,
    host,
    pingTickMs: config.test?.beatMs,
    onMessage: (message, transitMs) => driver.receive(message, transitMs),
    onSnapshot: (from, bytes, start) => streams.handleFrame(from, bytes, start),
    onBad: (from, reason) => {
      listeners.onNote('warning', say.connectionClosed(from, reason))
    },
  })
  const driver: Driver = new Driver({
    raft,
    wal,
    clock: timers,
    trueClock: host.clock,
    timers: host.timers,
    requestTimeoutMs: config.raft.requestTimeoutMs,
    beatMs: config.test?.beatMs,
    machine: startState.machine,
    send: (message) => transport.send(message),
    onSnapshotWanted: (to, index) => streams.start(to, index),
    onEvent: (event) => {
      if (event.kind === 'role' && event.role !== 'leader') streams.stopSending()
      listeners.onEvent(event)
    },
    onSync: (durationMs) => {
      sampler.synced(durationMs)
      listeners.onSync(durationMs)
    },
    onDiskFailure: listeners.onDiskFailure,
    onBug: listeners.onBug,
  })
  const onNote = (text: Message): void => listeners.onNote('info', text)
  const onFailure = (error: Error): void => listeners.onDiskFailure(new Error(`snapshot: ${error.message}`))
  const streams: SnapshotStreams = new SnapshotStreams({
    store,
    nowMs: monotonic.nowMs,
    send: (to, frame) => transport.sendSnapshot(to, encodeSnapshotFrame(frame, HEADROOM_BYTES)),
    term: () => raft.status().term,
    known: () => raft.status().commit,
    onInstalled: (manifest, machine) => {
      const isNewer = driver.install(manifest, machine)
      if (isNewer) snapshotter.installed(manifest)
      listeners.onSnapshot(manifest.index, 'installed')
    },
    repair: () => snapshotter.make(),
    onDone: (to) => driver.snapshotInstalled(to),
    onGivenUp: (to) => driver.snapshotFailed(to),
    onNote,
    onFailure,
  })
  const snapshotter: Snapshotter = new Snapshotter({
    store,
    settings: { ...SNAPSHOT_DEFAULTS, ...config.raft.snapshot },
    logBytes: config.test?.logBytes,
    machine: () => driver.state(),
    meta: (index) => raft.snapshotMeta(index),
    nowMs: monotonic.nowMs,
    cut: (index) => wal.cut(driver.compact(index, keptEntriesOf(config)) - 1),
    onMade: listeners.onSnapshot,
    onNote,
    onFailure,
  })
  const sampler = new Sampler(id, boot, clocks, driver, wal, transport, snapshotter, config, listeners.onSample)
  return { raft, wal, driver, transport, sampler, snapshotter, streams, startState }
}

function raftConfig(
  { id, voters, learners, raft, test }: NodeConfig,
  { random }: NodeHost,
): Parameters<typeof createRaft>[0] {
  return {
    ...raft,
    id,
    voters,
    learners,
    lease: raft.checkQuorum ? { driftPpm: LEASE_DRIFT_PPM } : null,
    random,
    maxEntriesPerMessage: ENTRIES_PER_MESSAGE_MAX,
    maxBytesPerMessage: BYTES_PER_MESSAGE_MAX,
    maxInflight: INFLIGHT_MAX,
    maxInflightBytes: INFLIGHT_BYTES_MAX,
    ...test?.core,
  }
}
