/** Finds the requests that got a good answer, although a check of the data shows that their users were harmed. */
import type { PlanCheck } from '@shared/workload/plan-check'
import type { Plan } from '@shared/plan/plan'
import type { Report } from '@shared/run/report'
import { isViolation } from '../checks/declared'
import { excessCalls } from '../checks/one-call'
import type { Good, Request } from '../requests'
import type { TimedRun } from '../timed-run'

export interface Harm {
  /** name of the check */
  check: string
  /** when the request was due; for work that is missing, when its time was up; null = its data was lost at some later time */
  sinceMs: number | null
  /** of data that was lost: it was still there at this time */
  keptMs?: number
}

/** Returns the harm of each such request. Work that still had time at `untilMs` is not missing. */
export function harmOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  results: Report['checks'] = [],
  untilMs: number,
): Map<Request, Harm> {
  const violated = writtenChecks(plan).filter(({ name }) =>
    results.some((one) => one.name === name && one.verdict === 'violated'),
  )
  return new Map(
    violated.flatMap((check) => {
      const answered = run.requests.filter((request) => request.op === check.each && good(request))
      const harmed = check.kind === 'one-call' ? byCalls(check, run, answered) : byReadings(check, run, answered)
      return harmed
        .filter(({ sinceMs }) => sinceMs === null || sinceMs <= untilMs)
        .map(({ request, ...harm }) => [request, { check: check.name, ...harm }] as const)
    }),
  )
}

/** Returns how long it can take until work counts as missing. */
export const patienceMsOf = (plan: Plan): number =>
  Math.max(0, ...writtenChecks(plan).map(({ kind, withinMs }) => (kind === 'effect' ? withinMs : 0)))

const writtenChecks = ({ workload }: Plan): PlanCheck[] =>
  (workload.checks ?? []).filter(({ each, isImplied }) => each !== undefined && !isImplied)

type Harmed = Omit<Harm, 'check'> & { request: Request }

function byReadings(check: PlanCheck, { readings }: TimedRun, answered: readonly Request[]): Harmed[] {
  const byTimes = new Map(answered.map((request) => [`${request.sentMs} ${request.settledMs}`, request]))
  return readings.flatMap((reading): Harmed | [] => {
    if (reading.name !== check.name || reading.found !== 'fails') return []
    const request = byTimes.get(`${reading.request!.startNs / 1e6} ${reading.request!.settledNs / 1e6}`)
    if (!request) return []
    const readMs = request.settledMs + check.withinMs
    if (reading.isRepeated) return isViolation(reading, check) ? { request, sinceMs: null, keptMs: readMs } : []
    if (check.kind === 'one-row' || reading.isDoubled) return { request, sinceMs: request.dueMs }
    return isViolation(reading, check) ? { request, sinceMs: readMs } : []
  })
}

/** Nothing says which request a call belongs to, so each repeat counts for the newest request before it. */
function byCalls(check: PlanCheck, run: TimedRun, answered: readonly Request[]): Harmed[] {
  const later = answered.toSorted((a, b) => b.dueMs - a.dueMs)
  const earlier: Request[] = []
  return excessCalls(check, run).flatMap(({ atMs }) => {
    while ((later.at(-1)?.dueMs ?? Infinity) <= atMs) earlier.push(later.pop()!)
    const request = earlier.pop()
    return request ? { request, sinceMs: request.dueMs } : []
  })
}
