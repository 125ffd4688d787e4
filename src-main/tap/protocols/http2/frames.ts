/** Reads and writes the frames of HTTP/2 (RFC 9113 §4 and §6). A header block counts as one frame, however many carry it. */
import { encodeStandalone, HeaderDecoder, type HeaderField } from './headers'

export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')

export const DATA = 0
export const HEADERS = 1
export const RST_STREAM = 3
export const SETTINGS = 4
export const PUSH_PROMISE = 5
export const PING = 6
export const GOAWAY = 7
export const WINDOW_UPDATE = 8
const CONTINUATION = 9

export const END_STREAM = 1
export const ACK = 1
const END_HEADERS = 4
const PADDED = 8
const PRIORITY = 32

/** The index of a code is its number (§7). */
export const ERROR_CODES = [
  ...['NO_ERROR', 'PROTOCOL_ERROR', 'INTERNAL_ERROR', 'FLOW_CONTROL_ERROR', 'SETTINGS_TIMEOUT', 'STREAM_CLOSED'],
  ...['FRAME_SIZE_ERROR', 'REFUSED_STREAM', 'CANCEL', 'COMPRESSION_ERROR', 'CONNECT_ERROR', 'ENHANCE_YOUR_CALM'],
  ...['INADEQUATE_SECURITY', 'HTTP_1_1_REQUIRED'],
] as const

export const HEAD_BYTES = 9
export const SETTING_BYTES = 6
/** Every receiver accepts a payload of this size, whatever its settings say. */
export const SAFE_PAYLOAD_BYTES = 16_384

const BLOCK_BYTES_MAX = 2 ** 20
const BLOCK_FRAMES_MAX = 256
const NOTHING: Buffer = Buffer.alloc(0)

export interface Frame {
  type: number
  flags: number
  stream: number
  /** without padding. Of a header block, only the id of a promised stream */
  payload: Buffer
  /** only of a header block */
  fields?: readonly HeaderField[]
  /** its bytes as they were sent; absent = the tap has made it */
  raw?: Buffer
  /** its receiver has got it already, because no fault could hit it when it began */
  hasPassed?: boolean
}

export const endsStream = ({ type, flags }: Frame): boolean => type <= HEADERS && (flags & END_STREAM) !== 0

/** Returns what a frame counts in flow control, which includes its padding. */
export const windowBytesOf = ({ type, raw, payload }: Frame): number =>
  type !== DATA ? 0 : raw ? raw.length - HEAD_BYTES : payload.length

/** Reads a stream's id or a window's increment. */
export const readUint31 = (bytes: Buffer, at = 0): number => bytes.readUInt32BE(at) & 0x7fffffff

export interface FrameListener {
  /** whether a frame has to wait until it is complete */
  mustWait(): boolean
  /** Gets the bytes that don't wait: the preface, and the parts of a frame. @param isPartial the rest is still to come */
  pass(bytes: Buffer, isPartial: boolean): void
  frame(frame: Frame): void
}

/** Finds the frames in one direction of a connection, however their bytes are split. */
export class FrameReader {
  private readonly headers = new HeaderDecoder()
  /** the start of a frame */
  private pieces: Buffer[] = []
  /** how many more bytes it needs at least */
  private missingBytes = 0
  /** these pieces have been passed on */
  private isPassing = false
  private isFirst = true

  /** @param preface what the sender has to begin with */
  constructor(
    private preface: Buffer,
    private readonly listener: FrameListener,
  ) {}

  /** Returns false if the bytes are not HTTP/2. `flush` then passes on all that is left of them. */
  read(chunk: Buffer): boolean {
    const rest = this.preface.length > 0 ? this.afterPreface(chunk) : chunk
    if (!rest) return false
    if (rest.length >= this.missingBytes) return this.readFrames(rest)
    this.missingBytes -= rest.length
    this.pieces.push(rest)
    if (this.isPassing) this.listener.pass(rest, true)
    return true
  }

  /** Passes on the start of a frame that waits. Its rest follows as it comes. */
  flush(): void {
    if (!this.isPassing) for (const piece of this.pieces) this.listener.pass(piece, true)
    this.isPassing = this.pieces.length > 0
  }

  private afterPreface(chunk: Buffer): Buffer | null {
    const part = chunk.subarray(0, this.preface.length)
    if (!part.equals(this.preface.subarray(0, part.length))) {
      this.pieces = [chunk]
      return null
    }
    this.preface = this.preface.subarray(part.length)
    this.listener.pass(part, true) // the first frame belongs to the preface
    return chunk.subarray(part.length)
  }

  private readFrames(chunk: Buffer): boolean {
    const { listener } = this
    const bytes = this.pieces.length === 0 ? chunk : Buffer.concat([...this.pieces, chunk])
    let passedBytes = this.isPassing ? bytes.length - chunk.length : 0
    let at = 0
    let end = endOfFrame(bytes, at)
    for (; end !== null && end <= bytes.length; at = end, end = endOfFrame(bytes, at)) {
      const frame = this.parse(bytes.subarray(at, end))
      if (!frame) break
      if (passedBytes > 0) {
        frame.hasPassed = true
        listener.pass(bytes.subarray(passedBytes, end), true)
        passedBytes = 0
      }
      listener.frame(frame)
    }
    const isValid = end !== null && end > bytes.length
    this.pieces = at < bytes.length ? [bytes.subarray(at)] : []
    this.missingBytes = isValid && at < bytes.length ? end! - bytes.length : 0
    this.isPassing = passedBytes > 0
    if (this.isPassing) listener.pass(chunk, true)
    else if (isValid && at < bytes.length && !listener.mustWait()) this.flush()
    return isValid
  }

  /** Returns null if the frame is not valid. */
  private parse(raw: Buffer): Frame | null {
    const [type, flags] = [raw[3]!, raw[4]!]
    if (this.isFirst && type !== SETTINGS) return null
    this.isFirst = false
    const firstEnd = endOfPayload(raw, 0)
    const isPadded = (flags & PADDED) !== 0 && (type <= HEADERS || type === PUSH_PROMISE)
    const [from, to] = isPadded ? [HEAD_BYTES + 1, firstEnd - (raw[HEAD_BYTES] ?? 0)] : [HEAD_BYTES, firstEnd]
    const prefixBytes = type === PUSH_PROMISE ? 4 : type === HEADERS && flags & PRIORITY ? 5 : 0
    if (to < from + prefixBytes || !hasValidLength(type, to - from)) return null
    const frame: Frame = { type, flags, stream: readUint31(raw, 5), payload: raw.subarray(from, to), raw }
    if (!beginsBlock(type)) return frame
    const parts = [frame.payload.subarray(prefixBytes)]
    for (let at = firstEnd; at < raw.length; at = endOfPayload(raw, at))
      parts.push(raw.subarray(at + HEAD_BYTES, endOfPayload(raw, at)))
    const fields = this.headers.decode(parts.length === 1 ? parts[0]! : Buffer.concat(parts))
    frame.payload = type === PUSH_PROMISE ? frame.payload.subarray(0, prefixBytes) : NOTHING
    return fields && Object.assign(frame, { fields })
  }
}

const beginsBlock = (type: number): boolean => type === HEADERS || type === PUSH_PROMISE

const endOfPayload = (bytes: Buffer, at: number): number => at + HEAD_BYTES + bytes.readUIntBE(at, 3)

/** Returns where a frame ends, or how far the bytes have to go before more can be told; null = it is not valid. */
function endOfFrame(bytes: Buffer, from: number): number | null {
  let at = from
  for (let count = 0; count < BLOCK_FRAMES_MAX; count++) {
    if (at + HEAD_BYTES > bytes.length) return at + HEAD_BYTES
    const [type, flags, end] = [bytes[at + 3]!, bytes[at + 4]!, endOfPayload(bytes, at)]
    if (count > 0 !== (type === CONTINUATION)) return null
    if (count === 0 && !beginsBlock(type)) return end
    if (end - from > BLOCK_BYTES_MAX) return null
    if (flags & END_HEADERS) return end
    at = end
  }
  return null
}

function hasValidLength(type: number, length: number): boolean {
  if (type === RST_STREAM || type === WINDOW_UPDATE) return length === 4
  if (type === SETTINGS) return length % SETTING_BYTES === 0
  return type === PING ? length === 8 : type !== GOAWAY || length >= 8
}

/** Returns the bytes of a frame, without padding or priority. A header block refers to no other. */
export function encodeFrame({ type, flags, stream, payload, fields }: Frame): Buffer {
  if (!fields) return withHead(type, flags & ~PADDED, stream, payload)
  const block = Buffer.concat([payload, encodeStandalone(fields)])
  const parts: Buffer[] = []
  for (let at = 0; at < block.length; at += SAFE_PAYLOAD_BYTES) {
    const ends = (at === 0 ? flags & END_STREAM : 0) | (at + SAFE_PAYLOAD_BYTES >= block.length ? END_HEADERS : 0)
    parts.push(withHead(at === 0 ? type : CONTINUATION, ends, stream, block.subarray(at, at + SAFE_PAYLOAD_BYTES)))
  }
  return Buffer.concat(parts)
}

function withHead(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  const head = Buffer.from([0, 0, 0, type, flags, 0, 0, 0, 0])
  head.writeUIntBE(payload.length, 0, 3)
  head.writeUInt32BE(stream, 5)
  return Buffer.concat([head, payload])
}

function withNumber(type: number, stream: number, value: number): Frame {
  const payload = Buffer.alloc(4)
  payload.writeUInt32BE(value)
  return { type, flags: 0, stream, payload }
}

/** The frames that the tap makes. */
export const frameOf = {
  headers: (stream: number, fields: readonly HeaderField[], isLast: boolean): Frame => ({
    type: HEADERS,
    flags: isLast ? END_STREAM : 0,
    stream,
    payload: NOTHING,
    fields,
  }),
  data: (stream: number, payload: Buffer, isLast: boolean): Frame => ({
    type: DATA,
    flags: isLast ? END_STREAM : 0,
    stream,
    payload,
  }),
  reset: (stream: number, code: (typeof ERROR_CODES)[number]): Frame =>
    withNumber(RST_STREAM, stream, ERROR_CODES.indexOf(code)),
  windowUpdate: (stream: number, bytes: number): Frame => withNumber(WINDOW_UPDATE, stream, bytes),
  emptySettings: (): Frame => ({ type: SETTINGS, flags: 0, stream: 0, payload: NOTHING }),
  pong: (payload: Buffer): Frame => ({ type: PING, flags: ACK, stream: 0, payload }),
}
