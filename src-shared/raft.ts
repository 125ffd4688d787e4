/**
 * Raft settings of the nodes of a cluster. The plan defines them, the engine passes them on, and each node applies
 * them.
 */

/**
 * How timers adapt.
 * - `fixed`: not at all.
 * - `backoff`: the interval of heartbeats to a silent peer doubles, up to `maxProbeMs`.
 * - `adaptive`: election timeouts follow the measured round trips. The shortest is never below `floorMs`, the longest
 *   never above `ceilingMs`.
 */
export type TimerSettings =
  | { kind: 'fixed' }
  | { kind: 'backoff'; maxProbeMs: number }
  | { kind: 'adaptive'; floorMs: number; ceilingMs: number }

export interface SnapshotSettings {
  /** Entries applied since the last snapshot after which a new one is taken; null = their number does not matter. */
  entries: number | null
  /**
   * Age of the last snapshot after which a new one is taken, if entries were applied since; null = its age does not
   * matter.
   */
  ageMs: number | null
  /** Entries before the snapshot that stay in the log, for followers that lag a little. */
  keptEntries: number
  /** Snapshots in a chain, the full one included. Then a full one follows. */
  chainMax: number
}

export const SNAPSHOT_DEFAULTS: SnapshotSettings = { entries: 10_000, ageMs: null, keptEntries: 5_000, chainMax: 8 }
/** Most snapshots that one manifest can list. */
export const CHAIN_MAX_MOST = 64

export interface RaftSettings {
  heartbeatMs: number
  /** Shortest and longest. */
  electionTimeoutMs: [number, number]
  preVote: boolean
  checkQuorum: boolean
  reads: 'linearizable' | 'lease' | 'local'
  requestTimeoutMs: number
  timers: TimerSettings
  snapshot: SnapshotSettings
}
