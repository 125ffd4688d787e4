/**
 * What the reader of a description gets to know of a compose project. Whoever reads the text hands it in, so that the
 * reader needs no files. It has no secrets, since it reaches the window.
 */
import type { Message } from '../../languages/text'
import type { ComposeChoice } from '../description'
import { isHelper } from './helpers'
import { hostNamesOf, networkKeysOf } from './networks'
import { type Demands, demandsOf } from './obstacles'
import { type Container, projectOf } from './project'
import type { ResolvedProject, ResolvedService } from './resolved'
import type { ProjectSecrets } from './secrets'

/** Finds a project. Null = it can't be looked up here. */
export type Projects = (source: ProjectSource) => FoundProject | null
export type ProjectSource = Omit<ComposeChoice, 'without'>
export type FoundProject = { project: Project } | { problem: Message; suggestion: string | null }

export interface Project {
  name: string
  /** those that were named, and the override file that Compose would add */
  files: string[]
  version: string
  fingerprint: string
  services: ProjectService[]
}

export interface ProjectService extends Pick<
  Container,
  'image' | 'ports' | 'dependsOn' | 'replicas' | 'startPeriodMs'
> {
  key: string
  /** the image on which its Dockerfile builds; null = it has none, or that can't be read */
  base: string | null
  /** also at a port that the engine chooses */
  isPublished: boolean
  /** those without a secret */
  variables: Record<string, string>
  secretVariables: string[]
  /** under which other containers reach it */
  hostNames: string[]
  /** keys of the services with which it has a network in common */
  neighbours: string[]
  /** the services whose host names are in its variables and commands, with the port after the name */
  named: { key: string; port: number | null }[]
  /** whether it is a known tool, such as Adminer, to which no requests of users go */
  isHelper: boolean
  demands: Demands
}

/** A host name, and the port after it. */
const HOST = /(?<![\w.-])([\w.-]+)(?::(\d{1,5})(?!\w))?/g

/** Returns the services of a project, or the path of the first value that has no valid form. */
export function servicesIn(
  resolved: ResolvedProject,
  secrets: ProjectSecrets,
  baseOf: (service: ResolvedService) => string | null = () => null,
): ProjectService[] | { invalid: string } {
  const read = projectOf(resolved)
  if ('invalid' in read) return read
  const { project } = read
  const keyOfHost = new Map(project.flatMap(({ name, hosts }) => hosts.map((host) => [host, name] as const)))
  const networks = new Map(project.map(({ name }) => [name, networkKeysOf(resolved, name)]))
  return project.map((container) => {
    const { name: key, image, ports, dependsOn, replicas, startPeriodMs, environment, entrypoint, command } = container
    const variables = Object.entries(environment)
    const secretVariables = variables.filter(([name, value]) => secrets.areIn(name, value)).map(([name]) => name)
    const texts = [...Object.values(environment), ...(entrypoint ?? []), ...(command ?? [])]
    const named = [...texts.join(' ').matchAll(HOST)].flatMap(([, host, port]) => {
      const other = keyOfHost.get(host!) ?? key
      return other === key ? [] : { key: other, port: port === undefined ? null : Number(port) }
    })
    const neighbours = project.filter(({ name }) => networks.get(name)!.some((one) => networks.get(key)!.includes(one)))
    const base = baseOf(resolved.services[key]!)
    return {
      key,
      base: base && secrets.shown(base),
      image: image && secrets.shown(image),
      ports,
      isPublished: resolved.services[key]!.ports?.some(({ protocol = 'tcp' }) => protocol === 'tcp') ?? false,
      dependsOn,
      replicas,
      startPeriodMs,
      variables: Object.fromEntries(variables.filter(([name]) => !secretVariables.includes(name))),
      secretVariables,
      hostNames: [...new Set(networks.get(key)!.flatMap((network) => hostNamesOf(resolved, key, network)))],
      neighbours: neighbours.map(({ name }) => name),
      named,
      isHelper: isHelper(container),
      demands: demandsOf(resolved.services[key]!),
    }
  })
}
