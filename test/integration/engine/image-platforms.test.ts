/** Which images the real Compose pulls from an imitated engine, which runs on arm64 and has containerd's store. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { LAB_IMAGE } from '../../../src-main/lab/containers/engine'
import { provideImages } from '../../../src-main/applications/compose/images'
import { loadPlanDescription } from '../../../src-main/applications/loading/located'
import { folderWith } from '../../folder'
import { isInstalled } from './command-line'

afterEach(() => vi.unstubAllEnvs())

const NATIVE = { [LAB_IMAGE]: ['arm64'] }
const ARCHITECTURES = ['arm64', 'amd64']

/** @param images the processors for which each was pulled. Returns what was pulled and what was shown */
async function provide(images: Record<string, string[]>, service: string, dotEnv = '') {
  const folder = folderWith({ 'compose.yaml': `name: p\nservices: { web: { ${service} } }`, '.env': dotEnv })
  const [pulled, shown]: string[][] = [[], []]
  const manifestsOf = (name: string) =>
    ARCHITECTURES.map((architecture) => ({
      Available: images[name]!.includes(architecture),
      ImageData: { Platform: { os: 'linux', architecture } },
    }))
  const answerTo = ({ pathname, searchParams: query }: URL): unknown => {
    if (pathname.endsWith('/version')) return { Version: '27.2.0', ApiVersion: '1.47', Os: 'linux', Arch: 'arm64' }
    if (pathname.endsWith('/info')) return { DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] }
    if (pathname === '/v1.47/images/json' && query.has('manifests'))
      return Object.keys(images).map((Id) => ({ Id, Manifests: manifestsOf(Id) }))
    if (pathname.endsWith('/images/create')) {
      const name = `${query.get('fromImage')!.replace('docker.io/library/', '')}:${query.get('tag')}`
      const platform = query.get('platform') ?? 'linux/arm64'
      pulled!.push(`${name} ${platform}`)
      images = { ...images, [name]: [platform.split('/')[1]!] }
      return { status: 'Pulled' }
    }
    const Id = /\/images\/(.+)\/json$/.exec(pathname)?.[1] ?? ''
    return pathname.endsWith('/_ping') || (images[Id] && { Id, Architecture: images[Id][0], RootFS: {}, Config: {} })
  }
  const server = createServer((request, response) => {
    const answer = answerTo(new URL(request.url!, 'http://engine'))
    response.writeHead(answer ? 200 : 404, { 'Api-Version': '1.47', 'Content-Type': 'application/json' })
    response.end(JSON.stringify(answer ?? { message: 'No such image' }))
  })
  onTestFinished(() => void server.close())
  await once(server.listen(join(folder, 's')), 'listening')
  vi.stubEnv('FAULTLINE_ENGINE', `unix://${folder}/s`)
  vi.stubEnv('FAULTLINE_DATA', join(folder, 'data'))
  const configured = loadPlanDescription({ reference: join(folder, 'compose.yaml'), settings: {} })
  await provideImages(configured, { onProgress: (text) => shown!.push(`${text}`) })
  return { pulled: pulled!.toSorted(), shown: shown!.join('\n') }
}

describe.skipIf(!isInstalled('docker-compose'))('with several platforms in the engine', () => {
  it('an image counts as present only for the platforms that were pulled', async () => {
    const service = 'image: "shop:1", platform: linux/x86_64'
    expect(await provide({ ...NATIVE, 'shop:1': ARCHITECTURES }, service)).toEqual({ pulled: [], shown: '' })
    await expect(provide({ ...NATIVE, 'shop:1': ['arm64'] }, service)).rejects.toThrow('the project asks for amd64')
  })

  it('the default platform applies to the services, and not to the ambassadors', async () => {
    vi.stubEnv('DOCKER_DEFAULT_PLATFORM', 'linux/amd64')
    const { pulled, shown } = await provide({}, 'image: "shop:1"')
    expect(pulled).toEqual([`${LAB_IMAGE} linux/arm64`, 'shop:1 linux/amd64'])
    expect(shown).not.toContain('emulation')
  })

  it('the default platform can come from .env', async () => {
    const { pulled } = await provide(NATIVE, 'image: "shop:1"', 'DOCKER_DEFAULT_PLATFORM=linux/amd64')
    expect(pulled).toEqual(['shop:1 linux/amd64'])
  })

  it('an image of the lab for another processor stays, with a warning', async () => {
    const { pulled, shown } = await provide({ [LAB_IMAGE]: ['amd64'], 'shop:1': ['arm64'] }, 'image: "shop:1"')
    expect([pulled, shown]).toEqual([[], expect.stringContaining('docker pull --platform linux/arm64')])
  })
})
