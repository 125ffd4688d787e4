/**
 * Decides what the lab's containers get in place of the user's volumes and mounted paths. Whatever a container can write
 * to is a new volume or a copy. The lab's project and the trust question both follow this decision.
 */
import { nameOf, pathBelow, pathIn } from './paths'
import type { FileUse, ResolvedMount, ResolvedProject, ResolvedService } from './resolved'

/** What is at a path of the host. A socket, a pipe or a device is `special`; `unknown` is in a closed folder. */
export interface HostPath {
  /** without links */
  path: string
  kind: 'folder' | 'file' | 'special' | 'missing' | 'unknown'
}

export interface HostFiles {
  lookAt(path: string): HostPath
  /** whether a folder has a socket near its top */
  hasSocket(folder: string): boolean
  /** absolute paths that begin empty instead of as a copy */
  empty: readonly string[]
  /** Faultline's data folder, which is never copied */
  dataFolder: string
}

export type Mount = { written: ResolvedMount } &
  /** a tmpfs, an image, or a volume without a name: it belongs to one container */
  (
    | { kind: 'private' }
    /** a new, empty volume of the lab in place of the one with this key */
    | { kind: 'volume'; key: string }
    /** the user's external volume with this name, which no service can write to */
    | { kind: 'external'; name: string }
    /** `below` is relative to the copy's path, and `.` for all of it */
    | { kind: 'copy'; copy: Copy; below: string }
    /** the user's path itself: one that is only read, the engine's socket, or one that can't be copied */
    | { kind: 'host'; reason: 'read-only' | 'engine' | 'system' | 'special' }
  )

/** A path of the host that the lab copies into a volume, once for all services that mount it or a part of it. */
export interface Copy extends HostPath {
  /** relative paths that are copied without their content; `.` = the path itself */
  empty: string[]
  /** relative paths that services mount. They exist in the copy, also inside an empty folder, and a file keeps its content */
  mounted: string[]
}

export interface Mounts {
  /** by the key of a service */
  services: Record<string, Mount[]>
  copies: Copy[]
}

const SYSTEM_PATH = /^\/(?:|(?:var\/)?run|var\/lib\/docker(?:\/volumes)?|(?:proc|sys|dev(?!\/shm\/))(?:\/.*)?)$/
/** Servers put their sockets there when they start. Disks and shared folders are the exceptions. */
const OF_SERVERS = /^\/(?:var\/)?run\/(?!(?:media|mnt|desktop)\/)/
const ENGINE_SOCKET = /^(?:docker|podman)\.sock(?:\.raw)?$/

/** A mounted path that could be copied. */
interface Bind extends HostPath {
  written: ResolvedMount
  /** the paths below it that the service doesn't see, since it mounts something else there */
  hidden: string[]
}

/** @param keys of the services that run as containers */
export function planMounts(project: ResolvedProject, keys: readonly string[], host: HostFiles): Mounts {
  const own = keys.map((key) => project.services[key]!)
  const empty = host.empty.map((path) => host.lookAt(path).path)
  const replaced = replacedPaths(
    own.flatMap((service) => bindsOf(service, host)),
    empty,
    host,
  )
  const services = own.map((service) => withReplacedParts(service, replaced, host))
  const copied = services
    .flatMap((service) => bindsOf(service, host))
    .filter((bind) => replaced.some((path) => contains(path, bind.path)))
  const copies = copiesOf(copied, empty, host.lookAt(host.dataFolder).path)

  const mountOf = (written: ResolvedMount): Mount => {
    if (written.type !== 'bind') return volumeMount(written, project, services)
    const bind = copied.find((one) => one.written === written)
    if (!bind) return { written, kind: 'host', reason: whyNotCopied(written, host) ?? 'read-only' }
    const copy = copies.find(({ path }) => contains(path, bind.path))!
    return { written, kind: 'copy', copy, below: pathBelow(copy.path, bind.path)! }
  }
  return {
    services: Object.fromEntries(keys.map((key, i) => [key, (services[i]!.volumes ?? []).map(mountOf)])),
    copies,
  }
}

/** Whether a container of the project can control the engine, and with it all that the user has running. */
export const reachesEngine = ({ services }: Mounts): boolean =>
  Object.values(services).some((mounts) => mounts.some((mount) => mount.kind === 'host' && mount.reason === 'engine'))

/** Whether a copy is a whole volume. What may be a file is an entry of one. */
export const fillsVolume = ({ kind }: Copy): boolean => kind === 'folder' || kind === 'missing'

/** Returns where a config or a secret appears in its container. */
export const mountTarget = (kind: 'configs' | 'secrets', { source, target = source }: FileUse): string =>
  pathIn(kind === 'secrets' ? '/run/secrets' : '/', target)

function volumeMount(written: ResolvedMount, project: ResolvedProject, services: readonly ResolvedService[]): Mount {
  const { type, source: key } = written
  if (type !== 'volume' || !key) return { written, kind: 'private' }
  const { external, name = key } = project.volumes?.[key] ?? {}
  const isWritten = services.some(({ volumes = [] }) => volumes.some((one) => one.source === key && !one.read_only))
  return external && !isWritten ? { written, kind: 'external', name } : { written, kind: 'volume', key }
}

function whyNotCopied({ source }: ResolvedMount, host: HostFiles): 'engine' | 'system' | 'special' | null {
  const { path, kind } = host.lookAt(source!)
  // Docker Desktop has these paths in its virtual machine, whatever the host has there.
  if ([source!, path].some((one) => ENGINE_SOCKET.test(nameOf(one)))) return 'engine'
  if ([pathIn('/', source!), path].some((one) => SYSTEM_PATH.test(one))) return 'system'
  return kind === 'special' ? 'special' : null
}

function bindsOf(service: ResolvedService, host: HostFiles): Bind[] {
  const { volumes = [], tmpfs = [], configs = [], secrets = [] } = service
  const targets = [
    ...volumes.map(({ target }) => target),
    ...[tmpfs].flat().map((entry) => entry.split(':')[0]!),
    ...configs.map((config) => mountTarget('configs', config)),
    ...secrets.map((secret) => mountTarget('secrets', secret)),
  ].map((target) => pathIn('/', target))
  return volumes
    .filter((written) => written.type === 'bind' && whyNotCopied(written, host) === null)
    .map((written) => {
      const found = host.lookAt(written.source!)
      const nested = targets.flatMap((target) => pathBelow(pathIn('/', written.target), target) ?? [])
      const hidden = nested.filter((below) => below !== '.').map((below) => pathIn(found.path, below))
      return { ...found, written, hidden }
    })
}

/** The engine also changes a path that is only read: it creates it and its mount points, and relabels it for SELinux. */
const wouldChange = ({ written, kind, hidden }: Bind, host: HostFiles): boolean =>
  !written.read_only ||
  Boolean(written.bind?.selinux) ||
  kind === 'missing' ||
  hidden.some((path) => host.lookAt(path).kind === 'missing')

/** A socket works through a read-only mount, and leads to a server of the user. A copy has no sockets. */
const leadsToServer = ({ written, path, kind }: Bind, host: HostFiles): boolean =>
  kind !== 'file' && ([pathIn('/', written.source!), path].some((one) => OF_SERVERS.test(one)) || host.hasSocket(path))

/** Returns the outermost paths that no container may get as they are. */
function replacedPaths(binds: readonly Bind[], empty: readonly string[], host: HostFiles): string[] {
  const unsafe = binds.filter((bind) => wouldChange(bind, host) || leadsToServer(bind, host))
  const paths = outermost([...unsafe.map(({ path }) => path), ...empty])
  // Nothing can be mounted over a part that doesn't exist.
  const missing = paths.filter((path) => host.lookAt(path).kind === 'missing')
  const around = binds.map(({ path }) => path).filter((folder) => missing.some((path) => contains(folder, path)))
  return outermost([...paths, ...around])
}

/** A folder that is only read stays the user's, and the copies of its parts are mounted over it. */
function withReplacedParts(service: ResolvedService, replaced: readonly string[], host: HostFiles): ResolvedService {
  const parts = bindsOf(service, host).flatMap(({ path, written, hidden }) =>
    replaced.flatMap((source): ResolvedMount | [] => {
      const below = pathBelow(path, source)
      if (below === null || below === '.' || hidden.some((one) => contains(one, source))) return []
      return { type: 'bind', source, target: pathIn(written.target, below), read_only: true }
    }),
  )
  return { ...service, volumes: [...(service.volumes ?? []), ...parts] }
}

const outermost = (paths: readonly string[]): string[] =>
  [...new Set(paths)].filter((path) => !paths.some((other) => other !== path && contains(other, path)))

/** A path inside another one is part of that copy, so services share what they share without the lab. */
function copiesOf(binds: readonly Bind[], empty: readonly string[], dataFolder: string): Copy[] {
  const isSeen = (path: string): boolean =>
    binds.some((bind) => overlap(bind.path, path) && !bind.hidden.some((hidden) => contains(hidden, path)))
  const unseen = binds.flatMap(({ hidden }) => hidden).filter((path) => !isSeen(path))
  const mounted = binds.map(({ path }) => path)
  return outermost(mounted).map((path) => {
    const { kind } = binds.find((bind) => bind.path === path)!
    const inside = (paths: readonly string[]): string[] => [
      ...new Set(paths.flatMap((one) => pathBelow(path, one) ?? [])),
    ]
    const isEmpty = kind !== 'file' && empty.some((folder) => contains(folder, path))
    return { path, kind, empty: isEmpty ? ['.'] : inside([...empty, ...unseen, dataFolder]), mounted: inside(mounted) }
  })
}

export const contains = (folder: string, path: string): boolean => pathBelow(folder, path) !== null

/** Whether one path is the other, or is inside it. */
export const overlap = (one: string, other: string): boolean => contains(one, other) || contains(other, one)
