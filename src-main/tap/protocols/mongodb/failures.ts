/**
 * Makes MongoDB's errors, with the labels by which drivers decide to retry. An error in a transaction aborts it, and one
 * in `getMore` ends the cursor. So the server gets a command that does this in place of the request.
 */
import { deserialize, type Document, Double, serialize } from 'bson'
import type { DatabaseError } from '@shared/protocols/protocols'
import type { ErrorReply } from '../protocol'
import { QUERY_FAILURE, REPLY_AT } from './answers'
import type { Fields } from './fields'
import { frame, OP } from './messages'
import type { MongodbRequest, Session } from './session'

interface ServerError {
  code: number
  codeName: string
  errmsg: string
  fits(request: MongodbRequest): boolean
  /** a transaction that is begun again can succeed */
  isTransient?: boolean
  /** the server has changed its state, so a retryable write is sent again */
  isStateChange?: boolean
}

const isWork = ({ kind, transactionStep }: MongodbRequest): boolean =>
  kind !== 'housekeeping' && transactionStep !== 'rollback'

/** MongoDB has no deadlocks. Outside of a transaction, the server repeats a write that conflicts. */
const WRITE_CONFLICT: ServerError = {
  code: 112,
  codeName: 'WriteConflict',
  errmsg: 'Write conflict during plan execution and yielding is disabled.',
  fits: ({ kind, numberedAs }) => kind === 'write' && numberedAs === 'transaction',
  isTransient: true,
}

const ERRORS: Record<Exclude<DatabaseError, 'too-many-connections'>, ServerError> = {
  deadlock: WRITE_CONFLICT,
  serialization: WRITE_CONFLICT,
  timeout: { code: 50, codeName: 'MaxTimeMSExpired', errmsg: 'operation exceeded time limit', fits: isWork },
  'read-only': {
    code: 10107,
    codeName: 'NotWritablePrimary',
    errmsg: 'not primary',
    fits: (request) => request.isChanging || (isWork(request) && request.numberedAs === 'transaction'),
    isStateChange: true,
  },
  'disk-full': {
    code: 14031,
    codeName: 'OutOfDiskSpace',
    errmsg: 'No space left on device',
    fits: ({ isChanging }) => isChanging,
  },
  shutdown: {
    code: 11600,
    codeName: 'InterruptedAtShutdown',
    errmsg: 'interrupted at shutdown',
    fits: isWork,
    isStateChange: true,
  },
}

/** The server closes a connection beyond its limit without a word, so this code is the tap's own. */
const MAX_CONNECTIONS = 'MAXCONNS'
const NOTHING = Buffer.alloc(0)
/** no flags, and the kind of the only section */
const BEFORE_BODY = Buffer.alloc(5)

/**
 * Returns how the request that is being read fails; null = the server would not answer it with this error.
 *
 * @param body null = its session is not known, so its transaction could not be aborted
 */
export function failureOf(
  session: Session,
  request: MongodbRequest,
  body: Fields | null,
  name: DatabaseError,
): ErrorReply | null {
  if (name === 'too-many-connections')
    return request.isHandshake ? { code: MAX_CONNECTIONS, isLast: true, answer: () => NOTHING } : null
  const error = ERRORS[name]
  if (!body || !error.fits(request)) return null
  const { code, codeName, errmsg, isStateChange } = error
  const errorLabels = labelsOf(error, request)
  // Without the version that it knows, a driver would wait for its monitor to report a change that has not happened.
  const topologyVersion = isStateChange ? decoded(session.topologyVersion) : undefined
  const answer = answerTo(request, { ok: new Double(0), errmsg, code, codeName, errorLabels, topologyVersion })
  const ending = endingOf(request, body)
  return { code: String(code), answer: () => answer, ...(ending && { substitute: () => commandFor(request, ending) }) }
}

function labelsOf(error: ServerError, { numberedAs, transactionStep }: MongodbRequest): string[] | undefined {
  if (numberedAs === 'transaction' && transactionStep !== 'commit')
    return error.isTransient || error.isStateChange ? ['TransientTransactionError'] : undefined
  return numberedAs && error.isStateChange ? ['RetryableWriteError'] : undefined
}

/** Returns the command that ends what the error would end; null = that is nothing. */
function endingOf({ numberedAs, cursor, form }: MongodbRequest, body: Fields): Document | null {
  if (form !== 'command') return null
  const common = { lsid: decoded(body.raw('lsid')), ...apiOf(body) }
  if (numberedAs === 'transaction')
    return { abortTransaction: 1, txnNumber: body.long('txnNumber'), autocommit: false, ...common, $db: 'admin' }
  if (cursor === undefined) return null
  return { killCursors: body.text('collection'), cursors: [cursor], ...common, $db: body.text('$db') }
}

/** All commands of a transaction have to ask for the same API. */
function apiOf(body: Fields): Document {
  const flag = (name: string): boolean | undefined => (body.has(name) ? body.number(name) === 1 : undefined)
  return {
    apiVersion: body.text('apiVersion'),
    apiStrict: flag('apiStrict'),
    apiDeprecationErrors: flag('apiDeprecationErrors'),
  }
}

const commandFor = ({ id }: MongodbRequest, command: Document): Buffer =>
  frame({ id, responseTo: 0, operation: OP.message }, BEFORE_BODY, serialize(command))

function answerTo({ id, form }: MongodbRequest, error: Document): Buffer {
  if (form === 'command') return frame({ id: 0, responseTo: id, operation: OP.message }, BEFORE_BODY, serialize(error))
  const head = Buffer.alloc(REPLY_AT.documents)
  head.writeInt32LE(form === 'legacy' ? QUERY_FAILURE : 0)
  head.writeInt32LE(1, REPLY_AT.count)
  const document = form === 'legacy' ? { $err: error['errmsg'], ...error } : error
  return frame({ id: 0, responseTo: id, operation: OP.reply }, head, serialize(document))
}

const DECODED_BYTES_MAX = 1_024

/** Returns a small document with the types of its values; undefined = it is none. */
function decoded(bytes: Buffer | undefined): Document | undefined {
  try {
    return bytes && bytes.length <= DECODED_BYTES_MAX ? deserialize(bytes, { promoteValues: false }) : undefined
  } catch {
    return undefined
  }
}
