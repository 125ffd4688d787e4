/** Reads the services of a compose file. Faultline starts no containers, so it looks for the commands inside them. */
import { z } from 'zod'
import { message } from '../../languages/message'
import { jsonOf } from '../../text'
import { ACCOUNT } from '../sections/known-as'
import { commandFrom, joinWords } from './commands'
import { type KnownPart, partKnownAs } from './known-parts'
import { withoutSecretSettings } from './secrets'
import { type DraftService, draftService, type DraftSource } from './types'
import { pathIn, type Variables, variablesIn, withVariables } from './variables'

const say = message.drafts.doubts

/** All values are texts. A key in a form that this doesn't know counts as absent. */
const optional = <T extends z.ZodType>(schema: T) => schema.optional().catch(undefined)
const text = z.string()
const words = z.union([text, z.array(text)])
const port = z.union([text, z.object({ target: text, published: optional(text) })])
const envFile = z.union([text, z.object({ path: text }).transform(({ path }) => path)])
const container = z
  .object({
    image: optional(text),
    build: optional(z.union([text, z.object({ context: optional(text), dockerfile: optional(text) })])),
    entrypoint: optional(words),
    command: optional(words),
    environment: optional(z.union([z.array(text), z.record(text, text.nullable())])),
    env_file: optional(z.union([envFile, z.array(envFile)])),
    ports: optional(z.array(port)),
    expose: optional(z.array(text)),
    depends_on: optional(z.union([z.array(text), z.record(text, z.unknown()).transform(Object.keys)])),
    healthcheck: optional(z.object({ test: optional(words) })),
    deploy: optional(z.object({ replicas: optional(text) })),
    scale: optional(text),
    container_name: optional(text),
    hostname: optional(text),
    extends: z.unknown().optional(),
  })
  .catch({})
type Container = z.infer<typeof container>

export const composeFile = z.object({ services: z.record(text, container) })

export function servicesOfCompose(
  { services }: z.infer<typeof composeFile>,
  source: DraftSource,
  parts: readonly KnownPart[],
): DraftService[] {
  const known = variablesIn(source.read('.env'))
  const resolved = (written: string): string => withVariables(written, known)
  return Object.entries(services).map(([name, written]) => {
    const ports = (written.ports ?? []).map((one) =>
      typeof one === 'string' ? resolved(one).split(':').toReversed() : [one.target, resolved(one.published ?? '')],
    )
    const service = draftService(name, {
      is: { at: null },
      hosts: [name, written.container_name, written.hostname].filter((host) => host !== undefined),
      ports: numbersIn([...ports.map(([inner]) => inner), ...(written.expose ?? [])]),
      published: numbersIn(ports.map(([, outer]) => outer)),
      dependsOn: written.depends_on ?? [],
      doubts: written.extends === undefined ? [] : [say.extended],
    })
    const env = { ...envOfFiles(written, source, known), ...envOf(written, resolved) }
    const image = resolved(written.image ?? '')
    const part = written.build === undefined ? partKnownAs(parts, 'images', imageName(image)) : null
    if (part) return asPart(service, part, env, written)
    const isLanguage = /(?:^|\/)(?:node|python|golang|ruby|php)(?:[:@]|$)/.test(image) && written.command !== undefined
    return written.build !== undefined || isLanguage
      ? asProgram({ ...service, env }, written, source, resolved)
      : asRunning({ ...service, env }, image)
  })
}

/** Returns `redis` for `docker.io/library/redis:7`. */
const imageName = (image: string): string => image.split('/').at(-1)!.split(/[:@]/)[0]!

const numbersIn = (texts: readonly (string | undefined)[]): number[] =>
  texts.map((one) => Number.parseInt(one ?? '', 10)).filter((number) => number > 0)

function asPart(
  service: DraftService,
  part: KnownPart,
  env: Record<string, string>,
  { command }: Container,
): DraftService {
  const { use, port: usualPort } = part
  const account = ACCOUNT.map((key) => [key, part[key].map((name) => env[name]).find((value) => value !== undefined)])
  return {
    ...service,
    is: { use },
    ports: service.ports.concat(usualPort ?? []),
    more: Object.fromEntries(account.filter((pair): pair is [string, string] => /^[\w-]+$/.test(pair[1] ?? ''))),
    doubts: [...service.doubts, ...(command === undefined ? [] : [say.partOptions(use)])],
  }
}

function asRunning(service: DraftService, image: string): DraftService {
  const [published] = service.published
  const doubt = published === undefined ? say.unpublished(image) : say.container(image, service.name)
  return {
    ...service,
    is: { at: published === undefined ? null : `127.0.0.1:${published}` },
    doubts: [...service.doubts, doubt],
  }
}

function asProgram(
  service: DraftService,
  written: Container,
  source: DraftSource,
  resolved: (text: string) => string,
): DraftService {
  const { context = '.', dockerfile = 'Dockerfile' } =
    typeof written.build === 'string' ? { context: written.build } : (written.build ?? {})
  const image = written.build === undefined ? new Map() : instructionsOf(source.read(pathIn(context, dockerfile)))
  const own = (value: Container['command']): string | undefined =>
    value === undefined ? undefined : resolved(Array.isArray(value) ? joinWords(value) : value)
  const entry = own(written.entrypoint)
  const line = [entry ?? image.get('ENTRYPOINT'), own(written.command) ?? (entry ? undefined : image.get('CMD'))]
  const command = line.filter(Boolean).join(' ')
  const { run, env } = commandFrom(command)
  const check = [written.healthcheck?.test ?? []].flat().join(' ')
  const health = /(?:localhost|127\.0\.0\.1)(?::(\d+))?(\/[^\s"'|;]*)/.exec(resolved(check))
  const replicas = Number(resolved(written.deploy?.replicas ?? written.scale ?? '1'))
  const cwd = pathIn(source.folder, context)
  return {
    ...service,
    is: { run: command === '' ? null : run },
    ports: [...service.ports, ...numbersIn([image.get('EXPOSE'), health?.[1]])],
    env: { ...service.env, ...env },
    more: {
      ...(cwd !== '.' && { cwd }),
      ...(replicas > 1 && { replicas }),
      ...(health && { ready: `GET ${withoutSecretSettings(health[2]!, null)}` }),
    },
    doubts: [...service.doubts, command === '' ? say.noCommand : say.outsideContainer],
  }
}

/** Returns the last CMD, ENTRYPOINT and EXPOSE of a Dockerfile's last stage. */
function instructionsOf(dockerfile: string | null): Map<string, string> {
  const stage = (dockerfile ?? '')
    .replace(/\\\r?\n/g, ' ')
    .split(/^FROM /im)
    .at(-1)!
  return new Map(
    [...stage.matchAll(/^(CMD|ENTRYPOINT|EXPOSE)[ \t]+(.*)$/gim)].map(([, name, value]) => {
      const list = z.array(text).safeParse(jsonOf(value!))
      return [name!.toUpperCase(), list.success ? joinWords(list.data) : value!.trim()]
    }),
  )
}

const envOfFiles = ({ env_file = [] }: Container, source: DraftSource, known: Variables): Variables =>
  Object.fromEntries([env_file].flat().flatMap((file) => Object.entries(variablesIn(source.read(file), known))))

/** A name without a value takes it from outside. */
function envOf({ environment = [] }: Container, resolved: (text: string) => string): Record<string, string> {
  const pairs = Array.isArray(environment)
    ? environment.map((line) => /^([^=]*)(?:=(.*))?$/s.exec(line)!.slice(1) as [string, string | undefined])
    : Object.entries(environment)
  return Object.fromEntries(pairs.map(([name, value]) => [name, resolved(value ?? `\${${name}}`)]))
}
