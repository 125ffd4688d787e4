/**
 * The damage that users felt, in user-seconds: in each second outside the objective, every request that was not good
 * stands for a user who waited for that second. A request whose data was harmed is not good. Requests that were never
 * sent because the trainee reduced the load count too: those users were turned away.
 */
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { SHED_FACTOR } from '@shared/plan/templates/drill-actions'
import { OUTAGE_REQUESTS_MIN } from '@shared/run/figures/impact'
import { objectiveOf } from '@shared/run/figures/slo'
import { binService, goodRatio } from '../bins'
import type { Interval } from '../intervals'
import { type Good, type Request, requestsIn } from '../requests'
import type { TimedRun } from '../timed-run'
import type { Harm } from './harm'

const SECOND_MS = 1_000
/** The end of a drill is judged by this time before it. */
export const ENDING_MS = 3_000
/** Data is read every second, so a loss is taken to follow the last good reading within this time. */
export const LOSS_WITHIN_MS = 3_000

export interface Damage {
  userSeconds: number
  /** the bad answers that count. Both lists are in the order in which their requests were due */
  bad: Request[]
  /** without those of `losses`. A request from before the incident counts as due when that began */
  harmed: { check: string; sinceMs: number; dueMs: number }[]
  /** for each check that found stored data gone: the last time at which some of it was still there */
  losses: { keptMs: number; requests: number }[]
  /** the requests of all `losses` */
  lost: number
  /** users were still affected at the end of the incident */
  isLasting: boolean
}

export function damageOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  harm: ReadonlyMap<Request, Harm>,
  incident: Interval,
): Damage {
  const requests = requestsIn(run.requests, incident)
  const bad = badOutsideObjective(requests, plan, good, incident)
  const { harmed, losses } = harmIn(harm, incident)
  const lost = losses.reduce((sum, loss) => sum + loss.requests, 0)
  const ending = { fromMs: Math.max(incident.fromMs, incident.toMs - ENDING_MS), toMs: incident.toMs }
  const lastHarmed = harmed.filter(({ sinceMs }) => sinceMs >= ending.fromMs)
  const lastBad = requestsIn(bad, ending).length + lastHarmed.length + turnedAway(run, plan, ending)
  const tolerated = (1 - objectiveOf(plan)) * requestsIn(requests, ending).length
  return {
    userSeconds: Math.round(bad.length + harmed.length + lost + turnedAway(run, plan, incident)),
    bad: bad.toSorted((a, b) => a.dueMs - b.dueMs),
    harmed,
    losses,
    lost,
    isLasting: lastBad > tolerated && lastBad >= OUTAGE_REQUESTS_MIN,
  }
}

/**
 * Returns the harm behind good answers. A user notices a double charge however well the others were served in that
 * second. An incident can also destroy what was stored before it.
 */
function harmIn(harm: ReadonlyMap<Request, Harm>, incident: Interval): Pick<Damage, 'harmed' | 'losses'> {
  const all = [...harm].flatMap(([{ dueMs }, own]) => (dueMs < incident.toMs ? { ...own, dueMs } : []))
  const byCheck = [...Map.groupBy(all, ({ check }) => check).values()].map((own) => {
    const keptMs = own.reduce((latest, one) => Math.max(latest, one.keptMs ?? -Infinity), -Infinity)
    // What was stored just before a loss is gone before its first reading.
    const others = own.flatMap(({ check, sinceMs, dueMs }) =>
      sinceMs === null || (sinceMs >= keptMs && dueMs <= keptMs + LOSS_WITHIN_MS) ? [] : { check, sinceMs, dueMs },
    )
    return { others, loss: { keptMs, requests: own.length - others.length } }
  })
  return {
    harmed: byCheck
      .flatMap(({ others }) => others.filter(({ sinceMs }) => sinceMs >= incident.fromMs))
      .map((one) => ({ ...one, dueMs: Math.max(one.dueMs, incident.fromMs) }))
      .sort((a, b) => a.dueMs - b.dueMs),
    losses: byCheck.map(({ loss }) => loss).filter(({ requests }) => requests > 0),
  }
}

/** Returns the bad requests of the seconds in which less than the objective's ratio of the requests was good. */
function badOutsideObjective(requests: readonly Request[], plan: Plan, good: Good, interval: Interval): Request[] {
  const seconds = binService(requests, good, SECOND_MS, interval)
  return requests.filter(
    (request) =>
      !good(request) &&
      goodRatio(seconds, Math.floor((request.dueMs - interval.fromMs) / SECOND_MS))! < objectiveOf(plan),
  )
}

/**
 * Returns how many requests the trainee kept from being sent: the share by which the load was reduced, for as long as
 * that lasted.
 */
function turnedAway(run: TimedRun, plan: Plan, { fromMs, toMs }: Interval): number {
  const ended = new Map(
    run.events.flatMap((event) =>
      event.kind === 'drill' && event.entry.what === 'action-ended' ? [[event.entry.id, event.atMs] as const] : [],
    ),
  )
  return run.events.reduce((sum, event) => {
    if (
      event.kind !== 'drill' ||
      event.entry.what !== 'action' ||
      event.entry.action !== 'shed-load' ||
      event.entry.refused !== null
    )
      return sum
    const lastsMs = Math.min(toMs, ended.get(event.entry.id) ?? toMs) - Math.max(fromMs, event.atMs)
    return sum + (Math.max(0, lastsMs) / SECOND_MS) * totalRatePerS(plan) * (1 - SHED_FACTOR)
  }, 0)
}
