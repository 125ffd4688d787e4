/** Decides which image each container of the lab gets. The lab builds under tags of its own, so no tag of the user moves. */
import type { ResolvedProject, ResolvedService } from '@shared/system/compose/resolved'

export interface ImagePlan {
  /** the name of an image by the key of a service */
  names: Record<string, string>
  /** the services whose images come from a registry */
  pulled: Record<string, ResolvedService>
  /** the services that Compose builds */
  built: Record<string, ResolvedService>
}

export interface BuildMarks {
  /** of all tags; a service's key follows it */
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
    const kept = Object.entries(written!).filter(([name]) => BUILD_KEYS.has(name))
    const labels = { ...written!.labels, ...marks.labels }
    plan.built[key] = { image, build: { ...Object.fromEntries(kept), labels }, ...(platform && { platform }) }
    for (const context of Object.values(written!.additional_contexts ?? {}))
      if (context.startsWith('service:')) build(context.slice('service:'.length))
    return image
  }
  for (const key of keys) {
    const { image, platform, pull_policy } = project.services[key]!
    const builder = builderOf(project, key)
    plan.names[key] = builder === undefined ? image! : build(builder)
    if (builder === undefined)
      plan.pulled[key] = { image: image!, ...(platform && { platform }), ...(pull_policy && { pull_policy }) }
  }
  return plan
}

/** Returns the service that builds a service's image: itself, or one whose `image` has the same name. */
function builderOf({ name, services }: ResolvedProject, key: string): string | undefined {
  const { build, image } = services[key]!
  if (build) return key
  const imageOf = (other: string): string => fullName(services[other]!.image ?? `${name}-${other}`)
  return Object.keys(services).find((other) => services[other]!.build && imageOf(other) === fullName(image!))
}

const fullName = (image: string): string =>
  image.replace(/^docker\.io\//, '').replace(/^library\//, '') + (/[:@][^/]*$/.test(image) ? '' : ':latest')
