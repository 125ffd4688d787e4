/**
 * Decides whether the data shows that the work on a request is over. Until it does, the engine goes on watching, for at
 * most the time to settle. So only a suspicion costs that time, and late work counts for the attempt that caused it.
 */
import type { Try } from '@shared/run/records/attempt'
import type { Background } from './background'
import { type Footprint, otherEffects } from './footprint'
import { extentOf, isSuccess } from './outcome'

/**
 * Whether the request is done, or has failed without a trace.
 *
 * @param tries the first sending, or that and the user's repeat. The last one is being watched
 */
export function isAtRest(tries: readonly Try[], footprint: Footprint, background: Background): boolean {
  const last = tries.at(-1)!
  if (hasLeftOver(last, footprint, background)) return false
  if (extentOf(tries, footprint).missing.length === 0) return true
  // If a request works on after its links have become quiet, it may also begin to work then.
  return !isSuccess(last.answer) && footprint.until === 'quiet' && extentOf([last], footprint).present.length === 0
}

/** Whether there are new rows that the request doesn't leave otherwise, such as a waiting job or a row of an outbox. */
const hasLeftOver = (sent: Try, footprint: Footprint, background: Background): boolean =>
  otherEffects(sent, footprint, background).some(({ kind }) => kind === 'added')
