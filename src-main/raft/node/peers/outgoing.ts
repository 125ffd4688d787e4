/**
 * The outgoing direction of a link: one connection, opened by this node, which carries only its frames.
 *
 * It reconnects quickly and keeps almost nothing that it can't send. The core repeats what still matters, and old
 * messages would only delay new ones once the link recovers.
 */
import type { Message } from '../../core/types'
import type { Connection, NodeHost, TimerHandle } from '../host'
import { FRAME_HEADER_BYTES, FrameType, FrameWriter } from './frame'
import type { FrameFate } from './frame-delivery'
import { encodeHello, type Hello } from './hello'
import { encodeMessage } from './message'
import { type RoundTrip, STAMP_BYTES } from './round-trip'

/**
 * A dead peer's proxy accepts a connection and closes it at once. The delay is therefore reset only after a connection
 * that lasted.
 */
const REDIAL_MS_MIN = 20
const REDIAL_MS_MAX = 100
const LASTED_MS = 500
const CONNECT_TIMEOUT_MS = 1_000
/**
 * Unsent bytes that the socket may hold. Beyond that the link counts as stalled, and only the newest message of each
 * type is kept.
 */
const BACKLOG_BYTES_MAX = 1024 * 1024
/** The frame's number on this connection, from 1. */
export const NUMBER_BYTES = 4
/** Every payload begins with the frame's number and its stamp. */
export const PREFIX_BYTES = NUMBER_BYTES + STAMP_BYTES
/** Free space in front of every payload, for the frame header and the prefix. */
export const HEADROOM_BYTES = FRAME_HEADER_BYTES + PREFIX_BYTES
/** How long a delayed frame waits for another frame to overtake it. Then a ping is sent, which overtakes it. */
const LATE_MS_MAX = 50
const LATE_FRAMES_MAX = 16

export const readNumber = (payload: Buffer): number => payload.readUInt32LE(0)

export class OutgoingLink {
  isConnected = false
  /** frames passed to the socket, and messages dropped, since the process started */
  sent = 0
  dropped = 0
  /** draws the fate of each frame; null if all are sent normally */
  drawFate: (() => FrameFate) | null = null
  private lastSentMs = 0
  private number = 0
  private readonly delayed: { type: FrameType; buffer: Buffer }[] = []
  private delayedTimer: TimerHandle | null = null
  /** the frame that is written now must not be delayed itself */
  private isOvertaking = false
  private socket: Connection | null = null
  private writer = new FrameWriter()
  private redialMs = REDIAL_MS_MIN
  private redialTimer: TimerHandle | null = null
  private isClosed = false
  private isCorked = false
  /** at most one message per type: a newer heartbeat, vote or reply replaces an older one */
  private readonly held = new Map<Message['type'], Message>()

  constructor(
    private readonly port: number,
    private readonly hash: Buffer,
    private readonly hello: Hello,
    private readonly roundTrip: RoundTrip,
    private readonly nowMs: () => number,
    private readonly host: Pick<NodeHost, 'network' | 'timers'>,
  ) {}

  dial(): void {
    if (this.isClosed) return
    const socket = this.host.network.connect(this.port)
    const dialledMs = this.nowMs()
    this.socket = socket
    socket.setTimeout(CONNECT_TIMEOUT_MS, () => {
      if (!this.isConnected) socket.destroy()
    })
    socket.on('connect', () => {
      socket.setTimeout(0)
      this.isConnected = true
      this.writer = new FrameWriter()
      this.number = 0
      for (const piece of this.writer.seal(FrameType.hello, encodeHello(this.hash, this.hello, FRAME_HEADER_BYTES)))
        socket.write(piece)
      this.ping()
    })
    socket.on('drain', () => this.sendHeld())
    socket.on('data', () => socket.destroy()) // this direction never receives data, so the other end is not a peer
    socket.on('error', () => undefined) // 'close' follows, which reconnects
    socket.on('close', () => this.onClosed(this.nowMs() - dialledMs))
  }

  send(message: Message): void {
    if (!this.isConnected || this.socket === null) {
      this.dropped++
      return
    }
    if (this.socket.writableLength <= BACKLOG_BYTES_MAX) {
      this.write(FrameType.message, encodeMessage(message, HEADROOM_BYTES))
    } else if (message.type === 'append' && message.entries.length > 0) {
      this.dropped++
    } else {
      if (this.held.has(message.type)) this.dropped++
      this.held.set(message.type, message)
    }
  }

  /**
   * @param buffer the payload after HEADROOM_BYTES; dropped while the link is stalled, since the snapshot protocol
   *   repeats it
   */
  sendSnapshot(buffer: Buffer): void {
    if (this.isConnected && this.socket !== null && this.socket.writableLength <= BACKLOG_BYTES_MAX)
      this.write(FrameType.snapshot, buffer)
    else this.dropped++
  }

  /** Sends a frame with only a stamp, so that an idle link has a round-trip time and reveals a cut. */
  ping(idleMs = 0): void {
    if (this.socket === null || !this.isConnected || this.nowMs() - this.lastSentMs < idleMs) return
    if (this.socket.writableLength <= BACKLOG_BYTES_MAX) this.write(FrameType.ping, Buffer.allocUnsafe(HEADROOM_BYTES))
  }

  close(): void {
    this.isClosed = true
    if (this.redialTimer !== null) this.host.timers.clearTimeout(this.redialTimer)
    this.dropDelayed()
    this.socket?.destroy()
  }

  private write(type: FrameType, buffer: Buffer): void {
    const socket = this.socket
    if (socket === null) return
    this.lastSentMs = this.nowMs()
    buffer.writeUInt32LE(++this.number, FRAME_HEADER_BYTES)
    this.roundTrip.writeStamp(buffer, FRAME_HEADER_BYTES + NUMBER_BYTES, this.lastSentMs)
    const fate = this.drawFate?.()
    if (fate?.isLost) return
    const copies = fate?.isTwice ? [buffer, Buffer.from(buffer)] : [buffer] // sealing changes the buffer
    if (fate?.isLate && !this.isOvertaking && this.delayed.length < LATE_FRAMES_MAX) return this.delay(type, copies)
    for (const copy of copies) this.put(socket, type, copy)
    this.sendDelayed(socket)
  }

  private delay(type: FrameType, copies: readonly Buffer[]): void {
    for (const buffer of copies) this.delayed.push({ type, buffer })
    this.delayedTimer ??= this.host.timers.setTimeout(() => this.overtake(), LATE_MS_MAX)
  }

  /** Sends a ping ahead of the delayed frames, and another one if that is lost. */
  private overtake(): void {
    this.isOvertaking = true
    this.ping()
    this.isOvertaking = false
    if (this.delayedTimer !== null) this.delayedTimer = this.host.timers.setTimeout(() => this.overtake(), LATE_MS_MAX)
  }

  private sendDelayed(socket: Connection): void {
    if (this.delayedTimer === null) return
    this.host.timers.clearTimeout(this.delayedTimer)
    this.delayedTimer = null
    for (const { type, buffer } of this.delayed.splice(0)) this.put(socket, type, buffer)
  }

  private put(socket: Connection, type: FrameType, buffer: Buffer): void {
    if (!this.isCorked) {
      // all frames of one turn leave in one system call
      this.isCorked = true
      socket.cork()
      process.nextTick(() => {
        this.isCorked = false
        socket.uncork()
      })
    }
    for (const piece of this.writer.seal(type, buffer)) socket.write(piece)
    this.sent++
  }

  private sendHeld(): void {
    const messages = [...this.held.values()]
    this.held.clear()
    for (const message of messages) this.send(message)
  }

  private onClosed(lastedMs: number): void {
    this.isConnected = false
    this.socket = null
    this.isCorked = false
    this.held.clear()
    this.dropDelayed()
    if (this.isClosed) return
    this.redialMs = lastedMs >= LASTED_MS ? REDIAL_MS_MIN : Math.min(this.redialMs * 2, REDIAL_MS_MAX)
    this.redialTimer = this.host.timers.setTimeout(() => this.dial(), this.redialMs)
  }

  private dropDelayed(): void {
    if (this.delayedTimer !== null) this.host.timers.clearTimeout(this.delayedTimer)
    this.delayedTimer = null
    this.delayed.length = 0
  }
}
