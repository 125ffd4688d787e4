/**
 * Finds what differs between two measurements of timeouts. A figure counts only if both show it: "none within 4 s"
 * and "15 s" can be the same timeout, and so can "at least 2" and "3" attempts.
 */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { traitsOf } from '../../protocols/protocols'
import type {
  ComparableCall,
  ComparableLink,
  ComparableReaction,
  ComparableTimeouts,
  ComparableWait,
} from '../../timeouts/comparable'
import type { LinkTimeouts, Timeouts } from '../../timeouts/timeouts'
import {
  FAILURE_KINDS,
  type FailureKind,
  TIMEOUT_FLAG_KINDS,
  type TimeoutFlagKind,
  isLinkWait,
  LINK_WAIT_KINDS,
  type WaitKind,
  UNANSWERED_KINDS,
} from '../../vocabulary/timeouts'
import { attemptsText, idleText, isLowerBound, waitText } from './phrases'

const say = message.timeoutReport
const { states } = say.changes

export interface TimeoutChange {
  kind: 'link' | 'route' | 'timeout' | 'attempts' | 'idle' | 'flag'
  link: string
  /** absent = it is about the whole link */
  call?: string
  /** the kind of wait, of failure or of flag; absent for the other changes */
  of?: string
  /** the figure, in words */
  what: Text
  before: Text
  after: Text
}

type Found = Omit<TimeoutChange, 'link'>
type Pair<T> = readonly [before: T, after: T]

const TOLERANCE = 0.05
/** A busy computer delays a timer by up to this. */
const BUSY_MS = 150
/** Some clients check their timeouts on a tick, such as undici. None of their timeouts is shorter than the tick. */
const TICK_MS = 500

/** Returns the changes, link by link. */
export function findChanges(before: ComparableTimeouts, after: Timeouts): TimeoutChange[] {
  const names = new Set([...after.links, ...before.links].map(({ link }) => link))
  return [...names].flatMap((link) => {
    const [old, now] = [linkIn(before, link), linkIn(after, link)]
    const figures: Found[] =
      old && now
        ? figureChanges(old, now, isUnmeasured(before, link), isUnmeasured(after, link))
        : [{ kind: 'link', what: say.changes.link, before: stateOf(before, link), after: stateOf(after, link) }]
    const flags = now ? flagChanges(now, [before, after], figures) : []
    return [...figures, ...flags].map((one) => ({ link, ...one }))
  })
}

const linkIn = <Link extends ComparableLink>({ links }: { links: Link[] }, name: string): Link | undefined =>
  links.find(({ link }) => link === name)

const isUnmeasured = ({ not_measured }: ComparableTimeouts, name: string): boolean =>
  not_measured.some(({ link }) => link === name)

const stateOf = (timeouts: ComparableTimeouts, link: string): Message =>
  linkIn(timeouts, link) ? states.measured : isUnmeasured(timeouts, link) ? say.notMeasured : states.absent

function figureChanges(old: ComparableLink, now: LinkTimeouts, ...hasGaps: Pair<boolean>): Found[] {
  const withWait = (kind: WaitKind): Pair<ComparableCall | undefined> => [
    old.calls.find(({ waits }) => waits[kind]),
    now.calls.find(({ waits }) => waits[kind]),
  ]
  const ofLink = (kind: WaitKind): Found[] => waitChange(kind, withWait(kind))
  if (!traitsOf(now.protocol).callsApplication) {
    const pairs = now.calls.map((call) => [counterpartOf(call, old, false), call] as const)
    const lost = hasGaps[1] ? old.calls.filter((call) => !counterpartOf(call, now, false)) : []
    const ofCalls = (kind: WaitKind): Found[] => {
      const timed = pairs.filter((pair) => pair.every((call) => call?.waits[kind]))
      return timed.length > 0 ? timed.flatMap((pair) => naming(pair[1].call, waitChange(kind, pair))) : ofLink(kind)
    }
    return [
      ...(['answer', 'stall', 'trickle'] as const).flatMap(ofCalls),
      ...LINK_WAIT_KINDS.flatMap(ofLink),
      ...pairs.flatMap((pair) => naming(pair[1].call, attemptChanges(pair))),
      ...lost.flatMap((call) => naming(call.call, attemptChanges([call, undefined]))),
      ...idleChange(old, now),
    ]
  }
  const routes = new Set([...now.calls, ...old.calls].map(({ call }) => call))
  const ofRoutes = [...routes].flatMap((route) => {
    const timedIn = ({ calls }: ComparableLink) => calls.find(({ call, waits }) => call === route && waits['answer'])
    const pair = [timedIn(old), timedIn(now)] as const
    const [was, is] = pair.map((one, i) => (one ? states.measured : hasGaps[i] ? say.notMeasured : states.absent))
    if (!pair[0] !== !pair[1])
      return naming(route, [{ kind: 'route', what: say.changes.route, before: was!, after: is! }])
    const waits = (['answer', 'stall', 'trickle'] as const).flatMap((kind) => waitChange(kind, pair))
    // A limit on the whole call ends all three waits, and is one change.
    const isOne = waits[0]?.of === 'answer' && pair.every((call) => limitsWholeCall(call!))
    return naming(route, [...(isOne ? waits.slice(0, 1) : waits), ...attemptChanges(pair)])
  })
  const isOwn = (kind: WaitKind): boolean => !withWait(kind).every((call) => call && endsWithAnswer(kind, call))
  return [...ofRoutes, ...LINK_WAIT_KINDS.filter(isOwn).flatMap(ofLink), ...idleChange(old, now)]
}

/** Returns the same call in another measurement. Of a store, any statement of the same kind stands for it. */
const counterpartOf = (call: ComparableCall, { calls }: ComparableLink, isByRoute: boolean) =>
  calls.find((one) => one.call === call.call) ?? (isByRoute ? undefined : calls.find(({ kind }) => kind === call.kind))

const naming = (call: string | null, found: Found[]): Found[] =>
  found.map((one) => ({ ...(call !== null && { call }), ...one }))

function waitChange(kind: WaitKind, calls: Pair<ComparableCall | undefined>): Found[] {
  const [old, now] = calls.map((call) => call?.waits[kind])
  if (!old || !now || !haveDifferentEnds([old, now], slackMs(kind, calls as Pair<ComparableCall>))) return []
  const what = say.changes.timeout(say.waits[kind])
  return [{ kind: 'timeout', of: kind, what, before: waitText(old), after: waitText(now) }]
}

type End = Pick<ComparableWait, 'ms' | 'watched_ms'>

/** A wait without an end differs only from one that has ended clearly sooner than it was watched. */
function haveDifferentEnds([a, b]: Pair<End>, slack: number): boolean {
  const endsSooner = (one: End, other: End): boolean =>
    one.ms !== null && (other.ms ?? other.watched_ms) > one.ms * (1 + TOLERANCE) + slack
  return endsSooner(a, b) || endsSooner(b, a)
}

function endsWithAnswer(kind: WaitKind, { waits }: ComparableCall): boolean {
  const [own, answer] = [waits[kind], waits['answer']]
  if (!own || !answer) return false
  if (own.ms === null || answer.ms === null) return own.ms === answer.ms
  return !haveDifferentEnds([own, answer], BUSY_MS)
}

const limitsWholeCall = (call: ComparableCall): boolean => endsWithAnswer('trickle', call)

/** Returns by how much the same timeout can differ. Ticks serve timeouts for single reads, not for a whole call. */
function slackMs(kind: WaitKind, calls: Pair<ComparableCall>): number {
  const waits = calls.map((call) => call.waits[kind]!)
  const mayTick =
    waits.every(({ ms }) => ms === null || ms >= TICK_MS * (1 - TOLERANCE)) &&
    !calls.every(
      (call) => typeof call.waits['trickle']?.ms === 'number' && endsWithAnswer(kind, call) && limitsWholeCall(call),
    )
  const pausesMs = calls.flatMap(({ after }, i) =>
    waits[i]!.seen === 'went-on' ? (after['silence']?.pauses_ms ?? []) : [],
  )
  return BUSY_MS + (mayTick ? TICK_MS : 0) + Math.max(0, ...pausesMs)
}

function attemptChanges(calls: Pair<ComparableCall | undefined>): Found[] {
  const hasFewer = (one: ComparableReaction, other: ComparableReaction): boolean =>
    one.attempts !== null && other.attempts !== null && !isLowerBound(one) && one.attempts < other.attempts
  return FAILURE_KINDS.flatMap((kind): Found[] => {
    const [old, now] = calls.map((call) => call?.after[kind])
    const [before, after] = [attemptsText(old), attemptsText(now)]
    if (before === null || (after !== null && !hasFewer(old!, now!) && !hasFewer(now!, old!))) return []
    const what = say.changes.attempts(say.failures[kind])
    return [{ kind: 'attempts', of: kind, what, before, after: after ?? say.notMeasured }]
  })
}

type Idle = NonNullable<ComparableLink['idle']>

/** Servers check their idle connections about this often. */
const SWEEP_MS = 1_000

/** A pool may check its connections only once in each idle timeout, so the caller's time can double by chance. */
function closesAlike(old: Idle, now: Idle): boolean {
  if (old.closed_by !== 'server' && old.closed_by !== 'caller') return true
  const timesMs = [old.after_ms ?? 0, now.after_ms ?? 0]
  const factor = old.closed_by === 'caller' ? 2 : 1 + TOLERANCE
  const isAsLong = Math.max(...timesMs) <= factor * Math.min(...timesMs) + SWEEP_MS + BUSY_MS
  return isAsLong && old.is_discarded === now.is_discarded
}

function idleChange({ idle: old }: ComparableLink, { idle: now }: ComparableLink): Found[] {
  if (!old || !now || (old.closed_by === now.closed_by && closesAlike(old, now))) return []
  const sides = [old.closed_by, now.closed_by]
  const endOf = ({ closed_by, after_ms }: Idle): End => ({
    ms: closed_by === 'neither' ? null : (after_ms ?? 0),
    watched_ms: after_ms ?? 0,
  })
  if (sides.includes('never-idle')) return []
  if (sides.includes('neither') && !haveDifferentEnds([endOf(old), endOf(now)], BUSY_MS + TICK_MS)) return []
  return [{ kind: 'idle', what: say.link.idle.name, before: idleText(old), after: idleText(now) }]
}

/** These flags depend on how long the lab has watched, so they count only beside a change of their figure. */
const SHOWN_BY: Readonly<Record<string, TimeoutChange['kind']>> = {
  'no-timeout': 'timeout',
  'partial-timeout': 'timeout',
  'no-cap': 'attempts',
  'idle-race': 'idle',
}

/** The waits and failures whose figures a flag rests on. */
const RESTS_ON: Readonly<Record<TimeoutFlagKind, readonly (WaitKind | FailureKind)[]>> = {
  'no-timeout': ['answer'],
  'repeated-write': UNANSWERED_KINDS,
  'no-reconnect': [],
  'deadline-not-passed': ['answer'],
  'inner-timeout': ['answer'],
  'retry-cannot-fit': ['answer', 'silence'],
  'layered-retries': FAILURE_KINDS,
  'partial-timeout': ['answer', 'stall', 'connect', 'refused'],
  'no-cap': FAILURE_KINDS,
  'no-pause': ['error', 'reset', 'throttled'],
  'idle-race': [],
}

/** Whether the other measurement lacks a figure that a flag rests on. A link or call that is gone lacks none. */
function lacksFigures(
  flag: ComparableTimeouts['flags'][number],
  [flagged, other]: Pair<ComparableTimeouts>,
  isByRoute: boolean,
): boolean {
  const has = ({ waits, after }: ComparableCall, figure: string): boolean =>
    waits[figure] !== undefined || typeof after[figure]?.attempts === 'number'
  const lacksOn = (name: string, route?: string): boolean => {
    const [seen, link] = [linkIn(flagged, name), linkIn(other, name)]
    if (!seen || !link) return !link && isUnmeasured(other, name)
    if (flag.kind === 'idle-race') return !link.idle
    return seen.calls.some((call) => {
      if (route !== undefined && call.call !== route) return false
      const same = counterpartOf(call, link, isByRoute || name !== flag.link)
      if (!same) return isUnmeasured(other, name)
      // The wait for a connection is measured with any one call of the link.
      return RESTS_ON[flag.kind as TimeoutFlagKind].some(
        (figure) => has(call, figure) && !(isLinkWait(figure) ? link.calls : [same]).some((one) => has(one, figure)),
      )
    })
  }
  return lacksOn(flag.link, flag.call) || (flag.outer !== undefined && lacksOn(flag.outer))
}

function flagChanges(
  { link, protocol }: LinkTimeouts,
  both: Pair<ComparableTimeouts>,
  figures: readonly Found[],
): Found[] {
  const hasChanged = (wanted: TimeoutChange['kind']): boolean =>
    figures.some(({ kind }) => kind === wanted || kind === 'link' || kind === 'route')
  return TIMEOUT_FLAG_KINDS.flatMap((kind): Found[] => {
    const [old, now] = both.map(({ flags }) => flags.find((flag) => flag.link === link && flag.kind === kind))
    if (!old === !now) return []
    const involved = [link, ...[(old ?? now)!.outer].filter((outer) => outer !== undefined)]
    const isMissing = lacksFigures(
      (old ?? now)!,
      old ? both : [both[1], both[0]],
      traitsOf(protocol).callsApplication === true,
    )
    const isWatchedAlike = !involved.some((name) => isSeenByOne(name, both))
    const isShown = hasChanged(SHOWN_BY[kind] ?? 'attempts') || (isWatchedAlike && (isMissing || !SHOWN_BY[kind]))
    const [before, after] = [old, now].map((flag) =>
      flag ? states.flagged : isMissing ? say.notMeasured : states.unflagged,
    )
    return isShown ? [{ kind: 'flag', of: kind, what: say.flags.kinds[kind], before: before!, after: after! }] : []
  })
}

/** Whether one measurement has stopped watching a link before a timeout or an attempt that the other one saw. */
function isSeenByOne(link: string, both: Pair<ComparableTimeouts>): boolean {
  const [old = [], now = []] = both.map((timeouts) =>
    linkIn(timeouts, link)?.calls.filter(({ waits }) => waits['answer']),
  )
  return now.some((call) => {
    const other = old.find((one) => one.call === call.call) ?? old[0]
    if (!other) return false
    const waits = [other.waits['answer']!, call.waits['answer']!] as const
    const [wasCut, isCut] = [other, call].map(({ after }) => after['silence']?.cut_short?.startsWith('still') ?? false)
    const isUneven = (waits[0].ms === null) !== (waits[1].ms === null) || wasCut !== isCut
    return isUneven && !haveDifferentEnds(waits, slackMs('answer', [other, call]))
  })
}
