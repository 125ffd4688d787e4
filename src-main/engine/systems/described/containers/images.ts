/** Provides the images of a compose project: pulls those that are missing, and builds the others under the lab's tags. */
import { createHash } from 'node:crypto'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { ResolvedProject } from '@shared/system/compose/resolved'
import { z } from 'zod'
import { runCompose } from '../../../../containers/compose'
import { type Engine, findEngine, ignoring, STAND_IN_IMAGE } from '../../../../containers/engine'
import { IMAGE_LABELS, IMAGE_PREFIX } from '../../../../containers/labels'
import { type ImagePlan, planImages } from './image-plan'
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
const PRUNED_WITHIN_MS = 120_000

const image = z.object({ Id: z.string(), RootFS: z.unknown(), Config: z.unknown() })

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
  const marks = { repository: IMAGE_PREFIX + id, labels: { ...IMAGE_LABELS, [PROJECT_LABEL]: id } }
  const plan = planImages(user.project, user.keys, marks)
  const known = hashOf([engine.endpoint, plan])
  if (!provided.has(known)) {
    await pullMissing(engine, plan, options)
    await build(engine, user, plan, id, options)
    provided.set(known, await imagesOf(engine, plan))
  }
  return provided.get(known)!
}

/** Lets the next `provideImages` build again, since the user may have changed the code. */
export const forgetImages = (): void => provided.clear()

/** An image that is there stays as it is, whatever its `pull_policy` says. Compose pulls, since it has the user's logins. */
async function pullMissing(engine: Engine, { pulled }: ImagePlan, options: ImageOptions): Promise<void> {
  const missing = new Map<string, ResolvedProject['services'][string]>()
  for (const { pull_policy, ...service } of [...Object.values(pulled), { image: STAND_IN_IMAGE }]) {
    if (await inspect(engine, service.image!).catch(ignoring(404))) continue
    if (pull_policy === 'never') throw new FaultlineError('missing', say.neverPulled(service.image!))
    missing.set(service.image!, service)
  }
  if (missing.size === 0) return
  const services = Object.fromEntries([...missing.values()].map((service, i) => [`image-${i + 1}`, service]))
  const remedy = missing.has(STAND_IN_IMAGE) ? say.otherStandInImage(STAND_IN_IMAGE) : null
  await withProgress(say.pulling([...missing.keys()]), options, (onLine) =>
    runCompose(engine, { name: 'faultline-pull', services }, ['pull'], { onLine, signal: options.signal }),
  ).catch(asMissing(remedy))
}

async function build(engine: Engine, user: UserProject, { built }: ImagePlan, id: string, options: ImageOptions) {
  if (Object.keys(built).length === 0) return
  const project = { name: 'faultline-build', services: built, secrets: user.project.secrets ?? {} }
  // Docker's classic builder leaves the container of a failed step behind.
  const unremoved = new Set<string>()
  const follow = (line: string): void => {
    const [, verb, container] =
      /^(?: ---> )?(Running in|Remov\w+ intermediate container) ([\da-f]{12})$/.exec(line) ?? []
    if (container) unremoved[verb === 'Running in' ? 'add' : 'delete'](container)
  }
  try {
    await withProgress(say.building(Object.keys(built)), options, (show) => {
      const onLine = (line: string): void => [follow, show].forEach((read) => read(line))
      return runCompose(engine, project, ['build'], { onLine, signal: options.signal, folder: user.folder })
    }).catch(asMissing(null))
  } finally {
    for (const container of unremoved)
      await engine.call('DELETE', `/containers/${container}`, { query: { v: true } }).catch(ignoring(404, 409))
    // An older build has lost its tag. The engine keeps it while a container uses it, and prunes for one client at a time.
    const filters = { dangling: ['true'], label: [`${PROJECT_LABEL}=${id}`] }
    await engine.call('POST', '/images/prune', { query: { filters }, withinMs: PRUNED_WITHIN_MS }).catch(ignoring(409))
  }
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

/** Shows the title, and then the latest line of `work` once a second. */
async function withProgress(
  title: Text,
  { onProgress = (text) => process.stderr.write(`${translated(text)}\n`) }: ImageOptions,
  work: (onLine: (line: string) => void) => Promise<void>,
): Promise<void> {
  let latest = ''
  const timer = setInterval(() => {
    if (latest !== '') onProgress(`  ${latest}`)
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
