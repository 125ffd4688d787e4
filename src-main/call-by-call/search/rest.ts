/**
 * Decides whether the data shows that the work on a request is over. Until it does, the engine goes on watching, for at
 * most the time to settle. So only a loss costs that time, and late work counts for the attempt that caused it.
 */
import { callerOf } from '@shared/call-by-call/settings'
import type { Try } from '@shared/run/records/attempt'
import { effectKey } from './columns'
import { extentOf, isSuccess } from './extent'
import { type Footprint, leftOver } from './footprint'
import { linksAwaitingMessages } from './messages'

/**
 * Returns what may still change; null = the request is done, or has failed without a trace. If the same has once lasted
 * for the whole time to settle, the engine needn't wait for it again.
 *
 * @param tries the first sending, or that and the user's repeat. The last one is being watched
 */
export function describeUnrest(tries: readonly Try[], footprint: Footprint): string | null {
  const last = tries.at(-1)!
  const waiting = leftOver(last, footprint)
  const { missing } = extentOf(tries, footprint, 'possible')
  // If a request works on after its links have become quiet, it may also begin to work then.
  const hasFailed =
    !isSuccess(last.answer) && footprint.until === 'quiet' && extentOf([last], footprint).present.length === 0
  const awaiting = linksAwaitingMessages(last, footprint.calls)
  if (waiting.length + awaiting.length === 0 && (missing.length === 0 || hasFailed)) return null
  const callers = tries[0]!.calls.flatMap(({ link, hitBy }) => (hitBy === undefined ? [] : callerOf(link)))
  const successes = tries.map(({ answer }) => isSuccess(answer))
  return JSON.stringify([successes, callers, missing.map(effectKey), waiting.map(effectKey), awaiting])
}
