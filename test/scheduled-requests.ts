import type { LoadSettings } from '@shared/plan/plan'
import { RequestSchedule, type ScheduledRequest } from '../src-main/load/schedule'

/** Yields the requests of an unchanged load, in order of `intendedNs`. */
export function* scheduledRequests(
  seed: number,
  load: LoadSettings,
  durationMs: number,
): Generator<ScheduledRequest, undefined> {
  const schedule = new RequestSchedule(seed, load, durationMs)
  for (let atNs = schedule.nextNs(); atNs !== null; atNs = schedule.nextNs()) yield schedule.take(atNs)
  return undefined
}
