/** Finds signs that the load reaches a real provider, because a client ignores the HTTPS proxy. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Service, ServiceCall } from '@shared/descriptions/description'
import { originOf, originText } from '@shared/descriptions/sections/origins'
import { endsHere } from '../../lab/platform/addresses'
import type { OpenSocket } from '../../lab/platform/platform'
import type { LinkUse } from '../../cluster/link-use'
import { noteOf } from './findings'

const say = message.thirdParties.run

/** A link to a stand-in that its caller reaches by name. */
export interface StandInLink {
  /** such as `web->pay` */
  link: string
  caller: Service
  standIn: Service
  call: ServiceCall
}

export function standInLinks(services: readonly Service[]): StandInLink[] {
  return services.flatMap((caller) =>
    caller.calls.flatMap((call) => {
      const standIn = services.find(({ name }) => name === call.to)!
      return call.isByName && standIn.canned ? { link: `${caller.name}->${call.to}`, caller, standIn, call } : []
    }),
  )
}

/** Whether a link is implied and another caller uses its stand-in. Few of the services that get such a link need it. */
export const isOptionalLink = (link: string, all: readonly StandInLink[], isUsed: (link: string) => boolean): boolean =>
  all.some(
    (one) =>
      one.link === link &&
      one.call.isImplied &&
      all.some((other) => other.standIn === one.standIn && isUsed(other.link)),
  )

/** Returns a warning for each stand-in with links that should have been used. */
export function unusedStandIns(all: readonly StandInLink[], use: LinkUse): Message[] {
  const isUsed = (link: string): boolean => use.isUsed(link)
  const unused = all.filter(({ link }) => !isUsed(link) && !isOptionalLink(link, all, isUsed))
  return [...new Set(unused.map(({ standIn }) => standIn))].map((standIn) => {
    const callers = unused.filter((one) => one.standIn === standIn).map(({ caller }) => caller.name)
    return noteOf({ what: say.notCalled(standIn.name, callers), remedy: say.mayBypass(callers, urlOf(standIn)) })
  })
}

/**
 * Returns why the run has to stop, if the caller of an unused link is connected to the port of the real host on another
 * computer; else null. A caller whose description sets NO_PROXY is meant to have such connections.
 *
 * @param sockets of the caller
 */
export function directConnection({ caller, standIn }: StandInLink, sockets: readonly OpenSocket[]): Message | null {
  if (Object.keys(caller.description.env).some((name) => name.toUpperCase() === 'NO_PROXY')) return null
  const found = sockets.find((socket) => socket.remotePort === originOf(standIn)!.port && !endsHere(socket))
  if (!found) return null
  return say.connectedDirectly(caller.name, `${found.remoteAddress}:${found.remotePort}`, urlOf(standIn))
}

const urlOf = (standIn: Service): string => originText(originOf(standIn)!)
