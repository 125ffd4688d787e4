/** What is known about a system today: its weaknesses, the figures of its links, and its open questions. */
import type { EffectQuestion } from '../../call-by-call/effects'
import type { Report } from '../../run/report'
import type { ValuesResult } from '../../run/studies/value-comparison'
import { figuresOf, type LinkTimeouts, longestTimeout, type Timeouts } from '../../timeouts/timeouts'
import type { WeaknessList } from '../history/history'

/** Each choice of values for `--set` has its own. */
export interface Overview extends WeaknessList {
  links: MeasuredLink[]
  questions: AskedQuestion[]
  /** the newest search call by call, if it was no part of a check-up and has findings. The list lacks those */
  search: { run: string; findings: number } | null
  /** the ids of its newest check-up that is no recheck, and of the newest of any kind; null = there is none */
  lastWhole: string | null
  last: string | null
}

/** What the report of a system's page adds to its last whole check-up. */
export interface SystemToday extends Pick<Overview, 'weaknesses' | 'links'> {
  /** the newest finished comparison of values for the timeout of each link */
  comparisons: ValuesResult[]
}

export interface MeasuredLink extends Pick<LinkTimeouts, 'link' | 'timeout_ms' | 'calls'> {
  /** the newest run that has measured it */
  run: string
  started: string
  /** when the run began that has measured `timeout_ms`. It is an earlier one if the newest has left that call out */
  timeoutMeasured: string
}

export interface AskedQuestion {
  run: string
  question: EffectQuestion
}

/** A run that has sent one request at a time. */
export type Measurement = Pick<Report, 'run' | 'timeouts' | 'effects'> & { started: string }

/**
 * Returns the newest figures of each call. A recheck sends only some requests, so the calls of the others keep their
 * earlier figures. Otherwise a link would seem to have a timeout as soon as one of its calls has one.
 *
 * @param runs the newest first
 */
export function measuredLinks(runs: readonly Measurement[]): MeasuredLink[] {
  const all = runs.flatMap(({ run, started, timeouts }) =>
    (timeouts?.links ?? []).map((figures) => ({ run, started, timeouts: timeouts!, figures })),
  )
  return [...Map.groupBy(all, ({ figures }) => figures.link)].map(([link, own]) => {
    const sources = own.map(({ figures, started }, at) => ({
      started,
      calls: figures.calls.filter((call) => !own.slice(0, at).some((newer) => supersedes(newer.timeouts, call))),
    }))
    const calls = sources.flatMap((one) => one.calls)
    // A call that is left behind would hide the timeout of those that users wait for.
    const hasAwaited = calls.some(({ is_late, waits }) => !is_late && waits.answer)
    const longestOf = (some: typeof calls) => longestTimeout(some.filter(({ is_late }) => !(hasAwaited && is_late)))
    const longest = longestOf(calls)
    const source = sources.find((one) => longestOf(one.calls).timeout_ms === longest.timeout_ms)!
    return { link, run: own[0]!.run, started: own[0]!.started, timeoutMeasured: source.started, ...longest, calls }
  })
}

/** A call that its request no longer makes is superseded too. */
function supersedes(newer: Timeouts, old: LinkTimeouts['calls'][number]): boolean {
  const traced = newer.requests.find(({ name }) => name === old.request)
  const isMade = traced?.calls.some(({ link, call }) => link === old.link && call === old.call)
  return figuresOf(newer, old) !== undefined || isMade === false
}

/**
 * Returns the questions of each request from the newest whole search of it, and from the unfinished ones since.
 * @param runs the newest first, without those that only repeat given faults
 */
export function askedQuestions(runs: readonly Measurement[]): AskedQuestion[] {
  const searched = new Set<string>()
  const asked = new Map<string, AskedQuestion>()
  for (const { run, effects } of runs) {
    for (const question of effects?.questions ?? []) {
      const key = JSON.stringify([question.request, question.entry])
      if (!searched.has(question.request) && !asked.has(key)) asked.set(key, { run, question })
    }
    for (const { name, footprint, not_tried: left } of effects?.requests ?? [])
      if (footprint !== null && left === 0) searched.add(name)
  }
  return [...asked.values()]
}

/** Other values can switch a weakness on or off, so they make another system. Their order and the seed don't. */
export function valuesKey(set: readonly string[]): string {
  const values = new Map(set.map((one) => [one.split('=')[0]!.trim(), one.slice(one.indexOf('=') + 1).trim()]))
  values.delete('seed')
  return JSON.stringify([...values].sort(([a], [b]) => a.localeCompare(b)))
}
