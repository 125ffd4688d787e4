/**
 * Writes the plans of a check-up. All share one base with the system, the load and the objective. Each expectation
 * stands for one kind of finding, so a plan that reproduces a finding does not hold.
 */
import { Scalar } from 'yaml'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { has, httpLinks } from '@shared/plan/capabilities'
import { applyEdits, setValue } from '@shared/plan/editing/edit'
import { totalRatePerS } from '@shared/plan/load/loads'
import { requestsSent } from '@shared/plan/load/workload'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/plan/reading/units'
import { votersOf } from '@shared/plan/targets/outage'
import { holdMsOf } from '@shared/plan/time/phases'
import { type DeclaredResult, isAboutTwice } from '@shared/run/figures/declared-checks'
import { endsOf } from '@shared/run/figures/impact'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { FindingKind } from '@shared/run/studies/checkup'
import type { Description } from '@shared/system/description'
import { type Promises, USUAL_PROMISES } from '@shared/system/sections/promises'
import { canRead, inLine, loweredRates, MARGIN_MS, promisesOf } from './base-plan'
import type { Demand, Experiment } from './battery'

const RETURN_MS_MIN = 10_000
/** The first start also loads seeds and runs steps, which no restart repeats. */
const RESTART_MS_MAX = 30_000
const RESTARTING = ['crash', 'power-cut', 'rolling-restart']
/** Three retries are common. More calls than that, relative to the run without a fault, are a retry storm. */
const CALLS_FACTOR_MAX = 5

/** Returns the shortest length of a fault, in whole seconds as ms. */
export const shortestFaultMs = ({ outageMs }: Promises): number => wholeSeconds(outageMs + MARGIN_MS)

/** Returns the length of a fault for a system that needs this long to replace a dead node. */
export const faultMsFor = (reactionMs: number, promises: Promises): number =>
  Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * reactionMs + MARGIN_MS))

const wholeSeconds = (ms: number): number => Math.ceil(ms / 1_000) * 1_000

/** What the plans of all experiments are made from. */
export interface Basis {
  text: string
  plan: Plan
  description: Description | null
  /** how long a fault on a node lasts */
  faultMs: number
  /** the run without a fault; null = there is none yet */
  control: Report | null
}

/** @param settings of the description, which replace those of the base */
export function planOf(experiment: Experiment, basis: Basis, settings: Record<string, string> = {}): string {
  const { id, name, entry } = experiment
  const faultMs = lengthOf(experiment, basis)
  const holdMs = Math.max(holdMsOf(basis.plan), Math.min(5_000, faultMs - MARGIN_MS))
  const returnMs = Math.max(RETURN_MS_MIN, 2 * basis.faultMs, wholeSeconds(2 * restartMsOf(experiment, basis)))
  const values = {
    title: inLine(texts.grammar.labelled(basis.description?.name ?? basis.plan.cluster.system, translated(name))),
    'phases.faults': formatDuration(faultMs),
    'phases.recovery': `until recovered or ${formatDuration(returnMs + holdMs + MARGIN_MS)}`,
    'phases.hold': formatDuration(holdMs),
    ...loweredRates(basis.plan, basis.control),
    ...Object.fromEntries(Object.entries(settings).map(([key, value]) => [`cluster.settings.${key}`, value])),
  }
  const edits = Object.entries(values).map(
    ([path, value]) =>
      (text: string) =>
        setValue(text, path, value),
  )
  const voters = votersOf(basis.plan.cluster.nodes).length
  const isWhole = has(basis.plan, 'peers') && (experiment.demand.kind !== 'failover' || voters < 3)
  const faults = [
    ...(isWhole ? [`blastRadius: { nodes: ${voters}, allowQuorumLoss: true }`] : []),
    'timeline:',
    `  - ${inLine({ id, at: '0s', for: formatDuration(faultMs), ...entry })}`,
  ]
  return [
    applyEdits(basis.text, edits).trimEnd(),
    ...(entry === null ? [] : faults),
    'expect:',
    ...expectationsOf(experiment, basis, returnMs).map((one) => `  - ${inLine({ ...one, is: quoted(one.is) })}`),
    '',
  ].join('\n')
}

/** Returns how long the whole system took to start, if the experiment starts a part of it again. A JVM can need 20 s. */
function restartMsOf({ entry }: Experiment, { control }: Basis): number {
  if (!RESTARTING.includes(entry?.fault ?? '') || !control?.started || !control.load_start) return 0
  return Math.min(RESTART_MS_MAX, Date.parse(control.load_start) - Date.parse(control.started))
}

/** Returns how long the fault of an experiment lasts. */
export function lengthOf({ demand, lengthMs }: Experiment, { faultMs, description }: Basis): number {
  if (lengthMs !== undefined) return lengthMs
  const promises = promisesOf(description)
  const shortestMs = shortestFaultMs(promises)
  switch (demand.kind) {
    case 'failover':
      return faultMs
    case 'rolling':
      return 2 * faultMs
    case 'dependency':
      // Hanging requests end with the fault, so only its first third can show that users wait too long.
      return Math.max(shortestMs, wholeSeconds(1.5 * promises.waitsMs))
    case 'steady':
    case 'return':
      return shortestFaultMs(USUAL_PROMISES)
  }
}

type Written = Partial<Record<'fault' | 'during' | 'phase' | 'group' | 'op' | 'link' | 'check', string>> & {
  metric: keyof typeof FINDING_OF
  is: string
}

const FINDING_OF = {
  lost_writes: 'lost-writes',
  check: 'lost-writes',
  linearizable: 'stale-reads',
  'recovery.from_heal': 'no-recovery',
  wrong_answers: 'wrong-answers',
  'unavailability.longest': 'outage',
  'availability.slices': 'degraded',
  availability: 'degraded',
  'response.p90': 'degraded',
  calls: 'degraded',
} as const satisfies Record<string, FindingKind>

export type CheckedMetric = keyof typeof FINDING_OF

/** Returns the finding that this expectation stands for if it is missed. */
export function findingOf(expectation: Pick<ExpectationResult, 'metric' | 'check'>, report: Report): FindingKind {
  const check = checkOf(expectation, report)
  if (check?.kind === 'finally') return 'half-done' // it doesn't show that an acknowledged request is lost
  return check && isAboutTwice(check) ? 'done-twice' : FINDING_OF[expectation.metric as CheckedMetric]
}

export const checkOf = ({ check }: Pick<ExpectationResult, 'check'>, { checks }: Report): DeclaredResult | undefined =>
  checks?.find(({ name }) => name === check)

/**
 * Returns the names of the checks that the experiments expect. One that nobody has written is among them only if writes
 * have to be kept, and if it was ok without a fault.
 */
export function expectedChecks({ plan, description, control }: Basis): string[] {
  const sent = requestsSent(plan).map(({ name }) => name)
  const wasOk = (check: string): boolean => control !== null && checkOf({ check }, control)?.verdict === 'ok'
  return (plan.workload.checks ?? [])
    .filter(({ name, each, isImplied }) =>
      isImplied
        ? promisesOf(description).keepsWrites && wasOk(name)
        : each === undefined || sent.includes(each) || wasOk(name),
    )
    .map(({ name }) => name)
}

function expectationsOf(experiment: Experiment, basis: Basis, returnMs: number): Written[] {
  const { id: fault, demand } = experiment
  const { plan, description } = basis
  const { keepsWrites, freshReads, outageMs } = promisesOf(description)
  const isChecked = has(plan, 'register') && (description === null || canRead(description))
  const data: Written[] = [
    ...(isChecked && keepsWrites ? [{ metric: 'lost_writes', is: '== 0' } as const] : []),
    ...(isChecked && freshReads ? [{ metric: 'linearizable', is: 'ok' } as const] : []),
    // The plan of the run without a fault stays the same once that run is there.
    ...expectedChecks(demand.kind === 'steady' ? { ...basis, control: null } : basis).map((check): Written => ({
      metric: 'check',
      check,
      is: 'ok',
    })),
  ]
  const scopes = has(plan, 'named-requests')
    ? requestsSent(plan).map(({ name }) => ({ op: name }))
    : [{ group: plan.loads[0]!.name }]
  if (demand.kind === 'steady')
    return [
      ...data,
      // The baseline is too short for every request to be sent in it.
      { metric: 'availability', phase: 'baseline', ...(!has(plan, 'named-requests') && scopes[0]), is: '>= 95%' },
      ...scopes.map((one): Written => ({ metric: 'availability', phase: 'faults', ...one, is: '>= 95%' })),
    ]
  const always: Written[] = [
    ...data,
    { metric: 'recovery.from_heal', fault, is: atMost(returnMs) },
    ...alwaysRight(basis).map((op): Written => ({ metric: 'wrong_answers', fault, op, is: '== 0' })),
  ]
  const outages = scopes.map((one): Written => ({
    metric: 'unavailability.longest',
    fault,
    ...one,
    is: atMost(outageMs),
  }))
  switch (demand.kind) {
    case 'return':
      return always
    case 'rolling':
      return [...always, ...outages]
    case 'failover': {
      // `recovery` would also count the good time between a failover and a hiccup when the node returns.
      const goodSeconds = 1 - wholeSeconds(outageMs) / basis.faultMs
      const is = `>= ${Math.floor(goodSeconds * 1_000) / 10}%`
      const seconds = scopes.map((one): Written => ({
        metric: 'availability.slices',
        fault,
        during: 'fault',
        ...one,
        is,
      }))
      return [...always, ...outages, ...seconds]
    }
    case 'dependency':
      return [...always, ...ofDependency(fault, demand, outages, basis, lengthOf(experiment, basis))]
  }
}

function ofDependency(
  fault: string,
  { service, isCut }: Extract<Demand, { kind: 'dependency' }>,
  outages: Written[],
  basis: Basis,
  faultMs: number,
): Written[] {
  const { needs, waitsMs } = promisesOf(basis.description)
  const mayFail = ({ op = '' }: Written): boolean => Object.hasOwn(needs, op) && needs[op]!.includes(service)
  const during = { fault, during: 'fault' }
  const kept = outages.filter((one) => !mayFail(one))
  // Attempts on a link that is cut can't be counted, so a plan with a limit for them could never hold.
  const counted = usualCalls(basis).filter(([link]) => !isCut || endsOf(link)[1] !== service)
  return [
    ...kept,
    ...outages.map(({ op }): Written => ({ metric: 'response.p90', ...during, op, is: atMost(waitsMs) })),
    ...counted.map(([link, calls]): Written => {
      const most = Number((CALLS_FACTOR_MAX * calls).toPrecision(2))
      return { metric: 'calls', ...during, link, is: `<= ${most}` }
    }),
    ...kept.map(({ op }): Written => ({ metric: 'availability', ...during, op, is: leastGood(op!, faultMs, basis) })),
  ]
}

/** Returns the requests that got no wrong answer without a fault. For the others, one would say nothing about a fault. */
function alwaysRight({ plan, control }: Basis): string[] {
  const wasWrong = (op: string): boolean =>
    control?.by_request?.some(({ name, errors }) => name === op && errors.some(isWrongAnswer)) ?? false
  const names = has(plan, 'named-requests') ? requestsSent(plan).map(({ name }) => name) : []
  return names.filter((name) => !wasWrong(name))
}

/**
 * Returns how many of these requests can be bad without a fault to blame: a single one, or the usual number and three
 * standard deviations.
 *
 * @param usual the ratio of good ones without a fault
 */
export function strayLimit(requests: number, usual: number): number {
  const expected = requests * (1 - usual)
  return Math.max(1.5, expected + 3 * Math.sqrt(expected))
}

/** Returns the limit for a request that has to go on working. No promise allows it more than stray failures. */
function leastGood(op: string, faultMs: number, { plan, control }: Basis): string {
  const own = control?.by_request?.find(({ name }) => name === op)
  const share = own && control?.requests ? own.requests.total / control.requests.total : 1 / requestsSent(plan).length
  const perS = control?.goodput?.asked_per_s ?? totalRatePerS(plan)
  const requests = Math.max(1, (share * perS * faultMs) / 1_000)
  const least = Math.max(0, 1 - strayLimit(requests, own?.availability.requests ?? 1) / requests)
  return `>= ${Math.floor(least * 1_000) / 10}%`
}

/** Returns the calls for each request of any user on the links that were in regular use without a fault. */
export function usualCalls({ plan, control }: Pick<Basis, 'plan' | 'control'>): [link: string, calls: number][] {
  const requests = control?.impact?.[0]?.requests.reduce((sum, { total }) => sum + total, 0) ?? 0
  return httpLinks(plan.cluster).flatMap((link) => {
    const calls = control?.links?.find((one) => one.link === link)?.periods[0]?.calls ?? 0
    return calls >= 10 && requests > 0 ? [[link, calls / requests] as [string, number]] : []
  })
}

const atMost = (ms: number): string => `<= ${formatDuration(ms)}`

const quoted = (text: string): Scalar => Object.assign(new Scalar(text), { type: Scalar.QUOTE_DOUBLE })
