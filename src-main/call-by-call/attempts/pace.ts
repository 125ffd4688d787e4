/**
 * Decides when the work on a request is over. Waiting takes most of the time of an attempt, so this learns from the
 * tries without faults which calls come late, and after which pauses. All times are ms since the request was sent.
 */
import { callerOf } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { type Background, hasFoundWork } from '../search/background'
import { callsApplication, nameKey } from '../search/calls'

/** The silence that ends a try in which nothing more is expected. Calls in a row follow each other much faster. */
export const QUIET_MS = 30
/** A service that has just been started again may look for unfinished work, unless it was seen not to. */
const AFTER_RESTART_MS = 300
/** is added to the learned pause, for a busy computer */
const MARGIN_MS = 100
/** A call of the idle system that has waited longer is a long poll. */
const LONG_POLL_MS = 200

/** What a request does without faults. */
export interface RequestPace {
  /** by `nameKey`: how often each try that was watched to the end has made a call. null = there was no such try */
  usual: ReadonlyMap<string, number> | null
  /** the usual calls that have ever ended after the user had the answer, each with the longest silence before it */
  late: ReadonlyMap<string, number>
  /** the keys of the `pendingRetries` after which nothing more has happened for the whole time to settle */
  abandoned: ReadonlySet<string>
}

export const UNKNOWN_PACE: RequestPace = { usual: null, late: new Map(), abandoned: new Set() }

/** A try in progress, whose user has an answer or has given up. */
export interface Moment {
  nowMs: number
  answeredMs: number
  /** the user has got a good answer */
  isOk: boolean
  calls: readonly SeenCall[]
  /** the time of the last data on a link whose calls can't be read, and that is silent in the idle system */
  unreadMs: number
  /** when a node last became ready; null = none was down */
  restartedMs: number | null
  /** the request has succeeded without a fault, and is no repeat, so all its usual calls are due */
  isPlain: boolean
}

export interface Knowledge {
  pace: RequestPace
  background: Background
  /** the links that begin at a worker */
  ofWorkers: ReadonlySet<string>
  settleMs: number
}

/** @param sent has succeeded without a fault */
export function learnedPace(sent: Try, { pace, background, settleMs }: Knowledge): RequestPace {
  const work = workIn(sent.calls, background)
  const counts = countsOf(work)
  const isWhole = sent.watchedMs >= sent.answer.tookMs + settleMs
  const common = [...(pace.usual ?? counts)].map(([key, n]) => [key, Math.min(n, counts.get(key) ?? 0)] as const)
  const usual = isWhole ? new Map(common.filter(([, count]) => count > 0)) : pace.usual
  // One stray call, such as a retry from an earlier attempt, would otherwise slow down all further tries.
  const expected = [...Map.groupBy(work, nameKey)].flatMap(([key, same]) => same.slice(0, usual?.get(key) ?? 0))
  // The tap may note the end of a request's last call just after the user has the answer.
  const late = expected.filter((call) => call.atMs > sent.answer.tookMs || endOf(call) > sent.answer.tookMs + QUIET_MS)
  const pausesMs = new Map(pace.late)
  let previousMs = sent.answer.tookMs
  for (const call of late.toSorted((a, b) => endOf(a) - endOf(b))) {
    pausesMs.set(nameKey(call), Math.max(pausesMs.get(nameKey(call)) ?? 0, endOf(call) - previousMs))
    previousMs = endOf(call)
  }
  // The call of a slow timer may have looked usual at first.
  return { ...pace, usual, late: new Map([...pausesMs].filter(([key]) => usual?.has(key))) }
}

/** Adds the broken calls that nobody has repeated, so that the next fault on them needs no long wait. */
export function withAbandoned(moment: Moment, knowledge: Knowledge): RequestPace {
  const { pace, background, settleMs } = knowledge
  const lastMs = Math.max(moment.unreadMs, ...workIn(moment.calls, background).map(endOf))
  const abandoned = pendingRetries(moment, knowledge).filter(
    ({ sinceMs }) => moment.nowMs >= sinceMs + settleMs && lastMs <= sinceMs + lateMs(pace),
  )
  return { ...pace, abandoned: new Set([...pace.abandoned, ...abandoned.map(({ key }) => key)]) }
}

/** Returns the time from which a try counts as quiet, unless more happens; Infinity while a call is waiting. */
export function quietFromMs(moment: Moment, knowledge: Knowledge): number {
  const { nowMs, answeredMs, calls, unreadMs, restartedMs, isPlain } = moment
  const { pace, background, settleMs } = knowledge
  if (calls.some((call) => call.ending === 'open' && !isStanding(call, nowMs, background))) return Infinity
  const work = workIn(calls, background)
  const lastMs = Math.max(answeredMs, unreadMs, restartedMs ?? 0, ...work.map(endOf))
  const counts = countsOf(work.filter(({ hitBy }) => hitBy === undefined))
  const isLacking = [...(pace.usual ?? [])].some(([key, n]) => pace.late.has(key) && (counts.get(key) ?? 0) < n)
  const resumesNothing = work.some(({ link, hitBy }) => hitBy !== undefined && pace.abandoned.has(callerOf(link)))
  return Math.max(
    lastMs + QUIET_MS,
    isLacking ? lastMs + Math.min(settleMs, lateMs(pace)) : 0,
    isPlain && (isLacking || pace.usual === null) ? answeredMs + settleMs : 0,
    restartedMs === null || resumesNothing ? 0 : restartedMs + Math.min(settleMs, AFTER_RESTART_MS),
    ...pendingRetries(moment, knowledge).map(({ sinceMs }) => sinceMs + settleMs),
  )
}

/**
 * Returns the broken calls that their callers may still repeat. Nothing tells when they will, so the engine waits until
 * it has seen a caller give up. A caller can't tell a lost call from a lost answer, so one of them shows that for both.
 */
function pendingRetries(moment: Moment, { pace, background, ofWorkers }: Knowledge) {
  const { answeredMs, restartedMs, isOk } = moment
  const work = workIn(moment.calls, background)
  // A worker may find its job again with another poll, such as one on the list of jobs in progress.
  const isSame = (call: SeenCall, hit: SeenCall): boolean =>
    nameKey(call) === nameKey(hit) ||
    (call.link === hit.link && [call, hit].every((one) => hasFoundWork(one, background)))
  const isRedone = (hit: SeenCall): boolean =>
    work.some((call) => call.atMs > hit.atMs && call.hitBy === undefined && isSame(call, hit))
  return work.flatMap((call) => {
    const isDetached = ofWorkers.has(call.link) || call.atMs > answeredMs
    if (call.hitBy === undefined || isRedone(call) || !(isDetached || call.isChanging)) return []
    // Statements whose failure is passed on to the user are many, and are handled alike.
    const what = isDetached || isOk || callsApplication(call) ? nameKey(call) : call.link
    // What a service resumes after its start doesn't depend on the call after which it was killed.
    const key = restartedMs === null ? what : callerOf(call.link)
    return pace.abandoned.has(key) ? [] : { key, sinceMs: Math.max(endOf(call), answeredMs, restartedMs ?? 0) }
  })
}

/** Returns the longest silence after which one of the usual late calls is still expected. */
const lateMs = ({ late }: RequestPace): number => 2 * Math.max(0, ...late.values()) + MARGIN_MS

/** Returns the links that a request always uses. */
export const usualLinks = ({ usual }: RequestPace): Set<string> =>
  new Set([...(usual?.keys() ?? [])].map((key) => key.slice(0, key.indexOf(' '))))

/** Returns the calls that have ended, and that the idle system doesn't make. */
const workIn = (calls: readonly SeenCall[], background: Background): SeenCall[] =>
  calls.filter(
    (call) =>
      call.ending !== 'open' &&
      (call.hitBy !== undefined || !background.calls.has(nameKey(call)) || hasFoundWork(call, background)),
  )

/** Whether an open call waits for work, as a blocking pop does. */
function isStanding(call: SeenCall, nowMs: number, background: Background): boolean {
  if (call.hitBy !== undefined) return false
  const idle = background.calls.get(nameKey(call))
  return call.atMs < 0 || (idle !== undefined && (idle.isPoll || nowMs - call.atMs > LONG_POLL_MS))
}

const endOf = ({ atMs, tookMs }: SeenCall): number => atMs + tookMs

const countsOf = (calls: readonly SeenCall[]): Map<string, number> =>
  new Map([...Map.groupBy(calls, nameKey)].map(([key, same]) => [key, same.length]))
