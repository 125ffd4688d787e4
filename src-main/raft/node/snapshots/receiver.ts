/**
 * Receives a snapshot from the leader in chunks. The received data survives a lost connection and a restart: the next
 * offer of the same snapshot continues there. An offer of another snapshot starts over.
 */
import type { Message } from '@shared/languages/text'
import type { NodeId } from '../../core/types'
import { say } from '../say'
import type { StateMachine } from '../state/machine'
import { totalBytes, type Manifest } from './manifest'
import { CorruptSnapshot } from './part-files'
import { PartialSnapshot } from './partial'
import type { SnapshotStore } from './store'
import { isSame, type SnapshotFrame, type StreamId } from './wire'

/** More than a sender ever has in flight. Chunks beyond it are dropped and sent again. */
const WAITING_BYTES_MAX = 4 * 1024 * 1024

export interface ReceiverOptions {
  store: SnapshotStore
  send: (to: NodeId, frame: SnapshotFrame) => void
  /** the received snapshot is durable, and `machine` holds its state */
  onInstalled: (manifest: Manifest, machine: StateMachine) => void
  onNote: (text: Message) => void
  onFailure: (error: Error) => void
}

export class SnapshotReceiver {
  private incoming: PartialSnapshot | null = null
  /** the newest snapshot that was installed */
  private done: StreamId | null = null
  private waitingBytes = 0
  private work: Promise<void> = Promise.resolve()
  private isStopped = false

  constructor(private readonly options: ReceiverOptions) {}

  /** @param isNeeded false if this node already has all entries of the snapshot */
  offer(from: string, { id, manifest }: Extract<SnapshotFrame, { type: 'offer' }>, isNeeded: boolean): void {
    this.enqueue(async () => {
      if (!isNeeded || (this.done !== null && isSame(this.done, id)))
        return this.ack(from, id, totalBytes(manifest), true)
      if (this.incoming === null || !isSame(this.incoming.id, id)) {
        await this.drop()
        this.incoming = await PartialSnapshot.open(
          this.options.store.host,
          this.options.store.incomingDir,
          id,
          manifest,
        )
      }
      await this.reportProgress(from, this.incoming)
    })
  }

  chunk(from: string, { id, offset, data }: Extract<SnapshotFrame, { type: 'chunk' }>): void {
    if (this.waitingBytes + data.length > WAITING_BYTES_MAX) return
    this.waitingBytes += data.length
    this.enqueue(async () => {
      this.waitingBytes -= data.length
      const { incoming } = this
      if (incoming === null || !isSame(incoming.id, id)) return
      await incoming.write(offset, data)
      await this.reportProgress(from, incoming)
    })
  }

  async stop(): Promise<void> {
    this.isStopped = true
    await this.work
    await this.drop()
  }

  /** Reports the progress, also after a repeated chunk or a gap. An offer may find all data already received. */
  private reportProgress(from: string, incoming: PartialSnapshot): Promise<void> | void {
    if (incoming.received === incoming.total) return this.complete(from, incoming)
    this.ack(from, incoming.id, incoming.received, false)
  }

  private async complete(from: string, incoming: PartialSnapshot): Promise<void> {
    await incoming.sync()
    const { store, onInstalled, onNote } = this.options
    const machine = await store.install(incoming.manifest).catch(asCorruption)
    const isDamaged = machine instanceof CorruptSnapshot
    if (!isDamaged) onInstalled(incoming.manifest, machine)
    await incoming.remove()
    this.incoming = null
    if (isDamaged) return onNote(say.snapshot.receivedDamaged(machine.fault))
    this.done = incoming.id
    this.ack(from, incoming.id, incoming.total, true)
  }

  private async drop(): Promise<void> {
    await this.incoming?.close()
    this.incoming = null
  }

  private ack(to: string, id: StreamId, received: number, isDone: boolean): void {
    this.options.send(to, { type: 'ack', id, received, isDone })
  }

  private enqueue(work: () => Promise<void>): void {
    this.work = this.work
      .then(() => (this.isStopped ? undefined : work()))
      .catch((error: unknown) => this.options.onFailure(error as Error))
  }
}

/** Returns the error if another transfer can fix it. All other failures are disk failures. */
function asCorruption(error: unknown): CorruptSnapshot {
  if (error instanceof CorruptSnapshot) return error
  throw error
}
