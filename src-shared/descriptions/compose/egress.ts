/**
 * Decides how the containers of the lab's copy get to the hosts that are allowed. Their networks are internal, so each such
 * host gets a relay: a container on these networks that passes connections on to it.
 */
import { normalHost } from '../host-names'
import { type Host, isAddress } from '../texts/hosts'
import { networkKeysOf } from './networks'
import { extraHostsOf, leadsOutside, ownNamesOf, hostTexts } from './outside-hosts'
import type { ResolvedProject, ResolvedService } from './resolved'

/** A host without a port is allowed on these, and on each number in the project's variables and commands. */
const LOW_PORTS = Array.from({ length: 9_999 }, (_, index) => index + 1)
/** memcached, RabbitMQ's API, CockroachDB, Sentinel, MongoDB and gRPC */
const HIGH_PORTS = [11_211, 15_672, 26_257, 26_379, 27_017, 50_051]

export interface RelayPlan {
  /** the name or address that containers use */
  name: string
  ports: number[]
  /** what the project says about resolving the name, in the form of the engine's API */
  lookup: { ExtraHosts: string[]; Dns: string[]; DnsSearch: string[] }
}

/** The addresses of a container of the lab, by the keys of the project's networks. */
export type Addresses = Record<string, string>

export interface EgressAddresses {
  /** the DNS server that gets the names which the engine doesn't know; null = the engine passes none on */
  resolver: Addresses | null
  /** by the allowed name or address */
  relays: Record<string, Addresses>
}

/** @param keys of the services that run as containers */
export function planRelays(project: ResolvedProject, keys: readonly string[], allowed: readonly Host[]): RelayPlan[] {
  const services = keys.map((key) => project.services[key]!)
  const written = keys
    .flatMap((key) => hostTexts(project, key).flatMap(([, text]) => text.match(/(?<!\w)[1-9]\d{4}(?!\w)/g) ?? []))
    .map(Number)
  const usual = [...LOW_PORTS, ...HIGH_PORTS, ...written.filter((port) => port < 2 ** 16)]
  const listOf = (key: string): string[] => [...new Set(services.flatMap((one) => (one[key] ?? []) as string[]))]
  const own = ownNamesOf(project)
  const outside = allowed.filter(({ name }) => !own.has(name))
  return [...Map.groupBy(outside, ({ name }) => name)].map(([name, hosts]) => {
    const extra = services.flatMap(extraHostsOf).find((one) => normalHost(one.name) === name && leadsOutside(one))
    return {
      name,
      ports: [...new Set(hosts.flatMap(({ port }) => port ?? usual))],
      lookup: {
        ExtraHosts: extra ? [`${name}:${extra.address}`] : [],
        Dns: listOf('dns'),
        DnsSearch: listOf('dns_search'),
      },
    }
  })
}

/** Returns the keys of a service's networks that lead outside without the lab. */
export const openNetworksOf = (project: ResolvedProject, key: string): string[] =>
  networkKeysOf(project, key).filter((network) => !project.networks?.[network]?.internal)

/**
 * Returns the project with each allowed name leading to its relay. Other entries of `extra_hosts` are left out, so that the
 * resolver sees their names. No route leads to an allowed address, so variables and commands get that of its relay.
 */
export function withEgress(project: ResolvedProject, { resolver, relays }: EgressAddresses): ResolvedProject {
  const services = Object.entries(project.services).map(([key, service]): [string, ResolvedService] => {
    const network = openNetworksOf(project, key).find((one) => (resolver ?? Object.values(relays)[0])?.[one])
    const reached = network === undefined ? [] : Object.entries(relays).map(([name, at]) => [name, at[network]!])
    const addresses = new Map(reached.flatMap(([name, at]) => (isAddress(name!) ? [[name!, at!] as const] : [])))
    const changed = { ...service }
    for (const field of ['environment', 'entrypoint', 'command', 'healthcheck', 'post_start', 'pre_stop'])
      if (field in service) changed[field] = withAddresses(service[field], addresses)
    if (service.network_mode === 'none' || service.network_mode?.startsWith('service:')) return [key, changed]
    const names = reached.filter(([name]) => !isAddress(name!))
    const kept = extraHostsOf(service).flatMap((extra) => {
      const address = leadsOutside(extra) ? addresses.get(extra.address) : extra.address
      return address === undefined ? [] : [[extra.name, address]]
    })
    const hosts = new Map([...names, ...kept] as [string, string][])
    changed.extra_hosts = [...hosts].map(([name, address]) => `${name}:${address}`)
    changed['dns'] = resolver && network !== undefined ? [resolver[network]] : undefined
    return [key, changed]
  })
  return { ...project, services: Object.fromEntries(services) }
}

/** Replaces these IPv4 addresses in all texts of a value. */
function withAddresses<T>(value: T, addresses: ReadonlyMap<string, string>): T {
  if (addresses.size === 0) return value
  const replaced = (text: string): string =>
    text.replaceAll(/(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\w)/g, (address) => addresses.get(address) ?? address)
  return JSON.parse(JSON.stringify(value), (_, inner: unknown) =>
    typeof inner === 'string' ? replaced(inner) : inner,
  ) as T
}
