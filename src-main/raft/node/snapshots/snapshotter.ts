/**
 * Decides when this node makes a snapshot and whether it is a full one, and shortens the log afterwards. The state is
 * captured in constant time between two turns; it is written to disk while the node continues to work.
 */
import type { Message } from '@shared/languages/text'
import type { SnapshotSettings } from '@shared/raft'
import type { SnapshotMeta } from '../../core/types'
import { say } from '../say'
import type { StateMachine } from '../state/machine'
import { type Manifest, totalBytes } from './manifest'
import type { SnapshotStore } from './store'

/** Above this share of changed keys, a full snapshot costs little more than the changes, and starts a new chain. */
const CHANGED_SHARE_MAX = 0.5
/**
 * A snapshot is also due when the entries since the last one take this many bytes, or as many as that snapshot if it is
 * larger. So neither the log nor the work for snapshots exceeds a multiple of the state.
 */
export const LOG_BYTES = 8 * 1024 * 1024

export interface SnapshotterOptions {
  store: SnapshotStore
  settings: SnapshotSettings
  /** default: LOG_BYTES */
  logBytes?: number | undefined
  machine: () => StateMachine
  /** @returns the core's metadata for a snapshot at this index */
  meta: (index: number) => SnapshotMeta | null
  nowMs: () => number
  /**
   * Removes log entries up to this index, which a durable snapshot covers, except for those that are kept for
   * followers.
   */
  cut: (index: number) => Promise<void>
  /** a new snapshot is durable */
  onMade: (index: number, kind: 'full' | 'changes') => void
  /** a broken chain, or anything else a person should know */
  onNote: (text: Message) => void
  onFailure: (error: Error) => void
}

/** `isNew` is false if no entry was applied since the newest snapshot */
export type SnapshotResult = { index: number; isNew: boolean; kind: 'full' | 'changes' | null }

export class Snapshotter {
  private making: Promise<SnapshotResult> | null = null
  private isStopped = false
  private lastMs: number
  /**
   * The snapshot since which the state machine tracks changes. Only this one can be extended. Null while a capture is
   * not durable: then only a full snapshot includes all changes.
   */
  private base: Manifest | null

  constructor(private readonly options: SnapshotterOptions) {
    this.lastMs = options.nowMs()
    this.base = options.store.manifest
  }

  /** Makes a snapshot if one is due. Must be called regularly. */
  check(): void {
    if (!this.isStopped && this.making === null && this.isDue())
      this.make().catch((error: unknown) => this.options.onFailure(error as Error))
  }

  /** The state machine was replaced by the one in this snapshot. */
  installed(manifest: Manifest): void {
    this.base = manifest
  }

  /** Resolves when no snapshot is being written any more. */
  async stop(): Promise<void> {
    this.isStopped = true
    await this.making?.catch(() => undefined) // the caller of `make` handles the failure
  }

  /**
   * Makes a snapshot, or joins one that is being made. If nothing was applied since the newest one, that one is
   * checked, and replaced if it is damaged.
   *
   * @throws if the disk fails
   */
  make(): Promise<SnapshotResult> {
    this.making ??= this.run().finally(() => (this.making = null))
    return this.making
  }

  private isDue(): boolean {
    const { store, settings, logBytes = LOG_BYTES, machine, nowMs } = this.options
    const applied = machine().applied - (store.manifest?.index ?? 0)
    if (applied <= 0) return false
    if (machine().size.logBytes >= Math.max(logBytes, store.manifest === null ? 0 : totalBytes(store.manifest)))
      return true
    return (
      (settings.entries !== null && applied >= settings.entries) ||
      (settings.ageMs !== null && nowMs() - this.lastMs >= settings.ageMs)
    )
  }

  private async run(): Promise<SnapshotResult> {
    const { store, nowMs } = this.options
    const isChecked = store.manifest !== null && (this.isChainWanted() || !this.hasNewEntries())
    const isChainWhole = isChecked && (await this.isChainWhole())
    const machine = this.options.machine()
    const newest = store.manifest
    const isDamaged = isChecked && !isChainWhole && machine.applied === newest?.index
    const meta = isDamaged ? newest : this.hasNewEntries() ? this.options.meta(machine.applied) : null
    if (meta === null) return { index: newest?.index ?? 0, isNew: false, kind: null }
    const isChainUsable = isChainWhole && this.isChainWanted() // a snapshot from the leader may have arrived meanwhile
    const capturedMs = nowMs()
    const capture = machine.capture(isChainUsable ? 'changes' : 'full')
    this.base = null
    const saved = await store.save(capture, meta)
    if (saved === null) return { index: store.manifest?.index ?? 0, isNew: false, kind: null }
    if (this.options.machine() === machine) this.base = saved
    this.lastMs = capturedMs
    this.options.onMade(meta.index, capture.kind)
    await this.options.cut(meta.index)
    return { index: meta.index, isNew: true, kind: capture.kind }
  }

  private hasNewEntries(): boolean {
    const { machine, store } = this.options
    return machine().applied > (store.manifest?.index ?? 0)
  }

  private isChainWanted(): boolean {
    const { base } = this
    const { keys, changed } = this.options.machine().size
    return (
      base !== null &&
      base === this.options.store.manifest &&
      base.parts.length < this.options.settings.chainMax &&
      changed <= keys * CHANGED_SHARE_MAX
    )
  }

  /** Reads the whole chain, so it is called only before changes are added to it, and if nothing else is to be done. */
  private async isChainWhole(): Promise<boolean> {
    const fault = await this.options.store.chainFault()
    if (fault !== null) this.options.onNote(say.snapshot.chainDamaged(fault))
    return fault === null
  }
}
