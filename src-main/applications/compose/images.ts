/** Provides the images of a compose project: pulls those that are missing, and builds the others under the lab's tags. */
import { createHash } from 'node:crypto'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import { z } from 'zod'
import { type ComposeOptions, runCompose } from '../../lab/containers/compose'
import { type Engine, findEngine, ignoring, LAB_IMAGE } from '../../lab/containers/engine'
import { IMAGE_LABELS, IMAGE_PREFIX } from '../../lab/containers/labels'
import { architectureOf, emulationWarning, inspectedImage, lacksArchitecture } from '../../lab/containers/platforms'
import { projectVariables } from '../../lab/containers/project'
import { identify } from '../../lab/janitor/identity'
import { basesOf, type ImagePlan, planImages } from './image-plan'
import { type Composing, type UserProject, userProjectOf } from './user-project'

const say = message.labProject

export interface Images {
  /** by the key of a service */
  ids: Record<string, string>
  /** changes with the content of an image. An id may also change with the time of a build */
  version: string
}

export interface ImageOptions {
  /** gets what is being done, and now and then a line of Compose; absent = they go to stderr */
  onProgress?: ((text: Text) => void) | undefined
  signal?: AbortSignal | undefined
}

/** Its value tells the builds of one project from those of others. */
const PROJECT_LABEL = 'dev.faultline.project'
const LINE_EVERY_MS = 1_000
const LINE_CHARS_MAX = 76
const PRUNED_WITHIN_MS = 120_000
const DEFAULT_PLATFORM = 'DOCKER_DEFAULT_PLATFORM'

const image = inspectedImage.extend({ RootFS: z.unknown(), Config: z.unknown() })

/** by the engine and the plan */
const provided = new Map<string, Images>()

/**
 * Returns the images of a description's containers; null = it has no compose project. Later calls return the same
 * images, until `forgetImages`. So all runs of a study have the same code.
 *
 * @throws FaultlineError `missing` without an engine, or with the last lines of a failed pull or build; the reason of
 *   the signal
 */
export async function provideImages(configured: Composing, options: ImageOptions = {}): Promise<Images | null> {
  if (!configured.description.compose) return null
  const [engine, user] = [await findEngine(), userProjectOf(configured)]
  const id = `${user.project.name.replace(/[^a-z\d]+/g, '-')}-${hashOf(user.files).slice(0, 8)}`.replace('--', '-')
  // Each process has tags of its own, which keep the images of its study while another process builds.
  const marks = { repository: `${IMAGE_PREFIX}${id}/${process.pid}`, labels: { ...IMAGE_LABELS, [PROJECT_LABEL]: id } }
  const plan = planImages(user.project, user.keys, marks)
  const known = hashOf([engine.endpoint, plan])
  if (!provided.has(known)) {
    await pullMissing(engine, user, plan, options)
    await build(engine, user, plan, id, options)
    const warning = emulationWarning(engine, await inspect(engine, LAB_IMAGE))
    if (warning) (options.onProgress ?? toStderr)(warning)
    provided.set(known, await imagesOf(engine, plan))
  }
  return provided.get(known)!
}

/** Lets the next `provideImages` build again, since the user may have changed the code. */
export const forgetImages = (): void => provided.clear()

/** An image that is there stays as it is, whatever its `pull_policy` says. Compose pulls, since it has the user's logins. */
async function pullMissing(engine: Engine, user: UserProject, { pulled }: ImagePlan, options: ImageOptions) {
  const missing = new Map<string, ResolvedService>()
  const byDefault = defaultPlatformOf(user)
  for (const { image: name, platform = byDefault, pull_policy } of Object.values(pulled)) {
    const found = await inspect(engine, name!).catch(ignoring(404))
    const wanted = architectureOf(platform)
    // A pull for another platform would move the user's tag, in containerd's store too.
    if (found && wanted !== null && (await lacksArchitecture(engine, found, wanted))) {
      const problem = say.otherPlatform(name!, found.Architecture, wanted)
      throw new FaultlineError('missing', problem, say.pullPlatform(name!, platform))
    }
    if (found) continue
    if (pull_policy === 'never') throw new FaultlineError('missing', say.neverPulled(name!))
    missing.set(name!, { image: name!, ...(platform && { platform }) })
  }
  // The default platform is meant for the user's services. Emulated ambassadors would slow down every link.
  const own = engine.architecture && { platform: `linux/${engine.architecture}` }
  if (!missing.has(LAB_IMAGE) && !(await inspect(engine, LAB_IMAGE).catch(ignoring(404))))
    missing.set(LAB_IMAGE, { image: LAB_IMAGE, ...own })
  if (missing.size === 0) return
  const services = Object.fromEntries([...missing.values()].map((service, i) => [`image-${i + 1}`, service]))
  const remedy = missing.has(LAB_IMAGE) ? say.otherStandInImage(LAB_IMAGE) : null
  await withProgress(say.pulling([...missing.keys()]), options, (onLine) =>
    runCompose(engine, { name: 'faultline-pull', services }, ['pull'], { onLine, signal: options.signal }),
  ).catch(asMissing(remedy))
}

/** Returns the platform of the services that name none; empty = the engine's own. Compose also reads it from `.env`. */
function defaultPlatformOf({ files, profiles }: UserProject): string {
  return projectVariables(files, profiles, [DEFAULT_PLATFORM])[DEFAULT_PLATFORM] ?? ''
}

/** Each image gets a Compose of its own, so that its lines have a name. Images that need each other share one. */
async function build(engine: Engine, user: UserProject, { built }: ImagePlan, id: string, options: ImageOptions) {
  const keys = Object.keys(built)
  if (keys.length === 0) return
  const bases = [...new Set(Object.values(built).flatMap(basesOf))]
  const linked = keys.filter((key) => bases.includes(key) || basesOf(built[key]!).length > 0)
  const groups = Map.groupBy(keys, (key) => (linked.includes(key) ? linked.join(', ') : key))
  const failed = new AbortController()
  const signal = AbortSignal.any([failed.signal, ...(options.signal ? [options.signal] : [])])
  await withProgress(say.building(keys), options, async (show) => {
    const builds = [...groups].map(([name, group]) => {
      const services = Object.fromEntries(group.map((key) => [key, built[key]!]))
      const project = { name: 'faultline-build', services, secrets: user.project.secrets ?? {} }
      const onLine = (line: string): void => show(line.trim() && `${name}: ${line.trim()}`)
      return runBuild(engine, project, { onLine, signal, folder: user.folder })
        .catch(asMissing(group.length > 1 ? say.builtOnOthers(bases) : null))
        .catch((error: unknown) => failed.abort(error))
    })
    await Promise.all(builds)
  })
  // After a failure, the older builds are still the cache of the next one.
  failed.signal.throwIfAborted()
  await removeOlderBuilds(engine, id)
}

/** Docker's classic builder leaves the container of a failed step behind, so this removes it. */
async function runBuild(engine: Engine, project: ResolvedProject, options: ComposeOptions): Promise<void> {
  const unremoved = new Set<string>()
  const onLine = (line: string): void => {
    const [, verb, container] =
      /^(?: ---> )?(Running in|Remov\w+ intermediate container) ([\da-f]{12})$/.exec(line) ?? []
    if (container) unremoved[verb === 'Running in' ? 'add' : 'delete'](container)
    options.onLine?.(line)
  }
  try {
    await runCompose(engine, project, ['build'], { ...options, onLine })
  } finally {
    for (const container of unremoved)
      await engine
        .call('DELETE', `/containers/${container}`, { query: { v: true, force: true } })
        .catch(ignoring(404, 409))
  }
}

/** Removes the project's builds of ended processes, and those without a tag. The engine keeps what a container uses. */
async function removeOlderBuilds(engine: Engine, id: string): Promise<void> {
  const label = [`${PROJECT_LABEL}=${id}`]
  const schema = z.array(z.object({ RepoTags: z.array(z.string()).nullish() }))
  const images = await engine.call('GET', '/images/json', { query: { filters: { label } }, schema })
  const prefix = `${IMAGE_PREFIX}${id}/`
  for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? []))
    if (tag.startsWith(prefix) && identify(parseInt(tag.slice(prefix.length))) === null)
      await engine.call('DELETE', `/images/${tag}`, { withinMs: PRUNED_WITHIN_MS }).catch(ignoring(404, 409))
  // The engine prunes for one client at a time.
  const query = { filters: { dangling: ['true'], label } }
  await engine.call('POST', '/images/prune', { query, withinMs: PRUNED_WITHIN_MS }).catch(ignoring(409))
}

async function imagesOf(engine: Engine, { names }: ImagePlan): Promise<Images> {
  const found = await Promise.all(
    Object.entries(names).map(async ([key, name]) => ({ key, ...(await inspect(engine, name)) })),
  )
  return {
    ids: Object.fromEntries(found.map(({ key, Id }) => [key, Id])),
    version: hashOf(found.map(({ key, RootFS, Config }) => [key, RootFS, Config])),
  }
}

const inspect = (engine: Engine, name: string) => engine.call('GET', `/images/${name}/json`, { schema: image })

const toStderr = (text: Text): void => void process.stderr.write(`${translated(text)}\n`)

/** Shows the title, and then the latest line of `work` once a second. */
async function withProgress(
  title: Text,
  { onProgress = toStderr }: ImageOptions,
  work: (onLine: (line: string) => void) => Promise<void>,
): Promise<void> {
  let latest = ''
  const timer = setInterval(() => {
    if (latest !== '')
      onProgress(`  ${latest.length > LINE_CHARS_MAX ? `${latest.slice(0, LINE_CHARS_MAX - 1)}…` : latest}`)
    latest = ''
  }, LINE_EVERY_MS)
  onProgress(title)
  await work((line) => (latest = line.trim() || latest)).finally(() => clearInterval(timer))
}

/** A failed pull or build is not a failure of the instrument. */
const asMissing =
  (remedy: FaultlineError['remedy']) =>
  (error: unknown): never => {
    const hasFailed = error instanceof FaultlineError && error.code === 'instrument'
    throw hasFailed ? new FaultlineError('missing', error.text, remedy) : error
  }

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex')
