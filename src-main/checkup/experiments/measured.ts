/** What single requests have shown about links and requests. The experiments under load are chosen and sized by it. */
import { endsOf } from '@shared/vocabulary/links'
import type { CallTimeouts, Reaction, Timeouts } from '@shared/timeouts/timeouts'
import { PAUSED_CALLS_MAX } from '../facts/retries'
import { isBystander, usersOfLink } from '../facts/uses'
import { inUse, linkIn } from './earlier'
import { type EarlierResults, type Experiment, type Subject, TIMEOUTS_ID } from './experiment'
import { oneAtATime } from './one-at-a-time'

type Facts = Pick<EarlierResults, 'timeouts'>

/** Whether single requests have been through all calls to a service. Until they have run, that is assumed. */
export function isMeasured({ inbound, plan }: Subject, seen: EarlierResults): boolean {
  const { timeouts, control, runs } = seen
  if (oneAtATime(plan).length === 0) return false
  if (timeouts === null) return !runs.has(TIMEOUTS_ID)
  // A run that its budget has cut lists a link after its first reset.
  const isKnown = (link: string): boolean =>
    timeouts.links.some((one) => one.link === link && (timeouts.inconclusive === null || one.timeout_ms !== undefined))
  return inUse(inbound, seen).every((link) => isKnown(link) && !linkIn(control, link)?.feed)
}

/** Returns `after` for an experiment that is chosen or sized by single requests. */
export const afterFacts = ({ plan }: Pick<Subject, 'plan'>): Pick<Experiment, 'after'> =>
  oneAtATime(plan).length > 0 ? { after: [TIMEOUTS_ID] } : {}

export const callsOn = (link: string, { timeouts }: Facts): CallTimeouts[] =>
  timeouts?.links.find((one) => one.link === link)?.calls ?? []

/** Returns the shortest timeout among the calls on a link, in ms; Infinity = they showed none; null = not measured. */
export function timeoutMsOn(link: string, facts: Facts): number | null {
  const waits = callsOn(link, facts).flatMap(({ waits: { answer }, kind }) =>
    kind === 'delivery' ? [] : (answer ?? []),
  )
  return waits.length === 0 ? null : Math.min(...waits.map(({ ms }) => ms ?? Infinity))
}

/** Whether the caller exits or stays broken when a call fails in this way. A load would only show that again. */
export const breaksDown = (link: string, failure: 'reset' | 'error' | 'silence', facts: Facts): boolean =>
  (failure === 'reset' && facts.timeouts?.links.some((one) => one.link === link && one.exits_when_closed)) ||
  callsOn(link, facts).some(
    ({ after: { [failure]: reaction }, reconnect }) =>
      (reaction?.exited ?? reaction?.lasts) !== undefined || (failure === 'reset' && reconnect?.is_seen === false),
  )

/** Whether the caller goes on running after a reset, but makes no further call. */
export const neverReconnects = (link: string, facts: Facts): boolean =>
  callsOn(link, facts).some(
    ({ after, reconnect }) => after.reset?.lasts?.calls_again === false || reconnect?.is_seen === false,
  )

/** Whether the caller was seen to open connection after connection for one call. */
export const reconnectsOften = (link: string, facts: Facts): boolean =>
  callsOn(link, facts).some(({ after }) => (after.reset?.attempts ?? 0) > PAUSED_CALLS_MAX)

export const reactionsOn = (link: string, facts: Facts): Reaction[] =>
  callsOn(link, facts).flatMap(({ after }) => Object.values(after))

/** Whether a request was seen to fail when the calls on a link are reset. */
export function failsWithout(request: string, link: string, facts: Facts): boolean {
  const { timeouts } = facts
  if (timeouts === null || !usersOfLink(timeouts, link).includes(request)) return false
  const use = timeouts.uses?.find((one) => one.request === request && one.link === link)
  const outcome = use?.after.reset ?? callsOn(link, facts).find((one) => one.request === request)?.after.reset?.user
  return outcome?.got !== 'usual' && outcome?.got !== 'other'
}

/** Whether a request has got a wrong answer after a call had failed. */
export const getsWrongAnswers = (request: string, { links, uses = [] }: Timeouts): boolean =>
  [
    ...uses.flatMap((use) => (use.request === request ? Object.values(use.after) : [])),
    ...links
      .flatMap(({ calls }) => calls)
      .flatMap((call) => (call.request === request ? Object.values(call.after).map(({ user }) => user) : [])),
  ].some((outcome) => outcome?.is_wrong)

/** Returns the requests that don't use a service, but pass through one that waits for it. */
export function neighboursOf(service: string, timeouts: Timeouts): string[] {
  const servicesOf = ({ to, calls }: Timeouts['requests'][number]): string[] => [
    to,
    ...calls.flatMap(({ link }) => endsOf(link)),
  ]
  const bystanders = timeouts.requests.filter(({ name }) => isBystander(timeouts, name, service))
  const shared = timeouts.requests.filter((one) => !bystanders.includes(one)).flatMap(servicesOf)
  return bystanders.filter((one) => servicesOf(one).some((name) => shared.includes(name))).map(({ name }) => name)
}

/** Whether a service ends a chain of calls. Its faults reach all services above it. */
export const isLast = ({ service }: Subject, seen: EarlierResults): boolean =>
  inUse(
    service.calls.map((called) => `${service.name}->${called}`),
    seen,
  ).length === 0
