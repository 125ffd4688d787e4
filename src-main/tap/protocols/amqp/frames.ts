/** Reads and writes the frames of AMQP 0-9-1 (§4.2). A frame is one message to the tap. */
import { PartReader } from './part-reader'

export const FRAME = { method: 1, header: 2, body: 3, heartbeat: 8 } as const
const FRAME_TYPES: readonly number[] = Object.values(FRAME)
const FRAME_END = 0xce
/** the type, the channel, and the size of the payload */
const PREFIX_BYTES = 7
/** eight times the largest frame that RabbitMQ allows by default. Only bodies may be longer */
const HEAD_BYTES_MAX = 1024 * 1024

/** 0-9-1, and the header of 0-9, which older clients send for it. AMQP 1.0 has others. */
const GREETINGS = ['AMQP\0\0\x09\x01', 'AMQP\x01\x01\0\x09']
const GREETING_BYTES = 8

/** Returns whether a client's first bytes are a greeting; null = they are too few to tell. */
export function isGreeting(start: Buffer): boolean | null {
  const text = start.toString('latin1', 0, GREETING_BYTES)
  return GREETINGS.some((greeting) => greeting.startsWith(text)) && (text.length === GREETING_BYTES || null)
}

/** Each method may throw a `RangeError` to say that the frame is not valid. */
export interface FrameHandler {
  /** present on the client's side, which begins with a greeting */
  greeted?(): void
  method(channel: number, fields: Fields): void
  header(channel: number, fields: Fields): void
  bodyBegan(channel: number): void
  bodyContinued(channel: number, piece: Buffer): void
  bodyEnded(channel: number): void
}

export class FrameReader extends PartReader {
  /** A payload includes the end of its frame. */
  private part: 'greeting' | 'prefix' | 'payload'
  private type = 0
  private channel = 0

  constructor(private readonly handler: FrameHandler) {
    super()
    this.part = handler.greeted ? 'greeting' : 'prefix'
    this.left = handler.greeted ? GREETING_BYTES : PREFIX_BYTES
  }

  protected readPiece(piece: Buffer): void {
    if (this.state === 'body') this.readBody(piece)
    else this.readHead(piece)
  }

  private readHead(piece: Buffer): void {
    if (this.left > 0) {
      this.pieces.push(piece)
      if (this.part === 'greeting') check(isGreeting(Buffer.concat(this.pieces)) !== false)
      return
    }
    const whole = this.pieces.length === 0 ? piece : Buffer.concat([...this.pieces.splice(0), piece])
    if (this.part === 'prefix') return this.beginPayload(whole)
    if (this.part === 'greeting') {
      check(isGreeting(whole) === true)
      this.handler.greeted!()
    } else {
      check(whole.at(-1) === FRAME_END)
      if (this.type === FRAME.method) this.handler.method(this.channel, new Fields(whole))
      else if (this.type === FRAME.header) this.handler.header(this.channel, new Fields(whole))
    }
    this.endFrame()
  }

  private beginPayload(prefix: Buffer): void {
    this.type = prefix[0]!
    this.channel = prefix.readUInt16BE(1)
    this.left = prefix.readUInt32BE(3) + 1
    this.part = 'payload'
    if (this.type !== FRAME.body) return check(FRAME_TYPES.includes(this.type) && this.left <= HEAD_BYTES_MAX)
    this.handler.bodyBegan(this.channel)
    this.state = 'body'
  }

  private readBody(piece: Buffer): void {
    if (this.left > 0) return this.handler.bodyContinued(this.channel, piece)
    check(piece.at(-1) === FRAME_END)
    this.handler.bodyContinued(this.channel, piece.subarray(0, -1))
    this.handler.bodyEnded(this.channel)
    this.endFrame()
  }

  private endFrame(): void {
    this.state = 'idle'
    this.part = 'prefix'
    this.left = PREFIX_BYTES
  }
}

export function check(isValid: boolean): asserts isValid {
  if (!isValid) throw new RangeError('not a valid frame')
}

/** Reads the fields of a payload in their order (§4.2.5). Each method throws a `RangeError` beyond its end. */
export class Fields {
  private at = 0

  constructor(private readonly payload: Buffer) {}

  octet(): number {
    return this.payload.readUInt8(this.advance(1))
  }

  short(): number {
    return this.payload.readUInt16BE(this.advance(2))
  }

  long(): number {
    return this.payload.readUInt32BE(this.advance(4))
  }

  longLong(): number {
    return this.long() * 2 ** 32 + this.long()
  }

  text(): string {
    return this.payload.toString('utf8', this.advance(this.octet()), this.at)
  }

  /** Returns the bytes of a table. */
  table(): Buffer {
    return this.payload.subarray(this.advance(this.long()), this.at)
  }

  /** Returns the position before the step. */
  private advance(bytes: number): number {
    check((this.at += bytes) < this.payload.length)
    return this.at - bytes
  }
}

/** Returns what follows a key in a table or in one within it, beginning with the type of its value; null = it is absent. */
export function entryOf(table: Buffer, key: string): Buffer | null {
  const written = shortText(key)
  const at = table.indexOf(written)
  return at < 0 ? null : table.subarray(at + written.length)
}

export const shortText = (text: string): Buffer => Buffer.from([Buffer.byteLength(text), ...Buffer.from(text)])

export function unsigned(value: number, bytes: 1 | 2 | 4 | 8): Buffer {
  const written = Buffer.alloc(8)
  written.writeBigUInt64BE(BigInt(value))
  return written.subarray(8 - bytes)
}

export function frameOf(type: number, channel: number, ...fields: Buffer[]): Buffer {
  const payload = Buffer.concat(fields)
  const prefix = [unsigned(type, 1), unsigned(channel, 2), unsigned(payload.length, 4)]
  return Buffer.concat([...prefix, payload, unsigned(FRAME_END, 1)])
}
