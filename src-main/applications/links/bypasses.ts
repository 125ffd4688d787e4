/** Finds connections between services that pass no link, so that no fault on a link reaches them. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Service, ServiceCall } from '@shared/descriptions/description'
import { originOf, originText } from '@shared/descriptions/sections/origins'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { traitsOf } from '@shared/protocols/protocols'
import { platform } from '../../lab/platform'
import { endsHere } from '../../lab/platform/addresses'

const say = message.services.trial

/** Says how a service gets the address of its link. @param call absent = the description has no such link */
export function howToLink({ name, at }: Service, called: Service, call?: ServiceCall): Message {
  const to = called.name
  if (call?.isByName) return message.thirdParties.run.mayBypass([name], originText(originOf(called)!))
  if (call?.port) return say.useFixedPort(name, to, call.port)
  return at ? say.addFixedPort(name, to) : say.usePlaceholder(name, to)
}

/** A connection from one service to another that passes no link. */
export interface Bypass {
  link: string
  /** whether the description has this link */
  isDescribed: boolean
  what: Message
  remedy: Message
}

/**
 * Looks at the connections that are open now. It finds only those of which both ends are on this computer.
 *
 * @param started the pids of the nodes that the lab has started. For other services, those that listen count
 */
export async function findBypasses(
  contexts: readonly PlaceholderContext[],
  started: ReadonlyMap<string, readonly number[]>,
): Promise<Bypass[]> {
  const portsOf = ({ places }: PlaceholderContext): number[] =>
    places.flatMap(({ ports }) => Object.values(ports).map(({ own }) => own))
  const here = contexts.filter(({ service }) => isHere(service!))
  const callers = here.filter(({ service }) => !service!.part)
  const outside = await platform.listenersOn(callers.flatMap(({ service }) => service!.at?.port ?? []))
  const pidsOf = ({ service, places }: PlaceholderContext): number[] =>
    service!.at
      ? outside.flatMap(({ pid, port }) => (port === service!.at!.port ? [pid] : []))
      : places.flatMap(({ id }) => started.get(id) ?? [])
  const local = (await platform.socketsOf([...new Set(callers.flatMap(pidsOf))], 'tcp')).filter(endsHere)
  return callers.flatMap((caller) => {
    const service = caller.service!
    const own = new Set(pidsOf(caller))
    return here.flatMap((called) => {
      const to = called.service!.name
      const direct = local.find(({ pid, remotePort }) => own.has(pid) && portsOf(called).includes(remotePort))
      if (called === caller || !direct) return []
      const call = service.calls.find((one) => one.to === to)
      const what = say.bypass(service.name, to, direct.remotePort)
      const remedy = howToLink(service, called.service!, call)
      const { directOption } = traitsOf(called.service!.speaks)
      return {
        link: `${service.name}->${to}`,
        isDescribed: call !== undefined,
        what,
        remedy: directOption ? message.grammar.sentences([remedy, say.advertises(to, directOption)]) : remedy,
      }
    })
  })
}

const isHere = ({ at }: Service): boolean => at === null || /^(?:localhost|127\.[\d.]+|::1)$/.test(at.host)
