/**
 * Services that callers reach by their own name over HTTPS, such as `https://api.provider.example`. The lab's HTTPS proxy
 * leads these calls into their links.
 */
import { message } from '../../languages/message'
import type { PlanMap } from '../../yaml/map'
import { type Address, forAll, isApplication, isContainer, type Service } from '../description'

const say = message.thirdParties.description

/** `${api.origin}` is the HTTPS address of `api` itself. */
export const ORIGIN = 'origin'

/** Returns `origin` if callers may be able to write it, before the service has been read. */
export const originFormsOf = (service: PlanMap): string[] => (service.has('at') || service.has('host') ? [ORIGIN] : [])

/** Returns the HTTPS address that a service has, or stands in for; null = it has none. */
export const originOf = ({ at, canned }: Service): Address | null => canned?.host ?? (at?.isTls ? at : null)

/** Writes an HTTPS address as a URL, without the usual port. */
export const originText = ({ host, port }: Address): string =>
  `https://${host.includes(':') ? `[${host}]` : host}${port === 443 ? '' : `:${port}`}`

/** Whether the lab starts a service with a command of the user, and so can give it the variables of the HTTPS proxy. */
export const takesVariables = (service: Service): boolean =>
  isApplication(service) && !isContainer(service) && !service.at && !service.canned

/**
 * Whether a service gets the lab's HTTPS proxy. Beside a stand-in, all do: one that lacks the link would otherwise reach
 * the real host.
 */
export const getsHttpsProxy = (service: Service, all: readonly Service[]): boolean =>
  takesVariables(service) && (service.calls.some(({ isByName }) => isByName) || all.some(({ canned }) => canned?.host))

/** Completes the links to services with an HTTPS address, and reports those that the proxy can't serve. */
export function linkOrigins(services: readonly Service[], maps: ReadonlyMap<string, PlanMap>): void {
  for (const called of services) {
    const [origin, map] = [originOf(called), maps.get(called.name)!]
    if (origin) called.description.offers[ORIGIN] = { kind: 'by-node', ...forAll(originText(origin)) }
    if (called.canned?.host) linkStandIn(called, services)
    const callers = services.filter(({ calls }) => calls.some(({ to, isByName }) => isByName && to === called.name))
    if (origin && (called.canned || callers.length > 0)) refuseTwin(called, originText(origin), services, map)
    for (const caller of callers) {
      const { path } = maps.get(caller.name)!
      if (caller.at) map.source.error(path, say.noProxy(caller.name), `\${${called.name}.url}`)
      else if (isContainer(caller))
        map.source.error(path, message.composed.read.noProxy(caller.name, called.name), `\${${called.name}.url}`)
      else if (!origin && !map.source.isBroken(map.path))
        map.source.error(path, say.noOrigin(called.name), `\${${called.name}.url}`)
    }
  }
}

/** The proxy finds a link by its host and port, so these have to belong to one service. */
function refuseTwin(called: Service, url: string, services: readonly Service[], map: PlanMap): void {
  const twin = services.find((other) => other !== called && originOf(other) && originText(originOf(other)!) === url)
  const key = called.canned ? 'host' : 'at'
  if (twin) map.source.error(map.at(key), say.hostTwice(url, twin.name), null, map.node(key))
}

/** If no service names a stand-in, any of them may have its host in the code. */
function linkStandIn(standIn: Service, services: readonly Service[]): void {
  if (services.some(({ calls }) => calls.some(({ to }) => to === standIn.name))) return
  for (const caller of services.filter(takesVariables))
    caller.calls.push({ to: standIn.name, port: null, each: [], isByName: true, isImplied: true })
}
