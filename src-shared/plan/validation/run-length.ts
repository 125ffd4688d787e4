/**
 * Warns of runs that are too long to be judged on a computer with 8 GB, where Node allows a heap of at least 2 GiB.
 *
 * The judge keeps the times of all requests, and all that was recorded about those of one key at a time. The sizes
 * below are rounded up from runs that `test/bench/judge.mjs` judged within that heap.
 */
import { message } from '../../languages/message'
import { totalRatePerS } from '../load/loads'
import type { Plan } from '../plan'
import type { Source } from '../../yaml/source'
import { longestDurationMs } from '../time/phases'

const MEMORY_GB = 1.6
const REQUEST_BYTES = 300

export function checkRunLength(plan: Plan, source: Source): void {
  if (['load', 'phases'].some((path) => source.isBroken(path))) return
  const seconds = longestDurationMs(plan) / 1_000
  const allGb = (seconds * totalRatePerS(plan) * REQUEST_BYTES) / 1e9
  const keyGb = (seconds * Math.max(...plan.loads.map(({ keyPrefix }) => bytesPerKeyAndS(plan, keyPrefix)))) / 1e9
  const neededGb = allGb + keyGb
  if (neededGb <= MEMORY_GB) return
  const millions = Number(((totalRatePerS(plan) * seconds) / 1e6).toFixed(1))
  source.warn('phases', message.planChecks.load.tooLongToJudge(millions, neededGb, MEMORY_GB, keyGb > allGb))
}

/** Groups with the same prefix share their keys. */
function bytesPerKeyAndS({ loads }: Plan, keyPrefix: string): number {
  return loads
    .filter((load) => load.keyPrefix === keyPrefix)
    .reduce((sum, { ratePerS, keys, valueSizeBytes }) => sum + (ratePerS / keys) * (REQUEST_BYTES + valueSizeBytes), 0)
}
