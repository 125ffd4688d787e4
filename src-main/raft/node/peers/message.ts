/**
 * Encodes Raft messages: fixed little-endian fields, then the entries. Sender and receiver are not included, since each
 * connection carries one directed link and its hello names both ends.
 */
import { BrokenInvariant } from '../../core/invariant'
import {
  decodeMembership,
  encodeMembership,
  type Entry,
  type Membership,
  type Message,
  type NodeId,
} from '../../core/types'
import { readUint53, UINT53_BYTES, writeUint53 } from '../uint53'

enum Kind {
  vote = 1,
  voteReply = 2,
  append = 3,
  appendReply = 4,
  timeoutNow = 5,
  members = 6,
  logLost = 7,
}

const FLAG_PRE = 1
const FLAG_GRANTED = 2
const FLAG_ACCEPTED = 4
const FLAG_TRANSFER = 8

/** The index in this list represents the entry's type on the wire. */
const ENTRY_TYPES: readonly Entry['type'][] = ['noop', 'command', 'config']

/** message kind, flags, term */
const HEAD_BYTES = 2 + UINT53_BYTES
/**
 * previous index and term, commit, round, age of the last acknowledged round in ms + 1 or 0 if there is none, number of
 * entries
 */
const APPEND_BYTES = HEAD_BYTES + 5 * UINT53_BYTES + 4
/** term, type, length; the index follows from prevIndex */
const ENTRY_HEAD_BYTES = UINT53_BYTES + 1 + 4

/** @returns the message after `headroomBytes` of free space for the frame header and the stamp */
export function encodeMessage(message: Message, headroomBytes: number): Buffer {
  switch (message.type) {
    case 'vote': {
      const flags = (message.pre ? FLAG_PRE : 0) | (message.transfer ? FLAG_TRANSFER : 0)
      const buffer = head(message.term, Kind.vote, flags, headroomBytes, HEAD_BYTES + 2 * UINT53_BYTES)
      writeNumbers(buffer, headroomBytes + HEAD_BYTES, message.lastIndex, message.lastTerm)
      return buffer
    }
    case 'voteReply':
      return head(
        message.term,
        Kind.voteReply,
        (message.pre ? FLAG_PRE : 0) | (message.granted ? FLAG_GRANTED : 0),
        headroomBytes,
        HEAD_BYTES,
      )
    case 'append':
      return encodeAppend(message, headroomBytes)
    case 'appendReply': {
      const flags = message.accepted ? FLAG_ACCEPTED : 0
      const buffer = head(message.term, Kind.appendReply, flags, headroomBytes, HEAD_BYTES + 4 * UINT53_BYTES)
      writeNumbers(
        buffer,
        headroomBytes + HEAD_BYTES,
        message.round,
        message.match,
        message.conflictIndex,
        message.conflictTerm,
      )
      return buffer
    }
    case 'timeoutNow':
      return head(message.term, Kind.timeoutNow, 0, headroomBytes, HEAD_BYTES)
    case 'logLost': {
      const buffer = head(message.term, Kind.logLost, 0, headroomBytes, HEAD_BYTES + UINT53_BYTES)
      writeNumbers(buffer, headroomBytes + HEAD_BYTES, message.match)
      return buffer
    }
    case 'members': {
      const membership = encodeMembership(message.membership)
      const buffer = head(
        message.term,
        Kind.members,
        0,
        headroomBytes,
        HEAD_BYTES + 2 * UINT53_BYTES + membership.length,
      )
      buffer.set(membership, writeNumbers(buffer, headroomBytes + HEAD_BYTES, message.index, message.entryTerm))
      return buffer
    }
  }
}

/** @returns null if the bytes are not a message; the frame was intact, so the sender runs other software */
export function decodeMessage(bytes: Buffer, start: number, from: NodeId, to: NodeId): Message | null {
  const end = bytes.length
  const at = start + HEAD_BYTES
  if (end < at) return null
  const flags = bytes.readUInt8(start + 1)
  const term = readUint53(bytes, start + 2)
  switch (bytes.readUInt8(start)) {
    case Kind.vote: {
      if (end !== at + 2 * UINT53_BYTES) return null
      const [lastIndex, lastTerm] = [readUint53(bytes, at), readUint53(bytes, at + 8)]
      if (!areValid(term, lastIndex, lastTerm)) return null
      const [pre, transfer] = [(flags & FLAG_PRE) !== 0, (flags & FLAG_TRANSFER) !== 0]
      return { type: 'vote', from, to, term, pre, transfer, lastIndex, lastTerm }
    }
    case Kind.voteReply:
      if (end !== at || !areValid(term)) return null
      return { type: 'voteReply', from, to, term, pre: (flags & FLAG_PRE) !== 0, granted: (flags & FLAG_GRANTED) !== 0 }
    case Kind.append:
      return decodeAppend(bytes, start, from, to, term)
    case Kind.appendReply: {
      if (end !== at + 4 * UINT53_BYTES) return null
      const [round, match] = [readUint53(bytes, at), readUint53(bytes, at + 8)]
      const [conflictIndex, conflictTerm] = [readUint53(bytes, at + 16), readUint53(bytes, at + 24)]
      if (!areValid(term, round, match, conflictIndex, conflictTerm)) return null
      return {
        type: 'appendReply',
        from,
        to,
        term,
        round,
        accepted: (flags & FLAG_ACCEPTED) !== 0,
        match,
        conflictIndex,
        conflictTerm,
      }
    }
    case Kind.timeoutNow:
      return end === at && areValid(term) ? { type: 'timeoutNow', from, to, term } : null
    case Kind.logLost: {
      if (end !== at + UINT53_BYTES) return null
      const match = readUint53(bytes, at)
      return areValid(term, match) ? { type: 'logLost', from, to, term, match } : null
    }
    case Kind.members: {
      if (end < at + 2 * UINT53_BYTES) return null
      const [index, entryTerm] = [readUint53(bytes, at), readUint53(bytes, at + 8)]
      const membership = tryDecodeMembership(bytes.subarray(at + 2 * UINT53_BYTES))
      return areValid(term, index, entryTerm) && membership
        ? { type: 'members', from, to, term, index, entryTerm, membership }
        : null
    }
    default:
      return null
  }
}

function encodeAppend(message: Extract<Message, { type: 'append' }>, headroomBytes: number): Buffer {
  let bytes = APPEND_BYTES
  for (const entry of message.entries) bytes += ENTRY_HEAD_BYTES + entry.data.length
  const buffer = head(message.term, Kind.append, 0, headroomBytes, bytes)
  const { prevIndex, prevTerm, commit, round, quorumAgeMs } = message
  let at = writeNumbers(
    buffer,
    headroomBytes + HEAD_BYTES,
    prevIndex,
    prevTerm,
    commit,
    round,
    quorumAgeMs === undefined ? 0 : Math.ceil(quorumAgeMs) + 1,
  )
  at = buffer.writeUInt32LE(message.entries.length, at)
  for (const entry of message.entries) {
    at = writeUint53(buffer, entry.term, at)
    at = buffer.writeUInt8(ENTRY_TYPES.indexOf(entry.type), at)
    at = buffer.writeUInt32LE(entry.data.length, at)
    buffer.set(entry.data, at)
    at += entry.data.length
  }
  return buffer
}

function decodeAppend(bytes: Buffer, start: number, from: NodeId, to: NodeId, term: number): Message | null {
  let at = start + HEAD_BYTES
  if (bytes.length < start + APPEND_BYTES) return null
  const [prevIndex, prevTerm] = [readUint53(bytes, at), readUint53(bytes, at + 8)]
  const [commit, round] = [readUint53(bytes, at + 16), readUint53(bytes, at + 24)]
  const ageAndOne = readUint53(bytes, at + 32)
  const count = bytes.readUInt32LE(at + 40)
  at = start + APPEND_BYTES
  if (!areValid(term, prevIndex, prevTerm, commit, round, ageAndOne) || count * ENTRY_HEAD_BYTES > bytes.length - at)
    return null
  const entries: Entry[] = []
  for (let i = 0; i < count; i++) {
    if (bytes.length - at < ENTRY_HEAD_BYTES) return null
    const entryTerm = readUint53(bytes, at)
    const type = ENTRY_TYPES[bytes.readUInt8(at + 8)]
    const dataStart = at + ENTRY_HEAD_BYTES
    at = dataStart + bytes.readUInt32LE(at + 9)
    if (at > bytes.length || type === undefined || !areValid(entryTerm)) return null
    entries.push({ index: prevIndex + 1 + i, term: entryTerm, type, data: bytes.subarray(dataStart, at) })
  }
  const quorumAgeMs = ageAndOne === 0 ? undefined : ageAndOne - 1
  return at === bytes.length
    ? { type: 'append', from, to, term, prevIndex, prevTerm, entries, commit, round, quorumAgeMs }
    : null
}

/** @returns null if the bytes are not a membership */
function tryDecodeMembership(bytes: Buffer): Membership | null {
  try {
    return decodeMembership(bytes)
  } catch (error) {
    if (error instanceof BrokenInvariant) return null
    throw error
  }
}

function head(term: number, kind: Kind, flags: number, headroomBytes: number, bytes: number): Buffer {
  const buffer = Buffer.allocUnsafe(headroomBytes + bytes)
  buffer.writeUInt8(kind, headroomBytes)
  buffer.writeUInt8(flags, headroomBytes + 1)
  writeUint53(buffer, term, headroomBytes + 2)
  return buffer
}

function writeNumbers(buffer: Buffer, at: number, ...values: number[]): number {
  for (const value of values) at = writeUint53(buffer, value, at)
  return at
}

function areValid(...values: number[]): boolean {
  return values.every((value) => !Number.isNaN(value))
}
