/**
 * PostgreSQL's protocol 3 without TLS, which PgBouncer speaks too. A call is named by the shape of its statement.
 * https://www.postgresql.org/docs/current/protocol-flow.html
 */
import { traitsOf } from '@shared/protocols/protocols'
import type { Protocol } from '../protocol'
import { AnswerReader } from './answers'
import { failureOf } from './failures'
import { packet } from './packets'
import { openingOf, RequestReader } from './requests'
import { type PostgresRequest, Session } from './session'

const FLUSH = packet('H')

export const postgresql: Protocol<PostgresRequest> = {
  name: 'postgresql',
  traits: traitsOf('postgresql'),
  opener: 'caller',
  endlessAnswer: Buffer.from('N\0\x10\0\0'), // a notice may come at any time

  recognizes(start) {
    if (start.length < 8) return start.subarray(0, 2).some((byte) => byte !== 0) ? false : null
    const opening = openingOf(start.readUInt32BE(0), start.readUInt32BE(4))
    if (opening !== 'login') return opening !== null
    // Kafka's request for metadata begins with the same eight bytes. In a login, the name of a parameter follows.
    return start.length === 8 ? null : /\w/.test(start.toString('latin1', 8, 9))
  },

  open(listener) {
    const session = new Session()
    return {
      requests: new RequestReader(session, listener),
      answers: new AnswerReader(session, listener),
      failure: (request, error) => ('database' in error ? failureOf(session, request, error.database) : null),
      flush: FLUSH,
    }
  },
}
