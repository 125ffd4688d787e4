/** `resolveProject` with the real Compose. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { resolveProject } from '../../../src-main/lab/containers/project'
import { folderWith } from '../../folder'
import { isInstalled } from './command-line'

afterEach(() => vi.unstubAllEnvs())

const FILES = {
  'compose.yaml': `
    include: ['\${PART}/compose.yaml']
    services:
      web: { extends: { file: base.yaml, service: base }, env_file: [web.env, { path: later.env, required: false }] }
      job: { image: 'job:\${TAG:-one}', profiles: [jobs], working_dir: '\${PWD}' }`,
  '.env': 'PART=part',
  'base.yaml': 'services: { base: { image: web } }',
  'web.env': 'A=1',
  'part/compose.yaml': "services: { db: { image: 'db:${DB_TAG:-one}' } }",
}

describe.skipIf(!isInstalled('docker-compose'))('a resolved project', () => {
  it.each([
    ['.env', 'PART=part\nTAG=changed'],
    ['base.yaml', 'services: { base: { image: changed } }'],
    ['web.env', 'A=changed'],
    ['later.env', 'B=changed'],
    ['part/compose.yaml', 'services: { db: { image: changed } }'],
    ['part/.env', 'DB_TAG=changed'],
  ])('is remembered until %s is written', (name, text) => {
    const folder = folderWith(FILES)
    const resolved = () => resolveProject([join(folder, 'compose.yaml')], ['jobs'])
    expect(resolved()).toBe(resolved())
    writeFileSync(join(folder, name), text)
    expect(JSON.stringify(resolved())).toContain('changed')
  })

  it('follows the profiles and the variables of the shell, and has its own folder as PWD', () => {
    const folder = folderWith(FILES)
    const files = [join(folder, 'compose.yaml')]
    expect(Object.keys(resolveProject(files).services)).toEqual(['db', 'web'])
    expect(resolveProject(files, ['jobs']).services.job).toMatchObject({ image: 'job:one', working_dir: folder })
    vi.stubEnv('TAG', 'two')
    expect(resolveProject(files, ['jobs']).services.job.image).toBe('job:two')
  })

  it('is refused in Compose’s words, until the mistake is corrected', () => {
    const folder = folderWith({ 'compose.yaml': "services: { web: { image: '${IMAGE:?name an image}${UNSET}' } }" })
    const resolved = () => resolveProject([join(folder, 'compose.yaml')])
    expect(resolved).toThrow(/^Compose can’t read .*compose.yaml: [^\n]*name an image$/)
    writeFileSync(join(folder, '.env'), 'IMAGE=web')
    expect(resolved().services.web.image).toBe('web')
  })

  it.each([
    ['.env', 'A="tr0ub4dor', /\.env has an error in or before line \d/],
    ['web.env', 'A=1\ntr0ub4dor!', /web\.env has an error in or before line 2/],
    ['web.env', 'A=tr0ub4dor${', /web\.env has an error in a value/],
    ['.env', 'PORT=tr0ub4dor', /\$\{env\.PORT\}/],
  ])('is refused without the content of %s: %j', (name, text, reason) => {
    const compose = "services: { web: { image: web, env_file: web.env, ports: ['${PORT:-80}'] } }"
    const folder = folderWith({ 'compose.yaml': compose, 'web.env': '', [name]: text })
    const resolved = () => resolveProject([join(folder, 'compose.yaml')])
    expect(resolved).toThrow(reason)
    expect(resolved).not.toThrow('tr0ub4dor')
  })

  it('has the DOCKER_HOST of the user', () => {
    vi.stubEnv('DOCKER_HOST', undefined)
    const folder = folderWith({
      'compose.yaml': "services: { web: { image: web, environment: [DOCKER_HOST, 'A=${DOCKER_HOST}'] } }",
      '.env': 'DOCKER_HOST=unix:///dev/null/own',
    })
    const { environment } = resolveProject([join(folder, 'compose.yaml')]).services.web
    expect(environment).toEqual({ DOCKER_HOST: 'unix:///dev/null/own', A: 'unix:///dev/null/own' })
  })

  it.each(['oci://HOST/project', 'http://HOST/project.git#main'])('fetches nothing from %s', async (url) => {
    let connections = 0
    const server = createServer((socket) => socket.destroy(void connections++))
    onTestFinished(() => void server.close())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const folder = folderWith({
      'compose.yaml': `include: ['${url.replace('HOST', `127.0.0.1:${server.address().port}`)}']`,
      '.env': 'COMPOSE_EXPERIMENTAL_GIT_REMOTE=true\nCOMPOSE_EXPERIMENTAL_OCI_REMOTE=true',
    })
    expect(() => resolveProject([join(folder, 'compose.yaml')])).toThrow('Faultline doesn’t fetch such files')
    await new Promise((accepted) => setImmediate(() => setImmediate(accepted)))
    expect(connections).toBe(0)
  })
})
