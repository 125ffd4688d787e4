/** Reads and writes the frames of AMQP 1.0 (§2.3). A frame, or the header of a layer, is one message to the tap. */
import { check, unsigned } from '../amqp/frames'
import { PartReader } from '../amqp/part-reader'
import { Value } from './values'

/** Each side sends the first before SASL, if there is any, and the second before `open`. */
const HEADERS = ['AMQP\x03\x01\0\0', 'AMQP\0\x01\0\0']
/** of a header, and of a frame's size, offset, type and channel */
const PREFIX_BYTES = 8
/** The rest of a longer frame is streamed. It can only be the content of a message. */
const HEAD_BYTES_MAX = 256 * 1024

/** Returns whether these bytes begin with a header; null = they are too few to tell. */
export function isHeader(start: Buffer): boolean | null {
  const text = start.toString('latin1', 0, PREFIX_BYTES)
  return HEADERS.some((header) => header.startsWith(text)) && (text.length === PREFIX_BYTES || null)
}

/** What follows the head of a frame. */
export interface Rest {
  add(piece: Buffer): void
  end(): void
}

/** Each method may throw a `RangeError` to say that the frame is not valid. */
export interface FrameHandler {
  greeted(): void
  /** @param payload what the head has of it */
  frame(channel: number, performative: Value, payload: Buffer): Rest | void
}

/** The parts of a frame are its prefix, its head and the rest. */
export class FrameReader extends PartReader {
  private isGreeted = false
  private prefix: Buffer | null = null
  private rest: Rest | void = undefined

  constructor(private readonly handler: FrameHandler) {
    super()
    this.left = PREFIX_BYTES
  }

  protected readPiece(piece: Buffer): void {
    if (this.state === 'body') this.rest?.add(piece)
    else this.pieces.push(piece)
    if (this.left === 0) this.endPart()
  }

  private endPart(): void {
    if (this.state === 'head') {
      const whole = this.pieces.length === 1 ? this.pieces.pop()! : Buffer.concat(this.pieces.splice(0))
      if (this.prefix) this.readHead(this.prefix, whole)
      else this.readPrefix(whole)
    }
    if (this.left > 0) return
    this.rest?.end()
    this.rest = undefined
    this.prefix = null
    this.left = PREFIX_BYTES
    this.state = 'idle'
  }

  private readPrefix(prefix: Buffer): void {
    if (isHeader(prefix)) {
      if (!this.isGreeted) this.handler.greeted()
      this.isGreeted = true
      return
    }
    const [size, offset, type] = [prefix.readUInt32BE(0), 4 * prefix[4]!, prefix[5]!]
    check(this.isGreeted && type <= 1 && offset >= PREFIX_BYTES && offset <= size)
    this.prefix = prefix
    this.left = Math.min(size - PREFIX_BYTES, HEAD_BYTES_MAX)
  }

  private readHead(prefix: Buffer, head: Buffer): void {
    const start = 4 * prefix[4]! - PREFIX_BYTES
    if (start === head.length) return // a heartbeat
    const performative = Value.at(head, start)
    this.rest = this.handler.frame(prefix.readUInt16BE(6), performative, head.subarray(performative.prefix.end))
    this.left = prefix.readUInt32BE(0) - PREFIX_BYTES - head.length
    this.state = 'body'
  }
}

export function frameOf(channel: number, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts)
  const offsetAndType = Buffer.of(PREFIX_BYTES / 4, 0)
  return Buffer.concat([unsigned(PREFIX_BYTES + body.length, 4), offsetAndType, unsigned(channel, 2), body])
}
