/** Finds the checks that have failed without a say in the verdict, because the plan doesn't expect them. */
import { message } from '@shared/languages/message'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { BlindSpotRecords } from './records'

export function failedChecks({ plan, checks }: Pick<BlindSpotRecords, 'plan' | 'checks'>): BlindSpot[] {
  const isExpected = (name: string): boolean => plan.expect.some(({ check }) => check === name)
  const names = checks.flatMap(({ name, verdict }) => (verdict === 'violated' && !isExpected(name) ? name : []))
  // A plan without expectations has no verdict that could hide them.
  if (names.length === 0 || plan.expect.length === 0) return []
  return [{ kind: 'failed-checks', names, sentence: message.blindSpots.failedChecks(names) }]
}
