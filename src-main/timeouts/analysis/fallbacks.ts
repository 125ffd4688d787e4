/** Finds the calls that a failure leads to, and that the request doesn't make otherwise. */
import { traitsOf } from '@shared/protocols/protocols'
import { endOf, keyOf, type Trace, type TracedCall } from './traces'
import { AT_ONCE_MS } from './waits'

/** The calls that a request makes without a fault, by their keys. */
export interface UsualKeys {
  /** with those in the background */
  keys: ReadonlySet<string>
  /** those that only its first sending has made */
  cachedKeys: ReadonlySet<string>
}

export interface Fallbacks {
  fallbacks: TracedCall[]
  /** further calls may be fallbacks, or the late work of an earlier request */
  hasUnconfirmed: boolean
}

/**
 * A call counts if two failures have led to it. After a silence once is enough, if it has followed at once: by then,
 * earlier requests are long over.
 *
 * @param alike all traces in which the same call has failed, with this one
 */
export function findFallbacks(trace: Trace, alike: readonly Trace[], usual: UsualKeys): Fallbacks {
  const candidates = unusualCalls(trace, usual)
  const elsewhere = new Set(alike.flatMap((other) => (other === trace ? [] : unusualCalls(other, usual).map(keyOf))))
  const followsSilence = ({ atMs }: TracedCall): boolean =>
    trace.sending.question!.kind === 'silence' &&
    trace.hits.some((hit) => atMs >= endOf(hit) && atMs <= endOf(hit) + AT_ONCE_MS)
  const fallbacks = candidates.filter((call) => elsewhere.has(keyOf(call)) || followsSilence(call))
  return { fallbacks, hasUnconfirmed: fallbacks.length < candidates.length }
}

/** Returns the calls after the first hit that the request doesn't make without a fault. */
export function unusualCalls({ calls, hits: [first], sending }: Trace, usual: UsualKeys): TracedCall[] {
  if (!first) return []
  // The time of a call that was refused is only an estimate.
  const earlier = sending.question?.kind === 'refused' ? [] : calls.filter(({ atMs }) => atMs <= first.atMs)
  const known = new Set(earlier.map(keyOf))
  // The origin behind a cache is called at first, and again if the cache fails.
  const isOfCache = (key: string): boolean => traitsOf(first.protocol).dataIn === 'keys' && usual.cachedKeys.has(key)
  const isNew = (key: string): boolean => !known.has(key) && (!usual.keys.has(key) || isOfCache(key))
  const isWork = ({ kind, isLogin }: TracedCall): boolean =>
    !isLogin && kind !== 'housekeeping' && kind !== 'transaction'
  const isAfterAnswer = ({ atMs, parent }: TracedCall): boolean => parent?.ending === 'answered' && atMs > endOf(parent)
  return calls.filter((call) => isWork(call) && isNew(keyOf(call)) && !isAfterAnswer(call))
}
