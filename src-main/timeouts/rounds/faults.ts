/** The faults with which the lab asks its questions. */
import type { HookSetting } from '@shared/plan/faults/call-hook'
import { traitsOf } from '@shared/protocols/protocols'
import type { Question, Target } from '@shared/run/records/round'
import { RETRY_AFTER_MS } from '@shared/timeouts/settings'
import type { CallOnLink } from '@shared/timeouts/timeouts'
import type { QuestionKind } from '@shared/vocabulary/timeouts'
import type { CallNames } from '../../call-by-call/attempts/call-names'
import type { ArmedFault } from '../../cluster/call-watch'
import { EXCHANGE, SLOW_ANSWER, TRICKLE } from '../../tap/messages'

type Fault = Pick<ArmedFault, 'fault' | 'values'>

/** Returns null if the protocol has no such fault, or if the question needs none on a call. */
export function faultFor(kind: QuestionKind, protocol: Target['protocol']): Fault | null {
  const { hasStatuses, errorFault, transientError, namedBy } = traitsOf(protocol)
  switch (kind) {
    case 'reset':
      return { fault: 'lost-call', values: { as: 'reset' } }
    case 'error':
      if (hasStatuses) return { fault: 'http-error', values: { status: 503 } }
      return transientError && { fault: errorFault, values: { error: transientError } }
    case 'throttled':
      return hasStatuses ? { fault: 'http-error', values: { status: 429, retryAfter: RETRY_AFTER_MS } } : null
    case 'cut':
      return namedBy && { fault: 'cut-answer' }
    case 'garbled':
      return hasStatuses ? { fault: 'lost-answer', values: { as: '200' } } : null
    case 'stall':
      return namedBy && { fault: 'stalled-answer' }
    case 'trickle':
      return namedBy && { fault: TRICKLE }
    case 'slow':
      return namedBy && { fault: SLOW_ANSWER }
    case 'connect':
    case 'refused':
      return null
    case 'silence':
    case 'dead':
    case 'own-timeout':
    case 'awaited':
    case 'leave':
    case 'proof':
      return { fault: 'lost-call', values: { as: 'silence' } }
  }
}

/**
 * Returns the faults of a question. Their ids begin with the index of the sending. That of its own fault is only the
 * index, and the others lead to a fallback.
 */
export function armedFaults(
  { kind, target, slow, isOfLink }: Question,
  index: number,
  repeats: HookSetting['repeats'],
  names: CallNames,
): ArmedFault[] {
  const on = ({ link, call, nth }: CallOnLink & { nth: number }) => ({
    link,
    call: call === null ? EXCHANGE : names.inTap(call),
    words: [...names.words],
    nth,
  })
  const before = target.behind.flatMap((call, at): ArmedFault[] => {
    const fault = faultFor(call.failure, call.protocol)
    return fault ? [{ id: `${index}.${at}`, ...on(call), ...fault, repeats: 'always' }] : []
  })
  const own = faultFor(kind, target.protocol)
  return own
    ? [
        ...before,
        {
          id: String(index),
          ...(isOfLink ? { link: target.link, nth: 1 } : on(target)),
          ...own,
          ...(slow && { values: { ms: slow.delayMs } }),
          ...(repeats && { repeats }),
        },
      ]
    : before
}
