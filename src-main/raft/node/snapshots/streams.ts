/** All snapshot transfers of this node: one sender per follower, each at its own pace, and one receiver. */
import type { LogIndex, NodeId, Term } from '../../core/types'
import { say } from '../say'
import type { Manifest } from './manifest'
import { type ReceiverOptions, SnapshotReceiver } from './receiver'
import { GIVE_UP_MS, SnapshotSender } from './sender'
import { decodeSnapshotFrame } from './wire'

export interface StreamsOptions extends ReceiverOptions {
  nowMs: () => number
  term: () => Term
  /** the highest index that this node knows to be committed */
  known: () => number
  /** The newest snapshot may be damaged on this disk. Resolves when there is a whole one. */
  repair: () => Promise<unknown>
  /** this follower has the snapshot */
  onDone: (to: NodeId) => void
  /** the transfer to this follower failed */
  onGivenUp: (to: NodeId) => void
}

export class SnapshotStreams {
  private readonly senders = new Map<NodeId, { sender: SnapshotSender; manifest: Manifest; wantedIndex: number }>()
  private readonly receiver: SnapshotReceiver

  constructor(private readonly options: StreamsOptions) {
    this.receiver = new SnapshotReceiver(options)
  }

  /**
   * Sends the newest snapshot to a follower. If an older one is already being sent, the newest follows after it: the
   * core requests a snapshot only once, and the log may meanwhile have been cut past the end of the first.
   *
   * @param wantedIndex the follower needs a snapshot that reaches at least to this index
   */
  start(to: NodeId, wantedIndex: LogIndex): void {
    const current = this.senders.get(to)
    if (current !== undefined) {
      current.wantedIndex = wantedIndex
      return
    }
    const { store, nowMs, term, send, onDone, onGivenUp, repair, onNote, onFailure } = this.options
    const manifest = store.pin()
    if (manifest === null) return onGivenUp(to)
    const sender = new SnapshotSender({
      store,
      manifest,
      term: term(),
      nowMs,
      send: (frame) => send(to, frame),
      onEnd: (end) => {
        const wantedNow = this.senders.get(to)?.wantedIndex ?? 0
        this.forget(to)
        if (end === 'done') {
          onNote(say.snapshot.received(to, manifest.index))
          return wantedNow > manifest.index ? this.start(to, wantedNow) : onDone(to)
        }
        if (end === 'silent') {
          onNote(say.snapshot.unanswered(to, GIVE_UP_MS))
          return onGivenUp(to)
        }
        const reason = end === 'refused' ? say.snapshot.arrivedDamaged : end.message
        onNote(say.snapshot.stopped(to, reason))
        repair().then(() => onGivenUp(to), onFailure)
      },
    })
    this.senders.set(to, { sender, manifest, wantedIndex })
    onNote(say.snapshot.sending(manifest.index, to))
    sender.offer()
  }

  /** @returns false if the bytes are not a snapshot frame */
  handleFrame(from: NodeId, bytes: Buffer, start: number): boolean {
    const frame = decodeSnapshotFrame(bytes, start)
    switch (frame?.type) {
      case undefined:
        return false
      case 'ack':
        this.senders.get(from)?.sender.onAck(frame)
        return true
      case 'offer': {
        // ignores a former leader; a leader of a newer term sends Raft messages first
        if (frame.term === this.options.term())
          this.receiver.offer(from, frame, frame.manifest.index > this.options.known())
        return true
      }
      case 'chunk':
        this.receiver.chunk(from, frame)
        return true
    }
  }

  /** Called when this node is no longer the leader. */
  stopSending(): void {
    for (const [to, { sender }] of this.senders) {
      sender.stop()
      this.forget(to)
    }
  }

  async stop(): Promise<void> {
    this.stopSending()
    await this.receiver.stop()
  }

  /** @returns the followers to which a snapshot is being sent */
  sending(): NodeId[] {
    return [...this.senders.keys()]
  }

  private forget(to: NodeId): void {
    const entry = this.senders.get(to)
    if (entry !== undefined) this.options.store.unpin(entry.manifest)
    this.senders.delete(to)
  }
}
