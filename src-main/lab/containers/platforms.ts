/** Tells for which processors the engine has an image. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { z } from 'zod'
import { type Engine, LAB_IMAGE } from './engine'

const say = message.labProject

/** What the engine reports of an image. */
export const inspectedImage = z.object({ Id: z.string(), Architecture: z.string() })
type InspectedImage = z.infer<typeof inspectedImage>

/** Other names that a platform may have for them. */
const ARCHITECTURES: Record<string, string> = { x86_64: 'amd64', 'x86-64': 'amd64', aarch64: 'arm64', i386: '386' }
/** From this version of the API on, the list of images has the platforms of each. */
const MANIFESTS_SINCE = '1.47'

const manifest = z.object({
  Available: z.boolean(),
  ImageData: z.object({ Platform: z.object({ architecture: z.string() }) }).nullish(),
})
const listedImages = z.array(z.object({ Id: z.string(), Manifests: z.array(manifest).nullish() }))

/** Returns `arm64` for `linux/aarch64/v8`; null = the platform names no processor. */
export function architectureOf(platform: string): string | null {
  const name = platform
    .toLowerCase()
    .replace(/^linux(?:\/|$)/, '')
    .split('/')[0]!
  return ARCHITECTURES[name] ?? (name || null)
}

/**
 * Whether the engine lacks an image for this processor. In containerd's store, one tag has several platforms, of which
 * only some were pulled. An engine that can't list them gets to decide when it creates the container.
 */
export async function lacksArchitecture(engine: Engine, image: InspectedImage, wanted: string): Promise<boolean> {
  if (image.Architecture === wanted) return false
  if (!engine.serves(MANIFESTS_SINCE)) {
    const schema = z.object({ DriverStatus: z.unknown().optional() })
    const { DriverStatus } = await engine.call('GET', '/info', { schema })
    return !String(DriverStatus).includes('io.containerd.snapshotter')
  }
  const request = { query: { all: true, manifests: true }, since: MANIFESTS_SINCE, schema: listedImages }
  const listed = (await engine.call('GET', '/images/json', request)).find(({ Id }) => Id === image.Id)
  return !listed?.Manifests?.some(
    ({ Available, ImageData }) => Available && ImageData?.Platform.architecture === wanted,
  )
}

/** Returns a warning if the engine has the image of the lab's containers only for another processor than its own. */
export function emulationWarning({ architecture }: Engine, labImage: InspectedImage): Message | null {
  if (architecture === null || labImage.Architecture === architecture) return null
  return say.emulated(LAB_IMAGE, labImage.Architecture, architecture)
}
