/** The steps in which the trial of a compose project says what it has found, and what it has not seen. */
import { message } from '@shared/languages/message'
import { endsOf } from '@shared/run/figures/impact'
import type { Survey } from '@shared/system/compose/survey'
import {
  type Description,
  isContainer,
  type Service,
  type ServiceSurvey,
  servicesAndSteps,
} from '@shared/system/description'
import type { SeenLink } from '../containers/bridge/messages'
import type { DirectTraffic } from '../containers/sockets'
import type { GivenStep, SentTo } from './steps'
import type { ProjectWatch, Watched } from './watch'

const say = message.surveys

/** Returns what each container listens on when the project has started. */
export const portSteps = (watch: ProjectWatch, services: Survey['services']): GivenStep[] =>
  watch.all.flatMap((one) => socketSteps(one, services[one.service.name]!, watch.exposedBy(one)))

/** Names the nodes that run although they have exited. That is usual while a project starts, and a warning later. */
export const restartSteps = ({ all, upMs }: ProjectWatch): GivenStep[] =>
  all.flatMap(({ node, service, exits }): GivenStep[] => {
    const last = exits.at(-1)
    if (!last || node.state === 'down') return []
    const step = { step: 'restart', node: node.id, answer: say.start.restarted(exits.length, last.how) } as const
    return [
      last.atMs > upMs
        ? { ...step, warning: true }
        : { ...step, ok: true, remedy: say.start.startsLater(service.name) },
    ]
  })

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
export function linkSteps(findings: Findings): GivenStep[] {
  const { description, services, direct } = findings
  const found = servicesAndSteps(description).flatMap(({ name: from, calls: written }) =>
    services[from]!.calls.filter((to) => !written.some((call) => call.to === to)).map((to) =>
      linkStep(findings, from, to),
    ),
  )
  return [
    ...found,
    ...direct.map(({ what, remedy }): GivenStep => ({ step: 'links', answer: what, warning: true, remedy })),
  ]
}

function linkStep({ services, links, atStart }: Findings, from: string, to: string): GivenStep {
  const [now, before] = [useOf(links, from, to), useOf(atStart, from, to)]
  const step = { step: 'link', request: `${from}->${to}` } as const
  if (now.connections === 0) return { ...step, answer: say.links.seenEarlier, ok: true }
  // A step has ended before the requests, and a worker may wait for jobs on a connection on which it sends nothing.
  const isUsed = services[from]!.mainPort === null || now.connections > before.connections || now.bytes > before.bytes
  return isUsed
    ? { ...step, answer: say.links.used(now.connections, now.ports), ok: true }
    : { ...step, answer: say.links.onlyAtStart, warning: true, unused: true, remedy: say.links.addRequest }
}

type Use = Pick<SeenLink, 'connections' | 'bytes'> & { ports: number[] }

function useOf(links: readonly SeenLink[], from: string, to: string): Use {
  const own = links.filter((link) => link.from === from && link.to === to)
  const sum = (key: 'connections' | 'bytes'): number => own.reduce((all, link) => all + link[key], 0)
  return { connections: sum('connections'), bytes: sum('bytes'), ports: own.map(({ port }) => port) }
}

/** Warns of the links that `depends_on` suggests in vain, and of the services that have none. */
export function unseenSteps({ description, services, sent, direct }: Findings): GivenStep[] {
  const links = servicesAndSteps(description).flatMap(({ name, calls }) =>
    [...services[name]!.calls, ...calls.map(({ to }) => to)].map((to) => `${name}->${to}`),
  )
  links.push(...direct.map(({ link }) => link))
  const lasting = description.services.filter(({ name }) => !services[name]!.isStep)
  const isWorker = ({ name, kind, composed }: Service): boolean =>
    composed!.isContainer ? services[name]!.mainPort === null : kind === 'worker'
  const unconnected = lasting
    .filter(isContainer)
    .flatMap(({ name: from, after }) =>
      lasting
        .filter((to) => after.includes(to.name) && !isWorker(to) && !links.includes(`${from}->${to.name}`))
        .map(({ name: to }) => ({ from, to })),
    )
  const isAlone = (service: Service): boolean =>
    ![...sent, ...unconnected].some(({ to }) => to === service.name) &&
    !links.some((link) => endsOf(link)[isWorker(service) ? 0 : 1] === service.name)
  return [
    ...unconnected.map(({ from, to }) => unconnectedStep(from, to)),
    ...lasting.filter(isAlone).map((service) => aloneStep(service, isWorker(service))),
  ]
}

const unconnectedStep = (from: string, to: string): GivenStep => ({
  step: 'link',
  request: `${from}->${to}`,
  answer: say.links.notConnected(from, to),
  warning: true,
  remedy: say.links.ifItCalls(from, to),
})

const aloneStep = ({ name, description, composed }: Service, isWorker: boolean): GivenStep => ({
  step: 'link',
  node: description.nodes[0]!,
  answer: isWorker ? say.links.idle(name) : say.links.uncalled(name),
  warning: true,
  remedy: composed!.isContainer ? say.links.requestOrWithout(name, composed!.key!) : null,
})
