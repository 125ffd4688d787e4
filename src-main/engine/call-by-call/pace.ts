/**
 * Decides when the work on a request is over. Waiting takes most of the time of an attempt, so this learns from the
 * tries without faults which calls come late, and after which pauses. All times are ms since the request was sent.
 */
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { type Background, hasFoundWork } from '../../analysis/call-by-call/background'
import { nameKey } from '../../analysis/call-by-call/calls'

/** The silence that ends a try in which nothing more is expected. Calls in a row follow each other much faster. */
export const QUIET_MS = 30
/** A service that has just been started again may look for unfinished work. */
const AFTER_RESTART_MS = 300
/** is added to the learned pause, for a busy computer */
const MARGIN_MS = 100
/** A call of the idle system that has waited longer is a long poll. */
const LONG_POLL_MS = 200

/** What a request does without faults. */
export interface Pace {
  /** by `nameKey`: how often each try that was watched to the end has made a call. null = there was no such try */
  usual: ReadonlyMap<string, number> | null
  /** the calls that have ever ended after the user had the answer */
  late: ReadonlySet<string>
  /** the longest silence before one of these */
  pauseMs: number
}

export const UNKNOWN_PACE: Pace = { usual: null, late: new Set(), pauseMs: 0 }

/** A try in progress, whose user has an answer or has given up. */
export interface Moment {
  nowMs: number
  answeredMs: number
  calls: readonly SeenCall[]
  /** of the last data on a link whose calls can't be read, and that is silent in the idle system */
  unreadMs: number
  /** when a node last became ready; null = none was down */
  restartedMs: number | null
  /** the request has succeeded without a fault, and is no repeat, so all its usual calls are due */
  isPlain: boolean
}

export interface Knowledge {
  pace: Pace
  background: Background
  /** the links that begin at a worker */
  ofWorkers: ReadonlySet<string>
  settleMs: number
}

/** @param sent has succeeded without a fault */
export function learnedPace(sent: Try, { pace, background, settleMs }: Knowledge): Pace {
  const work = workIn(sent.calls, background)
  const late = work.filter((call) => endOf(call) > sent.answer.tookMs)
  const endsMs = [sent.answer.tookMs, ...late.map(endOf).sort((a, b) => a - b)]
  const pausesMs = endsMs.slice(1).map((endMs, index) => endMs - endsMs[index]!)
  const counts = countsOf(work)
  const isWhole = sent.watchedMs >= sent.answer.tookMs + settleMs
  const common = [...(pace.usual ?? counts)].map(([key, n]) => [key, Math.min(n, counts.get(key) ?? 0)] as const)
  return {
    usual: isWhole ? new Map(common.filter(([, count]) => count > 0)) : pace.usual,
    late: new Set([...pace.late, ...late.map(nameKey)]),
    pauseMs: Math.max(pace.pauseMs, ...pausesMs),
  }
}

/** Returns the time from which a try counts as quiet, unless more happens; Infinity while a call is waiting. */
export function quietFromMs(moment: Moment, knowledge: Knowledge): number {
  const { nowMs, answeredMs, calls, unreadMs, restartedMs, isPlain } = moment
  const { pace, background, ofWorkers, settleMs } = knowledge
  if (calls.some((call) => call.ending === 'open' && !isStanding(call, nowMs, background))) return Infinity
  const work = workIn(calls, background)
  const lastMs = Math.max(answeredMs, unreadMs, restartedMs ?? 0, ...work.map(endOf))
  const counts = countsOf(work.filter(({ hitBy }) => hitBy === undefined))
  const isLacking = [...(pace.usual ?? [])].some(([key, n]) => pace.late.has(key) && (counts.get(key) ?? 0) < n)
  // No user waits for such a call, so nothing tells when its caller will try again.
  const isDetached = (call: SeenCall): boolean => ofWorkers.has(call.link) || call.atMs > answeredMs
  const isRedone = (hit: SeenCall): boolean =>
    work.some((call) => call.atMs > hit.atMs && call.hitBy === undefined && nameKey(call) === nameKey(hit))
  const unresolved = work.filter((call) => call.hitBy !== undefined && isDetached(call) && !isRedone(call))
  return Math.max(
    lastMs + QUIET_MS,
    isLacking ? lastMs + Math.min(settleMs, 2 * pace.pauseMs + MARGIN_MS) : 0,
    isPlain && (isLacking || pace.usual === null) ? answeredMs + settleMs : 0,
    restartedMs === null ? 0 : restartedMs + Math.min(settleMs, AFTER_RESTART_MS),
    ...unresolved.map((call) => Math.max(endOf(call), restartedMs ?? 0) + settleMs),
  )
}

/** Returns the links that a request always uses. */
export const usualLinks = ({ usual }: Pace): Set<string> =>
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
