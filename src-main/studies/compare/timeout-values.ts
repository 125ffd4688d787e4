/** Prepares the comparison of values for the timeout of one link, from a stored measurement of timeouts. */
import { statSync } from 'node:fs'
import { homedir } from 'node:os'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import {
  comparableCall,
  COMPARED_MS,
  COMPARED_VALUES_MAX,
  inOwnForm,
  valuesToCompare,
} from '@shared/plan/timeout-values'
import { linkNames } from '@shared/plan/topology/services'
import type { RunConfiguration } from '@shared/plan/variants/run-comparison'
import { setValues } from '@shared/plan/variants/set'
import { isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import type { ValuesQuestion, ValuesResult } from '@shared/run/studies/value-comparison'
import { rangeOfSetting } from '@shared/timeouts/range'
import { isSameSetting } from '@shared/timeouts/timeouts'
import { formatDuration } from '@shared/yaml/units'
import { loadPlanDescription } from '../../applications/loading/located'
import { systemsFrom } from '../../applications/loading/read-system'
import { userFilesOf } from '../../applications/loading/user-files'
import { checkedPlan } from '../../plans/system-plan'
import type { Store } from '../../store/store'
import { filesOf, isCode } from '../programs'
import { RunStudy, type RunStudyRequest } from '../run-study'
import { expectedMs, valuesDesign } from './analysis/timeout-values'

const say = message.timeoutValues.errors

/** A run gets this long, and several times its estimate for retries. */
const [BUDGET_MS, BUDGET_MS_MAX] = [10 * 60_000, 240 * 60_000]

/** What the user says. */
export interface ValuesWanted {
  link: string
  /** by link; it has that of `link` */
  latenciesMs: Record<string, number>
  /** the user has not stated the latency of `link`, so it is the lab's guess */
  isLatencyAssumed?: boolean | undefined
  /** empty = the lab proposes three */
  valuesMs: readonly number[]
}

/** A question, with the plan that each value is set in. */
export interface PreparedValues {
  question: ValuesQuestion
  planText: string
}

/** Returns a link and all that lead to its caller. Their timeouts limit its own. */
export function withOuterLinks(link: string, { cluster }: Plan): string[] {
  const found = new Set([link])
  for (const inner of found) for (const one of linkNames(cluster)) if (calleeOf(one) === callerOf(inner)) found.add(one)
  return [...found]
}

/** Returns the latest measurement that has this link and those around it; null = there is none, or the system has changed. */
export function currentMeasurement(store: Store, runs: readonly string[], plan: Plan, link: string): Report | null {
  const valuesOf = ({ cluster, timeouts }: Plan): string =>
    JSON.stringify([cluster.described, timeouts?.promisedMs, timeouts?.requests, timeouts?.slow])
  for (const run of runs) {
    const { planText } = store.loadHeader(run).header
    const stored = planText.includes('timeouts:') ? parsePlan(planText, systemsFrom(homedir())).plan : null
    if (!stored?.timeouts || valuesOf(stored) !== valuesOf(plan)) continue
    const { links } = stored.timeouts
    const model = store.loadModel(run)
    const isWhole = withOuterLinks(link, plan).every((one) => links?.includes(one) ?? true)
    if (!isWhole || !model?.report.timeouts?.advice || !isUsable(model.report)) continue
    const isSeen = model.report.timeouts.links.some((one) => one.link === link && typeof one.timeout_ms === 'number')
    return isSeen && changedSince(plan, model.startedAt) === null ? model.report : null
  }
  return null
}

/** Returns a file of the system that was edited after this time; null = none was. */
export function changedSince({ cluster }: Plan, iso: string): string | null {
  const configured = loadPlanDescription(cluster.described!)
  const { yaml, env } = userFilesOf(cluster.described!.reference, configured.description)
  const files = [...[...yaml, ...env].map(({ file }) => file), ...filesOf(configured, cluster.services).filter(isCode)]
  return files.find((file) => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > Date.parse(iso)) ?? null
}

/**
 * @param measuredText the plan of the measurement
 * @throws FaultlineError if no variable or setting is behind the link's timeout, or it can't take a value
 */
export function prepareValues({ run, timeouts }: Report, measuredText: string, wanted: ValuesWanted): PreparedValues {
  const { link, latenciesMs } = wanted
  const call = comparableCall(timeouts!, link)
  if ('refused' in call) throw refusal(call.refused, call.remedy)
  const { setting } = call
  const range = rangeOfSetting(timeouts!, setting, { ...timeouts!.advice!, latencies_ms: latenciesMs })
  const { plan } = checkedPlan(measuredText, homedir())
  const system = { plan, description: loadPlanDescription(plan.cluster.described!).description }
  const timesMs = [...new Set(wanted.valuesMs.length > 0 ? wanted.valuesMs : valuesToCompare(setting, range, system))]
  if (timesMs.length === 1 && timesMs[0] !== setting.value_ms) timesMs.push(setting.value_ms)
  if (timesMs.length < 2 || timesMs.length > COMPARED_VALUES_MAX) throw refusal(say.count(COMPARED_VALUES_MAX))
  const outside = wanted.valuesMs.find((ms) => ms < COMPARED_MS.min || ms > COMPARED_MS.max)
  if (outside !== undefined) throw refusal(say.valuesRange(outside, COMPARED_MS.min, COMPARED_MS.max))
  const values = timesMs
    .toSorted((a, b) => a - b)
    .map((ms) => {
      const written = inOwnForm(setting, ms)
      if (!written) throw refusal(say.notWhole(setting.name, ms, setting.value, setting.value_ms))
      return { value: written.value, value_ms: ms }
    })
  const sharing = timeouts!.links.filter(({ calls }) => calls.some((one) => isSameSetting(one.setting, setting)))
  const latencyMs = latenciesMs[link]!
  // If the service ignores a value, the lab still sees today's timeout.
  const longestMs = Math.ceil(1.2 * Math.max(setting.value_ms, ...timesMs)) + 1_000
  const planText = withPlanValues(measuredText, {
    title: texts.timeoutValues.title(link),
    'timeouts.links': [link],
    'timeouts.requests': [call.request],
    'timeouts.latency': { [link]: formatDuration(latencyMs) },
    'timeouts.slow': call.call,
    'timeouts.longest': formatDuration(longestMs),
    'timeouts.budget': formatDuration(
      Math.min(BUDGET_MS_MAX, BUDGET_MS + 8 * expectedMs({ latency_ms: latencyMs }, longestMs)),
    ),
  })
  const question: ValuesQuestion = {
    link,
    call: call.call,
    request: call.request,
    measured_in: run,
    setting,
    also_sets: sharing.map((one) => one.link).filter((other) => other !== link),
    latency_ms: latencyMs,
    ...(wanted.isLatencyAssumed && { is_latency_assumed: true }),
    range,
    values,
  }
  return { question, planText }
}

/** Returns a plan for each value. @throws FaultlineError if the description doesn't allow one */
export function configurationsOf({ question: { setting, values }, planText }: PreparedValues): RunConfiguration[] {
  const { kind, service, name } = setting
  const path = kind === 'setting' ? `cluster.settings.${name}` : `cluster.env.${service}.${name}`
  return values.map(({ value, value_ms }) => ({
    name: formatDuration(value_ms),
    settings: { [path]: value },
    ...checkedPlan(withPlanValues(planText, { [path]: /^\d+$/.test(value) ? Number(value) : value }), homedir()),
  }))
}

export function valuesStudy(
  prepared: PreparedValues,
  request: Omit<RunStudyRequest<ValuesResult>, 'title' | 'seeds' | 'planText'>,
): RunStudy<ValuesResult> {
  const configurations = configurationsOf(prepared)
  const { title, seed } = configurations[0]!.plan
  const design = valuesDesign(prepared.question, configurations)
  return new RunStudy(design, { ...request, title, seeds: [seed], planText: prepared.planText })
}

/** Returns the plan with these values, by path. @throws FaultlineError if it has no place for one */
export function withPlanValues(text: string, values: Record<string, unknown>): string {
  const assignments = Object.entries(values).map(([path, value]) => `${path}=${JSON.stringify(value)}`)
  const set = setValues(text, assignments, systemsFrom(homedir()))
  if ('refused' in set) throw refusal(set.refused)
  return set.text
}

const refusal = (what: Message, remedy: Message | null = null): FaultlineError =>
  new FaultlineError('usage', what, remedy)
