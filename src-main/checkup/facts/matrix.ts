/** How each request fares without each service: the matrix of a check-up, and what `promises.needs` may list. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Matrix } from '@shared/checkup/weaknesses'
import { message } from '@shared/languages/message'
import { linkNames } from '@shared/plan/topology/services'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { Reliance } from '@shared/vocabulary/checkup'
import { requestsSent } from '@shared/workload/workload'
import { needsOf, promisesOf } from '../base-plan'
import { entryOf, type Fact, type Facts, isRead, subjectsOn, traitsOn, unique } from './fact'
import type { Dependence } from './needs'
import { isBystander } from './uses'

const OF_WAITS: readonly Fact['kind'][] = ['long-wait', 'head-only-timeout', 'unprotected-fallback']

/** Returns undefined if no request can depend on a service. */
export function matrixOf(facts: Facts, dependences: readonly Dependence[], found: readonly Fact[]): Matrix | undefined {
  const { timeouts, basis } = facts
  const called = linkNames(basis.plan.cluster).map(calleeOf)
  const measured = [...requestsSent(basis.plan).map(({ name }) => name), ...dependences.map(({ request }) => request)]
  const requests = basis.plan.workload.requests.filter(({ name }) => measured.includes(name))
  const services = basis.plan.cluster.services
    .map(({ name }) => name)
    .filter((service) => called.includes(service) && requests.some(({ name }) => entryOf(facts, name) !== service))
  const doubtful = doubtfulWrites(facts, dependences)

  function cellOf(request: string, service: string): Reliance {
    if (entryOf(facts, request) === service) return 'entry'
    const own = found.filter(
      ({ requests: names, fault }) => names.includes(request) && calleeOf(fault.link) === service,
    )
    const kinds = dependences.flatMap((one) =>
      one.request === request && calleeOf(one.link) === service ? one.kind : [],
    )
    if (own.some(({ finding, kind }) => kind === 'died' || finding === 'no-recovery')) return 'breaks'
    if (own.some(({ kind, isExpected }) => kind === 'wrong-answers' && !isExpected)) return 'wrong-answers'
    if (own.some(({ kind, isAnsweredInTime }) => OF_WAITS.includes(kind) && !isAnsweredInTime)) return 'hangs'
    if (kinds.includes('needed')) return 'needed'
    if (kinds.includes('needless') || own.some(({ undoesFallback }) => undoesFallback === request)) return 'needless'
    if (doubtful.some((one) => one.request === request && calleeOf(one.link) === service)) return 'unverified'
    if (kinds.length > 0) return kinds.includes('not-seen') ? 'not-seen' : 'optional'
    if (isBystander(timeouts, request, service)) return 'unused'
    // It calls the service only as a fallback.
    return timeouts.requests.some(({ name }) => name === request) ? 'optional' : 'not-seen'
  }

  const rows = requests.map(({ name }) => ({ name, cells: services.map((service) => cellOf(name, service)) }))
  return services.length === 0 ? undefined : { services, requests: rows }
}

/** Returns the writes that were confirmed while a call failed that may store them. Single requests don't look at the data. */
function doubtfulWrites(facts: Facts, dependences: readonly Dependence[]): Dependence[] {
  if (!promisesOf(facts.basis.description).keepsWrites) return []
  const mayStore = ({ request, link }: Dependence): boolean => {
    const { calls = [] } = facts.timeouts.requests.find(({ name }) => name === request) ?? {}
    const { callsApplication } = traitsOn(facts, link)
    const hasFallback = subjectsOn(facts, link).some(({ call }) => call.after.reset?.fallbacks.length)
    const isMade = (name: string | null): boolean => calls.some((row) => row.link === link && row.call === name)
    return (
      !hasFallback &&
      subjectsOn(facts, link).some(
        ({ call }) => call.kind !== 'read' && (isMade(call.call) || (!callsApplication && call.request === request)),
      )
    )
  }
  return dependences.filter((one) => one.kind === 'optional' && !isRead(facts, one.request) && mayStore(one))
}

/** Returns the doubtful writes whose effects no check looks for. */
export function unverifiedWrites(facts: Facts, dependences: readonly Dependence[]): BlindSpot[] {
  const { checks = [] } = facts.basis.plan.workload
  // An implied check reads what a request has stored, and knows nothing of the message that it should have sent.
  const isChecked = (request: string): boolean =>
    checks.some(({ kind, each, isImplied }) => kind === 'effect' && each === request && !isImplied)
  const doubtful = doubtfulWrites(facts, dependences).filter(({ request }) => !isChecked(request))
  return [...Map.groupBy(doubtful, ({ link }) => link)].map(([link, own]) => {
    const names = own.map(({ request }) => request)
    const sentence = message.blindSpots.undelivered(names, callerOf(link), calleeOf(link))
    return { kind: 'undelivered-writes', names, link, sentence }
  })
}

/** Returns `promises.needs` with the services that were needed; undefined = the description has them all. */
export function likelyNeeds(
  { basis }: Facts,
  dependences: readonly Dependence[],
): Record<string, string[]> | undefined {
  const { plan, description } = basis
  const needed = Map.groupBy(
    dependences.filter(({ kind }) => kind === 'needed'),
    ({ request }) => request,
  )
  const grown = [...needed].flatMap(([request, own]) => {
    const declared = needsOf(request, description)
    const services = plan.cluster.services.flatMap(({ name }) =>
      own.some(({ link }) => calleeOf(link) === name) ? name : [],
    )
    const all = unique([...declared, ...services])
    return all.length > declared.length ? [[request, all] as const] : []
  })
  return grown.length === 0 ? undefined : { ...promisesOf(description).needs, ...Object.fromEntries(grown) }
}
