/** The trial of compose projects whose ports, steps and links are known to the test, and to no file. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ProjectSurvey } from '@shared/descriptions/compose/survey'
import type { TrialStep } from '@shared/descriptions/trial'
import { inRoot } from '../../src-main/setup/places.mjs'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { folderWith } from '../folder'
import { Sandbox } from '../integration/engine/command-line'

/** Returns a compose file whose services run the programs of their names, with a data folder of its own. */
function projectOf(services: Record<string, object>, program = 'unannounced.mjs') {
  const common = { image: BASE_IMAGE, volumes: ['./app.mjs:/app.mjs:ro', 'shared:/shared'] }
  const all = Object.entries(services).map(([key, own]) => [
    key,
    { ...common, command: `node /app.mjs ${key}`, ...own },
  ])
  const folder = folderWith({
    'app.mjs': readFileSync(inRoot('test', 'services', program), 'utf8'),
    Dockerfile: `FROM ${BASE_IMAGE}\nEXPOSE 8080\n`,
    'compose.yaml': JSON.stringify({ services: Object.fromEntries(all), volumes: { shared: {} } }),
  })
  const sandbox = new Sandbox()
  afterAll(() => sandbox.close())
  return { sandbox, file: join(folder, 'compose.yaml') }
}

async function tried(sandbox: Sandbox, file: string): Promise<{ ok: boolean; steps: TrialStep[] }> {
  const { stdout, stderr } = await sandbox.run('system', 'try', file, '--trust', '--json')
  expect(stdout, stderr).not.toBe('')
  return JSON.parse(stdout)
}

function surveyIn({ data }: Sandbox): ProjectSurvey['services'] {
  const [name] = readdirSync(join(data, 'surveys'))
  return JSON.parse(readFileSync(join(data, 'surveys', name), 'utf8')).services
}

const warningsIn = (steps: TrialStep[]) => steps.filter(({ ok }) => !ok).map(({ answer, remedy }) => answer ?? remedy)

describe('the shop', () => {
  const sandbox = new Sandbox()
  afterAll(() => sandbox.close())

  it('has exactly the links of its code, and no traffic that passes none', async () => {
    const { ok, steps } = await tried(sandbox, inRoot('test', 'services', 'compose', 'compose.yaml'))
    const ofReplicas = expect.stringContaining('all names of pay have one address')
    expect({ ok, warnings: warningsIn(steps) }).toEqual({ ok: true, warnings: [ofReplicas] })
    expect(surveyIn(sandbox)).toMatchObject({
      web: { ports: [8080], speaks: 'http', calls: ['api', 'redis'], page: '/' },
      api: { ports: [8080], speaks: 'http', calls: ['pay', 'redis'], page: null },
      pay: { ports: [9090], speaks: 'http', calls: [] },
      redis: { ports: [6379], speaks: 'tcp', calls: [] },
      worker: { mainPort: null, isStep: false, calls: ['redis'] },
      migrate: { isStep: true, calls: ['redis'] },
    })
    expect(steps.filter(({ step }) => step === 'link')).toHaveLength(6)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })
})

describe('a project with a published gRPC server', () => {
  const { sandbox, file } = projectOf(
    { gate: { ports: ['8080:8080'], depends_on: ['tally'] }, tally: { ports: ['8081:8080'], expose: [8883] } },
    'turnstile.mjs',
  )

  it('has an application there, of which no page is asked, and names what it can’t read', async () => {
    const { ok, steps } = await tried(sandbox, file)
    expect({ ok, warnings: warningsIn(steps) }).toEqual({ ok: true, warnings: [] })
    expect(surveyIn(sandbox)).toMatchObject({
      gate: { speaks: 'http', calls: ['tally'], page: '/' },
      tally: { mainPort: 8080, speaks: 'grpc', page: null },
    })
    expect(steps.map(({ answer }) => answer)).toContain('gate→tally uses MQTT, which the lab can’t read.')
  })
})

describe('a project that declares almost nothing', () => {
  const { sandbox, file } = projectOf({
    front: { ports: ['8080:8080'] },
    slow: {},
    seed: {},
    worker: { image: undefined, build: '.' },
  })
  let steps: TrialStep[]

  beforeAll(async () => void ({ steps } = await tried(sandbox, file)))

  it('is waited for, although its slow service gives no sign', () => {
    expect(warningsIn(steps)).toEqual([])
    expect(surveyIn(sandbox).slow).toMatchObject({ ports: [7000], mainPort: 7000 })
  })

  it('has a step that nothing waits for, which runs start after the service that it came too early for', () => {
    expect(surveyIn(sandbox).seed).toMatchObject({ isStep: true, calls: ['slow'], after: ['slow'] })
  })

  it('has a worker, whatever its image exposes', () => {
    expect(surveyIn(sandbox).worker).toMatchObject({ ports: [], mainPort: null, isStep: false, calls: ['slow'] })
  })

  it('has the page to which / redirects, without its query', () => {
    expect(surveyIn(sandbox).front).toMatchObject({ page: '/home', calls: ['slow'], after: [] })
  })
})

describe('a project whose services all publish a port', () => {
  const page = { command: 'node /app.mjs page' }
  const { sandbox, file } = projectOf({
    balancer: { ports: ['8080:8080'] },
    left: { ...page, ports: ['5001:5000'] },
    right: { ...page, ports: ['5002:5000'] },
    dashboard: { command: 'node /app.mjs page flower', ports: ['5003:5000'] },
    migrating: { ports: ['5004:5000'], depends_on: ['left'] },
  })

  beforeAll(async () => void (await tried(sandbox, file)))

  it('has a link to each upstream, and pages only where users come in', () => {
    expect(surveyIn(sandbox)).toMatchObject({
      balancer: { calls: ['left', 'right'], page: '/' },
      left: { speaks: 'http', page: null },
      right: { speaks: 'http', page: null },
      dashboard: { page: null },
    })
  })

  it('is waited for until a silent migration has ended', () => {
    expect(surveyIn(sandbox).migrating).toMatchObject({ mainPort: 5000, page: '/' })
  })
})

describe('traffic that passes no link', () => {
  const { sandbox, file } = projectOf({
    caller: { ports: ['8080:8080'], depends_on: ['registry', 'hidden'] },
    registry: {},
    hidden: { ports: ['3000:3000'] },
  })
  const DIRECT = [
    expect.stringContaining('caller has connected to port 8848 of registry by its IP address'),
    expect.stringContaining('caller sends UDP to port 8125 of registry'),
    expect.stringContaining('caller is connected to the Unix socket /shared/registry.sock of registry'),
  ]

  it('is a warning of the trial, as is a published port at the loopback address', async () => {
    const { ok, steps } = await tried(sandbox, file)
    expect(ok).toBe(true)
    expect(warningsIn(steps.filter(({ step }) => step === 'links'))).toEqual(expect.arrayContaining(DIRECT))
    expect(warningsIn(steps)).toContainEqual(expect.stringContaining('port 3000 only at 127.0.0.1'))
  })

  it('makes a run with a partition invalid', async () => {
    const plan = sandbox.file(
      'plan.yaml',
      `faultline: 1
title: t
cluster: { system: ${file} }
load: { rate: 10/s }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 1s, hold: 1s }
timeline: [{ id: cut, at: 0s, for: 1s, fault: partition, mode: refuse, target: caller->registry }]
`,
    )
    const { stdout, stderr } = await sandbox.run('run', plan, '--trust', '--json')
    expect(stdout, stderr).not.toBe('')
    expect(JSON.parse(stdout).invalid).toEqual(expect.arrayContaining(DIRECT))
  })
})

describe('a request that fails', () => {
  const { sandbox, file } = projectOf({ page: { ports: ['5000:5000'] } })

  it('stops the next verb too, since the links behind it are unknown', async () => {
    const text = `system: 1\nname: a\ncompose: ${file}\nrequests: { missing: { to: page, http: GET /, ok: 201 } }\n`
    const described = sandbox.file('a.yaml', text)
    expect((await tried(sandbox, described)).ok).toBe(false)
    const { code, stderr } = await sandbox.run('new', '--system', described, '--trust')
    expect(code).not.toBe(0)
    expect(stderr).toContain('The start that finds the links of a has failed.')
  })
})

describe('a service that exits with an error', () => {
  const { sandbox, file } = projectOf({ broken: { restart: 'on-failure:1' } })

  it('fails the trial with its last lines, and the way to leave it out', async () => {
    const { ok, steps } = await tried(sandbox, file)
    expect(ok).toBe(false)
    expect(warningsIn(steps)).toEqual([expect.stringMatching(/code 3.*DATABASE_URL is not set.*without: \[broken\]/s)])
    expect(readdirSync(sandbox.data)).not.toContain('surveys')
  })
})
