/** Concludes from what a trial has seen of a compose project what its services are, and which links they have. */
import type { ProjectSurvey } from '@shared/descriptions/compose/survey'
import type { Service, ServiceSurvey } from '@shared/descriptions/description'
import { type Speaks, traitsOf } from '@shared/protocols/protocols'
import type { SeenLink } from '../compose/bridge/messages'
import { FIRST_CHOSEN_PORT } from '../compose/sockets'
import type { Page } from './pages'

/** The usual port of gRPC lies among those that Linux chooses. */
const GRPC_PORT = 50_051

/** What the trial has seen of one service, with all its replicas. */
export interface ServiceObservations {
  service: Service
  listening: readonly number[]
  /** the ports that the service's image exposes */
  exposed: readonly number[]
  isStep: boolean
  /** the service's page, if it is part of the load */
  page: Page | null
  /** the steps that had ended before a start that worked, after one that had not */
  awaitedSteps: readonly string[]
}

/**
 * @param links all that were seen @param atStart those that were seen before the first request
 * @param earlier a survey of the same version of the project, whose links stay
 */
export function surveyServices(
  observed: readonly ServiceObservations[],
  { links, atStart }: { links: readonly SeenLink[]; atStart: readonly SeenLink[] },
  earlier: ProjectSurvey['services'],
): ProjectSurvey['services'] {
  const surveyed = observed.map((one): [string, ServiceSurvey] => {
    const { name } = one.service
    const before = Object.hasOwn(earlier, name) ? earlier[name] : undefined
    const incoming = links.filter(({ to }) => to === name)
    const calledIn = (some: readonly SeenLink[]): string[] =>
      some.flatMap(({ from, to }) => (from === name && to !== name ? to : []))
    const ports = one.isStep ? [] : lastingPorts(one, incoming, before)
    const mainPort = mainPortOf(one, ports, incoming)
    const page = one.page && (one.page.port === mainPort || !one.service.composed!.isContainer) ? one.page.path : null
    const survey: ServiceSurvey = {
      ports,
      mainPort,
      speaks: protocolAt(mainPort, incoming, one.page) ?? (incoming.length === 0 ? before?.speaks : null) ?? 'tcp',
      isStep: one.isStep,
      calls: united(before?.calls, calledIn(links)),
      after: united(before?.after, [...calledIn(atStart), ...one.awaitedSteps]),
      page,
    }
    return [name, survey]
  })
  return Object.fromEntries(surveyed)
}

/** Leaves out the ports that the system has chosen, as for a JVM's management: the next start has others. */
function lastingPorts(
  { service, listening, exposed }: ServiceObservations,
  incoming: SeenLink[],
  before?: ServiceSurvey,
): number[] {
  const { expected, written } = service.composed!
  const named = [written.port, ...expected.ports, ...exposed, ...(before?.ports ?? []), GRPC_PORT]
  return listening.filter(
    (port) => port < FIRST_CHOSEN_PORT || named.includes(port) || incoming.some((link) => link.port === port),
  )
}

/** The main port gets the requests, and a container is ready when that port accepts connections. */
function mainPortOf(
  { service, exposed, page }: ServiceObservations,
  ports: number[],
  incoming: SeenLink[],
): number | null {
  const { written, expected } = service.composed!
  // A gRPC client needs only one connection, so its port often ties with another one.
  const rankOf = ({ connections, protocol }: SeenLink): number =>
    2 * connections + Number(traitsOf(protocol).callsApplication)
  const called = incoming.toSorted((a, b) => rankOf(b) - rankOf(a)).map(({ port }) => port)
  const settled = written.kind === 'server' ? [written.port, expected.mainPort] : []
  const likely = [...settled, page?.port, ...called, expected.mainPort, ...expected.ports, ...exposed, ...ports]
  return likely.find((port) => typeof port === 'number' && ports.includes(port)) ?? null
}

/**
 * Returns the protocol of an application; null = none was seen, as with a store, whose connections the tap recognizes.
 * Only the main port counts, since the links to the others carry plain TCP.
 */
function protocolAt(mainPort: number | null, incoming: readonly SeenLink[], page: Page | null): Speaks | null {
  const isMain = ({ port }: { port: number }): boolean => mainPort === null || port === mainPort
  const links = incoming.filter(isMain)
  if ((page && isMain(page)) || links.some(({ isHttp }) => isHttp)) return 'http'
  return links.find(({ protocol }) => traitsOf(protocol).callsApplication)?.protocol ?? null
}

const united = (before: readonly string[] = [], now: readonly string[]): string[] =>
  [...new Set([...before, ...now])].toSorted()
