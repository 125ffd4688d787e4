/** Finds the fault that a run of a check-up is judged by. Its plan may have other faults before or beside that one. */
import type { RequestImpact } from '@shared/run/figures/impact'
import type { FaultResult, Report } from '@shared/run/report'

/** Returns the fault that the expectations are about; undefined = the run has none. */
export function judgedFault({ faults, expectations }: Report): FaultResult | undefined {
  const named = expectations.find(({ fault }) => fault !== undefined)?.fault
  return faults.find(({ id }) => id === named) ?? faults[0]
}

/** Returns the period of the judged fault among those of `impact`, or of a link. */
export function judgedPeriod<P extends { fault: string | null }>(report: Report, periods: readonly P[]): P | undefined {
  const id = judgedFault(report)?.id
  return periods.find(({ fault }) => fault === id)
}

/** Returns how the requests of each name fared during the judged fault. */
export const duringFault = (report: Report): RequestImpact[] =>
  judgedPeriod(report, report.impact ?? [])?.requests ?? []
