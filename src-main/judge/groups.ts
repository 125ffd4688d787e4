/** Results of all clients together, and of each client group: an average can hide a group that was not served. */
import { isOfGroup } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import type { GroupResult, LoadFigures } from '@shared/run/report'
import { requestAvailability, sliceAvailability, userSegments, userUptime } from './availability'
import type { Interval } from './intervals'
import { type Good, latency, type Request, response } from './requests'

/** Returns the results of the plan's client groups, in the plan's order. */
export function judgeGroups(requests: readonly Request[], good: Good, interval: Interval, plan: Plan): GroupResult[] {
  return plan.loads.map(({ name }) => ({
    name,
    ...serviceFigures(requestsOfGroup(name, requests, plan), good, interval, plan),
  }))
}

/** @param requests those that were due in `interval` */
export function serviceFigures(
  requests: readonly Request[],
  good: Good,
  interval: Interval,
  plan: Plan,
): Omit<GroupResult, 'name'> {
  return {
    requests: countOutcomes(requests),
    availability: {
      requests: requestAvailability(requests, good),
      slices: sliceAvailability(requests, good, [interval], plan.slos[0]?.objective ?? null),
      uptime: userUptime(userSegments(requests, good, plan)),
    },
    latency_ms: latency(requests),
    response_ms: response(requests),
  }
}

export function requestsOfGroup(group: string, requests: readonly Request[], plan: Pick<Plan, 'loads'>): Request[] {
  return requests.filter(({ client }) => isOfGroup(client, group, plan))
}

function countOutcomes(requests: readonly Request[]): LoadFigures['requests'] {
  const counts = { total: requests.length, ok: 0, fail: 0, unknown: 0 }
  for (const { outcome } of requests) counts[outcome]++
  return counts
}
