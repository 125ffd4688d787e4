/**
 * The run that precedes a comparison of values if the stored one doesn't name the setting behind a timeout. A check-up
 * doesn't look for settings, and the user may have edited the system since.
 */
import { homedir } from 'node:os'
import { basename } from 'node:path'
import { callerOf } from '@shared/call-by-call/settings'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { settingsMatching } from '@shared/plan/timeout-settings'
import { comparableCall } from '@shared/plan/timeout-values'
import { summaryOf } from '@shared/result/outcome'
import { conclusiveTimeouts } from '@shared/result/timeouts/headline'
import type { Report, ReportModel } from '@shared/run/report'
import type { LinkTimeouts, Timeouts } from '@shared/timeouts/timeouts'
import { applyEdits, removeValue } from '@shared/yaml/edit'
import { loadPlanDescription } from '../../applications/loading/located'
import type { DataFolder } from '../../lab/processes/paths'
import { checkedPlan } from '../../plans/system-plan'
import { Run } from '../../run/run'
import type { Store } from '../../store/store'
import { changedSince, withOuterLinks, withPlanValues } from './timeout-values'

const { errors, first: say } = message.timeoutValues

export interface FirstMeasurement {
  why: Message
  planText: string
}

/**
 * Returns null if the run has all that a comparison needs.
 * @param planText the plan of the run
 * @throws FaultlineError if the run shows that no values can be compared, as for a timeout in the code
 */
export function planFirstMeasurement(
  { report: { timeouts }, startedAt }: Pick<ReportModel, 'report' | 'startedAt'>,
  planText: string,
  link: string,
): FirstMeasurement | null {
  const { plan } = checkedPlan(planText, homedir())
  if (!timeouts || plan.timeouts!.slow !== null) throw new FaultlineError('usage', errors.notMeasured(link))
  const measuring = (why: Message): FirstMeasurement => ({ why, planText: narrowed(planText, plan, timeouts, link) })
  const file = changedSince(plan, startedAt)
  if (file !== null) return measuring(say.changed(basename(file)))
  if (!timeouts.advice) return measuring(say.incomplete)
  const call = comparableCall(timeouts, link)
  if (!('refused' in call)) return null
  const own = timeouts.links.find((one) => one.link === link)
  const names = own && plan.timeouts!.ask === 'failures' ? suspectedSettings(own, plan) : []
  if (names.length > 0) return measuring(say.unproven(names))
  const remedy = own?.timeout_ms === null ? errors.addTimeout(callerOf(link)) : call.remedy
  throw new FaultlineError('usage', call.refused, remedy)
}

/** @throws FaultlineError if the run was stopped, or shows nothing */
export async function measureFirst(
  planText: string,
  { store, data, signal }: { store: Store; data: DataFolder; signal: AbortSignal },
): Promise<Report> {
  const { plan } = checkedPlan(planText, homedir())
  const run = new Run({ plan, planText, seed: plan.seed, store, data })
  signal.addEventListener('abort', () => run.stop('person'))
  await run.begin()
  return requireTimeouts((await run.execute()).model.report)
}

/** @throws FaultlineError if the run was stopped, or shows nothing */
export function requireTimeouts(report: Report): Report {
  if (conclusiveTimeouts(report)) return report
  throw new FaultlineError(report.end === 'CANCELED' ? 'canceled' : 'inconclusive', summaryOf(report))
}

const timeoutsOn = ({ calls }: LinkTimeouts): number[] => calls.flatMap(({ waits }) => waits.answer?.ms ?? [])

/** Returns the names of the caller's variables and settings that have the value of a timeout on the link. */
function suspectedSettings(own: LinkTimeouts, plan: Plan): string[] {
  const { description } = loadPlanDescription(plan.cluster.described!)
  const settings = timeoutsOn(own).flatMap((ms) => settingsMatching(description, plan, callerOf(own.link), ms))
  return [...new Set(settings.map(({ name }) => name))]
}

/** Returns the plan that measures the link, those that lead to it, and those that may share its setting. */
function narrowed(planText: string, plan: Plan, { links, requests }: Timeouts, link: string): string {
  const namesOn = (one: LinkTimeouts): string[] =>
    callerOf(one.link) === callerOf(link) ? suspectedSettings(one, plan) : []
  const names = links.filter((one) => one.link === link).flatMap(namesOn)
  const sharing = links.filter((one) => namesOn(one).some((name) => names.includes(name))).map((one) => one.link)
  const inner = [link, ...sharing]
  const using = plan.timeouts!.requests.filter((name) =>
    requests.some((one) => one.name === name && one.calls.some((call) => inner.includes(call.link))),
  )
  const whole = applyEdits(
    planText,
    ['timeouts.ask', 'timeouts.budget'].map((path) => (now: string) => removeValue(now, path)),
  )
  return withPlanValues(whole, {
    'timeouts.links': [...new Set([...withOuterLinks(link, plan), ...sharing])],
    ...(using.length > 0 && { 'timeouts.requests': using }),
  })
}
