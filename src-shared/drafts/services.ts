/** Makes one system of the services that the readers have found: it links them, and says how each of them runs. */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { serviceName, SERVICES_MAX } from '../descriptions/sections/services'
import { withoutAssignments, withShell } from './commands'
import { type KnownPart, partOf } from '../descriptions/known-parts'
import { linkFrom, serviceAt } from './links'
import { portOptionsIn, portVariablesOf, useOwnPort } from './own-port'
import { entrance, looksLikeStep, looksLikeWorker, workersAmong } from './roles'
import { hidden } from '../descriptions/texts/found-secrets'
import type { DraftService } from './types'

const { doubts: say, leftOut } = message.drafts

/** Below the ports that Linux gives to outgoing connections. */
const FIRST_FIXED_PORT = 15_001

type Calls = ReadonlyMap<DraftService, ReadonlySet<DraftService>>

/**
 * Changes the services in place, and returns those of the description.
 * @param origins of the requests that the draft has
 */
export function connectServices(
  found: readonly DraftService[],
  parts: readonly KnownPart[],
  origins: readonly URL[],
): { services: DraftService[]; leftOut: Message[] } {
  const all = [...found]
  for (const service of found) readCommand(service, parts)
  const callers = found.filter(({ is }) => !('use' in is))
  const calls: Calls = new Map(callers.map((service) => [service, linkFrom(service, all, parts)]))
  const asked = origins.flatMap(({ hostname, port }) => serviceAt(all, hostname, Number(port || 80)) ?? [])
  const called = new Set([...asked, ...[...calls.values()].flatMap((callees) => [...callees])])
  for (const worker of workersAmong(all, called)) worker.more['port'] = 'none'

  const unused = unusedImages(all, calls, asked)
  const steps = all.filter((one) => isImage(one) && one.isStep)
  const databases = otherDatabases(all, called, parts)
  const services = all.filter((service) => ![unused, steps, databases].some((list) => list.includes(service)))
  for (const service of services) {
    const callees = [...(calls.get(service) ?? [])]
    const unlinked = dependenciesOf(service, services).filter((one) => listens(one) && !callees.includes(one))
    if ('at' in service.is) describeRunning(service, [...callees, ...unlinked], services)
    else if ('run' in service.is) describeProgram(service, unlinked, services)
    service.doubts.push(...dependenciesOf(service, steps).map(({ name }) => say.missingStep(name)))
  }
  keepPublishedPorts(services, calls, parts)
  keepPasswords(services, calls, parts)
  for (const service of services) if ('use' in service.is) service.env = {}
  return {
    services,
    leftOut: [
      ...naming(unused, leftOut.images),
      ...naming(steps, leftOut.steps),
      ...naming(databases, leftOut.databases),
      ...(services.length > SERVICES_MAX ? [leftOut.tooMany(services.length, SERVICES_MAX)] : []),
    ],
  }
}

const naming = (services: readonly DraftService[], sentence: (names: string[]) => Message): Message[] =>
  services.length > 0 ? [sentence(services.map(({ name }) => name))] : []

/** Moves the variables before a command into `env`, and finds the port that the command or a variable names. */
function readCommand(service: DraftService, parts: readonly KnownPart[]): void {
  const { is, env, ports } = service
  if (!service.isStep && looksLikeStep(service)) {
    service.isStep = true
    service.doubts.push(say.guessedStep)
  }
  if (!('run' in is)) return
  const { rest, assigned } = withoutAssignments(is.run ?? '', env)
  is.run &&= rest
  Object.assign(env, assigned)
  if (service.isStep) return
  const named = [...portOptionsIn(rest), ...(looksLikeWorker(service) ? [] : portVariablesOf(service))]
  const own = named.filter((port) => !parts.some((part) => part.port === port))
  service.port = named.find((port) => ports.includes(port)) ?? own[0] ?? null
  if (service.port !== null && !service.isIsolated) service.published.set(service.port, service.port)
}

const listens = ({ isStep, more }: DraftService): boolean => !isStep && more['port'] !== 'none'

const dependenciesOf = ({ dependsOn }: DraftService, services: readonly DraftService[]): DraftService[] =>
  services.filter(({ name }) => dependsOn.includes(name))

const isImage = ({ is, image }: DraftService): boolean => 'at' in is && image !== null

/**
 * Faultline can't start an image. So where it starts the application, an image that the application doesn't need would
 * only stop the run.
 */
function unusedImages(services: readonly DraftService[], calls: Calls, asked: readonly DraftService[]): DraftService[] {
  const programs = services.filter(({ is }) => 'run' in is)
  const needed = new Set(programs.some(listens) ? [...programs, ...asked] : services)
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const service of needed) {
    const reachable = dependenciesOf(service, services).filter(({ published }) => published.size > 0)
    if (!('use' in service.is)) for (const other of [...(calls.get(service) ?? []), ...reachable]) needed.add(other)
  }
  return services.filter((one) => isImage(one) && !one.isStep && !needed.has(one))
}

/** A project often offers several SQL databases to choose from. Once one is named, the others are not needed. */
function otherDatabases(
  services: readonly DraftService[],
  called: ReadonlySet<DraftService>,
  parts: readonly KnownPart[],
): DraftService[] {
  const databases = services.filter((one) => partOf(one, parts)?.seeds.some((ending) => ending.endsWith('sql')))
  if (!databases.some((one) => called.has(one))) return []
  const awaited = new Set(services.flatMap(({ is, dependsOn }) => ('run' in is ? dependsOn : [])))
  return databases.filter((one) => one.image !== null && !called.has(one) && !awaited.has(one.name))
}

/** @param unlinked what it depends on without having its address */
function describeProgram(service: DraftService, unlinked: readonly DraftService[], services: DraftService[]): void {
  const { is, env, more, doubts } = service
  if (listens(service)) useOwnPort(service)
  if (/^(?:\d+|\$\{port\})$/.test(env['PORT'] ?? '')) delete env['PORT'] // every server gets its own
  if ('run' in is) is.run &&= withShell(is.run)
  if (service.isStep) {
    more['once'] = true
    delete more['ready']
    delete more['replicas']
  }
  const steps = dependenciesOf(service, services).filter(({ isStep }) => isStep)
  if (steps.length > 0) more['after'] = steps.map(serviceName)
  doubts.push(...unlinked.map((one) => say.noAddress(serviceName(one))))
}

/**
 * A service that already runs can't be given addresses, so each of its links gets a fixed port. Its variables stay only
 * if it calls another service: they show what to start it with.
 */
function describeRunning(service: DraftService, called: readonly DraftService[], services: readonly DraftService[]) {
  const { image, published, port, doubts } = service
  if (image !== null) {
    const [outer] = [...published].find(([, own]) => port === null || own === port) ?? []
    service.is = { at: outer === undefined ? null : `127.0.0.1:${outer}` }
    doubts.push(outer === undefined ? say.unpublished(image) : say.container(image, service.name))
  }
  if (called.length === 0) service.env = {}
  const taken = new Set(services.flatMap((one) => [...one.published.keys(), ...Object.values(one.calls)]))
  let fixed = FIRST_FIXED_PORT
  for (const to of called) {
    while (taken.has(fixed)) fixed++
    taken.add(fixed)
    service.calls[serviceName(to)] = fixed
    doubts.push(say.fixedPort(serviceName(to), fixed))
  }
}

/**
 * An application beside the containers often has `localhost` and a published port in its own configuration. So its
 * link to a part that it isn't seen to call listens at that port.
 */
function keepPublishedPorts(services: readonly DraftService[], calls: Calls, parts: readonly KnownPart[]): void {
  const application = entrance(services.filter(({ is, isIsolated }) => 'run' in is && !isIsolated))
  if (!application) return
  for (const service of services.filter((one) => !calls.get(application)!.has(one))) {
    const [part, ports] = [partOf(service, parts), [...service.published]]
    const [outer] = ports.find(([, own]) => own === part?.port) ?? ports[0] ?? []
    const isOfOthers = services.some((other) => other.isIsolated && calls.get(other)?.has(service))
    if (!part || service.image === null || outer === undefined || isOfOthers) continue
    application.calls[serviceName(service)] = outer
    application.doubts.push(say.publishedPort(serviceName(service), outer))
  }
}

/** A caller that the draft doesn't give the password of a part has the container's one in its own configuration. */
function keepPasswords(services: readonly DraftService[], calls: Calls, parts: readonly KnownPart[]): void {
  for (const service of services) {
    const name = serviceName(service)
    const variable = partOf(service, parts)?.password.find((one) => service.env[one])
    const callers = services.filter((one) => calls.get(one)?.has(service) || Object.hasOwn(one.calls, name))
    const hasItsOwn = ({ is, env }: DraftService): boolean =>
      !JSON.stringify([is, env]).includes(`\${${name}.password}`)
    if (variable !== undefined && callers.some(hasItsOwn))
      service.more['password'] = hidden(variable, service.env[variable]!)
  }
}
