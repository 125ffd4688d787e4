/** What a lab has in the container engine goes with the lab, however that ends. Everything else stays. */
import { existsSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { stringify } from 'yaml'
import { z } from 'zod'
import { Engine, findEngine, ignoring } from '../../src-main/lab/containers/engine'
import { IMAGE_LABELS, IMAGE_PREFIX, labelsOf } from '../../src-main/lab/containers/labels'
import { jsonLinesOf } from '../../src-main/lab/containers/streams'
import { Lab } from '../../src-main/lab/lab'
import { dataFolder } from '../../src-main/lab/processes/paths'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { isPrivateEngine } from '../container-engine/private-engine.mjs'
import { newFolder } from '../folder'
import { emptySandbox } from '../integration/engine/command-line'
import { until } from '../until'
import { namesWith, newLabId, startContainer } from './things'

// A lab finds the janitor beside its own built file.
vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => fileURLToPath(new URL(`../../out/main/${entry}.js`, import.meta.url)),
}))

const engine = await findEngine()
const sandbox = emptySandbox()

/** On the user's engine, `clean` would remove the images that Faultline has built for the user. */
const itCleans = it.runIf(isPrivateEngine())

const NOTHING = { containers: [], networks: [], volumes: [] }

/** Creates a network, a named and an anonymous volume, and a running, a paused and an exited container. */
async function furnish(labId: string): Promise<void> {
  const Labels = labelsOf(labId)
  await engine.call('POST', '/networks/create', { body: { Name: labId, Labels } })
  await engine.call('POST', '/volumes/create', { body: { Name: labId, Labels } })
  const settings = { Volumes: { '/anonymous': {} }, HostConfig: { NetworkMode: labId, Binds: [`${labId}:/named`] } }
  const commands = [['sleep', '600'], ['sleep', '600'], ['true']]
  const [, paused] = await Promise.all(commands.map((command) => startContainer(engine, labId, command, settings)))
  await engine.call('POST', `/containers/${paused}/pause`)
}

/** Creates the same things for somebody else, and returns all that the engine then has. */
async function withForeignThings() {
  await furnish(newLabId(engine))
  return namesWith(engine)
}

function newLab(): Lab {
  const lab = new Lab(dataFolder({ FAULTLINE_DATA: sandbox.data }))
  onTestFinished(async () => void (await lab.close()))
  return lab
}

describe('a lab', () => {
  it('removes its containers, networks and volumes when it closes, and no others', async () => {
    const before = await withForeignThings()
    const lab = newLab()
    lab.usesEngine(engine)
    await furnish(lab.id)
    await lab.close()
    expect(await namesWith(engine)).toEqual(before)
    expect(existsSync(lab.dir)).toBe(false)
  })

  it.each(['SIGKILL', 'SIGINT'])('that gets %s while Compose creates its containers leaves nothing', async (signal) => {
    const before = await withForeignThings()
    const service = { image: BASE_IMAGE, command: ['sleep', '600'], volumes: ['/anonymous'], deploy: { replicas: 5 } }
    const services = Object.fromEntries(Array.from({ length: 6 }, (_, index) => [`s${index}`, service]))
    // The lab creates its resolver first, without Compose.
    const filters = { type: ['container'], label: ['com.docker.compose.service'] }
    const events = await engine.stream('GET', '/events', { query: { filters } })
    const going = sandbox.start(['system', 'try', sandbox.file('compose.yaml', stringify({ services })), '--trust'])
    for await (const _ of jsonLinesOf(events, z.object({ Action: z.literal('create') }))) break
    expect(sandbox.byEntry('--project-name')).not.toEqual([])
    going.child.kill(signal)
    await until('all its processes have ended', () => sandbox.processes().length === 0)
    expect(sandbox.labFolders()).toEqual([])
    expect(await namesWith(engine)).toEqual(before)
  })

  itCleans('whose container engine is down keeps its folder and says so, and `clean` finishes later', async () => {
    const [folder, lab] = [newFolder(), newLab()]
    const linkSocket = () => symlinkSync(engine.endpoint.replace('unix://', ''), join(folder, 'engine.sock'))
    linkSocket()
    lab.usesEngine(await Engine.at({ endpoint: `unix://${folder}/engine.sock` }))
    await furnish(lab.id)
    rmSync(join(folder, 'engine.sock'))
    await lab.close()
    expect(lab.leftOver).toMatchObject([{ kind: 'container engine' }])
    expect(await sandbox.run('clean')).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/can’t be reached \(ENOENT\)\. The lab’s containers may still exist/),
    })
    expect(sandbox.labFolders()).toEqual([lab.id])

    linkSocket()
    const { code, stdout } = await sandbox.run('clean')
    expect(code).toBe(0)
    for (const kind of ['network', 'volume']) expect(stdout).toContain(`cleaned up: ${kind} ${lab.id}`)
    expect(await namesWith(engine, lab.id)).toEqual(NOTHING)
    expect(sandbox.labFolders()).toEqual([])
  })

  itCleans('that is in use is not touched by `clean`', async () => {
    const lab = newLab()
    lab.usesEngine(engine)
    await startContainer(engine, lab.id, ['sleep', '600'])
    expect((await sandbox.run('clean')).code).toBe(0)
    expect((await namesWith(engine, lab.id)).containers).toHaveLength(1)
  })
})

it('`clean` says that it could not look for images if the engine does not answer', async () => {
  const { code, stdout } = await sandbox.start(['clean'], { FAULTLINE_ENGINE: join(newFolder(), 'engine.sock') }).ended
  expect(code).toBe(0)
  expect(stdout).toMatch(/can’t be reached \(ENOENT\)\. Any images that Faultline has built are still there\.\n$/)
})

itCleans(
  '`clean` removes the images that Faultline has built, except one in use and one with a name of the user',
  async () => {
    const labId = newLabId(engine)
    const names = {
      built: `${IMAGE_PREFIX}${labId}:built`,
      used: `${IMAGE_PREFIX}${labId}:used`,
      users: `localhost/${labId}:mine`,
      unlabelled: `${IMAGE_PREFIX}${labId}:unlabelled`,
    }
    for (const [key, name] of Object.entries(names)) {
      const [repo, tag] = name.split(':')
      const Labels = { key, ...labelsOf(labId), ...(key !== 'unlabelled' && IMAGE_LABELS) } // the image inherits them
      const container = await startContainer(engine, labId, ['true'], { Labels })
      await engine.call('POST', '/commit', { query: { container, repo, tag }, body: {} })
    }
    const user = await startContainer(engine, labId, ['true'], { Image: names.used })
    onTestFinished(async () => {
      await engine.call('DELETE', `/containers/${user}`, { query: { force: true } })
      for (const name of Object.values(names)) await engine.call('DELETE', `/images/${name}`).catch(ignoring(404))
    })

    expect((await sandbox.run('clean')).stdout).toContain(`cleaned up: image ${names.built}`)
    const schema = z.array(z.object({ RepoTags: z.array(z.string()).nullish() }))
    const tags = (await engine.call('GET', '/images/json', { schema })).flatMap(({ RepoTags }) => RepoTags ?? [])
    expect(tags.filter((tag) => tag.includes(labId)).toSorted()).toEqual(
      [names.unlabelled, names.used, names.users].toSorted(),
    )
  },
)
