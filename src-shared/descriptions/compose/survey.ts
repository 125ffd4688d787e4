/**
 * A compose file doesn't say on which ports its services listen, which of them call each other, and which run once. A
 * survey finds that out by watching the project, and completes the description.
 */
import { z } from 'zod'
import { SPEAKS } from '../../protocols/protocols'
import { reachedFrom } from '../../services/service'
import { type Description, type Service, type ServiceCall, servicesAndSteps, type ServiceSurvey } from '../description'
import type { NamedClient, NamedRequest } from '../named/request'
import { MAIN_PORT } from '../sections/services'
import { withoutPlaceholders } from '../texts/names'

const port = z.int().min(1).max(65_535)

export const surveySchema = z.object({
  /** the `version` of the project that was watched */
  version: z.string(),
  /**
   * changes with the description's requests, variables, ports and commands, which decide what is seen; absent = a
   * request has failed, so the survey is current for no description
   */
  written: z.string().optional(),
  /** a hash for each set of settings and variables with which the project was watched, since they may enable links */
  configurations: z.array(z.string()).optional(),
  /** by our name of the service */
  services: z.record(
    z.string(),
    z.object({
      ports: z.array(port),
      mainPort: port.nullable(),
      speaks: z.enum(SPEAKS),
      isStep: z.boolean(),
      calls: z.array(z.string()),
      after: z.array(z.string()).optional(),
      page: z.string().nullable(),
    }) satisfies z.ZodType<ServiceSurvey>,
  ),
})

export type ProjectSurvey = z.infer<typeof surveySchema>
export type { ServiceSurvey }

/**
 * Returns a description with `compose` as a survey has found it. What the description says stays. A service that the
 * survey lacks has the ports of the compose file and only its written links, so the first survey starts from an empty one.
 */
export function withSurvey(description: Description, { services }: Pick<ProjectSurvey, 'services'>): Description {
  const surveyed = completed(description, ({ name, composed }) =>
    Object.hasOwn(services, name) ? services[name]! : { ...composed!.expected, speaks: 'tcp', calls: [], page: null },
  )
  return { ...surveyed, compose: { ...description.compose!, isSurveyed: Object.keys(services).length > 0 } }
}

/** Returns a description with all that a survey might find, so that a plan can be checked before the first one. */
export const withExpected = (description: Description): Description =>
  completed(description, ({ composed }) => composed!.expected, { mayCallWorkers: true })

/** Gives the containers the links of a plan. The stored survey may have gained others since the plan was read. */
export function withLinksOf(
  description: Description,
  planned: readonly { name: string; calls: string[] }[],
): Description {
  if (!description.compose) return description
  const services = description.services.map((service) => {
    const calls = planned.find(({ name }) => name === service.name)?.calls
    return calls ? withCalls(service, calls, description.services) : service
  })
  return { ...description, services }
}

function completed(
  description: Description,
  surveyOf: (service: Service) => ServiceSurvey,
  { mayCallWorkers = false } = {},
): Description {
  const shaped = servicesAndSteps(description).map((service) => withPorts(service, surveyOf(service)))
  const callable = shaped.filter(({ kind }) => kind !== 'step' && (kind !== 'worker' || mayCallWorkers))
  const linked = shaped.map((service) => withCalls(service, surveyOf(service).calls, callable))
  const all = inOrder(linked, (service) => surveyOf(service).after ?? [])
  const services = all.filter(({ kind }) => kind !== 'step')
  const pages = services.flatMap((service) => {
    const { page } = surveyOf(service)
    return page === null || service.kind === 'worker' ? [] : [pageRequest(service.name, page)]
  })
  return {
    ...description,
    services,
    steps: all.filter(({ kind }) => kind === 'step'),
    nodes: services.flatMap((service) => service.description.nodes),
    client: description.compose!.hasOwnRequests ? description.client : clientOf(pages),
  }
}

/** Decides the protocol of a service, and for a container also its kind and its ports. */
function withPorts(service: Service, found: ServiceSurvey): Service {
  const composed = service.composed!
  const { written, expected } = composed
  const speaks = written.speaks ?? found.speaks
  if (!composed.isContainer) return { ...service, speaks }
  const main = written.port ?? found.mainPort ?? (written.kind === 'server' ? expected.mainPort : null)
  const kind = written.kind ?? (found.isStep || expected.isStep ? 'step' : main === null ? 'worker' : 'server')
  const others = found.ports.filter((number) => number !== main).map((number) => [`${MAIN_PORT}${number}`, number])
  const ports: Record<string, number> = kind === 'server' ? { [MAIN_PORT]: main, ...Object.fromEntries(others) } : {}
  return {
    ...service,
    kind,
    speaks,
    composed: { ...composed, ports },
    description: { ...service.description, ports: kind === 'server' ? Object.keys(ports) : [MAIN_PORT] },
  }
}

/** A container calls what the description says and what it was found to call, each on all of its ports. */
function withCalls(service: Service, found: readonly string[], callable: readonly Service[]): Service {
  const { isContainer, written } = service.composed!
  if (!isContainer) return service
  const names = new Set([...written.calls.map(({ to }) => to), ...found])
  const calls = callable
    .filter(({ name }) => name !== service.name && names.has(name))
    .map(({ name }): ServiceCall => ({
      to: name,
      port: null,
      each: [],
      isByName: false,
    }))
  return { ...service, calls }
}

/** A service waits for those that it needs while it starts. Services that need each other start together. */
function inOrder(all: readonly Service[], neededBy: (service: Service) => string[]): Service[] {
  const services = all.map((one) => ({ name: one.name, calls: [...one.composed!.written.after, ...neededBy(one)] }))
  return all.map((service) => {
    const awaited = services.filter(
      (other) =>
        neededBy(service).includes(other.name) &&
        ![...reachedFrom({ services }, [other])].some(({ name }) => name === service.name),
    )
    return { ...service, after: [...new Set([...service.composed!.written.after, ...awaited.map(({ name }) => name)])] }
  })
}

function clientOf(requests: NamedRequest[]): Description['client'] {
  const common = { node: null, port: '' }
  if (requests.length === 0) return { kind: 'none', ...common }
  const plain = { lists: {}, program: null, isHttps: false, ca: null, isInsecure: false }
  return { kind: 'named', requests, ...common, ...plain } satisfies NamedClient
}

/** The request is named after its service. */
const pageRequest = (service: string, path: string): NamedRequest => ({
  name: service,
  to: service,
  isRead: true,
  isIdempotent: true,
  isSetup: false,
  weight: 1,
  after: [],
  http: { method: 'GET', path: withoutPlaceholders(path), headers: {}, basicAuth: null },
  body: null,
  ok: [[200, 299]],
  redirect: null,
  contains: [],
  has: [],
  keep: {},
  forget: [],
})
