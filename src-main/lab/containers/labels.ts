/** The labels by which Faultline knows its own things in a container engine, and the removal of these things. */
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { type Engine, EngineError, ignoring } from './engine'

const LAB_LABEL = 'dev.faultline.lab'

/** Returns the labels of each container, network and volume of a lab. An image must not have them. */
export const labelsOf = (labId: string): Record<string, string> => ({ [LAB_LABEL]: labId })

/** Each image that Faultline builds has a name that begins with this, and these labels. */
export const IMAGE_PREFIX = 'localhost/faultline/'
export const IMAGE_LABELS: Readonly<Record<string, string>> = { 'dev.faultline.built': 'true' }

export interface Labelled {
  kind: 'container' | 'network' | 'volume'
  name: string
}

const REMOVED_WITHIN_MS = 60_000
const RETRY_AFTER_MS = 200

const labels = z.record(z.string(), z.string()).nullish()
const named = z.object({ Id: z.string().optional(), Name: z.string(), Labels: labels })
const container = z
  .object({ Id: z.string(), Names: z.array(z.string()).nullable(), Labels: labels })
  .transform(({ Id, Names, Labels }) => ({ Id, Name: Names?.[0]?.replace(/^\//, '') ?? Id, Labels }))

/** In the order of their removal: a network or a volume can't go while a container uses it. */
const KINDS = [
  {
    kind: 'container',
    path: '/containers',
    list: { path: '/containers/json', query: { all: true }, schema: z.array(container) },
    removal: { force: true, v: true }, // also if it runs or is paused, and with its anonymous volumes
  },
  { kind: 'network', path: '/networks', list: { path: '/networks', query: {}, schema: z.array(named) }, removal: {} },
  {
    kind: 'volume',
    path: '/volumes',
    list: {
      path: '/volumes',
      query: {},
      schema: z.object({ Volumes: z.array(named).nullable() }).transform(({ Volumes }) => Volumes ?? []),
    },
    removal: {},
  },
] as const

/**
 * Removes the containers, networks and volumes that have the lab's label, and nothing else. It repeats that until none
 * is left, since the engine may still be creating or removing one.
 *
 * @returns what it has removed
 * @throws EngineError if the engine doesn't answer, or keeps refusing
 */
export async function removeLabelled(engine: Engine, labId: string, only?: Labelled['kind']): Promise<Labelled[]> {
  const removed: Labelled[] = []
  const deadlineMs = performance.now() + REMOVED_WITHIN_MS
  for (;;) {
    const before = removed.length
    const [refusal] = await removeOnce(engine, labId, only, removed)
    if (refusal === undefined && removed.length === before) return removed
    if (refusal === undefined) continue
    if (!(refusal instanceof EngineError) || refusal.status === null || performance.now() > deadlineMs) throw refusal
    await delay(RETRY_AFTER_MS)
  }
}

const image = z.object({ Id: z.string(), RepoTags: z.array(z.string()).nullish(), Labels: labels })

/**
 * Removes the images that Faultline has built, unless a container uses them. The user's images may have inherited the
 * label, so it removes only Faultline's names, and images that have no name.
 *
 * @returns their names
 */
export async function removeBuiltImages(engine: Engine): Promise<string[]> {
  const query = { filters: { label: Object.keys(IMAGE_LABELS) } }
  const images = await engine.call('GET', '/images/json', { query, schema: z.array(image) })
  const removed: string[] = []
  for (const { Id, RepoTags, Labels } of images) {
    if (!Object.keys(IMAGE_LABELS).every((label) => Labels?.[label])) continue
    const tags = (RepoTags ?? []).filter((tag) => tag !== '<none>:<none>')
    for (const name of tags.length === 0 ? [Id] : tags.filter((tag) => tag.startsWith(IMAGE_PREFIX))) {
      const answer = await engine.call('DELETE', `/images/${name}`).catch(ignoring(404, 409))
      if (answer !== null) removed.push(name)
    }
  }
  return removed
}

/** @param removed is added to @returns the errors */
async function removeOnce(
  engine: Engine,
  labId: string,
  only: Labelled['kind'] | undefined,
  removed: Labelled[],
): Promise<unknown[]> {
  const errors: unknown[] = []
  const filters = { label: [`${LAB_LABEL}=${labId}`] }
  for (const { kind, path, list, removal } of KINDS.filter((one) => one.kind === (only ?? one.kind))) {
    const schema: z.ZodType<z.infer<typeof named>[]> = list.schema
    const listed = await engine.call('GET', list.path, { query: { ...list.query, filters }, schema })
    const own = listed.filter(({ Labels }) => Labels?.[LAB_LABEL] === labId) // an engine may ignore the filter
    const removals = own.map(async ({ Id, Name }) => {
      // Podman's forced removal would wait for the grace period. A container that doesn't run refuses the signal.
      if (kind === 'container') await engine.call('POST', `${path}/${Id}/kill`).catch(ignoring(409, 500))
      await engine.call('DELETE', `${path}/${Id ?? Name}`, { query: removal })
      removed.push({ kind, name: Name })
    })
    await Promise.all(removals.map((one) => one.catch(ignoring(404)).catch((error) => void errors.push(error))))
  }
  return errors
}
