/** Finds what the lab can't run of a compose project, because it would pass no link or touch the user's own containers. */
import { z } from 'zod'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'

const say = message.composed.obstacles

/** Why a service can't be a container of the lab. It can be left out, or replaced by a local process. */
export type Obstacle = Message

/** These put a container on the computer's own network. */
const OUTER_DRIVERS = ['macvlan', 'ipvlan', 'host']

const names = z.array(z.string()).catch([])
const resolved = z.object({
  services: z
    .record(
      z.string(),
      z.object({
        network_mode: z.string().catch(''),
        pid: z.string().catch(''),
        ipc: z.string().catch(''),
        networks: z.record(z.string(), z.unknown()).catch({}),
        volumes_from: names,
        external_links: names,
        provider: z.object({ type: z.string() }).nullable().catch(null),
        models: z.unknown().optional(),
      }),
    )
    .catch({}),
  networks: z.record(z.string(), z.object({ driver: z.string() }).catch({ driver: '' })).catch({}),
})

/** @param json what `compose config` has printed @returns by the key of each service */
export function obstaclesIn(json: unknown): Map<string, Obstacle[]> {
  const { services, networks } = resolved.parse(json)
  return new Map(
    Object.entries(services).map(([key, service]) => {
      const shared = (['network_mode', 'pid', 'ipc', 'volumes_from'] as const).flatMap((setting) =>
        [service[setting]].flat().flatMap((value) => (value.startsWith('container:') ? `${setting}: ${value}` : [])),
      )
      const outer = Object.keys(service.networks).filter((name) => OUTER_DRIVERS.includes(networks[name]?.driver ?? ''))
      const obstacles = [
        ...(service.network_mode === 'host' ? [say.hostNetwork(key)] : []),
        ...shared.map((setting) => say.otherContainer(key, setting)),
        ...service.external_links.map((link) => say.otherContainer(key, `external_links: ${link}`)),
        ...outer.map((name) => say.outerNetwork(key, name, networks[name]!.driver)),
        ...(service.provider ? [say.provider(key, service.provider.type)] : []),
        ...(service.models ? [say.models(key)] : []),
      ]
      return [key, obstacles]
    }),
  )
}
