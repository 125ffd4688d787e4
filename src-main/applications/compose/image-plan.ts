/** Decides which image each container of the lab gets. The lab builds under tags of its own, so no tag of the user moves. */
import { readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import type { ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import { imageOf as builtImageOf, imagesUsedBy } from '@shared/drafts/compose/dockerfile'

export interface ImagePlan {
  /** the name of an image by the key of a service */
  names: Record<string, string>
  /** the services whose images come from a registry */
  pulled: Record<string, ResolvedService>
  /** the services that Compose builds */
  built: Record<string, ResolvedService>
}

export interface BuildMarks {
  /** the repository of all tags; a service's key follows it */
  repository: string
  labels: Record<string, string>
}

/**
 * The other keys would move a tag (`tags`, `pull`), write to a cache of the user (`cache_to`), build for other computers,
 * or make a new image from the same files.
 */
const BUILD_KEYS = new Set(
  [
    'context dockerfile dockerfile_inline target args additional_contexts cache_from',
    'secrets ssh network extra_hosts entitlements privileged isolation shm_size ulimits',
  ].flatMap((keys) => keys.split(' ')),
)

/** @param keys of the services that run as containers */
export function planImages(project: ResolvedProject, keys: readonly string[], marks: BuildMarks): ImagePlan {
  const plan: ImagePlan = { names: {}, pulled: {}, built: {} }
  const build = (key: string): string => {
    const { build: written, platform } = project.services[key]!
    const image = `${marks.repository}:${key.replace(/^[.-]/, '_')}`
    if (Object.hasOwn(plan.built, key)) return image
    // A single platform is the one that `compose up` builds for. Of several, it takes the engine's own.
    const kept = Object.entries(written!).filter(
      ([name, value]) => BUILD_KEYS.has(name) || (name === 'platforms' && [value].flat().length === 1),
    )
    const labels = { ...written!.labels, ...marks.labels }
    const contexts = { ...contextsForBases(project, key), ...written!.additional_contexts }
    const own = { labels, ...(Object.keys(contexts).length > 0 && { additional_contexts: contexts }) }
    plan.built[key] = { image, build: { ...Object.fromEntries(kept), ...own }, ...(platform && { platform }) }
    basesOf(plan.built[key]).forEach(build)
    return image
  }
  for (const key of keys) {
    const { image, platform, pull_policy, build: written } = project.services[key]!
    const builder = written ? key : builderOf(project, image!)
    plan.names[key] = builder === undefined ? image! : build(builder)
    if (builder === undefined)
      plan.pulled[key] = { image: image!, ...(platform && { platform }), ...(pull_policy && { pull_policy }) }
  }
  return plan
}

/** Returns the keys of the services whose images a planned build needs. */
export const basesOf = ({ build }: ResolvedService): string[] =>
  Object.values(build?.additional_contexts ?? {}).flatMap((context) => /^service:(.+)/.exec(context)?.[1] ?? [])

/** A Dockerfile may name the image of another service. That name has to lead to the lab's build, not to the user's tag. */
function contextsForBases(project: ResolvedProject, key: string): Record<string, string> {
  const names = imagesNamedBy(project.services[key]!.build!).map(shortName)
  return Object.fromEntries(
    names.flatMap((name) => {
      const builder = name === imageOf(project, key) ? undefined : builderOf(project, name)
      return builder === undefined ? [] : [[name, `service:${builder}`]]
    }),
  )
}

const EXPANDED_CHARS_MAX = 1e6

/** Returns the image on which the Dockerfile of a service builds; null = it has none, or that can't be read. */
export function baseImageOf({ build }: ResolvedService): string | null {
  const target = typeof build?.['target'] === 'string' ? build['target'] : null
  // It is read before anybody has trusted the project, and variables that repeat each other can grow without end.
  let left = EXPANDED_CHARS_MAX
  const count = (chars: number): void => {
    if ((left -= chars) < 0) throw new RangeError('the Dockerfile expands too far')
  }
  const base = build && fromDockerfile(build, (text, args) => builtImageOf(text, { target, args }, count)?.base)
  return base || null
}

const imagesNamedBy = (build: Build): string[] => fromDockerfile(build, imagesUsedBy) ?? []

type Build = NonNullable<ResolvedService['build']>

function fromDockerfile<T>(build: Build, read: (text: string, args: Record<string, string>) => T): T | undefined {
  const { context = '', dockerfile = 'Dockerfile', dockerfile_inline: inline } = build as Record<string, string>
  const file = resolve(context, dockerfile)
  const args = Object.entries(build['args'] ?? {}).filter(([, value]) => value !== null)
  try {
    return read(inline ?? (statSync(file).isFile() ? readFileSync(file, 'utf8') : ''), Object.fromEntries(args))
  } catch {
    return undefined // it is in a remote context, or the build will say what is wrong with it
  }
}

/** Returns the service that builds the image with this name. */
const builderOf = (project: ResolvedProject, image: string): string | undefined =>
  Object.keys(project.services).find(
    (key) => project.services[key]!.build && imageOf(project, key) === shortName(image),
  )

const imageOf = ({ name, services }: ResolvedProject, key: string): string =>
  shortName(services[key]!.image ?? `${name}-${key}`)

/** BuildKit looks for a context under this form of an image's name. */
const shortName = (image: string): string =>
  image
    .replace(/^docker\.io\//, '')
    .replace(/^library\//, '')
    .replace(/:latest$/, '')
