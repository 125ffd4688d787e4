/** Compares a plan's load with the request rate that this machine sustains. */
import { message } from '../../languages/message'
import { highestRatePerS, type LoadChange } from '../load/load-change'
import { inOrder } from '../expand'
import { totalRatePerS } from '../load/loads'
import type { Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { formatRate } from '../../yaml/units'

/** Returns the highest total rate of all client groups, including faults that change the load. */
export const peakRatePerS = (plan: Plan): number => Math.max(...peaks(plan).values())

/** @param capacityPerS highest total rate at which runs on this machine are valid */
export function checkCapacity(plan: Plan, entryPaths: EntryPaths, source: Source, capacityPerS: number): void {
  if (source.hasErrors() || capacityPerS === Infinity) return
  for (const [entry, ratePerS] of peaks(plan)) {
    if (ratePerS <= capacityPerS) continue
    const path = entry === null ? (plan.loads.length === 1 ? 'load.rate' : 'load') : entryPaths.get(entry)!
    const limit = formatRate(capacityPerS)
    source.warn(
      path,
      message.planChecks.load.aboveCapacity(formatRate(Math.round(ratePerS)), limit),
      entry === null ? limit : null,
    )
  }
}

/** Returns the highest total rate for each timeline entry that raises it; the key null holds the plan's own rate. */
function peaks(plan: Plan): Map<string | null, number> {
  const highest = new Map<string | null, number>([[null, totalRatePerS(plan)]])
  for (const { spec, calls } of inOrder(plan, plan.seed)) {
    const changes = new Map(
      calls
        .filter(({ method }) => method === 'LOAD')
        .map(({ path, body }) => [path, (body as { change: LoadChange }).change]),
    )
    if (changes.size === 0) continue
    const ratePerS = plan.loads.reduce(
      (sum, load) => sum + highestRatePerS(load.ratePerS, changes.get(load.name) ?? null),
      0,
    )
    if (ratePerS > totalRatePerS(plan)) highest.set(spec.entry, Math.max(ratePerS, highest.get(spec.entry) ?? 0))
  }
  return highest
}
