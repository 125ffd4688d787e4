/** Drafts services from a compose project. Faultline starts no containers, so it looks for the commands inside them. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { ACCOUNT } from '../../descriptions/sections/known-as'
import { isSecretName } from '../../descriptions/texts/secret-names'
import { shellLine, needsShell } from '../commands'
import { type KnownPart, partKnownAs } from '../../descriptions/known-parts'
import { isOutside, isRemote, pathBelow, pathIn } from '../../descriptions/compose/paths'
import { withoutSecretSettings } from '../../descriptions/texts/found-secrets'
import { type DraftService, draftService, type DraftSource, type DraftContent } from '../types'
import { asDescribed, describedVariables, expansionLimit } from '../../descriptions/compose/interpolation'
import { type ImageCommand, type Image, imageOf } from './dockerfile'
import { ContainerFiles, isInitScript } from './files'
import { loadProject } from './load'
import { type ComposeProject, type Container, imageName } from '../../descriptions/compose/project'

const { doubts: say, leftOut: omitted } = message.drafts

/** With a command, such an image runs the user's own code. */
const LANGUAGE =
  /^(?:node|bun|deno|python|pypy|golang|ruby|php|elixir|rust|openjdk|eclipse-temurin|amazoncorretto|maven|gradle)$/
const PROXY = /^(?:nginx|httpd|haproxy|traefik|caddy|envoy)$/
/** These keys don't change what a program does. */
const HARMLESS_KEY = /^(?:restart|profiles|labels|logging|tty|stdin_open|init|platform|pull_policy|develop|stop_\w+)$/
/** An init process only passes signals on. */
const INIT_PROCESS = /^(?:\S*\/)?(?:tini|dumb-init)(?: -\w)*(?: --)?(?: |$)/
const HEALTH_URL =
  /(?<=http:\/\/| )(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::(\d+)|:\$\{?PORT\}?)?(\/[^\s"'|;)$]*)(?![^\s"'|;)])/

/** Returns null if the file has no services. */
export function readCompose(source: DraftSource, parts: readonly KnownPart[]): DraftContent | null {
  const { project, cut, leftOut } = loadProject(source)
  if (project.length === 0 && leftOut.length === 0) return null
  const count = expansionLimit(source.name)
  const builds = new Map(project.flatMap(({ image, build }) => (image && build ? [[image, build]] : [])))
  const steps = new Set(
    project.flatMap(({ dependsOn }) => dependsOn.flatMap((one) => (one.mustComplete ? one.name : []))),
  )
  const started = project.filter(({ replicas }) => replicas > 0)
  const services = started.map((written) => {
    const container = { ...written, build: written.build ?? builds.get(written.image ?? '') ?? null }
    const image = imageBuiltFor(container, source, count)
    const inside = { container, image, files: new ContainerFiles(container, image, source), source }
    const service = serviceOf(inside, steps.has(container.name))
    const part = service.isStep ? null : partFor(inside, project, parts)
    const { is, env, more, doubts } = asProgram(service, inside)
    if (part || !isProgram(inside)) {
      const { cwd: _, ...anywhere } = more // the user's command doesn't come from the folder of this image
      return { ...(part ? asPart(service, part, inside) : service), outside: { env, more: anywhere, doubts } }
    }
    const ofCommand = [
      is.run === null ? say.nameCommand(container.name) : say.outsideContainer,
      ...(cut.includes(container.name) ? [say.cutCommand] : []),
    ]
    return { ...service, is, env, more, doubts: [...ofCommand, ...doubts], outside: { env, more, doubts } }
  })
  const idle = project.filter(({ replicas }) => replicas <= 0).map(({ name }) => name)
  if (idle.length > 0) leftOut.push(omitted.noReplicas(idle))
  const ignored = started.flatMap(({ otherKeys }, index) => ('at' in services[index]!.is ? [] : otherKeys))
  const keys = [...new Set(ignored)].filter((key) => !HARMLESS_KEY.test(key))
  return { services, requests: [], leftOut: [...leftOut, ...(keys.length > 0 ? [omitted.keys(keys)] : [])] }
}

/** What is known about the inside of a container. */
interface Inside {
  container: Container
  /** null = it isn't built here, or its Dockerfile can't be read */
  image: Image | null
  files: ContainerFiles
  source: DraftSource
}

function imageBuiltFor({ build }: Container, source: DraftSource, count: (chars: number) => void): Image | null {
  if (!build || isRemote(build.context)) return null
  const { context, dockerfile } = build
  const text = 'text' in dockerfile ? dockerfile.text : source.read(pathIn(context, dockerfile.path))
  count(text?.length ?? 0)
  return text === null ? null : imageOf(text, build, count)
}

/** Returns a service that already runs, with all that holds however it runs. */
function serviceOf({ container, image }: Inside, isStep: boolean): DraftService {
  const { name, hosts, ports, isOnHostNetwork } = container
  const [, healthPort, path] = HEALTH_URL.exec(container.healthcheck.join(' ')) ?? []
  const own = [
    ...ports.map(({ target }) => target),
    ...(image?.ports ?? []),
    ...(healthPort ? [Number(healthPort)] : []),
  ]
  const published = isOnHostNetwork
    ? own.map((port) => [port, port] as const)
    : ports.flatMap(({ target, published: outer }) => (outer === null ? [] : [[outer, target] as const]))
  const isMainPort = healthPort === undefined || Number(healthPort) === own[0]
  return draftService(name, {
    is: { at: null },
    image: asDescribed(container.image ?? name),
    isStep,
    hosts,
    isIsolated: !isOnHostNetwork,
    ports: own,
    hasOwnPort: ports.length > 0,
    published: new Map(published),
    dependsOn: container.dependsOn.map((one) => one.name),
    env: describedVariables(container.environment),
    more: path !== undefined && isMainPort ? { ready: `GET ${withoutSecretSettings(asDescribed(path), null)}` } : {},
  })
}

/** Whether it runs the user's own code. A proxy is often built only to add its configuration. */
function isProgram(inside: Inside): boolean {
  const { container, image } = inside
  if (container.build === null) return LANGUAGE.test(imageName(container.image)) && commandLineOf(inside) !== ''
  return !PROXY.test(imageName(image?.base ?? null))
}

/** A container with a command that depends on another of its image is a client, such as one that creates topics. */
function partFor({ container, image }: Inside, project: ComposeProject, parts: readonly KnownPart[]): KnownPart | null {
  const name = imageName(container.build ? (image?.base ?? null) : container.image)
  const isClient =
    (container.command ?? container.entrypoint) !== null &&
    container.ports.length === 0 &&
    container.dependsOn.some((one) => project.find((other) => other.name === one.name)?.image === container.image)
  return isClient ? null : partKnownAs(parts, 'images', name)
}

function asPart(found: DraftService, part: KnownPart, { container, image, files, source }: Inside): DraftService {
  const env = describedVariables({ ...image?.env, ...container.environment })
  const service: DraftService = { ...found, is: { use: part.use }, env, more: {} }
  const unfit = new Set<string>()
  for (const key of ACCOUNT) {
    const name = part[key].find((one) => env[one])
    if (name === undefined) continue
    if (/^[A-Za-z_][\w-]{0,59}$/.test(env[name]!)) service.more[key] = env[name]!
    else unfit.add(name)
  }
  const scripts = files.initScripts().map((path) => pathIn(source.folder, path))
  const seed = scripts.filter((path) => part.seeds.some((ending) => path.replace(/\.gz$/, '').endsWith(ending)))
  if (seed.length > 0) service.more['seed'] = seed.length === 1 ? seed[0]! : seed
  const unread = scripts.filter((path) => !seed.includes(path))
  const ofAccount = [...part.user, ...part.database]
  const ignored = [
    ...(container.command === null ? [] : ['command']),
    ...unfit,
    ...Object.keys(env).filter((name) => !ofAccount.includes(name) && !isSecretName(name)),
    ...container.mounts.filter((mount) => !isInitScript(mount)).map((mount) => mount.source),
  ]
  service.doubts = [
    ...(unread.length > 0 ? [say.initScripts(unread)] : []),
    ...(ignored.length > 0 ? [say.partSettings(part.use, ignored)] : []),
  ]
  return service
}

/** Returns how it runs on this computer. Its doubts hold for any command. */
function asProgram(service: DraftService, inside: Inside) {
  const { container, image, files, source } = inside
  const context = container.build && !isRemote(container.build.context) ? container.build.context : '.'
  const workingDir = container.workingDir ?? image?.workingDir
  const folder =
    workingDir === undefined ? context : (files.pathOf(workingDir) ?? files.folderFilledInto(workingDir) ?? context)
  /** Returns how the description reaches a path of the container; null = it doesn't. */
  const onThisComputer = (path: string): string | null => {
    const found = /^\/[\w./-]{1,500}$/.test(path) ? files.pathOf(path) : null
    const fromHome = found === null ? null : pathIn(source.folder, found)
    return fromHome === null || isOutside(fromHome) ? fromHome : `\${home}/${fromHome}`
  }
  const line = commandLineOf(inside).replace(/(?<=^|[ ='"])\/[\w./-]{1,500}(?![^\s'";])/g, (path) => {
    const found = files.pathOf(path)
    const below = found && pathBelow(folder, found)
    return below ? `./${below}`.replace(/\/\.$/, '') : path
  })
  const { env, unknown } = variablesOf(inside, onThisComputer)
  const cwd = pathIn(source.folder, folder)
  const doubts: Message[] = []
  if (unknown.length > 0) doubts.push(say.containerPaths(unknown))
  if (container.build && !image) doubts.push(say.noDockerfile)
  const mounted = container.mounts.filter((mount) => mount.source !== folder).map((mount) => mount.source)
  if (mounted.length > 0) doubts.push(say.mounts(mounted))
  return {
    is: { run: line || null },
    env,
    more: {
      ...(cwd !== '.' && { cwd }),
      ...(container.replicas > 1 && { replicas: container.replicas }),
      ...service.more,
    } as DraftService['more'],
    doubts,
  }
}

/** Returns the entry point and the command as one line of a shell; empty = there are none. */
function commandLineOf({ container, image }: Inside): string {
  const entrypoint: ImageCommand = container.entrypoint ?? image?.entrypoint ?? []
  const command: ImageCommand = container.command ?? (container.entrypoint ? null : image?.command) ?? []
  if (typeof entrypoint === 'string') return entrypoint // Docker then ignores the command
  const program = shellLine(entrypoint).replace(INIT_PROCESS, '')
  const first = program === '' ? [] : entrypoint
  if (Array.isArray(command)) return shellLine([...first, ...command]).replace(INIT_PROCESS, '')
  const isScript = program !== '' && needsShell(command.replaceAll('$', ''))
  return isScript ? shellLine([...first, 'sh', '-c', command]) : `${program} ${command}`.trim()
}

/**
 * Returns the variables of the image and the container. The image's are left out if they have a path that exists only
 * there, such as PATH, and are then listed in `unknown`.
 */
function variablesOf({ container, image }: Inside, onThisComputer: (path: string) => string | null) {
  const env: Record<string, string> = {}
  const unknown: string[] = []
  for (const [name, value] of Object.entries({ ...image?.env, ...container.environment })) {
    const isOfSystem = name === 'PATH' || name === 'HOME'
    const path = isOfSystem ? null : onThisComputer(value)
    const isOfImage = !Object.hasOwn(container.environment, name)
    if (path === null && (isOfSystem || (isOfImage && /^:?\//.test(value)))) unknown.push(name)
    else env[name] = path ?? asDescribed(value)
  }
  return { env, unknown }
}
