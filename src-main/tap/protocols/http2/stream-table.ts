/** The open streams of one HTTP/2 connection, and those that a fault has ended. */
import { type Frame, HEADERS, windowBytesOf } from './frames'
import { GrpcCall, isGrpc } from './grpc-call'
import { PlainCall } from './plain-call'
import type { StreamCall } from './stream-call'

/** A caller that opens more streams than this at once is no longer followed. */
const OPEN_MAX = 10_000
/** Frames of a stream may still be on their way when it ends. They have arrived before this many others have ended. */
const ENDED_MAX = 10_000
/** A side may send this much on a stream whose data is dropped, so that an ordinary message is seen to its end. */
const DROPPED_BYTES_MAX = 8 * 2 ** 20

/**
 * - `withheld`: the service gets nothing of the stream.
 * - `taken`: the caller gets nothing of the answer.
 * - `delayed`: it gets the answer late.
 */
type Fate = 'passing' | 'withheld' | 'taken' | 'delayed'

export class Stream {
  readonly id: number
  readonly call: StreamCall
  fate: Fate = 'passing'
  /** the listener knows of it */
  isAnnounced = false
  /** the caller has ended its side, and the service its own */
  isSent = false
  isAnswered = false
  /** of the service's answer */
  head: Frame | null = null
  /** a fault has sent the caller the head of an answer */
  hasCallerHead = false
  private droppedBytes = 0

  constructor(
    readonly opening: Frame,
    readonly atNs: number,
    salt: string | null,
  ) {
    const fields = opening.fields!
    this.id = opening.stream
    this.call = new (isGrpc(fields) ? GrpcCall : PlainCall)(this.id, fields, salt)
  }

  /** Counts a frame that is dropped, and returns whether its sender may go on. */
  takesMore(frame: Frame): boolean {
    return (this.droppedBytes += windowBytesOf(frame)) <= DROPPED_BYTES_MAX
  }
}

export class StreamTable {
  /** the streams that the caller has given up, while the service still works on them */
  readonly hiddenGiveUps = new Set<number>()
  private readonly open = new Map<number, Stream>()
  /** oldest first */
  private readonly ended = new Set<number>()
  private diverted = 0
  private lastId = 0

  get all(): Iterable<Stream> {
    return this.open.values()
  }

  get isOverfull(): boolean {
    return this.open.size + this.hiddenGiveUps.size > OPEN_MAX
  }

  /** Whether a fault acts on an open stream. */
  get hasDiverted(): boolean {
    return this.diverted > 0
  }

  get(id: number): Stream | undefined {
    return this.open.get(id)
  }

  /** Whether a fault has ended this stream, so that its further frames are dropped. */
  isEnded(id: number): boolean {
    return this.ended.has(id)
  }

  isBegunBy({ type, stream }: Frame): boolean {
    return type === HEADERS && stream > this.lastId
  }

  begin(opening: Frame, atNs: number, salt: string | null): void {
    this.lastId = opening.stream
    this.open.set(opening.stream, new Stream(opening, atNs, salt))
  }

  divert(id: number, fate: Exclude<Fate, 'passing'>): void {
    this.open.get(id)!.fate = fate
    this.diverted++
  }

  /** @param dropsRest its further frames are dropped, because the two sides don't agree on its state */
  end({ id, fate }: Stream, dropsRest: boolean): void {
    if (!this.open.delete(id)) return
    if (fate !== 'passing') this.diverted--
    if (dropsRest) this.ended.add(id)
    if (this.ended.size > ENDED_MAX) this.ended.delete(this.ended.values().next().value!)
  }
}
