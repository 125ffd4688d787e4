/**
 * Completes the calls that earlier versions have recorded, so that no reader meets a call without its `CallFacts`.
 *
 * Those versions named no protocol for HTTP, nor for a call that was still waiting. They didn't tell connections apart,
 * so all statements of a link get connection 0 and transaction 0: each belongs to the next `COMMIT` on its link.
 */
import type { Attempt, SeenCall } from '@shared/run/records/attempt'
import type { CallFacts, LinkCall } from '@shared/run/records/calls'
import { type CallKind, type ProtocolName, traitsOf } from '@shared/protocols/protocols'
import { transactionStepOf } from '@shared/run/records/transactions'

type StoredCall = Partial<CallFacts> & Pick<LinkCall, 'isChanging' | 'isLogin'>

/** The names are those of the versions that wrote these records, and don't follow the tap's later readers. */
const DELIVERY = /^(?:BLPOP|BRPOP|BRPOPLPUSH|BLMOVE|BLMPOP|BZPOPMIN|BZPOPMAX|BZMPOP|XREAD|XREADGROUP)\b/
const HOUSEKEEPING = /^(?:PING|QUIT|SET|RESET|SHOW|USE|DEALLOCATE|CLIENT|INFO|COMMAND|CONFIG)\b/

/** Completes a call in place, and returns it. A wait on a connection that could not be read has no facts. */
export function completeCall<C extends StoredCall & Pick<LinkCall, 'request'>>(call: C): C {
  if (call.request !== undefined) complete(call, call.request, call.protocol)
  return call
}

/** Completes the calls of an attempt in place, and returns it. */
export function completeAttempt(attempt: Attempt): Attempt {
  const observations = attempt.kind === 'idle' ? [attempt.seen] : [attempt.first, attempt.again]
  completeSeenCalls(observations.flatMap((one) => one?.calls ?? []))
  return attempt
}

/**
 * Completes these calls in place. A call that the tap listed as waiting gets the protocol of the others on its link. It
 * is `open`, or `given-up` if a fault has killed its caller.
 */
export function completeSeenCalls(
  calls: readonly (StoredCall & Pick<SeenCall, 'link' | 'call' | 'ending' | 'hitBy'>)[],
): void {
  const protocols = new Map(calls.flatMap(({ link, protocol }) => (protocol ? [[link, protocol] as const] : [])))
  for (const call of calls) {
    const mayHaveWaited = call.ending === 'open' || (call.ending === 'given-up' && call.hitBy !== undefined)
    complete(call, call.call, call.protocol ?? (mayHaveWaited ? protocols.get(call.link) : undefined))
  }
}

function complete(call: StoredCall, name: string, protocol: ProtocolName = 'http'): void {
  if (call.kind !== undefined) return
  call.protocol = protocol
  call.connection = 0
  if (traitsOf(protocol).hasTransactions) {
    const step = transactionStepOf(name)
    call.transaction = 0
    if (step) call.transactionStep = step
  }
  call.kind = kindFor(call, name)
}

function kindFor({ protocol, transactionStep, isChanging, isLogin }: StoredCall, name: string): CallKind {
  if (transactionStep) return 'transaction'
  if (protocol === 'redis' && DELIVERY.test(name)) return 'delivery'
  if (isChanging) return 'write'
  return isLogin || HOUSEKEEPING.test(name) ? 'housekeeping' : 'read'
}
