/** Gives the outcomes and the errors of AMQP 1.0 the names that they have in 0-9-1. */
import { NACK, REJECTED, REQUEUED } from '../amqp/methods'
import type { Outcome } from '../protocol'
import type { Value } from './values'

const RENAMED: Record<string, string> = {
  UNAUTHORIZED_ACCESS: 'ACCESS_REFUSED',
  RESOURCE_LIMIT_EXCEEDED: 'RESOURCE_ERROR',
}

/** Returns `NOT_FOUND` for `amqp:not-found`. The description is never read, because it may hold values. */
export function errorOf(error: Value | undefined): string | undefined {
  if (!error) return undefined
  const condition = /^(?:amqp:)?([a-z.:-]{1,60})$/i.exec(error.fields(1)[0]?.text ?? '')?.[1] ?? 'error'
  const name = condition.toUpperCase().replace(/\W/g, '_')
  return RENAMED[name] ?? name
}

/** The codes of SASL above 1 blame the server. */
export const loginErrorOf = (code: number): string => (code === 1 ? 'ACCESS_REFUSED' : 'INTERNAL_ERROR')

/** RabbitMQ releases a publish that reaches no queue. */
export function outcomeOf(state: Value | undefined, isDelivery: boolean): Outcome {
  switch (state?.name) {
    case 'rejected':
      return { error: isDelivery ? REJECTED : NACK }
    case 'released':
      return { error: isDelivery ? REQUEUED : 'NO_ROUTE' }
    case 'modified': {
      const [_failed, undeliverable] = state.fields(2)
      return { error: !isDelivery ? NACK : undeliverable?.isTrue ? REJECTED : REQUEUED }
    }
    default:
      return {}
  }
}
