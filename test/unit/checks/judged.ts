/** Judges one declared check on the few records that it needs. */
import type { PlanCheck } from '@shared/workload/plan-check'
import type { History } from '../../../src-main/judge/checks/checker'
import { judgeDeclared } from '../../../src-main/judge/checks/declared'
import type { Request } from '../../../src-main/judge/requests'
import type { TimedRun } from '../../../src-main/judge/timed-run'

type Records = Partial<Pick<TimedRun, 'readings' | 'calls' | 'closing'>> & { requests: Partial<Request>[] }

export function judged(check: PlanCheck, records: Records, faults: History['faults'] = []) {
  const whole = { header: { host: {} }, closing: { end: 'COMPLETED' }, horizonMs: Infinity }
  const run = { ...whole, readings: [], calls: [], ...records }
  return judgeDeclared(check, { run, faults, completeUntilNs: Infinity } as unknown as History)
}
