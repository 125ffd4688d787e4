/**
 * Reads what a caller sends to MongoDB. Each command is a call, except those that a driver sends by itself: its monitor
 * waits in `hello` for ten seconds by design, and it ends sessions and cursors when it sees fit.
 */
import { hash } from 'node:crypto'
import { type CallListener, LOGIN, type MessageReader } from '../protocol'
import { CLEAN_UPS, commandOf, HELLOS, LOGINS, nameOf } from './commands'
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
  READ_BYTES_MAX,
} from './messages'
import { isTailing, type MongodbRequest, type Session, transactionOf } from './session'

export const REQUEST_OPERATIONS = Object.values(OP).filter((operation) => operation !== OP.reply)

const LEGACY_VERBS: Partial<Record<number, string>> = {
  [OP.query]: 'find',
  [OP.getMore]: 'getMore',
  [OP.insert]: 'insert',
  [OP.update]: 'update',
  [OP.delete]: 'delete',
}
/** flags of `OP.query` */
const [TAILABLE, EXHAUST] = [2, 64]
const NAMESPACE_BYTES_MAX = 512

export class RequestReader implements MessageReader, FrameListener {
  /** the command that is being read; null = there is none, or it is too long to be known in full */
  body: Fields | null = null
  /** A command names its session at its end, after the documents. So its head is all that is read of it. */
  private readonly frames = new FrameReader(this, REQUEST_OPERATIONS, READ_BYTES_MAX)
  private isFirst = true
  private isInCall = false

  constructor(
    private readonly listener: CallListener<MongodbRequest>,
    private readonly session: Session,
  ) {}

  get state(): MessageReader['state'] {
    return this.frames.state
  }

  read(bytes: Buffer, from: number): number {
    return this.frames.read(bytes, from)
  }

  close(): void {}

  began(start: Buffer): void {
    const message = messageOf(start)
    if (!message) return this.frames.refuse()
    const { request, body } = requestOf(message)
    const { isFirst } = this
    const isHello = HELLOS.has(request.verb)
    this.isFirst = false
    this.session.isMonitoring = isHello && (!isFirst || body.has('maxAwaitTimeMS'))
    if (this.session.isMonitoring || CLEAN_UPS.has(request.verb)) return
    if (isHello || LOGINS.has(request.verb))
      Object.assign(request, LOGIN, { isHandshake: isFirst, mayBeOfMonitor: isHello })
    if (request.cursor !== undefined && isTailing(request.cursor)) request.kind = 'delivery'
    this.body = start.length === start.readInt32LE(0) || body.has('lsid') ? body : null
    this.isInCall = true
    this.listener.requestBegan(request, { transaction: numbered(request, body) })
  }

  ended(): void {
    if (this.isInCall) this.listener.requestEnded()
    this.isInCall = false
    this.body = null
  }
}

function requestOf(message: Message): { request: MongodbRequest; body: Fields } {
  const { id, operation, content } = message
  const ofCommand = (body: Fields, form: MongodbRequest['form']) => {
    const command = commandOf(body)
    const cursor = command.verb === 'getMore' ? body.long('getMore') : undefined
    return { request: Object.assign(command, { id, form, cursor, isOneWay: hasMoreToCome(message) }), body }
  }
  if (operation === OP.message) return ofCommand(bodyOf(message), 'command')

  // A legacy operation has four bytes, and then `database.collection`.
  const end = Math.max(content.subarray(0, NAMESPACE_BYTES_MAX).indexOf(0, 4), 4)
  const collection = content.toString('utf8', 4, end).replace(/^[^.]*\.?/, '')
  if (operation === OP.query && collection === '$cmd') {
    const query = new Fields(content.subarray(end + 9))
    const isWrapped = query.has('$query') || query.names[0] === 'query'
    return ofCommand((isWrapped && (query.within('$query') ?? query.within('query'))) || query, 'legacy-command')
  }
  const verb = LEGACY_VERBS[operation] ?? 'killCursors'
  const isWrite = operation !== OP.query && operation !== OP.getMore
  const flags = operation === OP.query ? int32At(content, 0) : 0
  const request: MongodbRequest = {
    id,
    form: 'legacy',
    verb,
    name: nameOf(verb, collection),
    kind: isWrite ? 'write' : 'read',
    isChanging: isWrite,
    isOneWay: isWrite,
    isTailing: (flags & TAILABLE) !== 0,
    isExhaust: (flags & EXHAUST) !== 0,
    cursor: operation === OP.getMore ? int64At(content, end + 5) : undefined,
  }
  return { request, body: new Fields() }
}

/**
 * Adds what the command's transaction number says. With its session, it is the key of a retryable write or of a commit.
 *
 * @returns the transaction that the command is in
 */
function numbered(request: MongodbRequest, body: Fields): number | undefined {
  const number = body.long('txnNumber')
  const session = number === undefined ? undefined : body.raw('lsid')
  if (!session) return undefined
  const key = hash('sha256', `${session.toString('hex', 0, 256)} ${number}`)
  const isInTransaction = body.has('autocommit')
  request.numberedAs = isInTransaction ? 'transaction' : 'retryable'
  if (!isInTransaction || request.transactionStep === 'commit') request.keyHash = key.slice(0, 12)
  return isInTransaction ? transactionOf(key) : undefined
}
