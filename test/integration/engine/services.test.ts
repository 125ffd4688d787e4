/** Services with real processes: those that the lab starts, parts that ship, and services that already run. */
import { chmodSync, copyFileSync, existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { TrialStep } from '@shared/descriptions/trial'
import { freePorts, isAccepting } from '../../../src-main/lab/processes/ports'
import type { UpLine } from '../../../src-main/run/up'
import { programsOf } from '../../../src-main/applications/loading/located'
import { platform } from '../../../src-main/lab/platform'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const sandbox = emptySandbox()
const NOTHING = { processes: [], labs: [] }

function describing(services: string, requests = '{ view: { to: web, http: GET /orders } }'): string {
  for (const file of ['service.mjs', 'counter.mjs'])
    copyFileSync(inRoot('test', 'services', file), join(sandbox.dir, file))
  return sandbox.file('ours.yaml', `system: 1\nname: Ours\nrequests: ${requests}\nservices:${services}\n`)
}

const planWith = (timeline: string, faultsS: number): string =>
  sandbox.file(
    'plan.yaml',
    `faultline: 1\ntitle: t\ncluster: { system: ./ours.yaml }\nload: { rate: 10/s }\ntimeline:${timeline}\n` +
      `phases: { warmup: 0s, baseline: 1s, faults: ${faultsS}s, recovery: 1s }\n`,
  )

async function tried(file: string, env: Record<string, string> = {}) {
  const { code, stdout } = await sandbox.start(['system', 'try', file, '--trust', '--json'], env).ended
  return { code, stdout, steps: (JSON.parse(stdout) as { steps: TrialStep[] }).steps }
}

const call = ({ admin, token }: UpLine, path: string): Promise<Response> =>
  fetch(admin + path, { method: 'POST', headers: { authorization: `Bearer ${token}` } })

function isInstalled(part: string): boolean {
  try {
    return programsOf(part).length > 0
  } catch {
    return false
  }
}

it('starts dependencies first, sends each request, and tells used links from unused ones', async () => {
  const { code, steps } = await tried(
    describing(`
  web: { run: node service.mjs, env: { CALLS: "http://\${back}", UNREAD: "\${idle}" }, ready: GET /health }
  back: { run: node service.mjs, replicas: 2, env: { CYCLE: "\${idle}" } }
  idle: { run: node service.mjs, env: { CYCLE: "\${back}" } }`),
  )
  const order = steps.map(({ step, node }) => `${step} ${node}`)
  expect(order.indexOf('start web')).toBeGreaterThan(
    Math.max(order.indexOf('ready back2'), order.indexOf('ready idle')),
  )
  expect(steps).toContainEqual(expect.objectContaining({ request: 'view: GET /orders', ok: true }))
  expect(steps).toContainEqual(expect.objectContaining({ request: 'web->back', ok: true }))
  expect(steps).toContainEqual(expect.objectContaining({ request: 'web->idle', warning: true }))
  expect([code, sandbox.leftovers()]).toEqual([0, NOTHING])
})

it('asks for no further request for an unused link while a request fails', async () => {
  const file = describing(
    `
  web: { run: node service.mjs, env: { UNREAD: "\${idle}" } }
  idle: { run: node service.mjs }`,
    '{ view: { to: web, http: GET /orders, ok: 201 } }',
  )
  const { steps } = await tried(file)
  expect(steps.find(({ request }) => request === 'web->idle')?.remedy).toMatch(/^Correct the failed steps first/)
})

it('names a program that the system cannot execute', async () => {
  chmodSync(sandbox.file('app.py', '#!/no/such/python\n'), 0o755)
  const file = describing('\n  web: { run: ./app.py }')
  const { code, stdout, stderr } = await sandbox.run('system', 'try', file, '--trust')
  expect(code).toBe(3)
  expect(stdout + stderr).toMatch(/Can't start web[^]*app\.py/)
  expect(stdout + stderr).not.toContain('prlimit')
  expect(sandbox.leftovers()).toEqual(NOTHING)
})

it('performs faults of processes on replicas, and keeps a secret out of all that it stores', async () => {
  const secret = 'tell-nobody-7481'
  const file = describing(
    `
  web: { run: "node service.mjs \${env.KEY}", env: { CALLS: "http://\${back}", TOLD: "\${env.KEY}" } }
  back: { run: node service.mjs, replicas: 2 }`,
    '{ leak: { http: GET /env/TOLD, contains: other }, view: GET /orders }',
  )
  expect((await tried(file)).steps).toMatchObject([
    { step: 'secrets', ok: false, answer: expect.stringContaining('KEY') },
  ])
  const trial = await tried(file, { KEY: secret })
  expect(trial.stdout).toContain('${env.KEY}')
  const plan = planWith(
    `
  - { id: one, at: 0s, for: 2s, fault: crash, target: back1 }
  - { id: frozen, at: 0s, for: 1s, fault: pause, target: web }
  - { id: more, at: 1s, for: 8s, fault: scale, target: back, to: 3 }`,
    9,
  )
  const { stdout, stderr } = await sandbox.start(['run', plan, '--json'], { KEY: secret }).ended
  const report = JSON.parse(stdout) as Report
  expect(report.end).toBe('COMPLETED')
  expect(report.faults.map(({ effective_ms }) => typeof effective_ms)).toEqual(['number', 'number', 'number'])
  expect(readFileSync(join(sandbox.data, 'runs', report.run, 'logs', 'web.log'), 'utf8')).toContain('is ${env.KEY}')
  const stored = readdirSync(sandbox.data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'))
  expect([trial.stdout, stdout, stderr, ...stored].filter((text) => text.includes(secret))).toEqual([])
  expect(sandbox.leftovers()).toEqual(NOTHING)
})

describe('a service that already runs', () => {
  /** Starts the service as a user would, from a shell. */
  async function running(port: number, calls = '') {
    const env = { PORT: String(port), CALLS: calls }
    const going = sandbox.launch(process.execPath, [inRoot('test', 'services', 'service.mjs')], env)
    await until('it listens', () => isAccepting(port))
    return going
  }

  it('is missed at once, and is noticed if it calls its dependency past the link', async () => {
    const [web, back, link] = (await freePorts(3)) as [number, number, number]
    const file = describing(`
  web: { at: "127.0.0.1:${web}", calls: { back: ${link} } }
  back: { at: "http://127.0.0.1:${back}" }`)
    const own = [await running(back)]
    expect((await tried(file)).stdout).toContain(`web should already run, but nothing listens at 127.0.0.1:${web}`)
    own.push(await running(web, `http://127.0.0.1:${back}`))
    const { code, steps } = await tried(file)
    expect(code).toBe(99)
    expect(steps.at(-1)).toMatchObject({ request: 'web->back', remedy: expect.stringContaining(`127.0.0.1:${link}`) })
    expect(sandbox.processes().toSorted()).toEqual(own.map(({ pid }) => pid).toSorted())
  })

  it('is stopped and started with its commands, also if the engine is killed, and then keeps running', async () => {
    const [port] = (await freePorts(1)) as [number]
    sandbox.file('pid', String((await running(port)).pid))
    describing(`
  web:
    at: 127.0.0.1:${port}
    stop: sh -c 'kill $(cat pid)'
    start: sh -c 'echo $$ > pid; exec "${process.execPath}" service.mjs'`)
    const crash = (seconds: number): string =>
      planWith(`\n  - { id: down, at: 0s, for: ${seconds}s, fault: crash, target: web }`, seconds)
    const report = JSON.parse((await sandbox.run('run', crash(2), '--trust', '--json')).stdout) as Report
    expect(report).toMatchObject({ end: 'COMPLETED', faults: [{ effective_ms: expect.any(Number) }] })
    await until('it is back', () => isAccepting(port))

    const run = sandbox.start(['run', crash(60)])
    await until('it is stopped', async () => !(await isAccepting(port)))
    kill(run.pid, 'SIGKILL')
    await until('the janitor is done', () => sandbox.labFolders().length === 0 && sandbox.processes().length === 1)
    await until('it is back', () => isAccepting(port))
    expect(sandbox.processes()).toEqual([Number(readFileSync(join(sandbox.dir, 'pid'), 'utf8'))])
  })
})

it.skipIf(!isInstalled('postgresql'))(
  'starts PostgreSQL for any user, and leaves nothing of it if the engine is killed (needs postgresql)',
  async () => {
    const file = describing('\n  web: { run: node service.mjs, env: { DB: "${db.url}" } }\n  db: { use: postgresql }')
    const { going, line } = await sandbox.up('--system', file, '--trust')
    const folder = realpathSync(join(line.data, 'db'))
    const pidFile = readFileSync(join(folder, 'data', 'postmaster.pid'), 'utf8').split('\n')
    const [postmaster, memoryId] = [Number(pidFile[0]), pidFile[6]!.trim().split(/\s+/)[1]!]
    const table = platform.table()
    const memoryUsers = table.pids.filter((pid) => pid === postmaster || table.stateOf(pid)?.parent === postmaster)
    expect(memoryUsers.length).toBeGreaterThan(1)
    kill(going.pid, 'SIGKILL')
    await until('the janitor is done', () => sandbox.labFolders().length === 0 && sandbox.processes().length === 0)
    expect(existsSync(folder)).toBe(false)
    expect(await isAccepting(Number(new URL(line.nodes[1]!.http).port))).toBe(false)
    expect([...platform.statesOf(memoryUsers).keys()]).toEqual([])
    expect(platform.unusedSharedMemory().map(({ id }) => id)).not.toContain(memoryId)
  },
)

it.skipIf(!isInstalled('valkey-sentinel'))(
  'carries services through a failover, with Sentinel and with one address (needs Valkey or Redis)',
  async () => {
    const file = describing(
      `
  web: { run: node counter.mjs, env: { SENTINELS: "\${cache.sentinels}", MASTER: "\${cache.master}" } }
  plain: { run: node counter.mjs, env: { STORE: "\${cache}" } }
  cache: { use: valkey-sentinel, settings: { downAfter: 1s, failoverTimeout: 2s } }`,
      '{ a: { to: web, http: POST / }, b: { to: plain, http: POST / } }',
    )
    const { line } = await sandbox.up('--system', file, '--trust')
    const bothWrite = async (): Promise<boolean> =>
      (await Promise.all(line.nodes.slice(0, 2).map(({ client }) => fetch(client)))).every(({ ok }) => ok)
    await until('both write', bothWrite)
    const { id } = (await (await call(line, '/leader')).json()) as { id: string }
    await until('the replicas have the data', async () => {
      const logs = readdirSync(join(line.data, '..', 'logs')).filter((name) => /^cache\d\.log$/.test(name))
      return (
        logs.filter((name) =>
          /sync: Finished with success/.test(readFileSync(join(line.data, '..', 'logs', name), 'utf8')),
        ).length === 2
      )
    })
    await call(line, `/nodes/${id}/calls/SIGKILL`)
    await until('both write to the new primary', bothWrite)
    expect(await (await call(line, '/leader')).json()).not.toEqual({ id })
    // Redis overwrites its environment, so the sandbox would not find it.
    process.kill(line.pid, 'SIGTERM')
    await until('the lab has ended', () => !existsSync(line.data))
  },
)
