/** The steps in which the trial of a compose project says what it has found, and what it has not seen. */
import { message } from '@shared/languages/message'
import { endsOf } from '@shared/run/figures/impact'
import type { Survey } from '@shared/system/compose/survey'
import { type Description, isContainer, type ServiceSurvey, servicesAndSteps } from '@shared/system/description'
import type { SeenLink } from '../containers/bridge/messages'
import type { DirectTraffic } from '../containers/sockets'
import type { GivenStep, SentTo } from './steps'
import type { ProjectWatch, Watched } from './watch'

const say = message.surveys

/** Returns what each container listens on when the project has started. */
export const portSteps = (watch: ProjectWatch, services: Survey['services']): GivenStep[] =>
  watch.all.flatMap((one) =>
    one.isStep ? [] : [...restartSteps(one), ...socketSteps(one, services[one.service.name]!, watch.exposedBy(one))],
  )

const restartSteps = ({ node, service, exits }: Watched): GivenStep[] =>
  exits.length === 0
    ? []
    : [
        {
          step: 'restart',
          node: node.id,
          answer: say.start.restarted(exits.length, exits.at(-1)!.how),
          ok: true,
          remedy: say.start.startsLater(service.name),
        },
      ]

function socketSteps({ node, service, sockets }: Watched, found: ServiceSurvey, exposed: number[]): GivenStep[] {
  if (sockets === null) return []
  const { name, composed } = service
  const step = { step: 'ports', node: node.id } as const
  const [declared] = composed!.expected.ports
  const unreachable = sockets.loopbackPorts.filter((port) =>
    [...composed!.expected.ports, ...(found.mainPort === null ? exposed : [])].includes(port),
  )
  const steps: GivenStep[] = []
  if (unreachable.length > 0)
    steps.push({ ...step, answer: say.ports.loopback(unreachable), warning: true, remedy: say.ports.listenOnAll(name) })
  if (found.mainPort !== null) steps.push({ ...step, answer: say.ports.listens(found.ports), ok: true })
  else if (unreachable.length === 0)
    steps.push({
      ...step,
      answer: say.ports.worker,
      ok: true,
      remedy: declared ? say.ports.ifSlow(name, declared) : null,
    })
  if (sockets.udpPorts.length > 0)
    steps.push({ ...step, answer: say.ports.udp(sockets.udpPorts), warning: true, remedy: say.ports.udpIsLost(name) })
  return steps
}

export interface Findings {
  /** as the trial has started it: its links are those that are written */
  description: Description
  services: Survey['services']
  links: readonly SeenLink[]
  /** the links as they were before the first request */
  atStart: readonly SeenLink[]
  sent: readonly SentTo[]
  direct: readonly DirectTraffic[]
}

/** Returns the use of each link that watching has found, and the traffic that has passed none. */
export function linkSteps({ description, services, links, atStart, direct }: Findings): GivenStep[] {
  const found = servicesAndSteps(description).flatMap(({ name: from, calls: written }) => {
    const { calls, isStep } = services[from]!
    const unwritten = calls.filter((to) => !written.some((call) => call.to === to))
    return unwritten.map((to): GivenStep => {
      const [now, before] = [links, atStart].map((all) => useOf(all, from, to)) as [Use, Use]
      const step = { step: 'link', request: `${from}->${to}` } as const
      const isUsed = now.connections + now.bytes > before.connections + before.bytes
      if (isStep || isUsed)
        return { ...step, answer: now.connections > 0 ? say.links.used(now.connections, now.ports) : null, ok: true }
      if (now.connections === 0) return { ...step, answer: say.links.seenEarlier, ok: true }
      // A worker may wait for jobs on a connection on which it sends nothing.
      if (services[from]!.mainPort === null)
        return { ...step, answer: say.links.used(now.connections, now.ports), ok: true }
      return { ...step, answer: say.links.onlyAtStart, warning: true, unused: true, remedy: say.links.addRequest }
    })
  })
  return [
    ...found,
    ...direct.map(({ what, remedy }): GivenStep => ({ step: 'links', answer: what, warning: true, remedy })),
  ]
}

type Use = Pick<SeenLink, 'connections' | 'bytes'> & { ports: number[] }

function useOf(links: readonly SeenLink[], from: string, to: string): Use {
  const own = links.filter((link) => link.from === from && link.to === to)
  const sum = (key: 'connections' | 'bytes'): number => own.reduce((all, link) => all + link[key], 0)
  return { connections: sum('connections'), bytes: sum('bytes'), ports: own.map(({ port }) => port) }
}

/** Warns of the links that `depends_on` suggests in vain, and of the services that have none. */
export function unseenSteps({ description, services, sent, direct }: Findings): GivenStep[] {
  const all = servicesAndSteps(description)
  const links = [
    ...all.flatMap(({ name, calls }) =>
      [...services[name]!.calls, ...calls.map(({ to }) => to)].map((to) => `${name}->${to}`),
    ),
    ...direct.map(({ link }) => link),
  ]
  const step = { step: 'link', warning: true } as const
  const unconnected = description.services
    .filter(isContainer)
    .flatMap(({ name: from, after }) =>
      after
        .filter((to) => !services[from]!.isStep && services[to]!.mainPort !== null && !links.includes(`${from}->${to}`))
        .map((to) => ({ from, to })),
    )
  const alone = description.services.filter(({ name }) => {
    const isLinked = links.some((link) =>
      services[name]!.mainPort === null ? endsOf(link).includes(name) : link.endsWith(`->${name}`),
    )
    const isNamed = sent.some(({ to }) => to === name) || unconnected.some(({ to }) => to === name)
    return !services[name]!.isStep && !isLinked && !isNamed
  })
  return [
    ...unconnected.map(({ from, to }) => ({
      ...step,
      request: `${from}->${to}`,
      answer: say.links.notConnected(from, to),
      remedy: say.links.ifItCalls(from, to),
    })),
    ...alone.map((service) => ({
      ...step,
      node: service.description.nodes[0]!,
      answer: (isContainer(service) && services[service.name]!.mainPort === null ? say.links.idle : say.links.uncalled)(
        service.name,
      ),
      remedy: isContainer(service)
        ? say.links.requestOrWithout(service.name, service.composed!.key!)
        : say.links.addRequest,
    })),
  ]
}
