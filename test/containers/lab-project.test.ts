/** The lab's copy of a compose project, created in a real engine: its data, its files, its names and its images. */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { contextsOf } from '@shared/descriptions/texts/contexts'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { findEngine } from '../../src-main/lab/containers/engine'
import { labelsOf } from '../../src-main/lab/containers/labels'
import { framesOf } from '../../src-main/lab/containers/streams'
import { COPIED_BYTES_MAX } from '../../src-main/applications/compose/copies'
import { Container } from '../../src-main/applications/compose/container'
import { runHooks } from '../../src-main/applications/compose/hooks'
import { forgetImages, provideImages } from '../../src-main/applications/compose/images'
import { LabProject } from '../../src-main/applications/compose/lab-project'
import { loadPlanDescription } from '../../src-main/applications/loading/located'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { folderWith } from '../folder'
import { namesWith, newLabId, removeImagesOf, startContainer } from './things'

const engine = await findEngine()

/** Writes a project and its description. Faultline's data folder is inside it. */
function projectWith(compose: string, files: Record<string, string> = {}, choice = '') {
  const name = `test-${randomBytes(4).toString('hex')}`
  const folder = folderWith({
    'compose.yaml': `name: ${name}\n${compose.replaceAll('BASE', BASE_IMAGE)}`,
    'system.yaml': `system: 1\nname: tried\ncompose: { files: [compose.yaml], ${choice} }\n`,
    'faultline/token': '',
    ...files,
  })
  vi.stubEnv('FAULTLINE_DATA', join(folder, 'faultline'))
  onTestFinished(() => void vi.unstubAllEnvs())
  onTestFinished(() => removeImagesOf(engine, name))
  return {
    name,
    folder,
    configured: () => loadPlanDescription({ reference: join(folder, 'system.yaml'), settings: {} }),
  }
}

function create({ configured }: ReturnType<typeof projectWith>): Promise<LabProject> {
  const lab = { id: newLabId(engine), usesEngine() {} }
  return LabProject.create({ lab }, engine, configured(), contextsOf(configured()))
}

/** Runs a node's container to its end. Returns the lines that it has printed. */
async function run(project: LabProject, node: string): Promise<string[]> {
  const container = `/containers/${project.containerOf(node)}`
  await engine.call('POST', `${container}/start`)
  await engine.call('POST', `${container}/wait`)
  const logs = await engine.stream('GET', `${container}/logs`, { query: { stdout: true, stderr: true } })
  const frames = await Array.fromAsync(framesOf(logs))
  return frames
    .map(({ data }) => data)
    .join('')
    .trimEnd()
    .split('\n')
}

describe('mounted paths', () => {
  it('are copies that services share as they would share the originals, with owners, modes, times and links', async () => {
    const written = projectWith(
      `services:
  writer:
    image: BASE
    working_dir: /app
    volumes: [".:/app", /app/node_modules, "./one$$.conf:/one.conf", "./absent:/absent", "./public/new:/new", "./closed:/db"]
    command: [sh, -c, "stat -c '%u %a %Y' closed; readlink link; cat caf* /one.conf; find faultline node_modules *.sock 2>/dev/null;
      echo page > public/index; echo nested > /new/file; echo changed > /one.conf; echo made > /absent/file"]
  reader:
    image: BASE
    volumes: ["./public:/www:ro", "./one$$.conf:/one.conf:ro", "./absent:/absent:ro", "./pg:/pg",
      "./pg/wal/ä:/wal", "./pg/wal/pg.conf:/pg.conf:ro"]
    command: [sh, -c, "cat /www/index /www/new/file /one.conf /absent/file; stat -c %a /pg; cat /pg.conf; ls /wal; ls /pg; touch /www/x 2>&1"]
`,
      {
        'closed/key': '',
        'public/index': 'old',
        'one$.conf': 'mine\n',
        'pg/base': '',
        'pg/wal/ä/1': '',
        'pg/wal/pg.conf': 'setting\n',
        'node_modules/x': '',
      },
      'empty: [./pg]',
    )
    const at = (path: string): string => join(written.folder, path)
    for (const folder of ['closed', 'pg']) chmodSync(at(folder), 0o700)
    if (process.getuid!() === 0) chownSync(at('closed'), 999, 999) // as a database's container does
    symlinkSync('../elsewhere', at('link'))
    writeFileSync(at('café'), 'accent\n')
    const server = createServer().listen(at('mine.sock'))
    onTestFinished(() => void server.close())
    const { uid, mtimeMs } = statSync(at('closed'))

    const project = await create(written)
    // An engine that is rootless, or in a virtual machine, shows the user's own files as root's.
    const closed = expect.stringMatching(
      `^(${uid}${uid === process.getuid!() ? '|0' : ''}) 700 ${Math.floor(mtimeMs / 1000)}$`,
    )
    const emptied = ['faultline', 'node_modules']
    expect(await run(project, 'writer')).toEqual([closed, '../elsewhere', 'accent', 'mine', ...emptied])
    const shared = ['page', 'nested', 'changed', 'made', '700', 'setting', 'wal', expect.stringContaining('Read-only')]
    expect(await run(project, 'reader')).toEqual(shared)
    expect([existsSync(at('absent')), readdirSync(at('public'))]).toEqual([false, ['index']])
    expect(project.specOf('writer').startRemedy?.english).toContain('writer got a copy of ./closed. ')
    expect(project.specOf('reader').startRemedy).toBeNull()
  })

  it('that are read-only show what another service writes to a part of them, and have no socket of the user', async () => {
    const written = projectWith(
      `services:
  writer: { image: BASE, volumes: ["./www/new:/new"], command: [sh, -c, "echo changed > /new/file"] }
  reader: { image: BASE, volumes: ["./www:/www:ro", "./run:/s:ro"], command: [sh, -c, "cat /www/page /www/new/file; ls /s"] }
`,
      { 'www/page': '', 'www/new/file': 'old', 'run/pid': '' },
    )
    const server = createServer().listen(join(written.folder, 'run/db'))
    onTestFinished(() => void server.close())
    const project = await create(written)
    writeFileSync(join(written.folder, 'www/page'), 'not copied\n')
    await run(project, 'writer')
    expect(await run(project, 'reader')).toEqual(['not copied', 'changed', 'pid'])
  })

  it('that are files or parts are subpaths of a volume where that works, and arrive on an engine that ignores subpaths', async () => {
    const written = projectWith(
      `services:
  web:
    image: BASE
    volumes: ["./site:/site", "./site/www:/www", "./group:/etc/group"]
    configs: [{ source: inline, target: /inline }]
    command: [sh, -c, "echo new > /www/index; cat /site/www/index /etc/group /inline"]
configs: { inline: { content: written } }
`,
      { 'site/www/index': 'old', group: 'mine:x:5:\n' },
    )
    const hasSubpaths = engine.name === 'Docker' && engine.serves('1.45')
    const serves = vi.spyOn(engine, 'serves').mockReturnValue(true)
    onTestFinished(() => serves.mockRestore())
    const project = await create(written)
    expect(await run(project, 'web')).toEqual(['new', 'mine:x:5:', 'written'])
    const { Mounts } = await engine.call('GET', `/containers/${project.containerOf('web')}/json`, { schema: z.any() })
    if (hasSubpaths) expect(Mounts.map(({ Type }) => Type)).toEqual(['volume', 'volume', 'volume'])
  })

  it('that are private belong to the container’s user, if the engine’s mounts have no owners', async () => {
    const reading = (file: string) => `volumes: ["./${file}:/key"], command: [stat, -c, "%u %a", /key]`
    const written = projectWith(
      `services:
  named: { build: ., ${reading('one')} }
  numbered: { image: BASE, user: "1234:5", ${reading('two')} }
`,
      { Dockerfile: `FROM ${BASE_IMAGE}\nUSER node\n`, one: '', two: '' },
    )
    for (const file of ['one', 'two']) chmodSync(join(written.folder, file), 0o600)
    await provideImages(written.configured(), { onProgress: () => {} })
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin')
    const project = await create(written).finally(() => platform.mockRestore())
    expect([await run(project, 'named'), await run(project, 'numbered')]).toEqual([['1000 600'], ['1234 600']])
  })

  it('that are too large are refused, and the remedy names the largest part', async () => {
    const written = projectWith('services: { web: { image: BASE, volumes: [".:/app"] } }')
    mkdirSync(join(written.folder, 'dumps'))
    writeFileSync(join(written.folder, 'dumps/all.sql'), '')
    truncateSync(join(written.folder, 'dumps/all.sql'), COPIED_BYTES_MAX + 1) // a sparse file takes no space
    const refusal = await create(written).catch((error) => error)
    expect(refusal.message).toContain('exceed the limit of 2 GB')
    expect(refusal.remedy.english).toContain('empty: [./dumps]')
  })
})

it('a project with the engine’s socket is refused while the user’s own runs', async () => {
  const written = projectWith('services: { proxy: { image: BASE, volumes: ["./docker.sock:/s:ro"] } }')
  const id = newLabId(engine)
  const Labels = { ...labelsOf(id), 'com.docker.compose.project': written.name }
  await startContainer(engine, id, ['sleep', '60'], { Labels })
  const [name] = (await namesWith(engine, id)).containers
  await expect(create(written)).rejects.toThrow(`can't run beside ${name}.`)
})

it('a container has its variables, configs and secrets, can bind to its names, and runs its hooks', async () => {
  const binds = `for (const name of ['broker', 'queue']) net.createServer().listen(name.length + 9000, name, function () {
        net.connect(this.address().port, name, () => { console.log(name); this.unref() }).end().resume() }).on('connection', (one) => one.end())`
  const written = projectWith(
    `services:
  broker:
    image: BASE
    hostname: queue
    environment: { PRICE: "$$5 \${UNIT}" }
    configs: [{ source: inline, target: /etc/new/app.conf }]
    secrets: [filed, { source: token, mode: 0400 }]
    command: [sh, -c, 'echo $$PRICE $$HOSTNAME; cat /etc/new/app.conf /run/secrets/*; stat -c " %a" /run/secrets/token; node /binds.js | sort']
    volumes: ["./binds.js:/binds.js:ro"]
  hooked:
    image: BASE
    command: [sleep, "60"]
    stop_signal: SIGINT
    ulimits: { core: 0 }
    stop_grace_period: 3s
    deploy: { restart_policy: { condition: on-failure, max_attempts: 2 } }
    post_start: [{ command: [sh, -c, "sleep 0.2; echo $$CODE > /code"], environment: { CODE: 7 } }]
    pre_stop: [{ command: [sh, -c, "exit $$(cat /code)"] }]
configs: { inline: { content: "unit $\${UNIT} is \${UNIT}\\n" } }
secrets: { filed: { file: ./secret.txt }, token: { environment: TOKEN } }
`,
    {
      '.env': "UNIT=each\nTOKEN='to$ken'\n",
      'secret.txt': 'filed\n',
      'binds.js': `const net = require('net'); ${binds}`,
    },
  )
  const project = await create(written)
  expect(await run(project, 'broker')).toEqual([
    '$5 each queue',
    'unit ${UNIT} is each',
    'filed',
    'to$ken 400',
    'broker',
    'queue',
  ])
  expect(project.networksOf('broker')).toMatchObject([{ aliases: ['broker', `${written.name}-broker-1`, 'queue'] }])
  expect(project.specOf('hooked')).toMatchObject({ restart: 'on-failure:2', stopSignal: 'SIGINT', stopGraceMs: 3000 })
  await engine.call('POST', `/containers/${project.containerOf('hooked')}/start`)
  const container = new Container(
    { engine, signal: new AbortController().signal } as never,
    project.containerOf('hooked'),
  )
  const { hooks } = project.specOf('hooked')
  await runHooks(container, 'hooked', 'post_start', hooks.post_start)
  await expect(runHooks(container, 'hooked', 'pre_stop', hooks.pre_stop)).rejects.toThrow(
    'A pre_stop hook of hooked failed with exit code 7.',
  )
})

describe('images', () => {
  const quietly = { onProgress: () => {} }
  const exists = (image: string) =>
    engine.call('GET', `/images/${image}/json`, { schema: z.any() }).then(Boolean, () => false)

  it('are built once, and again after `forgetImages`, which leaves no older build', async () => {
    const files = { Dockerfile: `FROM ${BASE_IMAGE}\nCOPY code /code\n`, code: 'first' }
    const { folder, configured } = projectWith('services: { web: { build: . } }', files)
    const shown: string[] = []
    const first = (await provideImages(configured(), { onProgress: (text) => shown.push(`${text}`) }))!
    expect(shown[0]).toBe('Building the image of web…')
    forgetImages()
    expect((await provideImages(configured(), quietly))!.version).toBe(first.version)
    writeFileSync(join(folder, 'code'), 'second')
    expect((await provideImages(configured(), quietly))!.version).toBe(first.version)
    forgetImages()
    const second = (await provideImages(configured(), quietly))!
    expect(second.version).not.toBe(first.version)
    expect([await exists(first.ids['web']!), await exists(second.ids['web']!)]).toEqual([false, true])
  })

  it('of another process stay while it runs, and go with the next build after its end', async () => {
    const files = { Dockerfile: `FROM ${BASE_IMAGE}\nCOPY code /code\n`, code: 'first' }
    const { folder, configured } = projectWith('services: { web: { build: . } }', files)
    const first = (await provideImages(configured(), quietly))!.ids['web']!
    const other = spawn('sleep', ['60'])
    onTestFinished(() => void other.kill())
    const { RepoTags } = await engine.call('GET', `/images/${first}/json`, { schema: z.any() })
    const repo = RepoTags[0].replace(/\d+:web$/, other.pid)
    await engine.call('POST', `/images/${first}/tag`, { query: { repo, tag: 'web' } })
    writeFileSync(join(folder, 'code'), 'second')
    const isLeftByBuild = async () => {
      forgetImages()
      await provideImages(configured(), quietly)
      return exists(first)
    }
    expect(await isLeftByBuild()).toBe(true)
    other.kill()
    await once(other, 'exit')
    expect(await isLeftByBuild()).toBe(false)
  })

  it('that the engine has for another platform are not replaced', async () => {
    const { configured } = projectWith('services: { web: { image: BASE, platform: linux/s390x } }')
    const { DriverStatus } = await engine.call('GET', '/info', { schema: z.any() })
    if (engine.serves('1.47') || !String(DriverStatus).includes('containerd'))
      await expect(provideImages(configured(), quietly)).rejects.toThrow('the project asks for s390x')
  })

  it('whose build fails show its last lines, and leave no container; nor does a canceled build', async () => {
    const before = await namesWith(engine)
    const building = (step: string) =>
      projectWith('services: { web: { build: . } }', { Dockerfile: `FROM ${BASE_IMAGE}\nRUN ${step}\n` }).configured()
    await expect(provideImages(building('echo no such $((6 * 7)); false'), quietly)).rejects.toMatchObject({
      code: 'missing',
      message: expect.stringContaining('no such 42'),
    })
    const cancel = new AbortController()
    const onProgress = (text: unknown) => /^ {2}web: .*at 42/.test(`${text}`) && cancel.abort(new Error('canceled'))
    const canceled = provideImages(building('echo at $((6 * 7)); sleep 600'), { onProgress, signal: cancel.signal })
    await expect(canceled).rejects.toThrow('canceled')
    await expect.poll(() => namesWith(engine), { timeout: 30_000 }).toEqual(before)
  })

  it('that are missing are not pulled against their pull_policy', async () => {
    const { configured } = projectWith('services: { web: { image: faultline-nowhere, pull_policy: never } }')
    await expect(provideImages(configured(), quietly)).rejects.toThrow('its pull_policy is never')
  })
})

it('a container follows the one whose network it shares, when that one has been replaced', async () => {
  const compose = `services:
  owner: { image: BASE, command: sleep 600 }
  guest: { image: BASE, command: node -p process.env.WAIT, environment: { WAIT: 1s }, network_mode: 'service:owner' }
`
  const project = await create(projectWith(compose))
  expect(await project.renew('owner', { WAIT: '2s' })).toEqual(['WAIT'])
  await engine.call('POST', `/containers/${project.containerOf('owner')}/start`)
  expect(await project.renew('guest', {})).toEqual([])
  expect(await run(project, 'guest')).toEqual(['1s'])
})
