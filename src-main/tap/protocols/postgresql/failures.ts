/**
 * Makes PostgreSQL's errors. The server gets something in place of the statement that really fails there. So it aborts the
 * transaction, releases its locks and skips the rest of a pipeline, and the tap only exchanges the error's code and text.
 *
 * In a Query with several statements, those before the failing one run. So `BEGIN; INSERT …` leaves an aborted transaction.
 */
import type { DatabaseError } from '@shared/protocols/protocols'
import { type ErrorReply, KEPT_BYTES_MAX } from '../protocol'
import { failingIn } from '../sql/kinds'
import { textBefore } from '../sql/statement'
import { packet } from './packets'
import type { PostgresRequest, Session } from './session'

/** Codes and texts as in PostgreSQL's own source. After a fatal error, the server closes the connection. */
const ERRORS: Record<DatabaseError, { code: string; text: string; isFatal?: true }> = {
  deadlock: { code: '40P01', text: 'deadlock detected' },
  serialization: { code: '40001', text: 'could not serialize access due to concurrent update' },
  timeout: { code: '57014', text: 'canceling statement due to statement timeout' },
  'read-only': { code: '25006', text: 'cannot execute statement in a read-only transaction' },
  'disk-full': { code: '53100', text: 'could not extend file: No space left on device' },
  shutdown: { code: '57P01', text: 'terminating connection due to administrator command', isFatal: true },
  'too-many-connections': { code: '53300', text: 'sorry, too many clients already', isFatal: true },
}

/** Neither valid SQL nor the name of a portal. The server's log shows it. */
const MARK = 'injected by Faultline'
/** It fails only when its turn comes. After a syntax error, the server would run no statement of the Query. */
const BAD_STATEMENT = `SELECT '${MARK}'::int\0`
const BAD_EXECUTE = packet('E', `${MARK}\0\0\0\0\0`)
/** A COMMIT that fails ends its transaction, while other errors leave it open. */
const ROLLBACK = `ROLLBACK /* ${MARK} */\0`

/** Returns how the request that is being read fails; null = the server would not answer it with this error. */
export function failureOf(session: Session, request: PostgresRequest, error: DatabaseError): ErrorReply | null {
  const kinds = 'kinds' in request ? request.kinds : null
  const failing = failingIn(kinds ?? [], error)
  if (kinds ? failing === null : error !== 'too-many-connections') return null
  const { code, text, isFatal } = ERRORS[error]
  const severity = isFatal ? 'FATAL' : 'ERROR'
  const report = packet('E', `S${severity}\0V${severity}\0C${code}\0M${text}\0D${MARK}\0\0`)
  if (isFatal) return { code, isLast: true, answer: () => report }

  const index = failing!
  const isCommit = kinds![index] === 'commit'
  // With earlier statements on their way, the state of the transaction is not known yet.
  const transaction = session.steps.length === 1 ? session.transaction : 'T'
  if (session.isSkipping || transaction === 'E' || (isCommit && transaction === 'I')) return null
  return {
    code,
    substitute() {
      const step = session.steps.at(-1)!
      if (session.text)
        return packet('Q', textBefore(session.text, index, session.dialect), isCommit ? ROLLBACK : BAD_STATEMENT)
      if (!isCommit) return BAD_EXECUTE
      step.followsRollback = true
      return Buffer.concat([packet('Q', ROLLBACK), BAD_EXECUTE])
    },
    answer: (reply) =>
      reply.length < KEPT_BYTES_MAX
        ? withError(reply, report, index)
        : Buffer.concat([report, packet('Z', session.transaction)]),
  }
}

/**
 * Returns the server's reply with this error in place of its own. It keeps the results of earlier statements, changed
 * settings, and the last ReadyForQuery.
 */
function withError(reply: Buffer, report: Buffer, earlierStatements: number): Buffer {
  const [results, state]: [Buffer[], Buffer[]] = [[], []]
  let left = earlierStatements
  for (let at = 0, end = 0; at + 5 <= reply.length; at = end) {
    end = at + 1 + reply.readUInt32BE(at + 1)
    const [type, bytes] = [String.fromCharCode(reply[at]!), reply.subarray(at, end)]
    if (type === 'E') left = 0
    if (left > 0) results.push(bytes)
    else if (type === 'Z' ? end === reply.length : type !== 'C' && type !== 'E') state.push(bytes)
    if (type === 'C') left--
  }
  return Buffer.concat([...results, report, ...state])
}
