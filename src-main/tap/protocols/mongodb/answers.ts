/** Reads what MongoDB sends. The messages of an exhaust cursor, which follow each other unasked, are one answer. */
import type { CallListener, MessageReader, Outcome } from '../protocol'
import { Fields } from './fields'
import {
  bodyOf,
  type FrameListener,
  FrameReader,
  hasMoreToCome,
  int32At,
  int64At,
  type Message,
  messageOf,
  OP,
} from './messages'
import { addTailing, type MongodbRequest, type Session } from './session'

/** A longer answer is not empty. Its error shows at its end. */
const HEAD_BYTES = 4_096
/** flags of `OP.reply` */
export const QUERY_FAILURE = 2
const CURSOR_NOT_FOUND = { flag: 1, code: '43' }
/** where the fields of `OP.reply` begin */
export const REPLY_AT = { cursor: 4, count: 16, documents: 20 }
const UNKNOWN_ERROR = 8

export class AnswerReader implements MessageReader, FrameListener {
  private readonly frames = new FrameReader(this, [OP.reply, OP.compressed, OP.message], HEAD_BYTES)
  /** the call that is being answered; null = the message belongs to none */
  private request: MongodbRequest | null = null
  /** what the message says; null = it is longer than its head */
  private reading: Reading | null = null
  /** all messages of this answer so far were empty */
  private isEmpty = true

  constructor(
    private readonly listener: CallListener<MongodbRequest>,
    private readonly session: Session,
  ) {}

  get state(): MessageReader['state'] {
    const { state } = this.frames
    return this.request && state !== 'broken' ? 'body' : state
  }

  read(bytes: Buffer, from: number): number {
    return this.frames.read(bytes, from)
  }

  close(): void {}

  began(start: Buffer): void {
    this.reading = null
    const request = this.listener.awaited()
    if (this.request || request?.id !== start.readInt32LE(8)) return
    this.request = request
    this.isEmpty = true
    if (start.length === start.readInt32LE(0)) this.reading = this.readMessage(request, start)
    this.listener.answerBegan(this.reading?.isLast ? this.reading.outcome : {})
  }

  ended(start: Buffer): void {
    if (!this.request) return
    const reading = this.reading ?? this.readMessage(this.request, start)
    if (!reading) return this.frames.refuse()
    const { outcome, isLast } = reading
    this.isEmpty &&= outcome.isEmpty === true
    if (!isLast) return
    this.request = null
    this.listener.answerEnded({ ...outcome, isEmpty: this.isEmpty })
  }

  /** @returns null = it can't be unpacked */
  private readMessage(request: MongodbRequest, start: Buffer): Reading | null {
    const message = messageOf(start)
    if (!message) return null
    const { operation, content } = message
    const body = operation === OP.message ? bodyOf(message) : new Fields(content.subarray(REPLY_AT.documents))
    const isLegacy = request.form === 'legacy'
    if (request.isHandshake) {
      const version = body.raw('topologyVersion')
      this.session.topologyVersion = version && Buffer.from(version)
    }
    if (request.isTailing) {
      const cursor = isLegacy ? int64At(content, REPLY_AT.cursor) : body.within('cursor')?.long('id')
      if (cursor) addTailing(cursor)
    }
    const hasMore = request.isExhaust ? int64At(content, REPLY_AT.cursor) !== 0n : hasMoreToCome(message)
    const isFailure = operation === OP.reply && (int32At(content, 0) & QUERY_FAILURE) !== 0
    const outcome = isFailure ? errorIn(body) : isLegacy ? legacyOutcome(message) : outcomeOf(request, body)
    return { outcome, isLast: !hasMore }
  }
}

interface Reading {
  outcome: Outcome
  /** the answer ends with this message */
  isLast: boolean
}

const errorIn = (error: Fields): Outcome => ({ error: String(error.number('code') ?? UNKNOWN_ERROR) })

function legacyOutcome({ content }: Message): Outcome {
  if (int32At(content, 0) & CURSOR_NOT_FOUND.flag) return { error: CURSOR_NOT_FOUND.code }
  return { isEmpty: int32At(content, REPLY_AT.count) === 0 }
}

/** A write that has failed has `ok: 1` too. Its error is that of the first document, or else that of its write concern. */
function outcomeOf({ verb, isChanging }: MongodbRequest, body: Fields): Outcome {
  if (body.number('ok') === 0 || (verb === 'getLastError' && body.has('err'))) return errorIn(body)
  const cursor = body.within('cursor')
  const error =
    body.within('writeErrors', 1)?.within('0') ??
    (body.number('nErrors') ? failedResultIn(cursor) : undefined) ??
    body.within('writeConcernError')
  if (error) return errorIn(error)
  switch (verb) {
    case 'update':
    case 'delete':
    case 'count':
      return { isEmpty: body.number('n') === 0 }
    case 'findAndModify':
      return { isEmpty: body.within('lastErrorObject')?.number('n') === 0 }
    case 'distinct':
      return { isEmpty: body.isEmptyArray('values') }
    case 'bulkWrite':
      return { isEmpty: ['nInserted', 'nMatched', 'nUpserted', 'nDeleted'].every((name) => !body.number(name)) }
  }
  // An aggregate that writes returns no documents.
  return { isEmpty: !isChanging && cursor?.isEmptyArray(verb === 'getMore' ? 'nextBatch' : 'firstBatch') === true }
}

/** `bulkWrite` lists its errors among the results of its operations. */
function failedResultIn(cursor: Fields | undefined): Fields {
  const results = cursor?.within('firstBatch') ?? new Fields()
  return results.names.map((index) => results.within(index)).find((one) => one?.number('ok') === 0) ?? new Fields()
}
