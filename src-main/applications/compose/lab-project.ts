/**
 * The lab's copy of a compose project in the engine: networks, volumes, and a created container for each node and step.
 * All of it is new and has the lab's label, so it can run beside the user's own.
 */
import { relative } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { contains, type Copy, type Mounts } from '@shared/descriptions/compose/mounts'
import { hostNamesOf, networkKeysOf } from '@shared/descriptions/compose/networks'
import type { Hook, ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import { changedVariablesOf } from '@shared/descriptions/compose/variables'
import { isContainer, type Service, servicesAndSteps } from '@shared/descriptions/description'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { z } from 'zod'
import { runCompose } from '../../lab/containers/compose'
import type { Engine } from '../../lab/containers/engine'
import { labelsOf } from '../../lab/containers/labels'
import type { Lab } from '../../lab/lab'
import { addressesOf } from './bridge/addresses'
import type { CopyUser } from './copier'
import { type CreatedVolume, makeCopies } from './copies'
import { Egress, type EgressListener } from './egress/egress'
import {
  generatedProject,
  KEEP_AWAY,
  type LabNode,
  NODE_LABEL,
  type Prepared,
  withCommonVariables,
  withOwnVariables,
  type OwnAmbassador,
} from './generated-project'
import type { HookTime } from './hooks'
import { baseImageOf } from './image-plan'
import { uidOf } from './image-users'
import { provideImages } from './images'
import { inlineFilesOf, variablesFor, writeInlineFiles } from './inline-files'
import { refuseNeighbours } from './neighbours'
import { planOwnAmbassadors } from './own-ambassadors'
import { replaceContainer, SHARED_NAMESPACES } from './replacement'
import { serverCommandOf } from './server-commands'
import { type Composing, inspectHostPath, mountsOf, type UserProject, userProjectOf } from './user-project'

const say = message.labProject

/** What the project and the image say about a container. */
export interface ContainerSpec {
  /** another service has it in `depends_on` with `service_healthy` */
  mustBeHealthy: boolean
  /** as the key `restart` has it. The engine never restarts a container of the lab */
  restart: string
  stopSignal: string
  stopGraceMs: number
  hooks: Record<HookTime, Hook[]>
  /** the TCP ports in the image's `EXPOSE` and in `expose` */
  imagePorts: number[]
  /** what may help if it doesn't start */
  startRemedy: Message | null
}

type Owner = Pick<Lab, 'id' | 'usesEngine'>

const STOP_GRACE_S = 10
/** Podman reports a stop signal by its number on Linux. */
const SIGNALS: Record<string, string> = {
  1: 'SIGHUP',
  2: 'SIGINT',
  3: 'SIGQUIT',
  9: 'SIGKILL',
  10: 'SIGUSR1',
  12: 'SIGUSR2',
  15: 'SIGTERM',
  28: 'SIGWINCH',
}
/** The version of the API from which a container can mount a part of a volume (Docker 26). */
const SUBPATHS_SINCE = '1.45'
const MTU = 'com.docker.network.driver.mtu'

const created = z.object({ Id: z.string() })
const mount = z.object({ VolumeOptions: z.object({ Subpath: z.string().nullish() }).nullish() })
const inspected = z.object({
  Id: z.string(),
  Name: z.string(),
  HostConfig: z.object({
    Mounts: z.array(mount).nullish(),
    NetworkMode: z.string().nullish(),
    IpcMode: z.string().nullish(),
    PidMode: z.string().nullish(),
  }),
  Config: z.object({
    Env: z.array(z.string()).nullish(),
    Labels: z.record(z.string(), z.string()),
    StopSignal: z.union([z.string(), z.number()]).nullish(),
    StopTimeout: z.number().nullish(),
    ExposedPorts: z.record(z.string(), z.unknown()).nullish(),
  }),
})

export class LabProject {
  readonly labels: Record<string, string>
  readonly egress: Egress
  /** none with Podman, which has no links */
  readonly ownAmbassadors: readonly OwnAmbassador[]
  private readonly name: string
  private readonly user: UserProject
  private readonly mounts: Mounts
  /** by their keys in the user's project */
  private readonly networks = new Map<string, { id: string; name: string }>()
  /** by node, as Compose has created them */
  private readonly containers = new Map<string, z.infer<typeof inspected>>()
  /** by node: the container that has replaced that one, and how it differs */
  private readonly replacements = new Map<string, { id: string; variables: Record<string, string>; owners: string }>()
  private writeFiles: (node: string) => Promise<void> = async () => undefined

  private constructor(
    private readonly lab: Owner,
    readonly engine: Engine,
    private readonly configured: Composing,
    private readonly nodes: readonly LabNode[],
    listener: EgressListener | undefined,
  ) {
    this.labels = labelsOf(lab.id)
    this.name = `faultline-${lab.id}`
    this.user = userProjectOf(configured)
    this.mounts = mountsOf(configured)
    this.ownAmbassadors = engine.name === 'Podman' ? [] : planOwnAmbassadors(this.user.project, this.services, nodes)
    const { name, labels } = this
    const user = { ...this.user, project: withCommonVariables(this.user.project, nodes) }
    const keyAt = (address: string): Promise<string | null> => this.keyAt(address)
    this.egress = new Egress({ engine, description: configured.description, user, name, labels, keyAt }, listener)
  }

  /**
   * Creates all of it, and starts none of its containers. The lab removes what exists when it closes.
   *
   * @param signal ends the copying. Compose is left to finish, so that nothing appears after the cleanup
   */
  static async create(
    { lab, outside, followsCommits = false }: { lab: Owner; outside?: EgressListener; followsCommits?: boolean },
    engine: Engine,
    configured: Composing,
    contexts: readonly PlaceholderContext[],
    signal?: AbortSignal,
  ): Promise<LabProject> {
    const nodes = contexts
      .filter(({ service }) => isContainer(service))
      .flatMap((context) =>
        context.places.map(({ id }) => ({
          id,
          key: context.service!.composed!.key!,
          variables: changedVariablesOf(context.service!, context, id),
        })),
      )
    const project = new LabProject(lab, engine, configured, nodes, outside)
    await project.create(followsCommits, signal).catch((error: unknown) => {
      project.egress.close()
      throw error
    })
    return project
  }

  /** Returns the id of the container of a node or a step. */
  containerOf(node: string): string {
    return this.replacements.get(node)?.id ?? this.containers.get(node)!.Id
  }

  /** Returns the name of that container, which stays when it is replaced. */
  nameOf(node: string): string {
    return this.containers.get(node)!.Name.replace(/^\//, '')
  }

  /**
   * Replaces the stopped container of a node if it has other variables than these, or shares a namespace with a container
   * that has been replaced.
   *
   * @param variables those that replace the project's
   * @returns the names of the variables that have changed
   */
  async renew(node: string, variables: Record<string, string>): Promise<string[]> {
    const { Config, HostConfig } = this.containers.get(node)!
    const planned = this.nodes.find(({ id }) => id === node)!.variables
    const before = this.replacements.get(node) ?? { variables: planned, owners: '' }
    const changed = Object.keys({ ...before.variables, ...variables }).filter(
      (name) => before.variables[name] !== variables[name],
    )
    const moved = SHARED_NAMESPACES.flatMap((mode) =>
      [...this.replacements]
        .filter(([owner]) => HostConfig[mode] === `container:${this.containers.get(owner)!.Id}`)
        .map(([, { id }]) => [mode, `container:${id}`] as const),
    )
    const owners = moved.join()
    if (changed.length === 0 && owners === before.owners) return []
    const own = Object.entries(variables).filter(([name, value]) => planned[name] !== value)
    const others = (Config.Env ?? []).filter((pair) => !own.some(([name]) => pair.split('=')[0] === name))
    const env = [...others, ...own.map((pair) => pair.join('='))]
    const change = { env, namespaces: Object.fromEntries(moved) }
    const id = await replaceContainer(this.engine, this.containerOf(node), change)
    this.replacements.set(node, { id, variables, owners })
    await this.writeFiles(node)
    return changed
  }

  /**
   * Returns the networks of a service, with the names that its ambassador takes there. A service that only the description
   * has is on all of them.
   */
  networksOf(service: string): { id: string; aliases: string[] }[] {
    const { key } = this.services.find(({ name }) => name === service)!.composed!
    const { project } = this.user
    if (key === null) return [...this.networks.values()].map(({ id }) => ({ id, aliases: [service] }))
    return networkKeysOf(project, key).map((network) => ({
      id: this.networks.get(network)!.id,
      aliases: hostNamesOf(project, key, network),
    }))
  }

  /** Returns the image that the user's project names for a node, and the one that it is built on, if there are any. */
  imagesOf(node: string): string[] {
    const written = this.writtenFor(node)
    return [written.image ?? [], baseImageOf(written) ?? []].flat()
  }

  specOf(node: string): ContainerSpec {
    const { StopSignal, StopTimeout, ExposedPorts } = this.containers.get(node)!.Config
    const { post_start = [], pre_stop = [] } = this.writtenFor(node)
    return {
      mustBeHealthy: this.nodes.some(
        ({ id }) => this.writtenFor(id).depends_on?.[this.keyOf(node)]?.condition === 'service_healthy',
      ),
      restart: restartOf(this.writtenFor(node)),
      startRemedy: this.remedyForCopies(node),
      stopSignal: SIGNALS[StopSignal ?? ''] ?? String(StopSignal || 'SIGTERM'),
      stopGraceMs: (StopTimeout ?? STOP_GRACE_S) * 1000,
      hooks: { post_start, pre_stop },
      imagePorts: Object.keys(ExposedPorts ?? {}).flatMap((port) =>
        /^\d+(?:\/tcp)?$/.test(port) ? parseInt(port) : [],
      ),
    }
  }

  private get services(): Service[] {
    return servicesAndSteps(this.configured.description)
  }

  private keyOf(node: string): string {
    return this.nodes.find(({ id }) => id === node)!.key
  }

  /** Returns the key of the service whose container has this address now; null = none has. */
  private keyAt(address: string): Promise<string | null> {
    const matches = this.nodes.map(async ({ id, key }) =>
      (await addressesOf(this.engine, this.containerOf(id))).includes(address) ? key : Promise.reject(new Error(id)),
    )
    return Promise.any(matches).catch(() => null)
  }

  private writtenFor(node: string): ResolvedService {
    return this.user.project.services[this.keyOf(node)]!
  }

  /** A copy of a database's folder may be torn. */
  private remedyForCopies(node: string): Message | null {
    const folders = this.mounts.services[this.keyOf(node)]!.flatMap((mount) => {
      if (mount.kind !== 'copy' || mount.written.read_only) return []
      const { path, kind } = inspectHostPath(mount.written.source!)
      const isEmpty = mount.copy.empty.some((empty) => contains(empty, mount.below))
      return kind !== 'folder' || isEmpty || this.isCode(path) ? [] : this.asWritten(path)
    })
    return folders.length === 0 ? null : say.mayBeTorn(node, folders)
  }

  private remedyForPart(path: string, copy: Copy): Message {
    const isWritten = Object.values(this.mounts.services)
      .flat()
      .some((mount) => mount.kind === 'copy' && mount.copy === copy && mount.below === '.' && !mount.written.read_only)
    const folder = this.asWritten(copy.path)
    return say.copyLess(
      this.isCode(path) ? say.emptyParts : say.beginEmpty(this.asWritten(path)),
      isWritten ? say.mountReadOnly(folder) : say.copiedThoughRead(folder),
    )
  }

  /** A folder with the project itself in it is taken for code. */
  private isCode(path: string): boolean {
    return contains(path, inspectHostPath(this.user.folder).path)
  }

  /** Returns a path as `compose.empty` would list it. */
  private asWritten(path: string): string {
    const below = relative(inspectHostPath(this.configured.home).path, path)
    return below.startsWith('../..') ? path : below.startsWith('..') ? below : `./${below}`
  }

  private async create(followsCommits: boolean, signal: AbortSignal | undefined): Promise<void> {
    const { engine, labels, mounts, nodes, user } = this
    await refuseNeighbours(engine, user, mounts)
    const { ids: images } = (await provideImages(this.configured, { signal }))!
    const inline = new Map(user.keys.map((key) => [key, inlineFilesOf(user.project, key)]))
    const variables = variablesFor([...inline.values()].flat(), user)
    this.lab.usesEngine(engine)
    const copies = await makeCopies(engine, mounts.copies, {
      labels,
      signal,
      createVolume: (name) => this.createVolume(name),
      written: (path) => this.asWritten(path),
      remedyFor: (path, copy) => this.remedyForPart(path, copy),
      findUsers: () => this.findUsers(images),
    })
    const prepared = { networks: await this.createNetworks(), volumes: await this.createVolumes() }
    signal?.throwIfAborted()
    if (nodes.length === 0) return
    const commands: Prepared['commands'] = {}
    for (const { key } of followsCommits ? nodes : [])
      commands[key] ??= await serverCommandOf(engine, images[key]!, user.project.services[key]!)
    await this.createContainers({ name: this.name, labels, images, commands, mounts, copies, ...prepared })
    await this.egress.ready()
    this.writeFiles = (id) => writeInlineFiles(engine, this.containerOf(id), inline.get(this.keyOf(id))!, variables)
    for (const { id } of nodes) await this.writeFiles(id)
  }

  /** Returns the users other than root whose containers mount each copy. */
  private async findUsers(images: Record<string, string>): Promise<Map<Copy, CopyUser[]>> {
    const users = new Map(this.mounts.copies.map((copy) => [copy, [] as CopyUser[]]))
    for (const [key, mounts] of Object.entries(this.mounts.services)) {
      const copied = mounts.filter((one) => one.kind === 'copy')
      if (copied.length === 0) continue
      const { user } = this.user.project.services[key]!
      const uid = await uidOf(this.engine, images[key]!, user, { ...KEEP_AWAY, ...this.labels })
      if (uid) for (const { copy, below } of copied) users.get(copy)!.push({ below, uid })
    }
    return users
  }

  /**
   * Mounts the parts of copies as subpaths, if that works. Compose refuses them before 2.26, and Podman may mount the
   * whole volume without a word. The containers are then created again, with binds into the engine's own folder.
   */
  private async createContainers(prepared: Omit<Prepared, 'usesSubpaths'>): Promise<void> {
    const project = await this.egress.open(prepared.networks)
    const [withSubpaths, withBinds] = [true, false].map((usesSubpaths) =>
      generatedProject(project, withOwnVariables(this.nodes), {
        ...prepared,
        usesSubpaths,
        ownAmbassadors: this.ownAmbassadors,
      }),
    ) as [ResolvedProject, ResolvedProject]
    const subpaths = countSubpaths(withSubpaths)
    if (subpaths > countSubpaths(withBinds) && this.engine.serves(SUBPATHS_SINCE)) {
      const isCreated = await this.createWithCompose(withSubpaths).then(
        () => true,
        (error: unknown) => (error instanceof FaultlineError ? false : Promise.reject(error)), // another cause recurs below
      )
      const mounts = [...this.containers.values()].flatMap(({ HostConfig }) => HostConfig.Mounts ?? [])
      if (isCreated && mounts.filter(({ VolumeOptions }) => VolumeOptions?.Subpath).length >= subpaths) return
      for (const { Id } of await this.listContainers())
        await this.engine.call('DELETE', `/containers/${Id}`, { query: { v: true } })
    }
    await this.createWithCompose(withBinds)
  }

  /** Each is a plain bridge with addresses that the engine chooses, also in place of an external one. Returns their names. */
  private async createNetworks(): Promise<Record<string, string>> {
    const { project } = this.user
    const keys = this.services.flatMap(({ composed }) =>
      composed!.key === null ? [] : networkKeysOf(project, composed!.key),
    )
    for (const key of new Set(keys)) {
      const { internal = false, driver_opts: { [MTU]: mtu } = {} } = project.networks?.[key] ?? {}
      const name = `${this.name}_${key}`
      const { isInternal, options } = this.egress.network
      const Options = { [MTU]: mtu, ...options }
      const body = { Name: name, Driver: 'bridge', Internal: internal || isInternal, Labels: this.labels, Options }
      const { Id } = await this.engine.call('POST', '/networks/create', { body, schema: created })
      this.networks.set(key, { id: Id, name })
    }
    return Object.fromEntries([...this.networks].map(([key, { name }]) => [key, name]))
  }

  /** Returns their names. Only a tmpfs keeps its options, since the others lead to a folder or a server of the user. */
  private async createVolumes(): Promise<Record<string, string>> {
    const mounts = Object.values(this.mounts.services).flat()
    const names: Record<string, string> = {}
    for (const key of new Set(mounts.flatMap((mount) => (mount.kind === 'volume' ? mount.key : [])))) {
      const { type, o = '' } = this.user.project.volumes?.[key]?.driver_opts ?? {}
      const options = type === 'tmpfs' ? { type, device: 'tmpfs', ...(o && { o }) } : {}
      names[key] = (await this.createVolume(`volume-${key}`, options)).Name
    }
    return names
  }

  private createVolume(name: string, options: object = {}): Promise<CreatedVolume> {
    const body = { Name: `${this.name}_${name}`, Labels: this.labels, DriverOpts: options }
    const schema = z.object({ Name: z.string(), Mountpoint: z.string() })
    return this.engine.call('POST', '/volumes/create', { body, schema })
  }

  private listContainers(): Promise<{ Id: string }[]> {
    const query = { all: true, filters: { label: [`com.docker.compose.project=${this.name}`] } }
    return this.engine.call('GET', '/containers/json', { query, schema: z.array(created) })
  }

  private async createWithCompose(generated: ResolvedProject): Promise<void> {
    await runCompose(this.engine, generated, ['create'], { outlastsCtrlC: true, folder: this.user.folder })
    for (const { Id } of await this.listContainers()) {
      const container = await this.engine.call('GET', `/containers/${Id}/json`, { schema: inspected })
      this.containers.set(container.Config.Labels[NODE_LABEL]!, container)
    }
  }
}

const countSubpaths = ({ services }: ResolvedProject): number =>
  Object.values(services).flatMap(({ volumes = [] }) => volumes.filter(({ volume }) => volume?.subpath)).length

/** `deploy.restart_policy` comes before `restart`, as in Compose. */
function restartOf({ restart = 'no', deploy }: ResolvedService): string {
  if (!deploy?.restart_policy) return restart
  const { condition = 'no', max_attempts = 0 } = deploy.restart_policy
  return { any: 'always', none: 'no', 'on-failure': `on-failure:${max_attempts}` }[condition] ?? condition
}
