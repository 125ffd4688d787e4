/** Finds the requests that were never sent, because the login that they waited for had failed. */
import { message } from '@shared/languages/message'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isSent, requestsIn } from '../requests'
import type { RunRecords } from './records'

export function unsentRequests({ plan, run }: RunRecords): BlindSpot[] {
  const unsent = requestsIn(run.requests, run.measured).filter((request) => !isSent(request))
  return [...Map.groupBy(unsent, ({ op }) => op)].map(([login, own]) => {
    const due = new Set(own.map(({ dueAs }) => dueAs))
    const names = plan.workload.requests.flatMap(({ name }) => (due.has(name) ? name : []))
    return { kind: 'unsent-requests', names, sentence: message.blindSpots.unsent(names, login) }
  })
}
