/** A wrong answer claims success, but is not what the request expects. Users take it for a good one. */
import { meantStatus } from '../../protocols/rpc/errors'
import { LATE } from './impact'

/** Each answer that a fault makes up has these words, so they show where it has gone. */
export const INJECTED = 'injected by Faultline'
/** The error in the body of a success that a fault makes up. */
export const GARBLED = `Error (${INJECTED})`

/**
 * Returns the error that is recorded for a wrong answer, such as `200, but id is missing`.
 *
 * @param status null = a client program answered, which has none
 */
export const wrongAnswerError = (status: number | null, why: string): string => `${status ?? 'ok'}, but ${why}`

/**
 * An error of GraphQL or JSON-RPC claims no success, although its status is 200.
 *
 * @param failure of a request that was not good
 */
export function isWrongAnswer(failure: { status?: number | undefined; error?: unknown }): boolean {
  const [status, { error }] = [meantStatus(failure), failure]
  return (
    (status >= 200 && status < 300 && error !== undefined && error !== LATE) ||
    String(error).startsWith(wrongAnswerError(null, ''))
  )
}
