/** Says what went wrong with calls to third parties, and how to correct it. `system try` and runs show the same. */
import { isAbout, message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { routeMatcher } from '@shared/protocols/route'
import { type Description, namedRequestsOf, type Service, type ServiceCall } from '@shared/descriptions/description'
import { addressText } from '@shared/descriptions/sections/addresses'
import { originOf, originText, takesVariables } from '@shared/descriptions/sections/origins'
import { visible } from '@shared/visible'
import type { LinkUse } from '../../cluster/link-use'
import { withoutSecrets } from '../../lab/processes/logs'
import type { Miss } from './tunnels'

const say = message.thirdParties.run

/** The name in a remedy for a service that the user has yet to add. */
const NEW_SERVICE = 'NAME'
const CALLS_SHOWN_MAX = 5
const SHOWN_CHARS_MAX = 300

export interface ProxyFinding {
  /** the service whose description needs a change */
  service: string
  what: Message
  remedy: Message
}

export const noteOf = ({ what, remedy }: Pick<ProxyFinding, 'what' | 'remedy'>): Message =>
  message.services.run.finding(what, remedy)

/** Whether a note of a run is a finding. It concerns the description, and so all runs of a study. */
export const isFinding = (note: Text): boolean => isAbout(note, 'services.run.finding')

/** Explains a call that the HTTPS proxy has led to no link. */
export function explainMiss({ why, target }: Miss, service: Service, services: readonly Service[]): ProxyFinding {
  const caller = service.name
  const url = shown(`https://${target.replace(/:443$/, '')}`)
  const called = services.find((one) => originOf(one) && addressText(originOf(one)!) === target)?.name
  if (why === 'distrusted') return { service: caller, what: say.distrusted(caller, url), remedy: say.trustIt(called!) }
  // `calls` is either a list or a map of ports.
  const link = service.calls.some(({ port }) => port !== null) ? say.passOrigin : say.addCall
  const remedy = called
    ? link(caller, called)
    : message.grammar.sentences([say.nameHost(url), link(caller, NEW_SERVICE)])
  return { service: caller, what: say.refused(caller, url), remedy }
}

/** Returns a finding for each program of the user that runs beside a stand-in, but can't be given the proxy. */
export function unproxiedCallers(description: Description): ProxyFinding[] {
  const { services } = description
  const asked = new Set(namedRequestsOf(description).map(({ to }) => to))
  const isProvider = ({ name, at, calls }: Service): boolean => !!at?.isTls && calls.length === 0 && !asked.has(name)
  return services.flatMap((service) => {
    const { name, at, part, canned, calls } = service
    if (takesVariables(service) || canned || (part && !part.own) || isProvider(service)) return []
    const standIns = services.filter((one) => one.canned?.host && !calls.some(({ to }) => to === one.name))
    if (standIns.length === 0) return []
    const urls = standIns.map((standIn) => originText(originOf(standIn)!))
    const remedy = at ? say.usePort(name, standIns[0]!.name) : say.useRun(name)
    return { service: name, what: say.unproxied(name, urls), remedy }
  })
}

/** Returns a finding for each service of canned answers that got calls for which it has none. */
export function unansweredCalls(services: readonly Service[], use: LinkUse): ProxyFinding[] {
  return services.flatMap(({ name, canned }) => {
    if (!canned) return []
    const matchers = canned.answers.map(({ route }) => routeMatcher(route))
    const calls = new Set(services.flatMap((caller) => [...use.of(`${caller.name}->${name}`).routes]))
    const unanswered = [...calls].filter((call) => !matchers.some((matches) => matches(call))).map(shown)
    if (unanswered.length === 0) return []
    const what = say.unanswered(
      name,
      unanswered.slice(0, CALLS_SHOWN_MAX),
      Math.max(0, unanswered.length - CALLS_SHOWN_MAX),
    )
    return { service: name, what, remedy: say.addAnswer(name, unanswered[0]!) }
  })
}

/** Returns a hint for a link to an HTTPS service on which the name in its certificate can't match; else null. */
export function certificateHint(caller: Service, { at }: Service, { to, isByName }: ServiceCall): Message | null {
  if (!at?.isTls || at.host === '127.0.0.1' || isByName || caller.at) return null
  return say.wrongName(caller.name, to, originText(at))
}

/** A caller can send any text. */
const shown = (text: string): string => visible(withoutSecrets(text).slice(0, SHOWN_CHARS_MAX))
