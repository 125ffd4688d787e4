/**
 * Writes the plans of a check-up. All share one base with the system, the load and the objective. Each expectation
 * stands for one kind of finding, so a plan that reproduces a finding does not hold.
 */
import { Scalar, stringify } from 'yaml'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { has, httpLinks } from '@shared/plan/capabilities'
import { applyEdits, setValue } from '@shared/plan/edit'
import { votersOf } from '@shared/plan/outage'
import { holdMsOf } from '@shared/plan/phases'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/plan/units'
import { requestsSent } from '@shared/plan/workload'
import type { FindingKind } from '@shared/run/checkup'
import { endsOf } from '@shared/run/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import { type Description, namedRequestsOf } from '@shared/system/description'
import { type Promises, USUAL_PROMISES } from '@shared/system/promises'
import type { Demand, Experiment } from './battery'

/** A fault outlasts what is promised by this much, or a broken promise couldn't show. */
const MARGIN_MS = 1_000
const RETURN_MS_MIN = 10_000
/** The group whose requests decide about outages. */
const USERS = 'users'
const RATE_PER_REQUEST = 15
const RATE_MIN = 40
const RATE_MAX = 150
/** A request is degraded below this share of good answers, although it doesn't need the broken service. */
const GOOD_SHARE_MIN = '90%'
/** Three retries are common. More calls than that, relative to the run without a fault, are a retry storm. */
const CALLS_FACTOR_MAX = 5

export const promisesOf = (description: Description | null): Promises => description?.promises ?? USUAL_PROMISES

/** Returns the shortest length of a fault, in whole seconds as ms. */
export const shortestFaultMs = ({ outageMs }: Promises): number => wholeSeconds(outageMs + MARGIN_MS)

/** Returns the length of a fault for a system that needs this long to replace a dead node. */
export const faultMsFor = (reactionMs: number, promises: Promises): number =>
  Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * reactionMs + MARGIN_MS))

const wholeSeconds = (ms: number): number => Math.ceil(ms / 1_000) * 1_000

/**
 * Returns the plan without a fault and without expectations.
 * @param description null for our nodes and etcd
 */
export function basePlan(system: string, description: Description | null): string {
  const promises = promisesOf(description)
  const groups = loadOf(description)
  return [
    'faultline: 1',
    `title: ${inLine(texts.checkups.title(description?.name ?? system))}`,
    `cluster: ${inLine({ system, ...(description === null && { nodes: 3 }) })}`,
    'load:',
    ...groups.map((group) => `  - ${inLine(group)}`),
    'slos:',
    `  - { name: availability, objective: 99%, good: { within: ${formatDuration(promises.withinMs)} } }`,
    'alerts: []',
    'phases: { warmup: 1s, baseline: 2s, faults: 3s, recovery: until recovered or 13s, hold: 2s }',
    '',
  ].join('\n')
}

/**
 * No lost write may hide behind a later one. The answers of our nodes and of etcd name the value that a write replaced.
 * Other systems get a new key for each write, and all keys are read back. A few keys are read again and again, also by
 * clients that stay with a deposed leader, which shows stale reads.
 */
function loadOf(description: Description | null): object[] {
  const { withinMs, waitsMs } = promisesOf(description)
  const timeouts = (ms: number) => ({ connectTimeout: formatDuration(ms), readTimeout: formatDuration(ms) })
  if (description?.client.kind === 'named') {
    const count = namedRequestsOf(description).filter(({ isSetup }) => !isSetup).length
    const rate = `${Math.min(RATE_MAX, Math.max(RATE_MIN, count * RATE_PER_REQUEST))}/s`
    return [{ name: USERS, rate, arrivals: 'constant', client: timeouts(Math.max(waitsMs, withinMs) + MARGIN_MS / 2) }]
  }
  const shared = { keys: 5, keyPrefix: 'shared' }
  const impatient = timeouts(withinMs)
  const staying = { name: 'staying', rate: '15/s', mix: { get: 100 }, ...shared, client: impatient }
  // The clients of our nodes and of etcd try another node only after a failure.
  if (description === null) return [{ name: USERS, rate: '80/s', ...shared, client: impatient }, staying]
  const isLed = description.status !== null
  const client = { ...timeouts(2 * withinMs), ...(isLed && { followLeader: true }) }
  const ledger = { name: USERS, rate: '40/s', mix: { put: 100 }, keys: 1_000_000, valueSize: '1KiB', client }
  if (!canRead(description)) return [ledger]
  // A replica may answer reads and lag behind, which says nothing about clients that ask the leader.
  const withLeader = { ...staying, client: { ...impatient, followLeader: true, sticky: true } }
  return [ledger, { name: 'sharing', rate: '20/s', ...shared, client }, ...(isLed ? [withLeader] : [])]
}

const canRead = ({ client }: Description): boolean => client.kind !== 'requests' || client.read !== null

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
  const returnMs = Math.max(RETURN_MS_MIN, 2 * basis.faultMs)
  const values = {
    title: inLine(texts.grammar.labelled(basis.description?.name ?? basis.plan.cluster.system, translated(name))),
    'phases.faults': formatDuration(faultMs),
    'phases.recovery': `until recovered or ${formatDuration(returnMs + holdMs + MARGIN_MS)}`,
    'phases.hold': formatDuration(holdMs),
    ...Object.fromEntries(Object.entries(settings).map(([key, value]) => [`cluster.settings.${key}`, value])),
  }
  const edits = Object.entries(values).map(
    ([path, value]) =>
      (text: string) =>
        setValue(text, path, value),
  )
  const voters = votersOf(basis.plan.cluster.nodes).length
  const isLimited = has(basis.plan, 'quorum') || has(basis.plan, 'leader')
  const isWhole = isLimited && (experiment.demand.kind !== 'failover' || voters < 3)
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

/** Returns how long the fault of an experiment lasts. */
export function lengthOf({ demand }: Experiment, { faultMs, description }: Basis): number {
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

type Written = Partial<Record<'fault' | 'during' | 'phase' | 'group' | 'op' | 'link', string>> & {
  metric: keyof typeof FINDING_OF
  is: string
}

const FINDING_OF = {
  lost_writes: 'lost-writes',
  linearizable: 'stale-reads',
  'recovery.from_heal': 'no-recovery',
  'unavailability.longest': 'outage',
  'availability.slices': 'degraded',
  availability: 'degraded',
  'response.p90': 'degraded',
  calls: 'degraded',
} as const satisfies Record<string, FindingKind>

export type CheckedMetric = keyof typeof FINDING_OF

/** Returns the finding that this expectation stands for if it is missed. */
export const findingOf = ({ metric }: Pick<ExpectationResult, 'metric'>): FindingKind =>
  FINDING_OF[metric as CheckedMetric]

function expectationsOf({ id: fault, demand }: Experiment, basis: Basis, returnMs: number): Written[] {
  const { plan, description } = basis
  const { keepsWrites, freshReads, outageMs } = promisesOf(description)
  const isChecked = has(plan, 'register') && (description === null || canRead(description))
  const data: Written[] = [
    ...(isChecked && keepsWrites ? [{ metric: 'lost_writes', is: '== 0' } as const] : []),
    ...(isChecked && freshReads ? [{ metric: 'linearizable', is: 'ok' } as const] : []),
  ]
  const scopes = has(plan, 'named-requests')
    ? requestsSent(plan).map(({ name }) => ({ op: name }))
    : [{ group: plan.loads[0]!.name }]
  if (demand.kind === 'steady')
    return [
      ...data,
      ...scopes.map((one): Written => ({ metric: 'availability', phase: 'faults', ...one, is: '>= 95%' })),
    ]
  const always: Written[] = [...data, { metric: 'recovery.from_heal', fault, is: atMost(returnMs) }]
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
      return [...always, ...ofDependency(fault, demand, outages, basis)]
  }
}

function ofDependency(
  fault: string,
  { service, isCut }: Extract<Demand, { kind: 'dependency' }>,
  outages: Written[],
  basis: Basis,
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
    ...kept.map(({ op }): Written => ({ metric: 'availability', ...during, op, is: `>= ${GOOD_SHARE_MIN}` })),
  ]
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

const inLine = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false }).trimEnd()
