/**
 * The framing of MongoDB's protocol: a length, an id, the id of the message that this one answers, and an operation.
 * https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/
 */
import { unpack } from './compression'
import { Fields } from './fields'

/** All but `message` and `compressed` are legacy operations. Today's drivers use `query` only for their handshake. */
export const OP = {
  reply: 1,
  update: 2001,
  insert: 2002,
  query: 2004,
  getMore: 2005,
  delete: 2006,
  killCursors: 2007,
  compressed: 2012,
  message: 2013,
} as const

export const HEADER_BYTES = 16
/** the server's `maxMessageSizeBytes` */
const MESSAGE_BYTES_MAX = 48_000_000
/** Of a longer message, only this start is read. */
export const READ_BYTES_MAX = 2 ** 20
/** a flag of `OP.message`: the sender expects no answer, or sends another one unasked */
const MORE_TO_COME = 2

export interface Message {
  id: number
  responseTo: number
  /** never `compressed` */
  operation: number
  /** all after the header, or its start */
  content: Buffer
}

export interface FrameListener {
  /** @param start the whole message, or its first `headBytes` */
  began(start: Buffer): void
  /** @param start the whole message, or its first `READ_BYTES_MAX` */
  ended(start: Buffer): void
}

/** Whether a header has a possible length and one of these operations. */
export function isHeader(bytes: Buffer, operations: readonly number[]): boolean {
  const length = bytes.readInt32LE(0)
  return length > HEADER_BYTES && length <= MESSAGE_BYTES_MAX && operations.includes(bytes.readInt32LE(12))
}

/** Finds the messages in one direction. */
export class FrameReader {
  state: 'idle' | 'head' | 'body' | 'broken' = 'idle'
  private readonly header = Buffer.alloc(HEADER_BYTES)
  /** the start of the message; null = its header is incomplete */
  private start: Buffer | null = null
  private readBytes = 0

  constructor(
    private readonly listener: FrameListener,
    private readonly operations: readonly number[],
    private readonly headBytes: number,
  ) {}

  /** Reads up to the end of one message. Returns the position after it, or else the end of the bytes. */
  read(bytes: Buffer, from: number): number {
    if (this.state === 'broken' || from === bytes.length) return bytes.length
    if (this.state === 'idle') this.state = 'head'
    let at = from
    if (!this.start) {
      const count = bytes.copy(this.header, this.readBytes, at, at + HEADER_BYTES)
      at += count
      if ((this.readBytes += count) < HEADER_BYTES) return at
      if (!isHeader(this.header, this.operations)) return (this.refuse(), bytes.length)
      this.start = Buffer.allocUnsafe(Math.min(this.header.readInt32LE(0), READ_BYTES_MAX))
      this.header.copy(this.start)
    }
    const { start } = this
    const length = start.readInt32LE(0)
    const end = Math.min(bytes.length, at + length - this.readBytes)
    if (this.readBytes < start.length) bytes.copy(start, this.readBytes, at, end)
    this.readBytes += end - at
    if (this.state === 'head' && this.readBytes >= Math.min(length, this.headBytes)) {
      this.state = 'body'
      this.listener.began(start.subarray(0, this.headBytes))
    }
    if (this.state === 'body' && this.readBytes === length) {
      this.state = 'idle'
      this.start = null
      this.readBytes = 0
      this.listener.ended(start)
    }
    return end
  }

  /** Stops reading, because the bytes are not of this protocol. */
  refuse(): void {
    this.state = 'broken'
  }
}

/** Returns the message that begins with these bytes; null = it can't be unpacked. */
export function messageOf(start: Buffer): Message | null {
  const [id, responseTo, operation] = [start.readInt32LE(4), start.readInt32LE(8), start.readInt32LE(12)]
  const content = start.subarray(HEADER_BYTES)
  if (operation !== OP.compressed) return { id, responseTo, operation, content }
  if (content.length < 9) return null
  const unpacked = unpack(content[8]!, content.subarray(9), Math.min(content.readInt32LE(4), MESSAGE_BYTES_MAX))
  return unpacked && { id, responseTo, operation: content.readInt32LE(0), content: unpacked }
}

/** Reads an integer of a message. Beyond its end, it is 0. */
export const int32At = (content: Buffer, at: number): number => (at + 4 <= content.length ? content.readInt32LE(at) : 0)
export const int64At = (content: Buffer, at: number): bigint =>
  at + 8 <= content.length ? content.readBigInt64LE(at) : 0n

export const hasMoreToCome = ({ operation, content }: Message): boolean =>
  operation === OP.message && (int32At(content, 0) & MORE_TO_COME) !== 0

/** Returns the command or the answer in an `OP.message`. Sequences of documents may stand before it. */
export function bodyOf({ content }: Message): Fields {
  let at = 4
  while (content[at] === 1) at += 1 + Math.max(int32At(content, at + 1), 4)
  return new Fields(content.subarray(at + 1))
}

/** Returns a message with this content. */
export function frame(head: Omit<Message, 'content'>, ...content: Uint8Array[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), ...content])
  for (const [index, value] of [bytes.length, head.id, head.responseTo, head.operation].entries())
    bytes.writeInt32LE(value, 4 * index)
  return bytes
}
