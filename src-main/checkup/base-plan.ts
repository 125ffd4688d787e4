/** Writes the base that all plans of a check-up share: the system, the load, the objective and the phases. */
import { stringify } from 'yaml'
import { texts } from '@shared/languages'
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { GOOD_ANSWER } from '@shared/run/figures/slo'
import { upToText } from '@shared/plan/sections/open-rate'
import { totalPerS } from '@shared/run/records/warm-up'
import type { Report } from '@shared/run/report'
import { type Description, namedRequestsOf } from '@shared/descriptions/description'
import { isMixed } from '@shared/descriptions/named/request'
import { type Promises, USUAL_PROMISES } from '@shared/descriptions/sections/promises'

/** A fault outlasts what is promised by this much, or a broken promise couldn't show. */
export const MARGIN_MS = 1_000
/** The group whose requests decide about outages. */
const USERS = 'users'
const RATE_PER_REQUEST = 15
const RATE_MIN = 40
const RATE_MAX = 150

export const promisesOf = (description: Description | null): Promises => description?.promises ?? USUAL_PROMISES

/** Returns the services without which a request may fail. */
export function needsOf(request: string, description: Description | null): readonly string[] {
  const { needs } = promisesOf(description)
  return Object.hasOwn(needs, request) ? needs[request]! : []
}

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
    `  - { name: ${GOOD_ANSWER}, objective: 99%, good: { within: ${formatDuration(promises.withinMs)} } }`,
    'alerts: []',
    'phases: { warmup: until steady, baseline: 2s, faults: 3s, recovery: until recovered or 13s, hold: 2s }',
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
    const count = namedRequestsOf(description).filter(isMixed).length
    const rate = upToText(Math.min(RATE_MAX, Math.max(RATE_MIN, count * RATE_PER_REQUEST)))
    // A group can't have the name of a node.
    const name = description.services.some((one) => one.name === USERS) ? `all_${USERS}` : USERS
    return [{ name, rate, arrivals: 'constant', client: timeouts(Math.max(waitsMs, withinMs) + MARGIN_MS / 2) }]
  }
  const shared = { keys: 5, keyPrefix: 'shared' }
  const impatient = timeouts(withinMs)
  const staying = { name: 'staying', rate: upToText(15), mix: { get: 100 }, ...shared, client: impatient }
  // The clients of our nodes and of etcd try another node only after a failure.
  if (description === null) return [{ name: USERS, rate: upToText(80), ...shared, client: impatient }, staying]
  const isLed = description.status !== null
  const client = { ...timeouts(2 * withinMs), ...(isLed && { followLeader: true }) }
  const ledger = { name: USERS, rate: upToText(40), mix: { put: 100 }, keys: 1_000_000, valueSize: '1KiB', client }
  if (!canRead(description)) return [ledger]
  // A replica may answer reads and lag behind, which says nothing about clients that ask the leader.
  const withLeader = { ...staying, client: { ...impatient, followLeader: true, sticky: true } }
  return [ledger, { name: 'sharing', rate: upToText(20), ...shared, client }, ...(isLed ? [withLeader] : [])]
}

/** Returns the values with which later plans start at the rates that the run without a fault has found. */
export function loweredRates({ loads }: Plan, control: Report | null): Record<string, string> {
  const found = loads.map(({ name }) => control?.warm_up?.rates[name] ?? Infinity)
  return Object.fromEntries(
    found.flatMap((perS, i) => (perS < loads[i]!.ratePerS ? [[`load[${i}].rate`, upToText(perS)]] : [])),
  )
}

/** The least requests from which a baseline shows what is usual. */
const BASELINE_REQUESTS_MIN = 40

/** Returns the links on which the called service sends by itself. */
export const feedsIn = (control: Report | null): string[] =>
  (control?.links ?? []).flatMap(({ link, feed }) => (feed ? link : []))

/**
 * Returns the baseline of a plan with a fault, if it differs from the usual one. It is shorter if the rate allows that,
 * because the run without a fault shows the rest. It is longer if it has to show a feed.
 */
export function baselinePhase(plan: Plan, control: Report | null): Record<string, string> {
  if (feedsIn(control).length > 0) return { 'phases.baseline': '3s' }
  const perS = control?.warm_up ? totalPerS(control.warm_up.rates) : totalRatePerS(plan)
  // A warm run records nothing before its baseline, which has to show the pace of a worker.
  const hasWorker = plan.cluster.services.some(({ isWorker }) => isWorker)
  return perS >= BASELINE_REQUESTS_MIN && !hasWorker ? { 'phases.baseline': '1s' } : {}
}

export const canRead = ({ client }: Description): boolean => client.kind !== 'requests' || client.read !== null

/** Returns a value as YAML on one line. */
export const inLine = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false }).trimEnd()
