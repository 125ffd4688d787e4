/**
 * Makes MySQL's errors. In place of the statement, the server gets one that leaves the state of the real error: a deadlock
 * rolls the transaction back and releases its locks, while most other errors undo only their own statement.
 *
 * In a query with several statements, those before the failing one run. So `BEGIN; INSERT …` opens its transaction.
 */
import type { DatabaseError } from '@shared/protocols/protocols'
import { type ErrorReply, KEPT_BYTES_MAX } from '../protocol'
import { failingIn } from '../sql/kinds'
import { textBefore } from '../sql/statement'
import { frame, HEADER_BYTES } from './packets'
import type { Sending } from './requests'
import { CAN, COMMAND, type MysqlRequest, type Session } from './session'

interface ServerError {
  code: number
  sqlState: string
  text: string
  ends: 'statement' | 'transaction' | 'connection'
}

const DEADLOCK: ServerError = {
  code: 1213,
  sqlState: '40001',
  text: 'Deadlock found when trying to get lock; try restarting transaction',
  ends: 'transaction',
}

/** Codes and texts as in MySQL's own source. InnoDB reports a conflict of serializable transactions as a deadlock. */
const ERRORS: Record<DatabaseError, ServerError> = {
  deadlock: DEADLOCK,
  serialization: DEADLOCK,
  timeout: {
    code: 1205,
    sqlState: 'HY000',
    text: 'Lock wait timeout exceeded; try restarting transaction',
    ends: 'statement',
  },
  'read-only': {
    code: 1290,
    sqlState: 'HY000',
    text: 'The MySQL server is running with the --read-only option so it cannot execute this statement',
    ends: 'statement',
  },
  'disk-full': { code: 1114, sqlState: 'HY000', text: 'The table is full', ends: 'statement' },
  shutdown: { code: 1053, sqlState: '08S01', text: 'Server shutdown in progress', ends: 'connection' },
  'too-many-connections': { code: 1040, sqlState: '08004', text: 'Too many connections', ends: 'connection' },
}

/** The server's general log shows the comment. */
const [ROLLBACK, NOTHING] = ['ROLLBACK AND NO CHAIN NO RELEASE', 'DO 0'].map(
  (text) => `${text} /* injected by Faultline */`,
) as [string, string]

/** Returns how the request that is being read fails; null = the server would not answer it with this error. */
export function failureOf(
  session: Session,
  sending: Sending,
  request: MysqlRequest,
  error: DatabaseError,
): ErrorReply | null {
  const { isHandshake = false, isReplaceable } = sending
  const kinds = 'kinds' in request ? request.kinds : null
  const failing = failingIn(kinds ?? [], error)
  const fits = kinds ? failing !== null : isHandshake && error === 'too-many-connections'
  if (!fits || !isReplaceable) return null
  const { code, sqlState, text, ends } = ERRORS[error]
  const report = (sequence: number): Buffer => frame(sequence, Buffer.of(0xff, code, code >> 8), `#${sqlState}${text}`)
  if (ends === 'connection') return { code: String(code), isLast: true, answer: () => report(isHandshake ? 2 : 1) }

  const index = sending.text ? failing! : 0
  const isCommit = kinds![failing!] === 'commit'
  // With earlier statements on their way, the state of the transaction is not known yet.
  if (isCommit && !session.isInTransaction && session.steps.length === 1) return null
  const statement = isCommit || ends === 'transaction' ? ROLLBACK : NOTHING
  return {
    code: String(code),
    substitute: () => substitute(session, sending, index, statement),
    answer: (reply) => (index === 0 || reply.length >= KEPT_BYTES_MAX ? report(1) : withLastFrame(reply, report)),
  }
}

/** Returns the results of the earlier statements, and then the error in place of the substitute's OK. */
function withLastFrame(reply: Buffer, report: (sequence: number) => Buffer): Buffer {
  let last = 0
  for (let at = 0; at + HEADER_BYTES <= reply.length; at += HEADER_BYTES + reply.readUIntLE(at, 3)) last = at
  return Buffer.concat([reply.subarray(0, last), report(reply[last + 3] ?? 1)])
}

/** @param index of the statement that fails, among those of the query */
function substitute(session: Session, { execution, text }: Sending, index: number, statement: string): Buffer {
  const noAttributes = session.can(CAN.queryAttributes) ? [0, 1] : []
  const earlier = text ? [textBefore(text, index, session.dialect)] : []
  const query = frame(0, Buffer.of(COMMAND.query, ...noAttributes), ...earlier, statement)
  const step = session.steps.at(-1)!
  step.reply = 'results'
  if (execution?.types) {
    execution.prepared.owedTypes = Buffer.from(execution.types)
    session.hasOwedTypes = true
  }
  if (!execution?.hasLongData) return query
  // An execution uses up the values that were sent ahead of it. Otherwise the server would append those of the retry.
  const reset = Buffer.of(COMMAND.reset, 0, 0, 0, 0)
  reset.writeUInt32LE(execution.id, 1)
  step.followsReset = true
  return Buffer.concat([frame(0, reset), query])
}
