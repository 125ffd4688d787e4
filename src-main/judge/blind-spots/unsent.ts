/** Finds the requests that were never sent: their login had failed, or they have the weight 0. */
import { message } from '@shared/languages/message'
import { type Mixes, sendable, type Workload } from '@shared/workload/workload'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isSent, requestsIn } from '../requests'
import type { BlindSpotRecords } from './records'

const NAMED_MAX = 5

export function unsentRequests({ plan, run }: BlindSpotRecords): BlindSpot[] {
  const unsent = requestsIn(run.requests, run.measured).filter((request) => !isSent(request))
  return [...Map.groupBy(unsent, ({ op }) => op)].map(([login, own]) => {
    const due = new Set(own.map(({ dueAs }) => dueAs))
    const names = plan.workload.requests.flatMap(({ name }) => (due.has(name) ? name : []))
    return { kind: 'unsent-requests', names, sentence: message.blindSpots.unsent(names, login) }
  })
}

/** A draft gives writes the weight 0 on a guess, so the user may not know that the load lacks them. A read may be for a check. */
export function withheldRequests({ workload, loads }: { workload: Workload; loads: Mixes }): BlindSpot[] {
  const sent = sendable(workload.requests, loads)
  const names = workload.requests.flatMap((request) => (request.isRead || sent.includes(request) ? [] : request.name))
  if (names.length === 0) return []
  const sentence = message.blindSpots.withheld(names.slice(0, NAMED_MAX), Math.max(0, names.length - NAMED_MAX))
  return [{ kind: 'withheld-requests', names, sentence }]
}
