/**
 * Every timeout has two costs. If it is too long, users wait for what is dead. If it is too short, what is merely slow
 * fails. A comparison of timeouts can only recommend one if its plan has both situations, and judges both.
 */
import type { Situation } from '../../vocabulary/studies'
import { metrics } from '../expectations/metrics'
import { faultOf } from '../faults'
import type { FaultSpec, Plan } from '../plan'
import { unitsOfTime } from '../sections/env'
import { parseDuration } from '../../yaml/units'
import { faultDurationMs } from '../time/phases'
import { MONKEY } from '../time/unfold'
import type { Configuration } from './comparison'

/** The timeouts that differ between configurations. */
export interface Timeouts {
  paths: string[]
  shortestMs: number
  longestMs: number
  /** They decide when a peer counts as failed. Others limit the wait for an answer, which a crash ends at once. */
  areDetectors: boolean
}

export interface MissingSituation {
  situation: Situation
  /** a fault that causes it, but that neither the figure nor an expectation covers; null = there is none */
  unjudged: string | null
}

const SETTING = /^(cluster|load)\b/
const TIMEOUT = /timeout|after|deadline|ttl|lease/i
const DETECTOR = /election|down|ttl|lease|session|failover/i

/** Returns null if the configurations don't differ in a timeout. A timeout is known by its name and its unit. */
export function timeoutsOf(configurations: readonly Pick<Configuration, 'settings'>[]): Timeouts | null {
  const all = configurations.map(({ settings }) => new Map(leavesOf('', settings)))
  const lastKeyOf = (path: string): string => path.split('.').at(-1)!
  const found = [...new Set(all.flatMap((leaves) => [...leaves.keys()]))]
    .filter((path) => SETTING.test(path) && TIMEOUT.test(lastKeyOf(path)))
    .map((path) => ({ path, times: all.map((leaves) => durationsIn(leaves.get(path), unitOf(path))) }))
    .filter(({ times }) => new Set(times.map(String)).size > 1)
  const times = found.flatMap((one) => one.times.flat()).filter((ms) => ms > 0) // 0 turns a timeout off
  if (times.length === 0) return null
  return {
    paths: found.map(({ path }) => path),
    shortestMs: Math.min(...times),
    longestMs: Math.max(...times),
    areDetectors: found.every(({ path }) => DETECTOR.test(lastKeyOf(path))),
  }
}

/** Returns the situations that some configuration lacks; none if no timeout is compared. */
export function missingSituations(configurations: readonly Configuration[]): MissingSituation[] {
  const timeouts = timeoutsOf(configurations)
  if (!timeouts) return []
  const all = configurations.flatMap(({ plan }) => missingIn(plan, timeouts))
  return (['dead', 'slow'] as const).flatMap((situation) => all.find((one) => one.situation === situation) ?? [])
}

type Cause = Pick<FaultSpec, 'id' | 'phase' | 'fault' | 'values'> & { forMs: number }

function missingIn(plan: Plan, timeouts: Timeouts): MissingSituation[] {
  return causesIn(plan, timeouts)
    .filter(([, own]) => !own.some((cause) => isJudged(cause, plan)))
    .map(([situation, own]) => ({ situation, unjudged: own[0]?.id ?? null }))
}

/** Returns the ids of the timeline entries that cause each situation, and that something judges. */
export const judgedCauses = (plan: Plan, timeouts: Timeouts): [Situation, string[]][] =>
  causesIn(plan, timeouts).map(([situation, own]) => [
    situation,
    own.filter((cause) => isJudged(cause, plan)).map(({ id }) => id),
  ])

function causesIn(plan: Plan, { shortestMs, longestMs, areDetectors }: Timeouts): [Situation, Cause[]][] {
  const causes: Cause[] = [
    ...plan.timeline.map((entry) => ({ ...entry, forMs: faultDurationMs(entry, plan) })),
    ...(plan.monkey?.faults ?? []).map((one) => ({
      ...one,
      id: MONKEY,
      phase: plan.monkey!.phase,
      forMs: one.forMs[1],
    })),
  ]
  const dead = causes
    .filter((cause) => (areDetectors ? takesOut(cause) : isSilent(cause)) && cause.forMs > shortestMs)
    .toSorted((a, b) => b.forMs - a.forMs)
  // A silence that a long timeout sits out is a slow answer, unless it is the only one and stands for the dead.
  const slow = causes.filter(
    (cause) => isSlow(cause) || (isSilent(cause) && cause.forMs < longestMs && cause !== dead[0]),
  )
  return Object.entries({ dead, slow }) as [Situation, Cause[]][]
}

const takesOut = ({ fault, values }: Cause): boolean => faultOf(fault).takesOut(values) !== 'nothing'

/** Whether requests get neither an answer nor a refusal. */
const isSilent = (cause: Cause): boolean =>
  takesOut(cause) &&
  ['pause', 'partition', 'flapping', 'slow-disk'].includes(faultOf(cause.fault).cause ?? '') &&
  cause.values['mode'] !== 'refuse'

const isSlow = (cause: Cause): boolean =>
  !takesOut(cause) && ['latency', 'jitter', 'bandwidth', 'slow-disk', 'cpu'].includes(faultOf(cause.fault).cause ?? '')

/** Whether the figure of the comparison, which is the first measure, or an expectation covers the fault's time. */
const isJudged = ({ id, phase }: Cause, { expect, measures = [] }: Plan): boolean =>
  [...measures.slice(0, 1), ...expect].some(
    (one) => !metrics[one.metric].isProof && (one.fault ?? id) === id && (one.phase ?? phase) === phase,
  )

/** Returns the values inside maps with their whole paths. */
function leavesOf(path: string, value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, value]]
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(path === '' ? key : `${path}.${key}`, inner))
}

/** A variable often has its unit in its name, as in `PAY_TIMEOUT_MS`. */
function unitOf(path: string): string {
  const [unitMs, ...others] = unitsOfTime(path)
  return unitMs === undefined || others.length > 0 ? '' : UNITS[unitMs]!
}

const UNITS: Record<number, string> = { 1: 'ms', 1_000: 's', 60_000: 'm' }

/** @param unit of a number without one */
const durationsIn = (value: unknown, unit: string): number[] =>
  [value].flat().flatMap((one) => {
    const read = parseDuration(String(one).replace(/(?<=\d)$/, unit))
    return read.ok ? [read.value] : []
  })
