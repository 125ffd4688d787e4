/**
 * Encodes a capture of the state as one part of a snapshot. Numbers are little endian, and lengths precede texts and
 * values. The format has no checksum: the snapshot's manifest has one for each part.
 *
 *   head     magic 8 · version 1 · kind 1 · index 8 · term 8 · keys 4 · dropped sessions 4 · used sessions 4
 *   key      length 2 · value length + 1, or 0 if deleted 4 · key · value
 *   dropped  length 1 · client
 *   used     length 1 · answer 1 · swapped 1 · seq 8 · index 8 · term 8 · prior length + 1, or 0 if none 4 · client · prior
 */
import { readUint53, writeUint53 } from '../uint53'
import type { Applied, Capture } from './machine'
import { withOwnMemory } from './own-memory'

const MAGIC = 'FLTSNP\r\n'
const VERSION = 1
const HEAD_BYTES = 38
const KEY_HEAD_BYTES = 6
const USED_HEAD_BYTES = 31
/** Bytes encoded at once. One large value may make a chunk larger. */
const CHUNK_BYTES = 256 * 1024

const ANSWERS: readonly Applied['kind'][] = ['done', 'too-large', 'old-sequence', 'session-expired', 'nothing']
const SWAPPED: readonly (boolean | null)[] = [null, false, true]

/** Yields the encoded capture in chunks, so that a large state neither doubles in memory nor blocks the event loop. */
export function* encodePart(capture: Capture): Generator<Buffer, void> {
  const piece = new Chunk()
  const { keys, keyCount, sessions } = capture
  const head = piece.reserve(HEAD_BYTES)
  head.write(MAGIC, 0, 'latin1')
  head.writeUInt8(VERSION, 8)
  head.writeUInt8(capture.kind === 'full' ? 0 : 1, 9)
  writeUint53(head, capture.index, 10)
  writeUint53(head, capture.term, 18)
  head.writeUInt32LE(keyCount, 26)
  head.writeUInt32LE(sessions.dropped.length, 30)
  head.writeUInt32LE(sessions.used.length, 34)
  for (const [key, value] of keys) {
    const name = Buffer.from(key)
    const bytes = KEY_HEAD_BYTES + name.length + (value?.length ?? 0)
    if (piece.isFullWith(bytes)) yield piece.take()
    const room = piece.reserve(bytes)
    room.writeUInt16LE(name.length, 0)
    room.writeUInt32LE(value === null ? 0 : value.length + 1, 2)
    room.set(name, KEY_HEAD_BYTES)
    if (value !== null) room.set(value, KEY_HEAD_BYTES + name.length)
  }
  for (const client of sessions.dropped) {
    const name = Buffer.from(client)
    if (piece.isFullWith(1 + name.length)) yield piece.take()
    const room = piece.reserve(1 + name.length)
    room.writeUInt8(name.length, 0)
    room.set(name, 1)
  }
  for (const { client, seq, answer } of sessions.used) {
    const name = Buffer.from(client)
    const done = answer.kind === 'done' ? answer : { index: 0, term: 0, prior: null, swapped: null }
    const bytes = USED_HEAD_BYTES + name.length + (done.prior?.length ?? 0)
    if (piece.isFullWith(bytes)) yield piece.take()
    const room = piece.reserve(bytes)
    room.writeUInt8(name.length, 0)
    room.writeUInt8(ANSWERS.indexOf(answer.kind), 1)
    room.writeUInt8(SWAPPED.indexOf(done.swapped), 2)
    writeUint53(room, seq, 3)
    writeUint53(room, done.index, 11)
    writeUint53(room, done.term, 19)
    room.writeUInt32LE(done.prior === null ? 0 : done.prior.length + 1, 27)
    room.set(name, USED_HEAD_BYTES)
    if (done.prior !== null) room.set(done.prior, USED_HEAD_BYTES + name.length)
  }
  yield piece.take()
}

/**
 * @returns the capture, or what is wrong with it. Keys are decoded at each iteration, and values are copied out of
 *   `bytes`.
 */
export function decodePart(bytes: Buffer): Capture | string {
  if (bytes.length < HEAD_BYTES || bytes.toString('latin1', 0, 8) !== MAGIC) return 'this is not part of a snapshot'
  if (bytes.readUInt8(8) !== VERSION) return `the part has version ${bytes.readUInt8(8)}, this node reads ${VERSION}`
  const kind = bytes.readUInt8(9) === 0 ? 'full' : 'changes'
  const [keyCount, droppedCount, usedCount] = [26, 30, 34].map((at) => bytes.readUInt32LE(at)) as [
    number,
    number,
    number,
  ]
  const sessions: Capture['sessions'] = { used: [], dropped: [] }
  const reader = new PartReader(bytes, HEAD_BYTES)
  try {
    for (let i = 0; i < keyCount; i++) reader.skipKey()
    while (sessions.dropped.length < droppedCount) sessions.dropped.push(reader.dropped())
    while (sessions.used.length < usedCount) sessions.used.push(reader.used())
  } catch (error) {
    return `the part ends early: ${(error as Error).message}`
  }
  if (reader.at < bytes.length) return `${bytes.length - reader.at} unexpected bytes after the end of the part`
  const keys = { [Symbol.iterator]: () => keysIn(bytes, keyCount) }
  return { kind, index: readUint53(bytes, 10), term: readUint53(bytes, 18), keys, keyCount, sessions }
}

function* keysIn(bytes: Buffer, count: number): Generator<[string, Uint8Array | null]> {
  const reader = new PartReader(bytes, HEAD_BYTES)
  for (let i = 0; i < count; i++) yield reader.key()
}

/** Grows with its content, so that a small state takes little memory. */
class Chunk {
  private buffer = Buffer.alloc(0)
  private used = 0

  isFullWith(bytes: number): boolean {
    return this.used > 0 && this.used + bytes > CHUNK_BYTES
  }

  reserve(bytes: number): Buffer {
    if (this.used + bytes > this.buffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(this.used + bytes, Math.min(CHUNK_BYTES, 2 * this.buffer.length)))
      this.buffer.copy(larger, 0, 0, this.used)
      this.buffer = larger
    }
    this.used += bytes
    return this.buffer.subarray(this.used - bytes, this.used)
  }

  take(): Buffer {
    const full = this.buffer.subarray(0, this.used)
    this.buffer = Buffer.alloc(0)
    this.used = 0
    return full
  }
}

/** Reads fields one after the other. Throws a RangeError past the end, like Buffer. */
class PartReader {
  constructor(
    private readonly bytes: Buffer,
    public at: number,
  ) {}

  skipKey(): void {
    const nameBytes = this.bytes.readUInt16LE(this.at)
    const value = this.bytes.readUInt32LE(this.at + 2)
    this.at += KEY_HEAD_BYTES
    this.pass(nameBytes + Math.max(0, value - 1))
  }

  key(): [string, Uint8Array | null] {
    const nameBytes = this.bytes.readUInt16LE(this.at)
    const value = this.bytes.readUInt32LE(this.at + 2)
    this.at += KEY_HEAD_BYTES
    const key = this.view(nameBytes).toString('utf8')
    return [key, this.optional(value)]
  }

  dropped(): string {
    const nameBytes = this.bytes.readUInt8(this.at++)
    return this.view(nameBytes).toString('utf8')
  }

  used(): Capture['sessions']['used'][number] {
    const { bytes, at } = this
    const kind = ANSWERS[bytes.readUInt8(at + 1)]
    const swapped = SWAPPED[bytes.readUInt8(at + 2)]
    const [seq, index, term] = [readUint53(bytes, at + 3), readUint53(bytes, at + 11), readUint53(bytes, at + 19)]
    const prior = bytes.readUInt32LE(at + 27)
    if (kind === undefined || swapped === undefined) throw new RangeError('an unknown kind of answer')
    this.at += USED_HEAD_BYTES
    const client = this.view(bytes.readUInt8(at)).toString('utf8')
    const priorValue = this.optional(prior)
    return { client, seq, answer: kind === 'done' ? { kind, index, term, prior: priorValue, swapped } : { kind } }
  }

  private optional(lengthAndOne: number): Uint8Array | null {
    return lengthAndOne === 0 ? null : withOwnMemory(this.view(lengthAndOne - 1))
  }

  private view(length: number): Buffer {
    this.pass(length)
    return this.bytes.subarray(this.at - length, this.at)
  }

  private pass(length: number): void {
    if (this.at + length > this.bytes.length)
      throw new RangeError(`${length} bytes at ${this.at} of ${this.bytes.length}`)
    this.at += length
  }
}
