/** The figures of measured timeouts in words, as the opening, the pictures, the tables and comparisons have them. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import type { ComparableReaction } from '../../timeouts/comparable'
import type { IdleConnections, LinkTimeouts, Timeouts, UserOutcome, Wait } from '../../timeouts/timeouts'

const say = message.timeoutReport

/** Returns "1.50 s", or "none within 35 s". The time of the latter is rounded down, so that it stays true. */
export function waitText({ ms, watched_ms: watchedMs }: Pick<Wait, 'ms' | 'watched_ms'>): Message {
  if (ms !== null) return message.numbers.duration(ms)
  return say.noneWithin(watchedMs - (watchedMs % (watchedMs < 2_000 ? 100 : 1_000)) || watchedMs)
}

/** Returns the longest wait for an answer on a link. Of several without a timeout, it is the one watched least. */
export function linkWaitText({ timeout_ms: ms, calls }: LinkTimeouts): Message {
  const watchedMs = calls.flatMap(({ waits: { answer } }) => (answer?.ms === null ? answer.watched_ms : []))
  return waitText({ ms, watched_ms: ms ?? Math.min(...watchedMs) })
}

type Counted = Pick<ComparableReaction, 'attempts' | 'cut_short'>

/** Returns "3", or "≥ 3" if there may be more; null = they were not counted. */
export function attemptsText(reaction: Counted | undefined): Text | null {
  if (!reaction || reaction.attempts === null) return null
  return reaction.cut_short ? say.atLeast(reaction.attempts) : String(reaction.attempts)
}

/** Returns the reaction with the most attempts on a link. Of equal ones, it prefers one that the caller ended. */
export const mostAttempts = ({ calls }: LinkTimeouts): Counted | undefined =>
  calls
    .flatMap(({ after }) => Object.values(after))
    .toSorted((a, b) => (b.attempts ?? 0) - (a.attempts ?? 0) || Number('cut_short' in a) - Number('cut_short' in b))[0]

/** Returns "1.50 s × 3". A single attempt is not mentioned. */
export const timesText = (wait: Message, reaction: Counted | undefined): Message =>
  (reaction?.attempts ?? 1) > 1 ? say.times(wait, attemptsText(reaction)!) : wait

export const userText = ({ got, status, after_ms: ms }: UserOutcome): Message =>
  got === 'none' ? say.user.none(ms) : say.user[got](String(status ?? ''), ms)

export const idleText = ({ closed_by: by, after_ms: ms, is_discarded }: IdleConnections): Message =>
  by === 'not-kept' || by === 'never-idle' ? say.link.idle[by] : say.link.idle[is_discarded ? 'discarded' : by](ms!)

/** Returns the numbers of the flags on a link, as the list of flags has them. */
export const flagNumbers = ({ flags }: Timeouts, link: string): number[] =>
  flags.flatMap((flag, i) => (flag.link === link ? i + 1 : []))
