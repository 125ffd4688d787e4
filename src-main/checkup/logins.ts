/**
 * Holds a login to the limits of the requests that wait for it. A login is sent only when it is needed, so a plan can't
 * give it limits of its own: they would have no value in most runs.
 */
import type { ExpectationResult, Report } from '@shared/run/report'
import type { StudyRun } from '@shared/run/studies/study'
import { duringFault } from './judged'

/** A request may fail without a service that it needs, but it may not hang. */
const OF_FAILURES: readonly string[] = ['unavailability.longest', 'availability']

/**
 * Returns a run in which each limit that a failed login has left open is a limit of that login.
 *
 * @param mayFail whether the description lets a login fail during the fault with this id
 */
export function withLimitsOfLogins(run: StudyRun, mayFail: (login: string, fault?: string) => boolean): StudyRun {
  const { report } = run
  const isOpen = ({ held, with_unsent }: ExpectationResult): boolean => held === null && with_unsent !== undefined
  if (!report.expectations.some(isOpen)) return run
  const ofLogins = report.expectations
    .filter(isOpen)
    .map((one) => ofLogin(one, report))
    .filter(({ metric, op, fault }) => !(OF_FAILURES.includes(metric) && mayFail(op!, fault)))
  const worst = [...Map.groupBy(ofLogins, ({ metric, op }) => `${metric} ${op}`).values()].map(
    (alike) => alike.find(({ held }) => held === false) ?? alike.find(({ held }) => held === null) ?? alike[0]!,
  )
  const expectations = [...report.expectations.filter((one) => !isOpen(one)), ...worst]
  return { ...run, report: { ...report, expectations } }
}

function ofLogin({ with_unsent: unsent, ...limit }: ExpectationResult, report: Report): ExpectationResult {
  const { login, observed, held } = unsent!
  const ratio =
    duringFault(report).find(({ name }) => name === login)?.availability ??
    report.by_request?.find(({ name }) => name === login)?.availability.requests
  return { ...limit, op: login, observed: limit.metric === 'availability' ? (ratio ?? observed) : observed, held }
}
