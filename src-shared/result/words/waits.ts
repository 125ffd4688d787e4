/** Says how long a service waited for another one. Results and check-ups use it. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { hasCalls, linkTraits, type LinkPeriod, type LinkResult } from '../../run/figures/impact'
import { endsOf } from '../../vocabulary/links'

const say = message.impact.links

/** Returns a clause about the timeout that was seen on a link, or else its longest call; null = no call was long. */
export function waitClause(
  result: Pick<LinkResult, 'link' | 'speaks' | 'protocol'>,
  { timeout, waited_ms: waitedMs, unanswered }: Pick<LinkPeriod, 'timeout' | 'waited_ms' | 'unanswered'>,
): Message | null {
  const [from, to] = endsOf(result.link)
  if (timeout === undefined)
    return waitedMs === undefined ? null : (unanswered ? say.unanswered : say.took)(from, to, rough(waitedMs))
  const { ms, times = 1, at_least: isAtLeast, retried } = timeout
  const isRepeated = times > 1 && hasCalls(result)
  if (isRepeated) return say.gaveUpOften(from, to, rough(ms), times, isAtLeast === true)
  if (!linkTraits(result).sendsOnlyCalls) return say.gaveUpOnStep(from, to, rough(ms), retried === true)
  return say.gaveUpOnce(from, to, rough(ms), retried ?? null)
}

/** Timers and the lab's own delay add a little, so a time within 2 % of a round one is shown as that. */
export function roughMs(ms: number): number {
  const round = Number(ms.toPrecision(2))
  return Math.abs(ms - round) <= 0.02 * ms ? round : Math.round(ms)
}

const rough = (ms: number): Message => message.numbers.duration(roughMs(ms))
