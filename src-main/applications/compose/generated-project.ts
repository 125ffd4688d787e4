/**
 * Turns the user's project into the lab's, which has one service for each node. Of the user's keys it takes only those
 * that `isolation.ts` keeps, so a key that nobody has thought about never reaches the engine.
 */
import { join } from 'node:path'
import { keysThatAre, sharedServiceKey } from '@shared/descriptions/compose/isolation'
import { type Copy, type Mount, type Mounts, reachesEngine } from '@shared/descriptions/compose/mounts'
import { hostNamesOf, networkKeysOf } from '@shared/descriptions/compose/networks'
import { extraHostsOf } from '@shared/descriptions/compose/outside-hosts'
import type { FileUse, ResolvedMount, ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import type { ContainerCommand } from './server-commands'

export interface LabNode {
  id: string
  /** the key of the node's service in the user's project */
  key: string
  /** variables that replace those of the project */
  variables: Record<string, string>
}

/** An ambassador of a service that only one of its callers reaches. */
export interface OwnAmbassador {
  service: string
  /** the node that calls it */
  caller: string
  /** the container's only name on the networks */
  alias: string
  /** the names of the service that lead the caller to it */
  names: string[]
}

/** What the lab has prepared in the engine. */
export interface Prepared {
  /** the name of the lab's project */
  name: string
  labels: Record<string, string>
  /** ids by the key of a service */
  images: Record<string, string>
  /** by the key of a service: what replaces its own */
  commands?: Record<string, ContainerCommand>
  mounts: Mounts
  /** names by their keys in the user's project */
  networks: Record<string, string>
  volumes: Record<string, string>
  copies: ReadonlyMap<Copy, PlacedCopy>
  /** false = a part of a volume is bound from the volume's place on the engine's computer */
  usesSubpaths: boolean
  ownAmbassadors?: readonly OwnAmbassador[]
}

export interface PlacedCopy {
  volume: string
  /** where the volume is on the engine's computer */
  mountpoint: string
  /** the path of the copied folder or file in the volume; `.` = all of it */
  path: string
}

/** Its value is the id of a container's node. */
export const NODE_LABEL = 'dev.faultline.node'

/** Traefik and Watchtower act on every container of the engine that doesn't have these labels. */
export const KEEP_AWAY = { 'traefik.enable': 'false', 'com.centurylinklabs.watchtower.enable': 'false' }
/** Every engine has this driver, and can follow it. The user's may send the lines elsewhere. */
const LOGGING = { driver: 'json-file', options: { 'max-size': '50m', 'max-file': '2' } }

export function generatedProject(
  project: ResolvedProject,
  nodes: readonly LabNode[],
  prepared: Prepared,
): ResolvedProject {
  const services = nodes.map((node) => [serviceKeyOf(node), serviceOf(project, node, nodes, prepared)] as const)
  const volumes = services
    .flatMap(([, service]) => service.volumes!)
    .flatMap(({ type, source }) => (type === 'volume' && source ? source : []))
  return {
    name: prepared.name,
    services: Object.fromEntries(services),
    networks: existing(Object.values(prepared.networks)),
    volumes: existing(volumes),
    configs: fromFiles(project.configs),
    secrets: fromFiles(project.secrets),
  }
}

/** Returns the project with the variables that all nodes of a service have in common. */
export function withCommonVariables(project: ResolvedProject, nodes: readonly LabNode[]): ResolvedProject {
  const services = { ...project.services }
  for (const node of nodes) {
    const common = Object.entries(node.variables).filter(([name]) => isCommon(name, node, nodes))
    const own = services[node.key]!
    services[node.key] = { ...own, environment: { ...own.environment, ...Object.fromEntries(common) } }
  }
  return { ...project, services }
}

/** Returns the nodes with the rest of their variables. */
export const withOwnVariables = (nodes: readonly LabNode[]): LabNode[] =>
  nodes.map((node) => ({
    ...node,
    variables: Object.fromEntries(Object.entries(node.variables).filter(([name]) => !isCommon(name, node, nodes))),
  }))

const isCommon = (name: string, { key, variables }: LabNode, nodes: readonly LabNode[]): boolean =>
  nodes.every((other) => other.key !== key || other.variables[name] === variables[name])

/** The engine resolves this name to the container, so it must be one that no code dials. */
const serviceKeyOf = ({ id }: LabNode): string => `faultline-node-${id}`

const existing = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, { name, external: true }]))

/** Compose mounts these read-only. `inline-files.ts` writes the other ones. */
const fromFiles = (files: ResolvedProject['configs'] = {}) =>
  Object.fromEntries(Object.entries(files).filter(([, file]) => !isInline(file)))

export const isInline = (file: object | undefined): boolean =>
  file !== undefined && !('file' in file || 'external' in file)

function serviceOf(project: ResolvedProject, node: LabNode, nodes: readonly LabNode[], prepared: Prepared) {
  const own = project.services[node.key]!
  const renamed = (key: string): string => serviceKeyOf(nodes.find((other) => other.key === key)!)
  const shared = (['network_mode', 'ipc', 'pid'] as const).flatMap((mode) => {
    const owner = sharedServiceKey(own[mode])
    return owner === null ? [] : [[mode, `service:${renamed(owner)}`]]
  })
  const mounted = (kind: 'configs' | 'secrets'): FileUse[] =>
    (own[kind] ?? []).filter(({ source }) => !isInline(project[kind]?.[source]))
  const service: ResolvedService = {
    ...Object.fromEntries([...keysThatAre('kept', own), ...keysThatAre('asked', own), ...shared]),
    ...prepared.commands?.[node.key],
    image: prepared.images[node.key]!,
    pull_policy: 'never',
    // The engine would resolve a `hostname` to the container, past its ambassador.
    environment: { ...(own.hostname && { HOSTNAME: own.hostname }), ...own.environment, ...node.variables },
    labels: { ...userLabelsOf(own, prepared.mounts), ...prepared.labels, [NODE_LABEL]: node.id },
    logging: LOGGING,
    ...linksOf(node, prepared),
    volumes: prepared.mounts.services[node.key]!.map((mount) => volumeOf(mount, prepared)),
    volumes_from: (own.volumes_from ?? []).map((entry) => entry.replace(/^[^:]+/, renamed)),
    configs: mounted('configs'),
    secrets: mounted('secrets'),
    ...(own.deploy?.resources && { deploy: { resources: own.deploy.resources } }),
  }
  return service.network_mode ? service : { ...service, ...networkingOf(project, node.key, prepared) }
}

function linksOf({ id }: LabNode, { ownAmbassadors = [] }: Prepared): ResolvedService {
  const own = ownAmbassadors.filter(({ caller }) => caller === id)
  const links = own.flatMap(({ alias, names }) => names.map((name) => `${alias}:${name}`))
  return links.length > 0 ? { external_links: links } : {}
}

/**
 * A project with the engine's socket may need its labels, and `neighbours.ts` sees to it that it runs alone. Otherwise
 * only the user's running programs would read them.
 */
function userLabelsOf({ labels = {} }: ResolvedService, mounts: Mounts): Record<string, string> {
  if (!reachesEngine(mounts)) return KEEP_AWAY
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !name.startsWith('com.docker.compose.')))
}

/** A service's names belong to its ambassador. Inside the container they mean 0.0.0.0, so it can still bind to them. */
function networkingOf(project: ResolvedProject, key: string, prepared: Prepared): ResolvedService {
  const { networks } = project.services[key]!
  const keys = networkKeysOf(project, key)
  const extra = extraHostsOf(project.services[key]!)
  const written = extra.map(({ name, address }) => `${name}:${address}`)
  const taken = extra.map(({ name }) => name)
  const names = new Set(keys.flatMap((network) => hostNamesOf(project, key, network)))
  return {
    networks: Object.fromEntries(
      keys.map((network) => [prepared.networks[network]!, { priority: networks?.[network]?.priority ?? 0 }]),
    ),
    extra_hosts: [...written, ...[...names].filter((name) => !taken.includes(name)).map((name) => `${name}:0.0.0.0`)],
  }
}

function volumeOf(mount: Mount, { volumes, copies, usesSubpaths }: Prepared): ResolvedMount {
  const { written } = mount
  const { target, read_only = false } = written
  switch (mount.kind) {
    case 'private':
      return written
    case 'volume':
      return { ...written, source: volumes[mount.key]! }
    case 'external':
      // The engine fills an empty volume from the image, even a read-only one.
      return { ...written, source: mount.name, volume: { ...written.volume, nocopy: true } }
    case 'host': {
      const { selinux: _, ...bind } = written.bind ?? {}
      return { ...written, bind: { ...bind, create_host_path: false } }
    }
    case 'copy': {
      const { volume: source, mountpoint, path } = copies.get(mount.copy)!
      const subpath = join(path, mount.below)
      if (subpath === '.') return { type: 'volume', source, target, read_only, volume: { nocopy: true } }
      if (usesSubpaths) return { type: 'volume', source, target, read_only, volume: { nocopy: true, subpath } }
      return { type: 'bind', source: join(mountpoint, subpath), target, read_only, bind: { create_host_path: false } }
    }
  }
}
