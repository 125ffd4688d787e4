/** Marks what is wrong with measured timeouts and retries. A link gets each kind of flag once. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { traitsOf } from '@shared/protocols/protocols'
import {
  type CallTimeouts,
  figuresOf,
  inheritsDeadline,
  type LinkTimeouts,
  outerCalls,
  type Reaction,
  type TimeoutFlag,
  type Timeouts,
  wholeWaitMs,
} from '@shared/timeouts/timeouts'
import {
  FAILURE_KINDS,
  type FailureKind,
  TIMEOUT_FLAG_KINDS,
  type TimeoutFlagKind,
  UNANSWERED_KINDS,
} from '@shared/vocabulary/timeouts'
import { briefName } from '../../call-by-call/search/calls'
import { TOLERANCE } from './waits'

const { flags: say, remedies, callTo } = message.timeouts

/** A caller whose pauses are mostly shorter has none. A single retry at once is common, and harmless. */
const [PAUSE_MIN_MS, UNPAUSED_FROM] = [20, 3]
/** A caller with long pauses may be close to its limit when the lab stops watching. */
const UNCAPPED_FROM = 11

type Measured = Pick<Timeouts, 'links' | 'requests'>
/** `wait`: the one that a partial timeout doesn't cover */
type Found = { sentence: Message; outer?: string; wait?: 'stall' | 'connect' } | null

export interface Subject {
  call: CallTimeouts
  link: LinkTimeouts
  caller: string
  /** such as `GET /price on catalog`. A store has only its name, because its statements are all treated alike */
  name: Message
  /** the same with the statement, for what is sent again */
  sent: Message
  /** of the calls that wait for it in any request, the one with the shortest timeout */
  outer: { link: string; caller: string; timeoutMs: number } | null
  /** the longest of their timeouts; 0 = none is known */
  longestOuterMs: number
}

const RULES: Record<TimeoutFlagKind, (subject: Subject) => Found> = {
  'no-timeout'({ call, caller, name }) {
    const { seen, watched_ms } = call.waits.answer ?? {}
    if (seen !== 'still-waiting' || call.kind === 'delivery') return null
    return { sentence: say.noTimeout(caller, name, watched_ms!) }
  },

  'repeated-write'({ call, caller, sent }) {
    const found = reactionWith(call, UNANSWERED_KINDS, ({ may_act_twice }) => may_act_twice === true)
    return found && { sentence: say.repeatedWrite(caller, sent, found.attempts!, found.kind) }
  },

  'no-reconnect'({ call: { reconnect, link }, caller }) {
    if (!reconnect || reconnect.is_seen) return null
    return { sentence: say.noReconnect(caller, calleeOf(link), reconnect.watched_ms) }
  },

  'deadline-not-passed'({ call: { deadline }, caller, name }) {
    if (deadline?.outer?.inner !== 'longer') return null
    const { link, left_ms: leftMs } = deadline.outer
    return { sentence: say.deadlineNotPassed(caller, name, deadline.ms, callerOf(link), leftMs), outer: link }
  },

  'inner-timeout'({ call, caller, name, outer }) {
    // A deadline that is passed on is no timeout of this caller, and a longer one has its own flag.
    if (inheritsDeadline(call) || call.deadline?.outer?.inner === 'longer') return null
    const timeoutMs = call.waits.answer?.ms ?? null
    if (!outer || timeoutMs === null || timeoutMs < outer.timeoutMs * (1 - TOLERANCE)) return null
    const goesOn = call.goes_on.after_caller === true
    return {
      sentence: say.innerTimeout(caller, name, timeoutMs, outer.caller, outer.timeoutMs, goesOn),
      outer: outer.link,
    }
  },

  'retry-cannot-fit'({ call, caller, sent, outer }) {
    const [attempts, wholeMs] = [call.after.silence?.attempts ?? 1, wholeWaitMs(call)]
    if (!outer || attempts < 2 || wholeMs === null || wholeMs <= outer.timeoutMs * (1 + TOLERANCE)) return null
    return {
      sentence: say.retryCannotFit(caller, sent, attempts, wholeMs, outer.caller, outer.timeoutMs),
      outer: outer.link,
    }
  },

  'layered-retries'({ call, sent }) {
    const layersOf = ({ attempts, repeated_on }: Reaction): string[] => [
      ...(attempts! > 1 ? [call.link] : []),
      ...repeated_on,
    ]
    const found = reactionWith(call, FAILURE_KINDS, (one) => one.attempts! > 1 && layersOf(one).length > 1)
    if (!found?.total) return null
    const sentence = say.layeredRetries(layersOf(found).map(callerOf), sent, found.total, found.kind)
    return { sentence, outer: found.repeated_on[0]! }
  },

  'partial-timeout'({ call, link, caller, name }) {
    const timeoutMs = call.waits.answer?.ms ?? null
    // A deadline limits the whole call, even if the socket goes on connecting.
    if (timeoutMs === null || call.kind === 'delivery' || call.deadline?.ms) return null
    const { connect, stall, refused } = call.waits
    const isEndless = (wait: typeof stall): boolean => wait?.seen === 'still-waiting' && wait.watched_ms > 2 * timeoutMs
    // Nothing shows whether a caller reads the body of an answer for which nobody waits.
    if (isEndless(stall) && !call.is_late)
      return { sentence: say.noBodyTimeout(caller, name, timeoutMs, stall!.watched_ms), wait: 'stall' }
    const endless = [connect, refused].find(isEndless)
    return endless
      ? { sentence: say.noConnectTimeout(caller, calleeOf(link.link), timeoutMs, endless.watched_ms), wait: 'connect' }
      : null
  },

  'no-cap'({ call, caller, sent }) {
    const found = reactionWith(
      call,
      FAILURE_KINDS,
      (one) => one.cut_short === 'still-trying' && one.attempts! >= UNCAPPED_FROM,
    )
    return found && { sentence: say.noCap(caller, sent, found.attempts!, found.kind) }
  },

  'no-pause'({ call, caller, sent }) {
    const found = reactionWith(call, ['error', 'reset', 'throttled'], isUnpaused)
    return found && { sentence: say.noPause(caller, sent, found.kind) }
  },

  'idle-race'({ link: { link, idle }, caller }) {
    return idle?.closed_by === 'server' && !idle.is_discarded
      ? { sentence: say.idleRace(caller, calleeOf(link), idle.after_ms!) }
      : null
  },
}

/** Returns what a flag says about one call; null = the call doesn't get it. */
export const flagOf = (kind: TimeoutFlagKind, subject: Subject): Found => RULES[kind](subject)

export const isUnpaused = ({ attempts, pauses_ms: pauses }: Reaction): boolean =>
  attempts! >= UNPAUSED_FROM && pauses.toSorted((a, b) => a - b)[pauses.length >> 1]! < PAUSE_MIN_MS

/** Returns the flags, the gravest kind first. */
export function findFlags(measured: Measured): TimeoutFlag[] {
  const subjects = measured.links.map((link) => link.calls.map((call) => subjectOf(call, link, measured)))
  return TIMEOUT_FLAG_KINDS.flatMap((kind) =>
    subjects.flatMap((own) => {
      const [first, ...others] = own.flatMap((subject) => {
        const found = RULES[kind](subject)
        return found ? { ...found, ...subject.call } : []
      })
      if (!first) return []
      const { link, call, outer } = first
      const isOfLink = kind === 'idle-race' || kind === 'no-reconnect' || call === null
      const also =
        isOfLink || !traitsOf(own[0]!.link.protocol).callsApplication ? [] : others.flatMap((one) => one.call ?? [])
      const sentence = also.length > 0 ? message.grammar.sentences([first.sentence, say.also(also)]) : first.sentence
      return { kind, link, ...(!isOfLink && { call }), ...(outer && { outer }), sentence, remedy: remedies[kind] }
    }),
  )
}

export function subjectOf(call: CallTimeouts, link: LinkTimeouts, measured: Measured): Subject {
  const waiting = measured.requests.flatMap(({ calls }) =>
    calls.flatMap((row, index) => (figuresOf(measured, row) === call ? outerCalls(calls, index) : [])),
  )
  const limits = waiting.flatMap((row) => {
    const timeoutMs = figuresOf(measured, row)?.waits.answer?.ms ?? null
    return timeoutMs === null ? [] : { link: row.link, caller: callerOf(row.link), timeoutMs }
  })
  const isByRoute = traitsOf(link.protocol).callsApplication
  const [outer = null] = limits.toSorted((a, b) => a.timeoutMs - b.timeoutMs)
  return {
    call,
    link,
    caller: callerOf(link.link),
    sent:
      call.call === null
        ? message.timeouts.unreadCallTo(calleeOf(link.link))
        : callTo(briefName(call.call), calleeOf(link.link)),
    name: callTo(isByRoute ? call.call : null, calleeOf(link.link)),
    outer,
    longestOuterMs: Math.max(0, ...limits.map(({ timeoutMs }) => timeoutMs)),
  }
}

function reactionWith(
  { after }: CallTimeouts,
  kinds: readonly FailureKind[],
  isWrong: (reaction: Reaction) => boolean,
): (Reaction & { kind: FailureKind }) | null {
  const kind = kinds.find((one) => after[one] !== undefined && isWrong(after[one]))
  return kind ? { ...after[kind]!, kind } : null
}
