/** Says on which networks of a compose project a service is, and under which names the others reach it there. */
import { sharedServiceKey } from './isolation'
import type { ResolvedProject } from './resolved'

const DEFAULT_NETWORK = 'default'

/** Returns the keys of a service's networks. A service in another one's namespace is on that one's. */
export function networkKeysOf(project: ResolvedProject, key: string): string[] {
  const { network_mode: mode, networks = {} } = project.services[key] ?? {}
  const owner = sharedServiceKey(mode)
  if (owner !== null) return networkKeysOf(project, owner) // Compose has refused cycles
  if (mode === 'none') return []
  return Object.keys(networks).length > 0 ? Object.keys(networks) : [DEFAULT_NETWORK]
}

/** Returns the names that lead to a service on one of its networks, without the lab. */
export function hostNamesOf(project: ResolvedProject, key: string, network: string): string[] {
  const { network_mode, networks, container_name, hostname, domainname, deploy, scale } = project.services[key]!
  if (sharedServiceKey(network_mode) !== null) return []
  const numbered = Array.from({ length: deploy?.replicas ?? scale ?? 1 }, (_, i) => `${project.name}-${key}-${i + 1}`)
  const linked = Object.entries(project.services)
    .filter(([caller]) => networkKeysOf(project, caller).includes(network))
    .flatMap(([, { links = [] }]) => links.filter((link) => link.startsWith(`${key}:`)))
    .map((link) => link.slice(key.length + 1))
  const names = [
    key,
    ...(networks?.[network]?.aliases ?? []),
    ...(container_name ? [container_name] : numbered),
    ...(hostname ? [hostname] : []),
    ...(hostname && domainname ? [`${hostname}.${domainname}`] : []),
    ...linked,
  ]
  return [...new Set(names)]
}

/** Whether the DNS behind the engine may know a name, as it does `api.stripe.com`. Some domains are reserved for tests. */
export const mayResolveOutside = (name: string): boolean =>
  name.includes('.') && !/\.(?:example|invalid|test)\.?$/i.test(name)
