/**
 * Makes the services of a compose project those of a description. An entry of `services` adjusts the container of its
 * name, takes its place, or adds a service beside the containers.
 */
import { message } from '../../languages/message'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { replicaIds, REPLICAS_MAX } from '../../services/names'
import {
  type ComposeChoice,
  type Composed,
  type Description,
  forAll,
  isContainer,
  namedRequestsOf,
  type Service,
  servicesAndSteps,
} from '../description'
import { type KnownPart, knownPartsOf, partKnownAs } from '../known-parts'
import type { Parts } from '../sections/parts'
import { type ComposeSection, hasKind, serviceName, SERVICES_MAX } from '../sections/services'
import { withoutPlaceholders } from '../texts/names'
import { readChoice, valuesOfChoice } from './choice'
import type { Project, ProjectService } from './found'
import { obstaclesOf } from './obstacles'
import { imageName } from './project'
import { withExpected } from './survey'

const say = message.composed.read

/** Debuggers of Node, Java, Python, Go and PHP listen here, so these are never the main port of a service that has another. */
export const DEBUG_PORTS = [9229, 9230, 5005, 5678, 2345, 40_000, 9003]
const HTTP_PORT = 80
/** Each run begins with empty volumes, and a database may take minutes to fill its own. */
const READY_WITHIN_MS = 180_000

/** Reads `compose`. Returns null after reporting a problem. */
export function readProject(root: PlanMap, parts: Parts): DescribedProject | null {
  const { source } = root
  const written = readChoice(root)
  if (source.isBroken('compose')) return null
  const choice = valuesOfChoice(written)
  const found = parts.project?.(choice)
  if (!found || 'problem' in found) {
    source.error('compose', found?.problem ?? say.notHere, found?.suggestion, written.files[0]!.node)
    return null
  }
  const { files, services } = found.project
  const keys = services.map(({ key }) => key)
  const without = written.without.flatMap(({ value, path, node }) => {
    const key = keys.find((one) => one === value) ?? keys.find((name) => serviceName({ name }) === value)
    if (key === undefined) source.error(path, say.notInProject(value, keys), nearestWord(value, keys), node)
    return key ?? []
  })
  const started = services.filter(({ key, replicas }) => replicas > 0 && !without.includes(key))
  if (started.length === 0) source.error('compose', say.nothingStarts)
  if (started.length > SERVICES_MAX) source.error('compose', say.tooMany(started.length, SERVICES_MAX))
  if (source.isBroken('compose')) return null
  return new DescribedProject(root, { ...found.project, services: started }, { ...choice, files, without }, parts)
}

export class DescribedProject implements ComposeSection {
  readonly name: string
  readonly names: string[]
  /** by our names */
  private readonly services = new Map<string, ProjectService>()
  private readonly knownParts: KnownPart[]

  constructor(
    private readonly root: PlanMap,
    private readonly project: Project,
    private readonly choice: ComposeChoice,
    parts: Parts,
  ) {
    const settings = root.openMap('settings')?.keys ?? []
    for (const service of project.services) {
      const wanted = serviceName({ name: service.key })
      let name = wanted
      for (let number = 2; this.services.has(name) || settings.includes(name); number++) name = `${wanted}_${number}`
      this.services.set(name, service)
    }
    this.name = project.name
    this.names = [...this.services.keys()]
    this.knownParts = knownPartsOf(parts)
  }

  adopt(service: Service, map: PlanMap): Service {
    const own = this.services.get(service.name)
    const after = this.namesOf(own?.dependsOn.map(({ name }) => name) ?? [])
    if (own && !hasKind(map)) return { ...this.asContainer(service, own, map), after }
    const kind = own && this.isAwaited(own) && map.has('run') && !map.has('once') ? 'step' : service.kind
    const ports =
      kind === 'step' || kind === 'worker' ? {} : { [service.description.client.port]: this.portOf(service, map) }
    const speaks = map.has('run') && !map.has('speaks') ? null : service.speaks
    const composed: Composed = {
      key: own?.key ?? null,
      hostNames: own?.hostNames ?? [],
      isContainer: false,
      ports,
      changedVariables: [],
      secretVariables: [],
      named: [],
      written: {
        kind,
        port: null,
        speaks,
        calls: [],
        after: [],
      },
      expected: { ports: [], mainPort: null, speaks: speaks ?? 'http', isStep: false, calls: [], page: null },
    }
    return { ...service, kind, after, composed }
  }

  /**
   * Returns the servers to which users' requests may go, the likeliest first. The compose file can't rule one out: a proxy
   * depends on the application, but so does a dashboard.
   */
  entriesAmong(all: readonly Service[]): string[] {
    const needsOf = ({ name, after, calls }: Service): string[] => [
      ...after,
      ...calls.map(({ to }) => to),
      ...this.namesOf(this.services.get(name)?.named.map(({ key }) => key) ?? []),
    ]
    const isPublished = (service: Service): boolean => this.isPublished(service)
    const isOwn = (service: Service): boolean =>
      !this.isHelper(service) && !this.partLike(this.services.get(service.name))
    const hasPort = (service: Service): boolean => !isContainer(service) || service.composed!.expected.mainPort !== null
    const isUnneeded = ({ name }: Service): boolean =>
      !all.some((other) => hasPort(other) && !this.isHelper(other) && needsOf(other).includes(name))
    const hasNeeds = (service: Service): boolean => needsOf(service).length > 0
    const servers = all.filter(({ kind, composed }) => kind === 'server' && !composed!.expected.isStep)
    const isUncalled = ({ name }: Service): boolean => !servers.some(({ calls }) => calls.some(({ to }) => to === name))
    const rankOf = (service: Service): number => 2 * Number(isUnneeded(service)) + Number(hasNeeds(service))
    return [isOwn, isPublished, hasPort, isUncalled]
      .reduce((left, isLikely) => (left.some(isLikely) ? left.filter(isLikely) : left), servers)
      .toSorted((one, other) => rankOf(other) - rankOf(one))
      .map(({ name }) => name)
  }

  /** Notes what the links and the requests of a description have settled, and assumes the rest. */
  complete(description: Description): Description {
    const all = servicesAndSteps(description)
    const requests = namedRequestsOf(description)
    const [entry] = this.entriesAmong(all)
    const settled = (service: Service): Service => {
      const { name, speaks, calls, after } = service
      const isAsked = requests.some(({ to }) => to === name)
      const isNeeded = isAsked || all.some((other) => other.calls.some(({ to }) => to === name))
      const composed = isNeeded || service.description.ready.length > 0 ? this.asServer(service) : service.composed!
      const { written, expected } = composed
      const isForUsers = this.isPublished(service) && !this.isHelper(service)
      return {
        ...service,
        composed: {
          ...composed,
          written: { ...written, calls, after, speaks: isAsked || speaks !== 'tcp' ? speaks : written.speaks },
          expected: {
            ...expected,
            calls: isContainer(service) ? this.reachedBy(name, all) : [],
            page: name === entry || (isForUsers && expected.speaks === 'http') ? '/' : null,
          },
        },
      }
    }
    this.checkContainers(all)
    this.checkReach(all)
    return withExpected({
      ...description,
      services: description.services.map(settled),
      steps: description.steps.map(settled),
      compose: {
        ...this.choice,
        version: this.project.version,
        fingerprint: this.project.fingerprint,
        isSurveyed: false,
        hasOwnRequests: requests.length > 0,
      },
    })
  }

  private asContainer(service: Service, own: ProjectService, map: PlanMap): Service {
    const { name, description } = service
    const { source } = map
    const wanted = map.has('replicas') ? service.replicas : own.replicas
    if (wanted > REPLICAS_MAX) source.error('compose', say.tooManyReplicas(name, wanted, REPLICAS_MAX))
    const replicas = Math.min(wanted, REPLICAS_MAX)
    const changedVariables = Object.keys(description.env)
    const variables = Object.entries(own.variables).map(([key, value]) => [key, forAll(withoutPlaceholders(value))])
    const ports = [...new Set(own.ports.map(({ target }) => target))]
    const mainPort = service.port ?? this.mainPortAmong(ports, own)
    // Without `once` and `port`, the reader of services takes each one for a server.
    const lasting = map.has('once') && mainPort === null ? 'worker' : 'server'
    const isKindWritten = map.has('once') || map.has('port')
    const composed: Composed = {
      key: own.key,
      hostNames: own.hostNames,
      isContainer: true,
      ports: {},
      changedVariables,
      secretVariables: own.secretVariables.filter((variable) => !changedVariables.includes(variable)),
      named: this.namesOf(own.named.map(({ key }) => key)),
      written: {
        kind: !isKindWritten ? null : service.kind === 'server' ? lasting : service.kind,
        port: service.port,
        speaks: map.has('speaks') ? service.speaks : null,
        calls: [],
        after: [],
      },
      expected: {
        ports,
        mainPort,
        speaks: map.has('speaks') && service.speaks !== 'tcp' ? service.speaks : this.partLike(own) ? 'tcp' : 'http',
        isStep: this.isAwaited(own),
        calls: [],
        page: null,
      },
    }
    const env = { ...Object.fromEntries(variables), ...description.env }
    const nodes = replicaIds(name, replicas)
    const isLimited = map.has('readyWithin') || this.root.has('readyWithin')
    const readyWithinMs = isLimited ? description.readyWithinMs : READY_WITHIN_MS + own.startPeriodMs
    return { ...service, replicas, port: null, composed, description: { ...description, nodes, env, readyWithinMs } }
  }

  /** A container that the description calls or asks needs a port before the first survey. */
  private asServer({ name, composed: before }: Service): Composed {
    const composed = before!
    const { written, expected } = composed
    if (!composed.isContainer || (written.kind ?? 'server') !== 'server') return composed
    const mainPort = expected.mainPort ?? this.guessedPortOf(this.services.get(name)!)
    const path = `services.${name}`
    if (expected.isStep && written.kind === null) this.root.source.error(path, say.isStep(name))
    else if (mainPort === null)
      this.root.source.error(path, say.needsPort(name), `services: { ${name}: { port: 8080 } }`)
    return { ...composed, written: { ...written, kind: 'server' }, expected: { ...expected, mainPort } }
  }

  /** Returns the number at which containers reach a service that is no container. */
  private portOf({ name, port, at, description }: Service, map: PlanMap): number {
    const own = this.services.get(name)
    const declared = own?.ports.map(({ target }) => target) ?? []
    const ofContainer = own && (this.mainPortAmong(declared, own) ?? this.guessedPortOf(own))
    const number = ofContainer ?? port ?? at?.port ?? description.knownAs?.port ?? null
    if (own && number === null) map.source.warn(map.path, say.assumedPort(name, HTTP_PORT))
    return number ?? HTTP_PORT
  }

  private mainPortAmong(ports: readonly number[], own: ProjectService): number | null {
    const published = own.ports.flatMap(({ target, published: outer }) => (outer === null ? [] : target))
    const likely = [this.guessedPortOf(own), HTTP_PORT, ...published, ...ports]
    return (
      likely.find((port) => port !== null && ports.includes(port) && !DEBUG_PORTS.includes(port)) ?? ports[0] ?? null
    )
  }

  /** Returns the port that other services name, or the usual one of its image. */
  private guessedPortOf(own: ProjectService): number | null {
    const named = this.project.services.flatMap((other) => other.named.filter(({ key }) => key === own.key))
    return named.find(({ port }) => port !== null)?.port ?? this.partLike(own)?.port ?? null
  }

  /** Returns the part that has the same server as a container, such as `postgresql`. */
  private partLike(own: ProjectService | undefined): KnownPart | null {
    const partOf = (image: string | null = null) => partKnownAs(this.knownParts, 'images', imageName(image))
    return partOf(own?.image) ?? partOf(own?.base)
  }

  /** Whether the user reaches a service without the lab. */
  private isPublished({ name, canned, at, part }: Service): boolean {
    return this.services.get(name)?.isPublished ?? !(canned ?? at ?? part)
  }

  private isHelper({ name }: Service): boolean {
    return this.services.get(name)?.isHelper === true
  }

  private isAwaited({ key }: ProjectService): boolean {
    return this.project.services.some(({ dependsOn }) => dependsOn.some((one) => one.name === key && one.mustComplete))
  }

  /** A container can reach its neighbours, and all services that only the description has. */
  private reachedBy(name: string, all: readonly Service[]): string[] {
    const added = all.filter(({ composed }) => composed!.key === null).map((service) => service.name)
    return [...this.namesOf(this.services.get(name)!.neighbours), ...added]
  }

  private checkContainers(all: readonly Service[]): void {
    const containers = all.filter(isContainer).map(({ name }) => ({ name, ...this.services.get(name)! }))
    const keys = containers.map(({ key }) => key)
    for (const own of containers)
      for (const obstacle of obstaclesOf(own, own.demands, keys)) this.root.source.error('compose', obstacle)
  }

  /** Reports the services that containers can't reach through an ambassador. */
  private checkReach(all: readonly Service[]): void {
    const { source } = this.root
    for (const { name, canned, composed, description } of all) {
      const callers = all.filter(({ calls }) => calls.some(({ to }) => to === name))
      const path = `services.${name}`
      if (canned?.host && callers.length === 0) source.error(`${path}.host`, say.hostOfStandIn(canned.host.host, name))
      else if (canned?.host) source.warn(`${path}.host`, say.hostOfStandIn(canned.host.host, name))
      const namesItself = Object.values(description.values).some(({ kind }) => kind === 'callers')
      if (namesItself && (composed!.key !== null || callers.some(isContainer)))
        source.error(path, say.namesItself(name))
    }
  }

  /** Returns our names for these keys. Services that don't start have none. */
  private namesOf(keys: readonly string[]): string[] {
    return this.names.filter((name) => keys.includes(this.services.get(name)!.key))
  }
}
