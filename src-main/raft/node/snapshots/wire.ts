/**
 * The protocol of a snapshot transfer. An offer names the snapshot, and the receiver answers how much of it it already
 * has, so that an interrupted transfer can continue. Chunks carry the bytes of all parts in order. Each is
 * acknowledged, which paces the sender.
 */
import { crc32c } from '../crc32c'
import { readUint53, UINT53_BYTES, writeUint53 } from '../uint53'
import { decodeManifest, encodeManifest, type Manifest } from './manifest'

/** Identifies a snapshot. The index alone is not enough, since two leaders may make different snapshots of it. */
export interface StreamId {
  index: number
  /** CRC-32C of the manifest */
  sum: number
}

export type SnapshotFrame =
  | { type: 'offer'; id: StreamId; /** the term in which the sender is the leader */ term: number; manifest: Manifest }
  | { type: 'chunk'; id: StreamId; offset: number; data: Buffer }
  /** `received`: number of bytes received; `isDone`: the snapshot is durable or no longer needed */
  | { type: 'ack'; id: StreamId; received: number; isDone: boolean }

const TYPE_OFFER = 1
const TYPE_CHUNK = 2
const TYPE_ACK = 3
/** type, id, one number */
const HEAD_BYTES = 1 + UINT53_BYTES + 4 + UINT53_BYTES

export function idOf(manifest: Manifest): StreamId {
  return { index: manifest.index, sum: crc32c(encodeManifest(manifest)) }
}

export function isSame(a: StreamId, b: StreamId): boolean {
  return a.index === b.index && a.sum === b.sum
}

/** @returns the frame's payload after `headroomBytes` of free space for the frame header and the stamp */
export function encodeSnapshotFrame(frame: SnapshotFrame, headroomBytes: number): Buffer {
  switch (frame.type) {
    case 'offer':
      return encode(headroomBytes, TYPE_OFFER, frame.id, frame.term, encodeManifest(frame.manifest))
    case 'chunk':
      return encode(headroomBytes, TYPE_CHUNK, frame.id, frame.offset, frame.data)
    case 'ack':
      return encode(headroomBytes, TYPE_ACK, frame.id, frame.received, Buffer.of(frame.isDone ? 1 : 0))
  }
}

/** @returns null if the bytes are not a snapshot frame */
export function decodeSnapshotFrame(bytes: Buffer, start: number): SnapshotFrame | null {
  if (bytes.length < start + HEAD_BYTES) return null
  const id = { index: readUint53(bytes, start + 1), sum: bytes.readUInt32LE(start + 9) }
  const number = readUint53(bytes, start + 13)
  const data = bytes.subarray(start + HEAD_BYTES)
  if (Number.isNaN(id.index) || Number.isNaN(number)) return null
  switch (bytes.readUInt8(start)) {
    case TYPE_OFFER: {
      const manifest = decodeManifest(data)
      return typeof manifest === 'string' ? null : { type: 'offer', id, term: number, manifest }
    }
    case TYPE_CHUNK:
      return data.length > 0 ? { type: 'chunk', id, offset: number, data } : null
    case TYPE_ACK:
      return data.length === 1 ? { type: 'ack', id, received: number, isDone: data[0] === 1 } : null
    default:
      return null
  }
}

function encode(headroomBytes: number, type: number, id: StreamId, number: number, data: Uint8Array): Buffer {
  const buffer = Buffer.allocUnsafe(headroomBytes + HEAD_BYTES + data.length)
  buffer.writeUInt8(type, headroomBytes)
  writeUint53(buffer, id.index, headroomBytes + 1)
  buffer.writeUInt32LE(id.sum, headroomBytes + 9)
  writeUint53(buffer, number, headroomBytes + 13)
  buffer.set(data, headroomBytes + HEAD_BYTES)
  return buffer
}
