/**
 * Makes PostgreSQL's errors. The server gets something in place of the statement that really fails there. So it aborts the
 * transaction, releases its locks and skips the rest of a pipeline, and the tap only exchanges the error's code and text.
 */
import type { DatabaseError } from '@shared/run/records/protocols'
import type { Failure } from '../protocol'
import { canFail } from '../sql/statement'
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
const BAD_QUERY = packet('Q', `${MARK}\0`)
const BAD_EXECUTE = packet('E', `${MARK}\0\0\0\0\0`)
/** A COMMIT that fails ends its transaction, while other errors leave it open. */
const ROLLBACK = packet('Q', `ROLLBACK /* ${MARK} */\0`)

/** Returns how the request that is being read fails; null = the server would not answer it with this error. */
export function failureOf(session: Session, request: PostgresRequest, error: DatabaseError): Failure | null {
  if (!('kind' in request ? canFail(request, error) : error === 'too-many-connections')) return null
  const { code, text, isFatal } = ERRORS[error]
  const severity = isFatal ? 'FATAL' : 'ERROR'
  const report = packet('E', `S${severity}\0V${severity}\0C${code}\0M${text}\0D${MARK}\0\0`)
  if (isFatal) return { code, isLast: true, answer: () => report }

  const isCommit = 'kind' in request && request.kind === 'commit'
  // With earlier statements on their way, the state of the transaction is not known yet.
  const transaction = session.steps.length === 1 ? session.transaction : 'T'
  if (session.isSkipping || transaction === 'E' || (isCommit && transaction === 'I')) return null
  return {
    code,
    substitute() {
      const step = session.steps.at(-1)!
      if (step.type === 'query') return isCommit ? ROLLBACK : BAD_QUERY
      if (!isCommit) return BAD_EXECUTE
      step.followsRollback = true
      return Buffer.concat([ROLLBACK, BAD_EXECUTE])
    },
    answer: (reply) => Buffer.concat([report, ...stateIn(reply)]),
  }
}

/** Returns the packets of a reply that the caller still needs: changed settings, and the last ReadyForQuery. */
function stateIn(reply: Buffer): Buffer[] {
  const kept: Buffer[] = []
  for (let at = 0, end = 0; at + 5 <= reply.length; at = end) {
    end = at + 1 + reply.readUInt32BE(at + 1)
    const type = String.fromCharCode(reply[at]!)
    if (type === 'Z' ? end === reply.length : type !== 'C' && type !== 'E') kept.push(reply.subarray(at, end))
  }
  return kept
}
