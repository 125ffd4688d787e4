/**
 * The protocol of MySQL and MariaDB, without TLS and compression. A call is named by the shape of its statement.
 * https://dev.mysql.com/doc/dev/mysql-server/latest/PAGE_PROTOCOL.html
 */
import { traitsOf } from '@shared/protocols/protocols'
import type { Protocol } from '../protocol'
import { AnswerReader } from './answers'
import { failureOf } from './failures'
import { RequestReader } from './requests'
import { type MysqlRequest, Session } from './session'

/** A short first packet, in hex: the version 10 of the protocol and a digit of the server's, or an error that refuses the caller. */
const GREETING = /^..0[01]0000(?:0a3\d|ff..0[4-9a-f])/
const GREETING_START_BYTES = 7

export const mysql: Protocol<MysqlRequest> = {
  name: 'mysql',
  traits: traitsOf('mysql'),
  opener: 'service',
  endlessAnswer: Buffer.from([0, 0, 0x10, 1]), // the length and the number of a packet

  recognizes(start) {
    if (start.length >= GREETING_START_BYTES) return GREETING.test(start.toString('hex', 0, GREETING_START_BYTES))
    return start.subarray(2, 4).some((byte) => byte !== 0) ? false : null
  },

  open(listener) {
    const session = new Session()
    const requests = new RequestReader(session, listener)
    return {
      requests,
      answers: new AnswerReader(session, listener),
      failure: (request, error) =>
        'database' in error ? failureOf(session, requests.sending, request, error.database) : null,
      mayRewrite: () => session.hasOwedTypes,
    }
  },
}
