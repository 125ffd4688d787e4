/** Learns what a system does without requests, and tells these calls from those of a request. */
import type { CallName } from '@shared/call-by-call/settings'
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import type { IdleAttempt, SeenCall, Try } from '@shared/run/records/attempt'
import { isPublish, nameKey } from './calls'
import { effectKey } from './columns'
import { dataEffects } from './effects'

export interface Background {
  /** by `nameKey`. A poll has only ever found nothing */
  calls: ReadonlyMap<string, CallName & { isPoll: boolean }>
  /** the `effectKey` of data that moves by itself */
  moving: ReadonlySet<string>
}

export function backgroundOf(idle: readonly IdleAttempt[]): Background {
  const byName = Map.groupBy(
    idle.flatMap(({ seen }) => seen.calls),
    nameKey,
  )
  const calls = [...byName].map(([key, all]) => {
    const { link, call } = all[0]!
    return [key, { link, call, isPoll: all.every(hasFoundNothing) }] as const
  })
  return { calls: new Map(calls), moving: new Set(idle.flatMap(({ seen }) => dataEffects(seen).map(effectKey))) }
}

/**
 * Returns the calls that a request may have caused, and that a fault can name. The idle system makes some of them too:
 * a poll counts if it has found something, and a call such as `COMMIT` if its caller was working for the waiting user.
 * So does a delivery of a message that the request has published.
 */
export function ownCalls({ calls, answer }: Try, background: Background): SeenCall[] {
  const isNew = (call: SeenCall): boolean => !background.calls.has(nameKey(call))
  const isWaitedFor = ({ atMs }: SeenCall): boolean => atMs >= 0 && atMs < answer.tookMs
  const busyLinks = new Set(calls.filter((call) => isNew(call) && isWaitedFor(call)).map(({ link }) => link))
  const published = new Set(calls.flatMap((call) => (isPublish(call) && isNew(call) ? call.message!.hash : [])))
  return calls.filter((call) => {
    if (call.nth === undefined || call.isLogin) return false
    if (isNew(call) || hasFoundWork(call, background) || published.has(call.message?.hash ?? '')) return true
    return !call.isEmpty && isWaitedFor(call) && busyLinks.has(call.link) && !isNamedAsCheck(call.call)
  })
}

/** Whether a call is a worker's poll that has got a job. */
export const hasFoundWork = (call: SeenCall, background: Background): boolean =>
  background.calls.get(nameKey(call))?.isPoll === true && (call.hitBy !== undefined || !hasFoundNothing(call))

const hasFoundNothing = ({ isEmpty, ending }: SeenCall): boolean => isEmpty === true || ending === 'open'
