/** The protocol of MongoDB without TLS. */
import { traitsOf } from '@shared/protocols/protocols'
import type { Protocol } from '../protocol'
import { AnswerReader } from './answers'
import { failureOf } from './failures'
import { HEADER_BYTES, isHeader } from './messages'
import { REQUEST_OPERATIONS, RequestReader } from './requests'
import type { MongodbRequest, Session } from './session'

export const mongodb: Protocol<MongodbRequest> = {
  name: 'mongodb',
  traits: traitsOf('mongodb'),
  opener: 'caller',
  waitsOnlyInCalls: true,

  recognizes(start) {
    // The fourth byte is the highest of the length, and a request answers nothing.
    if ((start[3] ?? 0) > 2 || start.subarray(8, 12).some((byte) => byte !== 0)) return false
    return start.length < HEADER_BYTES ? null : isHeader(start, REQUEST_OPERATIONS)
  },

  open(listener) {
    const session: Session = { isMonitoring: false }
    const requests = new RequestReader(listener, session)
    return {
      requests,
      answers: new AnswerReader(listener, session),
      failure: (request, error) =>
        'database' in error ? failureOf(session, request, requests.body, error.database) : null,
      isMonitoring: () => session.isMonitoring,
    }
  },
}
