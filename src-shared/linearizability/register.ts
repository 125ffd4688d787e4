/** The sequential specification of a key: a register that is absent at first. */
import type { Operation } from '@shared/run/records/operation'

/** null = key absent */
export type RegisterValue = string | null

/**
 * Returns the register's value after the operation, or undefined if the operation's answer is impossible in this state.
 * The answer contains the value read, the value before a write, and whether a cas swapped. An operation without an
 * answer is possible in any state.
 */
export function step(state: RegisterValue, operation: Operation): RegisterValue | undefined {
  const isAnswered = operation.outcome === 'ok'
  if (isAnswered && operation.prior !== undefined && operation.op !== 'get' && operation.prior !== state)
    return undefined
  switch (operation.op) {
    case 'get':
      return isAnswered && operation.result !== undefined && operation.result !== state ? undefined : state
    case 'put':
      return operation.value ?? ''
    case 'delete':
      return null
    case 'append':
      return (state ?? '') + (operation.value ?? '')
    case 'cas': {
      const matches = state === (operation.expect ?? null)
      if (isAnswered && operation.swapped !== undefined && operation.swapped !== matches) return undefined
      return matches ? (operation.value ?? '') : state
    }
  }
}

/** Returns whether the write's effect and answer don't depend on the value before it. */
export function isBlind({ op, outcome, prior }: Operation): boolean {
  return (op === 'put' || op === 'delete') && (outcome !== 'ok' || prior === undefined)
}
