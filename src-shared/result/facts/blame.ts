/** Decides which links are to blame for what users suffered during a fault. */
import type { LinkPeriod } from '../../run/figures/impact'
import { endsOf } from '../../vocabulary/links'
import { type ProcessFacts, SLOW_MS } from './facts'
import type { FaultFacts } from './faults'

export interface Blame {
  /** `slow`: their callers waited too long. `out`: their calls failed, and requests can't do without them */
  why: 'slow' | 'out'
  links: string[]
}

/**
 * Returns the deepest links on which calls waited or failed; null = no link explains the harm.
 *
 * @param haveWaited whether users waited too long. Otherwise they got their errors in time
 */
export function blameLinks({ links, requests }: FaultFacts, haveWaited: boolean): Blame | null {
  const periods = new Map(links.flatMap(({ link, period }) => (isTroubled(period) ? [[link.link, period]] : [])))
  const deepest = deepestLinks([...periods.keys()])
  const usersMs = Math.max(0, ...requests.map(({ response_ms }) => response_ms.p50 ?? 0))
  // A single timeout is to blame only if users wait for it.
  const isSlow = (period: LinkPeriod): boolean => {
    if (period.timeout === undefined) return waitMsOf(period) > 0
    const isRetried = (period.timeout.times ?? 1) > 1
    return haveWaited ? waitMsOf(period) >= usersMs / 2 : isRetried && waitMsOf(period) >= SLOW_MS
  }
  const slow = deepest.filter((link) => isSlow(periods.get(link)!))
  if (slow.length > 0) return { why: 'slow', links: slow }
  const out = deepest.filter((link) => isOut(periods.get(link)!))
  // Requests that mostly succeed without the link have a fallback already.
  return out.length > 0 && requests.some(({ good, total }) => 2 * good < total) ? { why: 'out', links: out } : null
}

/** Returns the link that its caller has stopped using, preferably one to a service that a fault has broken. */
export function blameSilence({ silences }: ProcessFacts): ProcessFacts['silences'][number] | undefined {
  const certain = silences.filter(({ may_have_tried }) => !may_have_tried)
  return certain.find(({ after_unseen }) => after_unseen) ?? certain[0]
}

/** Returns the links that end a chain: `api->db` of `web->api` and `api->db`. The links above pass their trouble on. */
export const deepestLinks = (links: readonly string[]): string[] =>
  links.filter((link) => !links.some((other) => endsOf(other)[0] === endsOf(link)[1]))

/** Returns how long the caller was seen to wait for one request, with all its attempts; 0 = no long wait was seen. */
export const waitMsOf = ({ waited_ms, timeout }: LinkPeriod): number =>
  timeout ? timeout.ms * (timeout.times ?? 1) : (waited_ms ?? 0)

const isTroubled = (period: LinkPeriod): boolean =>
  Boolean(waitMsOf(period) || period.failed || period.given_up || period.unseen)

/** A link is out of use if this share of its calls fails. */
const OUT_SHARE = 0.8

/** Calls that were given up don't count as failures: their timeout may be too short for a service that works. */
const isOut = ({ unseen, calls, failed = 0 }: LinkPeriod): boolean =>
  unseen !== undefined || (calls !== undefined && failed > 0 && failed >= OUT_SHARE * calls)
