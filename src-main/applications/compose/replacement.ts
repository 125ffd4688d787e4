/**
 * Replaces a stopped container by one with other variables, since the engine can't change those of a container. As after
 * `docker compose up`, the new one has the same name, networks and volumes, and none of the other files that were written.
 *
 * Compose itself would mount the anonymous volumes by their names, and the engine would then never remove them.
 */
import { z } from 'zod'
import type { Engine } from '../../lab/containers/engine'
import { isRefusal } from './engine-watch'

/** These keys may name another container, whose namespace this one joins. */
export const SHARED_NAMESPACES = ['NetworkMode', 'IpcMode', 'PidMode'] as const

const texts = z.array(z.string()).nullish()
const endpoint = z.object({
  Aliases: texts,
  Links: texts,
  DriverOpts: z.record(z.string(), z.string()).nullish(),
  GwPriority: z.number().nullish(),
})
/** It keeps all keys of the two configurations, so that the engine gets them back. */
const inspected = z.object({
  Name: z.string(),
  Config: z.looseObject({}),
  HostConfig: z.looseObject({
    NetworkMode: z.string(),
    Binds: texts,
    Mounts: z.array(z.looseObject({ Type: z.string(), Source: z.string().nullish() })).nullish(),
  }),
  NetworkSettings: z.object({ Networks: z.record(z.string(), endpoint).nullish() }),
})

export interface ContainerChange {
  /** all of its variables, as `NAME=value` */
  env: readonly string[]
  /** the namespaces whose owners have been replaced, as `container:ID` */
  namespaces: Partial<Record<(typeof SHARED_NAMESPACES)[number], string>>
}

/** Returns the id of the new container, which has the labels of the old one. @throws EngineError */
export async function replaceContainer(engine: Engine, old: string, change: ContainerChange): Promise<string> {
  const path = `/containers/${old}`
  const { Name, Config, HostConfig, NetworkSettings } = await engine.call('GET', `${path}/json`, { schema: inspected })
  const name = Name.replace(/^\//, '')
  const isJoined = HostConfig.NetworkMode.startsWith('container:')
  const networks = Object.entries(NetworkSettings.Networks ?? {})
  const first = networks.find(([network]) => network === HostConfig.NetworkMode) ?? networks[0]
  const body = {
    ...Config,
    // The engine has filled these in, and refuses them in another container's network namespace.
    ...(isJoined && { Hostname: '', Domainname: '', ExposedPorts: null }),
    Env: change.env,
    HostConfig: {
      ...HostConfig,
      ...change.namespaces,
      VolumesFrom: [old],
      Mounts: HostConfig.Mounts?.filter(({ Type, Source }) => Type !== 'volume' || Source), // the others come from `old`
    },
    // Before version 1.44 of the API, a container is created with one network.
    NetworkingConfig: { EndpointsConfig: Object.fromEntries(first ? [first] : []) },
  }
  await engine.call('POST', `${path}/rename`, { query: { name: `${name}-${old}` } })
  const schema = z.object({ Id: z.string() })
  const { Id } = await engine.call('POST', '/containers/create', { query: { name }, body, schema })
  for (const [network, EndpointConfig] of networks.filter((one) => one !== first))
    await engine.call('POST', `/networks/${network}/connect`, { body: { Container: Id, EndpointConfig } })
  // Podman keeps a container whose namespace another one has joined. The lab removes it with the others.
  await engine.call('DELETE', path).catch((error: unknown) => (isRefusal(error) ? undefined : Promise.reject(error)))
  return Id
}
