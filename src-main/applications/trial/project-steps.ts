/** The steps in which the trial of a compose project says what it has found, and what it has not seen. */
import { message } from '@shared/languages/message'
import { endsOf } from '@shared/vocabulary/links'
import { composeWithout } from '@shared/descriptions/compose/choice'
import type { ProjectSurvey } from '@shared/descriptions/compose/survey'
import {
  type Description,
  isContainer,
  type Service,
  type ServiceSurvey,
  servicesAndSteps,
} from '@shared/descriptions/description'
import type { SeenLink } from '../compose/bridge/messages'
import type { DirectTraffic } from '../compose/sockets'
import { missingPorts } from './activity'
import { isUsedByRequests } from './links'
import type { GivenStep, SentTo } from './steps'
import type { ProjectWatch, Watched } from './watch'

const say = message.surveys

/** Returns what each container listens on when the project has started. */
export const portSteps = (watch: ProjectWatch, services: ProjectSurvey['services']): GivenStep[] =>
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

export function socketSteps({ node, service, sockets }: Watched, found: ServiceSurvey, exposed: number[]): GivenStep[] {
  if (sockets === null) return []
  const { name, composed } = service
  const step = { step: 'ports', node: node.id } as const
  const missing = missingPorts(service, sockets)
  const unreachable = sockets.loopbackPorts.filter((port) =>
    [...composed!.expected.ports, ...(found.mainPort === null ? exposed : [])].includes(port),
  )
  const steps: GivenStep[] = []
  if (unreachable.length > 0)
    steps.push({ ...step, answer: say.ports.loopback(unreachable), warning: true, remedy: say.ports.listenOnAll(name) })
  if (found.mainPort !== null) steps.push({ ...step, answer: say.ports.listens(found.ports), ok: true })
  if (missing.length > 0) {
    const answer = say.ports.notOpened(missing, service.description.readyWithinMs)
    const remedy = found.mainPort === null ? say.ports.slowOrWorker(name) : say.ports.slowOrOther(name, found.mainPort)
    steps.push({ ...step, answer, warning: true, remedy })
  } else if (found.mainPort === null && unreachable.length === 0) {
    const remedy = composed!.written.kind === null ? say.ports.ifOnce(name) : null
    steps.push({ ...step, answer: say.ports.worker, ok: true, remedy })
  }
  if (sockets.udpPorts.length > 0)
    steps.push({ ...step, answer: say.ports.udp(sockets.udpPorts), warning: true, remedy: say.ports.udpIsLost(name) })
  return steps
}

export interface TrialFindings {
  /** as the trial has started it: its links are those that are written */
  description: Description
  services: ProjectSurvey['services']
  links: readonly SeenLink[]
  /** the links as they were before the first request */
  atStart: readonly SeenLink[]
  sent: readonly SentTo[]
  direct: readonly DirectTraffic[]
}

/** Returns the use of each link that watching has found, and the traffic that has passed none. */
export function linkSteps(findings: TrialFindings): GivenStep[] {
  const { description, services, direct } = findings
  const found = servicesAndSteps(description).flatMap(({ name: from, calls: written }) =>
    services[from]!.calls.filter((to) => !written.some((call) => call.to === to)).map((to) =>
      linkStep(findings, from, to),
    ),
  )
  return [
    ...found,
    ...replicaSteps(findings),
    ...direct.map(({ what, remedy }): GivenStep => ({ step: 'links', answer: what, warning: true, remedy })),
  ]
}

/** Names the services whose replicas a container reaches at one address. */
function replicaSteps({ description, services }: TrialFindings): GivenStep[] {
  const called = description.services.flatMap((one) => (isContainer(one) ? services[one.name]!.calls : []))
  const { oneAddress, ownServices } = message.containerLinks.replicas
  return description.services
    .filter(({ name, description: { nodes } }) => nodes.length > 1 && called.includes(name))
    .map(({ name }) => ({ step: 'links', node: name, answer: oneAddress(name), warning: true, remedy: ownServices }))
}

function linkStep({ services, links, atStart, sent }: TrialFindings, from: string, to: string): GivenStep {
  const [now, before] = [useOf(links, from, to), useOf(atStart, from, to)]
  const step = { step: 'link', request: `${from}->${to}` } as const
  if (now.connections === 0) return { ...step, answer: say.links.seenEarlier, ok: true }
  const routes = new Set([...now.calls.keys()].filter((route) => now.calls.get(route) !== before.calls.get(route)))
  // A step has ended before the requests, and a worker may wait for jobs on a connection on which it sends nothing.
  const isExcused = services[from]!.mainPort === null || sent.length === 0
  if (isExcused || isUsedByRequests({ routes, bytes: now.bytes - before.bytes }, sent))
    return { ...step, answer: say.links.used(now.connections, now.ports), ok: true }
  const answer = routes.size > 0 ? message.services.trial.onlyChecks : say.links.onlyAtStart
  return { ...step, answer, warning: true, unused: true, remedy: say.links.addRequest }
}

type Use = Pick<SeenLink, 'connections' | 'bytes'> & { ports: number[]; calls: Map<string, number> }

function useOf(links: readonly SeenLink[], from: string, to: string): Use {
  const own = links.filter((link) => link.from === from && link.to === to)
  const sum = (key: 'connections' | 'bytes'): number => own.reduce((all, link) => all + link[key], 0)
  const calls = new Map<string, number>()
  for (const [route, count] of own.flatMap((link) => Object.entries(link.calls)))
    calls.set(route, (calls.get(route) ?? 0) + count)
  return { connections: sum('connections'), bytes: sum('bytes'), ports: own.map(({ port }) => port), calls }
}

/** Names the links that `depends_on` suggests in vain, and the services that have none. */
export function unseenSteps({ description, services, sent, direct }: TrialFindings): GivenStep[] {
  if (sent.length === 0) return [] // another step has named that cause
  const links = servicesAndSteps(description).flatMap(({ name, calls }) =>
    [...services[name]!.calls, ...calls.map(({ to }) => to)].map((to) => `${name}->${to}`),
  )
  links.push(...direct.map(({ link }) => link))
  const lasting = description.services.filter(({ name }) => !services[name]!.isStep)
  const isWorker = ({ name, kind, composed }: Service): boolean =>
    composed!.isContainer ? services[name]!.mainPort === null : kind === 'worker'
  const unconnected = lasting
    .filter(isContainer)
    .flatMap(({ name: from, after, composed }) =>
      lasting
        .filter((to) => after.includes(to.name) && !isWorker(to) && !links.includes(`${from}->${to.name}`))
        .map(({ name: to }) => ({ from, to, isNamed: composed!.named.includes(to) })),
    )
  const isAlone = (service: Service): boolean =>
    ![...sent, ...unconnected.filter(({ isNamed }) => isNamed)].some(({ to }) => to === service.name) &&
    !links.some((link) => endsOf(link)[isWorker(service) ? 0 : 1] === service.name)
  return [
    ...unconnected.map(unconnectedStep),
    ...lasting.filter(isAlone).map((service) => aloneStep(description, service, isWorker(service))),
  ]
}

/** `depends_on` often only orders the start. A variable that names the other service suggests a call. */
const unconnectedStep = ({ from, to, isNamed }: { from: string; to: string; isNamed: boolean }): GivenStep => ({
  step: 'link',
  request: `${from}->${to}`,
  answer: say.links.notConnected(from, to),
  ok: !isNamed,
  warning: isNamed,
  remedy: say.links.ifItCalls(from, to),
})

function aloneStep(whole: Description, service: Service, isWorker: boolean): GivenStep {
  const { name, description } = service
  return {
    step: 'link',
    node: description.nodes[0]!,
    answer: isWorker ? say.links.idle(name) : say.links.uncalled(name),
    warning: true,
    remedy: isContainer(service) ? say.links.requestOrWithout(name, composeWithout(whole, service)) : null,
  }
}
