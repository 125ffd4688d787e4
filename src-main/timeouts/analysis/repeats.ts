/** Reads what a read shows that has failed under a fault, when it is sent again with the same values and without one. */
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { RoundCall, Sending } from '@shared/run/records/round'
import { keyOf, type Trace } from './traces'

export const hasFailed = ({ error, status = 0 }: RoundCall): boolean => error !== undefined || status >= 400

export const failAlike = (one: SeenAnswer | undefined, other: SeenAnswer | undefined): boolean =>
  one !== undefined && one.outcome !== 'ok' && one.status === other?.status && one.shape === other?.shape

/**
 * Returns why the repeat has failed; null = it hasn't, or that is not known.
 * - `remembered`: the read has met the fault, and now fails without making the call.
 * - `unrelated`: it fails just as before although nothing is wrong on the link, so the fault was not the cause.
 *
 * @param calls those of the round with the fault
 */
export function causeOfRepeat(
  { question, atMs, answer }: Sending,
  calls: readonly RoundCall[],
  repeat: Pick<Trace, 'sending' | 'calls'>,
): 'remembered' | 'unrelated' | null {
  const { target } = question!
  if (!answer || repeat.sending.answer?.outcome === 'ok') return null
  const hasMetFault = calls.some(
    (call) =>
      call.link === target.link && call.hitFor !== undefined && call.atMs >= atMs && call.atMs <= atMs + answer.tookMs,
  )
  if (hasMetFault && !repeat.calls.some((call) => keyOf(call) === keyOf(target))) return 'remembered'
  const isLinkWell = repeat.calls.every(
    (call) => call.link !== target.link || (call.ending === 'answered' && !hasFailed(call)),
  )
  return isLinkWell && failAlike(answer, repeat.sending.answer) ? 'unrelated' : null
}
