/**
 * A compose project after it has been resolved: no variables, includes or short forms are left. `projectOf` reads what
 * `docker compose config --format json` prints, and `../../drafts/compose/resolve.ts` produces the same form.
 */
import { z } from 'zod'
import { parseDuration } from '../../yaml/units'
import { nameOf, pathIn } from './paths'
import type { Variables } from './interpolation'
import { sharedServiceKey } from './isolation'

/** Its services in the active profiles. Paths on this computer begin in the folder of its first file. */
export type ComposeProject = Container[]

export interface Container {
  name: string
  image: string | null
  build: Build | null
  /** null = that of the image */
  entrypoint: string[] | null
  command: string[] | null
  workingDir: string | null
  /** with the variables of `env_file` */
  environment: Variables
  /** its name, and the others by which containers reach it */
  hosts: string[]
  isOnHostNetwork: boolean
  /** TCP only, from `ports` and `expose` */
  ports: { target: number; published: number | null }[]
  dependsOn: { name: string; mustComplete: boolean }[]
  healthcheck: string[]
  /** the `start_period` of its health check */
  startPeriodMs: number
  replicas: number
  /** files and folders of this computer, from `volumes`, `configs` and `secrets` */
  mounts: Mount[]
  /** its keys that this model has no place for */
  otherKeys: string[]
}

export interface Build {
  context: string
  /** its path from the context, or its text */
  dockerfile: { path: string } | { text: string }
  target: string | null
  args: Variables
}

export interface Mount {
  source: string
  target: string
}

const text = z.union([z.string(), z.number()]).transform(String)
const listOf = <T extends z.ZodType>(item: T) =>
  z
    .array(item)
    .nullish()
    .transform((list) => list ?? [])
const mapOf = <T extends z.ZodType>(value: T) =>
  z
    .record(z.string(), value)
    .nullish()
    .transform((map) => map ?? ({} as Record<string, z.output<T>>))
/** A variable without a value is not set. */
const variables = mapOf(text.nullable()).transform(
  (all) => Object.fromEntries(Object.entries(all).filter(([, value]) => value !== null)) as Variables,
)
const maybe = text.nullish()
const grants = listOf(z.object({ source: text, target: maybe }))
const files = mapOf(z.object({ file: maybe }).nullable())

const keys = {
  image: maybe,
  build: z
    .object({ context: text, dockerfile: maybe, dockerfile_inline: maybe, target: maybe, args: variables })
    .nullish(),
  entrypoint: z.array(text).nullish(),
  command: z.array(text).nullish(),
  working_dir: maybe,
  environment: variables,
  container_name: maybe,
  hostname: maybe,
  networks: mapOf(z.object({ aliases: listOf(text) }).nullable()),
  network_mode: maybe,
  links: listOf(text),
  ports: listOf(z.object({ target: text, published: maybe, protocol: maybe })),
  expose: listOf(text),
  depends_on: mapOf(z.object({ condition: maybe }).nullable()),
  healthcheck: z.object({ test: listOf(text), start_period: maybe }).nullish(),
  deploy: z.object({ replicas: maybe }).nullish(),
  scale: maybe,
  volumes: listOf(z.object({ type: maybe, source: maybe, target: text })),
  configs: grants,
  secrets: grants,
}
const resolved = z.object({ services: mapOf(z.looseObject(keys)), configs: files, secrets: files })
type Resolved = z.output<typeof resolved>
type Service = Resolved['services'][string]

/** Returns the project, or the path of the first value that has no valid form, such as `services.web.ports`. */
export function projectOf(json: unknown): { project: ComposeProject } | { invalid: string } {
  const { data, error } = resolved.safeParse(json)
  if (error) return { invalid: error.issues[0]!.path.join('.') }
  const aliases = Map.groupBy(
    Object.values(data.services).flatMap(({ links }) => links.map((link) => link.split(':'))),
    ([name]) => name!,
  )
  return {
    project: Object.entries(data.services).map(([name, service]) =>
      containerOf(name, service, data, aliases.get(name)?.flat() ?? []),
    ),
  }
}

/** @param linkedAs the names that `links` of other services give it */
function containerOf(name: string, service: Service, whole: Resolved, linkedAs: readonly string[]): Container {
  const aliases = Object.values(service.networks).flatMap((network) => network?.aliases ?? [])
  const hosts = [name, service.container_name, service.hostname, ...aliases, ...linkedAs]
  const startPeriod = parseDuration(service.healthcheck?.start_period ?? '')
  return {
    name,
    image: service.image || null,
    build: buildOf(service),
    entrypoint: service.entrypoint ?? null,
    command: service.command ?? null,
    workingDir: service.working_dir || null,
    environment: service.environment,
    hosts: [...new Set(hosts)].filter((host): host is string => Boolean(host)),
    isOnHostNetwork: service.network_mode === 'host',
    ports: portsOf(service),
    dependsOn: dependenciesOf(service),
    healthcheck: service.healthcheck?.test ?? [],
    startPeriodMs: startPeriod.ok ? startPeriod.value : 0,
    replicas: numberIn(service.deploy?.replicas ?? service.scale) ?? 1,
    mounts: mountsOf(service, whole),
    otherKeys: Object.keys(service)
      .filter((key) => service[key] && !Object.hasOwn(keys, key) && !key.startsWith('x-'))
      .toSorted(),
  }
}

function buildOf({ build }: Service): Build | null {
  if (!build) return null
  return {
    context: pathIn('.', build.context),
    dockerfile: build.dockerfile_inline
      ? { text: build.dockerfile_inline }
      : { path: pathIn('.', build.dockerfile || 'Dockerfile') },
    target: build.target || null,
    args: build.args,
  }
}

function portsOf({ ports, expose }: Service): Container['ports'] {
  const exposed = expose.map((one) => ({ target: one, protocol: one.split('/')[1], published: null }))
  const all = [...ports, ...exposed].flatMap(({ target, published, protocol }) => {
    const number = numberIn(target)
    return number && (protocol ?? 'tcp') === 'tcp' ? { target: number, published: numberIn(published) || null } : []
  })
  return lastOfEach(all, ({ target, published }) => `${published}:${target}`)
}

function dependenciesOf({ depends_on, links, network_mode }: Service): Container['dependsOn'] {
  const shared = sharedServiceKey(network_mode ?? undefined) ?? []
  const names = new Set([...Object.keys(depends_on), ...links.map((link) => link.split(':')[0]!)].concat(shared))
  return [...names]
    .toSorted()
    .map((name) => ({ name, mustComplete: depends_on[name]?.condition === 'service_completed_successfully' }))
}

function mountsOf(service: Service, whole: Resolved): Mount[] {
  const granted = (kind: 'configs' | 'secrets', folder: string) =>
    service[kind].map(({ source, target }) => ({
      source: whole[kind][source]?.file,
      target: pathIn(folder, target ?? source),
    }))
  const volumes = service.volumes.map(({ type, source, target }) => ({
    source: type === 'bind' ? source : null,
    target: pathIn('/', target),
  }))
  const all = [...volumes, ...granted('configs', '/'), ...granted('secrets', '/run/secrets')]
  return lastOfEach(all, ({ target }) => target).flatMap(({ source, target }) =>
    source ? { source: pathIn('.', source), target } : [],
  )
}

/** Of a range, this is the first number. */
function numberIn(written: string | null | undefined): number | null {
  const number = Number.parseInt(written ?? '', 10)
  return Number.isNaN(number) ? null : number
}

const lastOfEach = <T>(items: readonly T[], keyOf: (item: T) => string): T[] => [
  ...new Map(items.map((item) => [keyOf(item), item])).values(),
]

/** Returns `redis` for `docker.io/library/redis:7`. */
export const imageName = (image: string | null): string => nameOf(image ?? '').split(/[:@]/)[0]!
