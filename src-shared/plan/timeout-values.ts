/** Chooses other values for the setting behind a timeout, in the form that the user has written it in. */
import { callerOf } from '../call-by-call/settings'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import type { TimeoutRange } from '../timeouts/advice'
import { sideOf } from '../timeouts/range'
import {
  type CallTimeouts,
  figuresOf,
  type NamedSetting,
  type Timeouts,
  type TimeoutSetting,
} from '../timeouts/timeouts'
import { areAllowed, type PlannedSystem, safeStepMs, withValue } from './timeout-settings'

export const COMPARED_VALUES_MAX = 5
/** The lab watches a fifth longer than the value, and for 15 minutes at most. */
export const COMPARED_MS = { min: 1, max: 12 * 60_000 }
const PROPOSED = 3
const ASSUMED_STEP_MS = 100
/** A bare number may count ms, seconds or minutes. */
const STEPS_MS = [1, 1_000, 60_000]

type ComparableCall = CallTimeouts & { call: string; request: string; setting: NamedSetting }

/** Returns the call of a link with which values are compared, or why there is none. It has the lowest upper end. */
export function comparableCall(
  timeouts: Timeouts,
  link: string,
): ComparableCall | { refused: Message; remedy: Message | null } {
  const say = message.timeoutValues.errors
  const changes = timeouts.advice?.changes.filter((one) => one.link === link) ?? []
  const calls = changes.map((change) => figuresOf(timeouts, change)!)
  const found = calls.find((one): one is ComparableCall => !!one.setting && one.call !== null && one.request !== null)
  if (found) return found
  if (calls.length === 0) return { refused: say.notMeasured(link), remedy: say.seeResult }
  if (calls.some(({ setting }) => setting)) return { refused: say.notSlowable(link), remedy: null }
  const { ms, watched_ms } = calls[0]!.waits.answer!
  return ms === null
    ? { refused: say.noTimeout(link, watched_ms), remedy: say.setTimeout(callerOf(link)) }
    : { refused: say.inCode(callerOf(link), link, ms), remedy: say.makeComparable(callerOf(link)) }
}

/** Returns a P99 for a link whose latency in production is not stated: twice its slowest usual call, rounded up. */
export function assumedLatencyMs({ links }: Timeouts, link: string): number {
  const calls = links.find((one) => one.link === link)?.calls.filter(({ kind }) => kind !== 'delivery') ?? []
  const steps = calls.map(({ usual_ms }) => Math.ceil((2 * usual_ms) / ASSUMED_STEP_MS))
  return ASSUMED_STEP_MS * Math.max(1, ...steps)
}

/** As `withValue`, but a time with a unit gets a smaller one if it has to: 400 ms for `1s` is `400ms`. */
export function inOwnForm(setting: TimeoutSetting, ms: number): TimeoutSetting | null {
  const hasUnit = /^[\d.]+(s|m)$/.test(setting.value) && Number.isInteger(ms) && ms > 0
  return withValue(setting, ms) ?? (hasUnit ? { ...setting, value: `${ms}ms`, value_ms: ms } : null)
}

/**
 * Returns the time to change a timeout to: one end of its range, or the other if only that is known. Null if it is in
 * the range already, or if its setting can express no time in it.
 */
export function proposedMs(
  nowMs: number | null,
  range: TimeoutRange,
  setting?: TimeoutSetting,
  end: 'lower' | 'upper' = 'lower',
): number | null {
  const {
    lower,
    upper: [upper],
  } = range
  if (range.is_empty || sideOf(nowMs, range) === null) return null
  const ms =
    upper && (end === 'upper' || !lower)
      ? nearestMs(upper.ms, Math.floor, setting)
      : lower && nearestMs(lower.ms, Math.ceil, setting)
  return ms && sideOf(ms, range) === null ? ms : null
}

/** Returns three times to compare, in ascending order: today's, the lower end, and one that shows the other side. */
export function valuesToCompare(
  setting: TimeoutSetting,
  { lower, upper }: TimeoutRange,
  system?: PlannedSystem,
): number[] {
  const todayMs = setting.value_ms
  const lowerMs = nearestMs(lower?.ms ?? todayMs / 2, Math.ceil, setting)
  const tooShortMs = lower && todayMs >= lower.ms ? nearestMs(lower.latency_ms, Math.floor, setting) : null
  const upperMs = upper[0] ? nearestMs(upper[0].ms, Math.floor, setting) : null
  const wanted = [todayMs, lowerMs, tooShortMs, upperMs, 2 * (lowerMs ?? todayMs), 3 * todayMs]
  const isAllowed = (ms: number): boolean => {
    const written = inOwnForm(setting, ms)
    return written !== null && (!system || areAllowed([written], system))
  }
  return [...new Set(wanted.filter((ms) => ms !== null).filter(isAllowed))].slice(0, PROPOSED).toSorted((a, b) => a - b)
}

/** Rounds a time until the setting can express it. */
function nearestMs(ms: number, round: (value: number) => number, setting?: TimeoutSetting): number | null {
  const times = STEPS_MS.map((stepMs) => round(ms / stepMs) * stepMs)
  return (
    times.find((one) => one > 0 && (!setting || (one % safeStepMs(setting) === 0 && inOwnForm(setting, one)))) ?? null
  )
}
