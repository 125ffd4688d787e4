/** The range in which the timeout of a call should lie, with the reasons for both of its ends. */
import { type CallOnLink, type CallTimeouts, figuresOf, outerCalls, type Timeouts } from './timeouts'
import type { RangeBasis, TimeoutRange, UpperEnd } from './advice'

/** An outer caller needs some of its time to get the error, so inner waits may use only this share. */
const USABLE_SHARE = 0.9
/** The padding covers the tail beyond the stated percentile. A short latency needs more, for a new connection or a pause. */
const [PADDING_TIMES, PADDING_MS_MIN] = [2, 50]
/** A timeout that is set to the upper end is measured as a little longer. */
const MEASURED_EXCESS = 1.03

type Measured = Pick<Timeouts, 'links' | 'requests'>

export function rangeOf(measured: Measured, call: CallTimeouts, basis: RangeBasis): TimeoutRange {
  const latencyMs = basis.latencies_ms[call.link]
  const { outer, isAwaited, requestMs } = placeOf(measured, call)
  const { silence, reset } = call.after
  // A caller that never timed out has shown its retries only after a reset.
  const reaction = (call.waits.answer!.ms === null ? reset : silence) ?? silence ?? reset
  const attempts = reaction?.attempts ?? 1
  const pausesMs = sum(reaction?.pauses_ms ?? [])
  const fallbackMs = sum((reaction?.fallbacks ?? []).map((one) => healthyMs(measured, one, basis)))
  const endAt = (limitMs: number, usualMs: number, chains: number): Omit<UpperEnd, 'by'> => {
    const otherMs = Math.max(0, usualMs - call.usual_ms)
    const parts = {
      attempts: attempts * chains,
      pauses_ms: pausesMs * chains,
      fallback_ms: Math.round(fallbackMs),
      other_ms: Math.round(otherMs),
    }
    const leftMs = USABLE_SHARE * limitMs - parts.pauses_ms - fallbackMs - otherMs
    return { ms: rounded(Math.max(0, leftMs) / parts.attempts, Math.floor), limit_ms: limitMs, ...parts }
  }
  const timed = outer.map((one) => ({ ...one, wait: figuresOf(measured, one)?.waits.answer }))
  const ofOuter = timed.flatMap(({ link, usual_ms, wait }): UpperEnd[] =>
    wait?.ms ? [{ by: 'outer', outer: link, ...endAt(wait.ms, usual_ms, 1) }] : [],
  )
  // Each retry of an outer caller begins the attempts again, and the user waits for all of them.
  const chains = Math.max(1, Math.ceil((reaction?.total ?? attempts) / attempts))
  const by = basis.is_default_promise ? 'default-promise' : 'promise'
  const ofPromise: UpperEnd[] = isAwaited ? [{ by, ...endAt(basis.promised_ms, requestMs, chains) }] : []
  const upper = [...ofOuter, ...ofPromise].toSorted((a, b) => a.ms - b.ms)
  const lower = latencyMs === undefined ? null : { ms: paddedMs(latencyMs), latency_ms: latencyMs }
  return {
    lower,
    upper,
    is_empty: upper[0] !== undefined && upper[0].ms < (lower?.ms ?? 1),
    unmeasured_outer: timed.flatMap(({ link, wait }) => (wait ? [] : link)),
  }
}

/** Whether a timeout is outside a range, and on which side. @param ms null = no timeout was seen */
export function sideOf(ms: number | null, { lower, upper }: TimeoutRange): 'short' | 'long' | null {
  if (ms === null || ms > MEASURED_EXCESS * (upper[0]?.ms ?? Infinity)) return 'long'
  return ms < (lower?.ms ?? 0) ? 'short' : null
}

/** Returns what each limit would have to be for a timeout to fit, and how many attempts fit as it is. */
export function roomFor(ms: number, end: UpperEnd): { limitMs: number; attempts: number } {
  const fixedMs = end.fallback_ms + end.other_ms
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

/** Returns the calls that wait for a call, and whether a user does. */
function placeOf(measured: Measured, call: CallTimeouts) {
  const { calls = [], usual_ms = 0 } = measured.requests.find(({ name }) => name === call.request) ?? {}
  const index = calls.findIndex((one) => figuresOf(measured, one) === call)
  const outer = index < 0 ? [] : outerCalls(calls, index)
  const isAwaited = call.request !== null && !call.is_late && outer.every((one) => one.is_awaited)
  return { outer, isAwaited, requestMs: usual_ms }
}

const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0)

/** Rounds to two digits. */
function rounded(ms: number, round: (value: number) => number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1)
  return round(ms / step) * step
}
