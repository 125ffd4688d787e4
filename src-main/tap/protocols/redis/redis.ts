/** The protocol of Redis and Valkey without TLS, and their errors. */
import { type DatabaseError, traitsOf } from '@shared/protocols/protocols'
import type { ErrorReply, Protocol } from '../protocol'
import { AnswerReader, MAX_CLIENTS } from './answers'
import { type RedisRequest, RequestReader } from './requests'

/** Drivers send arrays. An inline command, such as `GET key`, could be of any text protocol. */
const ARRAY_START = /^\*[1-9]\d{0,6}\r\n\$\d{1,2}\r\n[A-Za-z]/
const PART_OF_ARRAY_START = /^(?:\*(?:[1-9]\d{0,6}(?:\r(?:\n(?:\$(?:\d{1,2}(?:\r\n?)?)?)?)?)?)?)?$/

export const redis: Protocol<RedisRequest> = {
  name: 'redis',
  traits: traitsOf('redis'),
  opener: 'caller',
  endlessAnswer: Buffer.from('$1000000\r\n'),

  recognizes(start) {
    const text = start.toString('latin1', 0, 32)
    return PART_OF_ARRAY_START.test(text) ? null : ARRAY_START.test(text)
  },

  open: (listener) => ({
    requests: new RequestReader(listener),
    answers: new AnswerReader(listener),
    failure: (request, error) => ('database' in error ? failureOf(request, error.database) : null),
  }),
}

/** The texts are those of Redis' own source, because drivers match them. A server that has restarted is `LOADING`. */
const ERRORS: Partial<Record<DatabaseError, { text: string; accesses: RedisRequest['access'][] }>> = {
  'read-only': { text: "READONLY You can't write against a read only replica.", accesses: ['write'] },
  'disk-full': { text: 'MISCONF Errors writing to the AOF file: No space left on device', accesses: ['write'] },
  shutdown: { text: 'LOADING Redis is loading the dataset in memory', accesses: ['read', 'write'] },
}
const TOO_MANY = Buffer.from('-ERR max number of clients reached\r\n')

/** The server refuses this command. After a MULTI it therefore refuses the EXEC too, as it does after the real error. */
const UNKNOWN_COMMAND = Buffer.from('*1\r\n$21\r\ninjected-by-Faultline\r\n')
const DISCARD = Buffer.from('*1\r\n$7\r\nDISCARD\r\n')

function failureOf(request: RedisRequest, error: DatabaseError): ErrorReply | null {
  // Redis has no login. It sends this error to a new connection, whose caller reads it as its first answer.
  if (error === 'too-many-connections')
    return request.isFirst ? { code: MAX_CLIENTS, isLast: true, answer: () => TOO_MANY } : null
  const isExec = request.verb === 'EXEC' && request.isInTransaction
  const access = isExec ? (request.isChanging ? 'write' : 'read') : request.access
  const real = ERRORS[error]
  if (!real?.accesses.includes(access)) return null
  const text = isExec ? `EXECABORT Transaction discarded because of: ${real.text}` : real.text
  return {
    code: text.slice(0, text.indexOf(' ')),
    substitute: () => (isExec ? DISCARD : UNKNOWN_COMMAND),
    answer: () => Buffer.from(`-${text}\r\n`),
  }
}
