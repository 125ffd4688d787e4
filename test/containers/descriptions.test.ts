/** A description with `compose`, as Compose resolves it: what a person is asked, and what a run keeps of its secrets. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { writtenVersionOf, saveSurvey } from '../../src-main/applications/loading/surveys'
import { parseSystem, readSystem } from '../../src-main/applications/loading/read-system'
import { disclosureOf } from '../../src-main/applications/loading/disclosure'
import { loadPlanDescription } from '../../src-main/applications/loading/located'
import { userProjectOf } from '../../src-main/applications/compose/user-project'
import { filesOf } from '../../src-main/studies/programs'
import { folderWith, newFolder } from '../folder'
import { Sandbox } from '../integration/engine/command-line'

const SECRETS = { ofEnv: 'tr0ub4dor-of-env', ofEnvFile: 'tr0ub4dor-of-file', written: 'tr0ub4dor-written' }

const FILES = {
  '.env': `DB_PASSWORD=${SECRETS.ofEnv}\nTIMEOUT=1000\n`,
  'web.env': `API_TOKEN=${SECRETS.ofEnvFile}\n`,
  'compose.yaml': `
name: mixed
include: [redis.yaml]
services:
  web:
    image: faultline-test-base
    init: true
    command: [node, /web.mjs, --password, ${SECRETS.written}]
    ports: ["8080"]
    env_file: web.env
    environment:
      DB: postgres://shop:\${DB_PASSWORD}@db.prod.example/shop
      TIMEOUT_MS: \${TIMEOUT}
    volumes: ["./web.mjs:/web.mjs:ro"]
    depends_on: [my-api]
  my-api: { image: is-never-pulled, expose: [3000], depends_on: [redis] }
`,
  'redis.yaml':
    'services: { redis: { image: faultline-test-base, command: redis-server --protected-mode no, expose: [6379] } }',
  // It gives its secrets away in its log, and in each failed answer.
  'web.mjs': `
import { createServer } from 'node:http'
const { DB, API_TOKEN, MAIL, TIMEOUT_MS } = process.env
const secrets = [API_TOKEN, process.argv[3], DB].join(' ')
const get = (url) => fetch(url, { signal: AbortSignal.timeout(Number(TIMEOUT_MS)) }).then((answer) => answer.text())
console.log(\`timeout \${TIMEOUT_MS} with \${secrets}\`)
createServer((_, response) =>
  Promise.all([get('http://my-api:3000/'), get(MAIL + '/send')]).then(
    (texts) => response.end(texts.join(' ')),
    () => response.writeHead(502).end(secrets),
  ),
).listen(8080)
`,
  'api.mjs': `
import { createServer } from 'node:http'
import { connect } from 'node:net'
createServer((_, response) => {
  const redis = connect(Number(process.env.REDIS_PORT), '127.0.0.1', () => redis.write('PING\\r\\n'))
  redis.once('data', (reply) => (redis.end(), response.end(String(reply).trim()))).on('error', () => response.destroy())
}).listen(process.env.PORT, '127.0.0.1')
`,
  'system.yaml': `
system: 1
compose: ./compose.yaml
services:
  web: { env: { MAIL: "\${mail.url}" } }
  my_api: { run: node api.mjs, env: { REDIS_PORT: "\${redis.port}" } }
  mail: { answers: { GET /send: { body: sent } } }
requests:
  home: { http: GET /, contains: +PONG sent }
`,
  'plan.yaml': `
faultline: 1
title: Mixed
cluster: { system: ./system.yaml, env: { web: { TIMEOUT_MS: 200 } } }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 2s, recovery: 1s, hold: 1s }
timeline: [{ id: slow, at: 0s, for: 1500ms, fault: latency, latency: 500ms, target: web->my_api }]
`,
}

const read = (folder: string) => loadPlanDescription({ reference: join(folder, 'system.yaml'), settings: {} })
const change = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))

beforeEach(() => void vi.stubEnv('FAULTLINE_DATA', newFolder()))
afterEach(() => void vi.unstubAllEnvs())

describe('what a person accepts', () => {
  it.each([
    ['compose.yaml', 'init: true', 'privileged: true'],
    ['redis.yaml', '--protected-mode no', '--loadmodule /x.so'],
    ['.env', 'TIMEOUT=1000', 'TIMEOUT=1'],
    ['.env', SECRETS.ofEnv, 'an0ther-passw0rd'], // a value with the name of a secret may be a command
    ['web.env', 'API_TOKEN', 'NODE_OPTIONS=--inspect\nAPI_TOKEN'],
  ])('changes with %s, and the changed project does not start in its place', (file, from, to) => {
    const folder = folderWith(FILES)
    const before = read(folder)
    change(join(folder, file), from, to)
    expect(read(folder).reviewed.text).not.toBe(before.reviewed.text)
    expect(() => userProjectOf(before)).toThrow('has changed since it was read')
  })

  it('changes with a new override file', () => {
    const folder = folderWith(FILES)
    const before = read(folder).reviewed.text
    writeFileSync(join(folder, 'compose.override.yml'), 'services: { web: { pid: host } }')
    expect(read(folder).reviewed.text).not.toBe(before)
  })

  it('changes when a mounted path becomes a link to somewhere else', () => {
    const folder = folderWith({ ...FILES, 'compose.override.yml': 'services: { redis: { volumes: [./data:/data] } }' })
    const before = read(folder).reviewed.text
    mkdirSync(join(folder, 'data'))
    expect(read(folder).reviewed.text).toBe(before)
    rmdirSync(join(folder, 'data'))
    symlinkSync(newFolder(), join(folder, 'data'))
    expect(read(folder).reviewed.text).not.toBe(before)
  })

  it('names the variables of the shell and the env files that the project gets', () => {
    const outer = join(folderWith({ keys: 'HMAC=tr0ub4dor-outer' }), 'keys')
    for (const name of ['DEPLOY', 'GRANTED', 'UNUSED']) vi.stubEnv(name, `tr0ub4dor-${name}`)
    const redis = `{ env_file: ${outer}, environment: { A: "\${DEPLOY}" }, secrets: [s] }`
    const override = `services: { redis: ${redis} }\nsecrets: { s: { environment: GRANTED } }`
    const configured = read(folderWith({ ...FILES, 'compose.override.yml': override }))
    const items = disclosureOf(configured).flatMap((section) => section.items)
    expect(items.map(({ text }) => text)).toEqual(expect.arrayContaining(['DEPLOY, GRANTED', outer]))
    expect(JSON.stringify([items, configured])).not.toContain('tr0ub4dor')
  })

  it('stays with a comment and a survey, has no secret, and keeps its survey with another password', () => {
    const folder = folderWith(FILES)
    const before = read(folder)
    expect(JSON.stringify(before)).not.toContain('tr0ub4dor')
    appendFileSync(join(folder, 'compose.yaml'), '# a remark\n')
    const { version } = before.description.compose
    const redis = { ports: [6379], mainPort: 6379, speaks: 'tcp', isStep: false, calls: [], page: null }
    saveSurvey(before.description, folder, {
      version,
      written: writtenVersionOf(before.description),
      services: { redis },
    })
    const reviewed = { ...before.reviewed, equivalents: expect.any(Function) }
    expect(read(folder)).toMatchObject({ reviewed, description: { compose: { isSurveyed: true } } })
    change(join(folder, '.env'), SECRETS.ofEnv, 'an0ther-passw0rd')
    expect(read(folder).description.compose.isSurveyed).toBe(true)
  })
})

it('a study watches the files that containers mount', () => {
  const folder = folderWith({ ...FILES, 'compose.override.yml': 'services: { redis: { volumes: [./conf:/conf] } }' })
  mkdirSync(join(folder, 'conf'))
  writeFileSync(join(folder, 'conf', 'redis.conf'), '')
  expect(filesOf(read(folder))).toContain(join(folder, 'conf', 'redis.conf'))
})

it.each([
  ['compose: ./compos.yaml', 'there is no compose file ./compos.yaml', null],
  ['compose: { files: compose.yaml, empty: ./web.js }', 'no service mounts ./web.js', './web.mjs'],
  ['compose: { files: compose.yaml, profiles: "a\\0" }', 'null bytes', null],
  ['compose: ./broken.yaml', 'NOT_SET', null],
])('%s is explained', (line, problem, suggestion) => {
  const folder = folderWith({ ...FILES, 'broken.yaml': 'services: { a: { image: "${NOT_SET:?}" } }' })
  expect(parseSystem(`system: 1\n${line}`, folder).problems).toMatchObject([
    { line: 2, message: expect.stringContaining(problem), suggestion },
  ])
})

it('an error of a compose file that is given directly names no line of a description', () => {
  const folder = folderWith({ 'compose.yaml': 'services: { a: { image: x, network_mode: host } }' })
  expect(`${readSystem('./compose.yaml', folder).found.problem}`).toMatch(/^\.\/compose.yaml: a has network_mode/)
})

describe('containers beside a local process and canned answers', () => {
  const [folder, sandbox] = [folderWith(FILES), new Sandbox()]
  const plan = join(folder, 'plan.yaml')
  afterAll(() => sandbox.close())

  it('are shown in the question with the real database, and without its password', async () => {
    const { code, stderr } = await sandbox.run('run', plan)
    expect(code).toBe(2)
    for (const line of ['web image: faultline-test-base', 'my_api: node api.mjs', 'web DB: db.prod.example'])
      expect(stderr).toContain(line)
    expect(stderr).not.toMatch(/tr0ub4dor|is-never-pulled/)
  })

  it('are not exported before their links are known', async () => {
    const { code, stderr } = await sandbox.run('export', plan, '--to', 'chaos-mesh', '--out', join(sandbox.dir, 'out'))
    expect([code, stderr]).toEqual([2, expect.stringContaining('faultline system try')])
  })

  it("call each other with the plan's variable, and no secret is kept", { timeout: 120_000 }, async () => {
    const { stdout, stderr } = await sandbox.run('run', plan, '--trust', '--json')
    expect(JSON.parse(stdout || '{}'), stderr).toMatchObject({ end: 'COMPLETED' })
    const kept = readdirSync(sandbox.data, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'))
    const all = [stdout, stderr, ...kept].join('\n')
    expect(all).toContain('timeout 200 with ${env.API_TOKEN} ${env.PASSWORD} postgres://shop:${env.DB_PASSWORD}@')
    expect(all).toMatch(/502[^"]*\$\{env\.API_TOKEN\}/)
    expect(all.match(/.{0,60}tr0ub4dor/)).toBeNull()
  })

  it('are exported afterwards', async () => {
    const { code, stdout } = await sandbox.run('export', plan, '--to', 'chaos-mesh', '--out', join(sandbox.dir, 'out'))
    expect([code, stdout]).toEqual([0, expect.stringContaining('Exported 1 of 1')])
  })
})
