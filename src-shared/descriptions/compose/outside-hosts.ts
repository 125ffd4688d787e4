/** Finds the hosts outside a compose project that it names, such as a real database in `.env`, and which are allowed. */
import { isFields } from '../../text'
import { normalHost } from '../host-names'
import { type Host, hostsIn, isLocal, parseHost, type WrittenHost } from '../texts/hosts'
import { hostNamesOf, networkKeysOf } from './networks'
import type { ResolvedProject, ResolvedService } from './resolved'

/** In `compose.allow`, this opens the networks of the lab's copy. */
export const ALL_HOSTS = 'all'

export interface OutsideHost extends WrittenHost {
  /** that of the service */
  key: string
  /** a variable, `command`, or the name of a config */
  place: string
}

/** An entry of `extra_hosts`. The address may be `host-gateway`. */
export interface ExtraHost {
  name: string
  address: string
}

export const isThisComputer = (name: string): boolean =>
  /^(?:(?:host|gateway)\.(?:docker|containers|lima|orb)\.internal|172\.17\.0\.1|host-gateway)$/.test(name)

/** Returns the names that lead to the services of a project, also to those that don't start. */
export const ownNamesOf = (project: ResolvedProject): Set<string> =>
  new Set(
    Object.keys(project.services)
      .flatMap((key) => [key, ...networkKeysOf(project, key).flatMap((network) => hostNamesOf(project, key, network))])
      .map(normalHost),
  )

/** A secret may name a host too, so the project isn't masked. @param keys of the services that run as containers */
export function outsideHostsOf(project: ResolvedProject, keys: readonly string[]): OutsideHost[] {
  const own = ownNamesOf(project)
  return keys.flatMap((key) =>
    hostTexts(project, key).flatMap(([place, text]) =>
      hostsIn(place, text).flatMap((host) => (own.has(host.name) || isLocal(host.name) ? [] : { ...host, key, place })),
    ),
  )
}

/** Returns the texts of a service that may name a host, each with its place. */
export function hostTexts(project: ResolvedProject, key: string): [place: string, text: string][] {
  const { environment, entrypoint, command, healthcheck, post_start, pre_stop, configs = [] } = project.services[key]!
  const hooks = [...(post_start ?? []), ...(pre_stop ?? [])].map((hook) => hook.command)
  const commands = [entrypoint, command, isFields(healthcheck) ? healthcheck['test'] : [], ...hooks]
  return [
    ...Object.entries(environment ?? {}).map(([name, text]): [string, string] => [name, text ?? '']),
    ['command', commands.flat().join(' ')],
    ...configs.map(({ source }): [string, string] => [source, project.configs?.[source]?.content ?? '']),
  ]
}

export function extraHostsOf({ extra_hosts: hosts = [] }: ResolvedService): ExtraHost[] {
  if (!Array.isArray(hosts))
    return Object.entries(hosts).flatMap(([name, all]) => [all].flat().map((address) => ({ name, address })))
  return hosts.map((entry) => {
    const at = entry.search(/[=:]/)
    return { name: entry.slice(0, at), address: entry.slice(at + 1) }
  })
}

/** Whether an entry of `extra_hosts` leads out of its container. */
export const leadsOutside = ({ address }: ExtraHost): boolean => !isLocal(address) && !isLocal(`[${address}]`)

/** Returns the hosts of `compose.allow`; null = all are allowed. */
export const allowedHosts = (allow: readonly string[] = []): Host[] | null =>
  allow.includes(ALL_HOSTS) ? null : allow.flatMap((text) => parseHost(text) ?? [])

/** A host without a port matches each of its ports. */
export const isAllowed = ({ name, port }: Host, allowed: readonly Host[] | null): boolean =>
  allowed?.some((one) => one.name === name && (one.port === null || port === null || one.port === port)) ?? true
