/**
 * Sends one snapshot to one follower. It reads the files piece by piece and limits the data in flight, so that
 * heartbeats get through between the chunks on a slow link. After a period without answers it asks the receiver where
 * to continue.
 */
import { join } from 'node:path'
import type { FileHandle, TimerHandle } from '../host'
import { totalBytes, type Manifest } from './manifest'
import type { SnapshotStore } from './store'
import { idOf, isSame, type SnapshotFrame, type StreamId } from './wire'

/** A link of 1 Mbit/s transfers one chunk in an eighth of a second. */
const CHUNK_BYTES = 16 * 1024
const WINDOW_CHUNKS_MAX = 64
/** The window grows while acknowledgements arrive faster than this, and shrinks otherwise. About one heartbeat. */
const DELAY_MS_TARGET = 50
/**
 * A small snapshot is first confirmed when it is installed. If the receiver has nothing of it so often, it was damaged,
 * not lost.
 */
const LOST_STARTS_MAX = 3
const SILENCE_MS_MIN = 250
const SILENCE_MS_MAX = 5_000
/** A transfer ends after this time without an answer. It restarts when the follower is heard from again. */
export const GIVE_UP_MS = 15_000

export interface SenderOptions {
  store: SnapshotStore
  manifest: Manifest
  /** the term in which this node is the leader */
  term: number
  nowMs: () => number
  send: (frame: SnapshotFrame) => void
  /**
   * Called once with the result. silent: no answer within `GIVE_UP_MS`; refused: the receiver has dropped the data,
   * which was damaged.
   */
  onEnd: (end: 'done' | 'silent' | 'refused' | Error) => void
}

export class SnapshotSender {
  private readonly id: StreamId
  private readonly total: number
  private acked = 0
  private sent = 0
  /** how often the receiver had nothing although its first chunk was sent */
  private lostStarts = 0
  private windowChunks = 1
  /** the chunk whose acknowledgement is being timed */
  private timed: { end: number; sentMs: number } | null = null
  private delayMs = 0
  private lastAckMs: number
  private silenceMs = SILENCE_MS_MIN
  private timer: TimerHandle | null = null
  private hasAnswered = false
  private isReading = false
  private hasEnded = false
  private file: { name: string; handle: FileHandle } | null = null

  constructor(private readonly options: SenderOptions) {
    this.id = idOf(options.manifest)
    this.total = totalBytes(options.manifest)
    this.lastAckMs = options.nowMs()
  }

  /** Begins the transfer, or asks the receiver where to continue. */
  offer(): void {
    const { manifest, term } = this.options
    this.hasAnswered = false
    this.timed = null
    this.windowChunks = 1
    this.options.send({ type: 'offer', id: this.id, term, manifest })
    this.armTimer()
  }

  onAck(frame: Extract<SnapshotFrame, { type: 'ack' }>): void {
    if (this.hasEnded || !isSame(frame.id, this.id)) return
    const nowMs = this.options.nowMs()
    this.lastAckMs = nowMs
    if (frame.isDone) return this.end('done')
    const isGoingOn = frame.received > this.acked
    if (
      !this.hasAnswered &&
      frame.received === 0 &&
      this.sent > 0 &&
      (this.acked > 0 || ++this.lostStarts === LOST_STARTS_MAX)
    )
      return this.end('refused')
    if (this.timed !== null && frame.received >= this.timed.end) this.adjustWindow(nowMs - this.timed.sentMs)
    // The first answer to an offer says where to continue. Later answers never move the position back.
    this.acked = this.hasAnswered ? Math.max(this.acked, frame.received) : frame.received
    if (!this.hasAnswered) this.sent = this.acked
    this.hasAnswered = true
    if (isGoingOn) this.silenceMs = Math.max(SILENCE_MS_MIN, 4 * this.delayMs)
    this.armTimer()
    this.sendNext()
  }

  /** Stops without calling `onEnd`: this node is no longer the leader, or it is stopping. */
  stop(): void {
    this.hasEnded = true
    if (this.timer !== null) this.options.store.host.timers.clearTimeout(this.timer)
    void this.closeFile()
  }

  private adjustWindow(delayMs: number): void {
    this.timed = null
    this.delayMs = delayMs
    const isQuick = delayMs <= DELAY_MS_TARGET
    this.windowChunks = isQuick
      ? Math.min(WINDOW_CHUNKS_MAX, this.windowChunks * 2)
      : Math.max(1, this.windowChunks >> 1)
  }

  private armTimer(): void {
    if (this.timer !== null) this.options.store.host.timers.clearTimeout(this.timer)
    this.timer = this.options.store.host.timers.setTimeout(() => {
      if (this.options.nowMs() - this.lastAckMs >= GIVE_UP_MS) return this.end('silent')
      this.silenceMs = Math.min(SILENCE_MS_MAX, this.silenceMs * 2)
      this.offer()
    }, this.silenceMs)
  }

  private sendNext(): void {
    if (this.isReading || this.hasEnded || !this.hasAnswered) return
    if (this.sent >= this.total || this.sent - this.acked >= this.windowChunks * CHUNK_BYTES) return
    this.isReading = true
    const offset = this.sent
    this.read(offset)
      .then((data) => {
        this.isReading = false
        if (this.hasEnded || !this.hasAnswered) return
        if (offset === this.sent) {
          this.sent += data.length
          this.timed ??= { end: this.sent, sentMs: this.options.nowMs() }
          this.options.send({ type: 'chunk', id: this.id, offset, data })
        }
        this.sendNext()
      })
      .catch((error: unknown) => this.end(error as Error))
  }

  /** @returns a piece from `offset` on, within one part */
  private async read(offset: number): Promise<Buffer> {
    const { manifest, store } = this.options
    let start = 0
    for (const { file, bytes } of manifest.parts) {
      if (offset < start + bytes) {
        const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, start + bytes - offset))
        const { bytesRead } = await (
          await this.handleOf(join(store.dir, file))
        ).read(buffer, 0, buffer.length, offset - start)
        if (bytesRead === 0)
          throw new Error(`snapshot ${file} ends at ${offset - start}, but the manifest says ${bytes}`)
        return buffer.subarray(0, bytesRead)
      }
      start += bytes
    }
    throw new Error(`snapshot sender: offset ${offset} is after the end at ${start}`)
  }

  private async handleOf(name: string): Promise<FileHandle> {
    if (this.file?.name === name) return this.file.handle
    await this.closeFile()
    const handle = await this.options.store.host.files.open(name, 'r')
    this.file = { name, handle }
    if (this.hasEnded) await this.closeFile()
    return handle
  }

  private async closeFile(): Promise<void> {
    const { file } = this
    this.file = null
    await file?.handle.close()
  }

  private end(end: 'done' | 'silent' | 'refused' | Error): void {
    if (this.hasEnded) return
    this.stop()
    this.options.onEnd(end)
  }
}
