/**
 * Writes the frames for one side of a connection. They pass unchanged until a fault drops, adds or delays one. From then
 * on, it keeps right what the streams share:
 *
 * - **Header compression.** The receiver's table no longer matches the sender's, so every block is written to stand alone.
 * - **Flow control** (RFC 9113 §5.2). Data that is dropped or held is credited to its sender at once, so that other streams
 *   go on. Data that is late or made up is a debt, which the receiver's next credits pay. It waits for room in the
 *   receiver's windows.
 */
import {
  DATA,
  encodeFrame,
  endsStream,
  type Frame,
  frameOf,
  readUint31,
  RST_STREAM,
  SAFE_PAYLOAD_BYTES,
  SETTING_BYTES,
  windowBytesOf,
} from './frames'

const INITIAL_WINDOW_BYTES = 65_535
const SETTINGS_INITIAL_WINDOW_SIZE = 4
/** A delay ends early if the service sends more than this meanwhile. A frame counts as at least a kilobyte. */
const HELD_BYTES_MAX = 32 * 2 ** 20
const FRAME_BYTES_MIN = 1_024

/** The frames of one stream that have to wait. */
interface Queue {
  /** `isDebt`: the sender's window doesn't count the frame, because it has been credited or is made up */
  entries: { frame: Frame; isDebt: boolean }[]
  isHeld: boolean
  /** the receiver's credits for the stream, less the data that it has got; Infinity = the sender sees to that */
  balanceBytes: number
  heldBytes: number
}

export class Outlet {
  /** the outlet to the sender */
  opposite!: Outlet
  /** the receiver has got data that the sender doesn't know of, or has sent long before. Whoever reads it resets it */
  hasSentOwnData = false
  private isRewriting = false
  /** A frame has passed in part, or the sender's first one has not passed. Nothing may come between. */
  private isBlocked = true
  private readonly behindBlock: Frame[] = []
  private readonly queues = new Map<number, Queue>()
  /** what is left of the receiver's window for the connection */
  private roomBytes = INITIAL_WINDOW_BYTES
  /** by how much the sender takes that window for larger */
  private debtBytes = 0
  private streamWindowBytes = INITIAL_WINDOW_BYTES
  private onEmpty: (() => void)[] = []

  /** @param write gets the bytes, and whether the tap has made up their frame */
  constructor(private readonly write: (bytes: Buffer, isMadeUp: boolean) => void) {}

  /** Whether the tap has changed anything, so that every frame has to wait until it is complete. */
  get isChanged(): boolean {
    return this.isRewriting || this.debtBytes > 0 || this.queues.size > 0
  }

  get hasQueues(): boolean {
    return this.queues.size > 0
  }

  /** Passes on bytes that are not a whole frame. */
  passPart(bytes: Buffer): void {
    this.isBlocked = true
    this.write(bytes, false)
  }

  /** Passes on a frame of the sender. */
  pass(frame: Frame): void {
    const bytes = windowBytesOf(frame)
    const mustWait = this.queues.has(frame.stream) || (this.debtBytes > 0 && bytes > this.roomBytes)
    if (mustWait && !frame.hasPassed && (frame.type <= RST_STREAM || frame.fields)) this.enqueue(frame)
    else {
      this.roomBytes -= bytes
      if (!frame.hasPassed) this.writeFrame(frame)
    }
    this.unblock()
  }

  /** Sends a frame that the tap has made, or one of the sender that it has dropped before. */
  add(frame: Frame): void {
    const { raw: _raw, ...own } = frame
    if (own.type <= RST_STREAM && (own.type === DATA || this.queues.has(own.stream))) {
      this.queueOf(own.stream, 0).entries.push({ frame: own, isDebt: true })
      this.flush()
    } else if (this.isBlocked) this.behindBlock.push(own)
    else this.writeFrame(own)
  }

  /** Drops a frame of the sender. @param isStreamCredited the sender may go on with this stream too */
  drop(frame: Frame, isStreamCredited = false): void {
    if (frame.fields) this.isRewriting = true
    this.credit(0, windowBytesOf(frame))
    if (isStreamCredited && !endsStream(frame)) this.credit(frame.stream, windowBytesOf(frame))
  }

  /** Holds back the frames of a stream of which the receiver has got none. */
  hold(stream: number): void {
    this.queueOf(stream, 0).isHeld = true
  }

  release(stream: number): void {
    const queue = this.queues.get(stream)
    if (queue) queue.isHeld = false
    this.flush()
  }

  /** Drops the frames of a stream that wait. */
  forget(stream: number): void {
    const queue = this.queues.get(stream)
    if (!queue) return
    this.queues.delete(stream)
    for (const { frame, isDebt } of queue.entries) if (!isDebt) this.drop(frame)
    this.flush()
  }

  /** The receiver has gone. */
  forgetAll(): void {
    this.queues.clear()
    this.flush()
  }

  /** Calls back once no frame waits. */
  whenEmpty(then: () => void): void {
    this.onEmpty.push(then)
    this.flush()
  }

  /** Reads the receiver's `WINDOW_UPDATE`. Returns what the sender gets of it; null = nothing. */
  granted(frame: Frame): Frame | null {
    const bytes = readUint31(frame.payload)
    const queue = this.queues.get(frame.stream)
    if (queue) queue.balanceBytes += bytes
    if (frame.stream === 0) this.roomBytes += bytes
    this.flush()
    const paid = frame.stream === 0 && !frame.hasPassed ? Math.min(this.debtBytes, bytes) : 0
    this.debtBytes -= paid
    return paid === 0 ? frame : paid === bytes ? null : frameOf.windowUpdate(0, bytes - paid)
  }

  /** Reads the receiver's `SETTINGS`. */
  configured({ payload }: Frame): void {
    for (let at = 0; at < payload.length; at += SETTING_BYTES)
      if (payload.readUInt16BE(at) === SETTINGS_INITIAL_WINDOW_SIZE)
        this.streamWindowBytes = payload.readUInt32BE(at + 2)
    this.flush()
  }

  private queueOf(stream: number, balanceBytes: number): Queue {
    let queue = this.queues.get(stream)
    if (!queue) this.queues.set(stream, (queue = { entries: [], isHeld: false, balanceBytes, heldBytes: 0 }))
    return queue
  }

  private enqueue(frame: Frame): void {
    const queue = this.queueOf(frame.stream, Infinity)
    const { type, stream, payload } = frame
    if (frame.fields) this.isRewriting = true
    // Padding is left out, so that the data can be split.
    const paddingBytes = type === DATA ? windowBytesOf(frame) - payload.length : 0
    this.credit(stream, paddingBytes)
    this.credit(0, queue.isHeld ? windowBytesOf(frame) : paddingBytes)
    const plain = type === DATA ? frameOf.data(stream, payload, endsStream(frame)) : frame
    queue.entries.push({ frame: plain, isDebt: queue.isHeld })
    queue.heldBytes += Math.max(payload.length, FRAME_BYTES_MIN)
    if (queue.heldBytes > HELD_BYTES_MAX) queue.isHeld = false
  }

  private credit(stream: number, bytes: number): void {
    if (bytes > 0) this.opposite.add(frameOf.windowUpdate(stream, bytes))
  }

  private unblock(): void {
    this.isBlocked = false
    if (this.behindBlock.length > 0) for (const frame of this.behindBlock.splice(0)) this.writeFrame(frame)
    this.flush()
  }

  private flush(): void {
    if (!this.isBlocked && this.hasQueues)
      for (const [stream, queue] of this.queues) if (!queue.isHeld) this.flushQueue(stream, queue)
    if (this.onEmpty.length === 0 || [...this.queues.values()].some(({ entries }) => entries.length > 0)) return
    for (const then of this.onEmpty.splice(0)) then()
  }

  private flushQueue(stream: number, queue: Queue): void {
    let hasEnded = false
    for (let entry = queue.entries[0]; entry; entry = queue.entries[0]) {
      let { frame } = entry
      const wanted = windowBytesOf(frame)
      const allowed = Math.min(this.roomBytes, this.streamWindowBytes + queue.balanceBytes, SAFE_PAYLOAD_BYTES)
      if (wanted > 0 && allowed <= 0) return
      if (wanted > 0 && wanted > allowed) {
        entry.frame = frameOf.data(stream, frame.payload.subarray(allowed), endsStream(frame))
        frame = frameOf.data(stream, frame.payload.subarray(0, allowed), false)
      } else queue.entries.shift()
      const bytes = windowBytesOf(frame)
      this.roomBytes -= bytes
      queue.balanceBytes -= bytes
      if (entry.isDebt) this.debtBytes += bytes
      if (bytes > 0) this.hasSentOwnData = true
      hasEnded ||= endsStream(frame) || frame.type === RST_STREAM
      this.writeFrame(frame)
    }
    if (hasEnded || queue.balanceBytes === Infinity) this.queues.delete(stream)
  }

  private writeFrame(frame: Frame): void {
    const { raw, fields } = frame
    if (fields && !raw) this.isRewriting = true
    this.write(raw && !(fields && this.isRewriting) ? raw : encodeFrame(frame), !raw)
  }
}
