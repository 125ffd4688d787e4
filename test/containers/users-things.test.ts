/**
 * The user's project runs while the lab runs a copy of it, which writes to all that it mounts. However the lab ends, the
 * user's things are as they were, and nothing of the lab is left.
 */
import { randomBytes, randomInt } from 'node:crypto'
import { lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { z } from 'zod'
import { runCompose } from '../../src-main/lab/containers/compose'
import { findEngine } from '../../src-main/lab/containers/engine'
import { resolveProject } from '../../src-main/lab/containers/project'
import { framesOf } from '../../src-main/lab/containers/streams'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { folderWith } from '../folder'
import { type RunningCommand, Sandbox } from '../integration/engine/command-line'
import { until } from '../until'
import { namesWith, removeImagesOf } from './things'

const engine = await findEngine()
const sandbox = new Sandbox()
const name = `test-${randomBytes(4).toString('hex')}`
const subnet = `10.${randomInt(200, 250)}.${randomInt(256)}`
const port = process.env['FAULTLINE_PORTS']!.split('-')[1]

/** It appends to all its mounts when it starts, and for each request. */
const APP = `const { appendFileSync } = require('node:fs')
const files = ['/named/log', '/external/log', '/bound/log', '/data/log', '/settings.json', '/anonymous/log']
const write = () => files.forEach((file) => appendFileSync(file, process.env.HOSTNAME + '\\n'))
write()
require('node:http').createServer((_, response) => response.end(write())).listen(8080, () => console.log('written'))
`

const folder = folderWith({
  'compose.yaml': `name: ${name}
services:
  web:
    build: { context: app, tags: ["${name}/web:1"] }
    image: ${name}/web
    container_name: ${name}-web
    restart: always
    stop_signal: SIGKILL
    ports: ["127.0.0.1:${port}:8080"]
    networks: { fixed: { ipv4_address: ${subnet}.10 }, outer: {} }
    volumes: ["named:/named", "external:/external", "bound:/bound", "./data:/data", "./settings.json:/settings.json", /anonymous]
  job:
    profiles: [jobs] # only the lab runs it, so the folder that it mounts doesn't exist
    image: ${name}/web
    command: "true"
    volumes: ["./absent:/absent:ro"]
networks:
  fixed: { name: ${name}-fixed, ipam: { config: [{ subnet: ${subnet}.0/24 }] } }
  outer: { name: ${name}-outer, external: true }
volumes:
  named: { name: ${name}-named }
  external: { name: ${name}-external, external: true }
  bound: { driver_opts: { type: none, o: bind, device: "\${PWD}/bound" } }
`,
  'system.yaml': `system: 1
name: shop
compose: { files: [compose.yaml], profiles: [jobs] }
services: { job: { once: true } }
requests: { write: POST / }
`,
  'app/Dockerfile': `FROM ${BASE_IMAGE}\nCOPY app.js /app.js\nCMD ["node", "/app.js"]\n`,
  'app/app.js': APP,
  'data/log': '',
  'bound/log': '',
  'settings.json': '',
})
const own = resolveProject([join(folder, 'compose.yaml')])
const get = (path: string, query = {}) => engine.call('GET', path, { query, schema: z.any() })

async function outputOf(stream: AsyncIterable<Buffer>): Promise<string> {
  return (await Array.fromAsync(framesOf(stream))).map(({ data }) => data).join('')
}

async function hasWritten(container: string): Promise<boolean> {
  const logs = await engine.stream('GET', `/containers/${container}/logs`, { query: { stdout: true } })
  return (await outputOf(logs)).includes('written')
}

/** The engine's lists are whole, so they also show whatever the lab has left. */
async function usersThings() {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => {
    const stats = lstatSync(join(folder, path))
    return [path, stats.ctimeMs, stats.isFile() && readFileSync(join(folder, path), 'utf8')]
  })
  const { Id, State, RestartCount, NetworkSettings } = await get(`/containers/${name}-web/json`)
  const tags = (await get('/images/json')).flatMap((image) => (image.RepoTags ?? []).map((tag) => `${tag} ${image.Id}`))
  const inVolumes = ['sh', '-c', 'for file in /named/* /external/* /anonymous/*; do echo $file; cat $file; done']
  return {
    files,
    inVolumes: await outputOf(await engine.exec(Id, inVolumes)),
    container: { Id, State, RestartCount, NetworkSettings },
    networks: [await get(`/networks/${name}-fixed`), await get(`/networks/${name}-outer`)],
    volumes: [await get(`/volumes/${name}-named`), await get(`/volumes/${name}-external`)],
    tags: tags.filter((tag) => !/^(?:localhost\/faultline\/|<none>)/.test(tag)).toSorted(),
    all: await namesWith(engine),
  }
}

let before: Awaited<ReturnType<typeof usersThings>>

beforeAll(async () => {
  await engine.call('POST', '/networks/create', { body: { Name: `${name}-outer` } })
  await engine.call('POST', '/volumes/create', { body: { Name: `${name}-external` } })
  await runCompose(engine, own, ['up', '--detach', '--build'])
  await until('the user’s container has written', () => hasWritten(`${name}-web`))
  writeFileSync(join(folder, 'app/app.js'), `${APP}// so a build under the user's tag would move it\n`)
  before = await usersThings()
}, 120_000)

afterAll(async () => {
  await sandbox.close()
  await runCompose(engine, own, ['down', '--volumes'])
  await engine.call('DELETE', `/networks/${name}-outer`)
  await engine.call('DELETE', `/volumes/${name}-external`)
  await removeImagesOf(engine, name)
}, 120_000)

/** The user's variables would lead a careless Compose to the user's project. */
function startRun(hold: string): RunningCommand {
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1
title: Beside the user's project
cluster: { system: ${join(folder, 'system.yaml')} }
load: { rate: 10/s }
phases: { warmup: 0s, baseline: ${hold}, faults: 1s, recovery: 0s }
`,
  )
  const variables = {
    COMPOSE_PROJECT_NAME: name,
    COMPOSE_REMOVE_ORPHANS: 'true',
    COMPOSE_FILE: join(folder, 'compose.yaml'),
  }
  return sandbox.start(['run', plan, '--trust', '--json'], variables)
}

const labsWeb = async () => (await get('/containers/json', { filters: { label: ['dev.faultline.node=web'] } }))[0]?.Id

const MOMENTS = {
  'while the lab creates its containers': async () =>
    (await namesWith(engine)).networks.length > before.all.networks.length,
  'while the lab’s container writes': async () => (await labsWeb()) !== undefined && hasWritten(await labsWeb()),
}

async function runUntil(hasCome: () => Promise<boolean>): Promise<RunningCommand> {
  const going = startRun('60s')
  await until('the moment has come', async () => going.child.exitCode !== null || hasCome())
  expect(going.child.exitCode, going.stderr()).toBeNull()
  return going
}

it('after a run', async () => {
  const { stdout, stderr } = await startRun('1s').ended
  expect(stdout, stderr).not.toBe('')
  const { end, requests } = JSON.parse(stdout)
  expect(end).toBe('COMPLETED')
  expect(requests.ok).toBeGreaterThan(0)
  expect(await usersThings()).toEqual(before)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})

for (const [moment, hasCome] of Object.entries(MOMENTS)) {
  it(`after a cancel ${moment}`, async () => {
    const going = await runUntil(hasCome)
    process.kill(-going.pid, 'SIGINT') // as Ctrl-C does
    expect(JSON.parse((await going.ended).stdout)).toMatchObject({ end: 'CANCELED' })
    expect(await usersThings()).toEqual(before)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })

  it(`after a SIGKILL ${moment}`, async () => {
    const going = await runUntil(hasCome)
    going.child.kill('SIGKILL')
    await until('the janitor has ended', () => sandbox.processes().length === 0)
    expect(await usersThings()).toEqual(before)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })
}
