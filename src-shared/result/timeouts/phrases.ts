/** The figures of measured timeouts in words, as the opening, the pictures, the tables and comparisons have them. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import type { ComparableReaction } from '../../timeouts/comparable'
import type { IdleConnections, LinkTimeouts, Timeouts, UserOutcome, Wait } from '../../timeouts/timeouts'

const say = message.timeoutReport

type LinkFigures = Pick<LinkTimeouts, 'timeout_ms' | 'calls'>

/** Returns "1.50 s", or "none within 35 s". The time of the latter is rounded down, so that it stays true. */
export function waitText({ ms, watched_ms: watchedMs }: Pick<Wait, 'ms' | 'watched_ms'>): Message {
  if (ms !== null) return message.numbers.duration(ms)
  return say.noneWithin(watchedMs - (watchedMs % (watchedMs < 2_000 ? 100 : 1_000)) || watchedMs)
}

/** Returns the longest wait for an answer on a link. Of several without a timeout, it is the one watched least, unless that was canceled. */
export function linkWaitText({ timeout_ms: ms, calls }: LinkFigures): Message {
  if (ms === undefined) return calls[0]?.no_wait ? say.noWait[calls[0].no_wait] : say.notMeasured
  const endless = calls.flatMap(({ waits: { answer } }) => (answer?.ms === null ? answer : []))
  const watched = endless.some(({ seen }) => seen !== 'canceled')
    ? endless.filter(({ seen }) => seen !== 'canceled')
    : endless
  return waitText({ ms, watched_ms: ms ?? Math.min(...watched.map(({ watched_ms }) => watched_ms)) })
}

type Counted = Pick<ComparableReaction, 'attempts' | 'cut_short' | 'opens_breaker'>

/** Whether the caller might have made more attempts. A circuit breaker that opens can end them early. */
export const isLowerBound = ({ cut_short, opens_breaker }: Counted): boolean =>
  cut_short !== undefined || opens_breaker === true

/** Returns "3", or "≥ 3" if there may be more; null = they were not counted. */
export function attemptsText(reaction: Counted | undefined): Text | null {
  if (!reaction || reaction.attempts === null) return null
  return isLowerBound(reaction) ? say.atLeast(reaction.attempts) : String(reaction.attempts)
}

/** Returns the highest count. It is a lower bound if any retries were cut short, or if no count is exact. */
function mostOf(reactions: readonly (Counted | undefined)[]): Counted | undefined {
  const counted = reactions.filter((one): one is Counted => typeof one?.attempts === 'number')
  if (counted.length === 0) return undefined
  const open = counted.find((one) => isLowerBound(one) && (one.attempts! > 1 || counted.every(isLowerBound)))
  return { ...open, attempts: Math.max(...counted.map(({ attempts }) => attempts!)) }
}

export const mostAttempts = ({ calls }: LinkTimeouts): Counted | undefined =>
  mostOf(calls.flatMap(({ after }) => Object.values(after)))

/** Returns "1.50 s × 3". A single attempt is not mentioned. */
export const timesText = (wait: Message, reaction: Counted | undefined): Message =>
  (reaction?.attempts ?? 1) > 1 ? say.times(wait, attemptsText(reaction)!) : wait

/** A wait that reaches this share of the longest one is the same timeout. */
const SAME_FROM = 0.9

/**
 * Returns "1.50 s × 3", or "15 s, 3 tries on errors". Only attempts that each wait for that timeout multiply it, so
 * those after other failures are named apart.
 */
export function linkText(link: LinkFigures): Message {
  const slowest = link.calls.filter(
    ({ waits: { answer } }) => answer && (answer.ms ?? Infinity) >= SAME_FROM * (link.timeout_ms ?? Infinity),
  )
  const silence = mostOf(slowest.map(({ after }) => after.silence))
  const errors = mostOf(link.calls.flatMap(({ after }) => [after.reset, after.error, after.throttled]))
  const waits = timesText(linkWaitText(link), silence)
  const times = silence?.attempts ?? 1
  const isCovered = (errors?.attempts ?? 1) <= times || (times > 1 && isLowerBound(silence!))
  return isCovered ? waits : say.triesOnErrors(waits, attemptsText(errors)!)
}

export const userText = ({ got, status, after_ms: ms }: UserOutcome): Message =>
  got === 'none' ? say.user.none(ms) : say.user[got](String(status ?? ''), ms)

export const idleText = ({ closed_by: by, after_ms: ms, is_discarded }: IdleConnections): Message =>
  by === 'not-kept' || by === 'never-idle' ? say.link.idle[by] : say.link.idle[is_discarded ? 'discarded' : by](ms!)

/** Returns the numbers of the flags on a link, as the list of flags has them. */
export const flagNumbers = ({ flags }: Timeouts, link: string): number[] =>
  flags.flatMap((flag, i) => (flag.link === link ? i + 1 : []))
