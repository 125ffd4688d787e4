/** The range in which the timeout of a call should lie, with the reasons for both of its ends. */
import {
  type CallOnLink,
  type CallTimeouts,
  figuresOf,
  isSameSetting,
  type NamedSetting,
  type NestedCall,
  outerCalls,
  type Timeouts,
} from './timeouts'
import type { RangeBasis, TimeoutRange, UpperEnd } from './advice'

/** An outer caller needs some of its time to get the error, so inner waits may use only this share. */
const USABLE_SHARE = 0.9
/** The padding covers the tail beyond the stated percentile. A short latency needs more, for a new connection or a pause. */
const [PADDING_TIMES, PADDING_MS_MIN] = [2, 50]
/** A timeout that is set to the upper end is measured as a little longer. */
const MEASURED_EXCESS = 1.03
/** One that is set to the lower end may be measured as a little shorter, because its timer starts before the call. */
const [MEASURED_SHORTFALL, MEASURED_SHORTFALL_MS] = [0.03, 5]

type Measured = Pick<Timeouts, 'links' | 'requests'>

/** @param proposed the timeouts of other calls that count instead of the measured ones */
export function rangeOf(
  measured: Measured,
  call: CallTimeouts,
  basis: RangeBasis,
  proposed: ReadonlyMap<CallTimeouts, number> = new Map(),
): TimeoutRange {
  const timeoutOf = (one: CallTimeouts): number | null => proposed.get(one) ?? one.waits.answer!.ms
  const latencyMs = basis.latencies_ms[call.link]
  const { outer, isAwaited, requestMs } = findWaiting(measured, call)
  const { attempts, pausesMs, total, fallbacks } = retriesOf(call)
  const fallbackMs = sum(fallbacks.map((one) => healthyMs(measured, one, basis)))
  const endAt = (limitMs: number, usualMs: number, chains: number, failed: CallTimeouts[]): Omit<UpperEnd, 'by'> => {
    const otherMs = Math.max(0, usualMs - call.usual_ms)
    // The attempts of a failed call with the same setting change with this timeout, so they count as its own.
    const same = failed.filter(({ setting }) => isSameSetting(setting, call.setting))
    const waitOf = (one: CallTimeouts): number =>
      retriesOf(one).pausesMs + (same.includes(one) ? 0 : retriesOf(one).attempts * (timeoutOf(one) ?? 0))
    const beforeMs = chains * sum(failed.map(waitOf))
    const parts = {
      attempts: (attempts + sum(same.map((one) => retriesOf(one).attempts))) * chains,
      pauses_ms: pausesMs * chains,
      fallback_ms: Math.round(fallbackMs),
      other_ms: Math.round(otherMs),
      ...(beforeMs > 0 && { before_ms: Math.round(beforeMs) }),
    }
    const leftMs = USABLE_SHARE * limitMs - parts.pauses_ms - fallbackMs - otherMs - beforeMs
    return { ms: rounded(Math.max(0, leftMs) / parts.attempts, Math.floor), limit_ms: limitMs, ...parts }
  }
  const failed = failedBefore(measured, call)
  const timed = outer.map((one) => ({ ...one, figures: figuresOf(measured, one) }))
  const ofOuter = timed.flatMap(({ link, usual_ms, is_fallback, figures }): UpperEnd[] => {
    const limitMs = figures && timeoutOf(figures)
    return limitMs ? [{ by: 'outer', outer: link, ...endAt(limitMs, usual_ms, 1, is_fallback ? [] : failed) }] : []
  })
  // Each retry of an outer caller begins the attempts again, and the user waits for all of them.
  const chains = Math.max(1, Math.ceil((total ?? attempts) / attempts))
  const by = basis.is_default_promise ? 'default-promise' : 'promise'
  const ofPromise: UpperEnd[] = isAwaited ? [{ by, ...endAt(basis.promised_ms, requestMs, chains, failed) }] : []
  const upper = [...ofOuter, ...ofPromise].toSorted((a, b) => a.ms - b.ms)
  const lower = latencyMs === undefined ? null : { ms: paddedMs(latencyMs), latency_ms: latencyMs }
  return {
    lower,
    upper,
    is_empty: isEmpty(lower, upper),
    unmeasured_outer: [...new Set(timed.flatMap(({ link, figures }) => (figures ? [] : link)))],
  }
}

/** Returns the part that all of these ranges have in common. */
export function commonRange(ranges: readonly TimeoutRange[]): TimeoutRange {
  const [lower = null] = ranges.flatMap((one) => one.lower ?? []).toSorted((a, b) => b.ms - a.ms)
  const ends = new Map(ranges.flatMap((one) => one.upper).map((end) => [JSON.stringify(end), end]))
  const upper = [...ends.values()].toSorted((a, b) => a.ms - b.ms)
  return {
    lower,
    upper,
    is_empty: isEmpty(lower, upper),
    unmeasured_outer: [...new Set(ranges.flatMap((one) => one.unmeasured_outer))],
  }
}

/** Returns the range that all calls have in common whose timeout a setting sets. */
export function rangeOfSetting(measured: Measured, setting: NamedSetting, basis: RangeBasis): TimeoutRange {
  const calls = measured.links.flatMap((link) => link.calls).filter((call) => isSameSetting(call.setting, setting))
  return commonRange(calls.map((call) => rangeOf(measured, call, basis)))
}

const isEmpty = (lower: TimeoutRange['lower'], [end]: readonly UpperEnd[]): boolean =>
  end !== undefined && end.ms < (lower?.ms ?? 1)

/** Whether a timeout is outside a range, and on which side. @param ms null = no timeout was seen */
export function sideOf(ms: number | null, { lower, upper }: TimeoutRange): 'short' | 'long' | null {
  if (ms === null || ms > MEASURED_EXCESS * (upper[0]?.ms ?? Infinity)) return 'long'
  return lower && lower.ms - ms > Math.max(MEASURED_SHORTFALL * lower.ms, MEASURED_SHORTFALL_MS) ? 'short' : null
}

/** Returns what each limit would have to be for a timeout to fit, and how many attempts fit as it is. */
export function waysToFit(ms: number, end: UpperEnd): { limitMs: number; attempts: number } {
  const fixedMs = end.fallback_ms + end.other_ms + (end.before_ms ?? 0)
  const pauseMs = end.attempts > 1 ? end.pauses_ms / (end.attempts - 1) : 0
  return {
    limitMs: rounded((end.attempts * ms + end.pauses_ms + fixedMs) / USABLE_SHARE, Math.ceil),
    attempts: Math.max(0, Math.floor((USABLE_SHARE * end.limit_ms - fixedMs + pauseMs) / (ms + pauseMs))),
  }
}

/** Source: AWS Builders' Library, "Timeouts, retries, and backoff with jitter". It gives no factor for the padding. */
const paddedMs = (latencyMs: number): number =>
  rounded(Math.max(PADDING_TIMES * latencyMs, latencyMs + PADDING_MS_MIN), Math.ceil)

/** Returns how long a fallback takes if it works. */
function healthyMs({ requests }: Measured, { link }: CallOnLink, { latencies_ms }: RangeBasis): number {
  const usualMs = requests.flatMap(({ calls }) => calls).find((one) => one.link === link)?.usual_ms ?? 0
  return Object.hasOwn(latencies_ms, link) ? paddedMs(latencies_ms[link]!) : usualMs
}

/** A caller that never timed out, or whose attempts were cut short, may have shown more of them after a reset. */
function retriesOf({ waits, after: { silence, reset } }: CallTimeouts) {
  const hasShownMore = silence?.cut_short !== undefined && (reset?.attempts ?? 0) > (silence.attempts ?? 1)
  const reaction = (waits.answer!.ms === null || hasShownMore ? reset : silence) ?? silence ?? reset
  const { attempts, pauses_ms = [], total, fallbacks = [] } = reaction ?? {}
  return { attempts: attempts ?? 1, pausesMs: sum(pauses_ms), total, fallbacks }
}

/** Returns the calls that fail before a fallback is made. */
function failedBefore(measured: Measured, call: CallTimeouts): CallTimeouts[] {
  const chain = new Set([call])
  for (const { fallback_of } of chain) {
    const failed = fallback_of && figuresOf(measured, fallback_of)
    if (failed?.waits.answer) chain.add(failed)
  }
  return [...chain].slice(1)
}

/** Returns the calls that wait for a call in any request, and whether a user does in its own. */
export function findWaiting(measured: Measured, call: CallTimeouts) {
  const outerIn = (calls: readonly NestedCall[]): NestedCall[] => {
    const index = calls.findIndex((one) => figuresOf(measured, one) === call)
    return index < 0 ? [] : outerCalls(calls, index)
  }
  const { calls = [], usual_ms = 0 } = measured.requests.find(({ name }) => name === call.request) ?? {}
  const isAwaited = call.request !== null && !call.is_late && outerIn(calls).every((one) => one.is_awaited)
  return { outer: measured.requests.flatMap((one) => outerIn(one.calls)), isAwaited, requestMs: usual_ms }
}

const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0)

/** Rounds to two digits. */
function rounded(ms: number, round: (value: number) => number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1)
  return round(ms / step) * step
}
