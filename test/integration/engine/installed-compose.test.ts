/** Compares Faultline's own resolver of compose projects with the real Compose, and runs `new` with and without it. */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { loadProject } from '@shared/drafts/compose/load'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { draftSourceAt } from '../../../src-main/applications/loading/draft-source'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { PROJECTS } from '../../compose-projects'
import { folderWith } from '../../folder'
import { Sandbox } from './command-line'

const CLI = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url))

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

async function draftIn(folder: string, args: string[], env = {}): Promise<string> {
  const { ended } = sandbox.launch(process.execPath, [CLI, 'new', 'ours.yaml', ...args], env, folder)
  expect(await ended).toMatchObject({ code: 0 })
  return readFileSync(join(folder, 'ours.yaml'), 'utf8')
}

describe.skipIf(findOnPath('docker-compose') === null)('with Compose installed', () => {
  it.each(Object.keys(PROJECTS))('both ways resolve the project with %s alike', (name) => {
    const folder = folderWith(PROJECTS[name])
    const { compose, ...source } = draftSourceAt(join(folder, 'compose.yaml'), folder)
    let printed = null
    const config = (files, variables) => (printed = compose.config(files, variables))
    const byCompose = loadProject({ ...source, compose: { ...compose, config } })
    expect(printed).toContain('"services"')
    expect(loadProject(source)).toEqual(byCompose)
  })

  it('copies no value of the shell, and no secret of .env', async () => {
    const env = { REGION: 'hush', API_TOKEN: 'hush', HOST: 'hush' }
    const text = await draftIn(folderWith(PROJECTS['variables']), ['--from', 'compose.yaml'], env)
    expect(text).not.toContain('hush')
    expect(parse(text).services.web.env).toMatchObject({ REQUIRED: '${env.REGION}', SIGNED: 'x-${env.API_TOKEN}' })
  })

  it('lets Compose fetch no remote file', async () => {
    let connections = 0
    const server = createServer((socket) => socket.destroy(void connections++))
    onTestFinished(() => void server.close())
    await new Promise((listening) => server.listen(0, '127.0.0.1', listening))
    const remote = `oci://127.0.0.1:${server.address().port}/project`
    const folder = folderWith({ 'compose.yaml': `include: ["${remote}"]\nservices: { web: { build: . } }` })
    expect(draftSourceAt(join(folder, 'compose.yaml'), folder).compose.config(['compose.yaml'], {})).toBeNull()
    expect(await draftIn(folder, ['--from', 'compose.yaml'])).toContain(`Left out ${remote}`)
    expect(connections).toBe(0)
  })
})

it('drafts from --run alone, with the .env of the folder', async () => {
  const folder = folderWith({ '.env': 'REDIS_URL=redis://localhost' })
  const text = await draftIn(folder, ['--run', 'app=npm start', '--run', 'mailer=node mail.js'])
  const env = { REDIS_URL: 'redis://${cache}' }
  expect(parse(text).services).toEqual({
    app: { run: 'npm start', env },
    mailer: { run: 'node mail.js', port: 'none', env },
    cache: { use: 'valkey' },
  })
})
