/** What the record of a call says about the service that was called. */
import { meantStatus } from '../../protocols/rpc/errors'
import type { CallAnswer, LinkCall } from './calls'
import { traitsOf } from '../../protocols/protocols'

/**
 * Whether the caller has waited for an answer. Only then does the duration say how quick the called service was, and an
 * end without an answer that the caller has timed out. On a pushed call, the time is the caller's own work. A
 * stream of messages lasts for as long as both sides like, unless a fault holds it.
 */
export const isAwaited = (call: Pick<LinkCall, 'isPushed' | 'ending' | 'isStreaming' | 'fault'>): boolean =>
  !call.isPushed && call.ending !== 'sent' && (!call.isStreaming || call.fault !== undefined)

/** Whether the answer says that the called service could not do its work. Others, such as 404, are its answer. */
export function isErrorAnswer(call: Omit<LinkCall, 'atNs'>): boolean {
  const { protocol, error, ending } = call
  const { hasStatuses, failures } = traitsOf(protocol)
  if (!hasStatuses) return error !== undefined && (ending === 'injected' || failures?.test(error) === true)
  const status = meantStatus(call)
  return status >= 500 || status === 429
}

/**
 * Returns what the called service has answered, whether or not the caller got it. Null = no answer was seen, so a call
 * that has arrived may or may not have acted.
 */
export function serviceAnswerOf(
  call: Pick<LinkCall, 'ending' | 'lostAnswer' | 'protocol' | keyof CallAnswer>,
): CallAnswer | null {
  // The head of an HTTP answer has its status, but a statement can still fail after its first rows.
  const shown = traitsOf(call.protocol).hasStatuses ? call.status : (call.status ?? call.error)
  const isSeen = call.ending === 'answered' || (call.ending !== 'injected' && shown !== undefined)
  return call.lostAnswer ?? (isSeen ? call : null)
}
